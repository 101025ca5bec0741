"""Without ``-v``, pytest prints one short line for each fuzz test, and whatever qualifies its pass."""

import re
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
        "the mutated rule vote_is_free was never called, so the runs did not test it",
    ],
)
def test_a_caveat_keeps_its_line(caveat):
    lines = ["TestRaft: 2 runs", f"  {caveat}"]
    assert ["TestRaft: 2 runs.", f"  {caveat}"] == [*short_lines(TEST, lines)]


@pytest.mark.parametrize(
    ("is_terminal", "verbosity", "expected"),
    [
        (
            True,
            0,
            [
                "TestRaft: 2 runs. Not covered: power.",
                "Random runs can miss a bug.",
                "Add -v for details.",
                "Turn faults on",
            ],
        ),
        (True, 1, ["TestRaft: 2 runs", "  9 faults", "  faults that are off: power"]),
        (False, 0, ["TestRaft: 2 runs; 9 faults; faults that are off: power"]),
    ],
)
def test_only_a_terminal_gets_the_short_form(is_terminal, verbosity, expected):
    properties = [(PROPERTY, "TestRaft: 2 runs; 9 faults; faults that are off: power")]
    report = pytest.TestReport(TEST, ("", 0, ""), {}, "passed", None, "call", user_properties=properties)
    reporter = Mock(stats={"passed": [report]}, isatty=is_terminal, verbosity=verbosity)
    reporter.config.stash = pytest.Stash()
    pytest_terminal_summary(reporter)
    lines = [call.args[0] for call in reporter.write_line.call_args_list]
    assert expected == [re.split(r" To | It says | with `", line)[0] for line in lines]
