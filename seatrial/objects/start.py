"""The initial states of a system: the results of running its `initially` methods.

If there are several, every process is first `Unstarted`, and one action with a branch for each starts them.
"""

from collections.abc import Iterator, Mapping, Sequence
from functools import cached_property
from itertools import islice
from typing import Any, NamedTuple

from attrs import evolve, field, frozen

from seatrial.core import system as core
from seatrial.core.encoding import Opaque, format_value
from seatrial.core.errors import WrongUsage
from seatrial.core.guard import Failure
from seatrial.core.network import Messages
from seatrial.core.process import Event, Local, Outcome, ProcessId, exceeded, with_batches
from seatrial.core.system import Action, ActionKind, Branch, Branching
from seatrial.objects.choices import choices_of
from seatrial.objects.choose import MAX_OUTCOMES
from seatrial.objects.events import Do
from seatrial.objects.marks import initial_methods
from seatrial.objects.reaction import Reactions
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


class _Initial(NamedTuple):
    locals: Mapping[str, Local]
    sends: Messages = ()
    choices: tuple[tuple[ProcessId, str, tuple[Any, ...]], ...] = ()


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
            messages = compiled.network.after((), None, only.sends)
            if compiled.network.exceeded(messages):
                raise WrongUsage(
                    f"the {len(messages)} messages that @initially methods send exceed a limit; raise it"
                )
            for sender in dict.fromkeys(message.source for message in messages if system.records_messages):
                # Each delivery updates the sender, so a bound would prune them all.
                for name in exceeded(compiled.bounds, only.locals[sender]):
                    raise WrongUsage(
                        f"{sender} starts with messages in flight, beyond the limit on {name}; raise it"
                    )
            return evolve(compiled, initial_locals=tuple(only.locals.values()), initial_messages=messages)
    return evolve(
        compiled,
        initial_locals=(Unstarted(system),) * len(compiled.processes),
        react=with_batches(starts.react, reactions.react_all),
        kinds=(ActionKind(KIND, "the system starts", (starts.action,), required=True), *compiled.kinds),
    )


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
        self._calls = [(name, method, [*choices_of(system, name, method)]) for name, method in calls]
        parts = ((compiled.processes[0], Start()),)
        self.action = Action(KIND, parts, description="the system starts", fair=True, starts=True)

    def initial_states(self) -> Iterator[_Initial]:
        constructed = dict(zip(self._compiled.processes, self._compiled.initial_locals, strict=True))
        pending = [(0, _Initial({**constructed}))]
        while pending:
            done, initial = pending.pop()
            if done == len(self._calls):
                yield initial
            else:
                pending += [(done + 1, after) for after in self._run(initial, *self._calls[done])][::-1]

    def _run(self, initial: _Initial, name: ProcessId, method: str, choices: Any) -> Iterator[_Initial]:
        """Yield the results of one method."""
        names = (name, *self._system.shared_objects[name])
        states = tuple(initial.locals[other] for other in names)
        for arguments in choices:
            event = Do(method, tuple((argument.name, argument.value) for argument in arguments))
            for chosen, result in self._reactions.results(states, event):
                if isinstance(result, Failure):
                    raise WrongUsage(f"cannot compute the initial state: {result}")
                outcome = self._reactions.outcome(result, states[0].links_)
                values = (*(argument.value for argument in arguments), *chosen)
                yield _Initial(
                    {**initial.locals, **dict(zip(names, (outcome.local, *result.states[1:]), strict=True))},
                    initial.sends + outcome.sends,
                    (*initial.choices, (name, method, values)) if values else initial.choices,
                )

    @cached_property
    def _by_choices(self) -> dict[frozenset[Any], _Initial]:
        found = [*islice(self.initial_states(), MAX_OUTCOMES + 1)]
        if len(found) > MAX_OUTCOMES:
            raise WrongUsage(f"there are more than {MAX_OUTCOMES:,} initial states; choose from fewer values")
        return {frozenset(initial.choices): initial for initial in found}

    @cached_property
    def _branches(self) -> tuple[Action, ...]:
        branches = []
        for choices, initial in self._by_choices.items():
            event = Start(choices)
            label = "; ".join(
                f"{name} chooses {', '.join(map(format_value, values))}"
                for name, _, values in initial.choices
            )
            branches.append(
                evolve(
                    self.action,
                    parts=tuple((process, event) for process in self._compiled.processes),
                    description=f"{self.action}: {label}",
                    unit=KIND,
                    branch=Branch(self.action, choices, label),
                )
            )
        return tuple(branches)

    def react(self, process: ProcessId, local: Local, event: Event) -> Outcome | None:
        if type(local) is not Unstarted:
            return None if type(event) is Start else self._compiled.react(process, local, event)
        if type(event) is not Start:
            return None
        if event.choices is None:
            return Branching(local, branches=self._branches)
        initial = self._by_choices.get(event.choices)
        return initial and Outcome(
            initial.locals[process],
            tuple([message for message in initial.sends if message.source == process]),
        )
