"""The transition function of a system of objects: steps, their choices, shared objects and links."""

from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import suppress
from functools import partial
from inspect import isasyncgenfunction, iscoroutinefunction
from typing import Any

from seatrial.core.errors import ModelError, WrongUsage
from seatrial.core.guard import Refusal
from seatrial.core.parallel import RunJob
from seatrial.core.process import (
    ANONYMOUS,
    UNDECIDED,
    Event,
    Local,
    Message,
    Outcome,
    ProcessId,
    Query,
    Receive,
)
from seatrial.core.system import Action, Branching
from seatrial.objects.declarations.marks import action_methods
from seatrial.objects.declarations.usage import location_of
from seatrial.objects.guard.runner import runner_for
from seatrial.objects.process import Shared
from seatrial.objects.runtime.attempt import DetourError
from seatrial.objects.steps.direct import DirectPath
from seatrial.objects.steps.events import (
    Become,
    Chosen,
    Dequeue,
    Do,
    Drop,
    ReceiveOnce,
    With,
    without_choices,
)
from seatrial.objects.steps.links import dequeue, drop, enqueue
from seatrial.objects.steps.prefetch import prefetch
from seatrial.objects.steps.step import NOT_PLAIN, Choices, Result, StepEffect, Stepper, StepStates
from seatrial.objects.system import State, System, with_links

MAX_KEPT = 1 << 16
"""How many results of steps with choices are kept, at least. An engine soon asks for each of them."""

_Found = Result | dict[Choices, Result] | None
"""The result of a step, or those of its choices if it makes any, or None if it is disabled."""

_Results = Callable[[StepStates, Event], _Found]

_DONE = Become(())
_EVENTS = frozenset({Do, Chosen, With, Become, Receive, ReceiveOnce, Dequeue})
"""The events that the direct path handles."""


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
        self._kept: list[dict[tuple[StepStates, Event], dict[Choices, Result]]] = [{}, {}]
        self._kept_size = 0
        self._roots = system.roots
        self._path: DirectPath | None = None
        self._shared = {name for name, process in system.participants.items() if isinstance(process, Shared)}

    def react(self, process: ProcessId, local: Local, event: Event) -> Outcome | None:
        """Return the outcome of an event, or None if it is disabled or is an action without effect."""
        return self._react(process, local, event, self._results)

    def react_all(self, queries: Sequence[Query], run_job: RunJob | None = None) -> list[Any]:
        """Return what `react` would for the queries that the direct path answers, and else UNDECIDED."""
        outcomes: list[Any] = []

        def run(results: _Results) -> None:
            for process, local, event in queries:
                try:
                    is_known = isinstance(local, State) and type(event) in _EVENTS
                    outcomes.append(self._react(process, local, event, results) if is_known else UNDECIDED)
                except (Exception, ModelError):  # noqa: BLE001  # usually a detour; `react` reports any other
                    outcomes.append(UNDECIDED)

        if path := self._direct_path():
            results = prefetch(self._system, path, run, run_job) if run_job else path.results
            outcomes.clear()
            with suppress(DetourError):
                path.batch(partial(run, results))
        return outcomes + [UNDECIDED] * (len(queries) - len(outcomes))

    def _direct_path(self) -> DirectPath | None:
        runner = runner_for(self._roots)
        if self._path is None or self._path.runner is not runner:
            self._path = DirectPath(self._system, self._steppers, runner)
        return self._path if runner.is_open else None

    def _react(self, process: ProcessId, local: Local, event: Event, results: _Results) -> Outcome | None:  # noqa: PLR0911
        system, kind = self._system, type(event)
        if kind is Do:
            return self._step((local,), event, results)
        if kind is Become:
            return Outcome(event.states[0], (), _write_back(event.states))
        if kind is With:
            if process in self._shared:
                return Outcome(local, (), With(event.event, (*event.seen, local)))
            return self._step((local, *event.seen), event.event, results)
        if kind is Dequeue:
            return _relinked(local, dequeue(local.links_, event, ordered=system.ordered))
        if type(without_choices(event)) is Drop:
            return self._drop(local, event)
        if process == system.environment:
            return system.budgets.react(local, event)
        return self._step((local,), event, results)

    def has_no_effect(self, local: State, event: Do, seen: StepStates) -> bool:
        """Return whether an action can run to its end, but change and send nothing."""
        found = self._results((local, *seen), event) if _can_run(local, event) else None
        return any(map(_is_idle, found.values())) if type(found) is dict else _is_idle(found)

    def results(self, states: StepStates, event: Event) -> Iterator[tuple[Choices, Result]]:
        """Yield each sequence of choices with which a step is enabled, and its result."""

        def run_directly(choices: Choices) -> Any:
            if (path := self._direct_path()) is None:
                raise DetourError
            return path.batch(partial(path.run_once, states, event, choices))

        return self._steppers[states[0].place_].results(states, event, run_directly)

    def _results(self, states: StepStates, event: Event) -> _Found:
        if path := self._direct_path():
            with suppress(DetourError):
                return path.batch(partial(path.results, states, event))
        try:
            results = dict(self._steppers[states[0].place_].results(states, event))
        except WrongUsage as error:  # an error only if the search gets here
            return Refusal(str(error))
        return results.get((), results)

    def _step(self, states: StepStates, event: Event, results: _Results) -> Outcome | None:
        """Run an event for the first of `states`. The others are its shared objects."""
        system, local = self._system, states[0]
        choices: Choices = ()
        if type(event) is Chosen:
            event, choices = event.event, event.choices
        is_action, links = type(event) is Do, local.links_
        if local.is_stopped_ or (is_action and event.at is not None and not _can_run(local, event)):
            return None
        is_message = not is_action and isinstance(event, Receive)
        result: _Found
        if choices:
            key = states, event
            result = self._kept[0].get(key) or self._kept[1].get(key) or self._keep(key, results(*key))
            result = result.get(choices) if type(result) is dict else None
        elif type(result := results(states, event)) is dict:
            return self._branch(states, event, self._keep((states, event), result))
        if result is None:
            return None
        if is_message:
            system.received.add((type(system.participants[local.place_]), event.message.payload.method))
        if type(result) is not StepEffect:
            return Outcome(result, (), _write_back(states))
        return None if is_action and result.is_idle else self.outcome(result, links)

    def _keep(self, key: tuple[StepStates, Event], results: Any) -> Any:
        """Keep the results of a step with choices for its branches, and return them."""
        if type(results) is dict and results:
            if self._kept_size > MAX_KEPT:
                self._kept, self._kept_size = [{}, self._kept[0]], 0
            self._kept[0][key] = results
            self._kept_size += len(results)
        return results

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
        local = states[0] if links is states[0].links_ else with_links(states[0], links)
        return Outcome(local, sends, _write_back(states))


def _write_back(states: StepStates) -> Become:
    """Return the event that passes all states but the first on to their shared objects."""
    return Become(states[1:]) if len(states) > 1 else _DONE


def _is_idle(result: object) -> bool:
    return isinstance(result, StepEffect) and result.is_idle


def _can_run(local: State, event: Event) -> bool:
    """Return whether a process is running and, for a thread's step, at its position."""
    return not local.is_stopped_ and (
        type(event) is not Do or event.at is None or event.at == getattr(local, "at", None)
    )


def _relinked(local: State, links: Any) -> Outcome | None:
    return None if links is None else Outcome(with_links(local, links))
