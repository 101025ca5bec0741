"""Every tool takes a system in ordinary Python: each command, each format, each engine, and Hypothesis."""

import json
import linecache
import re
import sys
from pathlib import Path
from types import ModuleType
from typing import Any

import pytest
from console import typed
from hypothesis import settings

from seatrial import Fuzz, check
from seatrial.checker.check import check as search
from seatrial.checker.search.engines import Engine
from seatrial.checker.trace.file import written
from seatrial.checker.trace.replay import replay
from seatrial.core.errors import WrongUsage
from seatrial.examples import peterson
from seatrial.examples.lease_lock import Client, Trusting, lease_lock
from seatrial.examples.two_phase_commit import Forgetful, all_or_nobody, two_phase_commit
from seatrial.examples.work_queue import work_queue
from seatrial.objects import watch
from seatrial.objects.message import only_messages

LOCK = "seatrial.examples.lease_lock:lease_lock"


class TestLeaseLock(Fuzz):
    """What a user writes to fuzz a system."""

    scenario = lease_lock


def test_a_fuzz_finds_a_mutant(tmp_path: Path) -> None:
    """Random runs find a mistake; the trace is shrunk and written."""

    class Mistaken(Fuzz):
        scenario = two_phase_commit
        mutant = Forgetful
        traces = tmp_path
        settings = settings(max_examples=500, derandomize=True, database=None)

    with pytest.raises(AssertionError, match=r"participant\d.state is committed"):
        Mistaken().test_keeps_its_properties()
    assert 1 == len(list(tmp_path.iterdir()))


def test_simulate(capsys: pytest.CaptureFixture[str]) -> None:
    """Random walks violate nothing, or tell the run in which a mutant does."""
    ran = typed(capsys, "simulate", LOCK, "--runs", 200)
    assert (20, True) == (ran.code, "No run violated a property" in ran.out)
    ran = typed(capsys, "simulate", LOCK, "--mutant", "seatrial.examples.lease_lock:Trusting")
    assert (12, True) == (ran.code, "store.writes is [2, 1]" in ran.out)


@pytest.mark.parametrize(
    ("before", "after", "said"),
    [
        ("threads=", "others=", "there is no process thread1 (did you mean other1?)"),
        ('"waiting"', '"queueing"', "no process has the step run at 'waiting'"),
    ],
)
def test_a_trace_of_what_was_renamed(
    monkeypatch: pytest.MonkeyPatch, before: str, after: str, said: str
) -> None:
    """It is told in words what the model does not have any more."""
    found = check(peterson.peterson, mutant=peterson.Selfish, violates="one-inside").trace
    source = Path(peterson.__file__).read_text(encoding="utf-8").replace(before, after)
    module = ModuleType(peterson.__name__)
    monkeypatch.setitem(sys.modules, module.__name__, module)
    monkeypatch.setattr(linecache, "getlines", lambda *_: source.splitlines(keepends=True))
    exec(compile(source, peterson.__file__, "exec"), vars(module))  # noqa: S102  # the model of today
    with pytest.raises(WrongUsage, match=re.escape(said)):
        replay(found)


@pytest.mark.parametrize(
    ("named", "said"),
    [
        ({"mutant": Trusting()}, "the mutant is an object of Trusting (expected the class itself: "),
        ({"parameters": {"leases": 1}}, "parameters is no argument of check (expected each by its name: "),
    ],
)  # fmt: skip
def test_arguments_of_check(named: Any, said: str) -> None:
    """What is given in another way than it is taken is refused in a sentence."""
    with pytest.raises(WrongUsage, match=re.escape(said)):
        check(lease_lock, **named)


def test_names_without_their_module(
    capsys: pytest.CaptureFixture[str], monkeypatch: pytest.MonkeyPatch, tmp_path: Path
) -> None:
    """A module with one scenario needs no name; a mutant without its module gets a hint."""
    (tmp_path / "lonely_lock.py").write_text(
        "from seatrial.examples.lease_lock import lease_lock as my_lock\n", encoding="utf-8"
    )
    monkeypatch.chdir(tmp_path)
    for name in ("lonely_lock", "lonely_lock.py"):
        assert "HOLDS" in typed(capsys, "check", name).out
    said = "there is no mutant of lease-lock 'Trusting'; did you mean seatrial.examples.lease_lock:Trusting?"
    assert said in " ".join(typed(capsys, "check", LOCK, "--mutant", "Trusting").err.split())


def test_messages_that_nobody_receives(capsys: pytest.CaptureFixture[str]) -> None:
    """A report names them, as half of a protocol may never run; what a class calls itself is no message."""
    missed = ["Client.grant", "Lock.release", "Store.write"]
    assert f"messages never received: {', '.join(missed)}" in typed(capsys, "check", LOCK, "--leases", 0).out
    ran = typed(capsys, "check", LOCK, "--leases", 0, "--format", "json")
    assert missed == json.loads(ran.out)["messages_never_received"]
    assert "never received" not in typed(capsys, "check", LOCK).out

    class Helped(Client):
        def grant(self, token: int) -> None:
            self.count_it()

        def count_it(self) -> None:
            """It is called by the class itself."""

        def is_served(self) -> bool:
            return bool(self.token)

    assert {"grant": "Client.grant"} == only_messages(Helped)


class Endless(Client):
    def grant(self, token: int) -> None:
        while True:
            self.token = token


def test_a_method_that_does_not_end(monkeypatch: pytest.MonkeyPatch) -> None:
    """It is told as a violation, with its line: no limit on time would end it."""
    monkeypatch.setattr(watch, "LONGEST", 0.1)
    found = check(lease_lock, mutant=Endless, violates="no-failure").trace
    assert found is not None
    assert re.match(r"client1 fails in grant: .*it does not end .*\(test_tools.py, line \d+", found.finding)


def test_list(capsys: pytest.CaptureFixture[str]) -> None:
    """A module is listed with its scenarios, their parameters and what is said of them."""
    out = typed(capsys, "list", "seatrial.examples.lease_lock").out
    for said in (LOCK, "leases 2, writes 2", "no-stale-write", "both-believe", "Two clients share a lock"):
        assert said in out


@pytest.fixture(scope="module")
def trace(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """Return the file of a trace in which a mutant violates a property."""
    path = tmp_path_factory.mktemp("traces") / "trace.json"
    found = check(lease_lock, mutant=Trusting, violates="no-stale-write").trace
    assert found is not None
    path.write_text(written(found), encoding="utf-8")
    return path


def test_replay(capsys: pytest.CaptureFixture[str], trace: Path) -> None:
    """The file of a trace runs again."""
    ran = typed(capsys, "replay", trace, "--import", "seatrial.examples.lease_lock")
    assert (12, True) == (ran.code, "still there after 11 steps" in ran.out)


@pytest.mark.parametrize(
    ("form", "said"),
    [
        ("text", "lock gets acquire(client1) from client1"),
        ("html", "lets the lease expire"),
        ("markdown", "def write(self, token)"),
        ("mermaid", "client1->>lock: 2. acquire(client1)"),
        ("dot", "digraph"),
        ("shiviz", '"client1"'),
        ("itf", '"#meta"'),
        ("pytest", "def test_st_"),
        ("json", '"method": "acquire"'),
    ],
)
def test_show(capsys: pytest.CaptureFixture[str], trace: Path, form: str, said: str) -> None:
    """A trace is shown in every format."""
    ran = typed(capsys, "show", trace, "--import", "seatrial.examples.lease_lock", "--format", form)
    assert (0, True) == (ran.code, said in ran.out)


def test_engines_and_symmetry(capsys: pytest.CaptureFixture[str]) -> None:
    """The reference engine counts the same states; with symmetry fewer stand for as many."""
    plain = typed(capsys, "check", LOCK, "--format", "json").json
    reference = typed(capsys, "check", LOCK, "--format", "json", "--engine", "reference").json
    symmetric = typed(capsys, "check", LOCK, "--format", "json", "--symmetry").json
    assert plain["verdict"] == reference["verdict"] == symmetric["verdict"] == "holds"
    assert 3388 == plain["states"] == reference["states"] == symmetric["stands_for"]
    assert 1704 == symmetric["states"]


@pytest.mark.parametrize(
    ("scenario", "stated", "given"),
    [
        (work_queue, "no-job-is-lost", {"workers": 3, "crashes": 0, "losses": 0}),
        (two_phase_commit, "all-or-nobody", {"participants": 3}),
    ],
    ids=["work queue", "two-phase commit"],
)
def test_a_list_is_interchangeable(scenario: Any, stated: str, given: dict[str, int]) -> None:
    """Members of a list that begin alike count as one: the states of all renamings are as many as without."""
    plain = search(scenario, given, property=stated).result
    symmetric = search(scenario, given, property=stated, engine=Engine(symmetric=True)).result
    assert plain.states == symmetric.stands_for
    assert 3 * symmetric.states < plain.states
    assert plain.verdict == symmetric.verdict


def test_symmetry_finds_a_mutant() -> None:
    """What is violated is violated with symmetry, too, after as many steps.

    All prepare and vote, one hears that it commits; the coordinator starts again, and the other one hears
    that it does not.
    """
    for symmetry in (False, True):
        report = check(two_phase_commit, mutant=Forgetful, violates=all_or_nobody, symmetry=symmetry)
        assert report.trace is not None
        assert 1 + 4 + 1 + 1 + 1 == len(report.trace.actions)


def test_a_mutant_that_overrides_nothing() -> None:
    """A class that changes nothing is no mutant."""
    with pytest.raises(WrongUsage, match=re.escape("it overrides nothing; override a method or a field")):
        check(lease_lock, mutant=Client)
