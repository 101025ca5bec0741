"""A parameter that a stored trace omits keeps its meaning, or else the user is told which setting is open."""

import gzip
import json
import warnings
from contextlib import suppress
from pathlib import Path

import pytest
from attrs import evolve
from console import run_in_process
from seatrial import CheckFailed, Cluster, ModelWarning, check, replay
from seatrial.checker.case import recorded_case
from seatrial.checker.start import recorded_run
from seatrial.checker.trace.choices import Choices
from seatrial.checker.trace.file import load
from seatrial.checker.trace.library import named_traces
from seatrial.checker.trace.recent import remember
from seatrial.core.parameter import OptionalParameter
from seatrial.registry import catalogue
from seatrial.registry.catalogue import find_scenario
from seatrial.stored.history import history_of
from seatrial.teaching.story import Story

from released_defaults import RECORDING

pytestmark = pytest.mark.slow

STACKED = "kubernetes-stacked"
RELEASED = json.loads(RECORDING.read_text(encoding="utf-8"))
PER_NODE = {"api_endpoint": "per-node"}


def changes(scenario):
    """Yield a line for each released default that has changed without a migration."""
    recorded = RELEASED[scenario.name]
    required = {
        parameter.name for parameter in scenario.parameters if not isinstance(parameter, OptionalParameter)
    }
    migrated = {
        item.name for item in scenario.parameters if getattr(item, "stored_default", None) is not None
    }
    for setting, changed in recorded.items():
        name, _, value = setting.partition("=")
        given = {name: int(value)} if setting else {}
        released = {**recorded[""], **changed, **given}
        in_a_file = {name: released[name] for name in released if name in required or name in given}
        stored = scenario.with_defaults(history_of(scenario).from_stored(in_a_file))
        new = scenario.with_defaults(given)
        for name, expected in released.items():
            if stored[name] != expected:
                yield f"{setting}: an omitted {name} meant {expected}, and means {stored[name]}"
            if new[name] != expected and name not in migrated:
                yield f"{setting}: the default of {name} was {expected}, and is {new[name]}"


def with_parameter(scenario, name, **changed):
    parameters = (evolve(item, **changed) if item.name == name else item for item in scenario.parameters)
    return evolve(scenario, parameters=tuple(parameters))


@pytest.mark.quick
def test_no_released_default_has_changed_without_a_migration():
    """To change the default of an optional parameter, keep the old one as its ``stored_default``."""
    assert [] == [(name, line) for name in RELEASED for line in changes(find_scenario(name))]


@pytest.mark.parametrize(
    ("name", "changed", "complaint"),
    [
        ("replicas", {"default": 3}, ": an omitted replicas meant 2, and means 3"),
        ("replicas", {"stored_default": 3}, ": an omitted replicas meant 2, and means 3"),
        ("health-check", {"default": 0}, "api-endpoint=4: an omitted health-check meant 1, and means 0"),
        ("terms", {"default": 13}, ": the default of terms was 12, and is 13"),
    ],
)
def test_a_changed_default_is_noticed(name, changed, complaint):
    assert complaint in changes(with_parameter(find_scenario(STACKED), name, **changed))


def test_a_stored_story_keeps_its_meaning_and_its_id_after_a_new_default(monkeypatch):
    def story(**parameters):
        cluster = Cluster(STACKED, control_planes=1, **parameters)
        cluster.crash("w1")
        return cluster.trace

    before = story()
    migrated = with_parameter(find_scenario(STACKED), "workers", default=2, stored_default=3)
    assert [] == list(changes(migrated))
    monkeypatch.setattr(catalogue, "find_listed", lambda *_: {STACKED: migrated})
    assert 3 == migrated.with_defaults(replay(before).parameters)["workers"]
    assert before.id == story(workers=3).id
    assert 2 == story().parameters["workers"]


def old_story(name, directory):
    """Return the file of a story that release 0.6 saved."""
    file = directory / f"{name}.json"
    file.write_bytes(
        gzip.decompress((Path(__file__).with_name("open-readings") / f"{name}.json.gz").read_bytes())
    )
    return file


def outcome(start, **parameters):
    """Return the verdict of single failures after a story, and the warnings."""
    with warnings.catch_warnings(record=True) as caught:
        warnings.simplefilter("always", ModelWarning)
        verdict = "violated"
        with suppress(CheckFailed):
            verdict = check(STACKED, start_from=start, events=1, **parameters).verdict
    return verdict, [str(warning.message) for warning in caught]


def open_settings(trace):
    return list(dict(Choices.read(trace, find_scenario(trace.scenario)).ambiguous))


@pytest.mark.quick
def test_an_open_setting_that_decides_the_verdict_is_named(tmp_path):
    file = old_story("full_nodes", tmp_path)
    verdict, [warning] = outcome(file, categories=["host"])
    assert "holds" == verdict
    assert "capacity=2 in Python" in warning
    assert "the verdict is VIOLATED" in warning
    assert ("violated", []) == outcome(file, categories=["host"], capacity=2)


def test_an_open_setting_that_decides_nothing_is_not_mentioned(tmp_path):
    assert ("holds", []) == outcome(old_story("three_workers", tmp_path), categories=["host"])


def test_a_copy_of_an_old_story_is_still_ambiguous(tmp_path):
    replay(old_story("full_nodes", tmp_path)).trace.save(tmp_path / "copy.json")
    assert "capacity" in open_settings(load(tmp_path / "copy.json"))


def test_a_run_that_continues_an_old_story_is_still_ambiguous(tmp_path):
    file = old_story("proxy_asks_readyz", tmp_path)
    advice = r"(?s)(?=.*the verdict is HOLDS).*health_check='readyz' in Python"
    with pytest.warns(ModelWarning, match=advice), pytest.raises(CheckFailed) as failure:
        check(STACKED, start_from=file, events=1, categories=["partition"])
    replayed = replay(file)
    played = Story.along(recorded_case(replayed.trace), replayed.run[:2])[-1]
    played.crash("w1")
    assert [(), ()] == [failure.value.report.trace.defaults, played.trace.defaults]


def test_a_given_capacity_leaves_the_health_check_open(tmp_path):
    trace = evolve(load(old_story("proxy_asks_readyz", tmp_path)), fixed=("capacity",))
    assert ["health-check"] == open_settings(trace)


def test_a_new_story_with_the_same_id_does_not_end_the_warning(tmp_path, monkeypatch):
    monkeypatch.setattr("seatrial.checker.trace.recent.cache", lambda: tmp_path)
    old = replay(old_story("full_nodes", tmp_path)).trace
    for trace in (old, evolve(old, defaults=("capacity",))):
        remember(trace.as_json())
    _, [warning] = outcome(old.id, categories=["host"])
    assert "--capacity 2" in warning


def test_the_id_in_a_report_warns_if_it_opens_the_story_with_a_given_capacity(tmp_path, monkeypatch):
    monkeypatch.setattr("seatrial.checker.trace.recent.cache", lambda: tmp_path)
    for given in ({"capacity": 2}, {}):
        trace = Cluster(STACKED, control_planes=1, workers=2, **given).save(tmp_path / "story.json")
        recorded_run(tmp_path / "story.json")
    for _ in range(2):
        with pytest.warns(ModelWarning, match="two traces have the id"):
            assert recorded_run(trace.id).trace.fixed


def test_no_built_in_story_is_ambiguous():
    traces = [load(file) for file in named_traces().values()]
    assert [] == [trace.id for trace in traces if open_settings(trace)]


@pytest.mark.stages("random-runs")
def test_random_runs_name_an_open_setting(tmp_path, capsys):
    command = ("simulate", STACKED, "--start-from", old_story("proxy_asks_readyz", tmp_path), "--runs", 1)
    options = ("--steps", 5, "--recovery-steps", 0)
    assert 1 == run_in_process(capsys, *command, *options).err.count("as in --health-check readyz")
    assert "" == run_in_process(capsys, *command, *options, "--health-check", "tcp").err


@pytest.mark.parametrize(
    "parameters",
    [{"workers": 2}, {"workers": 2, "capacity": 2}, PER_NODE, {**PER_NODE, "health_check": "readyz"}],
)
def test_a_new_story_is_unambiguous(parameters, tmp_path):
    cluster = Cluster(STACKED, **parameters)
    cluster.settle()
    cluster.save(tmp_path / "story.json")
    assert [] == open_settings(load(tmp_path / "story.json"))
