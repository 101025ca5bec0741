"""The initial states of a system: the results of running its `initially` methods.

If there are several, every process is first `Unstarted`, and one action with a branch for each starts them.
"""

from collections import deque
from collections.abc import Iterator, Mapping, Sequence
from functools import lru_cache, partial
from itertools import islice
from typing import Any, NamedTuple

from attrs import evolve, field, frozen

from seatrial.core import system as core
from seatrial.core.encoding import Opaque, format_value
from seatrial.core.errors import WrongUsage
from seatrial.core.guard import Failure
from seatrial.core.parallel import RunJob
from seatrial.core.process import (
    UNDECIDED,
    Event,
    Local,
    Message,
    Outcome,
    ProcessId,
    Query,
    batches_of,
    exceeded,
    with_batches,
)
from seatrial.core.system import Action, ActionKind, Branch, Branching
from seatrial.objects.choose import MAX_OUTCOMES
from seatrial.objects.declarations.marks import initial_methods
from seatrial.objects.steps.anonymous import Mailbox
from seatrial.objects.steps.choices import Argument, choices_of
from seatrial.objects.steps.events import Do
from seatrial.objects.steps.links import enqueue
from seatrial.objects.steps.reaction import Reactions
from seatrial.objects.steps.step import StepStates
from seatrial.objects.system import System

KIND = "initial state"
"""The name of the action kind. It has a space, so that no method can have it."""


@frozen
class Unstarted(Opaque):
    """The local state of every process before an initial state is chosen."""

    system_: System = field(eq=False, repr=False)

    def __str__(self) -> str:
        return "not started"


@frozen(cache_hash=True)
class Start:
    """The event that a system starts. `choices` has (process, method, values) for each method that chose."""

    choices: frozenset[Any] | None = None


_Sends = tuple[tuple[ProcessId, Message], ...]
"""Messages, each with its sender."""


class _Initial(NamedTuple):
    locals: Mapping[str, Local]
    sends: _Sends = ()
    choices: tuple[tuple[ProcessId, str, tuple[Any, ...]], ...] = ()
    labels: tuple[str, ...] = ()


def with_initial_states(compiled: core.System, system: System, reactions: Reactions) -> core.System:
    """Return a compiled system that starts after its `initially` methods. Raises WrongUsage if one fails."""
    calls = [
        (ProcessId(name), method)
        for name, process in system.participants.items()
        for method in initial_methods(type(process))
    ]
    if not calls:
        return compiled
    starts = _Starts(compiled, system, reactions, calls)
    match [*islice(starts.initial_states(), 2)]:
        case []:
            raise WrongUsage(
                "there is no initial state: require() or choose() disables an @initially method for every "
                "choice; weaken its condition"
            )
        case [only]:
            messages = compiled.network.after((), None, tuple(message for _, message in only.sends))
            if compiled.network.exceeded(messages):
                raise WrongUsage(
                    f"the {len(messages)} messages that @initially methods send exceed a limit; raise it"
                )
            for sender in dict.fromkeys(
                sender for sender, _ in only.sends if only.locals[sender].links_ and system.records_messages
            ):
                # Each delivery updates the sender, so a bound would prune them all.
                for name in exceeded(compiled.bounds, only.locals[sender]):
                    raise WrongUsage(
                        f"{sender} starts with messages in flight, beyond the limit on {name}; raise it"
                    )
            return evolve(compiled, initial_locals=tuple(only.locals.values()), initial_messages=messages)
    kind = ActionKind(KIND, "the system starts", (starts.action,), required=True, prepare=starts.prepare)
    return evolve(
        compiled,
        initial_locals=(Unstarted(system),) * len(compiled.processes),
        react=with_batches(starts.react, starts.react_all),
        kinds=(kind, *compiled.kinds),
    )


def _call_of(method: str, arguments: Sequence[Argument]) -> Do:
    return Do(method, tuple([(argument.name, argument.value) for argument in arguments]))


class _Starts:
    """Enumerates the initial states, and extends the transition function to `Unstarted` processes."""

    def __init__(
        self,
        compiled: core.System,
        system: System,
        reactions: Reactions,
        calls: Sequence[tuple[ProcessId, str]],
    ) -> None:
        self._compiled, self._system, self._reactions = compiled, system, reactions
        self._calls = [
            (name, [*map(partial(_call_of, method), choices_of(system, name, method))])
            for name, method in calls
        ]
        parts = ((compiled.processes[0], Start()),)
        self.action = Action(KIND, parts, description="the system starts", fair=True, starts=True)
        self._format = lru_cache(1 << 12, typed=True)(format_value)
        self._last_results: dict[int, tuple[StepStates, list[_Initial]]] = {}
        self._by_event: dict[Start, tuple[Mapping[str, Local], _Sends]] = {}
        self._branches: tuple[Action, ...] = ()
        self._last_outcome = Outcome(None)

    def initial_states(self) -> Iterator[_Initial]:
        """Yield the initial states depth first, each as soon as it is found."""
        constructed = zip(self._compiled.processes, self._compiled.initial_locals, strict=True)
        pending = [iter([_Initial(dict[str, Local](constructed))])]
        while pending:
            if (initial := next(pending[-1], None)) is None:
                pending.pop()
            elif len(pending) > len(self._calls):
                yield self._with_mailbox(initial)
            else:
                pending.append(self._extend(initial, len(pending) - 1))

    def _with_mailbox(self, initial: _Initial) -> _Initial:
        if (mailbox := self._system.mailbox) is None:
            return initial
        sends = tuple([message for _, message in initial.sends])
        links = enqueue((), sends, ordered=False, merges=self._system.merge_messages)
        return initial._replace(locals={**initial.locals, mailbox: Mailbox(links)})

    def _extend(self, initial: _Initial, index: int) -> Iterator[_Initial]:
        """Yield the results of one method. It runs again only if the states that it can read have changed."""
        name = self._calls[index][0]
        states = tuple([initial.locals[other] for other in (name, *self._system.shared_objects[name])])
        known, changes = self._last_results.get(index, (None, []))
        for change in changes if known == states else self._run(states, index):
            yield _Initial(
                {**initial.locals, **change.locals},
                initial.sends + change.sends,
                initial.choices + change.choices,
                initial.labels + change.labels,
            )

    def _run(self, states: StepStates, index: int) -> Iterator[_Initial]:
        """Yield what each result of one method adds to an initial state."""
        (name, events), changes = self._calls[index], []
        for event in events:
            arguments = tuple([value for _, value in event.arguments])
            for chosen, result in self._reactions.results(states, event):
                if isinstance(result, Failure):
                    raise WrongUsage(f"cannot compute the initial state: {result}")
                after, sends = self._reactions.sending(result)
                values = arguments + chosen
                change = _Initial(
                    {state.place_: state for state in after},
                    tuple([(name, message) for message in sends]),
                    ((name, event.method, values),) if values else (),
                    (f"{name} chooses {', '.join(map(self._format, values))}",) if values else (),
                )
                if index:  # the first method runs only once
                    changes.append(change)
                yield change
        if index:
            self._last_results[index] = states, changes

    def prepare(self) -> Iterator[None]:
        """Compute the branches, and yield after each. An interrupted enumeration leaves no partial result."""
        if self._branches:
            return
        base, by_event, branches = self.action, {}, list[Action]()
        for initial in self.initial_states():
            if len(branches) == MAX_OUTCOMES:
                raise WrongUsage(
                    f"there are more than {MAX_OUTCOMES:,} initial states; choose from fewer values"
                )
            event, label = Start(frozenset(initial.choices)), "; ".join(initial.labels)
            by_event[event] = initial.locals, initial.sends
            parts = tuple([(process, event) for process in self._compiled.processes])
            branch, text = Branch(base, event.choices, label), f"{base}: {label}"
            branches.append(
                Action(
                    KIND,
                    parts,
                    description=text,
                    unit=KIND,
                    fair=True,
                    branch=branch,
                    starts=True,
                    bookkeeper=self._system.mailbox,
                )
            )
            yield
        self._by_event, self._branches = by_event, tuple(branches)

    def react_all(self, queries: Sequence[Query], run_job: RunJob | None = None) -> list[Any]:
        react_all = batches_of(self._compiled.react)
        assert react_all is not None
        if not (self._branches and any(type(local) is Unstarted for _, local, _ in queries[-1:])):
            return react_all(queries, run_job)
        return [self.react(*query) if type(query[1]) is Unstarted else UNDECIDED for query in queries]

    def react(self, process: ProcessId, local: Local, event: Event) -> Outcome | None:
        if type(local) is not Unstarted:
            return None if type(event) is Start else self._compiled.react(process, local, event)
        if type(event) is not Start:
            return None
        if not self._branches:
            deque(self.prepare(), maxlen=0)
        if event.choices is None:
            return Branching(local, branches=self._branches)
        if (found := self._by_event.get(event)) is None:
            return None
        local_states, sends = found
        after = local_states[process]
        if sends:
            return Outcome(after, tuple([message for sender, message in sends if sender == process]))
        # Most processes start in few states, so the previous outcome is often the same.
        if self._last_outcome.local is not after:
            self._last_outcome = Outcome(after)
        return self._last_outcome
