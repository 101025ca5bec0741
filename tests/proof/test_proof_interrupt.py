"""Ctrl-C during a proof is an interruption, never a verdict. The signal is sent from inside Z3."""

import os
import re
import signal
import sys
from pathlib import Path

import pytest
import z3
from console import run_in_process

from seatrial.checker import proof
from seatrial.checker.proof.hints import compute_hints
from seatrial.checker.proof.solver import interruptible, solve
from seatrial.registry.catalogue import find_induction

pytestmark = [
    pytest.mark.slow,
    pytest.mark.skipif(sys.platform == "win32", reason="os.kill cannot send SIGINT on Windows"),
]


@pytest.fixture(autouse=True)
def default_handler():
    """Shells start background jobs with SIGINT ignored."""
    previous = signal.signal(signal.SIGINT, signal.default_int_handler)
    yield
    signal.signal(signal.SIGINT, previous)


@pytest.fixture
def signals(monkeypatch):
    """Send one SIGINT, when Z3 first reports a clause during a query."""
    sent, check, callbacks = [], z3.Solver.check, []

    def send(*_):
        if not sent:
            sent.append(signal.SIGINT)
            os.kill(os.getpid(), signal.SIGINT)

    def check_with_callback(solver):
        if not sent:
            callbacks.append(z3.OnClause(solver, send))
        return check(solver)

    monkeypatch.setattr(z3.Solver, "check", check_with_callback)
    return sent


@pytest.mark.parametrize(
    "arguments",
    [["raft"], [], ["raft", "--mutant", "vote-twice"]],
    ids=["induction", "lemmas", "mutant"],
)
def test_prove_reports_the_interruption(arguments, signals, capsys):
    result = run_in_process(capsys, "prove", *arguments)
    assert signals
    assert (130, "", "seatrial: interrupted") == (result.code, result.out, result.err.splitlines()[-1])


def test_hints_are_not_computed_from_an_interrupted_query(signals):
    with pytest.raises(KeyboardInterrupt):
        compute_hints(find_induction("raft"))


def test_a_running_query_is_stopped_and_later_ones_work(signals):
    """Z3 would need far too long for this instance of the pigeonhole principle."""
    holes = [[z3.Bool(f"{pigeon} in {hole}") for pigeon in range(21)] for hole in range(20)]
    solver = z3.SolverFor("UF")
    solver.add(*(z3.Or(*places) for places in zip(*holes, strict=True)))
    solver.add(*(z3.Or(~a, ~b) for hole in holes for index, a in enumerate(hole) for b in hole[:index]))
    with pytest.raises(KeyboardInterrupt), interruptible():
        solve(solver)
    assert z3.sat == solve(z3.Solver())


def test_a_signal_in_a_finalizer_is_not_lost():
    class Term:
        def __del__(self):
            signal.raise_signal(signal.SIGINT)

    with pytest.raises(KeyboardInterrupt), interruptible():
        Term()


def test_every_query_goes_through_solve():
    files = Path(proof.__file__).parents[2].rglob("*.py")
    sources = {path.name: path.read_text(encoding="utf-8") for path in files if path.name != "solver.py"}
    assert [] == [name for name, text in sources.items() if "z3" in text and re.search(r"\.check\(", text)]
