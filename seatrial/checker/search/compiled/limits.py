"""Size limits of the compiled engine. A system that exceeds one is rejected before anything overflows."""

from seatrial.checker.search.compiled.kernels.program import MAX_PARTS, MAX_SENDS, STORED_ORDINAL_BITS
from seatrial.core.errors import WrongUsage
from seatrial.core.system import System

MAX_LEVEL_SIZE = 2**32 - 2**20
"""Indices within a level have 32 bits. The margin allows the last batch to overshoot."""

MAX_CANDIDATES = 1 << STORED_ORDINAL_BITS
"""The most candidate actions in a state. The choice of an initial state is exempt."""

MAX_BOUNDS = 31
"""Exceeded bounds are a bit mask in an int32."""


def check_width(system: System, messages: int) -> None:
    """Raise WrongUsage if a state with this many messages could have too many candidate actions."""
    static = sum(len(kind.static) for kind in system.kinds)
    message_kinds = sum(kind.for_message is not None for kind in system.kinds)
    check_candidates(static + messages * message_kinds)


def check_candidates(candidates: int) -> None:
    """Raise WrongUsage if a state has too many candidate actions."""
    _check(candidates, MAX_CANDIDATES, f"a state has up to {candidates:,} actions")


def check_parts(parts: int) -> None:
    """Raise WrongUsage if an action has too many parts for the kernels' buffers."""
    _check(parts, MAX_PARTS, f"an action has {parts} parts")


def check_sends(sends: int, parts: int) -> None:
    """Raise WrongUsage if `sends` messages from each of an action's parts would overflow the buffer."""
    problem = f"an action may send {sends * parts:,} messages ({sends} at each of {parts} parts)"
    _check(sends * parts, MAX_SENDS, problem)


def check_bounds(bounds: int) -> None:
    """Raise WrongUsage if there are too many bounds, including the network's."""
    _check(bounds, MAX_BOUNDS, f"steps exceed {bounds} different bounds")


def _check(count: int, limit: int, problem: str) -> None:
    if count > limit:
        raise WrongUsage(
            f"{problem}, but the compiled engine supports at most {limit:,}. Use --engine reference"
        )
