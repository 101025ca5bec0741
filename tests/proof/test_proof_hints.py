"""Conjuncts are found by name: the generation of hints, and names that occur twice."""

import json
from shutil import copytree

import pytest
import z3
from attrs import evolve

from seatrial.checker.proof import induction
from seatrial.checker.proof.hints import compute_hints, write_hints
from seatrial.checker.proof.induction import ALWAYS, HINTS_DIRECTORY, hints_path, load_hints, prove_induction
from seatrial.core.errors import WrongUsage
from seatrial.core.lemma import AbstractStep, Conjunct, Transition
from seatrial.properties.raft.proof import RAFT_IS_SAFE
from seatrial.registry.catalogue import inductions

NO_LEADER = Conjunct("no-leader", "", "", lambda s: s.forall(lambda n, t, q: ~s.led(n, t, q)))
IDLE = evolve(
    RAFT_IS_SAFE,
    name="idle",
    steps=(AbstractStep("wait", "", "", (), lambda _: Transition({}, {})),),
    invariant=(NO_LEADER,),
    conclusions=(),
    preserved=(),
    lemmas={},
)


@pytest.fixture(autouse=True)
def _hints_directory(tmp_path, monkeypatch):
    monkeypatch.setattr(induction, "HINTS_DIRECTORY", tmp_path)


def test_a_conclusion_cannot_assume_itself_through_its_name():
    absurd = evolve(NO_LEADER, holds=lambda _: z3.BoolVal(val=False))
    result = prove_induction(evolve(IDLE, conclusions=(absurd,)))
    assert [(ALWAYS, "no-leader")] == [(goal.after, goal.name) for goal, _ in result.unproved]


@pytest.mark.parametrize("name", ["lead", *IDLE.fixed])
def test_a_step_updates_only_mutable_relations(name):
    step = AbstractStep("win", "", "", (), lambda s: Transition({}, {name: lambda *_: ~s.false}))
    with pytest.raises(WrongUsage, match=f"no mutable relation '{name}'"):
        prove_induction(evolve(IDLE, steps=(step,)))


def test_a_conjunct_can_also_be_a_conclusion():
    proof = evolve(IDLE, conclusions=(NO_LEADER,))
    assert not prove_induction(proof).unproved
    assert {"no-leader": ("no-leader",)} == compute_hints(proof)


@pytest.mark.slow
def test_an_extension_stores_only_its_own_hints():
    write_hints(IDLE)
    same = evolve(IDLE, name="same", extends="idle")
    write_hints(same)
    assert not hints_path(same).exists()
    assert not prove_induction(evolve(same, name="leaf", extends="same")).unproved

    larger = evolve(same, name="larger", conclusions=(evolve(NO_LEADER, name="still-none"),))
    write_hints(larger)
    assert {"still-none": ["no-leader"]} == json.loads(hints_path(larger).read_bytes())
    assert {"no-leader", "still-none"} == set(load_hints(larger))


def test_a_working_hint_is_kept_and_a_broken_one_replaced():
    trivial = Conjunct("trivial", "", "", lambda _: z3.BoolVal(val=True))
    proof = evolve(IDLE, invariant=(NO_LEADER, trivial), hints={"no-leader": (), "trivial": ("no-leader",)})
    assert {"no-leader": ("no-leader",), "trivial": ("no-leader",)} == compute_hints(proof)


@pytest.mark.deep
@pytest.mark.parametrize("proof", inductions(), ids=lambda proof: proof.name)
def test_the_stored_hints_are_current(proof, tmp_path, capsys):
    copytree(HINTS_DIRECTORY, tmp_path, dirs_exist_ok=True)
    before = {path.name: path.read_text("utf-8") for path in tmp_path.iterdir()}
    write_hints(proof)
    assert before == {path.name: path.read_text("utf-8") for path in tmp_path.iterdir()}
    assert not capsys.readouterr().err
