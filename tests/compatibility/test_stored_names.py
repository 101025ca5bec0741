"""Stored data keeps the former names of properties and modules, because trace ids hash them."""

import json
import re
import shutil
import subprocess
import sys
from pkgutil import resolve_name

import pytest
from console import ROOT, assert_usage_error, run_in_process
from seatrial import Cluster, check, replay
from seatrial.article import catalogue as article
from seatrial.checker.added import find_function
from seatrial.checker.case import make_case
from seatrial.checker.trace.file import read
from seatrial.checker.trace.library import SHIPPED
from seatrial.checker.trace.trust import check_names
from seatrial.properties.raft.combined import writes_apply_once
from seatrial.registry.catalogue import find_property, recorded_property_name, scenarios
from seatrial.scenarios.raft.figures import figure_7
from seatrial.stored.names import PROPERTIES, current_reference, swap_names
from seatrial.teaching.course import load_courses

OLD_NAMES = {new: old for old, new in PROPERTIES.items()}
TRACE = json.loads((SHIPPED / "zoo" / "watch-skips-one.json").read_bytes())
OLD = TRACE["property"]
NEW = PROPERTIES[OLD]
FIGURE_7 = "seatrial.properties.raft.figures:figure_7"
TABLES = json.loads((ROOT / "seatrial" / "stored" / "names.json").read_bytes())


def test_each_stored_name_finds_its_property():
    for scenario in (*scenarios(), *article.SCENARIOS):
        for prop in scenario.all_properties:
            if old := OLD_NAMES.get(prop.name):
                assert prop == find_property(scenario, recorded_property_name(scenario, old))


def test_swapping_twice_keeps_a_users_property_under_either_name():
    assert {OLD: 1, NEW: 2} == swap_names(swap_names({OLD: 1, NEW: 2}))


def test_a_trace_shows_the_current_name_and_stores_the_former():
    trace = read(TRACE, "trace")
    replayed = replay(trace)
    assert NEW == trace.property == replayed.trace.property
    assert (TRACE["id"], TRACE["finding"]) == (replayed.trace.id, replayed.finding)
    assert OLD == replayed.trace.as_json()["property"]


def test_a_report_has_the_current_name_except_in_its_trace():
    report = check(TRACE["scenario"], mutant="watch-skips-one", violates=NEW, **TRACE["parameters"]).as_json()
    assert "violated" == report["properties"][NEW]
    assert OLD == report.pop("trace")["property"]
    assert OLD not in json.dumps(report)


@pytest.mark.slow
@pytest.mark.parametrize("option", ["--property", "--never"])
def test_a_former_name_is_refused_as_input(option, capsys):
    assert_usage_error(run_in_process(capsys, "check", TRACE["scenario"], option, OLD), OLD)


def test_the_refusal_gives_the_current_name(capsys):
    result = run_in_process(capsys, "check", TRACE["scenario"], "--property", OLD)
    assert_usage_error(result, f"it is now called {NEW}")


@pytest.mark.slow
@pytest.mark.parametrize("scenario", [figure_7, "seatrial.scenarios.raft.figures:figure_7"])
def test_a_moved_scenario_gives_the_released_id(scenario):
    cluster = Cluster(scenario)
    cluster.elect("n1")
    assert ("ST-NMUZYNJC3J", FIGURE_7) == (cluster.trace.id, cluster.trace.scenario)  # from 0.5.0
    assert "ST-NMUZYNJC3J" == replay(json.loads(json.dumps(cluster.trace.as_json()))).trace.id


def test_a_moved_property_is_recorded_under_its_released_name():
    case = make_case("raft-reads", {}, properties=[writes_apply_once])
    sources = [prop.source for prop in case.scenario.properties if prop.source]
    assert ["seatrial.properties.raft.combined.properties:writes_apply_once"] == sources
    assert writes_apply_once is find_function(sources[0])


@pytest.mark.parametrize(
    "reference",
    [
        "seatrial.model.raft.variants.transfer.rules:Transfer",
        "seatrial.model.raft.variants.new_leader:Prompt",
    ],
)
def test_a_trace_may_name_a_moved_or_renamed_class(reference):
    assert reference != current_reference(reference)
    assert isinstance(resolve_name(current_reference(reference)), type)
    check_names("trace", "raft", reference)


def test_every_moved_module_and_name_exists():
    """If this fails after a move, update the table, or old traces will not open."""
    for module in (*TABLES["moved_modules"].values(), *TABLES["stored_modules"].values()):
        resolve_name(f"{module}:")
    for module, names in TABLES["moved_names"].items():
        for name in names:
            resolve_name(current_reference(f"{module}:{name}"))


def traces_that_name_a_module():
    """Return one trace of the course for each module, since a module is trusted as a whole."""
    by_module = {}
    for path in sorted((SHIPPED / "course").glob("*.json")):
        if found := re.search(r'"scenario": "(seatrial\.[\w.]+)', path.read_text(encoding="utf-8")):
            by_module.setdefault(found[1], pytest.param(path, id=path.stem))
    return [*by_module.values()]


@pytest.mark.slow
@pytest.mark.parametrize("path", traces_that_name_a_module())
def test_a_course_trace_replays_in_a_new_process(path, tmp_path):
    """In this process the module is already imported, which makes any name trusted."""
    command = [sys.executable, "-m", "seatrial", "replay", path]
    done = subprocess.run(command, cwd=tmp_path, capture_output=True, encoding="utf-8", check=False)
    assert done.returncode in {0, 12}, done.stderr  # 12 is a violation
    assert done.stdout.startswith(f"{json.loads(path.read_bytes())['id']}: ")


@pytest.mark.slow
def test_a_copy_of_the_course_of_0_9_keeps_the_goal_of_its_exercise(tmp_path):
    traces = shutil.copytree(SHIPPED, tmp_path / "traces")
    file = traces / "course.toml"
    file.write_text(file.read_text("utf-8").replace('"leader-deposed"', '"leader-unseated"'), "utf-8")
    assert "leader-unseated" in file.read_text("utf-8")
    assert "leader-deposed" in [lesson.task.goal for lesson in load_courses(traces)[0].lesson if lesson.task]
