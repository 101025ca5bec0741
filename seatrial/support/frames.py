"""Keep CPython from allocating and freeing the memory for its frames in a hot loop."""

from collections.abc import Callable

SLOTS = 66_000
"""A frame of just over 512 KiB makes CPython allocate 1 MiB, whose rest holds the inner frames."""


def call_with_roomy_stack(function: Callable[[], None]) -> None:
    """Call a function below one large frame.

    CPython keeps frames in chunks of 16 KiB, and returns a chunk to the system as soon as it is empty. A loop
    whose calls cross the end of a chunk therefore causes a page fault each time. Where frames are stored in
    another way, the large one only wastes its own memory.
    """
    __tracebackhide__ = True
    function()


call_with_roomy_stack.__code__ = call_with_roomy_stack.__code__.replace(co_stacksize=SLOTS)
