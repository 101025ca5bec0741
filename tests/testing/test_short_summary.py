"""Without ``-v``, pytest prints one row for each fuzz test, and whatever qualifies its pass."""

from unittest.mock import Mock

import pytest
from hypothesis import settings

from seatrial import Fuzz, WrongUsage
from seatrial.testing._summary import ROW, row_of
from seatrial.testing.pytest_plugin import PROPERTY, pytest_terminal_summary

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


LONGER = "Random runs can miss a bug. To fuzz for longer, add --fuzz-time 10m."

COMMON = {
    "scenario": "shop",
    "steps": 9,
    "reached": ["paid"],
    "not reached": [],
    "taken": [],
    "never taken": [],
}
SMALL = report_of({**COMMON, "runs": 1000, "not reached": ["a", "b", "c"]}, "test_a.py::TestSmall")
LARGE = report_of({**COMMON, "runs": 2, "sizes": {"n": [3]}}, "test_a.py::TestLarge", "failed")

TABLE = [
    "test               runs  steps  situations  not covered",
    "TestSmall         1,000      9      1 of 4  a, b and 1 more",
    "TestLarge FAILED      2      9      1 of 1",
    LONGER,
]


def test_a_terminal_gets_only_the_table():
    assert summary_of(SMALL, LARGE) == TABLE
    assert LONGER not in summary_of(LARGE)


def test_an_action_and_a_fault_are_not_mistaken_for_situations():
    report = report_of({**COMMON, "runs": 1, "never taken": ["give-up"], "faults off": ["stops"]})
    assert summary_of(report)[1].endswith("action give-up, fault stops (off)")


def test_a_pipe_gets_the_labels_too():
    labelled = "shop: 1,002 runs, 18 steps; sizes tried: n = 3; witnesses reached: paid; not reached: a, b, c"
    assert [labelled, "", *TABLE] == summary_of(SMALL, LARGE, is_terminal=False)


def test_no_line_is_long():
    report = report_of({**COMMON, "runs": 1, "not reached": [f"witness-{number}" for number in range(50)]})
    assert max(map(len, summary_of(report, is_terminal=False))) <= 100


@pytest.mark.parametrize("length", [1, 8, 29])
def test_a_line_break_keeps_a_parameter_with_its_values(length):
    sizes = {letter * length: [1, 2, 3] for letter in "abcdefgh"}
    lines = summary_of(report_of({**COMMON, "runs": 1, "sizes": sizes}), is_terminal=False)
    labelled = [line for line in lines if line.startswith("  sizes tried: ")]
    for name in sizes:
        assert any(f" {name} = 1, 2, 3" in line for line in labelled)
    assert max(map(len, lines)) <= 100


def test_long_values_are_wrapped_but_not_split():
    values = [f"compare and swap {number}" for number in range(9)]
    report = report_of({**COMMON, "runs": 1, "sizes": {"n": [1, 2], "operation": values}})
    lines = summary_of(report, is_terminal=False)
    for value in values:
        assert any(line.startswith("  sizes tried: ") and value in line for line in lines)
    assert max(map(len, lines)) <= 100


def test_the_details_of_one_test_are_not_credited_to_another():
    lines = summary_of(SMALL, LARGE, verbosity=1)
    assert [
        "TestLarge",
        "  shop: 2 runs, 9 steps; sizes tried: n = 3; witnesses reached: paid",
        *TABLE,
    ] == lines[2:]


@pytest.mark.parametrize(("scenario", "is_cluster"), [("kubernetes-stacked", True), ("raft", False)])
def test_a_pass_of_a_whole_cluster_does_not_promise_availability(scenario, is_cluster):
    brief = settings(max_examples=1, stateful_step_count=5, database=None, derandomize=True)
    machine = type("Machine", (Fuzz,), {"scenario": scenario, "settings": brief})
    machine().test_keeps_its_properties()
    for options in ({}, {"verbosity": 1}, {"is_terminal": False}):
        text = " ".join(summary_of(report_of(machine.fuzzed), **options))
        assert is_cluster == ("outages that end with the repair are accepted" in text)


def test_events_in_a_fuzz_test_lead_to_check():
    machine = type("Machine", (Fuzz,), {"scenario": "kubernetes-stacked", "parameters": {"events": 1}})
    with pytest.raises(WrongUsage, match=r'check\("kubernetes-stacked", events=1\)'):
        machine().test_keeps_its_properties()


def test_what_qualifies_a_pass_is_shown_with_the_table():
    report = report_of({**COMMON, "runs": 1, "recoveries": 50, "inconclusive": 49})
    assert "TestRaft: recovery checks: 50 (49 inconclusive)" in summary_of(report)
