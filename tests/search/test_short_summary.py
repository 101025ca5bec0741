"""Without ``-v``, pytest prints one short line for each fuzz test, and whatever qualifies its pass."""

from unittest.mock import Mock

import pytest

from seatrial.testing.pytest_plugin import PROPERTY, pytest_terminal_summary, short_lines

TEST = "test_a.py::TestRaft::test_keeps_its_properties"


def test_a_line_names_the_test_and_its_gaps():
    lines = ["raft: 1 run, 9 steps", "  bounds: terms 2", "  not reached: a", "  faults that were off: b, c"]
    assert ["raft: 1 run, 9 steps in TestRaft. Not covered: a, b and c."] == [*short_lines(TEST, lines)]


def test_many_gaps_are_counted():
    lines = ["TestRaft: 2 runs", "  never injected: a, b, c, d, e", "  recovery checks: 5 (0 inconclusive)"]
    lines += ["  10 faults, 0 messages", "  succeeded: write 10 of 20, read 1,000 of 1,000"]
    assert ["TestRaft: 2 runs. Not covered: a, b, c and 2 more."] == [*short_lines(TEST, lines)]


@pytest.mark.parametrize(
    "caveat",
    [
        "NOT checked: one-vote-per-term",
        "NOT tested under power: files that C code such as sqlite3 writes",
        "still waiting after recovery: 19 operations",
        "0 faults, 12 messages",
        "succeeded: write 1,200 of 1,310, read 0 of 211",
        "uncaught but tolerated: 15, such as KeyError: 'x'",
        "recovery checks: 50 (49 inconclusive)",
        "linearizable histories: 91 (9 more undecided)",
        "linearizable histories: 7 (23 more in which no operation returned)",
        "the mutated rule vote_is_free was never called, so the runs did not test it",
    ],
)
def test_a_caveat_keeps_its_line(caveat):
    lines = ["TestRaft: 2 runs", f"  {caveat}"]
    assert ["TestRaft: 2 runs.", f"  {caveat}"] == [*short_lines(TEST, lines)]


def report_of(statistics, test=TEST, outcome="passed"):
    properties = [(PROPERTY, statistics)]
    return pytest.TestReport(test, ("", 0, ""), {}, outcome, None, "call", user_properties=properties)


def summary_of(*reports, is_terminal=True, verbosity=0):
    stats = {}
    for report in reports:
        stats.setdefault(report.outcome, []).append(report)
    reporter = Mock(stats=stats, isatty=is_terminal, verbosity=verbosity)
    reporter.config.stash = pytest.Stash()
    pytest_terminal_summary(reporter)
    return [call.args[0] for call in reporter.write_line.call_args_list]


LONGER = "Random runs can miss a bug. To fuzz for longer, add --fuzz-time 10m."
DETAILS = "Add -v for any further details of each test."
FAULTS = "Some faults were off. Set `parameters` in Fuzz, or `faults` in FuzzAsyncio."


@pytest.mark.parametrize(
    ("is_terminal", "verbosity", "expected"),
    [
        (True, 0, ["TestRaft: 2 runs. Not covered: power.", LONGER, DETAILS, FAULTS]),
        (True, 1, ["TestRaft: 2 runs", "  9 faults", "  faults that are off: power", LONGER, FAULTS]),
        (False, 0, ["TestRaft: 2 runs; 9 faults; faults that are off: power"]),
    ],
)
def test_only_a_terminal_gets_the_short_form(is_terminal, verbosity, expected):
    report = report_of("TestRaft: 2 runs; 9 faults; faults that are off: power")
    assert expected == summary_of(report, is_terminal=is_terminal, verbosity=verbosity)


def test_the_details_of_one_test_are_not_credited_to_another():
    common = {
        "scenario": "shop",
        "steps": 9,
        "reached": [],
        "not reached": [],
        "taken": [],
        "never taken": [],
    }
    small = report_of({**common, "runs": 100}, "test_a.py::TestSmall")
    large = report_of({**common, "runs": 2, "sizes": {"n": [3]}}, "test_a.py::TestLarge", "failed")
    assert [
        "shop: 100 runs, 9 steps in TestSmall",
        "shop: 2 runs, 9 steps in TestLarge",
        "  sizes tried: n = 3",
        "  This test FAILED.",
        LONGER,
    ] == summary_of(small, large, verbosity=1)
    assert LONGER not in summary_of(large)
