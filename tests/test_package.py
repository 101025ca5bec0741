"""The wheel's contents, and its use beside a user's own `model`, `checker` and `properties` modules."""

import os
import shutil
import subprocess
import sys
import sysconfig
import venv
from importlib.metadata import version
from pathlib import Path
from zipfile import ZipFile

import pytest
from prerequisites import require_build_backend

pytestmark = [pytest.mark.slow, pytest.mark.xdist_group("package")]  # the wheel is built once

ROOT = Path(__file__).parents[1]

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


@pytest.fixture(scope="module")
def wheel(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """Build the wheel from a copy without the repository's top-level links."""
    require_build_backend()
    source, dist = tmp_path_factory.mktemp("source"), tmp_path_factory.mktemp("dist")
    shutil.copytree(ROOT / "seatrial", source / "seatrial", ignore=shutil.ignore_patterns("__pycache__"))
    for name in ("pyproject.toml", "README.md", "LICENSE", "_seatrial_hypothesis.py", "_seatrial_pytest.py"):
        shutil.copy(ROOT / name, source)
    pip("wheel", "--no-deps", "--no-build-isolation", "--wheel-dir", dist, source)
    (built,) = dist.iterdir()
    return built


@pytest.fixture(scope="module")
def user_directory(wheel: Path, tmp_path_factory: pytest.TempPathFactory) -> Path:
    """Return a directory with a user's modules and a fresh environment that has the wheel installed."""
    directory = tmp_path_factory.mktemp("user")
    venv.create(directory / "venv")
    pip("--python", directory / "venv", "install", "--no-deps", "--no-index", wheel)
    # Reuse this environment's libraries through a .pth file, which omits its editable seatrial.
    (site,) = (directory / "venv" / "lib").glob("python*/site-packages")
    (site / "libraries.pth").write_text(sysconfig.get_path("purelib"), encoding="utf-8")
    for name, text in MODULES.items():
        (directory / name).write_text(text, encoding="utf-8")
    return directory


def pip(*arguments: object) -> None:
    subprocess.run([sys.executable, "-m", "pip", "--quiet", *map(str, arguments)], check=True)


def run(directory: Path, program: str, *arguments: str) -> subprocess.CompletedProcess[str]:
    """Run a program from the fresh environment in the user's directory."""
    environment = {name: value for name, value in os.environ.items() if name != "PYTHONPATH"}
    return subprocess.run(
        [directory / "venv" / "bin" / program, *arguments],
        cwd=directory,
        env=environment,
        capture_output=True,
        text=True,
        check=False,
    )


def test_the_wheel_installs_seatrial_only(wheel: Path) -> None:
    """A top-level `model` package in the wheel would shadow the user's."""
    with ZipFile(wheel) as archive:
        directories = {name.split("/")[0] for name in archive.namelist()}
    plugins = "_seatrial_hypothesis.py", "_seatrial_pytest.py"
    assert {"seatrial", *plugins, f"seatrial-{version('seatrial')}.dist-info"} == directories


def test_the_wheel_has_the_compiled_translations(wheel: Path) -> None:
    with ZipFile(wheel) as archive:
        assert "seatrial/locale/zh_TW.json" in archive.namelist()


def test_user_model_with_installed_wheel(user_directory: Path) -> None:
    """Fuzzing the user's `model:mine` finds its bug, and the trace replays."""
    location = run(user_directory, "python", "-c", "import seatrial; print(seatrial.__file__)")
    assert location.stdout.startswith(str(user_directory)), location.stderr

    checked = run(user_directory, "seatrial", "check", "model:mine", "--engine", "reference")
    assert (12, "model:mine: VIOLATED: never-three.") == (checked.returncode, checked.stdout.split("\n")[0])

    fuzzed = run(user_directory, "python", "-m", "pytest", "-q", "-p", "no:cacheprovider", "test_mine.py")
    assert "1 failed" in fuzzed.stdout, fuzzed.stdout + fuzzed.stderr
    (trace,) = (user_directory / "seatrial-traces").iterdir()

    replayed = run(user_directory, "seatrial", "replay", str(trace), "--import", "model")
    assert 12 == replayed.returncode, replayed.stderr
    assert "reproduced after 3 steps: the counter is three" in replayed.stdout


def test_the_wheel_has_the_templates(user_directory: Path) -> None:
    """A model created from a template includes its mutant."""
    created = run(user_directory, "seatrial", "new", "work", "--like", "work-queue")
    assert created.returncode == 0, created.stderr
    checked = run(
        user_directory, "seatrial", "check", "work:work", "--mutant", "eager", "--engine", "reference"
    )
    assert "work:work with the mutant eager: VIOLATED: no-job-is-lost." == checked.stdout.split("\n")[0]


def test_the_wheel_has_the_traces(user_directory: Path, wheel: Path) -> None:
    """`cite` and `gallery` need them."""
    traces = {path.relative_to(ROOT).as_posix() for path in (ROOT / "seatrial/traces").rglob("*.*")}
    with ZipFile(wheel) as archive:
        assert traces <= set(archive.namelist())
    assert "n1 and n3 were both elected" in run(user_directory, "seatrial", "cite", "ST-2PAWDJDPDQ").stdout
