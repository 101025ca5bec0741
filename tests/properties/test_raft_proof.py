"""The inductive proof of Raft's safety: validity, solver time, non-vacuity and conformance of the model."""

from pathlib import Path
from time import thread_time

import pytest
from attrs import evolve

from seatrial.checker.proof.conformance import Conformance, reactions
from seatrial.checker.proof.counterexample import SmallStates, counterexample_without
from seatrial.checker.proof.formula import SymbolicState
from seatrial.checker.proof.induction import (
    FIRST,
    InductionResult,
    Obligation,
    ObligationResult,
    check_obligation,
    load_hints,
    proof_obligations,
    symbolic_transition,
)
from seatrial.checker.proof.mutant import analyze_mutant, analyze_run
from seatrial.checker.trace.replay import replay
from seatrial.core.lemma import Conjunct
from seatrial.core.rule import mutant
from seatrial.model.raft.rules import Raft
from seatrial.model.raft.state import Log, last_index, term_at
from seatrial.model.raft.variants.etcd import EtcdPreVote
from seatrial.properties.raft.proof import RAFT_IS_SAFE as PROOF
from seatrial.registry.catalogue import find_scenario
from seatrial.render.text.induction import induction_json, render_analysis

pytestmark = pytest.mark.slow

ZOO = Path(__file__).parents[2] / "seatrial" / "traces" / "zoo"

STEPS = {step.name: step for step in PROOF.steps}


@pytest.mark.deep
@pytest.mark.parametrize("seed", [1, 2])
def test_proved(seed: int) -> None:
    """Every proof obligation is discharged quickly, regardless of the solver's seed.

    tests/cli/test_cli.py covers seed 0.
    """
    state = SymbolicState(PROOF)
    assumptions = {
        conjunct.name: conjunct.holds(state) for conjunct in (*PROOF.invariant, *PROOF.conclusions)
    }
    for obligation in proof_obligations(PROOF, state):
        start = thread_time()
        assert check_obligation(obligation, assumptions, 20, seed) is ObligationResult.PROVED, (
            f"{obligation.name} after {obligation.after}"
        )
        assert thread_time() - start < 2, f"{obligation.name} after {obligation.after}"


# Non-vacuity and minimality


def test_each_step_is_enabled_in_some_invariant_state() -> None:
    finite_model = SmallStates(PROOF)
    changes = {step.name: symbolic_transition(step, finite_model.state) for step in PROOF.steps}
    assert [] == [
        name
        for name, change in changes.items()
        if not finite_model._is_consistent(*finite_model.state.unique_values(), *change.conditions.values())
    ]


NOT_NEEDED = {
    ("adopt", "{n} has not reached term {t}"),
    ("stand", "the log of {n} ends at {i}"),
    ("lead", "{n} has not already won this term"),
    ("append", "the leader has an entry at {i}"),
    ("commit", "{n} leads term {t}"),
    ("apply", "{n} is in term {t}"),
}
"""Guards whose removal breaks nothing in a small finite model. They are kept to match the paper."""


@pytest.mark.deep
@pytest.mark.parametrize("name", STEPS)
def test_each_condition_is_needed(name: str) -> None:
    """Dropping any guard of a step, except those in NOT_NEEDED, breaks the invariant."""
    state = SymbolicState(PROOF)
    conditions = symbolic_transition(STEPS[name], state).conditions
    redundant = {
        (name, condition)
        for condition in conditions
        if counterexample_without(PROOF, STEPS[name], condition) is None
    }
    assert {pair for pair in NOT_NEEDED if pair[0] == name} == redundant


@pytest.mark.deep
@pytest.mark.parametrize("conjunct", PROOF.invariant, ids=lambda conjunct: conjunct.name)
def test_each_conjunct_is_needed(conjunct: Conjunct) -> None:
    """Without any one conjunct, another conjunct or a conclusion is no longer provable."""
    weaker = evolve(PROOF, invariant=tuple(other for other in PROOF.invariant if other is not conjunct))
    finite_model = SmallStates(weaker)
    dependents = {goal for goal, conjuncts in load_hints(PROOF).items() if conjunct.name in conjuncts}
    assert any(
        finite_model._is_consistent(
            *finite_model.state.unique_values(), *obligation.assumptions, ~obligation.goal
        )
        for obligation in proof_obligations(weaker, finite_model.state)
        if obligation.name in dependents and obligation.after != FIRST
    ), "everything is proved without it"


# Conformance of the executable model


def check_refinement(
    scenario: str = "raft", protocol: type[Raft] | None = None, **parameters: int
) -> tuple[list[str], set[str]]:
    """Return the transitions that the proof does not allow, and the proof steps that are used."""
    definition = find_scenario(scenario)
    system = definition.build(
        definition.complete({name.replace("_", "-"): value for name, value in parameters.items()}), protocol
    )
    assert PROOF.abstraction is not None
    conformance, taken, mismatches = Conformance(PROOF, system), set(), []
    for reaction in reactions(system):
        if PROOF.abstraction.constraints(SymbolicState(PROOF), reaction.local):
            taken |= {
                name for name, _ in PROOF.abstraction.steps(reaction.local, reaction.event, reaction.outcome)
            }
            mismatch = conformance.check_reaction(reaction)
            if mismatch is not None and mismatch.is_undecided:  # Z3's effort depends on the earlier tests
                mismatch = Conformance(PROOF, system).check_reaction(reaction)
            if mismatch is not None:
                mismatches.append(f"{mismatch} ({mismatch.step and mismatch.step.name}): {reaction}")
    return mismatches, taken


def test_model_refines_the_proof() -> None:
    """Every transition of a small cluster maps to steps of the proof, and every step is used."""
    assert ([], set(STEPS)) == check_refinement(servers=2, terms=1, requests=1)


@pytest.mark.deep
def test_initial_states_match_and_local_facts_are_stable() -> None:
    """The facts implied by a server's state or by a message are preserved by other servers' steps."""
    definition = find_scenario("raft")
    system = definition.build(definition.complete({"servers": 2, "terms": 1, "requests": 1}), None)
    conformance = Conformance(PROOF, system)
    assert [None] * len(system.processes) == [*map(conformance.check_initial_state, system.initial_locals)]
    outcomes = [(item.process, item.outcome) for item in reactions(system) if item.outcome]
    facts = {(outcome.local, process) for process, outcome in outcomes}
    facts |= {(message, None) for _, outcome in outcomes for message in outcome.sends}
    assert len(facts) > 20, "too few facts for a meaningful test"
    changed = {conformance.find_interference(*item) for item in facts}
    assert {None} == changed


@pytest.mark.deep
@pytest.mark.parametrize(
    ("scenario", "parameters"),
    [
        ("raft", {}),
        ("raft", {"terms": 1, "requests": 1}),
        ("raft", {"terms": 1, "requests": 1, "crashes": 1, "losses": 1, "duplicates": 1}),
        ("raft", {"terms": 1, "entries": 2, "requests": 2, "batch": 2}),
        ("raft-no-op", {"terms": 1, "entries": 2, "requests": 1}),
        ("raft-check-quorum", {"terms": 1, "requests": 1}),
        ("raft-prevote", {"terms": 1}),
        ("raft-etcd", {"servers": 2, "terms": 1, "entries": 2, "requests": 0, "crashes": 1}),
        ("raft-etcd", {"servers": 2, "terms": 1, "entries": 3, "requests": 1, "crashes": 0, "batch": 2}),
    ],
    ids=str,
)
def test_larger_clusters_and_variants_refine_the_proof(scenario: str, parameters: dict[str, int]) -> None:
    assert [] == check_refinement(scenario, **parameters)[0]


@pytest.mark.deep
def test_etcd_rules_refine_the_proof() -> None:
    """These are the rules that `seatrial.real` compares with etcd's implementation."""
    assert [] == check_refinement("raft-prevote", EtcdPreVote, servers=2, terms=1, entries=2, requests=1)[0]


# Mutants


@pytest.mark.parametrize(
    ("name", "step", "condition", "broken_conjunct"),
    [
        ("vote-twice", 5, "n1 voted for nobody else in term 1", "one-vote"),
        pytest.param("vote-not-persisted", 5, "its vote", None, marks=pytest.mark.deep),
    ],
)
def test_mutant_trace_diverges_from_the_proof(
    name: str, step: int, condition: str, broken_conjunct: str | None
) -> None:
    """The trace diverges at the buggy step, often before any property is violated."""
    result = analyze_run(PROOF, replay(ZOO / f"{name}.json"))
    assert (step, condition) == (result.step_number, str(result.deviation))
    assert broken_conjunct == (result.counterexample and result.counterexample.conjunct.name)


@pytest.mark.stages("states")
def test_safe_mutant_refines_the_proof() -> None:
    """A mutant that does not affect safety takes only steps of the proof, within the bounds."""
    result = analyze_mutant(PROOF, "match-index-regress")
    assert result.deviation is None
    assert result.reactions > 0


@mutant("raises", cites="a custom rule")
class Raises(Raft):
    """A rule that raises an exception."""

    def log_is_up_to_date(self, last_log_index: int, last_log_term: int, log: Log) -> bool:
        return {}[last_log_index]  # type: ignore[no-any-return]


def test_exception_in_a_rule_is_reported_with_its_location() -> None:
    result = analyze_mutant(PROOF, f"{__name__}:Raises")
    assert result.step_number == 2
    assert "failed at Receive: KeyError: 0 (test_raft_proof.py, line" in render_analysis(result)


NO_DIFFERENCE = {"match-index-regress", "commit-index-regress"}


@pytest.mark.deep
def test_every_mutant() -> None:
    """Every Raft mutant diverges from the proof, except those that violate no property of Figure 3."""
    names = [test.mutant.name for test in find_scenario("raft").mutation_tests]
    assert NO_DIFFERENCE == {name for name in names if analyze_mutant(PROOF, name).deviation is None}


@mutant("picky", cites="a custom rule")
class Picky(Raft):
    """Votes only for a strictly more up-to-date log, unless its own log is empty."""

    def log_is_up_to_date(self, last_log_index: int, last_log_term: int, log: Log) -> bool:
        own = (term_at(log, last_index(log)), last_index(log))
        return not log or (last_log_term, last_log_index) > own


@mutant("late", cites="a custom rule")
class Late(Raft):
    """Votes for any candidate once its log is longer than the bounds allow."""

    def log_is_up_to_date(self, last_log_index: int, last_log_term: int, log: Log) -> bool:
        return super().log_is_up_to_date(last_log_index, last_log_term, log) or len(log) >= 3


@pytest.mark.deep
@pytest.mark.parametrize(
    ("name", "expected"),
    [("Picky", "all of which the proof allows"), ("Late", "behaves like the correct protocol")],
)
def test_custom_rule_is_not_reported_as_proved(name: str, expected: str) -> None:
    """This applies both to a stricter rule and to one that is wrong only beyond the bounds."""
    result = analyze_mutant(PROOF, f"{__name__}:{name}")
    assert result.deviation is None
    text = " ".join(render_analysis(result).split())
    assert "INCOMPLETE" in text
    assert "PROVED" not in text
    assert expected in text


def test_json_names_an_unproved_conjunct() -> None:
    obligation = Obligation(after="adopt", name="terms-are-monotonic")
    unproved = ((obligation, ObligationResult.UNKNOWN),)
    result = InductionResult(induction=PROOF, unproved=unproved, obligations=1, seconds=0)
    assert [item["what"] for item in induction_json(result)["open"]] == ["terms-are-monotonic"]
