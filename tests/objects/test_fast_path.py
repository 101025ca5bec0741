"""Everyday ways to write a model do not multiply the calls of its code, and the other ways get a notice."""

import re
import warnings
from collections import Counter
from dataclasses import dataclass
from pathlib import Path
from typing import NamedTuple

import pytest

from seatrial import ModelWarning, Process, System, check, choose, may, require, scenario
from seatrial.objects.guard import _notices, runner
from seatrial.objects.guard.monitor import Monitor

pytestmark = pytest.mark.slow


@pytest.fixture
def calls(monkeypatch):
    """Counts the calls of steps and properties by name."""
    made = Counter()

    def counting(real):
        def run(owner, call, *arguments):
            made[getattr(call[0], "__name__", "") if type(call) is tuple else ""] += 1
            return real(owner, call, *arguments)

        return run

    monkeypatch.setattr(runner.ProvenRunner, "run", counting(runner.ProvenRunner.run))
    monkeypatch.setattr(Monitor, "call", counting(Monitor.call))
    return made


def states_of(process):
    @scenario
    def model():
        return System(node=process())

    @model.always
    def is_small(node):
        return node.best < 9

    return check(model).result.states


@dataclass(frozen=True)
class Config:
    top: int = 3


CONFIG = Config()


class Counters(Process):
    counts = [0] * 4  # a list as a default is safe in a process
    best = 0

    @may
    def count(self):
        index = choose(range(4))
        require(self.counts[index] < CONFIG.top)
        self.counts[index] += 1


def test_a_constant_that_is_a_dataclass_keeps_the_memo(calls):
    assert states_of(Counters) == 256
    assert calls.total() < 100


class Msg(NamedTuple):
    kind: str
    ballot: int


def is_current(message, ballot):
    return message.kind.startswith("pre") and message == Msg("prepare", ballot)


def by_length(node):
    return len([m for m in node.sent if m.ballot == node.best])


def by_set(node):
    return len({m.kind for m in node.sent if is_current(m, node.best)})


def by_equal_maxima(node):
    return max((1, m.kind) for m in node.sent)[0]


def after_a_loop(node):
    for m in node.sent:
        if m.ballot > 9:
            raise ValueError(m)
    return 1


def sender(increment):
    class Sender(Process):
        sent = {Msg("prepare", ballot) for ballot in range(10)}  # noqa: RUF012  # a set as a default is safe in a process
        best = 0

        @may
        def count(self):
            require(self.best < 8)
            self.best += increment(self)

    return Sender


@pytest.mark.parametrize("increment", [by_length, by_set, by_equal_maxima, after_a_loop])
def test_a_loop_that_only_computes_takes_one_order(calls, increment):
    assert states_of(sender(increment)) == 9
    assert calls.total() < 40


def test_paxos_runs_its_code_less_often_than_it_has_states(calls):
    """TLC counts the same states. Without splitting, the type invariant alone takes 3,500 runs."""
    assert (
        check(str(Path(__file__).parents[2] / "benchmarks/search/ports/multi_paxos.py")).result.states
        == 20_139
    )
    assert calls.total() < 8000
    assert calls["type_ok"] < 2000


def by_counting(node):
    count = 0
    for m in node.sent:
        count = count + (m.ballot == 0)  # unlike +=, this needs other orders
    return count


def by_reflection(node):
    return bool(getattr(node, "sent"))  # noqa: B009  # the cause under test


def by_importing(_node):
    import math  # noqa: PLC0415  # as above

    return math.floor(1.5)


def by_a_library(_node):
    return len(re.escape("a"))


def by_type(node):
    return type(node.best) is int


@pytest.mark.parametrize(
    ("increment", "line", "cause"),
    [
        (by_counting, 2, "many orders of a set. First select"),
        (by_reflection, 1, "`getattr` prevents the proof"),
        (by_importing, 1, "`import` prevents the proof"),
        (by_a_library, 1, "`re` prevents the proof"),
        (by_type, 1, "makes all code depend on whole fields"),
    ],
)
def test_a_slow_model_is_told_its_line(increment, line, cause, monkeypatch):
    monkeypatch.setattr(_notices, "MAX_EXTRA_ORDERS", 50)
    monkeypatch.setattr(runner, "MAX_SLOW_RUNS", 5)
    where = f"test_fast_path.py, line {increment.__code__.co_firstlineno + line}: "
    with pytest.warns(ModelWarning, match=f"{where}.*{cause}"):
        assert states_of(sender(increment)) == 9


def by_identity(node):
    wanted = Config
    return len([m for m in node.sent if m.ballot == 0 and CONFIG is not wanted])


def test_many_orders_are_traced_to_the_line_that_rules_out_one_order(monkeypatch):
    monkeypatch.setattr(_notices, "MAX_EXTRA_ORDERS", 50)
    with pytest.warns(ModelWarning) as notices:
        assert states_of(sender(by_identity)) == 9
    assert "`is` makes all code depend on whole fields" in str(notices[0].message)


def test_a_notice_does_not_fail_a_program_that_treats_warnings_as_errors(monkeypatch):
    monkeypatch.setattr(_notices, "MAX_EXTRA_ORDERS", 50)
    with warnings.catch_warnings(record=True, action="error"):
        assert states_of(sender(by_counting)) == 9
