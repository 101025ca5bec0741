"""Evaluate a property function on frozen states, under the determinism guard."""

from collections.abc import Callable, Mapping, Sequence
from itertools import product
from operator import itemgetter
from typing import Any

from seatrial.core.errors import ModelError, WrongUsage
from seatrial.core.guard import describe_exception
from seatrial.core.liveness import TemporalOperator
from seatrial.core.process import Message
from seatrial.core.property import PropertyKind, PropertyResult
from seatrial.objects.binding import AFTER, BEFORE, MESSAGE, Binding
from seatrial.objects.bytecode import defined_at
from seatrial.objects.determinism import evaluate
from seatrial.objects.inflight import view_of
from seatrial.objects.preflight import Preflight
from seatrial.objects.process import StepDisabled, as_model_error
from seatrial.objects.read_cache import Memo, Read, describe_state, describe_step
from seatrial.objects.reads import clear_cached_properties, clear_default_entries
from seatrial.objects.results import Interpreter
from seatrial.objects.snapshot import Freezer
from seatrial.objects.system import State, System

States = Mapping[str, State]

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
        self.preflight = Preflight(function, system)
        self._interpreter = Interpreter(self.preflight.bodies, is_condition=when is PropertyKind.SOMETIMES)

    def title(self, subject: str) -> str:
        """Return how messages refer to the property: ``“is free” of lock``."""
        return f"“{self._name.replace('-', ' ')}” of {subject}"

    def state_check(self, binding: Binding) -> Callable[[States], PropertyResult]:
        """Return a memoized check of local states, which are passed by process name."""
        memo, subject, scope = Memo(), ", ".join(binding.names), self.preflight.scope(binding.names)

        def check(states: States) -> PropertyResult:
            cached: tuple[PropertyResult] | None = memo.find(states)
            if cached is not None:
                return cached[0]
            used = {name: states[name] for name in scope}
            system = next(iter(states.values())).system_
            result, all_reads = self._evaluate(
                binding, used, lambda reads: system.thaw(used.values(), reads=reads)
            )
            text = self._message(result, subject, lambda: describe_state(used, all_reads))
            memo.add(used, [*all_reads, *product(used, self.preflight.assigned)], text)
            return text

        return check

    def step_check(self, binding: Binding) -> Callable[[State, State], PropertyResult]:
        """Return a memoized check of one process before and after a step."""
        memos = {name: Memo() for name in self._system.participants}

        def check(before: State, after: State) -> PropertyResult:
            name, states = after.place_, {BEFORE: before, AFTER: after}
            cached: tuple[PropertyResult] | None = memos[name].find(states)
            if cached is not None:
                return cached[0]

            def thaw(reads: list[Read]) -> dict[str, Any]:
                # The process exists twice, so its references to itself point to neither copy.
                return {
                    side: state.system_.thaw([state], linked=False, reads=reads)[name]
                    for side, state in states.items()
                }

            result, all_reads = self._evaluate(binding, states, thaw)
            text = self._message(result, f"a step of {name}", lambda: describe_step(before, after, all_reads))
            fields = [*(field for _, field in all_reads), *self.preflight.assigned]
            memos[name].add(states, [(side, field) for field in fields for side in states], text)
            return text

        return check

    def message_check(self, binding: Binding) -> Callable[[Message], PropertyResult]:
        """Return a check of one message in flight."""

        def check(message: Message) -> PropertyResult:
            def attempt(call: Callable[..., Any]) -> _Result:
                view = view_of(message, self._system.participants)
                original = Freezer().freeze(view.arguments)
                result = self._call(call, binding, {MESSAGE: view})
                if Freezer().freeze(view.arguments) != original:
                    raise _read_only_error("the message")
                return result

            subject = f"{message.payload} from {message.source} to {message.destination}"
            return self._message(self._guarded(attempt, [message]), subject, str)

        return check

    def _evaluate(
        self, binding: Binding, states: States, thaw: Callable[[list[Read]], Mapping[str, Any]]
    ) -> tuple[_Result, list[Read]]:
        """Return the result, and what was read under any set order that the monitor tried."""
        all_reads: list[Read] = []

        def attempt(call: Callable[..., Any]) -> _Result:
            reads: list[Read] = []
            objects = thaw(reads)
            result = self._call(call, binding, objects)
            all_reads.extend(reads)
            for key, state in states.items():
                if state.system_.freeze(objects[key], state) != state and _without_reads(
                    objects[key], state
                ) != _without_reads(thaw([])[key], state):
                    raise _read_only_error(state.place_)
            return result

        return self._guarded(attempt, [*binding.singles, *states.values()]), all_reads

    def _guarded(self, attempt: Callable[[Callable[..., Any]], _Result], inputs: Sequence[Any]) -> _Result:
        try:
            return evaluate(attempt, itemgetter(0), cache_key=(self, *inputs))
        except ModelError as error:
            raise WrongUsage(located(self._name, self._function, error)) from error

    def _call(self, call: Callable[..., Any], binding: Binding, objects: Mapping[str, Any]) -> _Result:
        args, kwargs = binding.fill(objects)
        try:
            result = call(self._function, *args, **kwargs)
            return self._interpreter.is_satisfied(result), str(result) if isinstance(result, str) else ""
        except AssertionError as error:
            message = str(error).partition("\n")[0]
            return False, "" if message.startswith("assert ") else message  # pytest adds the comparison
        except StepDisabled:
            raise ModelError(
                "require() works only in a step; write `if not condition: return True`"
            ) from None
        except (Exception, SystemExit) as error:  # noqa: BLE001  # the user's code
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


def _read_only_error(subject: str) -> ModelError:
    return ModelError(f"it changes {subject}; a property may only read, so work on a copy")


def _without_reads(process: Any, state: State) -> State:
    """Freeze a process without what reading its fields may have added to them."""
    clear_cached_properties(vars(process).values())
    clear_default_entries(vars(process).values())
    return state.system_.freeze(process, state)


def only_links_differ(before: object, after: object) -> bool:
    """Return whether a step changed nothing but the bookkeeping of ordered links."""
    if not isinstance(before, State) or not isinstance(after, State):
        return False
    return before.links_ != after.links_ and _visible(before) == _visible(after)


def _visible(state: State) -> list[Any]:
    return [getattr(state, field) for field in ("is_stopped_", *state.names_)]
