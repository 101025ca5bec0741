"""Recovery checks: repairing all faults, scheduling fairly, and reporting unmet liveness properties."""

from random import Random

import pytest
from hypothesis import settings

from seatrial import Fuzz, Process, System, core, may, require, scenario, will
from seatrial.checker.fuzzing.execution import Execution
from seatrial.checker.fuzzing.recovery import check_recovery
from seatrial.checker.fuzzing.state_machine import NotRecovered, Violated
from seatrial.checker.fuzzing.table import Table
from seatrial.checker.trace.file import load
from seatrial.checker.trace.replay import replay
from seatrial.examples.saga import Silent, saga

pytestmark = pytest.mark.slow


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
    test = type("TestMine", (Fuzz,), {"traces": directory, "settings": chosen, **members})
    test().test_keeps_its_properties()
    return test.fuzzed


def test_a_fair_loop_is_a_counterexample(tmp_path):
    fuzz(tmp_path, scenario=saga, recovery_steps=100)
    assert (
        "it-ends"
        in fuzz(tmp_path, scenario=saga, mutant=Silent, never=["cancelled"], recovery_steps=0)["not checked"]
    )
    with pytest.raises(Violated, match="it-ends"):
        fuzz(tmp_path, scenario=saga, mutant=Silent, recovery_steps=100)
    trace = load(next(tmp_path.iterdir()))
    assert trace.loop is not None
    assert trace.finding == replay(trace).finding


@pytest.mark.quick
def test_without_a_loop_the_evidence_is_bounded(tmp_path):
    with pytest.raises(NotRecovered, match=r"finishes is still unmet 30 fair steps .*not a proof"):
        fuzz(tmp_path, scenario=retrying, recovery_steps=30)
    assert [] == list(tmp_path.iterdir())


@pytest.mark.quick
def test_a_recovery_that_reaches_a_bound_is_inconclusive(tmp_path):
    statistics = fuzz(tmp_path, scenario=retrying, parameters={"attempts": 5}, recovery_steps=30)
    assert 0 < statistics["inconclusive"] < statistics["recoveries"]


@pytest.mark.parametrize("repairs", [("restart", "power-on"), ("power-on", "restart")])
def test_one_repair_can_enable_another(repairs):
    after = {
        ("off", "power-on"): "on",
        ("on", "restart"): "up",
        ("up", "work"): "done",
    }
    kinds = tuple(
        core.ActionKind(name, name, (core.Action(name, (("host", name),)),), repair=name in repairs)
        for name in ("work", *repairs)
    )

    def react(_, state, event):
        return core.Outcome(after[state, event]) if (state, event) in after else None

    @core.eventually(str, fairness=core.Fairness("working", weak=("work",)), cites="")
    def done(states):
        """The work is done."""
        return None if states == ("done",) else "not done"

    execution = Execution(Table(core.System(("host",), ("off",), react, kinds), ()))
    assert (None, False) == check_recovery(execution, [done], Random(0), 10)  # noqa: S311  # not for secrets


@pytest.mark.stages("random-runs")
def test_a_resumed_simulation_makes_the_same_runs(run_json):
    def counts(options):
        result = run_json(f"simulate raft-learner --recovery-steps 50 {options}")
        assert 20 == result.code
        return result.json["steps"], result.json["inconclusive_recoveries"]

    counts("--runs 25 --checkpoint saved")
    assert counts("--runs 50 --resume saved") == counts("--runs 50")
