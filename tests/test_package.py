"""The wheel's contents, and its use beside a user's own `model`, `checker` and `properties` modules."""

from importlib.metadata import version
from pathlib import Path
from zipfile import ZipFile

import pytest
from console import ROOT
from wheels import Installation, installed_checkout

pytestmark = [pytest.mark.slow, pytest.mark.xdist_group("package")]  # the wheel is built once

MODULES = {
    "checker.py": "LIMIT = 3\n",
    "properties.py": '''
from seatrial.core import Shape, always

@always(Shape.ONE, int, cites="")
def never_three(count):
    """The counter never reaches three."""
    return "the counter is three" if count == 3 else None
''',
    "model.py": """
from checker import LIMIT
from properties import never_three

from seatrial.core import Action, ActionKind, Bound, Outcome, Parameter, ProcessId, Scenario, System

COUNTER = ProcessId("counter")
COUNT = ActionKind("count", "increment", (Action("count", ((COUNTER, "count"),), description="increment"),))

def build(parameters, protocol):
    return System(
        processes=(COUNTER,),
        initial_locals=(0,),
        react=lambda process, count, event: Outcome(count + 1),
        kinds=(COUNT,),
        bounds=(Bound("limit", parameters["limit"], int, lambda count: count),),
    )

mine = Scenario("mine", "A counter.", (Parameter("limit", "top count", LIMIT),), build, (never_three,))
""",
    "test_mine.py": """
from model import mine
from seatrial import Fuzz

class TestMine(Fuzz):
    scenario = mine
""",
}


@pytest.fixture
def installed() -> Installation:
    return installed_checkout()


@pytest.fixture
def user_directory(tmp_path: Path) -> Path:
    """Return a directory with a user's modules."""
    for name, text in MODULES.items():
        (tmp_path / name).write_text(text, encoding="utf-8")
    return tmp_path


def test_the_wheel_installs_seatrial_only(installed: Installation) -> None:
    """A top-level `model` package in the wheel would shadow the user's."""
    with ZipFile(installed.wheel) as archive:
        directories = {name.split("/")[0] for name in archive.namelist()}
    plugins = "_seatrial_hypothesis.py", "_seatrial_pytest.py"
    assert {"seatrial", *plugins, f"seatrial-{version('seatrial')}.dist-info"} == directories


def test_the_wheel_has_the_compiled_translations(installed: Installation) -> None:
    with ZipFile(installed.wheel) as archive:
        assert "seatrial/locale/zh_TW.json" in archive.namelist()


def test_user_model_with_installed_wheel(installed: Installation, user_directory: Path) -> None:
    """Fuzzing the user's `model:mine` finds its bug, and the trace replays."""
    location = installed.run(user_directory, "python -c 'import seatrial; print(seatrial.__file__)'")
    assert location.stdout.startswith(str(installed.environment)), location.stderr

    checked = installed.run(user_directory, "seatrial check model:mine --engine reference")
    assert (12, "model:mine: VIOLATED: never-three.") == (checked.returncode, checked.stdout.split("\n")[0])

    fuzzed = installed.run(user_directory, "python -m pytest -q -p no:cacheprovider test_mine.py")
    assert "1 failed" in fuzzed.stdout, fuzzed.stdout + fuzzed.stderr
    (trace,) = (user_directory / "seatrial-traces").iterdir()

    replayed = installed.run(user_directory, f"seatrial replay seatrial-traces/{trace.name} --import model")
    assert 12 == replayed.returncode, replayed.stderr
    assert "reproduced after 3 steps: the counter is three" in replayed.stdout


def test_the_wheel_has_the_templates(installed: Installation, user_directory: Path) -> None:
    """A model created from a template includes its mutant."""
    created = installed.run(user_directory, "seatrial new work --like work-queue")
    assert created.returncode == 0, created.stderr
    checked = installed.run(user_directory, "seatrial check work:work --mutant eager --engine reference")
    assert "work:work with the mutant eager: VIOLATED: no-job-is-lost." == checked.stdout.split("\n")[0]


def test_the_wheel_has_the_traces(installed: Installation) -> None:
    """`cite` and `gallery` need them. ``test_readme.py`` cites one."""
    traces = {path.relative_to(ROOT).as_posix() for path in (ROOT / "seatrial/traces").rglob("*.*")}
    with ZipFile(installed.wheel) as archive:
        assert traces <= set(archive.namelist())
