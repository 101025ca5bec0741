"""A plain check goes beyond the default bounds, obeys those that the user gives, and finds the known bugs."""

import re
from itertools import permutations

import pytest
from attrs import evolve
from console import run_in_process

from seatrial import CheckFailed, check
from seatrial.checker.case import CaseSettings, make_case
from seatrial.checker.check import check as search_once
from seatrial.checker.plan import run_check
from seatrial.checker.plan.extra_plan import plan_jobs
from seatrial.checker.plan.question import Question, Resources
from seatrial.checker.plan.searcher import Searcher
from seatrial.checker.search.budget import MIB
from seatrial.checker.search.stop import CTRL_C, OUT_OF_MEMORY, Stop, StopReason
from seatrial.checker.search.verdict import Limits, Verdict
from seatrial.core.scenario import ExtraSearch
from seatrial.model.raft.rules import Raft
from seatrial.registry.catalogue import find_scenario, scenarios
from seatrial.scenarios.kubernetes.display.scope import OMITTED_PARTS
from seatrial.scenarios.raft.extra_searches import BASIC, BY_SCENARIO, CONTESTED
from seatrial.scenarios.raft.scenarios import RAFT
from seatrial.scenarios.raft.strategy import RaftStrategy
from seatrial.scenarios.raft.term_search import grid
from seatrial.support.clock import clock

pytestmark = pytest.mark.slow


class VotesForAll(Raft):
    def vote_is_free(self, voted_for, candidate):
        return True


class ForgetsItsVote(Raft):
    def persisted_state(self, durable):
        return evolve(durable, voted_for=None)


SMALL = "kubernetes-all-silent"


@pytest.fixture
def small_grid(monkeypatch):
    """Give the term-by-term searches fewer terms, which suffice for a bug of one election."""
    monkeypatch.setattr(grid, "BUDGET", 400)
    monkeypatch.setattr(grid, "LARGE_BUDGET", 400)


def test_the_first_search_keeps_its_figures(run_json):
    plain = run_json("check", SMALL).json
    single = run_json("check", SMALL, "--no-deepen").json
    (further,) = plain.pop("other_searches")
    assert ("holds", 27, 1) == (further["verdict"], further["states"], further["parameters"]["tainted"])
    ignored = dict.fromkeys(("seconds", "total_seconds", "answer", "stages"))
    assert single | ignored == plain | ignored


def test_each_search_has_a_line(capsys):
    assert re.search(r"already .* 27\n", run_in_process(capsys, "check", SMALL, "--verbose").out, re.DOTALL)
    [search] = check(SMALL).other_searches
    assert (1, 27) == (search.parameters["tainted"], search.result.states)


def test_a_search_that_contradicts_a_parameter_is_named_and_not_run(capsys):
    assert () == check(SMALL, tainted=0).other_searches
    text = run_in_process(capsys, "check", SMALL, "--tainted", "0", "--verbose").out
    assert "rule out: a node that is" in text


def with_further_search_stopped(monkeypatch, stop, limits=Limits()):
    """Return the report of a check whose first search holds, and whose extra search ends at a `stop`."""
    first = search_once(SMALL)
    stopped = evolve(first, result=evolve(first.result, verdict=Verdict.INCOMPLETE, stop=stop))
    monkeypatch.setattr(Searcher, "_search", lambda _, run, **__: first if run.is_main else stopped)
    return run_check(Question(CaseSettings.of(SMALL, {})), Resources(limits))


@pytest.mark.parametrize(("stop", "exit_code"), [(Stop.at_limit(StopReason.SECONDS, 600), 20), (CTRL_C, 130)])
def test_a_default_limit_in_a_further_search_is_no_pass(stop, exit_code, monkeypatch):
    report = with_further_search_stopped(monkeypatch, stop)
    assert exit_code == report.exit_code
    assert "holds" not in report.property_statuses().values()


@pytest.mark.stages("states", "extra-searches")
@pytest.mark.parametrize("limit", [("--max-states", "6000"), ("--max-depth", "18")])
def test_a_limit_on_size_applies_to_each_search(capsys, limit):
    text = run_in_process(capsys, "check", "raft-election", *limit).out
    assert "INCOMPLETE (the limit of" in text.splitlines()[0]
    assert "1 of 2 searches finished" in text.splitlines()[0]
    assert "UNFINISHED" in text


def test_every_declared_search_is_valid():
    for scenario in scenarios():
        for search in scenario.extra_searches(scenario):
            assert scenario.complete({}) != scenario.complete(search.parameters), scenario.name


@pytest.mark.usefixtures("small_grid")
@pytest.mark.parametrize("scenario", ["raft", evolve(RAFT, name="derived")], ids=["raft", "derived"])
def test_a_double_vote_is_found(scenario):
    report = check(scenario, mutant=VotesForAll, violates="election-safety", servers=3)
    assert 28_048 == report.other_searches[0].result.states
    assert (1, "compiled") == (report.trace.parameters["terms"], report.result.engine)


@pytest.mark.usefixtures("small_grid")
def test_given_faults_apply_to_the_further_searches():
    report = check("raft", mutant=ForgetsItsVote, violates="election-safety", crashes=2)
    assert (2, None) == (report.trace.parameters["crashes"], report.trace.parameters["in-flight"])


def test_deepen_false_runs_one_search():
    with pytest.raises(CheckFailed, match="a random run found this trace") as failure:
        check("raft", mutant=VotesForAll, deepen=False)
    assert [28_048] == [search.result.states for search in failure.value.report.other_searches]


@pytest.mark.usefixtures("small_grid")
def test_given_bounds_are_obeyed_exactly():
    """With two messages in flight, only a lost request makes room for a second election."""
    with pytest.raises(CheckFailed, match="other bounds than yours: in-flight") as failure:
        check("raft", mutant=VotesForAll, in_flight=2, requests=2, terms=2, losses=0)
    report = failure.value.report
    for name in ("in-flight", "terms", "requests"):
        assert 2 == max(item.parameters[name] for item in report.other_searches)


def test_a_given_bound_leaves_the_others_free():
    trace = check("raft", mutant=VotesForAll, violates="one-vote-per-term", terms=3).trace
    assert trace.parameters["terms"] <= 3
    assert 2 != trace.parameters["in-flight"]


@pytest.mark.stages("states", "extra-searches")
def test_a_search_that_is_too_large_with_more_faults_is_finished_with_fewer(run_json, monkeypatch):
    monkeypatch.setattr(RaftStrategy, "reduced_searches", lambda *_: ())
    monkeypatch.setitem(BY_SCENARIO, "raft", [search for search in BASIC if "Figure 8" in search.purpose])
    others = run_json("check", "raft", "--crashes", "2").json["other_searches"]
    verdicts = [(search["parameters"]["crashes"], search["verdict"]) for search in others]
    assert [(2, "incomplete"), (0, "holds")] == verdicts


def test_only_a_search_with_the_same_options_includes_an_unfinished_one():
    declared = (ExtraSearch("small", {"heartbeats": 1}, 10), ExtraSearch("a loss", {"losses": 1}, 20))
    scenario = evolve(find_scenario("raft-reads"), extra_searches=lambda _: declared)
    jobs, _ = plan_jobs(search_once(scenario, limits=Limits(states=1)), {}, is_slow=False)
    case = make_case(scenario, {})
    assert [False, False] == [one.covers(other, case) for one, other in permutations(jobs)]


def test_deepening_does_not_repeat_an_unfinished_first_search(run_json, monkeypatch):
    monkeypatch.setattr("seatrial.checker.plan.main.LARGE_STATES", 100)
    monkeypatch.setattr("seatrial.checker.plan.extra.SHORTEST_STATES", 1_000)
    bug = "seatrial.model.raft.mutants.votes:VoteTwice"
    assert (
        "violated" == run_json("check", "raft", "--mutant", bug, "--servers", "5", "--deepen").json["verdict"]
    )


@pytest.mark.usefixtures("small_grid")
def test_small_searches_run_before_a_large_first_one(monkeypatch):
    monkeypatch.setattr("seatrial.checker.plan.main.LARGE_STATES", 100)
    monkeypatch.setattr("seatrial.checker.plan.extra.SHORTEST_STATES", 1_000)
    report = check("raft", mutant=VotesForAll, violates="election-safety", crashes=1)
    first, *_ = report.other_searches
    assert "the limit of 100 states" == first.result.stopped_by


def test_a_large_first_search_keeps_its_trace(monkeypatch):
    monkeypatch.setattr("seatrial.checker.plan.main.LARGE_STATES", 2)
    arguments = {"mutant": ForgetsItsVote, "violates": "one-vote-per-term", "crashes": 1}
    assert check("raft", **arguments, deepen=False).trace.id == check("raft", **arguments).trace.id


def no_term_is_contested(cluster):
    terms = [server.term for server in cluster.servers if server.vote == server.name]
    assert len(terms) == len(set(terms))


def test_added_properties_meet_a_contested_election():
    with pytest.raises(CheckFailed, match="no-term-is-contested") as failure:
        check("raft", properties=[no_term_is_contested], crashes=0, losses=0, duplicates=0, cuts=0)
    assert CONTESTED.parameters.items() <= failure.value.report.trace.parameters.items()


def nobody_is_down(cluster):
    assert all(server.is_up for server in cluster.servers)


def test_the_users_properties_meet_new_faults():
    with pytest.raises(CheckFailed, match="nobody-is-down"):
        check("raft", mutant=ForgetsItsVote, properties=[nobody_is_down])


def test_the_scenarios_that_kubernetes_names_call_the_rules_that_it_does_not():
    reports = [search_once(name, limits=Limits(states=10_000)) for name in ("kubernetes", *OMITTED_PARTS)]
    assert set() == set.intersection(*(set(report.case.coverage.never_called()) for report in reports))


# Built-in mutants, as a user would write them: without bounds of their own

IN_CI = {"ack-before-fsync"}
"""It needs a crash during replication. The tests above find a double vote and a lost vote."""

GENERAL_PRESETS = {"raft", "raft-faults", "raft-partition"}


def safety_mutants():
    """Yield each safety mutant with the first scenario that has it, and with `GENERAL_PRESETS`."""
    seen = set()
    for listed in (*(scenario.name for scenario in scenarios()), "lease-lock", "two-phase-commit", "paxos"):
        scenario = find_scenario(listed)
        for test in scenario.mutation_tests:
            name = test.mutant.name
            is_repeated = name in seen and listed not in GENERAL_PRESETS
            if is_repeated or not any(prop.name == test.killed_by for prop in scenario.properties):
                continue
            if test.needs_fuzzing:
                continue
            seen.add(name)
            marks = () if scenario.name == "raft" and name in IN_CI else pytest.mark.deep
            yield pytest.param(listed, test.mutant, id=f"{listed}/{name}", marks=marks)


@pytest.mark.parametrize(("scenario", "mutant"), [*safety_mutants()])
def test_a_plain_check_finds_a_plain_mutant(scenario, mutant):
    plain = f"{mutant.protocol.__module__}:{mutant.protocol.__name__}"  # only its listed name brings bounds
    try:
        report = check(scenario, mutant=plain)
    except CheckFailed as failure:
        report = failure.report
    assert "violated" == report.verdict


@pytest.fixture
def slow_first_search(monkeypatch):
    """Stop the clock, and let an hour pass before the extra searches."""
    now = [0.0]
    monkeypatch.setattr("seatrial.support.clock.monotonic", lambda: now[0])
    monkeypatch.setattr(clock, "_state", (0.0, None))

    search = Searcher._search

    def slow_search(own, run, **replaced):
        report = search(own, run, **replaced)
        now[0] += 3600 * run.is_main
        return report

    monkeypatch.setattr(Searcher, "_search", slow_search)


@pytest.mark.quick
@pytest.mark.usefixtures("slow_first_search")
def test_a_time_limit_that_cuts_the_further_searches_short_fails():
    with pytest.raises(CheckFailed, match=r"(?s)INCOMPLETE .the limit of 600 seconds.*UNFINISHED"):
        check(SMALL, seconds=600)


@pytest.mark.quick
@pytest.mark.usefixtures("slow_first_search")
def test_only_a_model_of_the_users_has_a_default_time_limit():
    assert "holds" == check(SMALL).verdict
    listed = find_scenario(SMALL)
    with pytest.raises(CheckFailed, match=r"INCOMPLETE .the limit of 600 seconds"):
        check(evolve(listed, build=lambda values, rules=None: listed.build(values, rules)))


@pytest.mark.usefixtures("slow_first_search")
@pytest.mark.parametrize("options", [(), ("--deepen",)])
def test_the_command_fails_for_searches_that_were_cut_short(capsys, options):
    done = run_in_process(capsys, "check", SMALL, "--time-limit", "9", "--format", "json", *options)
    assert (20, "the limit of 9 seconds") == (done.code, done.json["cut_short_by"])


@pytest.mark.usefixtures("slow_first_search")
def test_searches_that_never_began_are_listed():
    with pytest.raises(CheckFailed, match="INCOMPLETE") as failure:
        check("raft", seconds=9)
    report = failure.value.report
    assert 10 == report.as_text(verbose=True).partition("Each row is one search")[2].count("UNFINISHED")
    assert all(search.result.method for search in report.other_searches)


@pytest.mark.parametrize(
    ("stop", "is_users"),
    [
        (Stop.at_limit(StopReason.SECONDS, 9).during_liveness_analysis(), True),
        (Stop.at_limit(StopReason.MEMORY, 2048 * MIB), True),
        (Stop.at_limit(StopReason.MEMORY, 900 * MIB), False),
        (OUT_OF_MEMORY, False),
    ],
    ids=str,
)
def test_a_limit_of_the_machine_is_not_the_users(stop, is_users, monkeypatch):
    report = with_further_search_stopped(monkeypatch, stop, Limits(seconds=9, memory=2048 * MIB))
    assert (20, is_users) == (report.exit_code, report.cut_short_by is not None)
