"""``check`` searches Raft term by term, confirms what it suspects, and says when it cannot."""

import os
import subprocess
import sys

import pytest
from attrs import evolve

from seatrial import CheckFailed, check, replay
from seatrial.checker.check import check as search_once
from seatrial.checker.plan.search_run import search_with
from seatrial.checker.search.verdict import Limits
from seatrial.core.scenario import ExtraSearch
from seatrial.model.raft.rules import Raft
from seatrial.model.raft.state import Entry, Role, Value, Volatile
from seatrial.model.raft.variants.new_leader import NoOp
from seatrial.model.raft.variants.pre_vote import PreVote
from seatrial.registry.catalogue import find_scenario
from seatrial.scenarios.raft.parameters import raft_builder
from seatrial.scenarios.raft.scenarios import RAFT
from seatrial.scenarios.raft.term_search.assumptions import is_plain_group
from seatrial.scenarios.raft.term_search.plan import CONTESTED, term_searches

pytestmark = pytest.mark.slow


@pytest.fixture(autouse=True)
def short_search_for_a_cited_trace(monkeypatch):
    monkeypatch.setattr("seatrial.checker.plan.extra.SHORTEST_STATES", 50_000)


def by_terms(mutant=None, name="raft", given=(), **options):
    return search_once(
        name, {"in-flight": None, **dict(given)}, mutant=mutant, **options, search=search_with(CONTESTED)
    )


def by_extra_search(mutant, target, **bounds):
    """Run the first extra search of a plain ``check raft`` that has these bounds."""
    searches = term_searches(RAFT, RAFT.complete({}))
    extra = next(search for search in searches if bounds.items() <= search.parameters.items())
    return search_once(
        "raft", extra.parameters, mutant=mutant, property=target, search=search_with(extra.reduction)
    )


def mutant(base=Raft, **rules):
    return type("Changed", (base,), {"__module__": __name__, **rules})


class VotesTwice(Raft):
    def vote_is_free(self, voted_for, candidate):
        return True


class CountsOldEntries(Raft):
    def is_committed_by_counting(self, entry, current_term):
        return True


@pytest.mark.deep
@pytest.mark.parametrize("servers", [4, 5, 6, 7])
def test_larger_groups_hold_through_four_terms(servers):
    report = check("raft", servers=servers)
    searches = report.other_searches
    assert not any(search.result.stopped_by for search in searches)
    assert any(search.parameters["terms"] >= 4 and search.parameters["requests"] > 1 for search in searches)
    assert {"split-vote", "entry-overwritten"} <= {
        name for item in (report, *searches) for name in item.result.witnesses
    }


def test_five_servers_find_a_double_vote():
    report = check("raft", mutant=VotesTwice, violates="one-vote-per-term", servers=5)
    assert 3 == len(report.trace.actions)
    assert "a shorter one may exist" in str(report)


@pytest.mark.parametrize(
    "given",
    [
        {"servers": 5},
        *(
            pytest.param(given, marks=pytest.mark.deep)
            for given in ({"crashes": 1}, {"servers": 4}, {"entries": 2})
        ),
    ],
    ids=str,
)
@pytest.mark.stages("states", "extra-searches")
def test_a_larger_check_finds_figure_8(given):
    trace = check("raft", mutant=CountsOldEntries, violates="leader-completeness", **given).trace
    assert given.get("servers", 3) == trace.parameters["servers"]
    assert " without " in replay(trace).finding


class HalfCommits(Raft):
    def commit_quorum(self):
        return (len(self.servers) + 1) // 2


class ChecksTermOfLastEntry(Raft):
    def leader_commit_index(self, durable, commit_index, leader, progress):
        log = durable.log
        if log and log[-1].term == durable.current_term:
            for index in range(len(log), commit_index, -1):
                if self.is_replicated(self.replicas(index, leader, progress)):
                    return index
        return commit_index


class FillsABatchWithOneEntry(Raft):
    def entries_to_send(self, log, next_index):
        return log[next_index - 1 : next_index] * self.batch


def test_a_plain_check_sends_batches():
    assert "violated" == by_extra_search(FillsABatchWithOneEntry, None, batch=2).verdict


def test_a_plain_check_replicates_among_an_even_number():
    assert "violated" == by_extra_search(HalfCommits, "committed-on-majority", servers=2).verdict


def test_figure_8_with_an_entry_of_the_leaders_own_term():
    report = by_extra_search(ChecksTermOfLastEntry, "leader-completeness", servers=3, terms=5, entries=2)
    assert "violated" == report.verdict


@pytest.mark.deep
def test_figure_8_with_an_entry_of_the_leaders_own_term_among_five_servers():
    check("raft", mutant=ChecksTermOfLastEntry, violates="leader-completeness", servers=5)


@pytest.mark.stages("states")
def test_five_servers_with_pre_vote_get_a_verdict():
    report = check("raft-prevote", servers=5, terms=1, entries=0, never=["leader-replaced", "leader-deposed"])
    assert ("term-by-term", None) == (report.result.engine, report.result.undecided_reason)
    assert "holds" == report.property_statuses()["leader-grants-no-pre-vote"]


def test_a_large_bound_on_requests_limits_nothing():
    assert by_terms(given={"requests": 3}).result.bounds["requests"] is None
    assert "requests" not in by_terms(given={"requests": 2}).result.bounds


def test_requests_are_counted_if_a_term_accepts_more_than_a_log_holds():
    bug = mutant(log_after_request=lambda _, log, entry: (entry,))
    report = by_terms(bug, given={"servers": 1, "terms": 1, "requests": 3}, property="term-never-goes-back")
    assert "requests" in report.result.bounds_reached
    assert "requests" not in report.result.bounds


def test_a_trace_of_the_ordinary_search_keeps_its_id():
    arguments = {
        "mutant": "commit-quorum-half",
        "violates": "committed-on-majority",
        "servers": 5,
        "terms": 1,
    }
    assert check("raft", **arguments, deepen=False).trace.id == check("raft", **arguments).trace.id


def test_a_trace_does_not_depend_on_the_hash_seed():
    script = """
from seatrial.checker.check import check
from seatrial.checker.plan.search_run import search_with
from seatrial.scenarios.raft.term_search.plan import CONTESTED
report = check("raft", {"in-flight": None}, mutant="no-log-check-in-vote", search=search_with(CONTESTED))
print(report.trace.id)"""
    first, second = (
        subprocess.check_output([sys.executable, "-c", script], env=os.environ | {"PYTHONHASHSEED": seed})
        for seed in ("1", "2")
    )
    assert first == second


BROKEN_ASSUMPTIONS = {
    "A1": (mutant(with_active_configuration=lambda self, *_: self), "changes the membership"),
    "A2 names": (mutant(may_vote=lambda _, server: server != "n3"), "may_vote depends on names"),
    "A2 order": (
        mutant(vote_is_free=lambda _, vote, name: vote == name or (vote is None and name < "n3")),
        "vote_is_free depends on names",
    ),
    "A2 values": (
        mutant(is_committed_by_counting=lambda _, entry, term: entry.term == term and entry.value != "v2"),
        "depends on names or values",
    ),
    "A2 logs": (
        mutant(log_is_up_to_date=lambda _, _index, _term, log: not log or log[0].value == "v1"),
        "depends on names or values",
    ),
    "A2 invented value": (
        mutant(entries_on_election=lambda _, term: (Entry(term, Value("v2")),)),
        "depends on names or values",
    ),
    "A3 timeout": (mutant(campaign_term=lambda _, term: term + 2), "terms do not advance"),
    "A3 adoption": (mutant(is_newer_term=lambda _, term, own: term == own + 1), "terms do not advance"),
    "A4 ignored": (mutant(ignores=lambda *_: True), "ignores a current message"),
    "A4 skipped": (
        mutant(
            role_after_term_update=lambda _, role: Role.CANDIDATE if role is Role.FOLLOWER else Role.FOLLOWER
        ),
        "terms do not advance",
    ),
    "A5": (mutant(vote_request_targets=lambda self, _: self.servers), "to itself"),
    "A6 indexes": (mutant(after_restart=lambda _: Volatile(Role.LEADER)), "one pair of indexes"),
    "A6 elected again": (mutant(counts_vote=lambda *_: True), "wins its term again"),
    "A6 sends": (mutant(NoOp, initial_heartbeat_targets=Raft.replication_targets), "appends and sends"),
    "A8": (mutant(leader_commit_index=lambda _, _durable, index, *_rest: index + 1), "grows without a bound"),
    "A10 vote": (mutant(PreVote, vote_after_pre_vote=lambda _, _vote, name: name), "a pre-vote does more"),
    "A10 response": (
        mutant(PreVote, pre_vote_response_term=lambda _, asked, *_own, **_how: asked + 1),
        "a pre-vote does more",
    ),
    "A10 grant": (mutant(PreVote, message_term=Raft.message_term), "misreads its term"),
    "A10 role": (
        mutant(PreVote, role_after_leader_contact=lambda *_: Role.PRE_CANDIDATE),
        "a pre-vote does more",
    ),
}


@pytest.mark.parametrize("assumption", BROKEN_ASSUMPTIONS)
def test_a_broken_assumption_is_never_a_pass(assumption):
    bug, reason = BROKEN_ASSUMPTIONS[assumption]
    name = {Raft: "raft", NoOp: "raft-no-op", PreVote: "raft-prevote"}[bug.__base__]
    terms = {"terms": 1} if assumption == "A6 elected again" else {}  # its states multiply with each term
    report = by_terms(bug, name, {"crashes": 1, **terms}, property="term-never-goes-back")
    assert "incomplete" == report.verdict
    assert reason in report.result.undecided_reason


def scenario_of(protocol):
    return evolve(RAFT, name="mine", protocol=protocol, build=raft_builder(protocol), mutation_tests=())


def test_a_protocol_that_generates_its_recipients_does_not_pass():
    protocol = mutant(vote_request_targets=lambda self, own: (peer for peer in self.servers if peer != own))
    bug = mutant(protocol, log_is_up_to_date=lambda *_: True)
    assert by_terms(bug, scenario_of(protocol)).verdict in {"incomplete", "violated"}


def test_one_rule_gets_the_unchanged_result_of_another():
    protocol = mutant(replication_targets=lambda self, leader: frozenset(self.servers) - {leader})
    bug = mutant(protocol, is_replicated=lambda self, _: self.replication_targets("n1") != ("n2", "n3"))
    assert "committed-on-majority" == by_terms(bug, scenario_of(protocol)).trace.property


@pytest.mark.stages("states")
def test_a_scenario_that_needs_a_limit_on_messages_gets_the_ordinary_search():
    scenario = evolve(RAFT, check_parameters=lambda values: None if values["in-flight"] else "give a limit")
    report = check(scenario, servers=5, down=2, terms=1, never=["leader-replaced", "entry-overwritten"])
    assert report.result.method is None


@pytest.mark.parametrize("kind", [set, iter])
def test_a_mutable_result_is_a_doubt(kind):
    protocol = mutant(
        replicas=lambda *arguments: kind(Raft.replicas(*arguments)),
        is_replicated=lambda _, holders: len([*holders]) > 1,
    )
    report = by_terms(None, scenario_of(protocol), {"terms": 1})
    assert "replicas returns a mutable value" in report.result.undecided_reason


@pytest.mark.parametrize("name", ["raft-single-change", "raft-return"])
def test_a_setup_or_an_unknown_action_breaks_the_first_assumption(name):
    scenario = find_scenario(name)
    assert not is_plain_group(scenario.build(scenario.complete({}), None))


def test_messages_of_older_terms_are_kept_if_they_matter():
    assert "election-safety" == by_terms("stale-term-vote-counted").trace.property


def test_a_violation_needs_a_run_within_the_fault_budgets():
    bug = mutant(after_restart=lambda _: Volatile(Role.CANDIDATE))
    given = {"terms": 1, "requests": 0, "crashes": 1}
    assert "incomplete" == by_terms(bug, given=given).verdict
    assert "twice elected" in by_terms(bug, given=given | {"duplicates": 1}).trace.finding


def test_an_exception_is_a_violation_even_in_a_step_that_exceeds_a_bound():
    bug = mutant(leader_commit_index=lambda _, durable, index, *_rest: index // (2 - len(durable.log)))
    assert "ZeroDivisionError" in by_terms(bug, given={"terms": 1}).trace.finding


@pytest.mark.stages("states", "extra-searches")
def test_a_further_search_that_cannot_begin_is_left_to_the_engine():
    bug = mutant(is_newer_term=lambda _, term, own: (0, 1, 2)[term] > own)
    assert "IndexError" in check("raft", mutant=bug, servers=5, violates="no-failure").trace.finding


@pytest.mark.stages("states", "extra-searches")
def test_a_scenario_keeps_its_own_further_searches():
    declared = (ExtraSearch("two crashes", {"crashes": 2, "terms": 1}),)
    scenario = evolve(RAFT, name="mine", extra_searches=lambda _: declared)
    report = check(scenario, servers=5, down=2, never=["entry-overwritten"])
    assert ["two crashes"] == [search.purpose for search in report.other_searches]


def is_ever_up(cluster):
    return any(server.is_up for server in cluster.servers)


@pytest.mark.parametrize(
    ("arguments", "reason"),
    [
        ("raft --no-deepen", None),
        ("raft --in-flight 4", None),
        ("raft --no-deepen --checkpoint saved", None),
        pytest.param("raft --deadlock", "deadlock", marks=pytest.mark.quick),
        ("raft+snapshots", "only the features"),
        ("raft --mutant duplicate-votes-counted --duplicates 0 --terms 1", "suspects election-safety"),
    ],
)
@pytest.mark.stages("states")
def test_the_ordinary_search_is_used(run_json, arguments, reason):
    report = run_json(f"check {arguments} --servers 5 --max-states 300").json
    assert ("incomplete", "compiled") == (report["verdict"], report["engine"])
    assert "doubt" not in report if reason is None else reason in report["doubt"]


@pytest.mark.stages("states")
def test_an_uncovered_property_gets_the_ordinary_search():
    bounds = {"servers": 5, "down": 2, "terms": 1, "requests": 0, "entries": 0}
    report = check("raft", **bounds, properties=[is_ever_up], never=["leader-replaced"])
    assert "compiled" == report.result.engine
    assert "does not cover the property is-ever-up" in report.result.undecided_reason


@pytest.mark.stages("states", "vacuity")
def test_what_cannot_happen_is_vacuous():
    with pytest.raises(CheckFailed, match=r"VACUOUS(.|\n)*leader-elected"):
        check("raft", servers=5, down=3, terms=1)


def test_a_limit_on_states_and_progress():
    progress = []
    result = by_terms(limits=Limits(states=5), on_progress=progress.append).result
    assert (20, 5, "the limit of 5 states") == (result.exit_code, result.states, result.stopped_by)
    assert [1] == [item.states for item in progress]


def test_an_interruption():
    def interrupt(_):
        raise KeyboardInterrupt

    assert 130 == by_terms(on_progress=interrupt).exit_code


def test_an_error_in_a_reduction_is_a_doubt():
    reduction = evolve(CONTESTED, explore=lambda _: 1 / 0)
    assert "ZeroDivisionError" in search_once("raft", search=search_with(reduction)).result.undecided_reason
