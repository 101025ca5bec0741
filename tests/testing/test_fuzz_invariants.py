"""A `Fuzz` class's own invariants and properties, and its starting run."""

import re
import shlex
import subprocess
import sys
from ast import literal_eval
from functools import cached_property
from pathlib import Path

import pytest
from hypothesis import event, settings
from hypothesis.stateful import invariant, precondition

from seatrial import CheckFailed, Cluster, Fuzz, WrongUsage, check, replay
from seatrial.model.raft.rules import Raft

pytestmark = [pytest.mark.slow, pytest.mark.stages("examples")]

QUICK = settings(max_examples=2, stateful_step_count=10, derandomize=True, database=None)
LONGER = settings(QUICK, max_examples=100)


@pytest.fixture(autouse=True)
def _traces_go_to_a_temporary_directory(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)


def make_test(*bases, **members):
    defaults = {"scenario": "raft", "settings": QUICK, "never": ["entry-overwritten"]}
    return type("TestMine", (*bases, Fuzz), defaults | members)()


def statistics_of(*bases, **members):
    test = make_test(*bases, **members)
    test.test_keeps_its_properties()
    return test.fuzzed


def failure_of(*bases, **members):
    with pytest.raises(CheckFailed) as failed:
        statistics_of(*bases, **{"settings": LONGER, **members})
    return failed.value


class FirstTerm:
    limit = 1

    @invariant()
    def stays_in_the_first_term(self):
        for server in self.cluster.servers:
            self.assert_low(server.term)

    def assert_low(self, term):
        assert term <= self.limit


def nobody_leads(cluster):
    return not cluster.leaders


def terms_stay(before, after):
    assert [server.term for server in before.servers] == [server.term for server in after.servers]


# A planted bug


class AppendsTwice(Raft):
    """A leader appends a client's request twice. All servers still agree on the log."""

    def log_after_request(self, log, entry):
        return (*log, entry, entry)


class AtMostOnce:
    @invariant()
    def a_request_is_committed_at_most_once(self):
        for server in self.cluster.servers:
            assert len(set(server.committed)) == len(server.committed)


TWO_ENTRIES = {"entries": 2, "requests": 1, "batch": 2}


def test_an_invariant_alone_finds_a_planted_bug():
    assert statistics_of(AtMostOnce, parameters=TWO_ENTRIES)["own properties"]
    assert "entry-committed" in statistics_of(mutant=AppendsTwice, parameters=TWO_ENTRIES)["reached"]
    failure = failure_of(AtMostOnce, mutant=AppendsTwice, parameters=TWO_ENTRIES)
    assert "a-request-is-committed-at-most-once" == failure.trace.property
    assert 7 == len(failure.trace.actions)  # three to elect, a request, and three to replicate


@pytest.mark.stages("states")
def test_no_built_in_property_fails_on_the_planted_bug():
    report = check("raft", mutant=AppendsTwice, never=["entry-overwritten"], **TWO_ENTRIES)
    assert "holds" == report.verdict


# Invariants and properties


@pytest.mark.quick
def test_an_inherited_invariant_is_shrunk_explained_and_replayed():
    failure = failure_of(type("Base", (FirstTerm,), {}), parameters={"in_flight": None})
    assert ["time-out", "time-out"] == [action["kind"] for action in failure.trace.actions]
    assert "assert 2 <= 1" in str(failure.__cause__)
    assert "failed: assert term <= self.limit" == replay(failure.trace).finding
    assert "define the property or its class at the top level" in failure.__notes__[-1]


@pytest.mark.parametrize(("function", "steps"), [(nobody_leads, 3), (terms_stay, 1)])
def test_a_listed_function_is_checked_and_its_file_replays(function, steps):
    failure = failure_of(properties=[function])
    (file,) = Path("seatrial-traces").iterdir()
    assert steps == replay(file).seen_after == len(failure.trace.actions)


def test_a_mixin_that_is_listed_after_fuzz_counts():
    mixin = type("Mixin", (), {"properties": [only_n2_leads], "start_from": elected})
    with pytest.raises(CheckFailed, match="only-n2-leads") as failed:
        type(
            "TestMine", (Fuzz, mixin), {"scenario": "raft", "settings": LONGER}
        )().test_keeps_its_properties()
    assert 4 == failed.value.trace.parameters["servers"]


def test_an_invariant_reads_attributes_of_the_instance():
    test = make_test(FirstTerm, cluster="something else", parameters={"terms": 2})
    test.limit = 2
    test.test_keeps_its_properties()
    assert (["stays-in-the-first-term"], "something else") == (test.fuzzed["own properties"], test.cluster)


class WithLimit(Fuzz):
    __test__ = False
    scenario = "raft-election"
    settings = QUICK

    @invariant()
    def terms_are_low(self):
        assert all(server.term <= self.limit for server in self.cluster.servers)


def test_no_command_is_given_if_only_the_test_can_repeat_a_failure():
    test = WithLimit()
    test.limit = -1
    with pytest.raises(CheckFailed, match="depends on attributes that the test sets") as failed:
        test.test_keeps_its_properties()
    assert "seatrial replay" not in failed.value.__notes__[-1]


def test_a_cached_property_is_not_carried_to_another_state():
    class Cached:
        @cached_property
        def leaders(self):
            return self.cluster.leaders

        @invariant()
        def no_leader(self):
            assert not self.leaders

    assert 3 == len(failure_of(Cached).trace.actions)


def test_pytest_fail_keeps_the_trace():
    def no_leader(self):
        if self.cluster.leader:
            pytest.fail("somebody leads")

    assert "somebody leads" == failure_of(no_leader=invariant()(no_leader)).trace.finding


@pytest.mark.parametrize("order", [1, -1])
def test_a_precondition_selects_the_states(order):
    def leader_has_voted(self):
        assert self.cluster.leader.vote == self.cluster.leader.name

    for decorator in [invariant(), precondition(lambda self: self.cluster.leader)][::order]:
        leader_has_voted = decorator(leader_has_voted)
    assert ["leader-has-voted"] == statistics_of(leader_has_voted=leader_has_voted)["own properties"]


@pytest.mark.stages("examples", "vacuity")
@pytest.mark.quick
def test_an_invariant_that_is_never_evaluated_is_vacuous():
    class Never:
        @precondition(lambda self: len(self.cluster.servers) > 3)
        @invariant()
        def in_large_groups(self):
            raise AssertionError

    assert "vacuous: no run evaluated in-large-groups" in str(failure_of(Never, settings=QUICK))
    assert "own properties" not in statistics_of(Never, never=["in_large_groups", "entry-overwritten"])


@pytest.mark.stages("examples", "vacuity")
def test_the_remedy_for_a_vacuous_test_is_complete():
    """It lists everything that is missing, and keeps what the class already excuses."""
    members = {"parameters": {"servers": 2, "terms": 1, "down": 1}, "settings": QUICK}
    failure = failure_of(never=["entry-overwritten"], **members)
    never = literal_eval(str(failure).partition("set never = ")[2])
    assert "entry-overwritten" == never[0]
    assert len(never) > 2
    assert statistics_of(never=never, **members)["runs"]


def counts(self):
    self.seen = len(self.cluster.servers)


def records(self):
    event(self.cluster.quorum)


def reads_a_typo(self):
    assert self.clutser


def holds(self):
    assert self.cluster.servers


@pytest.mark.parametrize(
    ("members", "message"),
    [
        ({"mine": invariant()(counts)}, "cannot keep a history"),
        ({"mine": invariant()(records)}, r"use print\(\) instead"),
        ({"mine": invariant()(reads_a_typo)}, "self.clutser is not set"),
        ({"mine": invariant()(terms_stay)}, "takes only self"),
        (
            {"mine": precondition(lambda self: self.cluster.leader.term)(invariant()(holds))},
            "precondition raised",
        ),
        ({"mine": invariant()(holds), "cluster": property(id)}, "would hide the state"),
        ({"properties": [nobody_leads, 3]}, "3 is not a property"),
        ({"start_from": lambda: None}, "start_from returned None"),
        ({"start_from": "stroy"}, "start_from is 'stroy'"),
        ({"start_from": "missing.json"}, "missing.json cannot be read"),
        ({"start_from": lambda: Cluster("lease-lock")}, "that is a run of"),
    ],
)
def test_misuse_is_one_clear_error(members, message):
    with pytest.raises(WrongUsage, match=message):
        statistics_of(**members)


# Starting runs


def elected():
    cluster = Cluster("raft", servers=4)
    cluster.elect("n2")
    return cluster


def saved():
    elected().save("elected.json")
    return "elected.json"


def only_n2_leads(cluster):
    return all(server.name == "n2" for server in cluster.leaders)


@pytest.mark.parametrize("start", [elected, lambda self: elected().trace, staticmethod(saved)])
def test_every_run_continues_the_starting_run(start):
    trace = failure_of(start_from=start, properties=[only_n2_leads]).trace
    prefix = elected().trace.actions
    assert (prefix, 4) == (trace.actions[: len(prefix)], trace.parameters["servers"])
    assert len(prefix) + 5 == replay(f"seatrial-traces/{trace.id}.json").seen_after  # a time-out, two votes


def test_reaches_counts_only_what_happens_from_the_start():
    assert statistics_of(start_from=elected(), reaches=["entry-committed"])["steps"]
    failure = failure_of(
        start_from=elected(), reaches=["leader-replaced"], parameters={"terms": 1}, settings=QUICK
    )
    assert "no run reached leader-replaced after the starting run" in str(failure)


def test_a_violation_in_the_starting_run_is_not_left_to_chance():
    no_steps = {"deliver": 0, "time-out": 0}
    failure = failure_of(start_from=elected, properties=[nobody_leads], weights=no_steps, settings=QUICK)
    assert "nobody-leads" == failure.trace.property


def test_a_violation_before_the_starting_run_has_no_steps():
    failure = failure_of(start_from=elected, properties=[lambda cluster: cluster["n2"].term > 0])
    assert not failure.trace.actions


@pytest.mark.parametrize("value", [3, lambda self, index: index, "n1"])
def test_start_from_is_a_run_unless_the_test_uses_it(value):
    with pytest.raises(WrongUsage, match="start_from"):
        statistics_of(start_from=value)
    assert statistics_of(start_from=value, test_more=lambda self: self.start_from)["runs"]


# Under pytest


USERS_TESTS = """
import pytest
from hypothesis.stateful import invariant
from seatrial import Fuzz

class TestPlain(Fuzz):
    scenario, limit = "raft", 1

    @invariant()
    def first_term(self):
        for server in self.cluster.servers:
            assert server.term <= self.limit

class TestWithFixture(TestPlain):
    @pytest.fixture(autouse=True)
    def lower(self):
        self.limit = 0
"""


@pytest.mark.parametrize("is_package", [False, True])
def test_the_printed_command_replays(is_package, tmp_path):
    (tmp_path / "my_tests").mkdir()
    (tmp_path / "my_tests" / "test_mine.py").write_text(USERS_TESTS)
    if is_package:
        (tmp_path / "my_tests" / "__init__.py").touch()

    def run_module(*words):
        return subprocess.run(
            [sys.executable, "-m", *words],
            encoding="utf-8",
            capture_output=True,
            check=False,
        )

    out = run_module("pytest", "my_tests").stdout
    assert re.search(r"^E +assert 2 <= 1\nE +\+ +where 2 = <n\d: ", out, re.MULTILINE), out
    assert not re.search("hypothesis[/_]|checker/|Falsifying", out), out
    assert "depends on attributes that the test sets" in out
    (printed,) = set(re.findall("To replay it: (.*)", out))
    assert printed.endswith("--import my_tests/test_mine.py")
    replayed = run_module(*shlex.split(printed))
    assert (12, True) == (replayed.returncode, "assert server.term <= self.limit" in replayed.stdout)
