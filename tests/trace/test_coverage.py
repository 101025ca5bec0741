"""Rule coverage is the same in every engine and does not affect the search."""

from collections.abc import Callable
from typing import Any

import pytest
from attrs import evolve
from console import CliResult

from seatrial.checker.check import check
from seatrial.checker.search.engines import COMPILED, REFERENCE, Engine
from seatrial.core import Action, ActionKind, Outcome, ProcessId, Scenario, Shape, System, always, rule
from seatrial.core.errors import WrongUsage
from seatrial.model.raft.rules import Raft

pytestmark = pytest.mark.slow

Run = Callable[..., CliResult]

ELECTION = {"requests": 0, "entries": 0, "terms": 1}


def call_counts(engine: str = COMPILED, **parameters: int) -> dict[str, int]:
    """Return the number of distinct argument tuples for each Raft rule during an election."""
    report = check("raft", ELECTION | parameters, engine=Engine(engine), coverage=True)
    assert report.case.coverage is not None
    return dict(report.case.coverage.called())


class Equivalent(Raft):
    """A mutant that behaves like the correct protocol."""

    def vote_is_free(self, voted_for: Any, candidate: Any) -> bool:
        return super().vote_is_free(voted_for, candidate)


def test_counts_agree_between_engines_and_with_mutant_statistics() -> None:
    counts = call_counts()
    assert counts == call_counts(REFERENCE)
    statistics = check("raft", ELECTION, mutant=Equivalent).rule_calls
    assert statistics is not None
    assert 3 == statistics.calls == counts["vote_is_free"]
    assert 1 == counts["vote_quorum"], "the rule takes no arguments"


def test_uncalled_rules() -> None:
    """Crash rules are called only if crashes are enabled, with or without call counting."""
    for parameters in ({}, {"crashes": 1}):
        report = check("raft", ELECTION | parameters)
        assert report.case.coverage is not None
        uncalled = report.case.coverage.never_called()
        assert uncalled == tuple(name for name, count in call_counts(**parameters).items() if not count)
        assert bool(parameters) is not ({"persisted_state", "after_restart"} <= {*uncalled})


ME = ProcessId("me")


class Counting:
    """A protocol with instance, class and static methods as rules."""

    limit = 3

    @rule(cites="")
    def may_count(self, count: int) -> bool:
        """Count up to the maximum."""
        return count < self.maximum()

    @rule(cites="")
    @classmethod
    def maximum(cls) -> int:
        """The maximum is a class attribute."""
        return cls.limit

    @rule(cites="")
    @staticmethod
    def after(count: int) -> int:
        """Count in steps of one."""
        return count + 1

    @rule(cites="")
    def unused(self) -> None:
        """This rule is never called."""


class HigherLimit(Counting):
    limit = 4


def build(default: type[Counting]) -> Callable[..., System]:
    """Return a builder for a counter system that uses `default` if it is given no protocol."""

    def build_system(_: object, protocol: type[Counting] | None) -> System:
        rules = protocol or default

        def react(_: ProcessId, count: int, __: object) -> Outcome | None:
            return Outcome(rules.after(count)) if rules().may_count(count) else None

        kind = ActionKind("count", "increment", (Action("count", ((ME, "count"),), description="increment"),))
        return System((ME,), (0,), react, (kind,))

    return build_system


@always(Shape.ONE, int, cites="")
def small(count: int) -> str | None:
    """The count stays small."""
    return None if count < 9 else "the count is too large"


COUNTER = Scenario("counter", "A single counter.", (), build(Counting), (small,), protocol=Counting)


@pytest.mark.parametrize("coverage", [False, True])
def test_static_and_class_methods_are_covered(*, coverage: bool) -> None:
    report = check(COUNTER, coverage=coverage)
    assert ("holds", 4) == (report.verdict, report.result.states)
    assert report.case.coverage is not None
    assert ("unused",) == report.case.coverage.never_called()
    expected = {"may_count": 4, "maximum": 1, "after": 3, "unused": 0}
    assert not coverage or expected == report.case.coverage.called()


def test_build_must_default_to_the_declared_protocol() -> None:
    with pytest.raises(WrongUsage, match="me does not follow the protocol Counting when it handles str"):
        check(evolve(COUNTER, build=build(HigherLimit)))


@pytest.mark.stages("states")
def test_report_lists_uncalled_rules(run: Run) -> None:
    """The report names uncalled rules if there are few; `--coverage` always names them."""
    few = " ".join(run("check", "raft", "--terms", 1, "--verbose").out.split())
    assert "rules never called: " in few
    many = " ".join(run("check", "kubernetes-tainted-node", "--verbose").out.split())
    assert "rules never called: 30 of 45 (--coverage names them) holds: " in many
    full = run("check", "kubernetes-tainted-node", "--coverage")
    output = " ".join(full.out.split())
    assert "rules called (distinct argument sets): write_quorum " in output
    assert "rules never called: can_win_election, fsyncs_before_ack, " in output
    report = run("check", "kubernetes-tainted-node", "--coverage", "--format", "json").json
    assert 30 == len(report["rules_never_called"]) == list(report["rules_called"].values()).count(0)


@pytest.mark.parametrize("arguments", [("ongaro",), ("raft", "--mutant", "vote-twice")])
def test_coverage_requires_an_unmutated_protocol(run: Run, arguments: tuple[str, ...]) -> None:
    result = run("check", *arguments, "--coverage")
    assert 2 == result.code
    assert "has no rules or is checked with a mutant; remove --coverage" in result.err
