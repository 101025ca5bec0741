"""The steps of a scenario's own recovery. They may exceed the bounds, and are checked for safety."""

from collections import Counter
from collections.abc import Callable, Collection, Iterator, Mapping, Sequence
from functools import cache
from math import inf
from random import Random
from typing import Any

from attrs import evolve

from seatrial.checker.case import Case
from seatrial.checker.fuzzing.execution import Execution, Snapshot, Violated
from seatrial.checker.fuzzing.script import ScriptedExecution
from seatrial.checker.fuzzing.shrink import similar_moves
from seatrial.checker.fuzzing.table import Move, Node
from seatrial.checker.search.inspection import NONDETERMINISTIC, Inspector
from seatrial.checker.search.verdict import Violation
from seatrial.core.errors import WrongUsage
from seatrial.core.process import exceeded
from seatrial.core.recovery import Attempt, OutOfStepsError
from seatrial.core.system import Action, GlobalState, System


class RecoveryRun(ScriptedExecution):
    """Continues the runs of a case, on a model with larger `parameters`.

    The user's properties may rely on the bounds that they have set, as in ``term <= 3``. They fail a run only
    within those.
    No fault of a `disabled` kind is taken.

    Attributes:
        max_length: Returns the number of steps beyond which `try_take` raises `OutOfStepsError`.
        exceeds_bounds: Returns whether a local state exceeds a bound of the user's case.
        fault_kinds: The names of the action kinds that inject a fault.
        faults_taken: The number of faults of each kind among the `actions_taken`.
        beyond_bounds: The names of the user's properties that did not hold beyond the bounds.
        numbered_kinds: The kinds whose actions `take_similar` may renumber, once earlier ones are removed.
    """

    def __init__(self, case: Case, parameters: Mapping[str, Any], disabled: Collection[str]) -> None:
        self._disabled = faults_among(case.system, disabled)
        self._bounded = case.system
        self.exceeds_bounds = cache(lambda node: bool(exceeded(case.system.bounds, node.value)))
        self._unset = case.unset
        self._may_add_actions = self._unset.issuperset(parameters)
        self._offered = {
            action for kind in (*case.system.kinds, *case.system.scripted_kinds) for action in kind.static
        }
        names = {prop.name for prop in case.without_secondary().checked if not prop.is_witness}
        larger = case.rebuilt(parameters) if parameters else case
        super().__init__(evolve(larger, checked=tuple(prop for prop in larger.checked if prop.name in names)))
        self.max_length: Callable[[], float] = lambda: inf
        self.beyond_bounds: set[str] = set()
        self.faults_taken = Counter[str]()
        self.fault_kinds = {kind.name for kind in self.system.kinds if kind.fault}
        self.numbered_kinds: Collection[str] = ()

    def start_at(self, execution: Execution | None) -> None:
        """Go to the state of a fuzzed run, or else to the initial state. Further processes start afresh."""
        if self.is_full:
            self.clear()
        table = self._execution.table
        self._execution = Execution(table)
        if execution is not None:
            states = dict(zip(self.system.processes, self.system.initial_locals, strict=True))
            states |= {self._bounded.processes[node.process]: node.value for node in execution.nodes}
            in_flight = {table.packet(packet.value): copies for packet, copies in execution.in_flight.items()}
            self._execution.restore(Snapshot(table.nodes_of([*states.values()]), in_flight, None, 0, 0))
            table.inspector.find_network_properties(self.locals)
        self._snapshots = [self._execution.snapshot()]
        self.actions = []
        self.max_length = lambda: inf

    def clear(self) -> None:
        """Free the memoized steps."""
        self._execution.table.clear()
        self.exceeds_bounds.cache_clear()
        self._load(self.case)

    def offers(self, action: Action) -> bool:
        """Return whether an action is one of the model's own, which a trace can name."""
        return action.message is not None or action in self._static

    @property
    def steps(self) -> int:
        """The number of steps since `start_at`, including those that were undone."""
        return self._execution.steps

    def try_take(self, action: Action) -> bool:
        if action.kind in self._disabled:
            return False
        if len(self.actions) >= self.max_length() and self._execution.effect(self._move(action)):
            raise OutOfStepsError
        if action.kind in self.fault_kinds and self._execution.effect(self._move(action)):
            self.faults_taken[action.kind] += 1  # before the step, which may raise
        return super().try_take(action)

    def nodes_at(self, length: int) -> tuple[Node, ...]:
        """Return the local states after the first `length` actions."""
        return self._snapshots[length].nodes

    def state_at(self, length: int) -> GlobalState:
        """Return the state after the first `length` actions. Its messages are in the order of their age."""
        snapshot = self._snapshots[length]
        messages = tuple(packet.value for packet, copies in snapshot.in_flight.items() for _ in range(copies))
        return GlobalState(_state(snapshot).locals, messages)

    def resume(self, actions: Sequence[Action], state: GlobalState) -> None:
        """Go to the state to which some actions have led. The run cannot be rewound to a state before it."""
        table = self._execution.table
        in_flight = dict(Counter(map(table.packet, state.messages)))
        self.actions = list(actions)
        self._snapshots = [Snapshot(table.nodes_of(state.locals), in_flight, None, 0, 0)] * (len(actions) + 1)
        self._execution.restore(self._snapshots[-1])

    def keeps_bounds(self, action: Action) -> bool:
        """Return whether an action is enabled, and leads to a state within the bounds of the user's case."""
        effect = self._execution.effect(self._move(action))
        if effect is None:
            return False
        nodes, *_ = effect
        return not any(map(self.exceeds_bounds, nodes))

    def record_coverage(self, witnesses: set[str], evaluated: set[str]) -> None:
        """Add to two sets the witnesses of this run, and the properties evaluated since the last call.

        Beyond the bounds, nothing is added.
        """
        table = self._execution.table
        reached = table.witnesses(self._execution.reached)
        is_new = not (reached <= witnesses and table.inspector.evaluated <= evaluated)
        if is_new and self._is_within_bounds():
            witnesses |= reached
            evaluated |= table.inspector.evaluated
        self.forget_evaluations()

    def forget_evaluations(self) -> None:
        self._execution.table.inspector.evaluated.clear()

    def take_similar(self, action: Action) -> bool:
        """Take an action or, since shrinking changes the values in messages, a similar one."""
        if self.try_take(action):
            return True
        is_replaceable = action.message is not None or action.kind in self.numbered_kinds
        others = similar_moves(self._execution, self._move(action)) if is_replaceable else ()
        return any(self.try_take(move.action) for move in others)

    def _move(self, action: Action) -> Move:
        if action.message is not None:
            return self._execution.table.move_of(action)
        return self._static.get(action) or self._execution.table.extra_move(action)

    def check_start(self) -> None:
        """Raise `Violated` if the run has no step yet, and its state violates a property."""
        if not self.actions:
            self._raise_if_violated()

    def _raise_if_violated(self) -> None:
        if not self._execution.is_violated:
            return
        earlier, after = self._snapshots[-2:][0], self._snapshots[-1]
        before = self._execution.state_of(earlier.nodes, earlier.in_flight)
        inspector = Inspector(self.case.checked)
        found = (*inspector.of_step(before, self.state), *inspector.of_state(self.state))
        if not found:
            raise WrongUsage(NONDETERMINISTIC)
        for observation in found:
            if observation.prop.source is None or self._is_within_users_bounds():
                raise Violated(Violation(observation.prop.name, observation.message, tuple(self.actions)))
            self.beyond_bounds.add(observation.prop.name)
        self._snapshots[-1] = after._replace(reached=0)
        self._execution.restore(self._snapshots[-1])

    def _is_within_bounds(self) -> bool:
        return self._has_only_offered_actions() and not any(self._exceeded_bounds())

    def _is_within_users_bounds(self) -> bool:
        is_offered = self._has_only_offered_actions() or (
            self._may_add_actions and all(map(self.offers, self.actions))
        )
        return is_offered and self._unset.issuperset(self._exceeded_bounds())

    def _has_only_offered_actions(self) -> bool:
        return all(action.message is not None or action in self._offered for action in self.actions)

    def _exceeded_bounds(self) -> Iterator[str]:
        for snapshot in reversed(self._snapshots):
            yield from self._bounded.exceeded(_state(snapshot))


def boot_actions(case: Case) -> tuple[Action, ...]:
    """Return the steps with which a system that can settle does so from its initial state."""
    recovery = case.recovery()
    assert recovery is not None
    assert recovery.procedure.settle is not None
    run = RecoveryRun(evolve(case, checked=(), goals=()), {}, ())
    recovery.procedure.settle(Attempt(run, Random(0), ()))  # noqa: S311  # not for secrets
    return tuple(run.actions)


def faults_among(system: System, names: Collection[str]) -> list[str]:
    """Return the names of those action kinds that inject a fault."""
    named = (kind for kind in system.kinds if kind.name in names)
    return [
        kind.name
        for kind in named
        if kind.fault or kind.name in {"lose", "drop", "duplicate"} or any(map(system.is_fault, kind.static))
    ]


def _state(snapshot: Snapshot) -> GlobalState:
    return GlobalState(tuple(node.value for node in snapshot.nodes))


def smallest_case(case: Case, larger: Mapping[str, Any], actions: Sequence[Action]) -> Case:
    """Return the case with its parameters raised towards `larger`, just enough to offer `actions`."""

    def has_actions(raised: Mapping[str, Any]) -> bool:
        system = case.scenario.build(case.scenario.complete({**case.parameters, **raised}), None)
        kinds = {kind.name for kind in system.kinds}
        static = {action for kind in system.kinds for action in kind.static}
        return all(action.kind in kinds if action.message else action in static for action in actions)

    if not larger or has_actions({}):
        return case
    own = case.values
    raised = dict(larger)
    for name, highest in larger.items():
        lower = [own[name]] if highest is None else range(own[name], highest)
        raised[name] = next((value for value in lower if has_actions(raised | {name: value})), highest)
    return case.rebuilt(raised)
