"""What a search is given, and what it returns: limits, the verdict, what was covered, the run to show."""

from collections.abc import Callable, Mapping, Sequence
from enum import Enum

from attrs import Factory, frozen

from seatrial.core.property import Property
from seatrial.core.system import Action

LIVENESS_VIOLATED = 13
INTERRUPTED = 130
"""Exit codes besides those of `Verdict`."""

DEADLOCK = "deadlock"
"""The name under which a deadlock is reported where a property's name is expected."""


class Verdict(Enum):
    """The answer. Only an exhausted space *holds*."""

    HOLDS = "holds"
    VACUOUS = "vacuous"
    """The space was exhausted and nothing is violated, but something that should happen never did."""
    VIOLATED = "violated"
    DEADLOCK = "deadlock"
    UNDETERMINED = "undetermined"
    """What decides a liveness property lies beyond a bound: see `seatrial.checker.search.liveness.settle`."""
    INCOMPLETE = "incomplete"

    @property
    def exit_code(self) -> int:
        return {"holds": 0, "deadlock": 11, "violated": 12, "vacuous": 14}.get(self.value, 20)


def exit_code(*, is_wrong: bool, is_open: bool) -> int:
    """Return the code of a verdict on several statements: one that is wrong outweighs what is open."""
    if is_wrong:
        return Verdict.VIOLATED.exit_code
    return (Verdict.INCOMPLETE if is_open else Verdict.HOLDS).exit_code


@frozen
class Limits:
    """When a search gives up (None: never), and whether it looks for deadlocks.

    `states`, `seconds`, `memory` (bytes, of the whole program) and `depth` (actions) are for the whole
    search; the level that is being explored when one is reached is not finished. Memory is always limited:
    None selects a default that fits the machine.
    """

    states: int | None = None
    seconds: float | None = None
    memory: int | None = None
    depth: int | None = None
    deadlock: bool = False

    def reached(self, states: int, depth: int) -> str | None:
        """Name the limit on states or depth that is reached, if any. `Budget` adds time and memory."""
        if self.states is not None and states >= self.states:
            return f"the limit of {self.states:,} states"
        if self.depth is not None and depth >= self.depth:
            return f"the limit of {self.depth:,} actions"
        return None


@frozen
class Progress:
    """How far a search is: what a progress line shows."""

    states: int
    transitions: int
    depth: int
    frontier: int
    seconds: float


Tell = Callable[[Progress], None]
"""Whom a search tells how far it is."""


def untold(_: Progress) -> None:
    """Tell nobody."""


@frozen
class Violation:
    """A property that was violated, what it says, and the shortest run of actions that shows it.

    For a liveness property the run is a lasso: it goes on for ever as after `loop` of its actions (all of
    them: then nothing happens any more). `returns` says how the state differs then from what it was, if at
    all. Without a loop the run is one that a bound turns back, so that the property is undetermined.
    """

    property: str
    finding: str
    actions: tuple[Action, ...]
    loop: int | None = None
    returns: str | None = None


@frozen
class Result:
    """What a search found out about a system.

    `states` counts distinct states; `transitions` the steps taken between them; `depth` the actions
    on the longest shortest path. `violated` names every property violated at the depth of the
    violation; the search finishes that level and stops. `stopped_by` says in words which limit, or
    who, stopped the search before its end.

    After a search under symmetry that visited everything, `stands_for` says how many states there are
    with all renamings; else it is None. `liveness` says how each liveness property stands that was settled;
    `uncalled` names those that hold as nothing ever called for them.

    `taken` says how many of the transitions are of each kind of action, `asked` which properties were asked.
    """

    verdict: Verdict
    engine: str
    states: int
    transitions: int
    depth: int
    seconds: float
    violation: Violation | None = None
    violated: tuple[str, ...] = ()
    bounds_reached: tuple[str, ...] = ()
    witnesses: Mapping[str, str] = Factory(dict)
    stopped_by: str | None = None
    interrupted: bool = False
    workers: int = 1
    stands_for: int | None = None
    collision_probability: float = 0.0
    liveness: Mapping[str, str] = Factory(dict)
    uncalled: tuple[str, ...] = ()
    taken: Mapping[str, int] = Factory(dict)
    asked: frozenset[str] = frozenset()

    @property
    def promises(self) -> Mapping[str, str]:
        """Alias of `liveness`, its name in the first release."""
        return self.liveness

    @property
    def exit_code(self) -> int:
        if self.verdict is Verdict.VIOLATED and self.violation and self.violation.loop is not None:
            return LIVENESS_VIOLATED
        if self.verdict is Verdict.INCOMPLETE and self.interrupted:
            return INTERRUPTED
        return self.verdict.exit_code


def not_started(reason: str, engine: str) -> Result:
    """Return the result of a search that a limit stopped before its first state."""
    return Result(Verdict.INCOMPLETE, engine, 0, 0, 0, 0.0, stopped_by=reason)


def verdict_of(violation: Violation | None, stopped_by: str | None) -> Verdict:
    """Return the verdict of a search that found a violation or none, and was stopped early or not."""
    if violation is not None:
        return Verdict.DEADLOCK if violation.property == DEADLOCK else Verdict.VIOLATED
    return Verdict.INCOMPLETE if stopped_by else Verdict.HOLDS


def witnesses_missed(properties: Sequence[Property], reached: Mapping[str, str]) -> tuple[str, ...]:
    """Name the witnesses that were not reached."""
    return tuple(stated.name for stated in properties if stated.is_witness and stated.name not in reached)
