"""Models in ordinary Python work with every command, output format and engine, and with Hypothesis."""

import json
import linecache
import re
import sys
from pathlib import Path
from types import ModuleType
from typing import Any

import pytest
from console import run_in_process
from hypothesis import settings

from seatrial import Fuzz, check
from seatrial.checker.check import check as search
from seatrial.checker.search.engines import Engine
from seatrial.checker.trace.file import serialize
from seatrial.checker.trace.replay import replay
from seatrial.core.errors import WrongUsage
from seatrial.examples import peterson
from seatrial.examples.lease_lock import Client, Trusting, lease_lock
from seatrial.examples.two_phase_commit import Forgetful, all_or_nobody, two_phase_commit
from seatrial.examples.work_queue import work_queue
from seatrial.objects.message import remote_only_handlers
from seatrial.objects.runtime import watchdog

pytestmark = pytest.mark.slow

LOCK = "seatrial.examples.lease_lock:lease_lock"


class TestLeaseLock(Fuzz):
    """A fuzz test as a user would write it."""

    scenario = lease_lock


def test_fuzzing_kills_a_mutant(tmp_path: Path) -> None:
    """The counterexample is shrunk and saved."""

    class FuzzMutant(Fuzz):
        scenario = two_phase_commit
        mutant = Forgetful
        traces = tmp_path
        settings = settings(max_examples=500, derandomize=True, database=None)

    with pytest.raises(AssertionError, match=r"participant\d.state is committed"):
        FuzzMutant().test_keeps_its_properties()
    assert 1 == len(list(tmp_path.iterdir()))


def test_simulate(capsys: pytest.CaptureFixture[str]) -> None:
    """Random walks find no violation in the correct model, and find one in a mutant."""
    result = run_in_process(capsys, "simulate", LOCK, "--runs", 200)
    assert (20, True) == (result.code, "No run violated a property" in result.out)
    result = run_in_process(capsys, "simulate", LOCK, "--mutant", "seatrial.examples.lease_lock:Trusting")
    assert (12, True) == (result.code, "store.writes is [2, 1]" in result.out)


@pytest.mark.parametrize(
    ("before", "after", "expected"),
    [
        ("threads=", "others=", "there is no process thread1 (did you mean other1?)"),
        ('"waiting"', '"queueing"', "no process has the step run at 'waiting'"),
    ],
)
def test_replay_after_a_rename_names_the_missing_item(
    monkeypatch: pytest.MonkeyPatch, before: str, after: str, expected: str
) -> None:
    trace = check(peterson.peterson, mutant=peterson.Selfish, violates="one-inside").trace
    source = Path(peterson.__file__).read_text(encoding="utf-8").replace(before, after)
    module = ModuleType(peterson.__name__)
    monkeypatch.setitem(sys.modules, module.__name__, module)
    monkeypatch.setattr(linecache, "getlines", lambda *_: source.splitlines(keepends=True))
    exec(compile(source, peterson.__file__, "exec"), vars(module))  # noqa: S102  # the edited model
    with pytest.raises(WrongUsage, match=re.escape(expected)):
        replay(trace)


@pytest.mark.parametrize(
    ("kwargs", "expected"),
    [
        ({"mutant": Trusting()}, "the mutant is an instance of Trusting; pass the class itself: "),
        ({"parameters": {"leases": 1}}, "check has no argument 'parameters'; pass each as a keyword"),
    ],
)  # fmt: skip
def test_check_rejects_misused_arguments(kwargs: Any, expected: str) -> None:
    with pytest.raises(WrongUsage, match=re.escape(expected)):
        check(lease_lock, **kwargs)


def test_unqualified_names(
    capsys: pytest.CaptureFixture[str], monkeypatch: pytest.MonkeyPatch, tmp_path: Path
) -> None:
    """A module with one scenario needs no name; a mutant without its module gets a hint."""
    (tmp_path / "lonely_lock.py").write_text(
        "from seatrial.examples.lease_lock import lease_lock as my_lock\n", encoding="utf-8"
    )
    monkeypatch.chdir(tmp_path)
    for name in ("lonely_lock", "lonely_lock.py"):
        assert "HOLDS" in run_in_process(capsys, "check", name).out
    expected = "lease-lock has no mutant 'Trusting'; did you mean seatrial.examples.lease_lock:Trusting?"
    assert expected in " ".join(run_in_process(capsys, "check", LOCK, "--mutant", "Trusting").err.split())


def test_report_lists_messages_never_received(capsys: pytest.CaptureFixture[str]) -> None:
    """They show that part of a protocol never ran. Methods that a class calls itself are not messages."""
    missed = ["Client.grant", "Lock.release", "Store.write"]
    assert f"the handling of {', '.join(missed)} (never received)" in " ".join(
        run_in_process(capsys, "check", LOCK, "--leases", 0).out.split()
    )
    result = run_in_process(capsys, "check", LOCK, "--leases", 0, "--format", "json")
    assert missed == json.loads(result.out)["messages_never_received"]
    assert "never received" not in run_in_process(capsys, "check", LOCK).out

    class WithHelpers(Client):
        def grant(self, token: int) -> None:
            self.count_it()

        def count_it(self) -> None:
            """A helper that only this class calls."""

        def is_served(self) -> bool:
            return bool(self.token)

    assert ["Client.grant"] == list(remote_only_handlers(WithHelpers))


class Endless(Client):
    def grant(self, token: int) -> None:
        while True:
            self.token = token


def test_infinite_loop_is_a_violation(monkeypatch: pytest.MonkeyPatch) -> None:
    """It is reported with its line, because the search's time limit cannot interrupt a step."""
    monkeypatch.setattr(watchdog, "MAX_CALL_SECONDS", 0.1)
    trace = check(lease_lock, mutant=Endless, violates="no-failure").trace
    assert trace is not None
    assert re.match(r"client1 fails in grant: .*it does not end .*\(test_tools.py, line \d+", trace.finding)


def test_list(capsys: pytest.CaptureFixture[str]) -> None:
    """Listing a module shows its scenarios with their parameters and properties."""
    out = run_in_process(capsys, "list", "seatrial.examples.lease_lock", "--verbose").out
    for expected in (
        LOCK,
        "leases 2, writes 2",
        "no-stale-write",
        "both-believe",
        "Two clients share a lock",
    ):
        assert expected in out


@pytest.fixture(scope="module")
def trace_path(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """Return the path of a saved counterexample."""
    path = tmp_path_factory.mktemp("traces") / "trace.json"
    trace = check(lease_lock, mutant=Trusting, violates="no-stale-write").trace
    assert trace is not None
    path.write_text(serialize(trace), encoding="utf-8")
    return path


def test_replay(capsys: pytest.CaptureFixture[str], trace_path: Path) -> None:
    result = run_in_process(capsys, "replay", trace_path, "--import", "seatrial.examples.lease_lock")
    assert (12, True) == (result.code, "reproduced after 11 steps" in result.out)


@pytest.mark.parametrize(
    ("output_format", "expected"),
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
def test_show(
    capsys: pytest.CaptureFixture[str], trace_path: Path, output_format: str, expected: str
) -> None:
    result = run_in_process(
        capsys, "show", trace_path, "--import", "seatrial.examples.lease_lock", "--format", output_format
    )
    assert (0, True) == (result.code, expected in result.out)


def test_engines_and_symmetry(capsys: pytest.CaptureFixture[str]) -> None:
    """The engines agree, and the states left by symmetry reduction represent the full count."""
    plain = run_in_process(capsys, "check", LOCK, "--format", "json").json
    reference = run_in_process(capsys, "check", LOCK, "--format", "json", "--engine", "reference").json
    symmetric = run_in_process(capsys, "check", LOCK, "--format", "json", "--symmetry").json
    assert plain["verdict"] == reference["verdict"] == symmetric["verdict"] == "holds"
    assert 3388 == plain["states"] == reference["states"] == symmetric["stands_for"]
    assert 1704 == symmetric["states"]


@pytest.mark.parametrize(
    ("scenario", "property_name", "parameters"),
    [
        (work_queue, "no-job-is-lost", {"workers": 3, "crashes": 0, "losses": 0}),
        (two_phase_commit, "all-or-nobody", {"participants": 3}),
    ],
    ids=["work queue", "two-phase commit"],
)
def test_list_members_are_symmetric(scenario: Any, property_name: str, parameters: dict[str, int]) -> None:
    """Identical members of a list are merged, and the orbit sizes add up to the unreduced count."""
    plain = search(scenario, parameters, property=property_name).result
    symmetric = search(scenario, parameters, property=property_name, engine=Engine(symmetric=True)).result
    assert plain.states == symmetric.unreduced_states
    assert 3 * symmetric.states < plain.states
    assert plain.verdict == symmetric.verdict


def test_symmetry_preserves_counterexample_length() -> None:
    """The coordinator prepares (1), both participants vote and are counted (4), one commits (1), the
    coordinator restarts (1), and the other aborts (1).
    """
    for symmetry in (False, True):
        report = check(two_phase_commit, mutant=Forgetful, violates=all_or_nobody, symmetry=symmetry)
        assert report.trace is not None
        assert 1 + 4 + 1 + 1 + 1 == len(report.trace.actions)


def test_mutant_that_overrides_nothing_is_rejected() -> None:
    with pytest.raises(WrongUsage, match=re.escape("it overrides nothing; override a method or a field")):
        check(lease_lock, mutant=Client)
