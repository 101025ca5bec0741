"""The direct path: run steps on states that consist of cells, and memoize them by the fields that they use.

It knows only how steps usually end: disabled, or with a successor that is the same in every order of their
sets. Anything else raises `DetourError`, and `seatrial.objects.steps.step` runs the step again to find out
what happened.

A method gets only the fields in its *footprint*: those that it has used in any state so far. Its changes are
memoized by their values. Using another field loads it, extends the footprint and empties the memo.
"""

from collections.abc import Callable, Sequence
from functools import partial
from operator import is_, itemgetter
from types import CoroutineType
from typing import Any, TypeVar

from seatrial.core.errors import ModelError
from seatrial.core.process import Event, Message
from seatrial.objects.copying.cells import Part
from seatrial.objects.copying.copier import Changes, Copier, Image, Selection, copiers_of
from seatrial.objects.guard.runner import Runner
from seatrial.objects.message import Sent
from seatrial.objects.process import STEP, WHOLE_OBJECT, StepDisabled, set_reader
from seatrial.objects.runtime.attempt import DetourError, Plan, other_plans
from seatrial.objects.state.scope import SCOPE
from seatrial.objects.steps.events import Crash, Stop, call_of
from seatrial.objects.steps.step import Choices, Invocation, Result, StepEffect, Stepper, StepStates
from seatrial.objects.system import System, get_fields, set_fields, set_stopped

T = TypeVar("T")

MAX_INVOCATIONS = 1 << 14
"""How many events of a process are kept ready to call. A fuzzer may meet new messages without end."""

MAX_RESULTS = 1 << 16
"""The number of results, of about 400 bytes each, at which the memo of a method is emptied."""

_Delta = tuple[list[Changes], tuple[Message, ...]]
"""The changes to each process of a step, and its messages."""

_UNKNOWN: Any = object()
_UNUSUAL = (Exception, ModelError)
"""Copying a state runs the constructors and hashes of the model, which may raise anything."""


class _Fields(dict[str, Any]):
    """The instance dictionary of an acting process. Its ``__getitem__`` reads any attribute, a field in C."""

    __slots__ = ("copier", "footprint", "parts", "read_all", "selection")

    footprint: "_Footprint"
    parts: list[Part]
    selection: Selection

    def __init__(self, copier: Copier) -> None:
        self.copier, self.read_all = copier, vars(object)["__getattribute__"].__get__(copier.process)

    def __missing__(self, name: str) -> Any:
        if name in WHOLE_OBJECT:
            self.select(*self.copier.everything)
        elif name in self.copier.everything:
            self.select(name)
        return self.read_all(name)

    def select(self, *names: str) -> bool:
        """Add fields to the footprint, and load those not yet assigned. Return whether any is new."""
        added = {name: self.copier.everything[name] for name in names if name not in self.selection}
        if added:
            self.selection |= added
            self.footprint.update()
            self.copier.fill(self, self.parts, {name: added[name] for name in added.keys() - self.keys()})
        return bool(added)


class _Footprint:
    """The fields that one method of a process has used, and its results by their values."""

    def __init__(self, fields: Sequence[_Fields], *, is_lazy: Sequence[bool]) -> None:
        self._fields = fields
        self.selections = [
            {} if lazy else {**own.copier.everything} for own, lazy in zip(fields, is_lazy, strict=True)
        ]
        self.memo: dict[Any, Any] = {}
        self.update()

    def update(self) -> None:
        """Call this when a selection has grown."""
        self.memo.clear()
        indexes, offset, self.members = [], 0, []
        for fields, selection in zip(self._fields, self.selections, strict=True):
            indexes += [offset + index for index in selection.values()]
            offset += len(fields.copier.everything)
            is_full = len(selection) == len(fields.copier.everything)
            self.members.append((fields, selection, fields.read_all if is_full else fields.__getitem__))
        self.key: Callable[[list[Part]], Any] = itemgetter(*indexes) if indexes else len
        """Selects from the parts of all processes of the step, in a row."""


class _Actor:
    """What the direct path keeps about one process and its shared objects."""

    def __init__(self, stepper: Stepper, fields: Sequence[_Fields]) -> None:
        self.stepper, self.fields = stepper, fields
        self.copiers = [own.copier for own in fields]
        self.footprints: dict[str, _Footprint] = {}
        self.calls: dict[int, tuple[Invocation, _Footprint]] = {}
        """By the id of the event, which an invocation keeps alive. That is quicker than its hash."""


class DirectPath:
    """Runs the steps of a system under one runner. `results` works only inside `batch`."""

    def __init__(self, system: System, steppers: dict[str, Stepper], runner: Runner) -> None:
        self.runner, self._system = runner, system
        self._copiers = copiers_of(system, shares=runner.shares_values)
        self._generation = self._copiers.generation
        fields = {name: _Fields(copier) for name, copier in self._copiers.of.items()}
        self._actors = {
            name: _Actor(stepper, [fields[other] for other in stepper.names])
            for name, stepper in steppers.items()
        }
        self._active: _Actor | None = None
        self._outbox: list[Any] = []
        self._step: dict[str, Any] = {}

    def batch(self, function: Callable[[], T]) -> T:
        """Call a function that runs any number of steps. Raises DetourError if one takes long."""
        self._copiers.trim()
        if self._generation != self._copiers.generation:
            self._generation = self._copiers.generation
            for footprint in (item for actor in self._actors.values() for item in actor.footprints.values()):
                footprint.update()
        SCOPE.set(self._system.scope)
        self._copiers.cells.named = self._system.participants
        self._step = vars(STEP)
        self._step.update(outbox=self._outbox, references=self._system.references, options=[])
        try:
            return self.runner.batch(function)
        finally:
            self._step["outbox"] = None
            self._activate(None)

    def _activate(self, actor: _Actor | None) -> None:
        if self._active is not None:
            self._active.stepper.deactivate()
        self._active = actor
        if actor is not None:
            actor.stepper.activate()

    def results(self, states: StepStates, event: Event) -> StepEffect | dict[Choices, Result] | None:
        """Return the effect of a step, or those of its choices if it makes any, or None if it is disabled."""
        actor = self._actors[states[0].place_]
        invocation, footprint = actor.calls.get(id(event)) or self._prepare(actor, event)
        try:
            if len(states) == 1:
                copier = actor.copiers[0]
                images = [copier.images.get(id(states[0])) or copier.image(states[0])]
                parts = images[0][1]
            else:
                images = [*map(Copier.image, actor.copiers, states)]
                parts = [part for image in images for part in image[1]]
            found = footprint.memo.get((invocation, footprint.key(parts)), _UNKNOWN)
            if found is _UNKNOWN:
                found = self._run_all(actor, images, invocation, footprint)
                if len(footprint.memo) >= MAX_RESULTS:
                    footprint.memo.clear()
                footprint.memo[invocation, footprint.key(parts)] = found
            if type(found) is dict:
                return {choices: _effect(actor, states, images, delta) for choices, delta in found.items()}
            return found and _effect(actor, states, images, found)
        except _UNUSUAL:
            raise DetourError from None

    def run_once(
        self, states: StepStates, event: Event, choices: Choices
    ) -> tuple[StepEffect | None, list[Choices]]:
        """Run a step with some choices, and the first option of all others. Also return those options."""
        actor = self._actors[states[0].place_]
        self._activate(actor)
        try:
            images = [*map(Copier.image, actor.copiers, states)]
            delta, options = self._run(
                actor, images, *(actor.calls.get(id(event)) or self._prepare(actor, event)), choices
            )
            return delta and _effect(actor, states, images, delta), options
        except _UNUSUAL:
            raise DetourError from None

    def _prepare(self, actor: _Actor, event: Event) -> tuple[Invocation, _Footprint]:
        if isinstance(event, Crash | Stop):
            raise DetourError
        if len(actor.calls) >= MAX_INVOCATIONS:
            actor.calls.clear()
        if (method := call_of(event).method) not in actor.footprints:
            is_lazy = [*map(self._system.has_plain_fields, actor.stepper.names)]
            actor.footprints[method] = _Footprint(actor.fields, is_lazy=is_lazy)
        call = actor.calls[id(event)] = actor.stepper.invocation(event), actor.footprints[method]
        return call

    def _run_all(
        self, actor: _Actor, images: list[Image], invocation: Invocation, footprint: _Footprint
    ) -> _Delta | dict[Choices, _Delta] | None:
        if actor is not self._active:
            self._activate(actor)
        first = self._run(actor, images, invocation, footprint, ())
        if not first[1]:
            return first[0]
        run = partial(self._run, actor, images, invocation, footprint)
        return dict(actor.stepper.explore(run, invocation.event, first))

    def _run(  # noqa: PLR0917  # private, and keywords are slower
        self,
        actor: _Actor,
        images: list[Image],
        invocation: Invocation,
        footprint: _Footprint,
        choices: Choices,
        plan: Plan = (),
    ) -> tuple[_Delta | None, list[Choices]]:
        """Run a step once. Return its changes, or None if it is disabled, and the options that it met."""
        step, outbox, runner = self._step, self._outbox, self.runner
        for (fields, selection, reader), image in zip(footprint.members, images):  # noqa: B905  # as above
            fields.clear()
            fields.footprint, fields.selection, fields.parts = footprint, selection, image[1]
            fields.copier.fill(fields, image[1], selection)
            set_fields(fields.copier.process, fields)
            set_reader(fields.copier.process, reader)
            set_stopped(fields.copier.process, False)  # noqa: FBT003  # a slot
        step["is_disabled"], step["choices"], step["options"] = False, choices, []
        outbox.clear()
        result = runner.run(invocation.call or invocation.bind(), plan, StepDisabled)
        for fields in actor.fields:
            if get_fields(fields.copier.process) is not fields:  # the step has assigned ``__dict__``
                raise DetourError
        if runner.attempt.may_bypass_attributes:  # it may have missed a field that was not loaded
            were_partial = [fields.select(*fields.copier.everything) for fields in actor.fields]
            if any(were_partial):
                raise DetourError
        delta = None if step["is_disabled"] or step["choices"] else self._delta(actor, result)
        run = delta, step["options"]
        if runner.attempt.choices and not plan:
            for other in other_plans(lambda: runner.attempt):
                again = self._run(actor, images, invocation, footprint, choices, other)
                if again != run and (again[1] != run[1] or not self._are_alike(delta, again[0])):
                    raise DetourError
        return run

    def _delta(self, actor: _Actor, result: object) -> _Delta:
        """Return what the run that has just returned `result` has done."""
        if result is not None and type(result) is not Sent:
            if type(result) is CoroutineType:
                result.close()  # or Python would warn that it was never awaited
            raise DetourError
        self._copiers.cells.begin()
        changes = []
        for fields in actor.fields:
            if not fields.keys() <= fields.selection.keys():
                fields.select(*fields)
            changes.append(fields.copier.changes(fields.parts, fields.selection))
        self._copiers.cells.end(self.runner.attempt.external_ids)
        return changes, actor.stepper.messages(self._outbox) if self._outbox else ()

    def _are_alike(self, first: _Delta | None, second: _Delta | None) -> bool:
        """Return whether two runs differ only in the order of messages that may arrive in any order."""
        if first is None or second is None or first[0] != second[0]:
            return False
        return self._system.sends_key(first[1]) == self._system.sends_key(second[1])


def _effect(actor: _Actor, states: StepStates, images: list[Image], delta: _Delta) -> StepEffect:
    changes, sends = delta
    if len(states) == 1:
        state = actor.copiers[0].successor(images[0], changes[0]) if changes[0] else states[0]
        return StepEffect((state,), sends, state is states[0] and not sends)
    parts = zip(actor.copiers, images, changes)  # noqa: B905  # a keyword is slow
    after = tuple([copier.successor(image, own) if own else image[0] for copier, image, own in parts])
    return StepEffect(after, sends, not sends and all(map(is_, after, states)))
