"""A search streams the initial states, and the compiled engine takes more than 65,536 of them."""

from itertools import islice

import pytest
from attrs import evolve

from seatrial import Process, System, choose, initially, may, scenario
from seatrial.checker.case import make_case
from seatrial.checker.search import initial
from seatrial.checker.search.engines import Engine
from seatrial.checker.search.verdict import Limits, Verdict
from seatrial.core import system as core
from seatrial.core.process import Outcome
from seatrial.core.property import Shape, always

pytestmark = pytest.mark.slow

ENGINES = [Engine("reference"), Engine("compiled")]


class Switch(Process):
    on = False

    @initially
    def start(self):
        self.on = choose([False, True])

    @may
    def flip(self):
        self.on = not self.on


def switches(count):
    return make_case(scenario(lambda: System(switches=[Switch() for _ in range(count)])), {}).system


@pytest.fixture(autouse=True)
def frequent_polls(monkeypatch):
    monkeypatch.setattr(initial, "PROGRESS_INTERVAL", 8)


@pytest.mark.parametrize("engine", ENGINES)
def test_a_limit_on_states_ends_the_enumeration(engine, monkeypatch):
    monkeypatch.setattr(initial, "MIN_BATCH", 10)
    reports = []
    result = engine.search(switches(40), (), Limits(states=20), reports.append)
    assert [report.states for report in reports] == [8, 16, 24]
    assert result.verdict is Verdict.INCOMPLETE
    assert "20 states" in result.stopped_by


@pytest.mark.parametrize("engine", ENGINES)
def test_an_interrupted_enumeration_starts_again(engine):
    def interrupt(_):
        raise KeyboardInterrupt

    system = switches(5)
    result = engine.search(system, (), on_progress=interrupt)
    assert (result.verdict, result.interrupted) == (Verdict.INCOMPLETE, True)
    assert engine.search(system, ()).states == 32


def test_the_choices_of_one_method_are_streamed():
    class Board(Process):
        cells = ()

        @initially
        def start(self):
            self.cells = tuple(choose([0, 1]) for _ in range(60))

    system = make_case(scenario(lambda: System(board=Board())), {}).system
    assert len([*islice(system.kinds[0].prepare(), 3)]) == 3


def test_a_trace_starts_beyond_the_first_65536_initial_states():
    count, start = 66_000, core.Action("start", (("p", "start"),), starts=True)
    branches = tuple(
        evolve(start, parts=(("p", n),), branch=core.Branch(start, n, str(n))) for n in range(count)
    )

    def react(_, local, event):
        if local is None:
            if event == "start":
                return core.Branching(local, branches=branches)
            return None if event == "negate" else Outcome(event)
        return Outcome(-local) if event == "negate" and local == count - 2 else None

    @always(Shape.ONE, int, cites="")
    def natural(local):
        """No number is negative."""
        return "negative" if local < 0 else None

    negate = core.ActionKind("negate", "", (core.Action("negate", (("p", "negate"),)),))
    kinds = (core.ActionKind("start", "", (start,)), negate)
    result = Engine().search(core.System(("p",), (None,), react, kinds, may_branch=True), [natural])
    assert result.states == count + 1
    assert result.violation.actions == (branches[count - 2], *negate.static)
