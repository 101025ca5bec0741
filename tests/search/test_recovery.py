"""Recovery checks: repairing all faults, scheduling fairly, and reporting unmet liveness properties."""

import pytest
from hypothesis import settings

from seatrial import Fuzz, Process, System, may, require, scenario, will
from seatrial.checker.fuzzing.state_machine import NotRecovered, Violated
from seatrial.checker.trace.file import load
from seatrial.checker.trace.replay import replay
from seatrial.examples.saga import Silent, saga


class Worker(Process):
    is_done = False
    is_lost = False
    attempts = 0

    @may
    def get_lost(self):
        self.is_lost = True

    @will
    def work(self):
        require(not self.is_done)
        self.attempts += 1
        self.is_done = not self.is_lost


@scenario
def retrying(attempts=1_000_000):
    return System(worker=Worker(), limits={"worker.attempts": attempts})


@retrying.eventually
def finishes(worker: Worker):
    return worker.is_done or "the work is not done"


def fuzz(directory, **members):
    chosen = settings(max_examples=5, stateful_step_count=10, derandomize=True, database=None)
    type(
        "TestMine", (Fuzz,), {"traces": directory, "settings": chosen, **members}
    )().test_keeps_its_properties()


def test_a_fair_loop_is_a_counterexample(tmp_path):
    fuzz(tmp_path, scenario=saga, recovery_steps=100)
    fuzz(tmp_path, scenario=saga, mutant=Silent, never=["cancelled"])
    with pytest.raises(Violated, match="it-ends"):
        fuzz(tmp_path, scenario=saga, mutant=Silent, recovery_steps=100)
    trace = load(next(tmp_path.iterdir()))
    assert trace.loop is not None
    assert trace.finding == replay(trace).finding


def test_without_a_loop_the_evidence_is_bounded(tmp_path):
    with pytest.raises(NotRecovered, match=r"finishes is still unmet 30 fair steps .*bounded evidence"):
        fuzz(tmp_path, scenario=retrying, recovery_steps=30)
    assert [] == list(tmp_path.iterdir())


def test_a_run_that_ends_at_a_bound_is_not_evidence(tmp_path):
    fuzz(tmp_path, scenario=retrying, parameters={"attempts": 5}, recovery_steps=30)
    assert [] == list(tmp_path.iterdir())
