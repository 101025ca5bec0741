"""The reference engine: a plain breadth-first search that specifies the behaviour of the faster engines.

States are expanded level by level, with actions in a fixed order, and the properties are checked on every
step and every new state. The first path found to a state is therefore the shortest, with ties broken by
action order. After a violation the search finishes the level, so that the counts do not depend on the
violation's position in it.
"""

from collections import Counter
from collections.abc import Sequence
from time import monotonic

from seatrial.checker.search.budget import STOPPED, Budget, raise_if_interrupted, stop_reason
from seatrial.checker.search.initial import enumerate_initial_states
from seatrial.checker.search.inspection import Inspector, Observations
from seatrial.checker.search.runs import lifted, normalizer
from seatrial.checker.search.stop import CTRL_C, Stop, StopReason
from seatrial.checker.search.verdict import (
    DEADLOCK,
    Limits,
    Progress,
    ProgressCallback,
    Result,
    Violation,
    ignore_progress,
    verdict_of,
)
from seatrial.core.property import Property
from seatrial.core.system import Action, GlobalState, System

ENGINE = "reference"

PROGRESS_INTERVAL = 500
"""The number of expanded states between memory checks and progress reports."""

Predecessors = dict[GlobalState, tuple[GlobalState, Action] | None]
"""Maps each visited state to its predecessor and the action taken; the initial state maps to None."""


def search(  # noqa: C901, PLR0915  # the algorithm is easiest to read in one piece
    system: System,
    properties: Sequence[Property],
    limits: Limits = Limits(),
    on_progress: ProgressCallback = ignore_progress,
    until: str | None = None,
) -> Result:
    """Explore every reachable state within the limits.

    Args:
        system: The system to explore.
        properties: The safety and reachability properties to check.
        limits: When to stop early, and whether to check for deadlocks.
        on_progress: Called periodically with the current counts.
        until: The name of a witness. The search ends with the level that reaches it.

    Returns:
        The verdict, the counts and, after a violation, a shortest counterexample.

    Raises:
        WrongUsage: The model or a property is invalid.
    """
    inspector = Inspector(properties, raise_model_errors=True)
    started, budget = monotonic(), Budget(limits)
    normalize = normalizer(system)
    parents: Predecessors = {}
    depth = 0
    action_counts = Counter[str]()
    violated: dict[str, tuple[str, GlobalState, Action | None]] = {}  # property → message, state, last action
    witnesses: dict[str, str] = {}
    bounds_reached: set[str] = set()
    stop: Stop | None = None

    def record(observations: Observations, state: GlobalState, action: Action | None) -> None:
        for observation in observations:
            if observation.is_violation:
                violated.setdefault(observation.prop.name, (observation.message, state, action))
            else:
                witnesses.setdefault(observation.prop.name, observation.message)

    def explore() -> None:  # noqa: C901
        nonlocal depth, stop
        enumerate_initial_states(system, budget, on_progress)
        initial = normalize(system.initial())
        parents[initial], frontier = None, [initial]
        record(inspector.of_state(initial), initial, None)
        while frontier and not violated and until not in witnesses and not stop:
            next_frontier: list[GlobalState] = []
            for index, state in enumerate(frontier):
                if should_poll := index % PROGRESS_INTERVAL == 0:
                    seconds = monotonic() - started
                    on_progress(
                        Progress(len(parents), action_counts.total(), depth, len(frontier) - index, seconds)
                    )
                if stop := budget.reached(len(parents), depth, 0 if should_poll else None):
                    break
                for action, successor, exceeded_bounds in system.actions(state):
                    if exceeded_bounds:
                        bounds_reached.update(exceeded_bounds)
                        continue
                    action_counts[action.kind] += 1
                    record(inspector.of_step(state, successor), state, action)
                    successor = normalize(successor)  # noqa: PLW2901
                    if successor not in parents:
                        parents[successor] = (state, action)
                        next_frontier.append(successor)
                        record(inspector.of_state(successor), successor, None)
                        if action.starts and len(parents) % PROGRESS_INTERVAL == 0:
                            on_progress(Progress(len(parents), 0, 0, len(parents), monotonic() - started))
                if limits.deadlock and system.is_deadlocked(state):
                    raise_if_interrupted()
                    violated.setdefault(DEADLOCK, ("no action is enabled", state, None))
            frontier = next_frontier
            depth += bool(next_frontier)
        if until in witnesses:
            stop = Stop(StopReason.OTHER, f"{until} was reached")

    try:
        budget.call(explore)
    except STOPPED as error:
        stop = stop_reason(error)
    except KeyboardInterrupt:
        stop = CTRL_C

    violation = None
    if violated:
        # Prefer a deadlock: its run is one step shorter than the others found while expanding this level.
        name = DEADLOCK if DEADLOCK in violated else next(iter(violated))
        message, state, last = violated[name]
        run = [*_path(parents, state), *([] if last is None else [last])]
        violation = Violation(name, message, lifted(system, run))
    return Result(
        verdict=verdict_of(violation, stop),
        engine=ENGINE,
        states=len(parents),
        transitions=action_counts.total(),
        depth=depth,
        seconds=monotonic() - started,
        violation=violation,
        violated=tuple(sorted(violated)),
        bounds_reached=tuple(sorted(bounds_reached)),
        witnesses=witnesses,
        stop=stop,
        taken=action_counts,
        evaluated=frozenset(inspector.evaluated),
    )


def _path(parents: Predecessors, state: GlobalState) -> list[Action]:
    """Return the actions that lead from the initial state to this one."""
    actions: list[Action] = []
    while (step := parents[state]) is not None:
        state, action = step
        actions.append(action)
    return actions[::-1]
