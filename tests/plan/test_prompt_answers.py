"""Commands skip work that would only delay their answer."""

import subprocess
import sys

import pytest
from attrs import evolve
from searches import simulate

from seatrial import Process, System, check, scenario
from seatrial.checker.fuzzing.plan import Plan, Strategy
from seatrial.core.errors import WrongUsage

pytestmark = pytest.mark.slow


class Idle(Process):
    pass


def test_only_the_processes_in_the_system_count_towards_its_limit():
    @scenario
    def crowd():
        candidates = [Idle() for _ in range(30_000)]
        return System(members=candidates[:2000])

    with pytest.raises(WrongUsage, match="has 2,000 processes, but at most 1,024"):
        check(crowd)


@pytest.mark.parametrize("strategy", [Strategy.KINDS, Strategy.FAILURES])
def test_report_of_a_timed_simulation_does_not_wait_for_the_model(strategy):
    def hang(*_):
        while True:
            pass

    report = simulate("raft", {}, Plan(runs=1, steps=5, strategy=strategy, late=None))
    case = evolve(report.case, system=evolve(report.case.system, react=hang))
    assert {"time-out": 0.1} == evolve(report, case=case, plan=evolve(report.plan, seconds=1)).default_weights


def test_inductions_load_without_kubernetes():
    """``show`` looks up the proof for every trace of a mutant."""
    script = "import sys, seatrial.registry.catalogue as found; found.inductions(); print(*sys.modules)"
    modules = subprocess.check_output([sys.executable, "-c", script], text=True).split()
    assert "seatrial.properties.raft.proof" in modules
    assert "seatrial.model.kubernetes" not in modules
