"""Shrinking shows its progress, and Ctrl-C during it keeps the failure."""

import os
import signal
import subprocess
import sys
from contextlib import suppress

import pytest
from children import installed_copy
from hypothesis import seed, settings
from hypothesis import strategies as st
from test_cluster_recovery import NoFailover
from test_recovery_safety import ONLY_A_RECOVERY, nobody_leads

from seatrial import CheckFailed, Fuzz, replay
from seatrial.checker.fuzzing import shrink
from seatrial.examples.saga import Silent, saga
from seatrial.support.shrinking import SHOW_STATUS
from seatrial.testing.coverage import Coverage

pytestmark = pytest.mark.slow


@pytest.fixture
def press_ctrl_c():
    """Interrupt the first attempt at shrinking. No other may follow."""
    shown = []

    def show(text):
        shown.append(text)
        raise KeyboardInterrupt

    token = SHOW_STATUS.set(show)
    yield
    SHOW_STATUS.reset(token)
    assert 1 == len(shown)


def fuzz(tmp_path, **members):
    chosen = settings(max_examples=100, database=None)
    test = seed(1)(type("Trial", (Fuzz,), {"traces": tmp_path, "settings": chosen, **members}))
    test().test_keeps_its_properties()


def assert_is_kept(tmp_path, capsys, **members):
    with pytest.raises(KeyboardInterrupt) as caught:
        fuzz(tmp_path, **members)
    assert isinstance(caught.value.__cause__, CheckFailed)
    (path,) = tmp_path.iterdir()
    assert replay(path, properties=members.get("properties", ())).finding
    assert f"Trace {path.stem}" in capsys.readouterr().err


FAILURES = {
    "safety": {"scenario": "raft", "mutant": "vote-twice"},
    "drawn": {"scenario": "raft", "mutant": "vote-twice", "parameters": {"servers": st.integers(3, 5)}},
    "lasso": {"scenario": saga, "mutant": Silent, "recovery_steps": 100},
    "recovery": {
        "scenario": "raft",
        "properties": [nobody_leads],
        "weights": ONLY_A_RECOVERY.weights,
        "recovery_steps": 500,
    },
    "goal": {
        "scenario": "kubernetes-stacked",
        "mutant": NoFailover,
        "parameters": {"workers": 1, "replicas": 0},
    },
}


@pytest.mark.parametrize("kind", FAILURES)
@pytest.mark.usefixtures("press_ctrl_c")
def test_fuzz_prints_and_saves_the_failure(tmp_path, capsys, kind):
    assert_is_kept(tmp_path, capsys, **FAILURES[kind])


def test_ctrl_c_while_hypothesis_repeats_the_failure(tmp_path, capsys, monkeypatch):
    failures = []

    def add(*_, **__):
        if failures:
            raise KeyboardInterrupt
        if sys.exception():
            failures.append(sys.exception())

    monkeypatch.setattr(Coverage, "add", add)
    assert_is_kept(tmp_path, capsys, **FAILURES["safety"])


COMMANDS = {
    "simulate": "simulate raft --mutant vote-twice",
    "lasso": "simulate saga --mutant seatrial.examples.saga:Silent --recovery-steps 100",
    "goal": "simulate kubernetes-stacked --mutant test_cluster_recovery:NoFailover --worker-nodes 1 "
    "--replicas 0",
    "zoo": "zoo vote-twice --by simulation",
    "deepen": "check raft-election --mutant vote-twice --property election-safety --terms 1 --in-flight 2 "
    "--deepen --engine compiled",
    "reduced": "check raft --mutant vote-twice --servers 5",
}


@pytest.mark.parametrize("kind", COMMANDS)
@pytest.mark.usefixtures("press_ctrl_c")
def test_a_command_prints_and_saves_the_failure(tmp_path, run, kind):
    path = tmp_path / "report.json"
    result = run(COMMANDS[kind], "-o", path)
    assert 130 == result.code
    assert f"Trace {replay(path).trace.id}" in result.out
    assert replay(path).finding


def test_a_signal_that_waits_for_the_end_of_a_batch_is_not_lost(run):
    """A simulation defers Ctrl-C during its runs, and a lasso is shrunk within its run."""
    signals = [signal.SIGINT]
    handler = signal.signal(signal.SIGINT, signal.default_int_handler)
    token = SHOW_STATUS.set(lambda _: signals and signal.raise_signal(signals.pop()))
    result = run(COMMANDS["lasso"])
    SHOW_STATUS.reset(token)
    signal.signal(signal.SIGINT, handler)
    assert (130, True) == (result.code, "VIOLATED: it-ends" in result.out)


def test_redirected_output_shows_no_progress(run):
    result = run(COMMANDS["simulate"])
    assert 12 == result.code
    assert "shrinking a" not in result.out + result.err


WAIT_FOR_CTRL_C = f"""
import signal
import {shrink.__name__} as shrink
from seatrial.testing import progress

progress.DELAY = progress.INTERVAL = 0
signal.signal(signal.SIGINT, signal.default_int_handler)
begin_attempt = shrink.begin_attempt

def wait(steps):
    begin_attempt(steps)
    signal.pause()

shrink.begin_attempt = wait
"""

TESTS = """
from seatrial import Fuzz

class TestIt(Fuzz):
    scenario = "raft"
    mutant = "vote-twice"

def test_later():
    pass
"""

COMMAND = """
from seatrial.cli.main import main
main("simulate raft --mutant vote-twice -o report.json".split())
"""


@pytest.mark.parametrize(
    ("program", "arguments", "code"),
    [(TESTS, ["-m", "pytest"], 2), (COMMAND, [], 130)],
    ids=["pytest", "cli"],
)
def test_a_real_signal_on_a_terminal(tmp_path, program, arguments, code):
    pty = pytest.importorskip("pty", reason="needs a pseudo-terminal")
    (tmp_path / "test_it.py").write_text(WAIT_FOR_CTRL_C + program)
    reader, writer = pty.openpty()
    output = b""
    command = [sys.executable, *arguments, "test_it.py"]
    environment = os.environ | {"TERM": "xterm", "PYTHONPATH": installed_copy()}
    with subprocess.Popen(command, cwd=tmp_path, stdout=writer, stderr=writer, env=environment) as process:
        os.close(writer)
        while b"shrinking a failure" not in output:
            output += os.read(reader, 4096)
        process.send_signal(signal.SIGINT)
        with suppress(OSError):  # how Linux reports the end
            while chunk := os.read(reader, 4096):
                output += chunk
    os.close(reader)
    assert code == process.returncode
    assert b"passed" not in output
    (path,) = tmp_path.rglob("[Sr]*.json")
    assert replay(path).trace.id.encode() in output
