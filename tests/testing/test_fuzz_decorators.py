"""``parametrize`` and ``@settings`` on a fuzz class, and the order of a failed test's output."""

import re

import pytest
from hypothesis import settings
from hypothesis.database import InMemoryExampleDatabase
from prerequisites import required_module
from test_pytest_plugin import run_pytest

from seatrial import Fuzz
from seatrial.checker.fuzzing.execution import Violated

pytestmark = [pytest.mark.slow, pytest.mark.stages("examples")]

HEADER = """
import pytest
from hypothesis import Phase, settings, strategies as st
from hypothesis.database import DirectoryBasedExampleDatabase
from hypothesis.stateful import invariant
from seatrial import Fuzz, FuzzAsyncio, operation

class Brief(Fuzz):
    scenario = "raft"
    recovery_steps = 0
    settings = settings(max_examples=2, stateful_step_count=5, derandomize=True)
"""

MARKED = """
class Mixin:
    parameters = {"crashes": 1, "servers": st.integers(4, 5)}

@pytest.mark.parametrize("servers, quorum_size", [(2, 2), (3, 2)])
class TestParameter(Brief, Mixin):
    @pytest.fixture(autouse=True)
    def remember(self, quorum_size):
        self.expected = quorum_size

    @invariant()
    def has_that_size(self):
        assert len(self.cluster.servers) == self.servers
        assert not hasattr(self, "quorum_size")

    def teardown_method(self):
        assert self.expected == 2
        assert self.parameters == {"crashes": 1, "servers": self.servers}
        assert self.fuzzed["steps"]

@pytest.mark.parametrize(argnames=["mutant"], argvalues=[["quorum-half"], [None]])
@pytest.mark.parametrize("parameters", [{"servers": 2}], ids=["two"])
class TestSetting(Brief):
    settings = settings(max_examples=5, stateful_step_count=10, derandomize=True)

@pytest.mark.parametrize("sevrers", [2])
class TestMisspelt(Brief):
    pass

@pytest.mark.parametrize("servers", [2])
class TestStrategy(Brief):
    parameters = st.just({"servers": 3})

@pytest.mark.parametrize("parameters", [[("servers", 2)]], ids=["pairs"])
class TestWrongType(Brief):
    pass

@pytest.mark.parametrize("mutant, servers", [("quorum-half", 2)])
class TestTaken(Brief):
    @pytest.fixture(autouse=True)
    def own_directory(self, tmp_path, mutant, servers):
        self.traces = tmp_path / f"{mutant}-{servers}"
        self.parameters = {"crashes": 1}

@pytest.mark.parametrize("hosts", [1, 2])
class TestProgram(FuzzAsyncio):
    settings = settings(max_examples=2, derandomize=True)

    async def boot(self, host):
        pass

    @operation
    async def read(self, host):
        assert len(self.cluster) == 1
"""


def outcomes(output):
    """Return the outcome of each case in the output of ``pytest -v``."""
    found = re.findall(r"::(\w+)::test_keeps_its_properties(\[.*\]) (PASSED|FAILED|ERROR)", output)
    return [f"{name}{case} {outcome}" for name, case, outcome in found]


def test_a_mark_sets_settings_and_parameters(run_pytest_here):
    output = run_pytest_here(HEADER + MARKED, "-v", "-p", "unshrunk", code=1)
    assert outcomes(output) == [
        "TestParameter[2-2] PASSED",
        "TestParameter[3-2] PASSED",
        "TestSetting[two-quorum-half] FAILED",
        "TestSetting[two-None] PASSED",
        "TestMisspelt[2] FAILED",
        "TestStrategy[2] FAILED",
        "TestWrongType[pairs] FAILED",
        "TestTaken[quorum-half-2] PASSED",
        "TestProgram[1] PASSED",
        "TestProgram[2] FAILED",
    ]
    assert "that takes it; set self.mutant there" in output
    assert "the argument servers=2 goes only to the fixture" in output
    assert "the argument quorum_size" not in output
    assert "Violated: election-safety" in output
    assert "raft has no parameter 'sevrers'; did you mean servers" in output
    assert 'write @pytest.mark.parametrize("parameters", [...])' in output


def test_an_indirect_argument_still_needs_its_fixture(run_pytest_here):
    test = "@pytest.mark.parametrize('mutant', ['x'], indirect=True)\nclass TestMine(Brief): pass"
    assert "uses no fixture 'mutant'" in run_pytest_here(HEADER + test, code=2)


PARTLY_INDIRECT = """
class Sized(Brief):
    settings = settings(max_examples=5, stateful_step_count=10, derandomize=True, phases=[Phase.generate])

    @pytest.fixture(autouse=True)
    def size(self, request):
        self.parameters = {"servers": request.param}

    @invariant()
    def has_that_size(self):
        assert len(self.cluster.servers) == 2

CASES = [(2, "quorum-half"), (2, None)]
"""

INDIRECT_MARKS = {
    "List": ['"size,mutant", CASES, indirect=["size"]'],
    "Tuples": ['("size", "mutant"), CASES, indirect=("size",)'],
    "Keywords": ['argnames="size, mutant", argvalues=CASES, indirect=["size"]'],
    "Stacked": ['"size", [2], indirect=True', '"mutant", ["quorum-half", None], indirect=[]'],
}


def test_the_direct_arguments_of_a_partly_indirect_mark_are_settings(run_pytest_here):
    source = HEADER + PARTLY_INDIRECT
    for name, marks in INDIRECT_MARKS.items():
        source += "".join(f"@pytest.mark.parametrize({mark})\n" for mark in reversed(marks))
        source += f"class Test{name}(Sized): pass\n"
    output = run_pytest_here(source, "-v", code=1)
    cases = ["[2-quorum-half] FAILED", "[2-None] PASSED"]
    assert [f"Test{name}{case}" for name in INDIRECT_MARKS for case in cases] == outcomes(output)
    assert "Violated: election-safety" in output
    assert "goes only to the fixture" not in output


STORED = """
def nobody_leads(cluster):
    return not cluster.leaders

def anything_goes(cluster):
    return True

@pytest.mark.parametrize("properties", [[nobody_leads], [anything_goes]], ids=["bad", "good"])
class TestMine(Brief):
    settings = settings(
        max_examples=5, derandomize=False, database=DirectoryBasedExampleDatabase("examples"), phases={phases}
    )
"""


def test_a_passing_case_leaves_the_stored_failure_of_another(run_pytest_here):
    first = HEADER + STORED.format(phases="list(Phase)")
    output = run_pytest_here(first, "-v", code=1)
    assert outcomes(output) == ["TestMine[bad] FAILED", "TestMine[good] PASSED"]
    replaying = HEADER + STORED.format(phases="[Phase.reuse]")
    assert "Violated: nobody-leads" in run_pytest_here(replaying, "-k", "bad", code=1)


def test_the_error_for_the_settings_decorator_shows_the_attribute(run_pytest_here):
    test = "@settings(max_examples=5)\nclass TestMine(Fuzz): pass"
    assert "settings = settings(max_examples=10)" in run_pytest_here(HEADER + test, code=2)


def test_a_worker_reports_that_error_for_an_asyncio_test(tmp_path):
    required_module("xdist")
    test = "@settings(max_examples=5)\nclass TestMine(FuzzAsyncio): pass"
    output = run_pytest(tmp_path, {"test_mine.py": HEADER + test}, "-n", "1", code=1)
    assert "settings = settings(max_examples=10)" in output


@pytest.mark.parametrize("arguments", [[], ["-n", "1"], ["-q", "-p", "seatrial.testing.pytest_plugin"]])
def test_the_counterexample_follows_the_coverage(arguments, tmp_path):
    if "-n" in arguments:
        required_module("xdist")
    test = "class TestMine(Brief): mutant = 'quorum-half'"
    output = run_pytest(tmp_path, {"test_mine.py": HEADER + test}, *arguments, code=1)
    before, _, failures = output.partition("= FAILURES =")
    assert "TestMine FAILED" in before
    after_the_trace = failures.partition("To replay it")[2].partition("= short test summary info =")[0]
    assert 1 <= len(after_the_trace.splitlines()) <= 3


def test_progress_never_exceeds_its_total(monkeypatch, tmp_path):
    """The stored failure of a bug that has been fixed is one run more than the series has planned."""
    members = {
        "scenario": "raft",
        "recovery_steps": 0,
        "traces": tmp_path,
        "settings": settings(max_examples=3, derandomize=False, database=InMemoryExampleDatabase()),
    }
    with pytest.raises(Violated):
        type("TestMine", (Fuzz,), {**members, "mutant": "quorum-half"})().test_keeps_its_properties()
    lines = []
    monkeypatch.setattr("seatrial.testing.fuzz.show_progress", lines.append)
    fixed = type("TestMine", (Fuzz,), members)
    fixed().test_keeps_its_properties()
    assert fixed.fuzzed["runs"] > 3
    counts = re.findall(r"run (\d+) of 3", "\n".join(lines))
    assert set(counts) == {"1", "2", "3"}
