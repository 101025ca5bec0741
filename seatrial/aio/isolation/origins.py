"""Find the line of the user's code that led to a refusal in a library's task, callback or executor job.

The stack of such a refusal has no frame of the user's. Recording where every task, callback and job starts
would slow all runs down, so only a refused run is repeated with that recording.
"""

from collections.abc import Callable
from contextlib import suppress
from contextvars import copy_context
from inspect import unwrap
from typing import Any

from seatrial.aio.isolation.patches import Patches
from seatrial.aio.kernel.current import ORIGIN, WithoutUserLine, user_line
from seatrial.aio.kernel.loop import HostLoop, current


def _schedule(_loop: HostLoop, original: Callable[..., Any], *args: Any, **options: Any) -> Any:
    origin = user_line()
    context = options.get("context")
    if context is not None and ORIGIN not in context:
        with suppress(RuntimeError):  # it is the current context
            context.run(ORIGIN.set, origin)
    ORIGIN.set(origin)
    return original(*args, **options)


def _submit(
    _running: HostLoop,
    original: Callable[..., Any],
    loop: HostLoop,
    executor: object,
    func: Callable[..., Any],
    *args: Any,
) -> Any:
    origin = user_line()

    def job() -> Any:
        current.job_origin = origin
        try:
            return func(*args)
        finally:
            current.job_origin = ""

    return original(loop, executor, job)


def with_user_line(refusal: str, repeat: Callable[[], str | None], boot: Callable[..., Any]) -> str:
    """Return the message of a refusal, extended with a line of the user's code if it names none.

    `repeat` runs the plan again, and returns its refusal. If that reveals no line either, the message points
    to the definition of `boot`.
    """
    if not isinstance(refusal, WithoutUserLine):
        return refusal
    with Patches() as patches:
        for name in (
            "create_task",
            "call_soon",
            "call_soon_threadsafe",
            "call_at",
            "_add_reader",
            "_add_writer",
        ):
            patches.method(HostLoop, name, _schedule)
        patches.method(HostLoop, "run_in_executor", _submit)
        repeated = copy_context().run(repeat)
    if repeated is not None and not isinstance(repeated, WithoutUserLine):
        return repeated
    code = getattr(unwrap(boot), "__code__", None)
    return (
        f"{refusal}. The program boots at {code.co_filename}:{code.co_firstlineno}" if code else str(refusal)
    )
