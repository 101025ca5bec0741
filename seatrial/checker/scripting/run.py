"""The steps of a scripted run, taken on an `Execution`. This implements `seatrial.core.verbs.Script`."""

from collections.abc import Callable, Collection, Iterable, Sequence
from copy import copy
from functools import lru_cache
from typing import Any, Self

from seatrial.checker.added import cause_of
from seatrial.checker.case import Case
from seatrial.checker.fuzzing.execution import Execution, Violated
from seatrial.checker.fuzzing.table import Move, Node, Table
from seatrial.checker.narration.description import Describer
from seatrial.checker.scripting.bounds import (
    INITIAL_BUDGET,
    Values,
    budgets_of,
    fitting,
    raised,
    usage,
    without_bounds,
)
from seatrial.checker.search.runs import states_of
from seatrial.checker.search.verdict import Violation
from seatrial.checker.start import follow
from seatrial.checker.trace.replay import NotPossible
from seatrial.core.errors import WrongUsage
from seatrial.core.process import Event, Message
from seatrial.core.system import Action, GlobalState, System
from seatrial.support.printable import printable

MAX_LISTED = 12
"""The number of steps that an error lists."""


class Run:
    """A run that a script extends and rewinds.

    `build` returns the case for some parameter values. Without it, no parameter grows.
    """

    def __init__(
        self,
        case: Case,
        build: Callable[[Values], Case] | None = None,
        explicit: frozenset[str] = frozenset(),
    ) -> None:
        self.explicit = explicit
        self.given = case
        self._build = build or (lambda _: case)
        self._budgets = budgets_of(case) if build else []
        self._describer = Describer(case.scenario)
        self.actions: list[Action] = []
        self.taken_by_hand: frozenset[int] = frozenset()  # indices into `actions`
        self.violation: Violation | None = None
        self._open(raised(case, case.parameters, dict.fromkeys(self._budgets, INITIAL_BUDGET)))
        self._raise_if_violated()

    def _open(self, values: Values) -> None:
        """Build the system for some budgets, and repeat the steps so far on it."""
        self.case = self.given if values == self.given.parameters else self._build(values)
        self.system: System = without_bounds(self.case.system)
        self._execution = Execution(Table(self.system, self.case.checked))
        self._static = {move.action: move for moves in self._execution.table.static for move in moves}
        self._positions: dict[str, int] = {name: index for index, name in enumerate(self.system.processes)}
        self._indexes: dict[tuple[str, ...], list[int]] = {}
        self._by_event: dict[Event, list[Action]] = {}
        for action in self._static:
            for _, event in action.parts:
                self._by_event.setdefault(event, []).append(action)
        project = self.case.scenario.description.cluster_view.project
        memoize = lru_cache(2 * len(self.system.processes))  # the states before and after a step
        self._project: Callable[[Node], Any] = memoize(lambda node: project(node.value))
        self._snapshots, earlier = [self._execution.snapshot()], self.actions
        self.actions = [*follow(self.system, earlier)]
        assert len(self.actions) == len(earlier), "a larger budget disabled a step"
        for action in self.actions:
            self._execution.take(self._move(action))
            self._snapshots.append(self._execution.snapshot())

    def fork(self) -> Self:
        """Return an independent run with the same steps. The two share the system and its caches."""
        other = copy(self)
        other.actions, other._snapshots = [*self.actions], [*self._snapshots]  # noqa: SLF001  # our own class
        other._execution = copy(self._execution)  # noqa: SLF001
        return other

    def _move(self, action: Action) -> Move:
        is_static = action.branch is None and action in self._static
        return self._static[action] if is_static else self._execution.table.move_of(action)

    @property
    def state(self) -> GlobalState:
        return self.system.global_state(self.locals, tuple(self.in_flight))

    @property
    def locals(self) -> tuple[Any, ...]:
        return tuple([node.value for node in self._execution.nodes])

    def local(self, process: str) -> Any:
        return self._execution.nodes[self._positions[process]].value

    @property
    def view(self) -> Any:
        view = self.case.scenario.description.cluster_view
        found = view.of(self.system.processes, tuple(map(self._project, self._execution.nodes)))
        if found is None:
            raise self.impossible("read the state", "the model has several initial states; take() one first")
        return found

    @property
    def in_flight(self) -> Sequence[Message]:
        return [packet.value for packet, copies in self._execution.in_flight.items() for _ in range(copies)]

    @property
    def members(self) -> Sequence[str]:
        return [name for name in self.system.processes if not self._describer.process(name).background]

    @property
    def cuts(self) -> Collection[frozenset[str]]:
        return {*map(frozenset, self.case.scenario.description.cuts(self.locals))}

    @property
    def length(self) -> int:
        return len(self.actions)

    @property
    def evaluated(self) -> set[str]:
        """The names of the properties that were evaluated, even in steps that were undone."""
        return {*self._execution.table.inspector.evaluated}

    @property
    def witnesses(self) -> frozenset[str]:
        """The names of the witnesses that were reached, likewise."""
        return self._execution.table.witnesses(self._execution.ever_reached)

    def candidates(self, *kinds: str) -> list[Action]:
        if kinds not in self._indexes:
            names = [kind.name for kind in self.system.kinds]
            self._indexes[kinds] = [index for index, name in enumerate(names) if not kinds or name in kinds]
        moves = [move for index in self._indexes[kinds] for move in self._execution.candidates(index)]
        if not self._execution.in_flight or len(moves) < 2:
            return [move.action for move in moves]
        ages = {packet: age for age, packet in enumerate(self._execution.in_flight)}
        return [move.action for move in sorted(moves, key=lambda move: ages.get(move.packet, -1))]  # type: ignore[arg-type]  # None has no age

    def with_event(self, event: Event) -> Sequence[Action]:
        return self._by_event.get(event, ())

    def enabled(self) -> list[Action]:
        """Return the actions that can be taken now, with one for each result of a choice."""
        return [action for action, _, _ in self.system.actions(self.state)]

    def try_take(self, action: Action) -> bool:
        __tracebackhide__ = True
        if self.violation is not None:
            raise WrongUsage(
                f"the run has violated {self.violation.property}, and ends there; start a new one"
            )
        if action.message is None and action.branch is None and action not in self._static:
            return False
        before = self._execution.nodes
        if self._execution.take(self._move(action)) is None:
            return False
        assert self._execution.history is not None
        self.actions.append(self._execution.history[0].action)
        self._snapshots.append(self._execution.snapshot())
        self._raise_if_violated()
        if self._budgets and self._execution.nodes is not before:
            pairs = zip(before, self._execution.nodes, strict=True)
            self._raise_budgets([new.value for old, new in pairs if old is not new])
        return True

    def _raise_budgets(self, changed: Sequence[Any]) -> None:
        """Double the budgets that some local states have used up."""
        used = usage(self.case.system, [GlobalState(tuple(changed))])
        spent = {
            name: 2 * used[name]
            for name in self._budgets
            if name in used and used[name] >= (self.case.parameters.get(name) or 0)
        }
        if spent and (values := raised(self.case, self.case.parameters, spent)) != self.case.parameters:
            self._open(values)

    def take_first(self, actions: Iterable[Action], what: str) -> None:
        __tracebackhide__ = True
        actions = list(actions)
        if not any(map(self.try_take, actions)):
            raise self.impossible(
                what, self._why_disabled(actions[0]) if actions else "the model has no such step"
            )

    @property
    def parameters(self) -> Values:
        return self.case.scenario.with_defaults(self.case.parameters)

    def was_taken_by_hand(self, kind: str) -> bool:
        indices = (index for index, action in enumerate(self.actions) if action.kind == kind)
        return bool(self.taken_by_hand) and max(indices, default=None) in self.taken_by_hand

    def grow(self, name: str, value: int | None, what: str) -> None:
        if self.parameters.get(name, value) != value:
            if name in self.explicit:
                setting = f"{name.replace('-', '_')}={self.parameters[name]}"
                raise self.impossible(what, f"{setting} rules it out; omit that parameter")
            self.given = self._build({**self.given.parameters, name: value})
            self._open({**self.case.parameters, name: value})

    def rewind(self, length: int) -> None:
        del self.actions[length:], self._snapshots[length + 1 :]
        self._execution.restore(self._snapshots[-1])

    def impossible(self, what: str, reason: str) -> WrongUsage:
        return Impossible(f"cannot {what}: {reason}")

    def with_possible_steps(self, error: "Impossible") -> NotPossible:
        """Return an error that also lists the steps that can be taken now, a few of each kind."""
        by_kind: dict[str, list[Action]] = {}
        for action in self.enabled():
            by_kind.setdefault(action.kind, []).append(action)
        share = max(1, MAX_LISTED // max(len(by_kind), 1))
        lines = []
        for actions in by_kind.values():
            lines += [f"  {action}" for action in actions[:share]]
            lines[-1] += f" (and {len(actions) - share} more of this kind)" if len(actions) > share else ""
        listing = "\n".join(["Possible steps:", *lines]) if lines else "No step is possible."
        return NotPossible(printable(f"{error}.\n{listing}"))

    def _why_disabled(self, action: Action) -> str:
        """Return the scenario's reason, or else one from the state of the processes and links."""
        state, message = self.state, action.message
        if message is not None and frozenset((message.source, message.destination)) in self.cuts:
            return "its link is cut; call heal() or drop()"
        description = self.case.scenario.description
        for part in self.system.parts(state, action):
            if part.outcome is None:
                reason = description.disabled_reason(part.process, part.local, part.event)
                summary = self._describer.state(part.process, part.local, part.local).summary
                return reason or f"the state does not allow it ({part.process}: {summary})"
        return str(self.system.disabled_reason(state, action))

    def _raise_if_violated(self) -> None:
        __tracebackhide__ = True
        if not self._execution.is_violated:
            return
        self.violation = self._execution.violation()
        error, first = Violated(self.violation), max(self.length - MAX_LISTED, 0)
        steps = (f"{number:5}. {action}" for number, action in enumerate(self.actions[first:], first + 1))
        if self.actions:
            error.add_note(printable("\n".join(["The last steps:" if first else "The steps:", *steps])))
        raise error from cause_of(self.case.scenario, self.system, self.violation)

    def recorded(self) -> tuple[Case, tuple[Action, ...], bool]:
        """Return the case with the least budgets for this run, its actions, and if they exceed a bound."""
        states = states_of(self.system, self.actions)
        for values in (*fitting(self.given, self.case.system, states), self.case.parameters):
            case = self.given if values == self.given.parameters else self._build(values)
            actions = follow(case.system, self.actions)
            followed = states_of(case.system, actions)
            if len(actions) == len(self.actions) and (not actions or followed[-1] == states[-1]):
                break
        results = map(case.system.step, followed, actions)
        return case, actions, any(result and result[1] for result in results)


class Impossible(NotPossible):
    """A verb cannot be carried out. `Cluster` undoes its steps, and then adds the possible ones."""
