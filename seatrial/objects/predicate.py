"""Evaluate a property function on frozen states, under the determinism guard."""

from collections.abc import Callable, Hashable, Iterable, Mapping, Sequence
from functools import cache, partial
from itertools import product
from operator import attrgetter, itemgetter
from typing import Any

from seatrial.core.errors import ModelError, WrongUsage
from seatrial.core.guard import describe_exception
from seatrial.core.liveness import TemporalOperator
from seatrial.core.process import Message
from seatrial.core.property import PropertyKind, PropertyResult
from seatrial.objects.attempt import DetourError, Plan, other_plans
from seatrial.objects.binding import AFTER, BEFORE, MESSAGE, MESSAGES, Binding, Fixed
from seatrial.objects.bytecode import defined_at
from seatrial.objects.determinism import evaluate
from seatrial.objects.inflight import are_intact, messages_of, view_of
from seatrial.objects.message import InFlight
from seatrial.objects.preflight import Preflight
from seatrial.objects.process import VIEW, Participant, StepDisabled, as_model_error, role_of
from seatrial.objects.read_cache import (
    UNSEEN,
    FieldFootprint,
    Read,
    describe_state,
    describe_step,
    fields_read,
)
from seatrial.objects.reason import under_both_readings, was_tested
from seatrial.objects.results import Interpreter
from seatrial.objects.runner import Roots, Runner, runner_for
from seatrial.objects.system import State, System
from seatrial.objects.views import CachedViews, NeedsAllFields, Side, Views, read_only_error

States = Mapping[Any, Any]
"""The local states that a check needs, by process name or another key."""

_Result = tuple[bool, str]
"""Whether the function is satisfied, and its message, which may be empty."""


_NETWORKS = (MESSAGE, MESSAGES, (BEFORE, MESSAGES), (AFTER, MESSAGES))
"""The keys under which `States` may have a `MessageList`."""

_SATISFIED = True, ""

_Describe = Callable[[States, _Result, Sequence[Read]], PropertyResult]

MAX_RESULTS = 1 << 18
"""The number of results at which a memo is emptied, which bounds the memory of long runs."""


def located(name: str, function: Callable[..., Any], text: object) -> str:
    """Prefix a message with the name of a property and where its function is defined."""
    where = defined_at(function)
    return f"property {name}{where}: {str(text).removesuffix(where)}"


class Predicate:
    """The function of a property or trigger. Its checks raise WrongUsage if it is unsupported.

    A check returns a message if the property is violated or a witness (`PropertyKind.SOMETIMES`) is reached.
    """

    def __init__(
        self, name: str, function: Callable[..., Any], when: PropertyKind | TemporalOperator, system: System
    ) -> None:
        self._name, self._function, self._when, self._system = name, function, when, system
        # The guard keeps its records by function, and an instance of a dataclass cannot be a key.
        self._callable = function if isinstance(function, Hashable) else partial(function)
        self.preflight = Preflight(function, system)
        self.footprint = FieldFootprint()
        self._arguments: list[object] = []
        self._roots: dict[System, Roots] = {}
        self.is_condition = when is PropertyKind.SOMETIMES
        self.system = system
        self._interpreter = Interpreter(self.preflight.bodies, is_condition=when is PropertyKind.SOMETIMES)

    def runner(self, system: System) -> Runner:
        """Return the runner for the function on the states of a system."""
        if system not in self._roots:
            self._roots[system] = lambda: [*system.roots(), self._callable, *self._arguments]
        return runner_for(self._roots[system])

    def _bind(self, binding: Binding) -> None:
        self._arguments += [value.value for value in binding.arguments.values() if isinstance(value, Fixed)]

    def _memoized(
        self, binding: Binding, sides: Sequence[Side], describe: _Describe, *, linked: bool
    ) -> "Check":
        self._bind(binding)
        return Check(self, binding, sides, describe, linked=linked)

    def title(self, subject: str) -> str:
        """Return how messages refer to the property: ``“is free” of lock``."""
        return f"“{self._name.replace('-', ' ')}” of {subject}"

    def state_check(self, binding: Binding) -> "Check":
        """Return a memoized check of local states, which are passed by process name.

        A binding with messages takes them under the key `MESSAGE` or `MESSAGES`, as a `MessageList`.
        """
        processes = binding.processes
        sides: list[Side] = [{name: name for name in self.preflight.scope(processes)}]

        def describe(states: States, result: _Result, reads: Sequence[Read]) -> PropertyResult:
            parts = [*map(str, states[MESSAGE].messages)] if MESSAGE in binding.names else []
            subject = ", ".join([*parts, *processes]) or "the messages in flight"
            return self._message(result, subject, lambda: _describe_with_messages(states, binding, reads))

        return self._memoized(binding, sides, describe, linked=True)

    def step_check(self, binding: Binding) -> Callable[[State, State], PropertyResult]:
        """Return a memoized check of one process before and after a step."""

        def describe(states: States, result: _Result, reads: Sequence[Read]) -> PropertyResult:
            before, after = states[BEFORE], states[AFTER]
            own = [(after.place_, field) for _, field in reads]
            return self._message(
                result, f"a step of {after.place_}", lambda: describe_step(before, after, own)
            )

        @cache
        def check_of(name: str) -> Callable[[States], PropertyResult]:
            # The process exists twice, so its references to itself point to neither copy.
            return self._memoized(binding, [{BEFORE: name}, {AFTER: name}], describe, linked=False)

        return lambda before, after: check_of(after.place_)({BEFORE: before, AFTER: after})

    def transition_check(
        self, binding: Binding
    ) -> Callable[[Sequence[State], Sequence[State]], PropertyResult]:
        """Return a memoized check of all processes before and after a step."""
        names, has_messages = [*self._system.participants], MESSAGES in binding.names
        sides: list[Side] = [{(side, name): name for name in names} for side in (BEFORE, AFTER)]
        keys = [key for side in sides for key in side]

        def describe(states: States, result: _Result, reads: Sequence[Read]) -> PropertyResult:
            own = [(name, field) for (_, name), field in reads if name != MESSAGES]
            parts = (
                describe_step(
                    states[BEFORE, name], states[AFTER, name], [read for read in own if read[0] == name]
                )
                for name in names
            )
            return self._message(result, "a step", lambda: ", ".join(filter(None, parts)))

        # As in `step_check`, so that a reference is the same process on both sides, whatever its fields are.
        memoized = self._memoized(binding, sides, describe, linked=False)

        def check(before: Sequence[State], after: Sequence[State]) -> PropertyResult:
            if len(before) < len(names):  # a step has failed, which no-failure reports
                return None
            states: dict[Any, Any] = dict(zip(keys, (*before, *after), strict=True))
            if has_messages:
                states |= {(BEFORE, MESSAGES): messages_of(before), (AFTER, MESSAGES): messages_of(after)}
            return memoized(states)

        return check

    def message_check(self, binding: Binding) -> Callable[[Message], PropertyResult]:
        """Return a check of one message in flight."""
        self._bind(binding)

        def check(message: Message) -> PropertyResult:
            def attempt(call: Callable[..., Any]) -> _Result:
                views = self._views_of([message])
                result = self._call(call, binding, {MESSAGE: views})
                if not are_intact(views, [message], self._system):
                    raise read_only_error("the message")
                return result

            return self._message(self._guarded(attempt, [message]), str(message), str)

        return check

    def evaluate(self, binding: Binding, states: States, views: Views) -> tuple[_Result, list[Read]]:
        """Return the result, and what was read under any order of the sets."""
        networks = {key: states[key].messages for key in _NETWORKS if key in states}
        reads = list[Read]()

        def attempt(call: Callable[..., Any]) -> _Result:
            objects = views.open(states)
            messages = {key: self._views_of(network) for key, network in networks.items()}
            result = self._call(call, binding, {**objects, **messages} if messages else objects)
            reads.extend(views.close(states))
            if not all(are_intact(messages[key], networks[key], self._system) for key in messages):
                raise read_only_error("a message")
            return result

        return self._guarded(attempt, [*binding.singles, *states.values()]), reads

    def evaluate_directly(
        self, binding: Binding, states: States, views: Views, runner: Runner, plan: Plan = ()
    ) -> _Result:
        """Return the result, if it is the same in every order of the sets. Raises DetourError otherwise."""
        objects, messages = views.open(states), {}
        if binding.has_messages:
            messages = {key: self._views_of(states[key].messages) for key in _NETWORKS if key in states}
            objects = {**objects, **messages}
        args, kwargs = binding.fill(objects)
        try:
            value = runner.run(partial(self._callable, *args, **kwargs), plan)
        finally:
            views.close(states)
        if was_tested() or runner.attempt.may_bypass_attributes:
            raise DetourError
        for key, copies in messages.items():
            if not are_intact(copies, states[key].messages, self._system):
                raise DetourError
        try:
            result = (
                _SATISFIED
                if value is True
                else (self._interpreter.is_satisfied(value), str(value) if isinstance(value, str) else "")
            )
        except (Exception, ModelError):  # noqa: BLE001  # the truth of a user's object
            raise DetourError from None
        if runner.attempt.choices and not plan:
            for other in other_plans(lambda: runner.attempt):
                if self.evaluate_directly(binding, states, views, runner, other)[0] != result[0]:
                    raise DetourError
        return result

    def _views_of(self, messages: Iterable[Message]) -> list[InFlight]:
        return [view_of(message, self._system) for message in messages]

    def _guarded(self, attempt: Callable[[Callable[..., Any]], _Result], inputs: Sequence[Any]) -> _Result:
        try:
            return evaluate(attempt, itemgetter(0), cache_key=(self, *inputs))
        except ModelError as error:
            raise WrongUsage(located(self._name, self._function, error)) from error

    def _call(self, call: Callable[..., Any], binding: Binding, objects: Mapping[Any, Any]) -> _Result:
        once = partial(self._call_once, call, binding, objects)
        return once() if self._when is PropertyKind.SOMETIMES else under_both_readings(once)

    def _call_once(self, call: Callable[..., Any], binding: Binding, objects: Mapping[Any, Any]) -> _Result:
        args, kwargs = binding.fill(objects)
        try:
            result = call(self._callable, *args, **kwargs)
            return self._interpreter.is_satisfied(result), str(result) if isinstance(result, str) else ""
        except AssertionError as error:
            message = str(error).partition("\n")[0]
            return False, "" if message.startswith("assert ") else message  # pytest adds the comparison
        except NeedsAllFields:
            raise
        except StepDisabled:
            raise ModelError(
                "require() works only in a step; write `if not condition: return True`"
            ) from None
        except (Exception, SystemExit) as error:  # noqa: BLE001  # the user's code
            if (
                isinstance(error, AttributeError)
                and isinstance(error.obj, Participant)
                and role_of(error.obj) is VIEW
            ):
                vars(error.obj)  # needs all fields, because the message suggests one
            return self._failure(error)
        except BaseException as error:
            if type(error).__name__ != "Failed":  # from pytest.fail; pytest is not a dependency
                raise
            return False, str(error)

    def _failure(self, error: BaseException) -> _Result:
        """Turn an exception into a violation. Only safety properties can be violated by a single state."""
        if isinstance(refusal := as_model_error(error), ModelError | WrongUsage):
            raise refusal
        if self._when not in {PropertyKind.ALWAYS, PropertyKind.STEP}:
            raise ModelError(
                f"it raised {describe_exception(error)}; it must return a result in every reachable state"
            )
        return False, f"{self._name} raised {describe_exception(error)}"

    def _message(self, result: _Result, subject: str, describe: Callable[[], str]) -> PropertyResult:
        is_satisfied, message = result
        # Tests generated by ``--format pytest`` compare these messages exactly.
        if self._when is PropertyKind.SOMETIMES:
            return (message or f"seen of {subject}") if is_satisfied else None
        return None if is_satisfied else message or describe() or f"{self.title(subject)} is not so"


class Check:
    """A predicate with one binding, memoized by the fields that it has read in any state so far."""

    def __init__(
        self,
        predicate: Predicate,
        binding: Binding,
        sides: Sequence[Side],
        describe: _Describe,
        *,
        linked: bool,
    ) -> None:
        self._predicate, self._binding, self._describe = predicate, binding, describe
        self._sides, self._linked = sides, linked
        self._keys = [key for side in sides for key in side]
        self._assigned = [*product(self._keys, predicate.preflight.assigned)]
        names = (name for side in sides for name in side.values())
        self._can_cache = not self._assigned and all(map(predicate.system.has_plain_fields, names))
        self._views: dict[tuple[System, bool], CachedViews] = {}
        self._footprint: dict[Any, list[str]] = {}
        self._getters: list[tuple[Any, Callable[[Any], Hashable]]] = []
        self._memo: dict[Hashable, _Result] = {}

    def __call__(self, states: States) -> PropertyResult:
        """Return a message if the property is violated, or the witness is reached."""
        result = self.result(states)
        if result[0] != self._predicate.is_condition:
            return None
        if result[1] or self._predicate.is_condition:
            return self._describe(states, result, ())
        views = Views(self._system_of(states), self._sides, linked=self._linked)
        reads = self._predicate.evaluate(self._binding, states, views)[1]
        return self._describe(states, result, [read for read in reads if read[1] != UNSEEN])

    def result(self, states: States) -> _Result:
        """Return whether the function is satisfied, and its own message."""
        has_aliases = any(map(_has_aliases, states.values()))
        key = self._key(states, has_aliases)
        if (result := self._memo.get(key)) is None:
            result, reads = self._evaluate(states, can_cache=self._can_cache and not has_aliases)
            if reads is not None and self._extend(states, reads):
                key = self._key(states, has_aliases)
            if len(self._memo) >= MAX_RESULTS:
                self._memo.clear()
            self._memo[key] = result
        return result

    def _key(self, states: States, has_aliases: bool) -> Hashable:  # noqa: FBT001  # private
        if has_aliases:  # a field may refer to an object in another
            return frozenset(states.items())
        return tuple([get(states[key]) for key, get in self._getters])

    def _system_of(self, states: States) -> System:
        return states[self._keys[0]].system_ if self._keys else self._predicate.system

    def _evaluate(self, states: States, *, can_cache: bool) -> tuple[_Result, Sequence[Read] | None]:
        """Return the result, and the reads unless they are known to be in the footprint."""
        predicate, system = self._predicate, self._system_of(states)
        if can_cache:
            runner = predicate.runner(system)
            key = system, runner.shares_values
            if key not in self._views:
                self._views[key] = CachedViews(system, self._sides, linked=self._linked, shares=key[1])
            views = self._views[key]
            try:
                if runner.is_open:
                    result = runner.batch(
                        partial(predicate.evaluate_directly, self._binding, states, views, runner)
                    )
                    return result, views.new_reads()
            except DetourError:
                views.is_abandoned = True  # it may have changed a copy
            except NeedsAllFields:
                self._can_cache = False
        return predicate.evaluate(self._binding, states, Views(system, self._sides, linked=self._linked))

    def _extend(self, states: States, reads: Sequence[Read]) -> bool:
        """Add some reads to the footprint. Return whether it has grown."""
        networks = [(key, "messages") for key in _NETWORKS if key in states]
        fields = fields_read(states, [*reads, *networks, *self._assigned])
        added = [(key, name) for key, name in fields if name not in self._footprint.get(key, ())]
        for key, name in added:
            self._footprint.setdefault(key, []).append(name)
        if added:
            self._memo.clear()
            self._getters = [(key, attrgetter(*names)) for key, names in self._footprint.items()]
            self._predicate.footprint.add(added)
        return bool(added)


_has_aliases = attrgetter("has_aliases_")


def _describe_with_messages(states: States, binding: Binding, reads: Sequence[Read]) -> str:
    """Describe the messages that a property was given, and the fields that it read."""
    parts = [describe_state(states, [read for read in reads if read[0] not in {MESSAGE, MESSAGES}])]
    for key in {MESSAGE, MESSAGES}.intersection(binding.names):
        listed = "; ".join(map(str, states[key].messages))
        parts.append(f"in flight: {listed or 'nothing'}")
    return ", ".join(filter(None, parts))


def only_links_differ(before: object, after: object) -> bool:
    """Return whether a step changed nothing but the bookkeeping of links."""
    if not isinstance(before, State) or not isinstance(after, State):
        return False
    return before.links_ != after.links_ and _visible(before) == _visible(after)


def _visible(state: State) -> tuple[Any, ...]:
    return state.is_stopped_, *state.snapshots_of_()
