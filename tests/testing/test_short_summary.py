"""Without ``-v``, pytest prints one row for each fuzz test, and one line on what was not covered."""

from unittest.mock import Mock

import pytest
from hypothesis import settings

from seatrial import Fuzz, WrongUsage
from seatrial.testing.pytest_plugin import PROPERTY, pytest_terminal_summary
from seatrial.testing.summary import ROW, row_of

TEST = "test_a.py::TestRaft::test_keeps_its_properties"


def report_of(statistics, test=TEST, outcome="passed"):
    properties = {PROPERTY: statistics, ROW: row_of(statistics)}
    return pytest.TestReport(test, ("", 0, ""), {}, outcome, None, "call", seatrial_statistics=properties)


def summary_of(*reports, is_terminal=True, verbosity=0):
    stats = {}
    for report in reports:
        stats.setdefault(report.outcome, []).append(report)
    reporter = Mock(stats=stats, isatty=is_terminal, verbosity=verbosity)
    reporter.config.stash = pytest.Stash()
    list(pytest_terminal_summary(reporter))
    return [call.args[0] for call in reporter.write_line.call_args_list]


COMMON = {
    "scenario": "shop",
    "runs": 1,
    "all steps": 9,
    "reached": ["paid"],
    "not reached": [],
    "taken": [],
    "never taken": [],
}
SMALL = report_of({**COMMON, "runs": 1000, "not reached": ["a", "b", "c"]}, "test_a.py::TestSmall")
LARGE = report_of(
    {**COMMON, "runs": 2, "never taken": ["pay"], "faults off": ["cuts"], "notes": ["clocks never drift"]},
    "test_a.py::TestLarge",
    "failed",
)

TABLE = [
    "test               runs  steps  never exercised",
    "TestSmall         1,000      9  a, b and 1 more",
    "TestLarge FAILED      2      9",
    "Not covered: larger bounds, and other runs (try --fuzz-time 10m).",
]


@pytest.mark.parametrize("is_terminal", [True, False])
def test_each_test_has_one_row(is_terminal):
    assert TABLE == summary_of(SMALL, LARGE, is_terminal=is_terminal)


@pytest.mark.parametrize("verbosity", [0, 1])
def test_a_failed_test_has_no_list_of_what_it_missed(verbosity):
    expected = ["test              runs  steps", "TestLarge FAILED     2      9"]
    assert expected == summary_of(LARGE, verbosity=verbosity)


def test_an_action_is_not_mistaken_for_a_witness():
    assert summary_of(report_of({**COMMON, "never taken": ["give-up"]}))[1].endswith("action give-up")


@pytest.mark.parametrize(
    ("faults", "expected"), [("ab", "a and b (turned off)."), ("abcde", "5 faults that were off (see -v).")]
)
def test_the_last_line_has_the_faults_that_were_off(faults, expected):
    report = report_of({**COMMON, "faults off": [*faults]})
    assert summary_of(report, report)[-1].endswith(f"; {expected}")
    assert any(line.endswith(", ".join(faults)) for line in summary_of(report, verbosity=1))


def test_a_long_list_is_wrapped_and_has_its_label_once():
    names = [f"witness-{number}" for number in range(50)]
    lines = summary_of(report_of({**COMMON, "not reached": names}), verbosity=1)
    assert max(map(len, lines)) <= 100
    assert f"not reached: {', '.join(names)}" in " ".join(" ".join(lines).split())


def test_the_details_of_one_test_are_not_credited_to_another():
    other = report_of({**COMMON, "sizes": {"n": [3], "m": [2, 1]}}, "test_a.py::TestOther")
    assert [
        "TestSmall",
        "  scenario: shop",
        "  witnesses reached: paid",
        "  not reached: a, b, c",
        "TestOther",
        "  scenario: shop",
        "  sizes tried: n = 3",
        "  sizes tried: m = 1, 2",
        "  witnesses reached: paid",
    ] == summary_of(SMALL, other, verbosity=1)[:-4]


@pytest.mark.slow
@pytest.mark.stages("events", "examples")
@pytest.mark.parametrize(("scenario", "is_cluster"), [("kubernetes-stacked", True), ("raft", False)])
def test_a_pass_is_three_lines_and_promises_no_availability(scenario, is_cluster):
    brief = settings(max_examples=1, stateful_step_count=2, database=None, derandomize=True)
    machine = type("Machine", (Fuzz,), {"scenario": scenario, "settings": brief})
    machine().test_keeps_its_properties()
    _heading, _row, not_covered = summary_of(report_of(machine.fuzzed), is_terminal=False)
    assert is_cluster == ("outages that end with the repair" in not_covered)


def test_events_in_a_fuzz_test_lead_to_check():
    machine = type("Machine", (Fuzz,), {"scenario": "kubernetes-stacked", "parameters": {"events": 1}})
    with pytest.raises(WrongUsage, match=r'check\("kubernetes-stacked", events=1\)'):
        machine().test_keeps_its_properties()


def test_what_qualifies_a_pass_is_shown_with_the_table():
    report = report_of({**COMMON, "recoveries": 50, "inconclusive": 49})
    assert "TestRaft: 49 of 50 recovery checks were inconclusive" in summary_of(report)
