"""Time and memory limits hold in every phase. The models under test move a fake clock and memory gauge."""

import gc
import itertools
import sys
from contextlib import suppress
from typing import Literal

import pytest
from attrs import evolve
from searches import simulate

import seatrial
from seatrial import Process, System, may, scenario
from seatrial.checker.case import make_case
from seatrial.checker.check import check, confirm_vacuity
from seatrial.checker.fuzzing import macro_search
from seatrial.checker.fuzzing.plan import Plan
from seatrial.checker.monitoring.monitor import RuleMonitor
from seatrial.checker.proof import mutant
from seatrial.checker.search import budget
from seatrial.checker.search.engines import Engine
from seatrial.checker.search.verdict import Limits
from seatrial.core.errors import WrongUsage
from seatrial.registry.catalogue import find_induction, find_table
from seatrial.render.text.induction import render_analysis

pytestmark = pytest.mark.slow

GIB = 2**30
MACHINE: dict[str, int] = {}


@pytest.fixture(autouse=True)
def machine(monkeypatch):
    MACHINE.update(now=0, resident=0, available=8 * GIB)
    monkeypatch.setattr("seatrial.support.clock.monotonic", lambda: MACHINE["now"])
    monkeypatch.setattr(budget.clock, "_state", (0.0, None))
    monkeypatch.setattr(budget, "resident_bytes", lambda: MACHINE["resident"])
    monkeypatch.setattr(budget, "available_memory", lambda: MACHINE["available"])
    monkeypatch.setattr(budget, "usable_memory", lambda: 8 * GIB)


def hang():
    while True:
        MACHINE["now"] += 1


def hang_and_swallow():
    with suppress(BaseException):
        hang()
    raise ValueError("a consequence of the interruption, not a violation")


def leak():
    while True:
        MACHINE["resident"] += GIB


def exhaust():
    raise MemoryError


def model(phase, misbehave):
    """Return a scenario that misbehaves in one phase."""

    def enter(name):
        if name == phase:
            misbehave()
        return True

    class Counter(Process):
        n = 0

        @may
        def flip(self):
            enter("method")
            self.n = 1 - self.n

    @scenario
    def counter(size=0):
        enter("construction" if size else "loading")
        return System(counter=Counter())

    @counter.always
    def invariant(counter: Counter):
        return enter("property" if counter.n else "initial state")

    @counter.eventually
    def goal(counter: Counter):
        return enter("liveness")

    return counter


PHASES = ("loading", "construction", "initial state", "method", "property", "liveness")
COMMANDS = ("check", "check --engine reference", "simulate")
REASONS = {hang: " seconds", hang_and_swallow: " seconds", leak: "6,144 MiB", exhaust: "available memory"}


@pytest.mark.parametrize("misbehave", REASONS)
@pytest.mark.parametrize(
    ("command", "phase"), [(command, phase) for command in COMMANDS for phase in PHASES][:-1]
)  # simulate has no liveness analysis
def test_runaway_code_is_incomplete(run, monkeypatch, command, phase, misbehave):
    """The report names the limit and has no counterexample, and interpreter settings are restored."""
    monkeypatch.setitem(globals(), "runaway", model(phase, misbehave))
    before = sys.getprofile(), gc.isenabled()
    result = run(*f"{command} {__name__}:runaway --size 1 --time-limit 3 --format json".split())
    assert (20, "incomplete", None) == (result.code, result.json["verdict"], result.json["trace"])
    assert REASONS[misbehave] in result.json["stopped_by"]
    assert before == (sys.getprofile(), gc.isenabled())


@pytest.mark.parametrize("phase", PHASES)
def test_assertion_api(phase):
    """`seatrial.check` fails with the incomplete report."""
    with pytest.raises(AssertionError, match=r"INCOMPLETE \(the limit of 3 seconds"):
        seatrial.check(model(phase, hang), size=1, seconds=3)


class Idle(Process):
    n = 0

    @may
    def choose(self, n: Literal[1, 2]):
        self.n = n


@pytest.mark.quick
@pytest.mark.parametrize("engine", ["compiled", "reference"])
def test_violation_survives_an_interrupted_level(engine):
    """A violation found just before the interruption is reported with its trace."""

    @scenario
    def choice():
        return System(idle=Idle())

    @choice.always
    def stays_zero(idle: Idle):
        return hang() if idle.n == 2 else idle.n == 0

    report = check(choice.as_scenario(), limits=Limits(seconds=3), engine=Engine(engine))
    assert report.trace is not None
    assert ("violated", 1) == (report.verdict, len(report.trace.actions))


def test_stopped_search_is_not_evidence_of_vacuity():
    """A property that was skipped because of a limit is not reported as never evaluated."""
    case = make_case("raft", {})
    MACHINE["resident"] = 7 * GIB
    assert confirm_vacuity(case, [prop.name for prop in case.checked], ()) == ((), None)


@pytest.mark.parametrize(
    ("requested", "available", "expected"),
    [(None, 8, 6), (None, 5, 4.5), (None, 0, 2), (1, 8, 1), (99, 8, 7.2)],
)
def test_memory_limit(requested, available, expected):
    """Default and requested limits, in GiB, on a machine with 8 GiB."""
    MACHINE["available"] = available * GIB
    assert budget.memory_limit(requested and requested * GIB) == int(expected * GIB)


def test_phases_share_a_deadline_that_excludes_compilation():
    """A later phase gets only the remaining time."""
    with budget.time_limit(3):
        MACHINE["now"] += 1
        with budget.clock.paused():
            MACHINE["now"] += 100
        assert budget.Budget(Limits(seconds=3)).seconds_left == 2


def test_macro_step_slice_size_does_not_change_the_result(monkeypatch):
    """Slicing a level preserves the order of discovery."""
    case, results = make_case("raft", {}, "no-log-check-in-vote"), []
    for rows in (1, 10**9):
        monkeypatch.setattr(macro_search, "ROWS_PER_CALL", rows)
        result = macro_search.search_macro_steps(case.system, case.checked, 1)
        assert result.violation is not None
        results.append((result.states, result.violation))
    assert results[0] == results[1]


@pytest.mark.parametrize("name", ["stale-term-ack-counted", "match-index-regress"])
def test_prove_reports_the_limit(name):
    """A stopped search is not presented as agreement with the proof."""
    MACHINE["resident"] = 7 * GIB
    text = render_analysis(mutant.analyze_mutant(find_induction("raft"), name))
    assert "The search stopped at the limit of 6,144 MiB" in text
    assert "No difference" not in text


@pytest.mark.quick
def test_unconfirmed_mutant_does_not_hold(monkeypatch):
    """The determinism check after a search is limited too, and HOLDS requires it."""
    confirm = RuleMonitor.check_determinism

    def confirm_slowly(watch):
        monkeypatch.setattr("seatrial.checker.monitoring.monitor._Recorder._call_mutated", lambda *_: hang())
        confirm(watch)

    monkeypatch.setattr(RuleMonitor, "check_determinism", confirm_slowly)
    report = check("raft", mutant="match-index-regress", property="election-safety", limits=Limits(seconds=3))
    assert report.verdict == "incomplete"
    assert "holds" not in report.property_statuses().values()


def test_table_is_incomplete_at_the_memory_limit(run, monkeypatch):
    """A row whose search ran out of memory is not refuted."""
    table = find_table("tolerance")
    monkeypatch.setattr("seatrial.cli.prove.find_table", lambda _: evolve(table, rows=table.rows[2:3]))
    MACHINE["resident"] = 7 * GIB
    assert run("table", "tolerance").code == 20


@pytest.mark.parametrize("enabled", [True, False])
def test_endless_method_cannot_swallow_its_failure(monkeypatch, enabled):
    """Whatever a method does after catching the watchdog's exception, it has failed."""
    monkeypatch.setattr("seatrial.objects.runtime.watchdog.process_time", itertools.count().__next__)
    monkeypatch.setattr("seatrial.objects.runtime.watchdog.MAX_CALL_SECONDS", 0.1)

    class Stubborn(Process):
        @may
        def spin(self):
            with suppress(BaseException):
                while True:
                    abs(0)
            seatrial.require(enabled)

    @scenario
    def stubborn():
        return System(process=Stubborn())

    trace = check(stubborn.as_scenario()).trace
    assert trace is not None
    assert "it does not end" in trace.finding


def test_simulation_uses_its_whole_time_limit():
    """Random runs resume after the macro-step searches, and the report names the original limit."""

    def tick(progress):
        MACHINE["now"] += bool(progress.frontier)  # a second per batch of runs; macro steps take no time

    report = simulate("raft", {"terms": 1}, Plan(runs=10**6, seconds=6), on_progress=tick)
    assert "the limit of 6 seconds" == report.simulation.stopped_by
    assert (6, 2) == (MACHINE["now"], len(report.macro_searches))


def test_size_limits():
    """Oversized models are refused before they are built."""

    @scenario
    def crowd(count=1):
        return System(members=[Idle() for _ in range(count)], partitions=1)

    with pytest.raises(WrongUsage, match="1,025 processes, but at most 1,024"):
        seatrial.check(crowd, count=1025)
    with pytest.raises(WrongUsage, match="partitions support at most 16"):
        seatrial.check(crowd, count=17)
    with pytest.raises(WrongUsage, match="invalid requests: 100000"):
        seatrial.check("raft", requests=100_000)
