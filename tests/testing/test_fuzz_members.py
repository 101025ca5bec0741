"""`Fuzz` refuses members that look like properties, and never loses a counterexample."""

from functools import partial
from unittest.mock import Mock

import pytest
from attrs import evolve
from hypothesis import settings
from hypothesis.stateful import RuleBasedStateMachine, initialize, invariant, precondition, rule
from toys import in_flight, never_back, one_token, passing

from seatrial import CheckFailed, Fuzz, WrongUsage, linearizable
from seatrial.core import Scenario, Shape, always
from seatrial.examples.lease_lock import lease_lock, no_stale_write
from seatrial.model.raft.state import Server
from seatrial.registry.catalogue import find_scenario
from seatrial.scenarios.raft.scenarios import RAFT

pytestmark = [pytest.mark.slow, pytest.mark.stages("examples")]

QUICK = settings(max_examples=2, stateful_step_count=10, derandomize=True, database=None)
TOKEN = Scenario("token", "Two pass a token.", (), lambda *_: passing(), (one_token, in_flight))
COPIED = evolve(TOKEN, name="copied", build=lambda *_: passing(keeps=True))


def false(_):
    return False


def asserts(self):
    assert self is None


def make_test(*bases, **members):
    return type("TestMine", (*bases, Fuzz), {"scenario": TOKEN, "settings": QUICK, **members})()


@pytest.mark.parametrize(
    ("name", "value"),
    [
        ("test_never_true", invariant()(false)),
        ("_step", rule()(false)),
        ("begin", initialize()(false)),
        ("guarded", precondition(false)(false)),
        ("static", staticmethod(invariant()(false))),
        ("bound", classmethod(invariant()(false))),
        ("computed", property(invariant()(false))),
        ("properties", false),
        ("properties", ["no-such-property"]),
        ("INVARIANTS", (partial(false, 1),)),
        ("invariant", staticmethod(false)),
        ("always", false),
        ("check_invariants", false),
        ("extra_properties", [false]),
        ("propertys", [false]),
        ("raft_properties", [false]),
        ("properties", iter([false])),
        ("Invariants", type("Invariants", (), {})),
        ("violates", "no-such-property"),
        ("teardown", asserts),
        ("anything", asserts),
        ("anything", linearizable(dict)),
        ("anything", never_back),
        ("anything", [("mine", never_back)]),
        ("anything", find_scenario("raft-progress").liveness),
    ],
)
def test_unchecked_property_is_refused(name, value):
    """It is found in the class, a mixin, a base class and the instance."""
    instance = make_test()
    vars(instance)[name] = value
    own = make_test(**{name: value})
    inherited = type("TestMine", (type(own),), {})()
    for test in (own, inherited, make_test(type("Mixin", (), {name: value})), instance):
        with pytest.raises(WrongUsage, match=rf"would ignore {name}\b.* in TestMine; make each check a"):
            test.test_keeps_its_properties()


@pytest.mark.parametrize(
    "value",
    [[false], (false,), {"mine": false}, {"mine": false}.values(), property(lambda self: [false])],
)
def test_listed_properties_are_checked_even_if_a_test_uses_them(value, tmp_path):
    members = {"properties": value, "test_more": lambda self: self.properties, "traces": tmp_path}
    with pytest.raises(CheckFailed, match="false returned False"):
        make_test(**members).test_keeps_its_properties()


def test_an_invariant_on_the_instance_is_refused():
    test = make_test()
    test.never_true = invariant()(false)
    with pytest.raises(WrongUsage, match=r"would ignore never_true \(@invariant\)"):
        test.test_keeps_its_properties()


def test_a_method_that_nothing_runs_is_no_user():
    test = make_test(check_invariants=false, teardown=lambda self: self.check_invariants())
    with pytest.raises(WrongUsage, match="would ignore check_invariants"):
        test.test_keeps_its_properties()


def test_state_machine_as_a_base_is_refused_when_defined():
    """Pytest would not collect the class, because it has a constructor."""
    for bases in ((Fuzz, RuleBasedStateMachine), (RuleBasedStateMachine, Fuzz)):
        with pytest.raises(WrongUsage, match="TestMine is also a RuleBasedStateMachine"):
            type("TestMine", bases, {})


@pytest.mark.parametrize(
    "members",
    [
        {"timeout": 5, "helper": false, "NOTES": ["a"], "client": Mock(), "other": COPIED},
        {"properties": [], "invariants": None, "props": {"owner": "storage team"}},
        {"properties": TOKEN.properties, "property": "one-token"},
        {"test_properties_are_documented": false, "describe_properties": false},
        {"properties": pytest.fixture(false), "test_other": lambda self, properties: None},
        {"check_invariants": false, "test_more": lambda self: self.check_invariants()},
        {"helper": asserts, "middle": lambda self: self.helper(), "setup_method": lambda self: self.middle()},
        {"checks": ["disk"], "test_more": lambda self: self.checks, "safety": "see the README"},
        {
            "properties": ["one-token"],
            "cluster": ["a", "b"],
            "start_from": pytest.fixture(false),
            "test_other": lambda self, start_from: None,
        },
        {"properties": ["disk", "http://localhost:80"], "test_more": lambda self: self.properties},
        {"scenario": lease_lock, "properties": [no_stale_write]},
    ],
)
def test_helpers_and_the_scenarios_own_properties_are_accepted(members):
    test = make_test(**members)
    test.test_keeps_its_properties()
    assert test.fuzzed["runs"]


def test_a_built_in_scenario_can_be_given_a_property(tmp_path):
    @always(Shape.ONE, Server, cites="")
    def first_term(server):
        """No server passes term 1."""
        return (
            f"a server is in term {server.durable.current_term}" if server.durable.current_term > 1 else None
        )

    scenario = evolve(RAFT, properties=(*RAFT.properties, first_term))
    with pytest.raises(CheckFailed, match="first-term: a server is in term 2"):
        make_test(scenario=scenario, traces=tmp_path).test_keeps_its_properties()


def test_counterexample_is_shown_if_it_cannot_be_saved(tmp_path):
    (tmp_path / "taken").touch()
    with pytest.raises(CheckFailed, match="both have the token") as failed:
        make_test(scenario=COPIED, traces=tmp_path / "taken" / "traces").test_keeps_its_properties()
    (note,) = failed.value.__notes__
    assert "2. Bert receives the token" in note
    assert "The trace could not be saved in" in note
    assert 2 == len(failed.value.trace.actions)
