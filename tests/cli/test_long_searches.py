"""The warning and the progress line of a search that takes long."""

import shlex

import dining
import pytest
from console import run_in_process

from seatrial.checker.case import resolve_scenario
from seatrial.checker.plan import main
from seatrial.checker.search.verdict import Progress, ignore_progress
from seatrial.cli import forecast
from seatrial.cli.screen import fit_status, format_search_progress


@pytest.fixture(autouse=True)
def timed_warnings(monkeypatch):
    """Turn on the warnings, which are off in all other tests."""
    monkeypatch.setattr(forecast, "PATIENCE", 5)
    monkeypatch.setattr(forecast, "SMALL_PATIENCE", 30)


@pytest.mark.parametrize(
    ("growth", "seconds", "events", "warnings"),
    [(2, 1, None, 1), (2, 0.1, None, 0), (1, 1, None, 0), (2, 1, 2, 0), (1, 0, 3, 1)],
)
def test_only_a_large_search_gets_a_warning(capsys, growth, seconds, events, warnings):
    forwarded = []
    on_progress = forecast.with_forecast(forwarded.append, dining.scenario, events)
    states = 0
    for depth in range(20):
        states += growth**depth
        on_progress(Progress(states, states, depth, growth**depth, depth * seconds))
    assert warnings == len(capsys.readouterr().err.splitlines())
    assert 20 == len(forwarded)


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
@pytest.mark.stages("states", "random-runs")
def test_restarted_search_names_a_command_that_runs(capsys, monkeypatch):
    monkeypatch.setattr(forecast, "PATIENCE", 0)
    monkeypatch.setattr(main, "LARGE_STATES", 10)
    options = "--servers 2 --terms 3 --property log-matching --property election-safety"
    _, advice = run_in_process(capsys, "check", "raft", *options.split()).err.split("result so far\n")
    bounds, command, *_ = advice.splitlines()
    assert "Lower --terms," in bounds
    assert "log-matching" in command
    _, *arguments = shlex.split(command)
    parameters = run_in_process(capsys, *arguments, "--runs", 5, "--format", "json").json["parameters"]
    assert (2, 3) == (parameters["servers"], parameters["terms"])


@pytest.mark.parametrize(
    ("given", "is_offered"),
    [({}, True), ({"terms": 5}, False), ({"servers": 5}, False), ({"crashes": 0}, False)],
)
def test_four_servers_point_to_five(given, is_offered):
    lines = forecast.quicker_commands(resolve_scenario("raft"), {"servers": 4, "crashes": 2, **given}, {})
    expected = ["    seatrial check raft --servers 5 --crashes 2"] if is_offered else []
    assert expected == [line for line in lines if "seatrial check" in line]


@pytest.mark.parametrize(
    ("name", "options"),
    [
        ("raft", {"deadlock": True}),
        ("raft", {"property_name": "entry-committed"}),
        ("raft-followers", {"property_name": "candidates-follow"}),
    ],
)
def test_no_command_is_offered_for_another_question(name, options):
    lines = forecast.quicker_commands(resolve_scenario(name), {"servers": 4}, options)
    assert ["  Lower --servers, or set --time-limit."] == lines


def test_advice_names_a_lifted_bound_and_keeps_exemptions():
    lines = forecast.quicker_commands(resolve_scenario("raft"), {"in-flight": None}, {"never": ("request",)})
    assert [
        "  Lower --in-flight, or try random runs:",
        "    seatrial simulate raft --in-flight none --never request --time-limit 10",
    ] == lines


@pytest.mark.parametrize(
    ("given", "options", "lower"),
    [
        ({"servers": 5}, {}, None),
        ({"servers": 7, "terms": 1}, {"workers": 2}, None),
        ({"servers": 5, "terms": 3}, {}, "--terms"),
        ({"servers": 5}, {"engine": "compiled"}, "--servers"),
        ({"servers": 4}, {}, "--servers"),
    ],
)
def test_fewer_servers_are_advised_only_for_the_ordinary_search(given, options, lower):
    raft = resolve_scenario("raft")
    assert (lower is None) == forecast.is_routine(raft, given, options)
    if lower:
        assert f"  Lower {lower}, or try random runs:" == forecast.quicker_commands(raft, given, options)[0]


@pytest.mark.slow
@pytest.mark.stages("states")
def test_five_servers_get_no_warning(capsys, monkeypatch):
    monkeypatch.setattr(forecast, "SMALL_PATIENCE", 0)
    command = "check raft --servers 5 --terms 1 --entries 0 --requests 0 --crashes 0"
    assert "may take minutes" not in run_in_process(capsys, *command.split()).err


@pytest.mark.parametrize("width", [30, 78, 98])
def test_progress_line_fits(width):
    line = fit_status(format_search_progress(Progress(8_276_916, 31_592_838, 22, 1_535_228, 5)), width)
    assert len(line) <= width
    assert line.startswith("depth 22: 8,276,916 states")
