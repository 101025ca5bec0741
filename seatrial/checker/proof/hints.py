"""Regenerate the proof hints in ``hint_data/``. Run this with ``make hints``.

A hint lists the invariant conjuncts that suffice to prove one goal, which makes Z3 about ten times faster.
Hints only remove assumptions, so a wrong hint can make a proof fail but never succeed. A hint that works
is kept, because a smaller one can be slower. The others are minimized unsat cores of the whole invariant.
"""

import json
import sys
from collections.abc import Sequence

import z3

from seatrial.checker.proof.conformance import REFINEMENT_HINT
from seatrial.checker.proof.formula import RESOURCES_PER_SECOND, SymbolicState
from seatrial.checker.proof.induction import (
    FIRST,
    Obligation,
    ObligationResult,
    check_obligation,
    hints_path,
    inherited_hints,
    load_hints,
    proof_obligations,
)
from seatrial.checker.proof.solver import interruptible, solve
from seatrial.core.lemma import Formula, Induction
from seatrial.registry.catalogue import find_induction, inductions

FULL_SECONDS = 30.0
"""The solver budget for an obligation that assumes the whole invariant."""
KEPT_SECONDS = 10.0
"""The solver budget for an existing hint, which is the default budget of a proof."""
HINTED_SECONDS = 0.3
"""The solver budget for an obligation that assumes only a candidate hint."""


@interruptible()
def compute_hints(induction: Induction) -> dict[str, tuple[str, ...]]:
    """Return, for each goal, the conjuncts that suffice to prove it after every step."""
    state = SymbolicState(induction)
    conjuncts = (*induction.invariant, *induction.conclusions)
    formulas = {conjunct.name: conjunct.holds(state) for conjunct in conjuncts}
    existing = load_hints(induction)
    cores: dict[str, set[str]] = {}
    unhinted = proof_obligations(induction, state, use_hints=False)
    for hinted, obligation in zip(proof_obligations(induction, state), unhinted, strict=True):
        if obligation.after == FIRST:
            continue
        core = cores.setdefault(obligation.name, set())
        has_hint = obligation.name in existing
        if has_hint and check_obligation(hinted, formulas, KEPT_SECONDS) is ObligationResult.PROVED:
            core.update(conjunct.name for conjunct in hinted.conjuncts)
        else:
            core.update(_minimize(hinted, obligation, formulas))
    # The refinement hint belongs to no obligation, so it is carried over.
    preserved = {name: used for name, used in existing.items() if name == REFINEMENT_HINT}
    return preserved | {
        goal: tuple(name for name in formulas if name in used) for goal, used in cores.items()
    }


def _minimize(hinted: Obligation, obligation: Obligation, formulas: dict[str, Formula]) -> Sequence[str]:
    """Return a minimal set of conjuncts that proves the obligation within the solver budget."""
    names = [conjunct.name for conjunct in obligation.conjuncts]
    needed = _unsat_core(obligation, formulas, names, FULL_SECONDS)
    if needed is None:
        sys.stderr.write(f"not proved: {obligation.name} ({obligation.after})\n")
        return [conjunct.name for conjunct in hinted.conjuncts]
    for name in tuple(needed):
        if name in needed:
            fewer = _unsat_core(
                obligation, formulas, [label for label in needed if label != name], HINTED_SECONDS
            )
            needed = needed if fewer is None else fewer
    return needed


def _unsat_core(
    obligation: Obligation, formulas: dict[str, Formula], names: Sequence[str], seconds: float
) -> list[str] | None:
    """Return the unsat core among the named conjuncts, or None if no proof is found in time."""
    solver = z3.SolverFor("UF")
    solver.set("rlimit", round(seconds * RESOURCES_PER_SECOND))
    solver.add(*obligation.assumptions, z3.Not(obligation.goal))
    for name in dict.fromkeys(names):  # a conjunct can also be a conclusion
        solver.assert_and_track(formulas[name], name)
    if solve(solver) != z3.unsat:
        return None
    used = {str(label) for label in solver.unsat_core()}
    return [name for name in names if name in used]


def write_hints(induction: Induction) -> None:
    """Recompute a proof's hints and replace its JSON file, leaving out those that it inherits."""
    path = hints_path(induction)
    inherited = inherited_hints(induction)
    hints = {
        goal: names
        for goal, names in compute_hints(induction).items()
        if goal not in inherited or set(names) != set(inherited[goal])
    }
    if hints:
        path.write_text(f"{json.dumps(hints, indent=2)}\n", encoding="utf-8")
    else:
        path.unlink(missing_ok=True)


if __name__ == "__main__":
    for proof in [find_induction(name) for name in sys.argv[1:]] or inductions():
        write_hints(proof)
