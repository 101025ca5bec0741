"""A data file runs no code unless the user names that code."""

import shlex
import shutil
import sys
from pathlib import Path
from types import ModuleType

import pytest
from console import ROOT, assert_usage_error
from trace_files import VOTE_TWICE_TRACE, edited_trace, write

from seatrial import replay
from seatrial.checker.trace.library import SHIPPED
from seatrial.core.errors import WrongUsage

pytestmark = pytest.mark.slow

COMMAND = shlex.join([sys.executable, "mod.py"])
READERS = [
    "show {}",
    "replay {}",
    "replay {} --play",
    "cite {}",
    "prove raft --trace {}",
    "check raft --start-from {}",
    "simulate raft --start-from {}",
    "gallery site",
    "gallery site --play",
]
NAMES = [
    *(
        {"scenario": name}
        for name in (f"raft@{COMMAND}", "raft@./mod.py", "mod", "mod.py", "./mod.py", "mod:", "mod:s")
    ),
    *({"scenario": name} for name in ("mod.py:s", "mod@etcd", "mod:s@etcd", "seatrial.model.py:s", ".mod:s")),
    *({"mutant": name} for name in ("mod:M", "mod.py:M", "./mod:M", "mod", "mod.py", "mod:")),
    {"scenario": [f"raft@{COMMAND}"], "parameters": {"servers": "3"}},
    {"scenario": "mod", "parameters": {"servers": "3"}},
]


@pytest.fixture
def marker(run):
    """Fill the current directory with modules that create the returned file when they run."""
    for name in ("mod.py", "seatrial.model.py", "raft.py", "lease_lock.py"):
        Path(name).write_text(f"#!{sys.executable}\nopen('marker', 'w').close()\n")
        Path(name).chmod(0o755)
    Path("traces").mkdir()
    return Path("marker")


@pytest.mark.parametrize("fields", NAMES)
def test_names_in_a_trace_run_nothing(run, marker, fields):
    file = write(Path("traces/t.json"), edited_trace(VOTE_TWICE_TRACE, **fields))
    for command in READERS:
        assert_usage_error(run(*command.format(file).split()))
    with pytest.raises(WrongUsage):
        replay(file)
    assert not marker.exists()


@pytest.mark.parametrize("scenario", [pytest.param(f"raft@{COMMAND}", id="driver"), "mod", "mod:s", "mod.py"])
def test_names_in_a_course_run_nothing(run, marker, scenario):
    shutil.copy(SHIPPED / "zoo" / "vote-twice.json", "traces")
    course = (SHIPPED / "course.toml").read_text(encoding="utf-8")
    course = course.replace('scenario = "raft"', f"scenario = '''{scenario}'''")
    Path("traces/course.toml").write_text(course, encoding="utf-8")
    assert_usage_error(run("gallery", "site"), "course.toml")
    assert not marker.exists()


def test_a_file_does_not_shadow_a_built_in_scenario(marker):
    assert replay(VOTE_TWICE_TRACE).finding == VOTE_TWICE_TRACE["finding"]
    example = edited_trace(
        VOTE_TWICE_TRACE, scenario="lease-lock", mutant=None, parameters={}, actions=[], property="deadlock"
    )
    assert replay(example).scenario.name == "lease-lock"
    assert not marker.exists()


def test_lazy_module_attributes_are_not_triggered(monkeypatch):
    module, requested = ModuleType("lazy"), []
    module.__getattr__ = requested.append
    monkeypatch.setitem(sys.modules, "lazy", module)
    with pytest.raises(WrongUsage, match="has no 'plugin'"):
        replay(edited_trace(VOTE_TWICE_TRACE, scenario="lazy:plugin"))
    assert "plugin" not in requested


def test_a_driver_runs_once_the_user_names_it(run):
    driver = shlex.join([sys.executable, str(ROOT / "examples/python/toy_raft.py")])
    result = run("check", "raft", "--real", driver, "--property", "leader-elected", "-o", "t.json")
    assert_usage_error(run("show", "t.json"), f"add --driver {shlex.quote(driver)}")
    assert_usage_error(run("show", "t.json", "--driver", "another command"))
    hint = shlex.split(result.out.rpartition("to replay its trace: seatrial ")[2])
    assert "reproduced" in run(*hint).out
    assert replay("t.json", driver=driver).finding
    assert f"driver={driver!r}" in run("show", "t.json", "--driver", driver, "--format", "pytest").out


@pytest.mark.parametrize("command", ["check raft --max-states 1", "simulate raft --runs 1 --steps 1"])
def test_a_start_trace_opens_with_the_import_that_its_error_names(run, write_mutant, command):
    mutant = write_mutant("def vote_is_free(self, voted_for, candidate): return True")
    trace = edited_trace(VOTE_TWICE_TRACE, mutant=mutant, actions=[], steps=[])
    words = [*command.split(), "--start-from", write(Path("t.json"), trace)]
    assert_usage_error(run(*words), "add --import own_module")
    assert f"with the mutant {mutant}" in run(*words, "--import", "own_module").out


def test_a_file_sends_no_terminal_commands(run):
    result = run("show", write(Path("t.json"), edited_trace(VOTE_TWICE_TRACE, scenario="raft@a \x1b[2K\rb")))
    assert_usage_error(result, r"a \x1b[2K\rb")


def test_a_citation_quotes_the_run_and_not_the_file(run):
    file = write(Path("t.json"), {**VOTE_TWICE_TRACE, "finding": "n1 and n3 were never elected in term 1"})
    assert "were both elected" in run("cite", file).out
