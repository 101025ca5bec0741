"""Real recoveries with default timers took as long as the table of failures says."""

import sys
from pathlib import Path

import pytest
from attrs import evolve
from click.testing import CliRunner

sys.path.insert(0, str(Path(__file__).parents[2]))

from conformance.__main__ import main
from conformance.ha import commands
from conformance.ha.durations import (
    LOSSES,
    Measurement,
    Probe,
    failures,
    first_success,
    lasting_success,
    measurement_path,
)
from conformance.ha.ranges import compare
from conformance.ha.recording import COMMITTED

# The comparisons share their table.
pytestmark = [pytest.mark.xdist_group("conformance-durations"), pytest.mark.stages("events")]


def load(loss):
    return Measurement.load(measurement_path(COMMITTED, loss))


@pytest.mark.slow
@pytest.mark.parametrize("loss", LOSSES)
def test_each_duration_lies_in_its_range(loss):
    assert [] == [str(timing) for timing in compare(load(loss)) if not timing.agrees]


@pytest.mark.parametrize(
    ("loss", "changes", "subjects"),
    [
        ("leader", {"every_write": 300}, ["every write"]),
        ("leader", {"first_pod": None}, ["first new pod"]),
        ("leader", {"every_replica": 5}, ["every replica"]),
        ("worker", {"failed_writes": {"timeout": [3]}}, ["first write", "every write"]),
        ("worker", {"first_replica": 350}, ["first replica"]),
        ("zone", {"first_replica": 60, "every_replica": 590}, ["first replica", "every replica"]),
    ],
)
@pytest.mark.slow
def test_a_false_duration_disagrees(loss, changes, subjects):
    timings = compare(evolve(load(loss), **changes))
    assert subjects == [timing.subject for timing in timings if not timing.agrees]


@pytest.mark.parametrize(("seconds", "code", "text"), [(10, 0, "leader agrees"), (300, 1, "(OUTSIDE)")])
def test_the_command_reports_a_duration(tmp_path, seconds, code, text):
    evolve(load("leader"), every_write=seconds).save(measurement_path(tmp_path, "leader"))
    result = CliRunner().invoke(main, ["--compare-only", "--output", str(tmp_path)])
    assert code == result.exit_code
    assert text in result.output


@pytest.mark.parametrize(
    ("option", "text"), [("--compare-only", "no measurement"), ("--no-stories", "either")]
)
def test_durations_that_cannot_run_are_an_error(tmp_path, option, text):
    result = CliRunner().invoke(main, [option, "--durations", "--output", str(tmp_path)])
    assert 2 == result.exit_code
    assert text in result.output


def test_a_pause_lasts_until_no_write_fails():
    probes = [Probe(0, 6, "timeout"), Probe(1, 1.5, "201"), Probe(2, 8, "timeout"), Probe(3, 3.5, "201")]
    assert (1.5, 3.5) == (first_success(probes), lasting_success(probes))
    assert {"timeout": [0, 2]} == failures(probes)
    assert lasting_success(probes[:3]) is None


def test_a_measurement_sets_no_timer_of_a_server():
    timers = commands.DEFAULT_TIMERS
    flags = [
        *commands.etcd("cp1", ["cp1"], "new", timers),
        *commands.apiserver("cp1", ["cp1"], timers),
        *commands.manager("cp1", timers),
        *commands.scheduler("cp1"),
    ]
    words = ("timeout", "interval", "period", "seconds", "duration", "rate")
    assert [] == [flag for flag in flags if any(word in flag.partition("=")[0] for word in words)]
