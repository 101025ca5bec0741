"""A search that starts from a run forgets nothing that the run has violated, owes or checks."""

import json
import subprocess
import sys
from functools import cache

import pytest
from hypothesis import settings
from hypothesis.stateful import invariant
from searches import simulate

from seatrial import (
    CheckFailed,
    Cluster,
    Fuzz,
    Process,
    System,
    WrongUsage,
    check,
    may,
    replay,
    require,
    scenario,
    will,
)
from seatrial.checker.fuzzing.plan import Plan
from seatrial.checker.trace.file import serialize

pytestmark = pytest.mark.slow


class Worker(Process):
    phase = "idle"
    n = 0

    @may
    def ask(self):
        require(self.phase == "idle")
        self.phase = "asked"

    @will
    def serve(self):
        require(self.phase in {"asked", "queued"})
        self.phase = "served"

    @may
    def queue(self):
        require(self.phase == "asked")
        self.phase = "queued"

    @may
    def forget(self):
        require(self.phase == "asked")
        self.phase = "lost"

    @may
    def tick(self):
        self.n = 1 - self.n


@scenario
def job():
    return System(worker=Worker())


@job.eventually(after=lambda worker: worker.phase == "asked")
def answered(worker: Worker):
    return worker.phase == "served"


def after(*steps, **options):
    cluster = Cluster(job, **options)
    for step in steps:
        cluster.take(step)
    return cluster


def never_ticks(cluster):
    return cluster.worker.n == 0


def test_a_goal_that_the_run_has_triggered_is_still_owed():
    report = check(job, start_from=after("ask", "forget"), violates=answered)
    assert ("answered", report.trace.finding) == (report.trace.property, replay(report.trace).finding)
    assert report.trace.finding == replay(json.loads(serialize(report.trace))).finding
    assert report.property_statuses()["answered"] == "violated"
    for steps in (("ask", "queue"), ("ask", "serve")):
        assert check(job, start_from=after(*steps)).verdict == "holds"


def fuzz(tmp_path, **members):
    shared = {"scenario": job, "settings": settings(max_examples=3, database=None), "traces": tmp_path}
    type("TestJob", (Fuzz,), shared | members)().test_keeps_its_properties()


def test_the_added_properties_of_a_run_are_inherited(tmp_path):
    cluster = after("ask", "serve", properties=[never_ticks])
    trace = check(job, start_from=cluster, violates="never-ticks").trace
    check(job, start_from=cluster, properties=[never_ticks], violates="never-ticks")
    check(job, start_from=trace, violates="never-ticks")
    for start in (cluster, trace):
        with pytest.raises(CheckFailed, match="never-ticks"):
            fuzz(tmp_path, start_from=start)


def test_simulate_reports_a_violation_within_the_run():
    plan = Plan(runs=1, steps=1, weights={"tick": 0}, late=None)
    report = simulate(job, {}, plan, properties=[never_ticks], start_from=after("ask", "tick"))
    assert ("never-ticks", 2) == (report.trace.property, len(report.trace.actions))


class Counter(Process):
    n = 0

    @may
    def up(self):
        self.n += 1


@pytest.mark.quick
def test_a_violation_beyond_a_bound_is_not_dropped():
    model = scenario(lambda: System(counter=Counter(), limits={"counter.n": 1}))
    model.always(lambda counter: counter.n < 2)
    cluster = Cluster(model)
    cluster.take("up")
    with pytest.raises(CheckFailed) as failed:
        cluster.take("up")
    with pytest.raises(WrongUsage, match=r"step 2 .* exceeds the bound"):
        check(model, start_from=failed.value.trace)


@pytest.mark.parametrize("value", [after("ask"), lambda: Cluster(job)])
def test_a_misspelt_start_is_refused(tmp_path, value):
    with pytest.raises(WrongUsage, match="did you mean start_from"):
        fuzz(tmp_path, starts_from=value)


@cache
def cached(self):
    return self.cluster.worker.n


@invariant()
def reads_a_cache(self):
    assert self.n() == 0


@invariant()
def lacks_an_else(self):
    if self.cluster.worker.n == 0:
        return True
    return None


@invariant()
def lacks_an_assert(self):
    self.cluster.worker.n == 0  # noqa: B015  # the mistake


def test_a_cache_does_not_freeze_an_invariant(tmp_path):
    """Its name resembles the setting `rests`."""
    with pytest.raises(CheckFailed, match="reads-a-cache"):
        fuzz(tmp_path, n=cached, restarts=reads_a_cache)


@pytest.mark.parametrize("method", [lacks_an_else, lacks_an_assert])
def test_an_invariant_that_cannot_fail_is_refused(tmp_path, method):
    with pytest.raises(WrongUsage, match=r"it returned None|put assert before it"):
        fuzz(tmp_path, mine=method)


def test_a_script_records_the_module_of_an_imported_model(tmp_path):
    (tmp_path / "model.py").write_text(
        "from seatrial import *\nclass P(Process):\n    n = 0\nm = scenario(lambda: System(p=P()))\n"
    )
    script = "from seatrial import Cluster; from model import m; print(Cluster(m).trace.scenario)"
    done = subprocess.run([sys.executable, "-c", script], cwd=tmp_path, capture_output=True, check=True)
    assert done.stdout.strip() == b"model:m"
