"""Build a Hypothesis state machine for any system, with one rule per action kind.

A rule draws enabled actions of its kind that stay within the bounds. The properties are checked after each.

Uniformly random runs stay shallow, because faults exhaust their budgets before there is anything to break.
Three protocol-independent heuristics make them deeper:

- Bursts. One rule application takes several actions, such as many deliveries in a row.
- Cooldowns (``rests``). Each run draws, per kind, how many rule applications must pass between uses. Kinds
  are ordered from least to most disruptive, and later ones may wait longer. Cooldowns shrink to zero.
- No swarm testing. Hypothesis disables rules for whole runs by function name, but a run without deliveries
  makes no progress. All rules therefore share one name, and cooldowns vary the runs instead.
"""

import re
from collections import Counter
from collections.abc import Callable, Mapping, Sequence
from typing import Any, ClassVar

from attrs import frozen
from hypothesis import event
from hypothesis import strategies as st
from hypothesis.stateful import (
    RuleBasedStateMachine,
    initialize,
    precondition,
    rule,
)

from seatrial.checker.search.inspection import Inspector
from seatrial.checker.search.verdict import Violation
from seatrial.core.errors import CheckFailed
from seatrial.core.property import Property
from seatrial.core.renamed import renamed
from seatrial.core.system import Action, GlobalState, System

DELIVERY_BURST = 20
"""The default maximum burst for message deliveries."""

LEADING_BURSTS = (4, 4)
"""The default maximum bursts for the first, least disruptive action kinds."""

DEFAULT_BURST = 2
"""The default for other kinds. Many bugs need two processes to act at the same moment."""

COOLDOWN_INCREMENT = 4
"""Each kind's maximum cooldown exceeds that of the previous kind by this much."""

CONTINUE_BURST = st.integers(0, 9)
"""A burst ends when this draws 0, the value towards which Hypothesis shrinks."""


class Violated(CheckFailed):
    """A state or a step of a fuzzed run violated a property."""

    def __init__(self, violation: Violation) -> None:
        super().__init__(violation)
        self.violation = violation

    def __str__(self) -> str:
        return f"{self.violation.property}: {self.violation.message}"


@frozen
class Run:
    """The actions of one run, and the witnesses that it reached."""

    actions: tuple[Action, ...]
    witnesses: frozenset[str]

    def kinds(self) -> Counter[str]:
        """Count the actions by their kind."""
        return Counter(action.kind for action in self.actions)


class Chosen(tuple[Action, ...]):
    """The actions of one rule application. Hypothesis prints their descriptions."""

    __slots__ = ()

    def __repr__(self) -> str:
        return f"[{'; '.join(map(str, self))}]"


class Machine(RuleBasedStateMachine):
    """One run of a system. `make_state_machine` adds the rules and sets the class variables."""

    system: ClassVar[System]
    inspector: ClassVar[Inspector]
    bursts: ClassVar[Mapping[str, int]]
    leading_bursts: ClassVar[Mapping[str, int]]
    on_run_end: ClassVar[Callable[[Run], None]]

    def __init__(self) -> None:
        super().__init__()
        self.state = self.system.initial()
        self.actions: list[Action] = []
        self.witnesses: set[str] = set()
        self.applications = 0
        self.rests: Mapping[str, int] = {}
        self.ready_at: dict[str, int] = {}
        self.enabled: dict[str, list[Action]] = {}
        self.ready_kinds: set[str] = set()

    def begin(self, rests: Mapping[str, int]) -> None:
        """Store the drawn cooldowns and check the initial state."""
        self.rests, self.ready_at = rests, dict(rests)
        self._check_properties(self.state)
        self._update_enabled()

    def take(self, kind: str, chosen: Chosen) -> None:
        """Execute a burst of actions, then start the cooldown of their kind."""
        for action in chosen:
            result = self.system.step(self.state, action)
            assert result is not None, f"not enabled: {action}"
            before, self.state = self.state, result[0]
            self.actions.append(action)
            self._check_properties(before)
        self.applications += 1
        self.ready_at[kind] = self.applications + self.rests[kind]
        self._update_enabled()

    def burst(self, action: Action) -> int:
        """Return the maximum length of a burst that includes this action."""
        message = action.message if action.consumes else None
        is_delivery = message is not None and message.destination in dict(action.parts)
        return self.bursts.get(action.kind) or (
            DELIVERY_BURST if is_delivery else self.leading_bursts.get(action.kind, DEFAULT_BURST)
        )

    def enabled_actions(self, state: GlobalState, kind: str) -> list[Action]:
        """Return the enabled actions of one kind that keep within the bounds."""
        candidates = (action for action in self.system.candidates(state) if action.kind == kind)
        steps = ((action, self.system.step(state, action)) for action in candidates)
        return [action for action, result in steps if result is not None and not result[1]]

    def teardown(self) -> None:
        run = Run(tuple(self.actions), frozenset(self.witnesses))
        for witness in sorted(run.witnesses):
            event(f"reached: {witness}")
        for kind in sorted(run.kinds()):
            event(f"taken: {kind}")
        event(f"actions: {len(run.actions) // 25 * 25} or more")
        type(self).on_run_end(run)

    def _check_properties(self, before: GlobalState) -> None:
        for observation in (
            *self.inspector.of_step(before, self.state),
            *self.inspector.of_state(self.state),
        ):
            if observation.is_violation:
                raise Violated(Violation(observation.prop.name, observation.message, tuple(self.actions)))
            self.witnesses.add(observation.prop.name)

    def _update_enabled(self) -> None:
        """Recompute the enabled actions, and the kinds whose cooldown has ended.

        If every enabled kind is cooling down, skip ahead until one is ready. If nothing is enabled, the first
        rule idles until Hypothesis ends the run.
        """
        self.enabled = {}
        for action, _, exceeded_bounds in self.system.actions(self.state):
            if not exceeded_bounds:
                self.enabled.setdefault(action.kind, []).append(action)
        now = max(self.applications, min((self.ready_at[kind] for kind in self.enabled), default=0))
        self.ready_kinds = {kind for kind in self.enabled if self.ready_at[kind] <= now} or {
            self.system.kinds[0].name
        }


@renamed(ended="on_run_end")
def make_state_machine(
    system: System,
    properties: Sequence[Property],
    *,
    name: str = "SeaTrial",
    rests: Mapping[str, int] | None = None,
    bursts: Mapping[str, int] | None = None,
    on_run_end: Callable[[Run], None] = lambda _: None,
) -> type[Machine]:
    """Return a state machine class with one rule per action kind.

    Args:
        system: The system to fuzz.
        properties: The properties to check after each action.
        name: The class name, under which Hypothesis stores failing examples.
        rests: The maximum cooldown by action kind, in rule applications.
        bursts: The maximum number of actions per rule application, by kind.
        on_run_end: Called with each finished run.
    """
    kinds = [kind.name for kind in system.kinds]
    longest = {kind: index * COOLDOWN_INCREMENT for index, kind in enumerate(kinds)} | dict(rests or {})
    cooldowns = st.fixed_dictionaries({kind: st.integers(0, longest[kind]) for kind in kinds})
    members: dict[str, Any] = {
        "system": system,
        "inspector": Inspector(properties, raise_model_errors=True),
        "bursts": dict(bursts or {}),
        "leading_bursts": dict(zip(kinds, LEADING_BURSTS, strict=False)),
        "on_run_end": staticmethod(on_run_end),
        "begin": initialize(rests=cooldowns)(Machine.begin),
    }
    for index, kind in enumerate(kinds):
        # Hypothesis orders rules with the same name by attribute, so the index preserves the kinds' order.
        members[f"rule_{index:03}_{re.sub(r'[^0-9A-Za-z]', '_', kind)}"] = _rule_for(kind)
    return type(name, (Machine,), members)


def _rule_for(kind: str) -> Callable[..., None]:
    def take(self: Machine, chosen: Chosen) -> None:
        self.take(kind, chosen)

    return precondition(lambda self: kind in self.ready_kinds)(rule(chosen=_choices(kind))(take))


@st.composite
def _choices(draw: st.DrawFn, kind: str) -> Chosen:
    """Draw a burst in which each action is enabled after the previous one."""
    machine: Machine = draw(st.runner())
    state, enabled = machine.state, machine.enabled.get(kind, [])
    actions: list[Action] = []
    while enabled:
        action = draw(st.sampled_from(enabled))
        actions.append(action)
        if len(actions) >= machine.burst(action) or not draw(CONTINUE_BURST):
            break
        state = machine.system.step(state, action)[0]  # type: ignore[index]  # the action is enabled
        enabled = machine.enabled_actions(state, kind)
    return Chosen(actions)
