"""The hints of an induction: which parts of its invariant suffice to prove each of its statements.

Without them Z3 looks at all parts for every question, and takes ten times as long. They save time and prove
nothing: a hint that is wrong leaves a question open. ``make hints`` writes them anew: it begins with those
that there are, and looks at the whole invariant where they do not suffice.
"""

import sys
from collections.abc import Iterator, Sequence

import z3
from attrs import evolve

from seatrial.checker.proof.conformance import READING
from seatrial.checker.proof.formula import WORK, Unknown
from seatrial.checker.proof.induction import FIRST, Question, questions
from seatrial.core.catalogue import find_induction
from seatrial.core.lemma import Formula, Induction

PATIENCE = 30.0
"""Seconds that a question may take with the whole invariant."""
HASTE = 0.3
"""Seconds in which it should be answered without the parts that it does not need."""


def hints(induction: Induction) -> dict[str, tuple[str, ...]]:
    """Return for each statement the parts that suffice after every step, in their order."""
    state, without = Unknown(induction), evolve(induction, hints={})
    parts = (*induction.invariant, *induction.conclusions)
    held = {part.name: part.holds(state) for part in parts}
    found: dict[str, set[str]] = {}
    for hinted, question in zip(questions(induction, state), questions(without, state), strict=True):
        if question.after != FIRST:
            found.setdefault(question.what, set()).update(_needed(hinted, question, held))
    kept = {what: used for what, used in induction.hints.items() if what == READING}
    return kept | {
        what: tuple(part.name for part in parts if part.name in used) for what, used in found.items()
    }


def _needed(hinted: Question, question: Question, held: dict[str, Formula]) -> Sequence[str]:
    """Return parts of which none can be left out, if Z3 is not to take longer."""
    names = [part.name for part in question.parts]
    needed = _core(question, held, [part.name for part in hinted.parts], HASTE)
    needed = _core(question, held, names, PATIENCE) if needed is None else needed
    if needed is None:
        sys.stderr.write(f"not proved: {question.what} ({question.after})\n")
        return names
    for name in tuple(needed):
        if name in needed:
            fewer = _core(question, held, [one for one in needed if one != name], HASTE)
            needed = needed if fewer is None else fewer
    return needed


def _core(
    question: Question, held: dict[str, Formula], names: Sequence[str], seconds: float
) -> list[str] | None:
    """Return those of the parts that a proof from them uses; None if there is none in time."""
    solver = z3.SolverFor("UF")
    solver.set("rlimit", round(seconds * WORK))
    solver.add(*question.known, z3.Not(question.goal))
    for name in names:
        solver.assert_and_track(held[name], name)
    if solver.check() != z3.unsat:
        return None
    used = {str(one) for one in solver.unsat_core()}
    return [name for name in names if name in used]


def module(found: dict[str, tuple[str, ...]]) -> Iterator[str]:
    """Yield the lines of the module that keeps hints."""
    yield '"""The parts that suffice to prove each statement: written by `seatrial.checker.proof.hints`."""'
    yield "\nHINTS = {"
    for what, used in found.items():
        yield f'    "{what}": ('
        yield from (f'        "{name}",' for name in used)
        yield "    ),"
    yield "}"


if __name__ == "__main__":
    sys.stdout.write("\n".join([*module(hints(find_induction(sys.argv[1]))), ""]))
