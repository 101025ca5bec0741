"""The proof of ReadIndex: it holds, each rule of dissertation §6.4 is needed, and the model refines it."""

from functools import cache

import pytest
from attrs import evolve

from seatrial.checker.proof import mutant
from seatrial.checker.proof.conformance import Conformance, Nonconformance, first_nonconformance
from seatrial.checker.proof.counterexample import SmallStates
from seatrial.checker.proof.induction import symbolic_transition
from seatrial.checker.proof.protocol import check_refinement, prove_protocol
from seatrial.checker.trace.library import SHIPPED
from seatrial.checker.trace.replay import replay
from seatrial.core.lemma import AbstractStep, Conjunct
from seatrial.model.raft.variants.reads import ReadIndex
from seatrial.properties.raft.proof.reads import READS_ARE_FRESH as PROOF
from seatrial.properties.raft.proof.reads import invariant, steps
from seatrial.properties.raft.proof.reads.refinement import build
from seatrial.registry.catalogue import find_mutant
from seatrial.render.formats import render_in_format
from seatrial.render.text.induction import analysis_json, render_analysis
from seatrial.scenarios.raft.service.scenarios import READS

pytestmark = pytest.mark.slow

HEARTBEATS = "a quorum confirmed term {t} after the read began"
OWN_TERM = "the entry at {i} is of term {t}"
APPLIED = "{j} is not before the read index {i}"
SMALLEST = {"servers": 2, "terms": 1, "entries": 1, "writes": 0, "retries": 0}


def test_proved_and_refined_by_two_servers() -> None:
    result = prove_protocol(evolve(PROOF, refinements=(SMALLEST,), witnesses=()))
    assert result.unproved == ()
    assert result.refinements[0].reactions > 20


@pytest.mark.deep
def test_proved_within_the_bounds_of_the_command() -> None:
    assert prove_protocol(PROOF).unproved == ()


@pytest.mark.deep
def test_crashes_and_several_reads_refine_the_proof() -> None:
    checked = check_refinement(PROOF, build(READS.complete({**SMALLEST, "reads": 2, "crashes": 1})))
    assert isinstance(checked, int), checked


@cache
def small_states() -> SmallStates:
    return SmallStates(PROOF)


@pytest.mark.parametrize(
    ("step", "omitted", "conjunct"),
    [
        (steps.release, HEARTBEATS, invariant.confirmed_index_covers_commits),
        (steps.choose, OWN_TERM, invariant.read_index_covers_commits),
        (steps.answer, APPLIED, invariant.reads_are_fresh),
    ],
    ids=["heartbeats", "own-term", "applied"],
)
def test_each_rule_is_needed(step: AbstractStep, omitted: str, conjunct: Conjunct) -> None:
    """The step is enabled, and has a counterexample to induction only without the precondition."""
    states = small_states()
    transition = symbolic_transition(step, states.state)
    violated = ~conjunct.holds(states.state.after(transition.updates))
    conditions = dict(transition.conditions)

    def is_satisfiable(formulas):
        return states._is_consistent(*states.state.unique_values(), *formulas)

    assert is_satisfiable(conditions.values())
    assert not is_satisfiable([*conditions.values(), violated])
    del conditions[omitted]
    assert is_satisfiable([*conditions.values(), violated])


@pytest.mark.parametrize(
    ("name", "condition"),
    [
        ("local-read", HEARTBEATS),
        ("readindex-before-own-term-commit", OWN_TERM),
        ("read-before-applied", APPLIED),
        ("readindex-context-reused", "that its pending read 1 has a new context"),
    ],
)
def test_stale_read_leaves_the_proof_at_the_omitted_rule(name: str, condition: str) -> None:
    """The linearizability checker, which shares no code with the proof, rejects each of these runs."""
    run = replay(SHIPPED / "zoo" / f"{name}.json")
    correct = READS.build(READS.complete(run.trace.parameters), None)
    conformance = Conformance(PROOF, run.system, seconds=0.5, expects_deviation=True)
    located = first_nonconformance(conformance, run.system, run.run, correct)
    assert located is not None
    assert condition == located[1].condition


@pytest.mark.deep
@pytest.mark.parametrize(
    ("rule", "reason"),
    [
        ("confirms_leader", "a quorum confirmed term 1 after the read began"),
        ("may_serve_reads", "the entry at 0 is of term 1"),
        ("has_applied_read_index", "0 is not before the read index 1"),
    ],
)
def test_model_without_a_rule_fails_within_the_bounds_of_the_command(
    rule: str, reason: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(ReadIndex, rule, lambda *_: True)
    checked = check_refinement(PROOF, build(READS.complete(PROOF.refinements[0])))
    assert not isinstance(checked, int)
    assert reason in str(checked[0].reason)


def test_a_mutants_page_does_not_wait_for_the_proof(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.delattr(mutant, "Conformance")
    assert "local-read" in render_in_format(replay(SHIPPED / "zoo" / "local-read.json"), "html", "en")


@pytest.mark.parametrize("is_undecided", [False, True])
def test_report_says_whether_z3_decided_the_condition(*, is_undecided: bool) -> None:
    run = replay(SHIPPED / "zoo" / "local-read.json")
    reaction = next(iter(run.system.parts(run.system.initial(), run.run[0])))
    deviation = Nonconformance(reaction, "its log", is_undecided=is_undecided)
    analysis = mutant.MutantAnalysis(find_mutant(READS, "local-read")[0], {}, run, 1, deviation)
    assert is_undecided == ("neither prove nor refute" in render_analysis(analysis))
    assert is_undecided == analysis_json(analysis)["undecided"]
