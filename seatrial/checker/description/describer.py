"""Format a scenario's states, messages and actions with its `Description`, or by their fields."""

import re
from collections.abc import Callable, Iterator, Sequence
from typing import Any, get_args

import attrs
from attrs import evolve

from seatrial.checker.changes import FieldChange
from seatrial.checker.description.views import NONE, FieldView, ProcessView, StateView
from seatrial.checker.monitoring.deviation import MAX_LENGTH, Deviation, format_fields
from seatrial.checker.monitoring.monitor import RuleMonitor
from seatrial.checker.trace.step import Step
from seatrial.core.encoding import contains_value, format_value
from seatrial.core.headline import Headline
from seatrial.core.picture import Picture, Route
from seatrial.core.process import ANONYMOUS, Local, Message, ProcessId
from seatrial.core.scenario import Scenario
from seatrial.core.system import Action, GlobalState, PartResult, System
from seatrial.support.printable import truncate
from seatrial.support.text import Identifier, Text, joined, say, verbatim

MAX_LABEL_LENGTH = 32
"""The maximum length of a default message label, which must fit on an arrow in a diagram."""


def parts_of(
    system: System, state: GlobalState, action: Action, monitor: RuleMonitor | None
) -> Iterator[tuple[PartResult, tuple[Deviation, ...]]]:
    """Execute an action, and yield each process's result with the mutated rule's deviations in that part.

    It stops after a process that rejects its event. Without a `monitor`, there are no deviations.
    """
    if monitor is not None:
        monitor.take_deviations()  # discard deviations from before this action
    for part in system.parts(state, action):
        deviations = () if monitor is None else monitor.take_deviations()
        yield part, tuple(evolve(deviation, process=part.process) for deviation in deviations)


class Describer:
    """Formats the processes, states, messages and actions of one scenario as text and view records.

    Each method asks the scenario's `Description` first. Where that has no answer, most fall back on a generic
    format that is derived from the fields of the value.
    """

    def __init__(self, scenario: Scenario) -> None:
        self._description = scenario.description
        self._latest: dict[ProcessId, tuple[Local, dict[str, str]]] = {}

    def data(self, text: str) -> str:
        """Prepare a name or a value from the model for display.

        If the description has `is_verbatim`, the text is protected from translation. Otherwise it is
        reworded.
        """
        return verbatim(text) if self._description.is_verbatim else self.reword(text)

    def reword(self, text: str) -> str:
        """Apply the description's ``reword`` hook, which replaces the model's wording for display only."""
        reword: Callable[[str], str] = self._description.reword
        return reword(text)

    def finding(self, message: str, states: Sequence[GlobalState], number: int) -> str:
        """Prepare a property's message about ``states[number]`` for display.

        Of a long value in a Python model, it keeps only the parts that the run has changed.
        """
        for index, after in enumerate(states[number].locals):
            before = states[max(number - 1, 0)].locals[index]
            if _is_python_state(before) and _is_python_state(after):
                from seatrial.checker.description._paths import with_changed_parts  # noqa: PLC0415  # slow to import

                first = next(filter(_is_python_state, (state.locals[index] for state in states)))
                message = with_changed_parts(message, first, before, after)
        return self.reword(message)

    def headlines(
        self, before: GlobalState, after: GlobalState, action: Action
    ) -> tuple[Headline, ...] | None:
        """Return the headlines of a step, or None if the scenario does not define headlines.

        A headline is a clause about a notable effect, such as "cp1 dies". A routine step has none.
        """
        headlines = self._description.headlines(before.locals, after.locals, action)
        return None if headlines is None else tuple(headlines)

    def step(self, step: Step) -> Step:
        """Return a copy of a step for display, with its sentence, field changes and messages reworded."""
        changes = (FieldChange(*map(self.data, attrs.astuple(change))) for change in step.changes)
        return Step(self.reword(step.sentence), tuple(changes), tuple(map(self.data, step.sent)))

    def with_paths(self, system: System, step: Step, before: GlobalState, after: GlobalState) -> Step:
        """Return a stored step with the changes between its states, if it is one of a Python model.

        In other models, a field gets its whole path only if another field of the process has the same name.
        """
        changes: list[FieldChange] = []
        for process, old, new in zip(system.processes, before.locals, after.locals, strict=True):
            changes += _changes(old, new) or [
                evolve(change, field=Identifier(change.field))
                if _is_ambiguous(change.field, new) and change.field in self._values(process, new)
                else change
                for change in step.changes
                if change.process == process
            ]
        return evolve(step, changes=tuple(changes))

    def deviation(self, deviation: Deviation) -> Deviation:
        """Return a mutated rule's deviation for display, with its arguments and results reworded."""
        return evolve(
            deviation,
            arguments=tuple((self.data(name), self.data(value)) for name, value in deviation.arguments),
            mutated=self.data(deviation.mutated),
            correct=self.data(deviation.correct),
        )

    def process(self, process_id: ProcessId) -> ProcessView:
        """Return a process's id, its display name and whether it is a background process."""
        name, background = self._description.process(process_id), self._description.is_background(process_id)
        return ProcessView(str(process_id), self.data(name), background)

    def state(self, process: ProcessId, local: Local, before: Local) -> StateView:
        """Return the view of a local state, with the fields that differ from `before` marked as changed."""
        old = self._values(process, before)
        new = self._values(process, local)
        fields = (
            *(FieldView(name, value, changed=old.get(name) != value) for name, value in new.items()),
            *(FieldView(name, NONE, changed=True, is_gone=True) for name in old if name not in new),
        )
        summary = self._description.summary(local)
        is_raw = summary is not None and self._description.fields(local) is None
        changes = _changes(before, local)
        shows_changes = (
            bool(changes) and summary is None and self._description.fields(local) == local.shown_()
        )
        if summary is None:
            summary = self.data(_summary(local, fields))
        summary = self.reword(summary)
        figure = self._description.figure(local)
        return StateView(
            str(process),
            summary,
            fields,
            self._description.is_down(local),
            is_raw,
            figure,
            changes,
            shows_changes,
        )

    def _values(self, process: ProcessId, local: Local) -> dict[str, str]:
        """Return the formatted fields of a local state by name.

        The latest result for each process is cached, because the next step asks for it again as `before`.
        """
        if process not in self._latest or self._latest[process][0] is not local:
            values = {self.data(name): self.data(value) for name, value in self._fields(process, local)}
            self._latest[process] = (local, values)
        return self._latest[process][1]

    def label(self, message: Message) -> str:
        """Return a short label for a message."""
        label = self._description.message(message)
        if label is not None:
            return self.data(label)
        text, kind = format_value(message.payload), type(message.payload)
        return kind.__name__ if len(text) > MAX_LABEL_LENGTH and attrs.has(kind) else text

    def cuts(self, local_states: tuple[Local, ...]) -> tuple[tuple[str, ...], ...]:
        """Return each cut link as a sorted pair of process ids, and each isolated process as a 1-tuple."""
        return tuple(sorted(tuple(sorted(map(str, ends))) for ends in self._description.cuts(local_states)))

    def picture(self, local_states: tuple[Local, ...]) -> Picture | None:
        """Return the scenario's drawing of a whole state, if it has one."""
        return self._description.picture(local_states)

    def routes(self, before: GlobalState, after: GlobalState, action: Action) -> tuple[Route, ...]:
        """Return the `Route` that a request takes through the picture in a step, or an empty tuple."""
        route = self._description.request_route(before.locals, after.locals, action)
        return (route,) if isinstance(route, Route) else ()

    def message_status(self, action: Action) -> str | None:
        """Return the effect of an action on its message, or None if it has no message.

        One of ``received``, ``lost``, ``duplicated`` (a copy is delivered or put in flight) and ``read``
        (handled, but left in flight).
        """
        if action.message is None:
            return None
        status = self._description.message_status(action)
        if status is None and action.consumes:
            is_received = any(contains_value(event, action.message) for _, event in action.parts)
            return "received" if is_received else "lost"
        return status or "duplicated"

    def delivery(
        self,
        action: Action,
        system: System,
        before: GlobalState,
        after: GlobalState,
        sends: Sequence[Message],
    ) -> str:
        """Return a short summary of an action's effect, with messages shown by their labels."""
        message, description = action.message, action.description
        if message is None:
            return str(action)
        if self.message_status(action) == "received" and message.destination in system.processes:
            index = system.processes.index(message.destination)
            sent = [reply for reply in sends if reply.source in {message.destination, ANONYMOUS}]
            summary = self._description.delivery(message, before.locals[index], after.locals[index], sent)
            if summary is not None:
                return summary
        if not isinstance(description, Text):
            return str(action)
        label = say("“{}”", self.label(message))
        full_label = say("{} from {} to {}", label, message.source, message.destination)
        arguments = (
            label if argument is message.payload else full_label if argument is message else argument
            for argument in description.arguments
        )
        return say(description.template, *arguments, **description.named)

    def explain_violation(self, prop: str, states: Sequence[GlobalState], run: Sequence[Action]) -> str:
        """Return the scenario's explanation of a violation, or an empty string."""
        return self._description.explain_violation(prop, [state.locals for state in states], run) or ""

    def explain_stall(self, prop: str, loop: Sequence[GlobalState]) -> str:
        """Return the scenario's reason why a liveness goal is unmet throughout a loop.

        The result is empty if the scenario gives no reason, or if the reason differs between the states.
        """
        first, *others = dict.fromkeys(self._description.explain_stall(prop, state.locals) for state in loop)
        return "" if others else first or ""

    def initial_faults(self, system: System) -> str:
        """Describe the faults that are in force before the first step, or return an empty string."""
        local_states = system.initial().locals
        faults = self._description.describe_faults(local_states)
        if faults is None:
            pairs = zip(system.processes, local_states, strict=True)
            down = [
                self.process(process).name for process, local in pairs if self._description.is_down(local)
            ]
            faults = [say("{} is down" if len(down) == 1 else "{} are down", down)] if down else []
            for ends in self.cuts(local_states):
                template = "{} and {} cannot reach each other" if len(ends) > 1 else "{} cannot reach anybody"
                faults.append(say(template, *(self.process(ProcessId(end)).name for end in ends)))
        return say("from the start, {}", joined("; ", faults)) if faults else ""

    def named_in(self, message: str, processes: Sequence[ProcessId]) -> tuple[str, ...]:
        """Return the ids of the non-background processes that a violation's message names."""
        return tuple(
            str(process)
            for process in processes
            if not self._description.is_background(process)
            if any(
                re.search(rf"(?<![\w-]){re.escape(name)}(?![\w-])", message)
                for name in (
                    process,
                    self._description.process(process),
                    *self._description.process_aliases(process),
                )
            )
        )

    def disabled_reason(self, system: System, state: GlobalState, action: Action) -> str | None:
        """Return why an action is disabled, or None if it is enabled."""
        reason = None
        if action.message is None or action.message in state.messages:
            for part in system.parts(state, action):
                if part.outcome is None:
                    reason = self._description.disabled_reason(part.process, part.local, part.event)
        return reason or system.disabled_reason(state, action)

    def _fields(self, process: ProcessId, local: Local) -> Iterator[tuple[str, str]]:
        """Yield (name, formatted value) for the fields that the description selects, or else for all fields.

        A nested field is named by its last component, unless another field ends with the same one.
        """
        described = self._description.fields(local)
        if described is not None:
            yield from ((name, format_value(value)) for name, value in described)
            return
        fields = [(path, value) for path, value in _flatten((), local) if (path, value) != (("id",), process)]
        leaf_names = [path[-1] for path, _ in fields]
        for path, value in fields:
            yield path[-1] if leaf_names.count(path[-1]) == 1 else ".".join(path), format_value(value)


def _is_python_state(local: Local) -> bool:
    return hasattr(local, "shown_")


def _changes(before: Local, after: Local) -> tuple[FieldChange, ...]:
    """Return the changes between two states of a Python model's process, and none for other local states."""
    if before is after or not (_is_python_state(before) and _is_python_state(after)):
        return ()
    from seatrial.checker.description._paths import changes_by_path  # noqa: PLC0415  # slow to import

    return changes_by_path(before, after)


def _is_ambiguous(field: str, local: Local) -> bool:
    """Return whether a nested field has the same last component as another field of a local state."""
    return "." in field and sum(field.endswith(f".{path[-1]}") for path, _ in _flatten((), local)) > 1


def _flatten(path: tuple[str, ...], value: Any) -> Iterator[tuple[tuple[str, ...], Any]]:
    """Yield (path, value) for nested fields. A union of several record types is not expanded."""
    if not attrs.has(type(value)):
        yield path or ("state",), value
        return
    for field in attrs.fields(type(value)):
        if field.eq:
            inner, kinds = getattr(value, field.name), get_args(field.type)
            if sum(isinstance(kind, type) and attrs.has(kind) for kind in kinds) > 1:
                yield (*path, field.name), inner
            else:
                yield from _flatten((*path, field.name), inner)


def _summary(local: Local, fields: Sequence[FieldView]) -> str:
    """Summarize a local state on one line, with its ``__str__`` or else its fields."""
    has_text = not attrs.has(type(local)) or "__str__" in vars(type(local))
    text = (
        truncate(format_value(local), MAX_LENGTH)
        if has_text
        else format_fields((field.name, field.value) for field in fields)
    )
    return text or type(local).__name__
