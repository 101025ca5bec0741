"""Evaluate safety and reachability properties on states and steps, memoizing by argument."""

from collections.abc import Iterable, Sequence
from functools import cache
from itertools import pairwise, permutations, repeat
from typing import Any

from attrs import evolve, frozen

from seatrial.checker.search.budget import raise_if_interrupted
from seatrial.checker.search.runs import states_of
from seatrial.checker.search.verdict import Violation
from seatrial.core.errors import ModelError, WrongUsage
from seatrial.core.guard import Failure, Refusal, describe_exception
from seatrial.core.liveness import LivenessProperty
from seatrial.core.process import Local, Message
from seatrial.core.property import Property, PropertyKind, Shape
from seatrial.core.system import Action, GlobalState, System
from seatrial.core.view import NeedsMessages

NONDETERMINISTIC = (
    "the model is nondeterministic: a run violated a property, but not when it was repeated; "
    "make the model and its properties depend only on their arguments"
)


@frozen
class Observation:
    """A violated property or a reached witness, with its message."""

    prop: Property
    message: str

    @property
    def is_violation(self) -> bool:
        return not self.prop.is_witness


Observations = tuple[Observation, ...]


class Inspector:
    """Evaluates safety properties and witnesses on states and steps.

    The ``of_`` methods return an `Observation` for each violated property and each reached witness. Those of
    one state or step are in the order of `properties`. Results are memoized, so global states that differ
    only in their messages share one evaluation.

    A property joins the `network_properties` when it first reads the messages. From then on, only `of_state`,
    `of_step` and `of_network` evaluate it. A caller that uses none of those, or that has no messages to give,
    must pass ``has_messages=False``, and then gets `NeedsMessages`.

    Searches set `raise_model_errors`, so that a local state that records a model error raises WrongUsage.
    Otherwise it is an ordinary failure, and a stored trace that ends in one still opens.
    """

    def __init__(
        self, properties: Sequence[Property], *, raise_model_errors: bool = False, has_messages: bool = True
    ) -> None:
        self._raise_model_errors = raise_model_errors
        self._has_messages = has_messages
        self.network_properties: dict[str, Property] = {}
        self._by_shape = {shape: [prop for prop in properties if prop.shape is shape] for shape in Shape}
        self._reflexive = [prop for prop in self._by_shape[Shape.PAIR] if prop.include_self]
        self._paired_types = tuple(prop.of for prop in self._by_shape[Shape.PAIR])
        self.has_transitions = bool(self._by_shape[Shape.TRANSITION])
        self.evaluated: set[str] = set()
        """The names of the properties evaluated at least once."""
        self._rank = {prop.name: rank for rank, prop in enumerate(properties)}
        self._for_class = cache(self._select_for_class)
        self._check_locals = cache(self._evaluate_locals)
        self.of_local = cache(self.evaluate_local)
        self.of_pair = cache(self.evaluate_pair)
        self.of_message = cache(self.evaluate_message)
        self.of_local_step = cache(self.evaluate_step)

    def of_state(self, state: GlobalState) -> Observations:
        """Evaluate the state and message properties on a global state."""
        observations = self._check_locals(state.locals)
        if self._by_shape[Shape.MESSAGE]:
            for message in state.messages:
                observations += self.of_message(message)
        if self.network_properties:
            observations += self.of_network(Shape.ALL, state)
        return self._sorted(observations)

    def of_step(self, before: GlobalState, after: GlobalState) -> Observations:
        """Evaluate the step properties on each process that a step changes, and on the step as a whole."""
        observations: Observations = ()
        if self._by_shape[Shape.STEP]:
            for old, new in zip(before.locals, after.locals, strict=True):
                if old is not new and old != new:
                    observations += self.of_local_step(old, new)
        if self.has_transitions:
            observations += self.of_transition(before.locals, after.locals)
        if self.network_properties and before != after:
            observations += self.of_network(Shape.TRANSITION, before, after)
        return self._sorted(observations)

    def of_network(self, shape: Shape, *states: GlobalState) -> Observations:
        """Evaluate the properties of one shape that read the messages in flight."""
        properties = (prop for prop in self.network_properties.values() if prop.shape is shape)
        applicable = [prop for prop in properties if not (prop.skips and prop.skips(*states))]
        return self.evaluate(applicable, (), *states)

    def of_transition(self, before: tuple[Local, ...], after: tuple[Local, ...]) -> Observations:
        """Evaluate the properties that take all processes of one class before and after a step."""
        observations: Observations = ()
        for prop in self._by_shape[Shape.TRANSITION]:
            old, new = (tuple([x for x in side if isinstance(x, prop.of)]) for side in (before, after))
            if prop.name in self.network_properties:
                continue
            try:
                if prop.probe:
                    prop.probe(new)
                    prop.probe(old)
                if old != new and len(old) == len(new) and not (prop.skips and prop.skips(old, new)):
                    observations += self.evaluate((prop,), (), old, new)
            except NeedsMessages as need:
                self._add_network_property(prop, need)
        return observations

    def find_network_properties(self, local_states: tuple[Local, ...]) -> None:
        """Fill `network_properties` with the properties that read the messages in a run's first state."""
        self.of_transition(local_states, local_states)
        for prop in self._by_shape[Shape.ALL]:
            if prop.source is not None:
                self.of_all((prop,), local_states)

    def _add_network_property(self, prop: Property, need: NeedsMessages) -> None:
        """Add a property to `network_properties`, or raise `need` if the caller has no messages to give.

        The property's earlier results stay valid, because they did not depend on the messages.
        """
        if not self._has_messages:
            raise need
        self.network_properties[prop.name] = prop

    def of_run(self, system: System, actions: Iterable[Action]) -> Observations:
        """Evaluate the properties along a run. Every action must be enabled."""
        states = states_of(system, actions)
        observations = self.of_state(states[0])
        for before, after in pairwise(states):
            observations += (*self.of_step(before, after), *self.of_state(after))
        return observations

    def violation_of(self, system: System, actions: Sequence[Action]) -> Violation:
        """Return the violation at the end of a run, or in the initial state if the run is empty."""
        before, after = [system.initial(), *states_of(system, actions)][-2:]
        observations = (*self.of_step(before, after), *self.of_state(after))
        first = next((observation for observation in observations if observation.is_violation), None)
        if first is None:
            raise WrongUsage(NONDETERMINISTIC)
        return Violation(first.prop.name, first.message, tuple(actions))

    def _evaluate_locals(self, local_states: tuple[Local, ...]) -> Observations:
        observations: Observations = ()
        if self._by_shape[Shape.ONE] or self._reflexive:
            for local in local_states:
                observations += self.of_local(local)
        if self._by_shape[Shape.PAIR]:
            paired = [local for local in local_states if isinstance(local, self._paired_types)]
            for a, b in permutations(paired, 2):
                observations += self.of_pair(a, b)
        for prop in self._by_shape[Shape.ALL]:
            observations += self.of_all((prop,), local_states)
        return self._sorted(observations)

    def evaluate_local(self, local: Local) -> Observations:
        return self.evaluate_alone(local) + self.evaluate(self._reflexive, (local,), local, local)

    def evaluate_alone(self, local: Local) -> Observations:
        """Evaluate the properties that take one local state."""
        if self._raise_model_errors and isinstance(local, Refusal):
            raise_if_interrupted()
            raise WrongUsage(local.error)
        return self.evaluate(self._for_class(Shape.ONE, local.__class__), (local,), local)

    def _select_for_class(self, shape: Shape, cls: type) -> list[Property]:
        """Return the properties of one shape that may apply to local states of the class `cls`.

        A property whose class has a custom metaclass is always included, because ``isinstance`` may then
        depend on the value.
        """
        return [
            prop for prop in self._by_shape[shape] if type(prop.of) is not type or issubclass(cls, prop.of)
        ]

    def evaluate_pair(self, a: Local, b: Local) -> Observations:
        return self.evaluate(self._by_shape[Shape.PAIR], (a, b), a, b)

    def evaluate_step(self, before: Local, after: Local) -> Observations:
        candidates = self._for_class(Shape.STEP, before.__class__)
        properties = [prop for prop in candidates if not (prop.skips and prop.skips(before, after))]
        return self.evaluate(properties, (before, after), before, after)

    def evaluate_message(self, message: Message) -> Observations:
        return self.evaluate(self._by_shape[Shape.MESSAGE], (message.payload,), message)

    def of_all(self, properties: Sequence[Property], local_states: tuple[Local, ...]) -> Observations:
        """Evaluate properties that take all processes of one class. Skip them if there are none."""
        of = properties[0].of
        matching = tuple([local for local in local_states if isinstance(local, of)])
        if self.network_properties:
            properties = [prop for prop in properties if prop.name not in self.network_properties]
        try:
            applicable = [
                prop for prop in properties if matching and not (prop.skips and prop.skips(matching))
            ]
            observations = self.evaluate(applicable, (), matching)
        except NeedsMessages as need:
            if len(properties) > 1:
                return tuple(found for prop in properties for found in self.of_all((prop,), local_states))
            self._add_network_property(properties[0], need)
            return ()
        if observations and of is not Failure and any(isinstance(local, Failure) for local in local_states):
            return ()  # a failed process is missing from `matching`, which could fake the loss of a quorum
        return observations

    def evaluate(self, properties: Iterable[Property], subjects: tuple[Any, ...], *args: Any) -> Observations:
        """Call each property with `args`, and return the violations and the witnesses that it observes.

        A property is skipped unless all `subjects` are instances of its class, `Property.of`. An exception
        counts as a violation, and so does a result that is neither a string nor None. A WrongUsage or a
        ModelError raises WrongUsage instead.
        """
        observations, subject_type, applies = [], None, False
        for prop in properties:
            if prop.of is not subject_type:  # consecutive properties usually share a type
                subject_type = prop.of
                applies = not subjects or all(map(isinstance, subjects, repeat(subject_type)))
            if not applies:
                continue
            self.evaluated.add(prop.name)
            try:
                result: object = prop.check(*args)  # user code may return anything
            except WrongUsage:
                raise
            except ModelError as error:
                raise WrongUsage(f"{prop.name}: {error}") from error
            except BaseException as error:  # noqa: BLE001  # whatever a property raises is a counterexample
                observations.append(
                    Observation(
                        evolve(prop, kind=PropertyKind.ALWAYS),
                        f"{prop.name} raised {describe_exception(error)}",
                    )
                )
                continue
            if result is not None and not isinstance(result, str):
                message = f"{prop.name} returned {result!r}; return a message, or None if it holds"
                observations.append(Observation(evolve(prop, kind=PropertyKind.ALWAYS), message))
            elif result is not None:
                observations.append(Observation(prop, result))
        if observations:
            raise_if_interrupted()
        return tuple(observations)

    def _sorted(self, observations: Observations) -> Observations:
        if len(observations) < 2:
            return observations
        return tuple(sorted(observations, key=lambda observation: self._rank[observation.prop.name]))


def goal_argument(prop: LivenessProperty, local_states: tuple[Local, ...]) -> tuple[Any, ...]:
    """Return a liveness property's argument: the local states of its class, after its projection."""
    matching = (local for local in local_states if isinstance(local, prop.of))
    return tuple(matching if prop.projection is None else map(prop.projection, matching))
