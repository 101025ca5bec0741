"""Monitor the calls to mutated rules, and compare each result with the correct rule's.

A mutant overrides methods of its protocol. The monitor subclasses the mutant, calls both versions of each
with the same arguments, and records the calls in which they deviate.

Engines memoize rules, so a rule must be a pure function. To detect nondeterminism, each new call is evaluated
twice, again whenever it recurs, and once more after the search.
"""

import inspect
from collections.abc import Callable, Iterator, Mapping
from contextlib import contextmanager
from typing import Any

from attrs import evolve, frozen

from seatrial.checker.monitoring.deviation import (
    Deviation,
    RuleCalls,
    find_type_error,
    format_difference,
    format_fields,
    format_result,
    return_type,
)
from seatrial.checker.search.budget import Budget, LimitReached
from seatrial.checker.search.stop import Stop
from seatrial.core.errors import WrongUsage
from seatrial.core.guard import MeaninglessAnswerError, describe_exception, guarded
from seatrial.core.rule import Mutant, probe_of, rules_of
from seatrial.core.scenario import Scenario
from seatrial.core.system import System
from seatrial.support.text import say

MIN_FINAL_CALLS = 1_000
"""Roughly the minimum number of calls in the final check, since a few calls may not reveal randomness."""

ITERATOR_REMEDY = "use a collection that can be iterated twice, such as a tuple"

PURITY_REMEDY = "a rule must be a function of its arguments alone, because engines memoize it"


@frozen
class RuleCall:
    """The arguments of a call to a rule. `rules` is the protocol instance."""

    rules: Any
    args: tuple[Any, ...]
    kwargs: Mapping[str, Any]

    @property
    def key(self) -> object:
        """A hashable value that is equal for equal calls."""
        key = (self.rules, self.args, tuple(sorted(self.kwargs.items())))
        try:
            hash(key)
        except TypeError:  # an argument is unhashable
            return str(self)
        return key

    def __str__(self) -> str:
        return ", ".join(map(repr, (*self.args, *self.kwargs.values())))


@frozen
class _Comparison:
    """The results of both versions of a rule. `failure` describes an exception in the correct one."""

    call: RuleCall
    mutated: Any
    correct: Any
    failure: str | None
    deviates: bool


class RuleMonitor:
    """Records the calls in which a mutant's rules give other results than the correct rules.

    Build the system with the instrumented subclass `protocol`. A monitored rule raises WrongUsage if it
    returns the wrong type or is nondeterministic.
    """

    def __init__(self, mutant: Mutant) -> None:
        self.stop: Stop | None = None
        """The limit that interrupted `check_determinism`, if any."""
        self._recorders = [_Recorder(self, mutant, rule) for rule in mutant.rules]
        mutated = mutant.protocol
        metadata = {name: getattr(mutated, name) for name in ("__module__", "__doc__", "__qualname__")}
        methods = {recorder.rule: recorder.make_method() for recorder in self._recorders}
        self.protocol: type = type(mutated.__name__, (mutated,), {**methods, **metadata})

    def take_deviations(self) -> tuple[Deviation, ...]:
        """Return the distinct deviations of all mutated rules since this method was last called."""
        return tuple(deviation for recorder in self._recorders for deviation in recorder.take_deviations())

    def rule_calls(self) -> RuleCalls:
        """Return the numbers of distinct calls and of deviations so far, summed over the mutated rules."""
        parts = tuple(recorder.rule_calls() for recorder in self._recorders)
        if len(parts) == 1:
            return parts[0]
        example = next((part for part in parts if part.deviations), parts[0])
        calls = sum(part.calls for part in parts)
        deviations = sum(part.deviations for part in parts)
        return RuleCalls(example.rule, calls, deviations, example.first, parts=parts)

    def check_determinism(self) -> None:
        """Repeat every recorded call, and raise WrongUsage if a result differs from the recorded one.

        If a time or memory limit interrupts the check, it sets `stop` and returns normally.
        """
        try:
            for recorder in self._recorders:
                Budget().call(recorder.repeat_calls)
        except LimitReached as error:
            text = say("{}, while checking that the mutated rule is deterministic", error.stop.text)
            self.stop = evolve(error.stop, text=text)

    @contextmanager
    def checking_determinism(self) -> Iterator[None]:
        """Check determinism after a block, even if it fails: nondeterminism may have caused the failure."""
        try:
            yield
        except WrongUsage:
            raise
        except Exception:
            self.check_determinism()
            raise
        self.check_determinism()


class _Recorder:
    """Records the calls to one mutated rule, including those that another mutated rule makes."""

    def __init__(self, monitor: RuleMonitor, mutant: Mutant, rule: str) -> None:
        self.rule = rule
        self._monitor = monitor
        self._mutant = mutant
        self._probe = probe_of(mutant.name)
        self._comparisons: dict[object, _Comparison] = {}
        self._pending: dict[object, _Comparison] = {}
        self._raised: dict[object, Deviation] = {}
        self._in_call = False
        owner = mutant.correct_owner(rule)
        assert owner is not None, "a mutant overrides only the rules of its ancestors"
        ancestors = mutant.protocol.__mro__
        self._before_owner = ancestors[ancestors.index(owner) - 1]
        self._correct_method = vars(owner)[rule]
        self._return_type = return_type(self._correct_method, owner)

    def take_deviations(self) -> tuple[Deviation, ...]:
        """Return this rule's distinct deviations since this method was last called.

        A call in which the mutated rule raised an exception is returned every time.
        """
        deviations = tuple(
            dict.fromkeys([*map(self._to_deviation, self._pending.values()), *self._raised.values()])
        )
        self._pending.clear()
        return deviations

    def rule_calls(self) -> RuleCalls:
        """Return this rule's numbers of distinct calls and deviations so far, with the first deviation."""
        deviating = [comparison for comparison in self._comparisons.values() if comparison.deviates]
        examples = [*map(self._to_deviation, deviating[:1]), *self._raised.values()]
        calls, deviations = (len(group) + len(self._raised) for group in (self._comparisons, deviating))
        return RuleCalls(self.rule, calls, deviations, examples[0] if examples else None)

    def repeat_calls(self) -> None:
        """Repeat every recorded call. Raises WrongUsage if a result changes."""
        comparisons = list(self._comparisons.values())
        self._in_call = True
        try:
            for _ in range(max(1, MIN_FINAL_CALLS // max(1, len(comparisons)))):
                for comparison in comparisons:
                    call = comparison.call
                    self._check_same_result(call, comparison.mutated, self._call_mutated(call))
        finally:
            self._in_call = False

    def make_method(self) -> Callable[..., Any]:
        """Return the method that replaces the rule in the instrumented subclass, and records its calls."""

        def monitored_rule(rules: Any, *args: Any, **kwargs: Any) -> Any:
            call = RuleCall(rules, args, kwargs)
            if self._in_call:  # recursive calls are not recorded
                return self._call_mutated(call)
            self._in_call = True
            try:
                return self._record_call(call)
            finally:
                self._in_call = False

        return monitored_rule

    def _record_call(self, call: RuleCall) -> Any:
        key = call.key
        comparison = self._comparisons.get(key)
        if comparison is None:
            self._probe.has_run = True
            comparison = self._comparisons[key] = self._compare(call)
        result = self._call_mutated(call)
        self._check_same_result(call, comparison.mutated, result)
        if comparison.deviates:
            self._pending[key] = comparison
            self._check_meaning(call, result)
        return result

    def _check_meaning(self, call: RuleCall, result: Any) -> None:
        """Raise MeaninglessAnswerError if the protocol rejects the result of the mutated rule.

        A protocol does so by returning a reason from its optional method ``__why_meaningless__``.
        """
        explain = getattr(call.rules, "__why_meaningless__", None)
        if explain and (reason := explain(self.rule, result, (*call.args, *call.kwargs.values()))):
            answer = f"{format_result(result)}{self._called_with(call)}"
            raise MeaninglessAnswerError(f"the mutated rule {self.rule} returned {answer}, but {reason}")

    def _compare(self, call: RuleCall) -> _Comparison:
        """Call the mutated and the correct rule, and return both results.

        Raises WrongUsage if the mutated rule receives or returns an iterator, changes its arguments, or
        returns the wrong type. An exception from the mutated rule is recorded as a deviation, and propagates.
        """
        before = str(call)
        if any(isinstance(argument, Iterator) for argument in (*call.args, *call.kwargs.values())):
            raise WrongUsage(f"{self._name} was called with an iterator, {before}; {ITERATOR_REMEDY}")
        try:
            mutated = self._call_mutated(call)
        except WrongUsage:
            raise
        except Exception as error:  # the caller reports it as a counterexample
            actual = f"an exception ({type(error).__name__})"
            arguments = tuple(self._arguments(call))
            try:
                expected = format_result(self._call_correct(call))
            except Exception:  # noqa: BLE001  # the correct rule may fail too
                expected = "none"
            self._raised[call.key] = Deviation(self.rule, arguments, actual, expected)
            raise
        if isinstance(mutated, Iterator):
            raise WrongUsage(f"{self._name} returned an iterator{self._called_with(call)}; {ITERATOR_REMEDY}")
        if str(call) != before:
            raise WrongUsage(f"{self._name} changed its arguments, {before}; {PURITY_REMEDY}")
        correct, failure = None, None
        try:
            correct = self._call_correct(call)
        except Exception as error:  # noqa: BLE001  # the correct protocol may never reach this state
            failure = f"none: it fails ({type(error).__name__})"
        if failure is not None or find_type_error(correct, self._return_type) is None:
            self._check_type(call, find_type_error(mutated, self._return_type))
        if isinstance(correct, bool):
            self._check_type(call, find_type_error(mutated, bool))
        return _Comparison(call, mutated, correct, failure, failure is not None or bool(mutated != correct))

    def _call_correct(self, call: RuleCall) -> Any:
        rule = getattr(super(self._before_owner, call.rules), self.rule)
        return rule(*call.args, **call.kwargs)

    def _call_mutated(self, call: RuleCall) -> Any:
        try:
            rule = getattr(super(self._monitor.protocol, call.rules), self.rule)
            return rule(*call.args, **call.kwargs)
        except SystemExit as error:
            raise WrongUsage(f"{self._name} raised SystemExit; remove the call to exit") from error

    def _check_type(self, call: RuleCall, type_error: str | None) -> None:
        if type_error is not None:
            raise WrongUsage(f"{self._name} returned {type_error}{self._called_with(call)}")

    def _check_same_result(self, call: RuleCall, before: Any, now: Any) -> None:
        """Raise WrongUsage if equal calls returned different results."""
        equality: object = type(before).__eq__
        # Two instances of a class without `__eq__` always differ, which is no sign of nondeterminism.
        if before != now and (type(before) is not type(now) or equality is not object.__eq__):
            first, second = format_difference(before, now)
            twice = f"{first} and then {second} for the same arguments"
            raise WrongUsage(f"{self._name} returned {twice}{self._called_with(call)}; {PURITY_REMEDY}")

    @property
    def _name(self) -> str:
        return f"{self.rule} of the mutant {self._mutant.name}"

    def _called_with(self, call: RuleCall) -> str:
        arguments = format_fields(self._arguments(call))
        return f" (called with {arguments})" if arguments else ""

    def _to_deviation(self, comparison: _Comparison) -> Deviation:
        if comparison.failure is None:
            mutated, correct = format_difference(comparison.mutated, comparison.correct)
        else:
            mutated, correct = format_result(comparison.mutated), comparison.failure
        return Deviation(self.rule, tuple(self._arguments(comparison.call)), mutated, correct)

    def _arguments(self, call: RuleCall) -> Iterator[tuple[str, str]]:
        """Yield the name and formatted value of each argument except ``self``."""
        signature = inspect.signature(self._correct_method)
        bound = signature.bind(call.rules, *call.args, **call.kwargs)
        (_, *arguments) = bound.arguments.items()
        for name, value in arguments:
            yield name, format_result(value).removeprefix(f"{name} ")  # not "node node w1"


def build_system(
    scenario: Scenario,
    parameters: Mapping[str, Any],
    mutant: Mutant | None,
    correct: type | None = None,
) -> tuple[System, RuleMonitor | None]:
    """Return a scenario's system, and a `RuleMonitor` if `mutant` overrides a rule, or else None.

    Without a mutant, the system uses the protocol class `correct`, or else the scenario's default. The system
    is wrapped by `seatrial.core.guard.guarded`, which turns exceptions in the model into failure states.

    Raises:
        WrongUsage: If the scenario's build function fails, or does not return a `System`.
    """
    is_rule = mutant is not None and mutant.rule in rules_of(mutant.protocol)
    monitor = RuleMonitor(mutant) if mutant is not None and is_rule else None
    protocol = monitor.protocol if monitor else mutant.protocol if mutant else correct
    try:
        system: object = scenario.build(parameters, protocol)
    except WrongUsage:
        raise
    except Exception as error:
        raise WrongUsage(f"{scenario.name} cannot be built: {describe_exception(error)}") from error
    if not isinstance(system, System):
        raise WrongUsage(f"build of {scenario.name} returned {system!r}; it must return a System")
    return guarded(system, mutant), monitor


def build_correct(scenario: Scenario, parameters: Mapping[str, Any], mutant: Mutant) -> System:
    """Return the system without the mutant's bug, with which its runs are compared."""
    return build_system(scenario, parameters, None, scenario.correct_rules(mutant.protocol))[0]
