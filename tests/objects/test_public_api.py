"""Exceptions, exact property names, and models that cannot be imported."""

import json
import sys
from types import ModuleType

import pytest

import seatrial
from seatrial import (
    CheckFailed,
    Fuzz,
    NotPossible,
    Process,
    Report,
    SeatrialError,
    System,
    WrongUsage,
    check,
    replay,
    require,
    scenario,
    will,
)
from seatrial.checker.mutation.zoo import run_mutation_test, zoo_entries
from seatrial.checker.trace.file import serialize

pytestmark = pytest.mark.slow


def local_model(stride=3):
    class Counter(Process):
        rank: int
        n = 0

        @will
        def count(self):
            require(not self.n)
            self.n = 1

    class Over(Counter):
        def count(self):
            self.n = stride

    class Lazy(Counter):
        def count(self):
            self.n = int(self.rank == 0)

    @scenario
    def counters(size=2):
        return System(counters=[Counter(rank) for rank in range(size)])

    @counters.always
    def bounded_below(c: "Counter"):
        return c.n >= 0

    @counters.always
    def bounded(c: Counter):
        return c.n <= 1

    @counters.eventually
    def done(c: Counter):
        return c.n > 0

    return counters, Over, Lazy


def test_exceptions_share_a_base_class():
    assert all(issubclass(cls, SeatrialError) for cls in (WrongUsage, NotPossible, CheckFailed))
    model, over, _ = local_model()
    with pytest.raises(AssertionError, match="correct protocol diverges at step 1") as caught:
        check(model, mutant=over)
    assert isinstance(caught.value.report, Report)
    assert "bounded" == caught.value.trace.property


def test_a_function_is_not_a_scenario():
    with pytest.raises(WrongUsage, match="local_model is not a scenario"):
        check(local_model)


def test_local_models_with_one_name_replay_separately():
    traces = [
        check(model, mutant=over, violates="bounded").trace for model, over, _ in map(local_model, (3, 4))
    ]
    assert ["counter1.n is 3", "counter1.n is 4"] == [replay(trace).finding for trace in traces]
    with pytest.raises(WrongUsage, match="cannot be imported"):
        replay(json.loads(serialize(traces[0])))


def test_fuzzing_a_local_model(tmp_path):
    class Local(Fuzz):
        scenario, mutant, _ = local_model()
        traces = tmp_path

    with pytest.raises(CheckFailed, match="top level of a module") as caught:
        Local().test_keeps_its_properties()
    assert replay(caught.value.trace).finding.endswith(".n is 3")


def test_a_prefix_is_not_a_name():
    with pytest.raises(WrongUsage, match="no property"):
        check("raft", mutant="vote-twice", violates="one")


def test_liveness_by_family_or_instance():
    model, _, lazy = local_model()
    assert "done-counter2" == check(model, mutant=lazy, violates="done").trace.property
    assert "done-counter3" == check(model, mutant=lazy, violates="done-counter3", size=3).trace.property
    with pytest.raises(CheckFailed, match="done-counter1 is not violated"):
        check(model, mutant=lazy, violates="done-counter1")


def test_never_takes_a_family_or_an_instance():
    model, *_ = local_model()

    @model.eventually(after=lambda c: c.n == 9)
    def recovers(c: Process):
        return c.n == 0

    assert "holds" == check(model, never=["recovers"]).verdict
    with pytest.raises(CheckFailed) as caught:
        check(model, never=["recovers-counter1"])
    assert ("recovers-counter2",) == caught.value.report.unexercised


def test_several_lambdas():
    model, *_ = local_model()
    model.always(lambda counter1: counter1.n < 2)
    second = model.always(lambda counter1: counter1.n < 1)
    assert "<lambda>-2" == check(model, violates=second).trace.property


def test_mutation_tests_match_whole_property_names(monkeypatch):
    module = ModuleType("cell")
    module.counters, over, lazy = local_model()
    module.MUTANTS = {over: "bounded", lazy: "done"}
    monkeypatch.setitem(sys.modules, "cell", module)
    assert ["violated", "violated"] == [
        run_mutation_test(entry).verdict for entry in zoo_entries("cell:counters")
    ]


def test_a_mutant_may_add_the_restart_hook():
    class Bank(seatrial.Process):
        balance: seatrial.Durable[int] = 1

    class Forgetful(Bank):
        def restart(self):
            self.balance = 0

    @seatrial.scenario
    def bank():
        return seatrial.System(bank=Bank(), crashes=1)

    @bank.always
    def solvent(bank: Bank):
        return bank.balance == 1

    assert len(seatrial.check(bank, mutant=Forgetful, violates=solvent).trace.actions) == 1
