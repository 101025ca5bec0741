"""The report of several searches gives each its own bounds, and does not contradict itself."""

import re
import sys
from functools import cache
from random import Random
from unicodedata import east_asian_width

import pytest
from attrs import evolve

from seatrial.checker.check import check
from seatrial.checker.report import SearchSummary
from seatrial.checker.search.stop import Stop, StopReason
from seatrial.checker.search.verdict import Verdict
from seatrial.render.text.next_step import after_check
from seatrial.render.text.report import headline, suggest_bounds
from seatrial.render.text.summary import render_report
from seatrial.scenarios.raft.term_search.plan import CONTESTED, UNCONTESTED

pytestmark = pytest.mark.slow

SIZES = ("servers", "terms", "entries", "requests", "crashes")


@pytest.fixture(autouse=True)
def columns(monkeypatch):
    monkeypatch.setenv("COLUMNS", "80")


@cache
def first_search():
    """Return a pass that leaves rules, witnesses and faults unused."""
    return check("raft-election", {"servers": 2, "in-flight": 2}, never=("split-vote",))


def search(reduction=None, purpose="a purpose", **values):
    report = first_search()
    result = report.result
    if reduction:
        result = evolve(result, method=reduction.description, bounds=reduction.bounds)
    parameters = {**report.case.parameters, **values}
    return SearchSummary(purpose, parameters, result, None, report.case.coverage.never_called())


def stopped(summary):
    result = evolve(summary.result, verdict=Verdict.INCOMPLETE, stop=Stop.at_limit(StopReason.SECONDS, 9))
    return evolve(summary, result=result)


def report_of(*searches, **result):
    report = first_search()
    return evolve(report, result=evolve(report.result, **result), other_searches=searches)


def summary(report, language="en"):
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(sys.stdout, "isatty", lambda: True)
        return render_report(report, language=language)


def table(report, language="en"):
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(sys.stdout, "isatty", lambda: True)
        return render_report(report, language=language, verbose=True).split("\n\n")[3].splitlines()[1:]


def unwrapped(text):
    return " ".join(text.split())


def width(text):
    return sum(2 if east_asian_width(char) in {"W", "F"} else 1 for char in text)


def grid():
    rows = {(2, 4, 2, None, 1): CONTESTED, (4, 2, 1, None, 0): CONTESTED, (5, 3, 2, 4, 0): UNCONTESTED}
    return [search(reduction, **dict(zip(SIZES, row, strict=True))) for row, reduction in rows.items()]


def test_verbose_has_the_tables_that_the_summary_abridges():
    reached = dict.fromkeys((prop.name for prop in first_search().case.checked if prop.is_witness), "")
    expected = """\
                                              network       candidates
  servers  terms  entries  requests  crashes  faults        per term      states
  2        1      0        0         0        none (up to   any           100
                                              2 in flight)
  2        4      2        any       1        any           any           100
  4        2      1        any       0        any           any           100
  5        3      2        4         0        any           1             100
  in every search: batch 1, down 0"""
    searches = [evolve(item, result=evolve(item.result, states=100)) for item in grid()]
    report = report_of(*searches, states=100, witnesses=reached)
    assert expected.splitlines() == table(report)
    extremes = "5 servers, 4 terms, 2 entries, 1 crash and any network fault"
    assert f"3 extra searches: up to {extremes}, but not all" in unwrapped(summary(report))
    _, _, properties, _, legend, *_ = render_report(report, verbose=True).split("\n\n")
    assert "down: servers that start crashed" in legend
    assert "election-safety At most one leader can be elected in a given term." in unwrapped(properties)


@pytest.mark.parametrize("seed", range(10))
def test_each_search_can_be_read_back_from_its_row(seed):
    random = Random(seed)  # noqa: S311  # not for secrets
    rows = [[random.randint(3, 7) for _ in SIZES] for _ in range(random.randint(1, 9))]
    searches = [search(CONTESTED, **dict(zip(SIZES, row, strict=True))) for row in rows]
    lines = table(report_of(*searches))
    headings = next(line for line in lines if "servers" in line)
    starts = [headings.index(name) for name in SIZES]
    printed = [[int(line[start]) for start in starts] for line in lines if re.match(r"  \d", line)]
    assert [[2, 1, 0, 0, 0], *rows] == printed


@pytest.mark.parametrize("language", ["en", "zh-TW"])
def test_columns_are_aligned_within_80(language):
    lines = table(report_of(*grid(), stopped(grid()[0])), language)
    assert max(map(width, lines)) <= 80
    assert 1 == len({width(line.rpartition(" ")[0]) for line in lines if re.match(r"  \d", line)})


def test_too_many_differences_are_listed_and_common_bounds_stated_once():
    wide = search(purpose="[bold]all of them", **dict.fromkeys((*SIZES, "batch"), 3), losses=None)
    text = unwrapped("\n".join(table(report_of(wide, search(purpose="one", terms=7)))))
    assert "[bold]all of them servers 3, terms 3," in text
    assert "losses any" in text
    assert "one terms 7 " in text
    assert 1 == text.count("down 0")


def test_rows_and_the_gap_line_keep_the_caveats():
    first, second, third = grid()
    report = report_of(evolve(first, omits_added=True), second, stopped(third), untriggered=("progress",))
    rows = [line for line in table(report) if re.match(r"  \d", line)]
    assert [False, True, False, False] == [row.endswith("*") for row in rows]
    assert [False, False, False, True] == [row.endswith("UNFINISHED") for row in rows]
    gaps = unwrapped(summary(report)).partition("Not checked")[2]
    for caveat in ("1 UNFINISHED search", "your properties in 1 of", "progress (its"):
        assert caveat in gaps


@pytest.mark.parametrize("mutant", [None, "raft_mutants:LosesVote"])
@pytest.mark.parametrize(("verdict", "finished"), [(Verdict.VACUOUS, 3), (Verdict.INCOMPLETE, 2)])
def test_first_line_counts_the_finished_searches(verdict, finished, mutant):
    first, second, third = grid()
    limit = Stop.at_limit(StopReason.SECONDS, 9) if verdict is Verdict.INCOMPLETE else None
    report = report_of(first, second, stopped(third), verdict=verdict, stop=limit)
    report = evolve(report, case=evolve(report.case, mutant=mutant))
    assert re.match(rf"raft-election.*: {verdict.name}\b.* {finished} of 4 searches fin", headline(report))
    for text in (summary(report), render_report(report)):
        assert not re.search("survived|Every reachable|Every run", unwrapped(text))


@pytest.mark.parametrize("mutant", [None, "raft_mutants:LosesVote"])
def test_a_pass_with_an_unfinished_search_does_not_claim_every_run(mutant):
    report = report_of(stopped(grid()[0]))
    text = unwrapped(render_report(evolve(report, case=evolve(report.case, mutant=mutant))))
    assert "the rest of 1 UNFINISHED search" in text
    assert not re.search("survived|within the bounds", text)


def test_no_larger_model_is_suggested_before_all_searches_finish():
    assert "allow a longer search" in after_check(report_of(stopped(search(terms=2))))


def test_a_reduction_is_not_said_to_be_without_faults():
    report = report_of(*grid(), method=CONTESTED.description, bounds=CONTESTED.bounds)
    text = unwrapped(render_report(report, verbose=True))
    assert "crashes 0, network faults any" in text
    assert "0 entries, any network fault" in text
    assert not re.search(r"(losses|duplicates|cuts|in-flight|copies) \d", text)
    assert 0 == report.as_json()["parameters"]["losses"]


def test_an_ordinary_search_after_a_reduction_states_its_network():
    report = report_of(search(terms=2), method=CONTESTED.description, bounds=CONTESTED.bounds)
    assert "none (up to 2 in flight)" in unwrapped(render_report(report, verbose=True).replace("any", ""))


def test_what_a_further_search_exercised_is_not_listed_as_missing():
    further = search(terms=2)
    rule, *others = further.uncalled_rules
    result = evolve(further.result, witnesses={"leader-replaced": ""})
    report = report_of(evolve(further, result=result, uncalled_rules=tuple(others)))
    text = unwrapped(render_report(report, verbose=True))
    assert "leader-replaced" in text.partition("witnesses reached:")[2]
    assert 1 == text.count("leader-replaced")
    assert f"rules never called: {len(others)} of" in text
    assert rule not in text
    vacuous = evolve(report, result=evolve(report.result, verdict=Verdict.VACUOUS))
    assert "occurred in the first search" in headline(evolve(vacuous, unexercised=("leader-replaced",)))


def test_advice_names_no_bound_that_a_search_has_lifted():
    assert {"--crashes", "--losses"} <= set(re.findall(r"--[\w-]+", suggest_bounds(report_of())))
    assert not re.search("--(crashes|losses|in-flight|requests)", suggest_bounds(report_of(*grid())))
    report = report_of(search(terms=4), bounds_reached=("terms",))
    assert "--terms 5" in after_check(report)
    report = report_of(search(CONTESTED), bounds_reached=("in-flight",))
    assert "--in-flight" not in after_check(report)
