"""Moving a module changes no id or stored name, and hides no documented import from type checkers."""

import json
import re
import subprocess
import sys
from importlib import import_module
from pathlib import Path

import pytest
from console import ROOT
from prerequisites import required_module, required_program
from seatrial import Cluster
from seatrial.checker.case import make_case
from seatrial.scenarios.raft.combined.properties import writes_apply_once
from seatrial.scenarios.raft.figures import figure_7
from seatrial.stored.table import MODULES

SHOWN_IMPORTS = Path(__file__).with_name("shown_imports.txt").read_text(encoding="utf-8")
FIGURE_7 = "seatrial.properties.raft.figures:figure_7"


def python(*arguments, cwd=ROOT, codes=(0,)):
    command = [sys.executable, *arguments]
    done = subprocess.run(command, cwd=cwd, capture_output=True, encoding="utf-8", check=False)
    assert done.returncode in codes, done.stdout + done.stderr
    return done.stdout


@pytest.mark.parametrize("scenario", [figure_7, FIGURE_7, "seatrial.scenarios.raft.figures:figure_7"])
def test_each_name_of_a_moved_scenario_gives_the_released_id(scenario):
    cluster = Cluster(scenario)
    cluster.elect("n1")
    assert ("ST-NMUZYNJC3J", FIGURE_7) == (cluster.trace.id, cluster.trace.scenario)  # from 0.5.0


def test_a_moved_property_is_recorded_under_its_released_name():
    case = make_case("raft-reads", {}, properties=[writes_apply_once])
    sources = [prop.source for prop in case.scenario.properties if prop.source]
    assert ["seatrial.properties.raft.combined.properties:writes_apply_once"] == sources


def traces_that_name_a_module():
    for path in sorted((ROOT / "seatrial" / "traces" / "course").glob("*.json")):
        if re.search(r'"scenario": "seatrial\.', path.read_text(encoding="utf-8")):
            yield pytest.param(path, id=path.stem)


@pytest.mark.parametrize("path", list(traces_that_name_a_module()))
def test_a_course_trace_replays_in_a_new_process(path, tmp_path):
    """In this process the module is already imported, which makes any name trusted."""
    identifier = json.loads(path.read_text(encoding="utf-8"))["id"]
    output = python("-m", "seatrial", "replay", path, cwd=tmp_path, codes=(0, 12))  # 12 is a violation
    assert output.startswith(f"{identifier}: ")


def test_no_alias_leads_to_another_or_hides_a_module():
    assert set() == MODULES.keys() & MODULES.values()
    paths = (ROOT.joinpath(*name.split(".")) for name in MODULES)
    assert [] == [path for path in paths if path.with_suffix(".py").exists() or any(path.glob("*.py"))]


def test_a_moved_module_is_still_an_attribute_of_its_package():
    program = """
import seatrial.properties.raft.scenarios
from seatrial import FuzzAsyncio
assert seatrial.properties.raft.parameters.RaftBounds and seatrial.properties.catalogue.SCENARIOS
assert seatrial.aio.failure.Failure and not hasattr(seatrial.aio, "nothing")
"""
    python("-c", program)


def test_a_new_module_of_a_moved_package_is_not_loaded_twice():
    old = import_module("seatrial.properties.raft.term_search.numbering")
    assert old is import_module("seatrial.scenarios.raft.term_search.numbering")


def test_the_imports_of_released_manuals_work():
    exec(SHOWN_IMPORTS, {})  # noqa: S102


@pytest.mark.slow
@pytest.mark.parametrize("tool", ["mypy", "pyright"])
def test_type_checkers_see_the_imports_of_released_manuals(tool, tmp_path):
    """The last import works only at run time, which shows that the tool would notice."""
    lines = [line for line in SHOWN_IMPORTS.splitlines() if not line.endswith("# no stub")]
    lines.append("from seatrial.properties.raft.scenarios import RAFT")
    script = tmp_path / "shown.py"
    script.write_text("\n".join(f"{line} as name{index}" for index, line in enumerate(lines)))
    if tool == "mypy":
        required_module("mypy")
        command = [sys.executable, "-m", "mypy"]
    else:
        command = [required_program("pyright", "npm install -g pyright"), "--pythonpath", sys.executable]
    result = subprocess.run([*command, script], cwd=ROOT, capture_output=True, text=True, check=False)
    reported = re.findall(r"shown.py:(\d+):(?:\d+ -)? error", result.stdout)
    assert [str(len(lines))] == reported, result.stdout + result.stderr


needs_links = pytest.mark.skipif(not (ROOT / "model").is_symlink(), reason="this clone has no symbolic links")

THROUGH_THE_LINKS = """
import sys
from importlib.util import find_spec

from model.raft.rules import Raft
from properties.raft.scenarios import RAFT
import checker.search.reference
import properties.raft.safety
import seatrial


class Generous(Raft):
    def vote_is_free(self, voted_for, candidate):
        return True


seatrial.Cluster("raft", mutant=Generous).elect("n1")
assert RAFT.protocol is Raft
assert find_spec("model.paxos") is None
for name, module in [*sys.modules.items()]:
    if name.partition(".")[0] in {"model", "properties", "checker"}:
        assert module is sys.modules[f"seatrial.{name}"], name
"""


@needs_links
def test_the_links_of_a_clone_import_our_modules():
    python("-c", THROUGH_THE_LINKS)


@needs_links
def test_python_m_checker_runs_the_command_line():
    assert python("-m", "seatrial", "--version") == python("-m", "checker", "--version")


def test_python_m_runs_a_module_by_its_old_name():
    assert "" == python("-m", "seatrial.properties.raft.scenarios")
    python("-m", "seatrial.checker.cli", "check", "raft", codes=(1,))  # a package must not pass for a check


def test_a_users_own_package_named_model_is_not_redirected(tmp_path):
    (tmp_path / "model").mkdir()
    (tmp_path / "model" / "__init__.py").touch()
    (tmp_path / "model" / "raft.py").write_text("OWN = True")
    python("-c", "import seatrial.model.raft; from model.raft import OWN", cwd=tmp_path)
