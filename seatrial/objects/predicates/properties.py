"""Compile a property of a Python model into the properties that the engines check."""

import warnings
from collections.abc import Callable, Collection, Iterable, Iterator, Mapping, Sequence
from functools import cache, partial
from itertools import chain
from typing import Any

from attrs import evolve, field, frozen

from seatrial.core.errors import ModelError, ModelWarning, WrongUsage
from seatrial.core.liveness import Goal, LivenessProperty, TemporalOperator, with_shortcut
from seatrial.core.property import Projection, Property, PropertyKind, PropertyResult, Shape
from seatrial.core.rule import description_of
from seatrial.objects.inspection.bytecode import layers
from seatrial.objects.message import Call
from seatrial.objects.predicates.binding import MESSAGE, MESSAGES, Binder, Binding
from seatrial.objects.predicates.checks import (
    Check,
    only_links_differ,
    state_check,
    step_check,
    transition_check,
    with_checks,
)
from seatrial.objects.predicates.footprint import LINKS
from seatrial.objects.predicates.inflight import MessageList, messages_of
from seatrial.objects.predicates.predicate import Predicate, States, located
from seatrial.objects.steps.actions import fairness_of
from seatrial.objects.steps.anonymous import StateOrMailbox, reading_mailbox
from seatrial.objects.system import State, System, with_links

PropertyFunction = Callable[..., Any]


class _StatesOf(type):
    """A metaclass that makes `isinstance` true for the states of the processes named in `processes`.

    The engines select the local states that they pass to a property with `isinstance`.
    """

    processes: Collection[str]

    def __instancecheck__(cls, state: object) -> bool:
        return isinstance(state, State) and state.place_ in cls.processes


@frozen
class PropertyDefinition:
    """A property as the user wrote it: its `function`, `when` it must hold, and its ``after=`` condition."""

    name: str
    function: PropertyFunction
    when: PropertyKind | TemporalOperator
    after: PropertyFunction | None = None
    _warned: set[str] = field(factory=set, init=False, eq=False, repr=False)

    @property
    def description(self) -> str:
        """The text for reports: the summary in the function's docstring, or else the name in words."""
        summaries = filter(None, map(description_of, layers(self.function)))
        return next(summaries, f"{self.name.replace('-', ' ').capitalize()}.")

    def compile(self, system: System, parameters: Mapping[str, Any]) -> Sequence[Property | LivenessProperty]:
        """Return the engines' form of this property. Raises WrongUsage if it is invalid.

        A safety property gives one item. A liveness property gives one for each choice of processes as
        arguments.
        """
        try:
            return list(self._compile(system, parameters))
        except ModelError as error:
            raise WrongUsage(located(self.name, self.function, error)) from None

    def _compile(
        self, system: System, parameters: Mapping[str, Any]
    ) -> Iterable[Property | LivenessProperty]:
        binder = Binder(self.function, system, parameters)
        predicate = Predicate(self.name, self.function, self.when, system)
        if self.when is PropertyKind.STEP and (
            whole := binder.transition_binding(predicate.preflight.attributes)
        ):
            predicate.preflight.validate(system.participants)
            system.records_messages |= bool(whole.names)
            prop = self._property(Shape.TRANSITION, State, transition_check(predicate, whole))
            memoized = evolve(prop, skips=_changes_only_links, footprint=predicate.footprint)
            return [_reading_messages(system, prop) if whole.names else memoized]
        if self.when is PropertyKind.STEP:
            binding, processes = binder.step_binding()
            predicate.preflight.validate(processes)
            states = _StatesOf("State", (), {"processes": processes})
            prop = self._property(Shape.STEP, states, step_check(predicate, binding, processes))
            return [evolve(prop, skips=only_links_differ)]
        bindings = self._bindings(binder, predicate)
        if not bindings[0].names:
            raise ModelError(
                "it takes no process; add a parameter named like one, or annotated with its class"
            )
        if bindings[0].names == (MESSAGE,):
            return [self._property(Shape.MESSAGE, Call, predicate.message_check(bindings[0]))]
        if isinstance(self.when, TemporalOperator):
            return self._liveness(system, parameters, predicate, bindings)
        if bindings[0].has_messages:
            system.records_messages = True
            prop = _reading_messages(system, self._property(Shape.ALL, State, _goal(predicate, bindings)))
            skips = partial(_has_no_message, predicate) if MESSAGE in bindings[0].names else None
            return [evolve(prop, skips=skips, footprint=predicate.footprint)]
        return [self._state_property(predicate, bindings)]

    def _bindings(
        self, binder: Binder, predicate: Predicate, goal_binding: Binding | None = None
    ) -> list[Binding]:
        """Return every assignment of arguments to a function's parameters, or raise ModelError.

        For an ``after=`` function, `goal_binding` has the arguments of the property itself.
        """
        bindings = binder.bindings(goal_binding)
        if not bindings:
            raise ModelError(
                "it needs more distinct processes than the System has; remove a parameter or add a process"
            )
        names = {name for binding in bindings for name in binding.names}
        if MESSAGE in names and isinstance(self.when, TemporalOperator):
            raise ModelError(
                "a liveness property cannot take one message; take list[InFlight], and use any() or all()"
            )
        predicate.preflight.validate(names - {MESSAGE, MESSAGES})
        if binder.warnings and not self._warned:
            text = located(self.name, self.function, binder.warnings[0])
            warnings.warn(text, ModelWarning, stacklevel=1)
            self._warned.add(text)
        return bindings

    def _property(
        self, shape: Shape, of: type, check: Callable[..., PropertyResult], projection: Projection = None
    ) -> Property:
        assert isinstance(self.when, PropertyKind)
        return Property(self.name, self.description, "", self.when, shape, of, check, projection)

    def _state_property(self, predicate: Predicate, bindings: Sequence[Binding]) -> Property:
        """Return an `always` or `sometimes` property that takes the states of as few processes as possible.

        The engines cache a property of one or two processes better than a property of all.
        """
        checks: dict[tuple[str, ...], list[Check]] = {}
        for binding in bindings:
            checks.setdefault(predicate.preflight.scope(binding.names), []).append(
                state_check(predicate, binding)
            )
        used = {name for scope in checks for name in scope}

        all_checks = [*chain(*checks.values())]

        def check_some(*local_states: State) -> PropertyResult:
            states = _by_name(local_states)
            return _first_message(checks.get(tuple(states), ()), states)

        def check_all(local_states: tuple[State | None, ...]) -> PropertyResult:
            states = _by_name(local_states)
            if states.keys() >= used:
                return _first_message(all_checks, states)
            complete = (checks[scope] for scope in checks if states.keys() >= {*scope})
            return _first_message(chain(*complete), states)  # no-failure reports the other processes

        some = with_checks(check_some, all_checks.copy)
        size = len(bindings[0].singles)
        reads_only_arguments = all(len(scope) == size for scope in checks)
        if size == 2 and reads_only_arguments:
            return evolve(
                self._property(Shape.PAIR, State, some, _without_links), footprint=predicate.footprint
            )
        if size < 2 and reads_only_arguments:
            return self._property(Shape.ONE, State, some)
        prop = self._property(
            Shape.ALL, State, with_checks(check_all, all_checks.copy), _only(frozenset(used))
        )
        return evolve(prop, footprint=predicate.footprint)

    def _liveness(
        self, system: System, parameters: Mapping[str, Any], goal: Predicate, bindings: Sequence[Binding]
    ) -> Iterator[LivenessProperty]:
        assert isinstance(self.when, TemporalOperator)
        for binding in bindings:
            trigger, footprints = None, [goal.footprint]
            system.records_messages |= binding.has_messages
            if self.after is not None:
                condition = Predicate(self.name, self.after, PropertyKind.SOMETIMES, system)
                trigger_bindings = self._bindings(Binder(self.after, system, parameters), condition, binding)
                system.records_messages |= trigger_bindings[0].has_messages
                subject = ", ".join(binding.processes) or "the messages in flight"
                trigger = _goal(condition, trigger_bindings, f"{goal.title(subject)} is called for")
                footprints.append(condition.footprint)
            prop = LivenessProperty(
                name=self.name if len(bindings) == 1 else "-".join([self.name, *binding.processes]),
                description=self.description,
                cites="",
                when=self.when,
                of=State,
                fairness=fairness_of(system),
                unmet_goal=_after_start(_goal(goal, [binding])),
                trigger=trigger,
                family=self.name,
                footprints=tuple(footprints),
            )
            if system.mailbox:
                unmet_goal, trigger = reading_mailbox(prop.unmet_goal), trigger and reading_mailbox(trigger)
                prop = evolve(prop, of=StateOrMailbox, unmet_goal=unmet_goal, trigger=trigger)
            yield prop


def _reading_messages(system: System, prop: Property) -> Property:
    """Adapt a property that reads messages to a system in which a `Mailbox` records them, not the senders.

    In any other system, the property is returned unchanged.
    """
    return evolve(prop, of=StateOrMailbox, check=reading_mailbox(prop.check)) if system.mailbox else prop


def _without_links(state: State) -> State:
    """Return a state without its record of messages in flight, so that more states share a cached result."""
    return with_links(state, ()) if state.links_ else state


@cache
def _only(processes: frozenset[str]) -> Projection:
    """Return a projection that keeps the states of these processes, and maps all others to None.

    The result is cached, because properties with the same projection are checked together.
    """
    return lambda state: _without_links(state) if state.place_ in processes else None


def _goal(predicate: Predicate, bindings: Sequence[Binding], text: str | None = None) -> Goal:
    """Return a function that takes the states of all processes, and evaluates a predicate for each binding.

    It returns the message of the first binding that is violated or, for a `sometimes` or ``after=``
    condition, satisfied, and otherwise None. `text` replaces that message.
    """
    checks = [state_check(predicate, binding) for binding in bindings]
    names = {name for binding in bindings for name in binding.names}
    size = len(predicate.system.participants)

    def goal(local_states: tuple[State, ...], *, describes: bool = True) -> PropertyResult:
        if len(local_states) < size:
            return None  # the system has not started, or a step has failed, which no-failure reports
        variants = [_by_name(local_states)]
        if MESSAGES in names:
            variants = [{**variants[0], MESSAGES: messages_of(local_states)}]
        elif MESSAGE in names:
            predicate.footprint.used |= LINKS  # even if there is no message to check
            messages = dict.fromkeys(messages_of(local_states).messages)
            variants = [{**variants[0], MESSAGE: MessageList((message,))} for message in messages]
        for states in variants:
            for check in checks:
                if check.result(states)[0] == predicate.is_condition:
                    return text or (check(states) if describes else "")
        return None

    return goal


def _after_start(goal: Goal) -> Goal:
    """Wrap a liveness goal so that it counts as unmet until an initial state has been chosen."""

    def unmet(local_states: tuple[State, ...], **options: bool) -> PropertyResult:
        return goal(local_states, **options) if local_states else "the system has not started"

    return with_shortcut(unmet, partial(unmet, describes=False))


def _has_no_message(predicate: Predicate, local_states: Sequence[State]) -> bool:
    predicate.footprint.used |= LINKS
    return not any(state.links_ for state in local_states)


def _changes_only_links(before: Sequence[State], after: Sequence[State]) -> bool:
    for old, new in zip(before, after):  # noqa: B905  # a keyword is slow
        if old is not new and not (only_links_differ(old, new) or old == new):
            return False
    return True


def _first_message(checks: Iterable[Callable[[States], PropertyResult]], states: States) -> PropertyResult:
    for check in checks:
        if (message := check(states)) is not None:
            return message
    return None


def _by_name(local_states: Iterable[State | None]) -> States:
    return {state.place_: state for state in local_states if state is not None}


def property_functions(definitions: Iterable[PropertyDefinition]) -> list[PropertyFunction]:
    """Return the functions of some properties, and their ``after=`` conditions."""
    pairs = ((definition.function, definition.after) for definition in definitions)
    return [function for pair in pairs for function in pair if function is not None]
