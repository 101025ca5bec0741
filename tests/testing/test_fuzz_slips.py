"""Ordinary mistakes in a `Fuzz` test do not pass silently, and its settings mean what they say."""

import os
import re
import subprocess
import sys
import unittest
from importlib import import_module
from pathlib import Path
from tempfile import mkdtemp

import pytest
from console import SUPPORT_DIR
from hypothesis import reproduce_failure, settings

from seatrial import CheckFailed, Fuzz, WrongUsage
from seatrial.testing import progress

pytestmark = [pytest.mark.slow, pytest.mark.stages("examples")]

QUICK = settings(max_examples=1, stateful_step_count=5, derandomize=True, database=None)

SOURCE = """
from hypothesis.stateful import invariant

class Mine:
    @invariant()
    def mine(self):
        servers = self.cluster.servers
        {}
"""


def fuzz(*bases, **members):
    test = type("TestMine", (*bases, Fuzz), {"scenario": "raft-election", "settings": QUICK} | members)
    test().test_keeps_its_properties()
    return test.fuzzed


def test_the_assertion_methods_of_unittest_are_no_forgotten_checks():
    def forgotten(self):
        assert self.cluster.servers

    assert fuzz(unittest.TestCase)
    with pytest.raises(WrongUsage, match="would ignore forgotten in"):
        fuzz(unittest.TestCase, forgotten=forgotten)


@pytest.fixture(autouse=True)
def fuzz_invariant(tmp_path, monkeypatch):
    """Return a function that runs a test whose invariant ends with a line of source."""
    monkeypatch.chdir(tmp_path)

    def fuzz_invariant(line):
        directory = Path(mkdtemp(dir=tmp_path))  # a file's source is cached by its path
        (directory / "slips.py").write_text(SOURCE.format(line))
        monkeypatch.syspath_prepend(directory)
        fuzz(import_module("slips").Mine, __module__="slips", parameters={"servers": 1})

    yield fuzz_invariant
    sys.modules.pop("slips", None)


@pytest.mark.parametrize(
    "test",
    [
        pytest.param("(s.term < 0 for s in servers)", marks=pytest.mark.quick),
        "[s.term < 0 for s in servers], 'a message'",
        "not servers or (s.term < 0 for s in servers)",
        "all((a.term < b.term for a in servers) for b in servers)",
        "[bool(s.log) for s in servers]",
        "map(lambda s: s.term < 0, servers)",
    ],
)
def test_an_assertion_without_all_is_refused(fuzz_invariant, test):
    with pytest.raises(WrongUsage, match=r"put all.*slips.py, line 8"):
        fuzz_invariant(f"assert {test}")


@pytest.mark.filterwarnings("error")
@pytest.mark.parametrize(
    "test",
    ["[s for s in servers if s.term >= 0]", "{s.term for s in servers}", "not [s.term < 0 for s in ()]"],
)
def test_a_list_may_be_tested_for_items(fuzz_invariant, test):
    fuzz_invariant(f"assert {test}")


@pytest.mark.quick
@pytest.mark.parametrize(
    ("indent", "problem"),
    [(0, "mine is in no.*line 10"), (4, "a later.*line 6"), (8, "mine is in no.*line 10")],
)
def test_an_invariant_that_no_test_runs_is_refused(fuzz_invariant, indent, problem):
    with pytest.raises(WrongUsage, match=problem):
        fuzz_invariant(f"assert servers\n{'':{indent}}@invariant()\n{'':{indent}}def mine(self): assert self")


@pytest.mark.parametrize(
    ("value", "hint"),
    [
        ("servers[0].rol", "did you mean role"),
        ("self.cluster.server", "did you mean servers"),
        ("cluster.servers", "the state is in self.cluster"),
        ("self.servers", "write self.cluster.servers"),
    ],
)
def test_a_misspelt_field_is_no_counterexample(fuzz_invariant, tmp_path, value, hint):
    with pytest.raises(WrongUsage, match=hint):
        fuzz_invariant(f"assert {value}")
    assert not (tmp_path / "seatrial-traces").exists()


@pytest.mark.parametrize(
    ("wrong", "right", "problem"),
    [
        ("servers[0].term >= 0; assert servers", "assert servers[0].term >= 0", "put assert"),
        (
            "assert servers[0].role not in {'Leader'}",
            "assert servers[0].role not in {'candidate'} or servers",
            "never 'Leader'",
        ),
        (
            "assert self.cluster.leader not in {'node2', 'node3'}",
            "assert self.cluster.leader not in {'n4', 'n5'}",
            "leader is never 'node",
        ),
        (
            "assert self.leader\n    @invariant()\n    def leader(self): assert self",
            "assert self\n    @invariant()\n    def leader(self): assert self.cluster.leader or self",
            "leader is tested, but not called",
        ),
        (
            "assert self\nfrom hypothesis import stateful as library\n@library.invariant()\ndef a(): pass",
            "assert self\nfrom functools import cache as operation\n@operation\ndef a(): pass",
            "a is in no class",
        ),
        (
            "assert self.is_fine\n    def is_fine(self): return True",
            "assert self.is_fine()\n    def is_fine(self): return True",
            "not called",
        ),
    ],
)
def test_an_invariant_must_be_able_to_fail(fuzz_invariant, wrong, right, problem):
    with pytest.raises(WrongUsage, match=problem):
        fuzz_invariant(wrong)
    del sys.modules["slips"]
    fuzz_invariant(right)


def test_one_rule_takes_steps():
    assert fuzz(settings=settings(QUICK, stateful_step_count=1, max_examples=3))["steps"]


@pytest.mark.stages("examples", "vacuity")
@pytest.mark.quick
def test_a_test_without_a_step_fails():
    with pytest.raises(CheckFailed, match="no run took a step"):
        fuzz(weights={"time-out": 0})


@pytest.mark.stages("examples", "wide-examples", "steered-examples")
@pytest.mark.parametrize("examples", [5, 100])
def test_the_printed_blob_reproduces_the_failure(examples):
    class Test(Fuzz):
        scenario = "raft"
        mutant = "quorum-half"
        settings = settings(QUICK, max_examples=examples, print_blob=True)

    with pytest.raises(CheckFailed) as first:
        Test().test_keeps_its_properties()
    version, blob = re.search(
        r"@reproduce_failure\('(.*)', b'(.*)'\)", "".join(first.value.__notes__)
    ).groups()
    with pytest.raises(CheckFailed) as second:
        reproduce_failure(version, blob.encode())(Test)().test_keeps_its_properties()
    assert first.value.trace.id == second.value.trace.id


COUNTS = """
from hypothesis import settings
from toys import below, counters
from seatrial import Fuzz
from seatrial.core import Scenario

def count(**options):
    class Test(Fuzz):
        scenario = Scenario("tiny", "A counter.", (), lambda *_: counters(1), (below(2),), fuzz_runs=3)
        settings = settings(**options) if options else None
    Test().test_keeps_its_properties()
    print(Test.fuzzed["runs"])

count()
count(stateful_step_count=3)
count(stateful_step_count=3, max_examples=100)
settings.register_profile("mine", max_examples=100, stateful_step_count=3)
settings.load_profile("mine")
count()
"""


@pytest.mark.parametrize("variables", [{}, {"CI": "true"}], ids=["default", "ci"])
def test_the_scenario_supplies_a_count_unless_the_user_has(variables):
    environment = {name: value for name, value in os.environ.items() if name != "CI"} | variables
    program = f"import sys; sys.path.append({str(SUPPORT_DIR)!r}){COUNTS}"
    counts = subprocess.check_output([sys.executable, "-c", program], env=environment, text=True).split()
    assert [False, False, True, True] == [int(count) >= 100 for count in counts]


def test_a_pipe_gets_whole_lines_of_progress(monkeypatch):
    monkeypatch.setattr(progress, "LOG_INTERVAL", 0)
    lines = []
    token = progress.PROGRESS_LINE.set(progress.ProgressLog(lines.append, "TestMine"))
    fuzz(settings=settings(QUICK, max_examples=2))
    progress.PROGRESS_LINE.reset(token)
    assert re.fullmatch(r"TestMine: run 1 of 2, \d+ steps?, \d+ s\n", lines[0])
