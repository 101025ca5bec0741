"""Which searches a check runs, and in which order. Their results are made up, so that none has to run."""

from unittest.mock import patch

import pytest
from attrs import evolve

from seatrial import WrongUsage
from seatrial.checker.case import CaseSettings, make_case
from seatrial.checker.plan import run_check
from seatrial.checker.plan.question import Listener, Question, Resources
from seatrial.checker.report import Report
from seatrial.checker.search.stop import CTRL_C, OUT_OF_MEMORY, Stop, StopReason
from seatrial.checker.search.verdict import Result, Verdict
from seatrial.registry.catalogue import find_scenario
from seatrial.scenarios.raft.term_search import grid

pytestmark = pytest.mark.slow

SIZES = ("servers", "terms", "entries", "crashes")


def holds(_run, _values):
    return {}


def is_up(cluster):
    return all(server.is_up for server in cluster.servers)


def check_with(search, settings, on_notice=print):
    """Run the stages of a check, with a function for its searches and without its random runs."""
    with (
        patch("seatrial.checker.plan.searcher.Searcher._search", lambda _, run, **__: search(run)),
        patch("seatrial.checker.fuzzing.sampling.Sampling._run"),
    ):
        return run_check(Question(settings), Resources(), Listener(on_notice=on_notice))


def simulate(outcome=holds, name="raft", properties=(), **given):
    """Return the report, the searches as (kind, servers, terms, entries, crashes), and the notices."""
    searches = []
    notices = []

    def search(run):
        case = make_case(name, run.settings.given, properties=run.settings.properties)
        reduction = run.reduction
        result = Result(Verdict.HOLDS, "made-up", 10, 10, 1, 0.0)
        if reduction:
            is_free = case.parameters["requests"] > case.parameters["terms"] * case.parameters["entries"]
            bounds = {**reduction.bounds, "requests": None} if is_free else reduction.bounds
            result = evolve(result, method=reduction.description, bounds=bounds)
        kind = "engine" if not reduction else "one" if reduction.is_restricted else "any"
        searches.append(
            (
                kind + "*" * (len(properties) - len(run.settings.properties)),
                *(case.parameters[size] for size in SIZES),
            )
        )
        result = evolve(result, **outcome(run, case.parameters))
        return Report(case, result, "a trace" if result.violated else None)

    return (
        check_with(search, CaseSettings.of(name, given, properties=properties), notices.append),
        searches,
        notices,
    )


VIOLATED = {"verdict": Verdict.VIOLATED, "violated": ("log-matching",)}
INTERRUPTED = {"verdict": Verdict.INCOMPLETE, "stop": CTRL_C}
UNDECIDED = {
    "verdict": Verdict.INCOMPLETE,
    "stop": Stop(StopReason.UNDECIDED, "a reason"),
    "undecided_reason": "a reason",
}


def too_large(run):
    states = run.limits.states
    return {
        "verdict": Verdict.INCOMPLETE,
        "states": states or 10**9,
        "stop": run.limits.reached(10**9, 0) or OUT_OF_MEMORY,
    }


@pytest.mark.quick
def test_a_plain_check():
    assert [
        ("engine", 3, 2, 1, 0),
        ("one", 3, 5, 3, 1),
        ("any", 5, 1, 1, 1),
        ("one", 3, 2, 3, 0),
        ("one", 3, 2, 3, 0),  # with batches
        ("any", 4, 2, 1, 1),
        ("any", 3, 4, 1, 1),
        ("any", 3, 2, 2, 1),
        ("any", 4, 1, 2, 1),
        ("any", 2, 5, 2, 1),
        ("one", 3, 5, 2, 0),
    ] == simulate()[1]


def test_five_servers_cover_figure_8_in_full():
    report, searches, _ = simulate(servers=5)
    assert ("any", 5, 2, 1, 0) == searches[0]
    assert ("one", 5, 4, 2, 0) in searches
    assert {5} == {search.parameters["servers"] for search in report.other_searches}


@pytest.mark.parametrize("servers", range(1, 8))
@pytest.mark.parametrize("budget", [grid.BUDGET, grid.LARGE_BUDGET])
def test_the_grid_is_cheapest_first_and_repeats_nothing(servers, budget):
    cells = grid.grid(servers, (), grid.MAX_TERMS, grid.MAX_ENTRIES, budget)
    sizes = [cell.size for cell in cells]
    assert sorted(sizes) == sizes
    assert 0 < max(sizes) <= budget
    assert len(cells) == sum(outer.contains(inner) for outer in cells for inner in cells)


@pytest.mark.parametrize(
    "given", [{"terms": 3}, {"terms": 6}, {"entries": 2}, {"entries": 4, "terms": 2}], ids=str
)
def test_larger_bounds_keep_the_searches_with_a_crash(given):
    _, searches, _ = simulate(**given)
    assert {2, 3, 4, 5} == {servers for _, servers, _, _, crashes in searches if crashes}
    for name, value in given.items():
        assert value == max(search[1 + SIZES.index(name)] for search in searches)


@pytest.mark.parametrize("given", [{"terms": 1}, {"terms": 2}, {"requests": 1}, {"crashes": 0}], ids=str)
def test_only_its_own_bound_switches_off_a_crash(given):
    _, searches, _ = simulate(**given)
    assert {0, given.get("crashes", 1)} == {crashes for *_, crashes in searches}
    assert any(kind == "any" for kind, *_ in searches)


@pytest.mark.parametrize("name", ["raft-no-op", "raft-etcd", "raft-faults", "raft-prevote"])
def test_a_variant_is_searched_with_any_network(name):
    assert "any" == simulate(name=name)[1][1][0]


def test_huge_bounds_get_searches_within_the_budget():
    cells = grid.grid(7, (), 10**9, 10**4, grid.LARGE_BUDGET)
    assert 0 < max(cell.size for cell in cells) <= grid.LARGE_BUDGET


def test_the_users_crashes_apply_to_every_generated_search():
    assert {2} == {crashes for *_, crashes in simulate(crashes=2)[1]}


def test_a_scenario_that_carries_an_uncovered_property_does_not_repeat_a_search():
    def search(run):
        case = make_case("raft", run.settings.given, properties=[is_up])
        return Report(
            case,
            evolve(
                Result(Verdict.HOLDS, "made-up", 1, 1, 1, 0.0),
                **(UNDECIDED | {"method": "made up"} if run.reduction else {}),
            ),
            None,
        )

    assert "holds" == check_with(search, CaseSettings.of("raft", {"terms": 1})).verdict


def test_the_engine_is_the_fallback_after_a_doubt():
    _, searches, _ = simulate(lambda run, _: UNDECIDED if run.reduction else {})
    scenario = find_scenario("raft")
    declared = [scenario.complete(search.parameters) for search in scenario.extra_searches(scenario)]
    expected = [("engine", *(values[size] for size in SIZES)) for values in declared]
    assert [("one", 3, 5, 3, 1), ("engine", 3, 5, 3, 1), *expected] == searches[1 : len(expected) + 3]
    assert ("one", 3, 5, 2, 0) in searches


@pytest.mark.quick
def test_a_trace_of_the_engine_takes_precedence():
    report, searches, _ = simulate(lambda _, values: VIOLATED if values["terms"] >= 4 else {})
    assert (4, 2) == (report.case.parameters["terms"], report.case.parameters["in-flight"])
    assert 1 == sum(kind != "engine" for kind, *_ in searches)


def test_added_properties_get_searches_without_a_crash():
    _, searches, _ = simulate(properties=[is_up])
    with_added = [search for search in searches if "*" not in search[0]]
    assert {(3, 0)} == {(servers, crashes) for _, servers, _, _, crashes in with_added}
    assert {("any", 3, 4, 1, 0), ("one", 3, 5, 2, 0)} <= set(with_added)
    assert 1 == sum(kind.startswith("engine") for kind, *_ in searches)


def test_an_uncovered_property_gets_the_engines_searches():
    report, searches, _ = simulate(
        lambda run, _: UNDECIDED if run.reduction and run.settings.properties else {}, properties=[is_up]
    )
    assert {("engine", 3, 4, 1, 0), ("one*", 3, 5, 2, 0)} <= set(searches)
    assert 1 == sum(kind in {"one", "any"} for kind, *_ in searches)
    assert ("holds", "a reason") == (report.verdict, report.result.undecided_reason)


@pytest.mark.parametrize(
    ("smaller", "expected"),
    [
        ({}, ("holds", 5)),
        ({5: too_large}, ("holds", 4)),
        ({5: lambda _: (_ for _ in ()).throw(WrongUsage("no n6"))}, ("holds", 4)),
    ],
)
def test_a_group_that_is_too_large_first_gets_a_verdict_for_a_smaller_one(smaller, expected):
    def outcome(run, values):
        return {6: too_large, **smaller}.get(values["servers"], lambda _: {})(run)

    report, _, notices = simulate(outcome, servers=6, **{"in-flight": 5})
    summary = report.other_searches[0]
    assert ("incomplete", None) == (report.verdict, report.trace)
    assert "none found" in " ".join(str(report).split())
    assert expected == (summary.result.verdict.value, summary.parameters["servers"])
    assert [True] == [
        f"with servers {expected[1]} instead, the verdict is {expected[0].upper()}" in text
        for text in notices
    ]


def test_ctrl_c_in_a_smaller_group_ends_the_check():
    def outcome(run, values):
        return too_large(run) if values["servers"] == 6 else INTERRUPTED

    report, searches, _ = simulate(outcome, servers=6, **{"in-flight": 5})
    assert 130 == report.exit_code
    assert searches[-1][1] < 6


def test_a_users_property_may_fail_in_a_smaller_group():
    def outcome(run, values):
        return too_large(run) if values["servers"] == 6 else VIOLATED | {"violated": ("is-up",)}

    report, searches, notices = simulate(outcome, properties=[is_up], servers=6, **{"in-flight": 5})
    assert "incomplete" == report.verdict
    assert 1 == sum(servers < 6 for _, servers, *_ in searches)
    assert [True] == [text.endswith("instead, the verdict is VIOLATED is-up") for text in notices]


@pytest.mark.quick
def test_an_interruption_leaves_the_finished_searches_finished():
    stopped = {"verdict": Verdict.INCOMPLETE, "stop": CTRL_C}
    report, _, _ = simulate(lambda _, values: stopped if values["servers"] == 4 else {})
    assert 130 == report.exit_code
    assert "5 of 11 searches finished" in " ".join(str(report).split())


@pytest.mark.quick
@pytest.mark.parametrize("given", [{}, {"servers": 5}], ids=["extra search", "first search"])
def test_ctrl_c_while_a_shorter_trace_is_sought_keeps_the_violation(given):
    found = []

    def outcome(run, _):
        if found:
            raise KeyboardInterrupt
        if run.reduction:
            found.append(run)
            return VIOLATED
        return {}

    report, _, _ = simulate(outcome, **given)
    assert ("violated", "a trace", True) == (report.verdict, report.trace, report.result.interrupted)


@pytest.mark.parametrize(
    ("given", "of_reduction"),
    [({}, VIOLATED), ({}, VIOLATED | {"stop": CTRL_C}), ({"servers": 5}, VIOLATED)],
    ids=["after an extra search", "in an extra search", "after the first search"],
)
def test_no_shorter_trace_is_sought_after_a_search_has_caught_ctrl_c(given, of_reduction):
    results = []

    def outcome(run, _):
        results.append(of_reduction if run.reduction else INTERRUPTED if any(results) else {})
        return results[-1]

    report, _, _ = simulate(outcome, **given)
    assert ("violated", "a trace", True) == (report.verdict, report.trace, report.result.interrupted)
    assert 1 == sum("stop" in result for result in results)


def test_ctrl_c_before_the_first_result_leaves_no_report():
    def outcome(*_):
        raise KeyboardInterrupt

    with pytest.raises(KeyboardInterrupt):
        simulate(outcome)


def test_the_shortest_trace_may_need_the_bounds_of_an_extra_search():
    def outcome(run, values):
        return VIOLATED if run.reduction or values["terms"] > 2 else {}

    report, _, _ = simulate(outcome, servers=5)
    assert ("violated", None) == (report.verdict, report.result.method)
    assert ["holds"] == [search.result.verdict.value for search in report.other_searches]


def test_a_clusters_violation_gets_its_trace_although_the_budget_has_ended():
    settings = CaseSettings.of("kubernetes-stacked", {}, "check-the-port")

    def search(run):
        case = make_case("kubernetes-stacked", run.settings.given, "check-the-port")
        result = evolve(Result(Verdict.HOLDS, "made-up", 1, 1, 1, 0.0), **VIOLATED)
        return Report(case, result, None if run.limits.states else "a trace")

    assert "a trace" == check_with(search, settings).trace


def test_a_late_doubt_adds_the_further_searches_of_the_engine():
    def outcome(run, _):
        if run.reduction is None or not run.reduction.is_main:
            return {}
        return too_large(run) if run.limits.states else UNDECIDED

    report, searches, _ = simulate(outcome, servers=5)
    assert "holds" == report.verdict
    assert ("engine", 5, 2, 1, 0) in searches[:-1]
