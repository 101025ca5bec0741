"""The settings and results of a random simulation. `walks` runs it."""

from collections.abc import Mapping
from enum import Enum
from math import inf

from attrs import Factory, field, frozen

from seatrial.checker.case import Case
from seatrial.checker.finding import Finding
from seatrial.checker.fuzzing.recovery_check import RecoveryCheck
from seatrial.checker.search.stop import CTRL_C, Stop
from seatrial.checker.search.verdict import Violation
from seatrial.core.errors import WrongUsage, unknown_name
from seatrial.core.system import GlobalState, System

LOW_WEIGHT = 0.1
"""The weight of an action kind that would otherwise exhaust its bound early in a run."""


class Strategy(Enum):
    """How the actions of a run are drawn."""

    FAILURES = "failures"
    """Macro steps under partitions, crashes and delays, as in `Fuzz`. See `explorer`."""
    KINDS = "kinds"
    """A plain random walk. Each kind of action is as likely as any other, however many actions it has."""
    UNIFORM = "uniform"
    """Each enabled action is as likely as any other."""
    SWARM = "swarm"
    """Like `UNIFORM`, but each run disables each kind with probability 1/4."""


@frozen
class Plan:
    """The settings of a simulation.

    Attributes:
        runs: The number of runs.
        steps: The maximum length of each.
        seed: The random seed.
        strategy: How actions are drawn.
        weights: Relative weights by action kind. In a plain random walk, other kinds alternate between 1 and
            `default_weights` from run to run.
        seconds: The time limit.
        late: If no run fails, macro-step searches follow with 0 to `late` delayed messages. None disables
            them.
        recovery_steps: The maximum length of the recovery check after each run, or 0 for none.
    """

    runs: int = 10_000
    steps: int = 200
    seed: int = 0
    strategy: Strategy = Strategy.FAILURES
    weights: Mapping[str, float] = Factory(dict)
    seconds: float | None = None
    late: int | None = 1
    recovery_steps: int = 0


def check_weights(system: System, weights: Mapping[str, float], scenario: str) -> None:
    """Raise WrongUsage unless each weight is a non-negative number for one of the system's action kinds."""
    given: object = weights
    if not isinstance(given, Mapping):
        raise WrongUsage(f"invalid weights: {given!r}; use a dictionary from action kinds to numbers")
    kinds = [kind.name for kind in system.kinds]
    for kind, weight in weights.items():
        if kind not in kinds:
            error = unknown_name("action kind", kind, kinds, "kinds in simulate's JSON", owner=scenario)
            faults = ", ".join(f"{item.name} ({item.description})" for item in system.kinds if item.fault)
            raise WrongUsage(f"{error}; its faults are: {faults}") if faults else error
        if type(weight) not in {int, float} or not 0 <= weight < inf:
            raise WrongUsage(f"invalid weight for {kind}: {weight!r}; use a non-negative number")


def disabled_kinds(weights: Mapping[str, float]) -> list[str]:
    """Return the action kinds that no run takes, and that therefore need not occur."""
    return [kind for kind, weight in weights.items() if not weight]


def check_has_liveness(case: Case, option: str) -> None:
    """Raise WrongUsage if a recovery check would have nothing to check."""
    if not case.liveness and case.recovery() is None:
        raise WrongUsage(f"{option} checks liveness properties, but {case.name} has none to check; remove it")


def default_weights(system: System) -> dict[str, float]:
    """Return `LOW_WEIGHT` for each action kind that can consume a bound in the initial state.

    Timeouts and crashes are always enabled, so they would reach their bounds before anything else happens.
    Only alternate runs use these weights, because some bugs need several faults in quick succession.
    """
    initial = system.initial()
    successors = ((action.kind, system.step(initial, action)) for action in system.candidates(initial))
    return {
        kind: LOW_WEIGHT for kind, after in successors if after and _consumes_bound(system, initial, after[0])
    }


def _consumes_bound(system: System, before: GlobalState, after: GlobalState) -> bool:
    """Return whether a step increases the maximum of a bounded quantity over all processes."""
    return any(
        max(map(bound.measured, after.locals)) > max(map(bound.measured, before.locals))
        for bound in system.bounds
    )


@frozen
class MacroStepResult:
    """The result of a macro-step search that allowed `late` delayed messages."""

    late: int
    states: int
    depth: int
    seconds: float
    violation: Violation | None = None
    stopped_by: str | None = None
    interrupted: bool = False


@frozen
class Simulation:
    """The result of a simulation.

    Attributes:
        kinds: The number of actions taken, by kind.
        witnesses: The number of runs that reached each witness.
        evaluated: The names of the properties that were evaluated.
        failed_run: The zero-based index of the run that produced `violation` or `unmet`.
        unmet: The failure of a recovery check, if any.
        inconclusive: The number of recovery checks that neither confirmed nor refuted a goal.
        recovery: The scenario's own recovery check, if it has one.
        odd_weights: The `default_weights`, which plain random walks use in runs with an odd index.
    """

    runs: int
    steps: int
    seconds: float
    kinds: Mapping[str, int]
    witnesses: Mapping[str, int]
    evaluated: frozenset[str] = frozenset()
    violation: Violation | None = None
    failed_run: int | None = None
    stop: Stop | None = None
    unmet: Finding | None = None
    inconclusive: int = 0
    recovery: RecoveryCheck | None = field(default=None, kw_only=True, eq=False, repr=False)
    odd_weights: Mapping[str, float] = field(factory=dict, kw_only=True, eq=False, repr=False)

    @property
    def stopped_by(self) -> str | None:
        """The text for the limit or the Ctrl-C that ended the runs, unless one of them had failed."""
        return self.stop.text if self.stop and self.failed_run is None else None

    @property
    def interrupted(self) -> bool:
        """Whether Ctrl-C ended the runs, or the shrinking of a failure."""
        return self.stop == CTRL_C
