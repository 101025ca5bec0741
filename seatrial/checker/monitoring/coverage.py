"""Record which rules of a protocol a search calls, and optionally how often.

A subclass of the protocol intercepts each rule with a descriptor. Unless calls are counted, the descriptor
removes itself on first use, so coverage does not slow the search.
"""

from collections.abc import Callable, Collection, Mapping
from typing import Any

from attrs import evolve

from seatrial.checker.monitoring.monitor import RuleCall, build_system
from seatrial.core.errors import WrongUsage
from seatrial.core.process import Event, Local, Outcome, ProcessId
from seatrial.core.rule import rules_of
from seatrial.core.scenario import Scenario
from seatrial.core.system import System

INITIAL_SAMPLES, SAMPLE_INTERVAL = 100, 1_000
"""The first 100 reactions are compared with the uninstrumented system, and then one in 1,000."""


class RuleCoverage:
    """Records which rules of the protocol class `correct` are called.

    Build the system with the instrumented subclass `protocol`. By default, only the first use of each rule is
    recorded. With `counts`, the distinct argument lists of each rule are counted. The number of calls would
    mean nothing, because engines memoize some calls and repeat others.
    """

    def __init__(self, correct: type, *, counts: bool = False) -> None:
        self.counts = counts
        self._calls: dict[str, set[object]] = {name: set() for name in rules_of(correct)}
        metadata = {name: getattr(correct, name) for name in ("__module__", "__doc__", "__qualname__")}
        self.protocol = type(correct.__name__, (correct,), metadata)
        for name in self._calls:
            setattr(self.protocol, name, _Lookup(self, name))

    def called(self) -> Mapping[str, int]:
        """Return the number of distinct calls per rule. Without `counts`, it is 0 or 1."""
        return {name: len(calls) for name, calls in self._calls.items()}

    def never_called(self) -> tuple[str, ...]:
        """Name the rules that were not called so far."""
        return tuple(name for name, count in self.called().items() if not count)

    def mark_called_except(self, uncalled: Collection[str]) -> None:
        """Mark every rule as called, except those named in `uncalled`.

        This merges the coverage of another operating-system process, given its result of `never_called`.
        """
        for name in self.never_called():
            if name not in uncalled:
                self._calls[name].add(name)

    def record_lookup(self, name: str, rule: Callable[..., Any]) -> Callable[..., Any]:
        """Record that the rule `name` is about to be called, and return the function to call in its place.

        With `counts`, that is a wrapper that records the arguments. Otherwise it is `rule` itself, and the
        rule is not intercepted again.
        """
        calls = self._calls[name]
        if not self.counts:
            calls.add(name)
            delattr(self.protocol, name)
            return rule

        def counted(*args: Any, **kwargs: Any) -> Any:
            calls.add(RuleCall(None, args, kwargs).key)
            return rule(*args, **kwargs)

        return counted


class _Lookup:
    """A descriptor that reports each access to a rule to `RuleCoverage.record_lookup`.

    It works for instance, class and static methods.
    """

    def __init__(self, coverage: RuleCoverage, name: str) -> None:
        self._coverage, self._name = coverage, name

    def __get__(self, instance: Any, owner: type) -> Callable[..., Any]:
        receiver = owner if instance is None else instance
        rule = getattr(super(self._coverage.protocol, receiver), self._name)
        return self._coverage.record_lookup(self._name, rule)


def build_with_coverage(
    scenario: Scenario, parameters: Mapping[str, Any], protocol: type, *, counts: bool = False
) -> tuple[System, RuleCoverage]:
    """Return a scenario's system, and the `RuleCoverage` that records its calls to the rules of `protocol`.

    A sample of the system's reactions is compared with the scenario's default system. A difference raises
    WrongUsage, since the search would then check the wrong protocol.
    """
    coverage = RuleCoverage(protocol, counts=counts)
    (system, _), (correct, _) = (
        build_system(scenario, parameters, None, cls) for cls in (coverage.protocol, None)
    )
    reactions = 0

    def react(process: ProcessId, local: Local, event: Event) -> Outcome | None:
        nonlocal reactions
        reactions += 1
        outcome = system.react(process, local, event)
        is_sampled = reactions <= INITIAL_SAMPLES or not reactions % SAMPLE_INTERVAL
        if is_sampled and correct.react(process, local, event) != outcome:
            raise WrongUsage(
                f"{process} does not follow the protocol {protocol.__name__} when it handles "
                f"{type(event).__name__}. Set the protocol of {scenario.name} to the class that its build "
                "function uses when given None."
            )
        return outcome

    return evolve(system, react=react), coverage
