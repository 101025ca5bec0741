"""Monitoring a mutated rule: deviations, impurity, invalid return values and unknown destinations."""

import gc
from collections.abc import Callable, Iterable, Iterator
from pathlib import Path
from typing import Any

import pytest
from attrs import Factory, evolve, frozen
from console import CliResult, assert_usage_error
from hypothesis import settings
from toys import ANNA, Holder, Token, passing

from seatrial.checker.monitoring.deviation import Deviation, format_result
from seatrial.checker.monitoring.monitor import RuleMonitor
from seatrial.checker.search.reference import search
from seatrial.core.errors import WrongUsage
from seatrial.core.guard import guarded
from seatrial.core.process import Event, Message, Outcome, ProcessId
from seatrial.core.rule import mutant_of, rule
from seatrial.scenarios.raft.scenarios import RAFT
from seatrial.testing.fuzz import Fuzz

pytestmark = pytest.mark.slow

Run = Callable[..., CliResult]
WriteMutant = Callable[..., str]


@frozen
class Record:
    """A record without a custom `__str__`."""

    number: int = 0
    name: str | None = None


@frozen
class Protocol:
    """A protocol whose rules cover many argument and return types."""

    limit: int = 3

    @rule(cites="")
    def fits(self, number: int, *, strict: bool = False) -> bool:
        """A number fits if it does not exceed the limit."""
        return number < self.limit if strict else number <= self.limit

    @rule(cites="")
    def total(self, numbers: Iterable[int]) -> int:
        """Sum all numbers."""
        return sum(numbers)

    @rule(cites="")
    def even(self, numbers: Iterable[int]) -> Iterator[int]:
        """Yield the even numbers in order."""
        return (number for number in numbers if number % 2 == 0)

    @rule(cites="")
    def identity(self, record: Record) -> Record:
        """Return the record unchanged."""
        return record

    @rule(cites="")
    def share(self, number: int) -> int:
        """Divide 12 into equal shares."""
        return 12 // number

    @rule(cites="")
    def thing(self) -> object:
        """Create an object."""
        return Thing()

    @rule(cites="")
    def within(self, limit: int) -> "Protocol":
        """Return the same protocol with another limit."""
        return evolve(self, limit=limit)


class FitsAll(Protocol):
    def fits(self, number: int, *, strict: bool = False) -> bool:
        return True


class CountsFirst(Protocol):
    def total(self, numbers: Iterable[int]) -> int:
        return next(iter(numbers), 0)


class Odd(Protocol):
    def even(self, numbers: Iterable[int]) -> Iterator[int]:
        return (number for number in numbers if number % 2)


class Renames(Protocol):
    def identity(self, record: Record) -> Record:
        return evolve(record, name="other")


@frozen(eq=False)
class FitsAtFirst(Protocol):
    """Returns True for the first call only, which the monitor evaluates twice."""

    calls: list[int] = Factory(list)

    def fits(self, number: int, *, strict: bool = False) -> bool:
        self.calls.append(number)
        return len(self.calls) <= 2


class Thing:
    """Compares by identity."""


class MakesThings(Protocol):
    def thing(self) -> Thing:
        return Thing()


class ReturnsString(Protocol):
    def share(self, number: int) -> Any:
        return "all"


class IgnoresDivisor(Protocol):
    def share(self, number: int) -> int:
        return 12


def monitored(mutant: type) -> tuple[RuleMonitor, Any]:
    """Return a monitor for the mutant, and the instrumented protocol."""
    monitor = RuleMonitor(mutant_of(mutant, name="mutant"))
    return monitor, monitor.protocol()


def test_deviations_are_recorded_with_named_arguments() -> None:
    monitor, rules = monitored(FitsAll)
    assert rules.fits(4)
    assert rules.fits(3)
    assert rules.fits(3, strict=True)
    assert monitor.take_deviations() == (
        Deviation("fits", (("number", "4"),), "True", "False"),
        Deviation("fits", (("number", "3"), ("strict", "True")), "True", "False"),
    )
    assert monitor.take_deviations() == ()


def test_repeated_call_is_recorded_once() -> None:
    monitor, rules = monitored(FitsAll)
    assert rules.fits(4)
    assert rules.fits(number=4)
    assert len(monitor.take_deviations()) == 1


def test_iterators_are_rejected() -> None:
    """An iterator cannot be passed to both rules, and two iterators cannot be compared."""
    monitor, rules = monitored(CountsFirst)
    assert rules.total((1, 2, 3)) == 1
    assert monitor.take_deviations() == (Deviation("total", (("numbers", "[1, 2, 3]"),), "1", "6"),)
    with pytest.raises(
        WrongUsage, match=r"^total of the mutant mutant was called with an iterator, .*; use a collection"
    ):
        rules.total(iter([1, 2, 3]))
    _, rules = monitored(Odd)
    with pytest.raises(
        WrongUsage, match=r"returned an iterator \(called with numbers \[1, 2\]\); use a collection"
    ):
        rules.even([1, 2])


def test_repeated_call_is_reevaluated() -> None:
    """An impure rule is detected as soon as a repeated call returns a different result."""
    monitor, rules = monitored(FitsAtFirst)
    assert rules.fits(4)
    with pytest.raises(
        WrongUsage, match=r"returned True and then False for the same arguments \(called with number 4"
    ):
        rules.fits(4)
    assert monitor.rule_calls().calls == 1


def test_results_without_equality_do_not_count_as_impure() -> None:
    monitor, rules = monitored(MakesThings)
    assert isinstance(rules.thing(), Thing)
    assert isinstance(rules.thing(), Thing)
    monitor.check_determinism()


def test_return_type_is_checked_when_the_correct_rule_raises() -> None:
    _, rules = monitored(ReturnsString)
    with pytest.raises(WrongUsage, match=r"share of the mutant mutant returned 'all' \(expected int\)"):
        rules.share(0)


def test_exception_is_attributed_to_an_impure_rule() -> None:
    """After an exception, impurity is reported if present; otherwise the exception propagates."""

    def fails_under(mutant: type) -> None:
        monitor, rules = monitored(mutant)
        with monitor.checking_determinism():
            rules.fits(4)
            raise KeyError

    with pytest.raises(WrongUsage, match="returned True and then False"):
        fails_under(FitsAtFirst)
    with pytest.raises(KeyError):
        fails_under(FitsAll)


def test_record_results_show_only_differing_fields() -> None:
    monitor, rules = monitored(Renames)
    rules.identity(Record(7, "mine"))
    assert monitor.take_deviations() == (
        Deviation("identity", (("record", "number 7, name mine"),), "name other", "name mine"),
    )


def test_exception_in_the_correct_rule_is_a_deviation() -> None:
    """The correct rule may be undefined in states that only the mutant reaches."""
    monitor, rules = monitored(IgnoresDivisor)
    assert rules.share(0) == 12
    assert monitor.take_deviations() == (
        Deviation("share", (("number", "0"),), "12", "none: it fails (ZeroDivisionError)"),
    )


def test_protocol_copies_share_the_monitor() -> None:
    monitor, rules = monitored(FitsAll)
    assert rules.within(0).fits(1)
    assert monitor.take_deviations() == (Deviation("fits", (("number", "1"),), "True", "False"),)
    assert isinstance(rules, FitsAll)


@pytest.mark.parametrize(
    ("value", "expected"),
    [
        (True, "True"),
        (None, "None"),
        (frozenset({2, 1}), "{1, 2}"),
        (Record(), "number 0, name None"),
        ("", "nothing"),
        (
            "word " * 40,
            "word word word word word word word word word word word word word word word word word …",
        ),
    ],
)
def test_value_formatting(value: object, expected: str) -> None:
    assert expected == format_result(value)


# User-defined mutants on the command line

SMALL = ("--crashes", 1, "--requests", 1, "--terms", 1)
PURITY_HINT = "; a rule must be a function of its arguments alone, because engines memoize it\n"


@pytest.mark.parametrize(
    "command_line", ["check", "check --engine reference", "check --workers 2", "simulate --runs 10"]
)
def test_every_engine_rejects_an_impure_rule(run: Run, write_mutant: WriteMutant, command_line: str) -> None:
    name, (command, *options) = (
        write_mutant("def vote_quorum(self): return next(numbers)"),
        command_line.split(),
    )
    message = f"vote_quorum of the mutant {name} returned 1 and then 2 for the same arguments;"
    assert_usage_error(run(command, "raft", "--mutant", name, *SMALL, *options), message, PURITY_HINT)


@pytest.mark.parametrize(
    ("method", "message"),
    [
        (
            "def vote_is_free(self, voted_for, candidate): return next(numbers) > 9",
            "returned False and then True for the same arguments (called with voted_for ",
        ),
        (
            "def persisted_state(self, durable): return evolve(durable, current_term=random.getrandbits(9))",
            "for the same arguments (called with durable current_term",
        ),
        (
            "def campaign_term(self, current_term, calls=[]): calls.append(1); return len(calls)",
            "returned 1 and then 2 for the same arguments (called with current_term 0);",
        ),
        (
            "def ignores(self, payload, role, leader, current_term): return next(numbers) > 400",
            "returned False and then True",
        ),
        (
            "def persisted_state(self, durable): durable.__setstate__({'current_term': 0}); return durable",
            "changed its arguments, Durable(current_term=1, ",
        ),
    ],
    ids=["late", "random", "stateful", "after the search", "mutates its arguments"],
)
def test_every_kind_of_impurity_is_rejected(
    run: Run, write_mutant: WriteMutant, method: str, message: str
) -> None:
    assert_usage_error(run("check", "raft", "--mutant", write_mutant(method), *SMALL), message, PURITY_HINT)


def test_unreproducible_violation_is_rejected(run: Run, write_mutant: WriteMutant) -> None:
    """The mutant behaves differently each time the system is built."""
    name = write_mutant(
        "def vote_is_free(self, voted_for, candidate):\n"
        "        if 'wrong' not in self.__dict__:\n"
        "            self.__dict__['wrong'] = next(numbers) == 1\n"
        "        return self.wrong or super().vote_is_free(voted_for, candidate)"
    )
    result = run("check", "raft", "--mutant", name, "--in-flight", "none", "--terms", 1, "--entries", 0)
    assert_usage_error(
        result, f"{name} violated one-vote-per-term during the search, but not on replay", PURITY_HINT
    )


@pytest.mark.parametrize(
    ("method", "message"),
    [
        ("vote_is_free(self, voted_for, candidate): return 'maybe'", "returned 'maybe' (expected bool)"),
        ("vote_is_free(self, voted_for, candidate): pass", "returned None (expected bool)"),
        ("vote_quorum(self): return True", "returned True (expected int)"),
        ("last_entry_id(self, log): return (0, 0, 0)", "returned (0, 0, 0) (expected tuple[int, int])"),
        (
            "vote_request_targets(self, candidate): return list(self.servers)",
            "returned ['n1', 'n2', 'n3'] (expected tuple[ServerId, ...]) (called with candidate",
        ),
        ("vote_request_targets(self, candidate): return (1, 2)", "(1, 2) (expected tuple[ServerId, ...])"),
        ("self_vote(self, candidate): return 7", "returned 7 (expected ServerId | None)"),
        ("role_after_term_update(self, role): return 'follower'", "returned 'follower' (expected Role)"),
        (
            "persisted_state(self, durable): return evolve(durable, current_term=None)",
            "returned a Durable with current_term None (expected int)",
        ),
        ("vote_quorum(self): raise SystemExit(0)", "raised SystemExit; remove the call to exit"),
    ],
)
def test_wrong_return_type_is_rejected(
    run: Run, write_mutant: WriteMutant, method: str, message: str
) -> None:
    """The one-line error names the rule and the expected type."""
    name = write_mutant(f"def {method}")
    result = run("check", "raft", "--terms", 2, "--mutant", name, "--crashes", 1)
    assert_usage_error(result, method.partition("(")[0], message)


def test_kubernetes_rules_are_monitored(run: Run, write_mutant: WriteMutant) -> None:
    """Kubernetes rules get the same checks, including those called with keyword arguments."""
    name = write_mutant("def may_evict(self, not_ready, nodes): return 'always'", "Kubernetes")
    result = run("check", "kubernetes-all-silent", "--mutant", name)
    assert_usage_error(
        result, f"may_evict of the mutant {name} returned 'always' (expected bool) (called with not_ready"
    )
    name = write_mutant(
        "def may_restore(self, *, apiserver_runs): return next(numbers) % 2 == 0", "Kubernetes"
    )
    assert_usage_error(
        run("check", "kubernetes-restore", "--mutant", name), "(called with apiserver_runs ", PURITY_HINT
    )


@pytest.mark.parametrize(
    "method",
    ["vote_quorum = staticmethod(lambda: 1)", "vote_quorum = classmethod(lambda cls: 1)"],
)
def test_mutated_rule_may_be_a_static_or_class_method(
    run: Run, write_mutant: WriteMutant, method: str
) -> None:
    result = run("check", "raft-election", "--engine", "reference", "--mutant", write_mutant(method))
    assert (result.code, result.err) == (12, "")


def test_async_rule_is_rejected(
    run: Run, write_mutant: WriteMutant, recwarn: pytest.WarningsRecorder
) -> None:
    """It is rejected before being called, so there is no "never awaited" warning."""
    result = run(
        "check", "raft", "--mutant", write_mutant("async def vote_is_free(self, voted_for, candidate): pass")
    )
    assert_usage_error(result, "vote_is_free is a coroutine and would never be awaited; remove async")
    gc.collect()
    assert not [warning for warning in recwarn if warning.category is not ResourceWarning]


def test_missing_module_error_names_the_search_directory(run: Run) -> None:
    result = run("check", "raft-election", "--mutant", "nowhere_to_be_found:Mine")
    assert_usage_error(result, "No module named 'nowhere_to_be_found'; put it in ", "PYTHONPATH")


def test_zoo_suggests_check_for_a_user_defined_mutant(run: Run) -> None:
    assert_usage_error(run("zoo", "own_module:Mine"), "seatrial check SCENARIO --mutant own_module:Mine")


# Messages to unknown processes

SENDS_TO_N4 = "def vote_request_targets(self, candidate): return 'n1', 'n2', 'n3', 'n4'"
UNKNOWN_N4 = "to n4, an unknown process; use one of n1, n2, n3, "


@pytest.mark.parametrize("command_line", ["check", "check --engine reference", "simulate --runs 50"])
def test_unknown_destination_in_every_engine(run: Run, write_mutant: WriteMutant, command_line: str) -> None:
    """The error names the rule, the mutant and the destination."""
    name, (command, *options) = write_mutant(SENDS_TO_N4), command_line.split()
    result = run(command, "raft", "--mutant", name, *options)
    assert_usage_error(result, f"with vote_request_targets of the mutant {name}, ", UNKNOWN_N4)


def test_unknown_destination_in_kubernetes(run: Run, write_mutant: WriteMutant) -> None:
    name = write_mutant("def select_backend(self, pool, last): return 'apiserver-cp77'", "Kubernetes")
    result = run("check", "kubernetes-balancer", "--mutant", name)
    assert_usage_error(result, "to apiserver-cp77, an unknown process; use one of etcd, apiserver-cp1,")


def test_unknown_destination_when_fuzzing(write_mutant: WriteMutant, tmp_path: Path) -> None:

    class Fuzzed(Fuzz):
        scenario, mutant, traces = RAFT, write_mutant(SENDS_TO_N4), tmp_path
        settings = settings(max_examples=20, stateful_step_count=20, derandomize=True, database=None)

    with pytest.raises(WrongUsage, match="to n4, an unknown process"):
        Fuzzed().test_keeps_its_properties()


def test_unknown_destination_when_replaying_an_edited_mutant(run: Run, write_mutant: WriteMutant) -> None:
    name = write_mutant("def vote_is_free(self, voted_for, candidate): return True")
    assert run("check", "raft", "--mutant", name, "--in-flight", 3, "-o", "trace.json").code == 12
    write_mutant(SENDS_TO_N4)
    result = run("replay", "trace.json", "--import", "own_module")
    assert_usage_error(result, "vote_request_targets of the mutant", UNKNOWN_N4)


def test_unknown_destination_without_a_mutant() -> None:
    """The error names no mutant. An address that no action delivers to is allowed: it may denote a group."""

    def react(process: ProcessId, local: Holder, event: Event) -> Outcome:
        return Outcome(local, (Message(process, ProcessId("Carl"), Token()),))

    misaddressed = evolve(passing(), react=react)
    with pytest.raises(WrongUsage, match=f"^{ANNA} sends the token to Carl, an unknown process"):
        search(guarded(misaddressed), ())
    without_delivery = evolve(
        misaddressed, kinds=tuple(kind for kind in misaddressed.kinds if kind.for_message is None)
    )
    assert search(guarded(without_delivery), ()).states == 4, "each of the two processes has or has not sent"
