"""The transition function of a system of objects: steps, their choices, shared objects and links."""

from collections.abc import Callable, Iterator, Mapping
from inspect import isasyncgenfunction, iscoroutinefunction
from typing import Any

from seatrial.core.errors import WrongUsage
from seatrial.core.guard import Failure, Refusal
from seatrial.core.network import order_of
from seatrial.core.process import ANONYMOUS, Event, Local, Message, Outcome, ProcessId, Receive
from seatrial.core.system import Action, Branching
from seatrial.objects.choose import MAX_OUTCOMES
from seatrial.objects.events import (
    Become,
    Chosen,
    Dequeue,
    Do,
    Drop,
    Miss,
    ReceiveOnce,
    With,
    call_of,
    without_choices,
)
from seatrial.objects.links import accept, dequeue, drop, enqueue, number_messages
from seatrial.objects.marks import action_methods
from seatrial.objects.process import Shared
from seatrial.objects.step import NOT_PLAIN, Choices, Result, StepEffect, Stepper, StepStates
from seatrial.objects.system import State, System, with_links
from seatrial.objects.usage import location_of

MAX_KEPT = 1 << 16
"""How many results of steps with choices are kept, at least. An engine soon asks for each of them."""

_DONE = Become(())


class Reactions:
    """The transition function of a system. Raises WrongUsage for an ``async`` action."""

    branch_of: Callable[[ProcessId, Event, Choices], Action]
    """Returns the action in which a process makes some choices at an event. Set once the actions exist."""

    def __init__(self, system: System) -> None:
        self._system = system
        for process in system.participants.values():
            for name, method in action_methods(type(process)).items():
                if iscoroutinefunction(method) or isasyncgenfunction(method):
                    raise WrongUsage(f"{type(process).__name__}.{name}: {NOT_PLAIN}{location_of(method)}")
        self._steppers = {name: Stepper(system, name) for name in system.participants}
        self._kept: list[dict[tuple[StepStates, Event], Mapping[Choices, Result]]] = [{}, {}]
        self._kept_size = 0
        self._shared = {name for name, process in system.participants.items() if isinstance(process, Shared)}

    def react(self, process: ProcessId, local: Local, event: Event) -> Outcome | None:  # noqa: PLR0911
        """Return the outcome of an event, or None if it is disabled or is an action without effect."""
        system, kind = self._system, type(event)
        if kind is Become:
            return Outcome(event.states[0], (), _write_back(event.states))
        if kind is With:
            if process in self._shared:
                return Outcome(local, (), With(event.event, (*event.seen, local)))
            return self._step((local, *event.seen), event.event)
        if kind is Dequeue:
            return _relinked(local, dequeue(local.links_, event, ordered=system.ordered))
        if kind is Miss:
            return _relinked(local, accept(local.links_, event.message, system.sequence_modulus))
        if type(without_choices(event)) is Drop:
            return self._drop(local, event)
        return (
            system.budgets.react(local, event)
            if process == system.environment
            else self._step((local,), event)
        )

    def has_no_effect(self, local: State, event: Do, seen: StepStates) -> bool:
        """Return whether an action can run to its end, but change and send nothing."""
        states = (local, *seen)
        return _can_run(local, event) and any(_is_idle(result) for _, result in self.results(states, event))

    def results(self, states: StepStates, event: Event) -> Iterator[tuple[Choices, Result]]:
        """Yield each sequence of choices with which a step is enabled, and its result."""
        return self._steppers[states[0].place_].results(states, event)

    def _all_results(self, states: StepStates, event: Event, *, is_branch: bool) -> Mapping[Choices, Result]:
        """Return the `results` of a step. Those of a branch were usually computed just before."""
        key = states, event
        if is_branch and (kept := self._kept[0].get(key) or self._kept[1].get(key)):
            return kept
        try:
            results = dict(self._steppers[states[0].place_].results(states, event))
        except WrongUsage as error:  # an error only if the search gets here
            return {(): Refusal(str(error))}
        if results and () not in results:
            if self._kept_size > MAX_KEPT:
                self._kept, self._kept_size = [{}, self._kept[0]], 0
            self._kept[0][key] = results
            self._kept_size += len(results)
        return results

    def _step(self, states: StepStates, event: Event) -> Outcome | None:
        """Run an event for the first of `states`. The others are its shared objects."""
        system, local, choices = self._system, states[0], ()
        if type(event) is Chosen:
            event, choices = event.event, event.choices
        if not _can_run(local, event):
            return None
        links, is_message = local.links_, isinstance(event, Receive)
        if is_message and system.sequence_modulus:
            advanced = accept(links, event.message, system.sequence_modulus)
            if advanced is None:
                return None
            links = links if isinstance(event, ReceiveOnce) else advanced
        results = self._all_results(states, event, is_branch=bool(choices))
        result = results.get(choices)
        if result is None:
            return None if choices or not results else self._branch(states, event, results)
        if type(event) is Do and _is_idle(result):
            return None
        if is_message:
            system.received.add((type(system.participants[local.place_]), event.message.payload.method))
        if isinstance(result, Failure):
            return Outcome(result, (), _write_back(states))
        return self.outcome(result, links)

    def _branch(self, states: StepStates, event: Event, results: Mapping[Choices, Result]) -> Outcome | None:
        """Return the branches of a step that calls `choose`."""
        process, keeps_idle = states[0].place_, type(event) is not Do
        branches = [
            self.branch_of(process, event, choices)
            for choices, result in results.items()
            if keeps_idle or not _is_idle(result)
        ]
        return Branching(states[0], (), _write_back(states), tuple(branches)) if branches else None

    def _drop(self, local: State, event: Drop | Chosen) -> Outcome | None:
        """Lose a message. If it matters which copy is lost, each position is a branch."""
        plain = without_choices(event)
        results = drop(local.links_, plain.message, ordered=self._system.ordered)
        if isinstance(event, Chosen):
            return _relinked(local, results.get(event.choices[0]))
        if len(results) > 1:
            return Branching(
                local, branches=tuple(self.branch_of(local.place_, event, (n,)) for n in results)
            )
        return _relinked(local, next(iter(results.values()), None))

    def outcome(self, effect: StepEffect, links: Any) -> Outcome:
        """Return the outcome of a step, in which its messages are added to the sender's `links`."""
        system, states, sends = self._system, effect.states, effect.sends
        if system.anonymous_messages:
            sends = tuple([Message(ANONYMOUS, message.destination, message.payload) for message in sends])
        elif sends and system.records_messages:
            links = enqueue(links, sends, ordered=system.ordered, merges=system.merge_messages)
        elif system.sequence_modulus:
            links, sends = number_messages(links, sends, system.sequence_modulus)
        local = states[0] if links is states[0].links_ else with_links(states[0], links)
        return Outcome(local, sends, _write_back(states))


def _write_back(states: StepStates) -> Become:
    """Return the event that passes all states but the first on to their shared objects."""
    return Become(states[1:]) if len(states) > 1 else _DONE


def _is_idle(result: Result) -> bool:
    return isinstance(result, StepEffect) and result.is_idle


def _can_run(local: State, event: Event) -> bool:
    """Return whether a process is running and, for a thread's step, at its position."""
    return not local.is_stopped_ and (
        type(event) is not Do or event.at is None or event.at == getattr(local, "at", None)
    )


def _relinked(local: State, links: Any) -> Outcome | None:
    return None if links is None else Outcome(with_links(local, links))
