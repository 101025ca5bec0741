"""The limits, progress reports and results shared by all search engines."""

from collections.abc import Callable, Mapping, Sequence
from enum import Enum

from attrs import Factory, field, frozen

from seatrial.checker.search.stop import Stop, StopReason
from seatrial.core.property import Property
from seatrial.core.system import Action

LIVENESS_VIOLATED = 13
INTERRUPTED = 130
"""Exit codes besides those of `Verdict`."""

DEADLOCK = "deadlock"
"""The name under which a deadlock is reported where a property's name is expected."""


class Verdict(Enum):
    """The outcome of a search. HOLDS requires that the whole state space was explored."""

    HOLDS = "holds"
    VACUOUS = "vacuous"
    """No property is violated, but an expected action or state never occurred."""
    VIOLATED = "violated"
    DEADLOCK = "deadlock"
    UNDETERMINED = "undetermined"
    """A liveness property depends on steps pruned by a bound; see `liveness.decision`."""
    INCOMPLETE = "incomplete"

    @property
    def exit_code(self) -> int:
        return {"holds": 0, "deadlock": 11, "violated": 12, "vacuous": 14}.get(self.value, 20)


def exit_code(*, has_violation: bool, has_undecided: bool) -> int:
    """Return the exit code for several results. A violation takes precedence over an undecided result."""
    if has_violation:
        return Verdict.VIOLATED.exit_code
    return (Verdict.INCOMPLETE if has_undecided else Verdict.HOLDS).exit_code


@frozen
class Limits:
    """Resource limits for a whole search. Reaching one stops the search, even in the middle of a level.

    Attributes:
        states: The maximum number of distinct states, or None for no limit.
        seconds: The maximum running time, or None for no limit.
        memory: The maximum memory of the process, in bytes. None selects a default that fits the machine.
        depth: The maximum number of actions in a run, or None for no limit.
        deadlock: Whether to report deadlocks.
    """

    states: int | None = None
    seconds: float | None = None
    memory: int | None = None
    depth: int | None = None
    deadlock: bool = False

    def reached(self, states: int, depth: int) -> Stop | None:
        """Return the limit on states or depth that is reached, if any. `Budget` adds time and memory."""
        if self.states is not None and states >= self.states:
            return Stop.at_limit(StopReason.STATES, self.states)
        if self.depth is not None and depth >= self.depth:
            return Stop.at_limit(StopReason.ACTIONS, self.depth)
        return None

    def requested(self, stop: Stop | None) -> Stop | None:
        """Return a `Stop` for the time or memory limit that caused `stop`, if these limits set that amount.

        Return None for any other cause, such as the default memory limit. The new text omits the search's
        phase.
        """
        amounts = {StopReason.SECONDS: self.seconds, StopReason.MEMORY: self.memory}
        if stop is None or stop.amount is None or stop.amount != amounts.get(stop.reason):
            return None
        return Stop.at_limit(stop.reason, stop.amount)


@frozen
class Progress:
    """The current counts of a running search."""

    states: int
    transitions: int
    depth: int
    frontier: int
    seconds: float


ProgressCallback = Callable[[Progress], None]


def ignore_progress(_: Progress) -> None:
    """Discard a progress report."""


@frozen
class Violation:
    """A violated property and its counterexample.

    Attributes:
        property: The name of the property.
        message: The violation message.
        actions: The run from the initial state.
        loop: For liveness, ``actions[loop:]`` repeats forever; an empty loop stays in the last state. None
            for safety, and for an undetermined liveness property, whose run ends at a bound.
        returns: How the state changes per iteration of the loop, if the system has a quotient.
    """

    property: str
    message: str
    actions: tuple[Action, ...] = field(repr=False)
    loop: int | None = None
    returns: str | None = None


@frozen
class Result:
    """The verdict and statistics of a search.

    Attributes:
        states: The number of distinct states.
        depth: The largest distance from the initial state, in actions.
        violated: All properties violated at the depth of `violation`, where the search stops.
        witnesses: The message of each witness reached.
        stop: Why the search ended early, if it did.
        is_interrupted_later: Whether Ctrl-C ended the work that followed this search.
        unreduced_states: After a complete search with symmetry reduction, the unreduced number of states.
        liveness: The status of each liveness property.
        untriggered: The leads-to properties that hold vacuously, because they were never triggered.
        taken: The number of transitions, by action kind.
        evaluated: The names of the properties that were evaluated.
        method: For a scenario's `Reduction`, its description. `taken` then counts the steps of sampled runs.
        undecided_reason: Why a reduction could not decide, if one was tried.
        bounds: For a reduction, its own bounds, which take precedence over the parameters.
        sampled_orders: The lines of a Python model whose sets were only reversed in some states, instead of
            being tried in all orders.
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
    workers: int = 1
    unreduced_states: int | None = None
    collision_probability: float = 0.0
    liveness: Mapping[str, str] = Factory(dict)
    untriggered: tuple[str, ...] = ()
    taken: Mapping[str, int] = Factory(dict)
    evaluated: frozenset[str] = frozenset()
    method: str | None = field(default=None, kw_only=True)
    undecided_reason: str | None = field(default=None, kw_only=True)
    bounds: Mapping[str, int | None] = field(factory=dict, kw_only=True)
    stop: Stop | None = field(default=None, kw_only=True)
    sampled_orders: tuple[str, ...] = field(default=(), kw_only=True)
    is_interrupted_later: bool = field(default=False, kw_only=True)

    @property
    def stopped_by(self) -> str | None:
        """The description of the limit or interruption that ended the search early."""
        return None if self.stop is None else self.stop.text

    @property
    def interrupted(self) -> bool:
        """Whether the user has pressed Ctrl-C."""
        return self.is_interrupted_later if self.stop is None else self.stop.reason is StopReason.CTRL_C

    @property
    def exit_code(self) -> int:
        if self.verdict is Verdict.VIOLATED and self.violation and self.violation.loop is not None:
            return LIVENESS_VIOLATED
        if self.verdict is Verdict.INCOMPLETE and self.interrupted:
            return INTERRUPTED
        return self.verdict.exit_code


def not_started(stop: Stop, engine: str) -> Result:
    """Return the result of a search that a limit stopped before its first state."""
    return Result(Verdict.INCOMPLETE, engine, 0, 0, 0, 0.0, stop=stop)


def verdict_of(violation: Violation | None, stop: Stop | None) -> Verdict:
    """Return the verdict of a search. A violation counts even if the search stopped early."""
    if violation is not None:
        return Verdict.DEADLOCK if violation.property == DEADLOCK else Verdict.VIOLATED
    return Verdict.INCOMPLETE if stop else Verdict.HOLDS


def witnesses_missed(properties: Sequence[Property], reached: Mapping[str, str]) -> tuple[str, ...]:
    """Name the witnesses that were not reached."""
    return tuple(prop.name for prop in properties if prop.is_witness and prop.name not in reached)
