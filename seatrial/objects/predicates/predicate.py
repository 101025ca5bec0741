"""Evaluate a property function on frozen states, under the determinism guard."""

from collections.abc import Callable, Hashable, Iterable, Mapping, Sequence
from functools import partial
from operator import itemgetter
from typing import Any

from seatrial.core.errors import ModelError, WrongUsage
from seatrial.core.guard import describe_exception
from seatrial.core.liveness import TemporalOperator
from seatrial.core.process import Message
from seatrial.core.property import PropertyKind, PropertyResult
from seatrial.objects.guard.determinism import evaluate
from seatrial.objects.guard.runner import Roots, Runner, runner_for
from seatrial.objects.inspection.bytecode import defined_at
from seatrial.objects.message import InFlight
from seatrial.objects.predicates.binding import MESSAGE, NETWORKS, Binding, Fixed, Group
from seatrial.objects.predicates.footprint import FieldFootprint
from seatrial.objects.predicates.inflight import are_intact, view_of
from seatrial.objects.predicates.preflight import Preflight
from seatrial.objects.predicates.results import Interpreter
from seatrial.objects.predicates.views import NeedsAllFields, Views, read_only_error
from seatrial.objects.process import VIEW, Participant, StepDisabled, as_model_error, role_of
from seatrial.objects.reason import as_property, under_both_readings, was_tested
from seatrial.objects.runtime.attempt import Attempt, NeedsSlowPathError, Plan
from seatrial.objects.system import Read, System

States = Mapping[Any, Any]
"""The local states that a check needs, by process name or another key."""

Result = tuple[bool, str]
"""Whether the function is satisfied, and its message, which may be empty."""

_SATISFIED = True, ""


def located(name: str, function: Callable[..., Any], text: object) -> str:
    """Prefix a message with the name of a property and where its function is defined."""
    where = defined_at(function)
    return f"property {name}{where}: {str(text).removesuffix(where)}"


class Predicate:
    """A user's property function or ``after=`` condition, which it evaluates on snapshots of states.

    Evaluation raises WrongUsage if the function does something unsupported, such as changing the state.
    """

    def __init__(
        self, name: str, function: Callable[..., Any], when: PropertyKind | TemporalOperator, system: System
    ) -> None:
        self._name, self._function, self._when, self.system = name, function, when, system
        # The guard keeps its records by function, and an instance of a dataclass cannot be a key.
        self._callable = function if isinstance(function, Hashable) else partial(function)
        self.preflight = Preflight(function, system)
        self.footprint = FieldFootprint()
        self._arguments: list[object] = []
        self._roots: dict[System, Roots] = {}
        self.is_condition = when is PropertyKind.SOMETIMES
        self._interpreter = Interpreter(self.preflight.bodies, is_condition=self.is_condition)

    def runner(self, system: System) -> Runner:
        """Return the cached `Runner`, which calls this function and checks that it has no side effects."""
        if system not in self._roots:
            self._roots[system] = lambda: [*system.roots(), self._callable, *self._arguments]
        return runner_for(self._roots[system])

    def conjuncts(self) -> Sequence[Callable[..., Any]]:
        """Split this invariant into functions that each check one of its assertions or ``and`` operands.

        The invariant holds if all are satisfied, and each reads less of the state. The result is empty if it
        cannot be split.
        """
        from seatrial.objects.predicates._conjuncts import conjuncts_of  # noqa: PLC0415  # `bytecode` is slow to import

        return () if self.is_condition else conjuncts_of(self._function)

    def bind(self, binding: Binding) -> None:
        """Record the constant arguments in a binding, so that the static check for side effects covers them.

        Call this before any evaluation.
        """
        for argument in binding.arguments.values():
            if isinstance(argument, Fixed | Group):
                self._arguments.append(argument.value if isinstance(argument, Fixed) else argument.container)

    def title(self, subject: str) -> str:
        """Return how messages refer to the property: ``“is free” of lock``."""
        return f"“{self._name.replace('-', ' ')}” of {subject}"

    def message_check(self, binding: Binding) -> Callable[[Message], PropertyResult]:
        """Return a function that evaluates the property on one message, and returns any violation message."""
        self.bind(binding)

        def check(message: Message) -> PropertyResult:
            def attempt(call: Callable[..., Any]) -> Result:
                views = self._views_of([message])
                result = self._call(call, binding, {MESSAGE: views})
                if not are_intact(views, [message], self.system):
                    raise read_only_error("the message")
                return result

            return self.message(self._guarded(attempt, [message]), str(message), str)

        return check

    def evaluate(self, binding: Binding, states: States, views: Views) -> tuple[Result, list[Read]]:
        """Evaluate the function on full copies of some states. Return the result, and the attributes it read.

        It is repeated in other iteration orders of its sets, and the reads are those of all runs. Raises
        WrongUsage if it does something unsupported.
        """
        networks = {key: states[key].messages for key in NETWORKS if key in states}
        reads = list[Read]()

        def attempt(call: Callable[..., Any]) -> Result:
            objects = views.open(states)
            messages = {key: self._views_of(network) for key, network in networks.items()}
            result = self._call(call, binding, {**objects, **messages} if messages else objects)
            reads.extend(views.close(states))
            if not all(are_intact(messages[key], networks[key], self.system) for key in messages):
                raise read_only_error("a message")
            return result

        return self._guarded(attempt, [*binding.singles, *states.values()]), reads

    def evaluate_on_fast_path(
        self,
        binding: Binding,
        states: States,
        views: Views,
        runner: Runner,
        *,
        conjunct: Callable[..., Any] | None = None,
    ) -> Result:
        """Evaluate the function on the lazily loaded processes of `views`, and return the result.

        `conjunct` is one of `conjuncts`, to call in place of the function.

        Raises NeedsSlowPathError if anything unusual happens, such as an exception, or if two orders give
        different results. The caller must then use `evaluate`.
        """
        run = partial(self._run, conjunct or self._callable, binding, states, views, runner)
        result = run((), None)
        if runner.attempt.choices:
            runner.compare_orders(
                lambda plan, first: run(plan, first)[0] == result[0],
                self._name,
                result[0],
                may_imitate=not views.reads_members,
            )
        return result

    def _run(  # noqa: PLR0917  # private
        self,
        function: Callable[..., Any],
        binding: Binding,
        states: States,
        views: Views,
        runner: Runner,
        plan: Plan,
        first: Attempt | None,
    ) -> Result:
        """Call a function once for `evaluate_on_fast_path`. `plan` and `first` are passed to the runner."""
        objects, messages = views.open(states), dict[Hashable, list[InFlight]]()
        if binding.has_messages:
            messages = {key: self._views_of(states[key].messages) for key in NETWORKS if key in states}
            objects = {**objects, **messages}
        args, kwargs = binding.fill(objects)
        try:
            value = as_property(runner.run, (function, args, kwargs), plan, (), first)
        finally:
            views.close(states)
        if was_tested() or runner.attempt.may_bypass_attributes:
            raise NeedsSlowPathError
        for key, copies in messages.items():
            if not are_intact(copies, states[key].messages, self.system):
                raise NeedsSlowPathError
        try:
            result = (
                _SATISFIED
                if value is True
                else (self._interpreter.is_satisfied(value), str(value) if isinstance(value, str) else "")
            )
        except (Exception, ModelError):  # noqa: BLE001  # the truth of a user's object
            raise NeedsSlowPathError from None
        return result

    def _views_of(self, messages: Iterable[Message]) -> list[InFlight]:
        return [view_of(message, self.system) for message in messages]

    def _guarded(self, attempt: Callable[[Callable[..., Any]], Result], inputs: Sequence[Any]) -> Result:
        """Call `attempt` with the checks that the property is pure and independent of the order of sets.

        Return its result, or raise WrongUsage with the property's name. `inputs` identify the call, so that
        one that has timed out before is interrupted sooner.
        """
        try:
            # A replay builds a new Predicate, so the key must not depend on this one's identity.
            return evaluate(attempt, itemgetter(0), cache_key=(self._name, *inputs), subject=self._name)
        except ModelError as error:
            raise WrongUsage(located(self._name, self._function, error)) from error

    def _call(self, call: Callable[..., Any], binding: Binding, objects: Mapping[Any, Any]) -> Result:
        once = partial(self._call_once, call, binding, objects)
        return as_property(once) if self.is_condition else under_both_readings(once)

    def _call_once(self, call: Callable[..., Any], binding: Binding, objects: Mapping[Any, Any]) -> Result:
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

    def _failure(self, error: BaseException) -> Result:
        """Return a violation for an exception that a safety property has raised.

        Raises ModelError for any other kind of property, which a single state cannot violate.
        """
        if isinstance(refusal := as_model_error(error), ModelError | WrongUsage):
            raise refusal
        if self._when not in {PropertyKind.ALWAYS, PropertyKind.STEP}:
            raise ModelError(
                f"it raised {describe_exception(error)}; it must return a result in every reachable state"
            )
        return False, f"{self._name} raised {describe_exception(error)}"

    def message(self, result: Result, subject: str, describe: Callable[[], str]) -> PropertyResult:
        """Return the text to report for a result, or None if there is nothing to report.

        There is a text if the property is violated, or a `sometimes` property is reached. It is the
        function's own message if that gave one. Otherwise it comes from `describe`, or mentions `subject`.
        """
        is_satisfied, message = result
        # Tests generated by ``--format pytest`` compare these messages exactly.
        if self.is_condition:
            return (message or f"seen of {subject}") if is_satisfied else None
        return None if is_satisfied else message or describe() or f"{self.title(subject)} is not so"
