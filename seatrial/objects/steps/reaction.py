"""The transition function of a system of objects: steps, their choices, shared objects and links."""

from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import suppress
from functools import partial
from inspect import isasyncgenfunction, iscoroutinefunction
from itertools import islice
from typing import Any

from seatrial.core.errors import ModelError, WrongUsage
from seatrial.core.fast_paths import FAST_PATHS
from seatrial.core.guard import Refusal
from seatrial.core.network import Messages
from seatrial.core.process import (
    ANONYMOUS,
    UNDECIDED,
    Event,
    Local,
    Message,
    Outcome,
    Passed,
    ProcessId,
    Query,
    Receive,
)
from seatrial.core.system import Action, Branching, Parts
from seatrial.objects.declarations.marks import action_methods
from seatrial.objects.declarations.usage import location_of
from seatrial.objects.guard.runner import runner_for
from seatrial.objects.process import Shared
from seatrial.objects.runtime.attempt import NeedsSlowPathError
from seatrial.objects.steps.events import (
    Become,
    Chosen,
    Dequeue,
    Do,
    Drop,
    Offer,
    ReceiveOnce,
    With,
    call_of,
    without_choices,
)
from seatrial.objects.steps.fast_path import FastPath
from seatrial.objects.steps.links import dequeue, drop, enqueue
from seatrial.objects.steps.step import (
    NOT_PLAIN,
    Choices,
    Result,
    StepEffect,
    Stepper,
    StepStates,
    snapshots_of,
)
from seatrial.objects.system import State, System, with_links

MAX_KEPT = 1 << 16
"""The size at which the cache of results of steps that call `choose` drops its older half."""

MAX_STREAMED = 32
"""How many results of one step `Reactions.results` computes in a batch."""

_Found = Result | dict[Choices, Result] | None
"""The result of a step, or those of its choices if it makes any, or None if it is disabled."""

_Results = Callable[[StepStates, Event], _Found]

_FIRST, _LAST = 0, -1
"""The index in a step's states of the participant whose outcome is computed; see `Reactions.reordered`."""

_DONE = Become(())
_EVENTS = frozenset({Do, Chosen, With, Offer, Become, Receive, ReceiveOnce, Dequeue})
"""The events that the fast path handles."""


class Reactions:
    """The transition function of a system: it computes the outcome of an event in the state of a process.

    The constructor raises WrongUsage if an action is ``async``.
    """

    branch_of: Callable[[ProcessId, Event, Choices], Action]
    """Returns the action for a process, an event and fixed results of `choose`. Set by `compile_system`."""

    def __init__(self, system: System) -> None:
        self._system = system
        for cls in system.classes.values():
            for name, method in action_methods(cls).items():
                if iscoroutinefunction(method) or isasyncgenfunction(method):
                    raise WrongUsage(f"{cls.__name__}.{name}: {NOT_PLAIN}{location_of(method)}")
        self._steppers = {name: Stepper(system, name) for name in system.participants}
        self._kept: list[dict[tuple[StepStates, Event], dict[Choices, Result]]] = [{}, {}]
        self._kept_size = 0
        self._roots = system.roots
        self._path: FastPath | None = None
        self._shared = {name for name, process in system.participants.items() if isinstance(process, Shared)}

    def react(self, process: ProcessId, local: Local, event: Event) -> Outcome | None:
        """Return the outcome of an event, or None if it is disabled or is an action without effect."""
        return self._react(process, local, event, self._results)

    def react_all(self, queries: Sequence[Query]) -> list[Any]:
        """Return the outcome of each (process, state, event) query, as `react` would, but faster.

        The outcome is `UNDECIDED` for an unusual query, such as a step that fails. Pass that one to `react`.
        """
        outcomes: list[Any] = []

        def run(results: _Results) -> None:
            react, step, append = self._react, self._step, outcomes.append
            for process, local, event in queries:
                try:
                    if not isinstance(local, State) or (kind := type(event)) not in _EVENTS:
                        append(UNDECIDED)
                    elif kind is Do or (kind is Chosen and type(event.event) is Do):
                        append(step((local,), event, results))
                    else:
                        append(react(process, local, event, results))
                except (Exception, ModelError):  # noqa: BLE001  # `react` tries again, and reports it
                    append(UNDECIDED)

        if path := self.fast_path():
            with suppress(NeedsSlowPathError):
                path.batch(partial(run, path.results))
        return outcomes + [UNDECIDED] * (len(queries) - len(outcomes))

    def reordered(self, parts: Parts) -> Parts:
        """Reorder an action's (participant, event) pairs, to put a process before its shared objects.

        The returned pairs have the same effect, but the engine has fewer outcomes to compute. A shared object
        usually has far more states than a process, and in this order only the step itself depends on them.
        """
        for index, (first, event) in enumerate(parts):
            if type(event) is With:
                process = next(name for name, _ in parts[index:] if name not in self._shared)
                shared = (first, *map(ProcessId, self._system.shared_objects[process][1:]))
                rest = [(name, Passed()) for name in (*shared, process, *shared[:-1])]
                return (*parts[:index], (process, Offer(event.event)), *rest, *parts[index + len(rest) + 1 :])
        return parts

    def fast_path(self) -> FastPath | None:
        """Return the memoizing step runner, or None if `FAST_PATHS` is off or a step has been too slow."""
        if not FAST_PATHS.get():
            return None
        runner = runner_for(self._roots)
        if self._path is None or self._path.runner is not runner:
            self._path = FastPath(self._system, self._steppers, runner)
        return self._path if runner.is_open else None

    def _react(self, process: ProcessId, local: Local, event: Event, results: _Results) -> Outcome | None:  # noqa: PLR0911
        """Return the outcome of an event in a local state, or None if it is disabled.

        `results` is called to run the model's method, if the event has one.
        """
        system, kind = self._system, type(event)
        if kind is Offer:
            seen = (*event.seen, local)
            if len(seen) > len(system.shared_objects[seen[0].place_]):
                return self._step(seen, event.event, results, owner=_LAST)
            is_possible = event.seen or _can_run(local, without_choices(event.event))
            return Outcome(local, (), Offer(event.event, seen)) if is_possible else None
        if kind is Become:
            return self._passing(event.states, (), _FIRST)
        if kind is With:
            if process in self._shared:
                return Outcome(local, (), With(event.event, (*event.seen, local)))
            return self._step((local, *event.seen), event.event, results)
        if kind is Dequeue:
            return _relinked(local, dequeue(local.links_, event, ordered=system.ordered))
        if (kind is Drop or kind is Chosen) and type(without_choices(event)) is Drop:
            return self._drop(local, event)
        if process == system.environment:
            return system.budgets.react(local, event)
        return self._step((local,), event, results)

    def has_no_effect(self, local: State, event: Do, seen: StepStates) -> bool:
        """Return whether an action can run to its end, but change and send nothing.

        `seen` has the states of the process's shared objects.
        """
        found = self._results((local, *seen), event) if _can_run(local, event) else None
        return any(map(_is_idle, found.values())) if type(found) is dict else _is_idle(found)

    def results(self, states: StepStates, event: Event) -> Iterator[tuple[Choices, Result]]:
        """Yield each sequence of `choose` results with which a step is enabled, and the step's result."""
        done = 0
        if path := self.fast_path():
            walk = path.explore(states, event, [()])
            with suppress(NeedsSlowPathError):
                while True:
                    chunk = path.batch(lambda: [*islice(walk, MAX_STREAMED)])
                    yield from chunk
                    done += len(chunk)
                    if len(chunk) < MAX_STREAMED:
                        return
        yield from islice(self._steppers[states[0].place_].results(states, event), done, None)

    def all_results(self, states: StepStates, event: Event) -> dict[Choices, Result]:
        """Run a step without memoization. Return its result for each enabled sequence of `choose` results.

        If the step does something unsupported, the only result is a `Refusal`.
        """
        try:
            return dict(self._steppers[states[0].place_].results(states, event))
        except WrongUsage as error:  # an error only if the search gets here
            return {(): Refusal(str(error))}

    def _results(self, states: StepStates, event: Event) -> _Found:
        """Run a step, memoized if possible. Return its result, or None if it is disabled.

        If the step calls `choose`, return a dict with the result for each enabled sequence of choices.
        """
        if path := self.fast_path():
            with suppress(NeedsSlowPathError):
                return path.batch(partial(path.results, states, event))
        results = self.all_results(states, event)
        return results.get((), results)

    def _step(
        self, states: StepStates, event: Event, results: _Results, owner: int = _FIRST
    ) -> Outcome | None:
        """Run a step of the process ``states[0]``, and return its outcome, or None if it is disabled.

        The other states are those of its shared objects. The outcome's local state is the new value of
        ``states[owner]``, and it forwards the other new states to the action's later participants.
        """
        system, local = self._system, states[0]
        choices: Choices = ()
        if type(event) is Chosen:
            event, choices = event.event, event.choices
        is_action = type(event) is Do
        if local.is_stopped_ or (is_action and event.at is not None and not _can_run(local, event)):
            return None
        is_message = not is_action and isinstance(event, Receive)
        result: _Found
        if choices:
            key = states, event
            result = self._kept[0].get(key) or self._kept[1].get(key) or self._keep(key, results(*key))
            result = result.get(choices) if type(result) is dict else None
        elif type(result := results(states, event)) is dict:
            return self._branch(states, event, self._keep((states, event), result), owner)
        if is_message:
            system.record_delivery(local.place_, event.message.payload.method, is_handled=result is not None)
        if result is None:
            return None
        if type(result) is not StepEffect:
            return self._passing((result, *states[1:]), (), owner)
        if is_action and result.is_idle:
            return None
        after, sends = result.states, result.sends
        if sends and (system.anonymous_messages or system.records_messages):
            after, sends = self.sending(result)
        return self._passing(after, sends, owner) if len(after) > 1 else Outcome(after[0], sends, _DONE)

    def _keep(self, key: tuple[StepStates, Event], results: Any) -> Any:
        """Cache a step's results for all sequences of `choose` results, which the engine will ask for next.

        Return them with the snapshots of the chosen options as keys. Anything but a dict is returned
        unchanged.
        """
        if type(results) is dict and results:
            results = {snapshots_of(picks): result for picks, result in results.items()}
            if self._kept_size > MAX_KEPT:
                self._kept, self._kept_size = [{}, self._kept[0]], 0
            self._kept[0][key] = results
            self._kept_size += len(results)
        return results

    def _branch(
        self, states: StepStates, event: Event, results: Mapping[Choices, Result], owner: int
    ) -> Outcome | None:
        """Return an outcome that tells the engine to try one action for each sequence of `choose` results.

        The result is None if no sequence is enabled. For an action method, those without effect are left out.
        """
        process, keeps_idle = states[0].place_, type(event) is not Do
        if isinstance(event, Receive):
            self._system.record_delivery(process, call_of(event).method, is_handled=bool(results))
        branches = [
            self.branch_of(process, event, choices)
            for choices, result in results.items()
            if keeps_idle or not _is_idle(result)
        ]
        unchanged = self._passing(states, (), owner)
        return Branching(unchanged.local, (), unchanged.passes, tuple(branches)) if branches else None

    def _drop(self, local: State, event: Drop | Chosen) -> Outcome | None:
        """Return the outcome that removes a lost message from its sender's queue of messages in flight.

        If it matters which of several copies is lost, the outcome has a branch for each position.
        """
        plain = without_choices(event)
        results = drop(local.links_, plain.message, ordered=self._system.ordered)
        if isinstance(event, Chosen):
            return _relinked(local, results.get(event.choices[0]))
        if len(results) > 1:
            return Branching(
                local, branches=tuple(self.branch_of(local.place_, event, (n,)) for n in results)
            )
        return _relinked(local, next(iter(results.values()), None))

    def sending(self, effect: StepEffect) -> tuple[StepStates, Messages]:
        """Return the new states and the messages of a step, adapted to the system's network options.

        With `anonymous_messages`, the messages lose their sender. Otherwise they are added to the sender's
        queues, if the system records messages there.
        """
        system, (local, *shared), sends = self._system, effect.states, effect.sends
        if system.anonymous_messages:
            sends = tuple([Message(ANONYMOUS, message.destination, message.payload) for message in sends])
        elif sends and system.records_messages:
            links = enqueue(local.links_, sends, ordered=system.ordered, merges=system.merge_messages)
            local = local if links is local.links_ else with_links(local, links)
        return (local, *shared), sends

    def _passing(self, states: tuple[Any, ...], sends: Messages, owner: int) -> Outcome:
        """Return an outcome whose local state is ``states[owner]``, and which sends the messages `sends`.

        It forwards the other states to the action's later participants, in a `Become` event.
        """
        others = states[1:] if owner == _FIRST else states[:-1]
        return Outcome(states[owner], sends, Become(others) if others else _DONE)


def _is_idle(result: object) -> bool:
    return isinstance(result, StepEffect) and result.is_idle


def _can_run(local: State, event: Event) -> bool:
    """Return whether a process has not stopped and, for a thread's step, is paused at the right ``yield``."""
    return not local.is_stopped_ and (
        type(event) is not Do or event.at is None or event.at == getattr(local, "at", None)
    )


def _relinked(local: State, links: Any) -> Outcome | None:
    """Return an outcome that replaces a state's queues of messages in flight, or None if `links` is None."""
    return None if links is None else Outcome(with_links(local, links))
