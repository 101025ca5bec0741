"""Start a search or a fuzz test where a recorded run ends.

The engines get a system whose initial state is that of the run's end. Traces begin with the run's steps, so
they replay on the scenario as it is.
"""

from collections.abc import Sequence
from itertools import pairwise
from pathlib import Path
from typing import Any
from warnings import warn

from attrs import evolve, frozen

from seatrial.checker.added import AddedProperty, recorded_property
from seatrial.checker.search.inspection import Inspector, goal_argument
from seatrial.checker.search.runs import states_of
from seatrial.checker.search.verdict import Violation
from seatrial.checker.trace.file import Trace, load
from seatrial.checker.trace.recent import remember
from seatrial.checker.trace.replay import Replay, replay
from seatrial.core.errors import ModelWarning, WrongUsage
from seatrial.core.liveness import LivenessProperty, TemporalOperator
from seatrial.core.property import Property
from seatrial.core.scenario import Scenario
from seatrial.core.system import Action, GlobalState, System
from seatrial.stored.history import history_of


@frozen
class Start:
    """The run that leads to the state in which a search begins, and the `system` before it.

    If the run violates a property, `actions` end just before that, and `violation` continues them.
    """

    trace: Trace
    system: System
    actions: tuple[Action, ...]
    violation: Violation | None = None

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

    def remaining(self, prop: LivenessProperty) -> tuple[LivenessProperty, ...]:
        """Return the liveness properties to check from the end of this run, in place of `prop`.

        There are none if the run has already met an "eventually" goal. If the run has triggered the goal
        without meeting it, and the trigger no longer holds, an "eventually" property with the same name is
        added to `prop`.
        """
        arguments = [goal_argument(prop, state.locals) for state in self.states]
        met = [index for index, argument in enumerate(arguments) if prop.unmet_goal(argument) is None]
        if prop.when is TemporalOperator.EVENTUALLY and met:
            return ()
        if prop.trigger is not None:
            triggered = [
                prop.trigger(argument) is not None for argument in arguments[max(met, default=-1) + 1 :]
            ]
            if any(triggered) and not triggered[-1]:
                return evolve(prop, when=TemporalOperator.EVENTUALLY, trigger=None), prop
        return (prop,)


def inherited_properties(value: Any, trace: Trace) -> list[AddedProperty]:
    """Return the properties that the user added to a `Cluster`, or the one that its trace violates."""
    recorded = [] if trace.property_source is None else [recorded_property(trace.property_source)]
    return [*getattr(value, "added_properties", recorded)]


def given_parameters(value: Any) -> frozenset[str]:
    """Return the names of the parameters that the user gave a `Cluster`. A trace does not record them."""
    return getattr(value, "given_parameters", frozenset())


@frozen
class ReplayedStory:
    """A value for ``start_from`` that has been replayed, for a search that builds several cases.

    It `is_checked` if every step is known to keep the scenario's own properties.
    """

    replayed: Replay
    added_properties: Sequence[AddedProperty]
    is_checked: bool = False

    @classmethod
    def of(cls, value: Any) -> "ReplayedStory":
        """Replay a trace, or the one with some id or path. A `Cluster` has already taken its steps."""
        if hasattr(value, "_as_story"):
            story: ReplayedStory = value._as_story()  # noqa: SLF001  # a Cluster's public names are its verbs
            return story
        replayed = recorded_run(value)
        return cls(replayed, inherited_properties(value, replayed.trace))

    def without_steps(self) -> "ReplayedStory":
        """Return a story that only passes on its parameters, its mutant and its properties."""
        return evolve(self, replayed=evolve(self.replayed, run=()))


def recorded_run(value: Any) -> Replay:
    """Replay a `Cluster`, a trace, or the trace with some id or path."""
    if isinstance(value, ReplayedStory):
        return value.replayed
    trace = value if isinstance(value, Trace) else getattr(value, "trace", value)
    if isinstance(trace, str | Path):
        trace = load(Path(trace))
        remember(trace.as_json())  # reports and warnings name it by its id
    if not isinstance(trace, Trace):
        raise WrongUsage(f"cannot start from {value!r}; pass a Cluster, a trace, or its file or id")
    return replay(trace)


def warn_if_outdated(scenario: Scenario, start: Trace | None) -> None:
    """Warn that a test continues a run of an older model, since a test that passes shows no report."""
    history = history_of(scenario)
    if start is not None and history.is_outdated(history.from_stored(start.parameters)):
        message = (
            f"runs that start from {start.id} use the older model of {scenario.name}, which has known "
            "errors; record that run again"
        )
        warn(message, ModelWarning, stacklevel=1)


def start_of(replayed: Replay, system: System, properties: Sequence[Property]) -> Start:
    """Take the steps of a recorded run on `system`, and return the `Start` from which a search continues.

    If a step violates one of the `properties`, the start ends just before it, so that the search finds that
    violation. Raises WrongUsage if a step is impossible or exceeds a bound.
    """
    what = f"cannot start from {replayed.trace.id}"
    actions = follow(system, replayed.run)
    if len(actions) < len(replayed.run):
        number = len(actions) + 1
        raise WrongUsage(
            f"{what}: step {number} ({replayed.run[number - 1]}) is not possible; use the trace's own "
            "parameters and mutant"
        )
    inspector, states, found = Inspector(properties), states_of(system, actions), None
    for index, (before, after) in enumerate(pairwise([states[0], *states])):
        observations = (*inspector.of_step(before, after), *inspector.of_state(after))
        if found := next((item for item in observations if item.is_violation), None):
            actions = actions[:index]
            break
    for number, (action, state) in enumerate(zip(actions, states, strict=False), start=1):
        if exceeded := system.step(state, action)[1]:  # type: ignore[index]  # it is enabled
            raise WrongUsage(
                f"{what}: step {number} ({action}) exceeds the bound on {' and '.join(exceeded)}; raise it, "
                "since bounds include the steps of the starting run"
            )
    if found is None:
        return Start(replayed.trace, system, actions)
    return Start(
        replayed.trace, system, actions[:-1], Violation(found.prop.name, found.message, actions[-1:])
    )


def follow(system: System, run: Sequence[Action]) -> tuple[Action, ...]:
    """Translate a run that was recorded with other bounds into the actions of `system`.

    The result ends before the first impossible step. Bounds are ignored. A budget of 0 may remove a guard
    from an action, so an action also matches by its kind and description.
    """
    state, actions = system.initial(), []
    static = {action: action for listed, _ in system.action_table for action in listed}
    for step in run:
        same = static.get(step) or next((other for other in system.candidates(state) if other == step), None)
        candidates = [same] if same else system.candidates(state)
        similar = (
            action for action in candidates if same or (action.kind, str(action)) == (step.kind, str(step))
        )
        results = ((action, system.step(state, action)) for action in similar)
        action, result = next((pair for pair in results if pair[1] is not None), (step, None))
        if result is None:
            break
        state = result[0]
        actions.append(action)
    return tuple(actions)
