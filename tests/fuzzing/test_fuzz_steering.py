"""`Fuzz` steers some runs to the states of the term-by-term search, and checks them like any other."""

import re
from collections import Counter
from functools import partial
from random import Random

import pytest
from hypothesis import Phase, __version__, reproduce_failure, seed, settings
from hypothesis import strategies as st
from hypothesis.database import InMemoryExampleDatabase
from hypothesis.stateful import invariant
from reports import fuzz_details

from seatrial import CheckFailed, Cluster, Fuzz, replay
from seatrial.checker.case import make_case
from seatrial.checker.fuzzing import steering
from seatrial.model.raft.state import Entry
from seatrial.scenarios.raft.term_search.nodes import Visible, visible_part
from seatrial.scenarios.raft.term_search.runs import Waypoint, guided_run
from seatrial.testing import fuzz as fuzz_module
from seatrial.testing.coverage import Coverage

pytestmark = [pytest.mark.slow, pytest.mark.stages("steered-examples")]

FULL = settings(max_examples=100, stateful_step_count=2, database=None, derandomize=False)
"""The default effort of steering."""
SHORT = settings(FULL, max_examples=30)


@pytest.fixture(autouse=True)
def _in_a_temporary_directory(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)


def fuzz(number=0, **members):
    test = seed(number)(type("Trial", (Fuzz,), {"scenario": "raft", "settings": SHORT, **members}))
    test().test_keeps_its_properties()
    return test.fuzzed


@pytest.fixture
def steered(monkeypatch):
    """The steered examples so far."""
    runs = []
    add = Coverage.add

    def record(self, model, run, series):
        runs.append(run)
        add(self, model, run, series)

    monkeypatch.setattr(Coverage, "add", record)
    return runs


class TwoLeadersAlternate(Fuzz):
    """Release 0.5 passes this test with the default settings and the seeds 0, 1 and 2."""

    __test__ = False
    scenario = "raft"
    settings = FULL

    @invariant()
    def terms_do_not_alternate(self):
        logs = [[entry.term for entry in server.log] for server in self.cluster.servers]
        if all(len(log) == 2 for log in logs):
            assert not any(a[0] < b[0] < a[1] < b[1] for a in logs for b in logs)


def test_an_invariant_meets_logs_that_differ_as_in_figure_8():
    with pytest.raises(CheckFailed, match="terms-do-not-alternate") as failure:
        seed(0)(TwoLeadersAlternate)().test_keeps_its_properties()
    trace = failure.value.trace
    assert trace.finding == replay(trace).finding
    assert len(trace.actions) < 35
    assert "guided to rare states (" in "\n".join(fuzz_details(TwoLeadersAlternate.fuzzed))


def nothing_commits(before, after):
    """The search does not cover a property of two states, so only a sample of its states can violate it."""
    return [old.commit_index for old in before.servers] == [new.commit_index for new in after.servers]


def test_the_runs_depend_on_the_seed_alone_and_each_search_is_made_once(steered, monkeypatch):
    searches = Counter()
    search = steering._search

    def count(reduction, case, effort):
        searches[reduction, *case.parameters.items()] += 1
        return search(reduction, case, effort)

    def runs(number):
        steered.clear()
        searches.clear()
        fuzz(number, parameters={"crashes": st.integers(0, 3)})
        assert {1} == set(searches.values())
        return [run.actions for run in steered]

    monkeypatch.setattr(fuzz_module, "STATES_PER_EXAMPLE", 3)
    monkeypatch.setattr(fuzz_module, "STEERED_SHARE", 0.1)
    monkeypatch.setattr(steering, "_search", count)
    first, second, again = map(runs, (1, 2, 1))
    assert first == again
    assert not set(first) & set(second)


@pytest.mark.parametrize(
    "parameters",
    [{"terms": 1, "requests": 1}, {"in_flight": 3, "duplicates": 1}, {"down": 1, "batch": 1}],
)
def test_steered_runs_obey_the_parameters_and_weights(steered, monkeypatch, parameters):
    monkeypatch.setattr(fuzz_module, "STATES_PER_EXAMPLE", 3)
    parameters = {**parameters, "crashes": 1}
    fuzz(parameters=parameters, weights={"crash": 0})
    wide = {"terms": 6, "entries": 4, "requests": 6, "batch": 2, "in-flight": None}
    system = make_case("raft", wide | {key.replace("_", "-"): n for key, n in parameters.items()}).system
    for run in steered:
        state = system.initial()
        for action in run.actions:
            state, exceeded = system.step(state, action)
            assert not exceeded
        assert not run.taken["crash"]
    assert any("entry-committed" in run.witnesses for run in steered)


def test_pre_vote_is_steered(steered, monkeypatch):
    monkeypatch.setattr(fuzz_module, "STEERED_SHARE", 0.1)
    fuzz(scenario="raft-prevote", parameters={"servers": 4})
    assert any("leader-elected" in run.witnesses for run in steered)


def test_a_stored_steered_example_replays_under_other_settings(steered, monkeypatch):
    stored = settings(SHORT, database=InMemoryExampleDatabase(), print_blob=True)
    notes = []

    def failing_runs(chosen, decorate=lambda test: test):
        steered.clear()
        test = type(
            "Trial", (Fuzz,), {"scenario": "raft", "properties": [nothing_commits], "settings": chosen}
        )
        with pytest.raises(CheckFailed, match="nothing-commits"):
            decorate(test)().test_keeps_its_properties()
        return list(steered)

    monkeypatch.setattr(
        fuzz_module, "explain", lambda failure, *_: notes.extend(vars(failure).get("__notes__", ()))
    )
    monkeypatch.setattr(fuzz_module, "STATES_PER_EXAMPLE", 3)
    monkeypatch.setattr(fuzz_module, "STEERED_SHARE", 5)  # a database rules out a seed; so many surely fail
    found = failing_runs(stored)[-1]
    blob = re.search(r"@reproduce_failure\(.*, b'(.*)'\)", "\n".join(notes))[1].encode()
    assert found == failing_runs(settings(stored, max_examples=1))[0]
    assert found == failing_runs(settings(stored, max_examples=500))[0]
    assert found == failing_runs(settings(stored, phases=[Phase.reuse]))[0]
    assert [found] == failing_runs(SHORT, decorate=reproduce_failure(__version__, blob))


@pytest.mark.stages("examples", "steered-examples")
@pytest.mark.parametrize(
    "members",
    [
        lambda: {"settings": settings(SHORT, max_examples=3)},
        lambda: {"scenario": "lease-lock"},
        lambda: {"scenario": "raft-joint", "parameters": {"servers": 5, "members": 5}},
        lambda: {"start_from": Cluster("raft")},
    ],
    ids=["few examples", "no reduction", "not covered", "start_from"],
)
def test_other_tests_make_no_search(members, monkeypatch):
    monkeypatch.delattr(steering, "_search")
    assert "steered" not in fuzz(**members())


@pytest.mark.parametrize("name", ["raft", "raft-check-quorum", "raft-prevote"])
def test_a_guided_run_lets_a_second_leader_overwrite_an_entry(name):
    old = (Entry(1, "v1"),)
    new = (Entry(2, "v2"),)
    parts = [
        ("n1", 1, (), 0),
        ("n1", 1, (), 1),
        ("n1", 1, old, 1),
        ("n2", 2, (), 0),
        ("n2", 2, (), 1),
        ("n2", 2, new, 1),
        ("n1", 2, new, 0),
    ]
    waypoints = [Waypoint(server, Visible(*part, None), allows_steps_before=True) for server, *part in parts]
    system = make_case(name, {"entries": 1, "requests": 2, "in-flight": None}).system
    visible = partial(visible_part, is_contested=False)
    for number in range(10):
        states = [system.initial()]
        for action in guided_run(system, waypoints, visible, Random(number)):  # noqa: S311
            states.append(system.step(states[-1], action)[0])
        assert [(), old, new] == list(dict.fromkeys(state.locals[0].durable.log for state in states))
