"""Each case of a fuzz test stores its own examples, so one that passes cannot delete those of another."""

import re
import shutil

import pytest
from children import installed_copy
from console import SUPPORT_DIR
from hypothesis.database import InMemoryExampleDatabase
from prerequisites import required_module
from test_pytest_plugin import run_pytest

from seatrial.testing.fixed_keys import FixedKeyDatabase, stage_key

CONFTEST = """
import os
from pathlib import Path

from hypothesis import Phase, settings
from hypothesis.database import DirectoryBasedExampleDatabase

settings.register_profile(
    "own",
    max_examples=3,
    stateful_step_count=5,
    derandomize=False,
    database=DirectoryBasedExampleDatabase(Path(__file__).with_name("examples")),
    phases=[Phase[name] for name in os.environ["PHASES"].split()],
)
settings.load_profile("own")

def pytest_generate_tests(metafunc):
    if "hooked" in metafunc.fixturenames:
        metafunc.parametrize("hooked", [False, True], ids=["good", "bad"])
"""

BASES = {
    "Fuzz": """
class Base(Fuzz):
    scenario = "raft-election"
    parameters = {"servers": 1}
    recovery_steps = 0

    @invariant()
    def is_good(self):
        assert not (self.is_bad and any(server.term for server in self.cluster.servers)), "planted"
""",
    "FuzzAsyncio": """
class Base(FuzzAsyncio):
    hosts = 1

    async def boot(self, host):
        pass

    @operation
    async def work(self, host):
        assert not self.is_bad, "planted"
""",
}

IMPORTS = """
import pytest
from hypothesis.stateful import invariant
from seatrial import Fuzz, FuzzAsyncio, operation

pytestmark = pytest.mark.xdist_group("one")
"""

CLASSES = """
@pytest.mark.parametrize("is_bad", [False, True], ids=["good", "bad"])
class TestMark(Base):
    @pytest.fixture(autouse=True)
    def choose(self, is_bad):
        self.is_bad = is_bad

class TestInherited(TestMark):
    pass

class TestFixture(Base):
    @pytest.fixture(autouse=True, params=[False, True], ids=["good", "bad"])
    def choose(self, request):
        self.is_bad = request.param

class TestHook(Base):
    @pytest.fixture(autouse=True)
    def choose(self, hooked):
        self.is_bad = hooked

def make(value):
    class Made(Base):
        is_bad = value
    return Made

TestMade_good = make(False)
TestMade_bad = make(True)
"""

KINDS = ["Mark", "Inherited", "Fixture", "Hook", "Made"]


def failures(directory, *arguments, phases):
    """Run the tests, and return the file and the class of each case that fails. Only a bad case may."""
    variables = {"PHASES": phases, "COLUMNS": "300", "PYTHONPATH": installed_copy()}
    output = run_pytest(directory, {}, "--tb=no", "-rf", *arguments, code=1, **variables)
    assert not re.search(r"(?m)^FAILED \S*good", output), output
    cause = "(?:planted|work raises AssertionError)"
    return set(re.findall(rf"(?m)^FAILED \S*test_(\w+)\.py::Test([A-Za-z]+)\S*bad.*{cause}", output))


@pytest.fixture(scope="module")
def recorded(tmp_path_factory):
    """Return a project whose database has the failure of each bad case."""
    project = tmp_path_factory.mktemp("project")
    (project / "tests").mkdir()
    unshrunk = (SUPPORT_DIR / "unshrunk.py").read_text(encoding="utf-8")
    (project / "tests" / "conftest.py").write_text(unshrunk + CONFTEST)
    for name, base in BASES.items():
        (project / "tests" / f"test_{name}.py").write_text(IMPORTS + base + CLASSES)
    assert len(BASES) * len(KINDS) == len(failures(project, "-k", "bad", phases="generate"))
    return project


@pytest.mark.slow
@pytest.mark.parametrize(
    ("directory", "arguments"),
    [("tests", ["-p", "no:hypothesispytest"]), (".", ["-n", "1", "--dist", "loadgroup"])],
    ids=["from-another-directory-without-the-plugin-of-hypothesis", "xdist"],
)
def test_a_failure_is_replayed_after_its_sibling_has_passed(directory, arguments, recorded, tmp_path):
    if "-n" in arguments:
        required_module("xdist")
    project = shutil.copytree(recorded, tmp_path / "project", ignore=shutil.ignore_patterns("__pycache__"))
    expected = {(base, kind) for base in BASES for kind in KINDS}
    assert expected == failures(project / directory, *arguments, phases="reuse")


@pytest.mark.parametrize("suffix", [b"", b".secondary"])
def test_a_shared_example_is_hidden_only_from_the_case_that_passed(suffix):
    database, shared, key = InMemoryExampleDatabase(), stage_key("shared"), bytes(48) + suffix
    database.save(shared + suffix, b"example")
    good, bad = (FixedKeyDatabase(database, [stage_key(name), shared]) for name in ("good", "bad"))
    assert {b"example"} == good.fetch(key)
    good.delete(key, b"example")
    assert (set(), {b"example"}) == (good.fetch(key), bad.fetch(key))
    good.save(key, b"example")
    assert {b"example"} == good.fetch(key)


def test_an_own_example_is_deleted_without_a_trace():
    database = InMemoryExampleDatabase()
    own = FixedKeyDatabase(database, [stage_key("own")] * 2)
    own.save(bytes(48), b"example")
    own.delete(bytes(48), b"example")
    assert not any(database.data.values())
