"""The interface through which a transition function offers its work to other processes of the machine."""

from collections.abc import Callable, Iterable, Sequence
from typing import Any, TypeAlias

from attrs import frozen


@frozen(eq=False)
class Job:
    """Independent evaluations that a forked copy of this process could do instead.

    Args:
        function: Returns a result or `UNDECIDED` for each of some items. A result is built from plain values
            and attrs records.
        items: The items, in the order in which one process would evaluate them.
        shared: The existing objects that must keep their identity if a result refers to them.
        version: Returns a value that changes whenever `function` has a side effect that must not be lost.
        copied: Other classes whose instances a result may contain. A copy must be as good as the original.
    """

    function: Callable[[Sequence[Any]], list[Any]]
    items: Sequence[Any]
    shared: Iterable[object]
    version: Callable[[], object]
    copied: tuple[type, ...] = ()


RunJob: TypeAlias = Callable[[Job], list[Any]]
"""Returns ``job.function(job.items)``."""
