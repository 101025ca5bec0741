"""Start a search or a fuzz test where a recorded run ends.

The engines get a system whose initial state is that of the run's end. Traces begin with the run's steps, so
they replay on the scenario as it is.
"""

from collections.abc import Mapping, Sequence
from itertools import pairwise
from pathlib import Path
from typing import Any

from attrs import evolve, frozen

from seatrial.checker.search.inspection import Inspector, goal_argument
from seatrial.checker.search.runs import states_of
from seatrial.checker.trace.file import Trace, load
from seatrial.checker.trace.replay import Replay, replay
from seatrial.core.errors import WrongUsage
from seatrial.core.liveness import LivenessProperty, TemporalOperator
from seatrial.core.property import Property
from seatrial.core.system import Action, GlobalState, System


@frozen
class Start:
    """The run that leads to the state in which a search begins, and the `system` before it."""

    trace: Trace
    system: System
    actions: tuple[Action, ...]

    @property
    def states(self) -> Sequence[GlobalState]:
        return states_of(self.system, self.actions)

    def rest(self) -> System:
        """Return the system that begins at the end of the run. Its processes no longer start alike."""
        if not self.actions:
            return self.system
        last = self.states[-1]
        kinds = tuple(kind for kind in self.system.kinds if kind.name != self.system.start_kind)
        return evolve(
            self.system,
            initial_locals=last.locals,
            initial_messages=last.messages,
            kinds=kinds,
            symmetries=(),
        )

    def is_decided(self, prop: LivenessProperty) -> bool:
        """Return whether the run has already reached a goal that needs to be reached only once."""
        is_met = (prop.unmet_goal(goal_argument(prop, state.locals)) is None for state in self.states)
        return prop.when is TemporalOperator.EVENTUALLY and any(is_met)


def recorded_run(value: Any) -> Replay:
    """Replay a `Cluster`, a trace, or the trace with some id or path."""
    trace = value if isinstance(value, Trace) else getattr(value, "trace", value)
    if isinstance(trace, str | Path):
        trace = load(Path(trace))
    if not isinstance(trace, Trace):
        raise WrongUsage(f"cannot start from {value!r}; pass a Cluster, a trace, or its file or id")
    return replay(trace)


def start_of(replayed: Replay, system: System, properties: Sequence[Property]) -> Start:
    """Take a recorded run on a system. It ends before its first violation, which a search then finds."""
    what = f"cannot start from {replayed.trace.id}"
    actions = follow(system, replayed.run)
    if len(actions) < len(replayed.run):
        number = len(actions) + 1
        raise WrongUsage(
            f"{what}: step {number} ({replayed.run[number - 1]}) is not possible; use the trace's own "
            "parameters and mutant"
        )
    inspector, states = Inspector(properties), states_of(system, actions)
    for index, (before, after) in enumerate(pairwise([states[0], *states])):
        if any(
            found.is_violation for found in (*inspector.of_step(before, after), *inspector.of_state(after))
        ):
            actions = actions[: max(index - 1, 0)]
            break
    for number, (action, state) in enumerate(zip(actions, states, strict=False), start=1):
        if exceeded := system.step(state, action)[1]:  # type: ignore[index]  # it is enabled
            raise WrongUsage(
                f"{what}: step {number} ({action}) exceeds the bound on {' and '.join(exceeded)}; raise it, "
                "since bounds include the steps of the starting run"
            )
    return Start(replayed.trace, system, actions)


def follow(system: System, run: Sequence[Action]) -> tuple[Action, ...]:
    """Return the actions of a system for a run with other bounds, up to the first that is impossible.

    Bounds are ignored. A budget of 0 may remove a guard from an action, so its description identifies it too.
    """
    state, actions = system.initial(), []
    for step in run:
        candidates: Mapping[Action, None] = dict.fromkeys(system.candidates(state))
        similar = [step] if step in candidates else []
        similar = similar or [
            action for action in candidates if (action.kind, str(action)) == (step.kind, str(step))
        ]
        results = ((action, system.step(state, action)) for action in similar)
        action, result = next((pair for pair in results if pair[1] is not None), (step, None))
        if result is None:
            break
        state = result[0]
        actions.append(next(other for other in candidates if other == action))
    return tuple(actions)
