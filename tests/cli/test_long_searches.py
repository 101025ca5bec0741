"""The warning and the progress line of a search that takes long."""

import shlex

import pytest
from console import run_in_process

from seatrial.checker import further
from seatrial.checker.case import resolve_scenario
from seatrial.checker.search.verdict import Progress, ignore_progress
from seatrial.cli import forecast
from seatrial.cli.screen import fit_status, format_search_progress


@pytest.mark.parametrize(
    ("will_restart", "seconds", "warns"),
    [(True, 0, False), (True, 2, True), (False, 20, False), (False, 30, True)],
)
def test_few_states_warn_early_only_before_a_restart(capsys, will_restart, seconds, warns):
    on_progress = forecast.Forecast(ignore_progress, "large")
    on_progress.end_search(4, will_restart=will_restart)
    on_progress(Progress(7_531, 0, 1, 1, seconds))
    assert warns == bool(capsys.readouterr().err)


@pytest.mark.slow
def test_restarted_search_names_a_command_that_runs(capsys, monkeypatch):
    monkeypatch.setattr(forecast, "PATIENCE", 0)
    monkeypatch.setattr(further, "LARGE_STATES", 10)
    options = "--servers 2 --terms 3 --property log-matching --property election-safety"
    _, bounds, command, *_ = run_in_process(capsys, "check", "raft", *options.split()).err.splitlines()
    assert "Lower --terms," in bounds
    assert "log-matching" in command
    _, *arguments = shlex.split(command)
    assert "servers 2, terms 3" in run_in_process(capsys, *arguments, "--runs", 5).out


@pytest.mark.parametrize(
    ("given", "is_offered"), [({}, True), ({"terms": 5}, False), ({"servers": 5}, False)]
)
def test_four_servers_point_to_five(given, is_offered):
    lines = forecast.quicker_commands(
        "raft", resolve_scenario("raft"), {"servers": 4, "crashes": 2, **given}, ()
    )
    expected = ["    seatrial check raft --servers 5 --crashes 2"] if is_offered else []
    assert expected == [line for line in lines if "seatrial check" in line]


@pytest.mark.parametrize("width", [30, 78, 98])
def test_progress_line_fits(width):
    line = fit_status(format_search_progress(Progress(8_276_916, 31_592_838, 22, 1_535_228, 5)), width)
    assert len(line) <= width
    assert line.startswith("depth 22: 8,276,916 states")
