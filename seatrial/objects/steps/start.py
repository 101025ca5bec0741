"""The initial states of a system: the results of running its `initially` methods.

If there are several, every process is first `Unstarted`, and one action with a branch for each starts them.
"""

from collections import deque
from collections.abc import Hashable, Iterable, Iterator, Mapping, Sequence
from functools import lru_cache, partial
from itertools import islice, repeat
from typing import Any

from attrs import evolve, field, frozen

from seatrial.core import system as core
from seatrial.core.encoding import Opaque, format_value
from seatrial.core.errors import WrongUsage
from seatrial.core.guard import Failure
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
from seatrial.objects.steps.step import snapshots_of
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
    """The event that picks an initial state.

    `choices` has (process, method, chosen values) for each `initially` method that made a choice. If it is
    None, the outcome lists an action for each initial state.
    """

    choices: frozenset[Any] | None = None


_Initial = tuple[dict[ProcessId, Outcome], tuple[Any, ...], tuple[str, ...]]
"""The state and messages of each process, the `Start.choices` that lead there, and their descriptions."""


def with_initial_states(compiled: core.System, system: System, reactions: Reactions) -> core.System:
    """Return a compiled system whose initial states are the results of its `initially` methods.

    Raises WrongUsage if such a method fails, or if no initial state remains.
    """
    starts = system.starts = _Starts(compiled, system, reactions)
    if not starts.calls:
        return compiled
    match [*islice(starts.initial_states(), 2)]:
        case []:
            raise WrongUsage(
                "there is no initial state: require() or choose() disables an @initially method for every "
                "choice; weaken its condition"
            )
        case [(outcomes, _, _)]:
            messages = compiled.network.after((), None, _messages(outcomes))
            if compiled.network.exceeded(messages):
                raise WrongUsage(
                    f"the {len(messages)} messages that @initially methods send exceed a limit; raise it"
                )
            for sender, outcome in outcomes.items():
                if outcome.sends and outcome.local.links_ and system.records_messages:
                    # Each delivery updates the sender, so a bound would prune them all.
                    for name in exceeded(compiled.bounds, outcome.local):
                        raise WrongUsage(
                            f"{sender} starts with messages in flight, beyond the limit on {name}; raise it"
                        )
            local_states = tuple(outcome.local for outcome in outcomes.values())
            return evolve(compiled, initial_locals=local_states, initial_messages=messages)
    kind = ActionKind(KIND, "the system starts", (starts.action,), required=True, prepare=starts.prepare)
    return evolve(
        compiled,
        initial_locals=(Unstarted(system),) * len(compiled.processes),
        react=with_batches(starts.react, starts.react_all),
        kinds=(kind, *compiled.kinds),
    )


def _messages(outcomes: Mapping[ProcessId, Outcome]) -> tuple[Message, ...]:
    return tuple([message for outcome in outcomes.values() for message in outcome.sends])


def _call_of(method: str, arguments: Sequence[Argument]) -> Do:
    return Do(method, tuple([(argument.name, argument.value) for argument in arguments]))


class _Starts:
    """Enumerates the initial states, and extends the transition function to `Unstarted` processes."""

    def __init__(self, compiled: core.System, system: System, reactions: Reactions) -> None:
        self._compiled, self._system, self._reactions = compiled, system, reactions
        self.constructed = compiled.initial_locals
        self.calls = [
            (ProcessId(name), [*map(partial(_call_of, method), choices_of(system, name, method))])
            for name, cls in system.classes.items()
            for method in initial_methods(cls)
        ]
        parts = ((compiled.processes[0], Start()),)
        self.action = Action(KIND, parts, description="the system starts", fair=True, starts=True)
        self._format = lru_cache(1 << 12, typed=True)(format_value)
        self._last_results: dict[int, tuple[list[Outcome], list[_Initial]]] = {}
        self._by_choices: dict[Hashable, dict[ProcessId, Outcome]] = {}
        self._branches: tuple[Action, ...] = ()

    def initial_states(self) -> Iterator[_Initial]:
        """Yield the initial states depth first, each as soon as it is found."""
        constructed = zip(self._compiled.processes, map(Outcome, self.constructed), strict=True)
        pending: list[Iterator[_Initial]] = [iter([(dict(constructed), (), ())])]
        system = self._system
        while pending:
            if (initial := next(pending[-1], None)) is None:
                pending.pop()
            elif len(pending) <= len(self.calls):
                pending.append(self._extend(initial, len(pending) - 1))
            else:
                if system.mailbox:
                    links = enqueue((), _messages(initial[0]), ordered=False, merges=system.merge_messages)
                    initial[0][system.mailbox] = Outcome(Mailbox(links))
                yield initial

    def are_combinations(self, count: int) -> bool:
        """Return whether there are several `initially` methods, and they yield over `count` process states.

        Only the first ``2 * count`` initial states are examined.
        """
        if len(self.calls) < 2:
            return False
        sample = islice(self.initial_states(), 2 * count)
        return len({outcome.local for outcomes, _, _ in sample for outcome in outcomes.values()}) > count

    def _extend(self, initial: _Initial, index: int) -> Iterator[_Initial]:
        """Run the `initially` method ``calls[index]`` on a partial initial state, and yield each result.

        The method runs again only if the states that it can read have changed since its last run.
        """
        outcomes, choices, labels = initial
        name = self.calls[index][0]
        before = [outcomes[ProcessId(other)] for other in (name, *self._system.shared_objects[name])]
        changes: Iterable[_Initial]
        known, changes = self._last_results.get(index, (None, []))
        if known != before:
            changes = self._run(before, index)
        for changed, choice, label in changes:
            yield outcomes | changed, choices + choice, labels + label

    def _run(self, before: list[Outcome], index: int) -> Iterator[_Initial]:
        """Run the `initially` method ``calls[index]`` with all its arguments and results of `choose`.

        `before` has the state and messages of its process and shared objects. For each run, yield those that
        changed, the choices that it made, and their descriptions.
        """
        name, events = self.calls[index]
        changes: list[_Initial] = []
        states = tuple([outcome.local for outcome in before])
        for event in events:
            arguments = tuple([value for _, value in event.arguments])
            for chosen, result in self._reactions.results(states, event):
                if isinstance(result, Failure):
                    raise WrongUsage(f"cannot compute the initial state: {result}")
                after, sends = self._reactions.sending(result)
                pairs = zip(before, after, strict=True)
                changed = {new.place_: Outcome(new, old.sends) for old, new in pairs if new is not old.local}
                if sends:
                    changed[name] = Outcome(after[0], before[0].sends + sends)
                values = arguments + snapshots_of(chosen)
                label = f"{name} chooses {', '.join(map(self._format, values))}"
                change = (changed, ((name, event.method, values),), (label,)) if values else (changed, (), ())
                if index:  # the first method runs only once
                    changes.append(change)
                yield change
        if index:
            self._last_results[index] = before, changes

    def prepare(self) -> Iterator[None]:
        """Create an action for each initial state, and yield after each so that the caller can interrupt.

        An interrupted enumeration leaves no partial list of actions.
        """
        if self._branches:
            return
        branches: list[Action] = []
        start = partial(Action, KIND, unit=KIND, fair=True, starts=True, bookkeeper=self._system.mailbox)
        for outcomes, choices, labels in self.initial_states():
            if len(branches) == MAX_OUTCOMES:
                raise WrongUsage(
                    f"there are more than {MAX_OUTCOMES:,} initial states; choose from fewer values"
                )
            event = Start(frozenset(choices))
            self._by_choices[event.choices] = outcomes
            parts = tuple(zip(outcomes, repeat(event)))
            branch = Branch(self.action, event.choices, "; ".join(labels))
            branches.append(start(parts, description=f"the system starts: {branch.label}", branch=branch))
            yield
        self._branches = tuple(branches)

    def react_all(self, queries: Sequence[Query]) -> list[Any]:
        react_all = batches_of(self._compiled.react)
        assert react_all is not None
        if not (self._branches and any(type(local) is Unstarted for _, local, _ in queries[-1:])):
            return react_all(queries)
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
        outcomes = self._by_choices.get(event.choices)
        return outcomes[process] if outcomes else None
