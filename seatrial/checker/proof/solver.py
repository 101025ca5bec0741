"""Run Z3 so that Ctrl-C always raises KeyboardInterrupt. Every query goes through `solve`.

By default Z3 handles SIGINT itself, and answers ``unknown`` as it does at a resource limit. Its Python
bindings lose the exception too, if it is raised in one of their many finalizers.
"""

import signal
import threading
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor, wait
from contextlib import contextmanager
from typing import Any

POLL_SECONDS = 0.05
"""How often a running query is checked for Ctrl-C. Any delay too short to notice would do."""

_MAX_LIMIT = 2**32 - 1
"""Z3 keeps a limit in 32 bits, so a larger one would wrap around."""

_interrupted = threading.Event()


def solver_limit(amount: float) -> int:
    """Convert an amount to a value for Z3's ``timeout`` or ``rlimit`` option: an integer of at least 1.

    An amount that does not fit in 32 bits gives 0, which means no limit.
    """
    return 0 if amount > _MAX_LIMIT else round(max(1, amount))


@contextmanager
def interruptible() -> Iterator[None]:
    """Within a block, defer Ctrl-C until `solve` notices it or the block ends, and raise it there.

    A second Ctrl-C raises KeyboardInterrupt at once. This has no effect outside the main thread, or if
    another handler for SIGINT is installed.
    """
    is_main_thread = threading.current_thread() is threading.main_thread()
    if not is_main_thread or signal.getsignal(signal.SIGINT) is not signal.default_int_handler:
        yield
        return

    def defer(*_: object) -> None:
        signal.signal(signal.SIGINT, signal.default_int_handler)
        _interrupted.set()

    signal.signal(signal.SIGINT, defer)
    try:
        yield
    finally:
        signal.signal(signal.SIGINT, signal.default_int_handler)
        was_interrupted = _interrupted.is_set()
        _interrupted.clear()
    if was_interrupted:
        raise KeyboardInterrupt


def solve(solver: Any, *assumptions: Any) -> Any:
    """Return the result of a Z3 solver's or optimizer's ``check()``.

    It runs in another thread, because Python handles no signal while the main thread is inside Z3.
    """
    solver.set("ctrl_c", False)  # noqa: FBT003  # Z3's signature
    with ThreadPoolExecutor(1) as executor:
        query = executor.submit(solver.check, *assumptions)
        try:
            while not _interrupted.is_set():
                if wait([query], POLL_SECONDS).done:
                    return query.result()
            raise KeyboardInterrupt
        finally:
            while not query.done():  # repeated, because it has no effect before the query has started
                getattr(solver, "interrupt", solver.ctx.interrupt)()  # an optimizer has only its context's
                wait([query], POLL_SECONDS)
