"""Evaluate a property function on frozen states, under the determinism guard."""

from collections.abc import Callable, Hashable, Iterable, Mapping, Sequence
from functools import cache, partial
from itertools import chain, product
from operator import itemgetter
from typing import Any

from seatrial.core.errors import ModelError, WrongUsage
from seatrial.core.guard import describe_exception
from seatrial.core.liveness import TemporalOperator
from seatrial.core.process import Message
from seatrial.core.property import PropertyKind, PropertyResult
from seatrial.objects.binding import AFTER, BEFORE, MESSAGE, MESSAGES, Binding, Fixed
from seatrial.objects.bytecode import defined_at
from seatrial.objects.determinism import evaluate, prove
from seatrial.objects.inflight import MessageList, messages_of, view_of
from seatrial.objects.message import InFlight
from seatrial.objects.preflight import Preflight
from seatrial.objects.process import VIEW, Participant, StepDisabled, as_model_error, role_of
from seatrial.objects.read_cache import (
    UNSEEN,
    FieldFootprint,
    Gap,
    Memo,
    Read,
    describe_state,
    describe_step,
)
from seatrial.objects.reason import under_both_readings
from seatrial.objects.results import Interpreter
from seatrial.objects.snapshot import Freezer
from seatrial.objects.system import State, System
from seatrial.objects.views import LazyViews, NeedsAllFields, Side, Views, read_only_error

States = Mapping[Any, Any]
"""The local states that a check needs, by process name or another key."""

_Result = tuple[bool, str]
"""Whether the function is satisfied, and its message, which may be empty."""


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
        self._interpreter = Interpreter(self.preflight.bodies, is_condition=when is PropertyKind.SOMETIMES)

    def _roots(self) -> list[object]:
        return [*self._system.roots(), self._callable, *self._arguments]

    def _bind(self, binding: Binding) -> None:
        self._arguments += [value.value for value in binding.arguments.values() if isinstance(value, Fixed)]

    def title(self, subject: str) -> str:
        """Return how messages refer to the property: ``“is free” of lock``."""
        return f"“{self._name.replace('-', ' ')}” of {subject}"

    def state_check(self, binding: Binding) -> Callable[[States], PropertyResult]:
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
                original = _contents(views)
                result = self._call(call, binding, {MESSAGE: views})
                if _contents(views) != original:
                    raise read_only_error("the message")
                return result

            return self._message(self._guarded(attempt, [message], prove(self._roots)), str(message), str)

        return check

    def _memoized(
        self,
        binding: Binding,
        sides: Sequence[Side],
        describe: Callable[[States, _Result, Sequence[Read]], PropertyResult],
        *,
        linked: bool,
    ) -> Callable[[States], PropertyResult]:
        """Return a check that is memoized by the fields that it reads."""
        self._bind(binding)
        memo, keys = Memo(), [key for side in sides for key in side]
        assigned = [*product(keys, self.preflight.assigned)]
        is_lazy = not assigned and LazyViews.supports(self._system, sides)
        lazy_views = cache(partial(LazyViews, sides=sides, linked=linked))

        def check(states: States) -> PropertyResult:
            nonlocal is_lazy
            gap: tuple[PropertyResult] | Gap = memo.find(states)
            if isinstance(gap, tuple):
                return gap[0]
            runs: list[list[Read]] = []
            result = None
            inputs = [states[key] for key in keys]
            system = inputs[0].system_ if inputs else self._system
            proven = prove(self._roots) if system is self._system else None
            if is_lazy and not any([state.has_aliases_ for state in inputs]):  # noqa: C419  # quicker
                try:
                    views = lazy_views(system, shares=bool(proven and proven.shares_values))
                    result = self._evaluate(binding, states, views, runs, proven)
                except NeedsAllFields:
                    is_lazy = False
            if result is None:
                runs.clear()
                result = self._evaluate(binding, states, Views(system, sides, linked=linked), runs, proven)
            reads = [*chain(*runs)]
            text = None
            if result[0] == (self._when is PropertyKind.SOMETIMES):  # violated, or reached
                text = describe(states, result, [read for read in reads if read[1] != UNSEEN])
            self.footprint.add(gap.fill([*reads, *assigned], text))
            return text

        return check

    def _evaluate(
        self, binding: Binding, states: States, views: Views, runs: list[list[Read]], proven: Any
    ) -> _Result:
        """Return the result. `runs` receives what was read under each set order that the monitor tried."""
        networks = {key: state for key, state in states.items() if type(state) is MessageList}

        def attempt(call: Callable[..., Any]) -> _Result:
            objects = views.open(states)
            messages = {key: self._views_of(network.messages) for key, network in networks.items()}
            original = messages and _contents(chain(*messages.values()))
            result = self._call(call, binding, {**objects, **messages} if messages else objects)
            runs.append([*views.close(states), *product(messages, MessageList.names_)])
            if messages and _contents(chain(*messages.values())) != original:
                raise read_only_error("a message")
            return result

        return self._guarded(attempt, [*binding.singles, *states.values()], proven)

    def _views_of(self, messages: Iterable[Message]) -> list[InFlight]:
        return [view_of(message, self._system.participants) for message in messages]

    def _guarded(self, attempt: Callable[[Callable[..., Any]], _Result], inputs: Sequence[Any], proven: Any) -> _Result:
        try:
            return evaluate(attempt, itemgetter(0), cache_key=(self, *inputs), proven=proven)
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


def _contents(messages: Iterable[InFlight]) -> object:
    return Freezer().freeze([message.arguments for message in messages])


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
