"""Steps that run directly, on live values, agree with the reference engine."""

from functools import cache

import pytest
from differential import fresh_model
from direct_programs import FAULTS, direct_program, faulty_program
from nested_programs import nested_program

from seatrial import Process, System, WrongUsage, may, scenario
from seatrial.checker.check import check
from seatrial.checker.search.compiled import search as compiled
from seatrial.checker.search.engines import REFERENCE, Engine
from seatrial.checker.search.verdict import Limits
from seatrial.objects.copying import footprint
from seatrial.objects.copying.live import LiveValue, LiveValues
from seatrial.objects.predicates.predicate import Predicate
from seatrial.objects.runtime import budget
from seatrial.objects.runtime.attempt import Attempt
from seatrial.objects.steps.fast_path import FastPath

pytestmark = [pytest.mark.slow, pytest.mark.filterwarnings("ignore::seatrial.ModelWarning")]

SEEDS = (0, 1, 2, 6, 7, 9)
"""Two small programs of each verdict: refused, violated and incomplete."""


def outcome(program, seed, engine=Engine()):
    with fresh_model(program(seed)) as model, pytest.MonkeyPatch.context() as patch:
        patch.setattr(compiled, "MIN_LOCAL_STATES", 10**9)
        patch.setattr(footprint, "JUDGED_MISSES", 1)  # each step runs directly after its first run
        try:
            report = check(model, engine=engine, limits=Limits(depth=3))
        except WrongUsage as error:
            return "refused", str(error)
    result = report.result
    return result.verdict.value, result.states, result.transitions, report.trace and report.trace.id


@cache
def expected(program, seed):
    return outcome(program, seed, Engine(REFERENCE))


@pytest.mark.parametrize("seeds", [SEEDS, pytest.param(range(150), marks=pytest.mark.deep)])
def test_random_programs_agree(seeds):
    for seed in seeds:
        assert expected(direct_program, seed) == outcome(direct_program, seed), seed
    assert {"refused", "violated", "incomplete"} <= {expected(direct_program, seed)[0] for seed in seeds}


@pytest.mark.parametrize("number", range(len(FAULTS)))
def test_each_fault_has_the_same_outcome(number):
    assert expected(faulty_program, number) == outcome(faulty_program, number)


def test_reversing_leaves_a_set_with_a_native_order_alone(monkeypatch):
    monkeypatch.setattr(budget, "ALLOWANCE", -(10**9))
    step = "self.table = {*zip(self.names, {8 + i for i in range(3)})}"
    monkeypatch.setattr("direct_programs.FAULTS", [step])
    assert "iteration order" in outcome(faulty_program, 0)[1]


@pytest.mark.parametrize("seeds", [range(4), pytest.param(range(4, 150), marks=pytest.mark.deep)])
def test_programs_with_messages_and_faults_agree(seeds):
    for seed in seeds:
        assert expected(nested_program, seed) == outcome(nested_program, seed), seed


@pytest.mark.parametrize(
    ("owner", "name", "wrong"),
    [
        (LiveValue, "undo", lambda _: None),
        (LiveValues, "are_intact", lambda _: True),
        (LiveValues, "is_unchanged", lambda live, field, value: live.lent[field].value is value),
        (
            Attempt,
            "arrange",
            lambda self, members, source, real=Attempt.arrange: (
                members.items if self.is_imitation else real(self, members, source)
            ),
        ),
    ],
    ids=["no undo", "unseen write", "unseen change", "one order"],
)
def test_the_comparison_finds_a_planted_bug(monkeypatch, owner, name, wrong):
    def differs(seed):
        correct = expected(direct_program, seed)
        with monkeypatch.context() as patch:
            patch.setattr(owner, name, wrong)
            try:
                return correct != outcome(direct_program, seed)
            except Exception:  # noqa: BLE001  # a wrong counterexample fails when it is replayed
                return True

    assert any(map(differs, SEEDS))


def calls_of(monkeypatch, owner, name):
    calls, real = [], getattr(owner, name)
    monkeypatch.setattr(owner, name, lambda *args: calls.append(args) or real(*args))
    return calls


class Entry:
    def __init__(self):
        self.commit = 0


class Journal(Process):
    def __init__(self):
        self.entries = [Entry(), Entry()]
        self.commits = 0

    @may
    def commit(self, *, is_first: bool):
        self.entries[is_first].commit = (self.entries[0].commit + self.entries[1].commit + 1) % 7
        self.commits = 1


def journal_with(invariant):
    @scenario
    def journal():
        return System(journal=Journal())

    journal.always(invariant)
    return journal


def is_small(journal):
    return all(entry.commit < 7 for entry in journal.entries)


def test_a_step_runs_directly_once_most_lookups_miss(monkeypatch):
    calls = calls_of(monkeypatch, FastPath, "_run_directly")
    states = check(journal_with(is_small)).result.states
    assert not calls
    monkeypatch.setattr(footprint, "JUDGED_MISSES", 5)
    assert states == check(journal_with(is_small)).result.states
    assert calls


def test_a_field_with_the_name_of_an_action_keeps_an_invariant_on_the_fast_path(monkeypatch):
    calls = calls_of(monkeypatch, Predicate, "evaluate")
    assert check(journal_with(is_small)).result.states > 20
    assert not calls


@pytest.mark.parametrize("engine", [Engine(), Engine(REFERENCE)], ids=["compiled", "reference"])
def test_an_invariant_that_really_calls_the_action_is_refused(engine):
    def commits_late(journal):
        if journal.entries[0].commit == 5:
            journal.commit(is_first=True)
        return True

    with pytest.raises(WrongUsage, match="a property may only read"):
        check(journal_with(commits_late), engine=engine)
