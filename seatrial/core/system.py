"""A system: its states, the actions that are possible in each, and the step that an action makes.

A `World` is a state of the whole system: the local states of all processes, and the messages in flight. An
`Action` is an event at one process, perhaps with a message, or a *joint* action, in which several processes
take an event in one step, or none does. Actions are enumerated here only: searches, fuzzing and replay all
call `System.actions` and `System.step`.
"""

from collections.abc import Callable, Hashable, Iterator, Sequence
from functools import cache, partial
from typing import Any, TypeAlias

from attrs import Factory, field, frozen

from seatrial.core.errors import WrongUsage, check_tuple
from seatrial.core.faults import is_fault
from seatrial.core.network import Messages, Network, order_of
from seatrial.core.process import Bound, Event, Local, Message, Outcome, Passed, ProcessId, React, exceeded
from seatrial.core.text import say


@frozen(cache_hash=True)
class World:
    """A state of the whole system: local states in the order of `System.processes`, and the messages."""

    locals: tuple[Local, ...]
    messages: Messages = ()


@frozen(eq=False)
class Stutter:
    """Identifies the states in which a fairness unit can be satisfied without any effect.

    `is_possible` is called with the result of `sees` for each local state.
    """

    sees: Callable[[Local], Hashable]
    is_possible: Callable[[tuple[Any, ...]], bool]


@frozen(cache_hash=True)
class Action:
    """One possible step; its text is a sentence.

    `parts` are the events that happen together, in order. `message` is the message that the action is about,
    if any; `consumes` tells whether the step removes it from the network.
    """

    kind: str
    parts: tuple[tuple[ProcessId, Event], ...]
    message: Message | None = None
    consumes: bool = True
    sentence: str = field(default="", eq=False)
    unit: Hashable = field(default=None, eq=False)
    """Fairness is owed to the actions of one unit together: to take one of them is enough."""
    fair: bool = field(default=False, eq=False)
    """Whether a `Fairness` that is `per_action` applies to it."""
    stutter: Stutter | None = field(default=None, eq=False)
    """The same object for all actions of a unit."""

    def __str__(self) -> str:
        return self.sentence


About: TypeAlias = Callable[[Message], Action | None]
"""Makes the action of some kind that is about a message, if there is one."""

Beyond: TypeAlias = tuple[str, ...]
"""The names of the bounds that a step leads beyond; empty for a step that is taken."""

Reaction: TypeAlias = tuple[Outcome, Beyond] | None


@frozen
class Part:
    """A part of an action as it is taken: an event at a process, and the outcome; None if it is refused."""

    process: ProcessId
    event: Event
    local: Local
    outcome: Outcome | None


@frozen
class ActionKind:
    """A kind of action: its name, its sentence, and its actions.

    Those in `static` are offered in every state; `about` makes one for each message in flight (or
    `None`). A kind has one of the two.

    A *patient* kind waits for the *urgent* ones: its actions are enabled only where no urgent one is. This
    expresses an assumption on time without a clock: messages arrive before a timer ends.

    A `fault` is not progress, so it does not prevent a deadlock. Actions that spend a fault budget of
    `seatrial.core.faults` are faults without this flag. A `required` kind makes a check vacuous even if it
    has no actions at all.
    """

    name: str
    sentence: str
    static: tuple[Action, ...] = ()
    about: About | None = None
    urgent: bool = False
    patient: bool = False
    fault: bool = False
    required: bool = False

    def __attrs_post_init__(self) -> None:
        check_tuple(f"actions of the kind {self.name}", self.static)
        if self.urgent and self.patient:
            raise WrongUsage(f"the kind {self.name} is urgent and patient (expected at most one of them)")
        if self.static and self.about is not None:
            raise ValueError(
                f"the kind {self.name!r} has static actions and some about messages: make it two"
            )


@frozen
class Quotient:
    """States that are equivalent up to something that only grows, such as terms.

    `normal` returns the representative of all states that are equivalent to this one: they have the same
    runs, action for action. `told` says how the second of two such states differs from the first: "every term
    + 2".
    """

    normal: Callable[[World], World]
    told: Callable[[World, World], str]


@frozen
class System:
    """Processes, how they react, the kinds of action, the network and the bounds.

    `kinds` are in the order in which their actions are offered, harmless ones first: of several shortest
    traces, an engine shows the first in this order. `symmetries` are groups of interchangeable ids or values
    of one class. With a `quotient`, the bounds measure the representative of the state that a step leads to.
    """

    processes: tuple[ProcessId, ...]
    initial_locals: tuple[Local, ...]
    react: React
    kinds: tuple[ActionKind, ...]
    network: Network = Factory(Network)
    bounds: tuple[Bound, ...] = ()
    symmetries: tuple[tuple[str, ...], ...] = ()
    quotient: Quotient | None = None
    checks_purity: bool = False
    """Whether `react` checks its own purity, so that `guarded` need not sample it."""
    trusts_symmetry: bool = False
    """Whether `symmetries` are known to be right. A search then tries one renaming per reaction, not all."""

    met: dict[Any, Any] = field(init=False, eq=False, repr=False, factory=dict)
    """The local states and messages that reactions led to: each is one object, wherever it occurs."""

    # React is pure, so each of its answers is asked for once and remembered, with what the bounds
    # say of it. The same goes for the action that a kind makes of a message.
    reaction: Callable[[ProcessId, Local, Event], Reaction] = field(init=False, eq=False, repr=False)
    _place: dict[ProcessId, int] = field(init=False, eq=False, repr=False)
    menu: tuple[tuple[tuple[Action, ...], About | None], ...] = field(init=False, eq=False, repr=False)
    _urgent: frozenset[str] = field(init=False, eq=False, repr=False)
    _patient: frozenset[str] = field(init=False, eq=False, repr=False)
    _faults: frozenset[str] = field(init=False, eq=False, repr=False)

    def __attrs_pre_init__(self, *given: object, **named: object) -> None:
        """Look at what a system is made of, before anything is derived from it."""
        names = ("processes", "initial_locals", "react", "kinds")
        for name, value in (dict(zip(names, given, strict=False)) | named).items():
            if name in {"processes", "initial_locals", "kinds"}:
                check_tuple(name, value)

    @reaction.default
    def _remember_reactions(self) -> Callable[[ProcessId, Local, Event], Reaction]:
        known = self.met
        beyond = cache(partial(exceeded, self.bounds))

        def reaction(process: ProcessId, local: Local, event: Event) -> Reaction:
            outcome = self.react(process, local, event)
            if outcome is None:
                return None
            # One object for all equal values: comparing two of them is then a look at where they are.
            local = known.setdefault(outcome.local, outcome.local)
            sends = tuple(known.setdefault(message, message) for message in outcome.sends)
            return Outcome(local, sends, outcome.passes), beyond(local)

        return cache(reaction)

    @_place.default
    def _number_the_processes(self) -> dict[ProcessId, int]:
        return {process: place for place, process in enumerate(self.processes)}

    @menu.default
    def _remember_actions(self) -> tuple[tuple[tuple[Action, ...], About | None], ...]:
        return tuple((kind.static, kind.about and cache(kind.about)) for kind in self.kinds)

    @_urgent.default
    def _name_the_urgent(self) -> frozenset[str]:
        return frozenset(kind.name for kind in self.kinds if kind.urgent)

    @_patient.default
    def _name_the_patient(self) -> frozenset[str]:
        return frozenset(kind.name for kind in self.kinds if kind.patient)

    @_faults.default
    def _fault_kinds(self) -> frozenset[str]:
        return frozenset(kind.name for kind in self.kinds if kind.fault)

    def __attrs_post_init__(self) -> None:
        check_process_count(len(self.processes))
        _check_processes(self.processes, self.initial_locals)
        _check_kinds(self.kinds, self.processes)
        waits = False
        for kind in self.kinds:
            if kind.urgent and waits:
                raise ValueError(f"the kind {kind.name!r} is urgent: it goes before those that wait for it")
            waits |= kind.patient

    def initial(self) -> World:
        """Return the state in which every run begins."""
        return World(self.initial_locals)

    def world(self, local_states: tuple[Local, ...], messages: Messages) -> World:
        """Return a state with these local states, and these messages in any order."""
        return World(local_states, tuple(sorted(messages, key=order_of)))

    def candidates(self, world: World) -> Iterator[Action]:
        """Yield every action that can be named in this state, enabled or not, in the fixed order."""
        for static, about in self.menu:
            yield from static
            if about is not None:
                for message in dict.fromkeys(world.messages):
                    action = about(message)
                    if action is not None:
                        yield action

    def step(self, world: World, action: Action) -> tuple[World, Beyond] | None:
        """Return the state after an action, and which bounds it is beyond; None if it is not enabled.

        A step beyond a bound is *forbidden*: the protocol allows it, but no engine takes it.
        """
        if action.message is not None and action.message not in world.messages:
            return None
        if action.kind in self._patient and self._hurries(world):
            return None
        return self._take(world, action)

    def _hurries(self, world: World) -> bool:
        """Return whether an urgent action is enabled, for which patient ones wait."""
        return any(
            action.kind in self._urgent and self._take(world, action) is not None
            for action in self.candidates(world)
        )

    def _take(self, world: World, action: Action) -> tuple[World, Beyond] | None:
        after = list(world.locals)
        sends: Messages = ()
        beyond: Beyond = ()
        passed: Event = None
        for process, event in action.parts:
            place = self._place[process]
            reaction = self.reaction(process, after[place], passed if isinstance(event, Passed) else event)
            if reaction is None:
                return None
            outcome, too_far = reaction
            passed = outcome.passes
            after[place] = outcome.local
            sends += outcome.sends
            beyond += too_far
        messages = self.network.after(world.messages, action.message if action.consumes else None, sends)
        world = World(tuple(after), messages)
        if self.quotient is not None:
            beyond = self._beyond(self.quotient.normal(world))
        return world, beyond + self.network.exceeded(messages)

    def _beyond(self, world: World) -> Beyond:
        return tuple(dict.fromkeys(name for local in world.locals for name in exceeded(self.bounds, local)))

    def parts(self, world: World, action: Action) -> Iterator[Part]:
        """Take an action part by part, until a process refuses its event; each reaction is asked for anew."""
        after = dict(zip(self.processes, world.locals, strict=True))
        passed: Event = None
        for process, event in action.parts:
            event = passed if isinstance(event, Passed) else event  # noqa: PLW2901  # what stands there
            outcome = self.react(process, after[process], event)
            yield Part(process, event, after[process], outcome)
            if outcome is None:
                return
            after[process], passed = outcome.local, outcome.passes

    def refusal(self, world: World, action: Action) -> str | None:
        """Return why an action is not enabled in a state; None if it is."""
        message = action.message
        if message is not None and message not in world.messages:
            return say("the message is not in flight: {}", message)
        for part in self.parts(world, action):
            if part.outcome is None:
                return say(
                    "{} does not accept {} in its current state", part.process, type(part.event).__name__
                )
        if action.kind in self._patient and self._hurries(world):
            return "it waits for an urgent action"
        return None

    def actions(self, world: World) -> Iterator[tuple[Action, World, Beyond]]:
        """Yield each enabled action, the state that it leads to, and the bounds that this exceeds."""
        hurries = False
        for action in self.candidates(world):
            if hurries and action.kind in self._patient:
                continue
            result = self._take(world, action)
            if result is not None:
                hurries |= action.kind in self._urgent
                yield action, *result

    def is_fault(self, action: Action) -> bool:
        """Return whether an action is a fault: see `ActionKind`."""
        return action.kind in self._faults or any(is_fault(event) for _, event in action.parts)

    def is_deadlocked(self, world: World) -> bool:
        """Return whether nothing but faults is enabled. A step beyond a bound counts as enabled."""
        return all(self.is_fault(action) for action, _, _ in self.actions(world))


MAX_PROCESSES = 1024
"""Every state stores all processes, so larger systems cannot be searched to any useful depth."""


def check_process_count(count: int) -> None:
    """Raise WrongUsage if a system has too many processes."""
    if count > MAX_PROCESSES:
        raise WrongUsage(
            f"the system has {count:,} processes, but at most {MAX_PROCESSES:,} are supported; use fewer"
        )


def _check_processes(processes: Sequence[str], local_states: Sequence[Local]) -> None:
    """Raise WrongUsage unless there are processes, each once, with an initial local state each."""
    if len(set(processes)) < len(processes):
        raise WrongUsage(f"invalid processes: {', '.join(processes)} (expected each once)")
    if len(processes) != len(local_states):
        raise WrongUsage(
            f"invalid initial_locals: {len(local_states)} for {len(processes)} processes (expected one each)"
        )
    for local in local_states:
        try:
            hash(local)
        except TypeError as error:
            raise WrongUsage(f"invalid initial local state: {error} (expected a frozen value)") from None


def _check_kinds(kinds: Sequence[ActionKind], processes: Sequence[str]) -> None:
    """Raise WrongUsage unless kinds are kinds, and the parts of their actions name processes."""
    for kind in kinds:
        if not isinstance(kind, ActionKind) or not all(isinstance(one, Action) for one in kind.static):
            raise WrongUsage(f"invalid kind: {kind!r} (expected an ActionKind that has actions)")
        for action in kind.static:
            check_parts(action, processes)
            if action.message is not None:
                raise WrongUsage(
                    f"a static action of the kind {kind.name} has a message (expected a kind with `about`, "
                    "which makes an action for each message in flight)"
                )


def check_parts(action: Action, processes: Sequence[str]) -> None:
    """Raise WrongUsage unless an action has parts, each an event at a known process."""
    parts: object = action.parts
    is_nested = isinstance(parts, tuple) and all(isinstance(part, tuple) and len(part) == 2 for part in parts)
    if not is_nested or not parts:
        raise WrongUsage(
            f"the parts of an action of the kind {action.kind} are {parts!r} (expected a tuple of pairs: "
            "((process, event),))"
        )
    if isinstance(action.parts[0][1], Passed):
        raise WrongUsage(
            f"the first part of an action of the kind {action.kind} is Passed (expected an event: no part is "
            "before it)"
        )
    for process, _ in action.parts:
        if process not in processes:
            raise WrongUsage(
                f"an action of the kind {action.kind} is at {process}, an unknown process (expected one of "
                f"{', '.join(processes)})"
            )
