"""Export a lemma in SMT-LIB, for another solver."""

import re
from typing import Any

import z3

from seatrial.checker.proof._paths import PathSearch
from seatrial.checker.proof.lemmas import SECONDS, formula_of
from seatrial.checker.proof.terms import renamed
from seatrial.core.errors import WrongUsage
from seatrial.core.lemma import Lemma

RESERVED = re.compile(
    r"_|as|let|exists|forall|lambda|match|par|assert|echo|exit|pop|push|reset|true|false|not|and|or|xor|ite"
    r"|distinct|div|mod|rem|abs|exp|sqrt|sin|cos|tan|select|store|concat|const|is|tuple|update|to_int|to_real"
    r"|is_int|a![0-9]+|[-+*/<=>!^]*|[-@.].*",
    re.DOTALL,
)
"""Names that mean something else to a solver, even when they are quoted. Z3 calls subterms ``a!1``."""


def smt2_query(lemma: Lemma) -> str:
    """Return the lemma's negation as an SMT-LIB script, after checking that Z3 reads it back.

    For a lemma that has parameters, the script asks for values outside the paths on which it is true or, if
    it is refuted, on a path on which it is false. If it is only tested, the script is just a comment.
    """
    title = " ".join(lemma.name.split())
    if lemma.variables:
        search = PathSearch(lemma, SECONDS).run()
        if search.gap and search.counterexample is None:
            return f"; {title}: only tested, so no query expresses it"
        formula = search.formula
    else:
        formula = formula_of(lemma)
    taken: set[str] = set()

    def free_name(symbol: Any) -> str:
        name = re.sub(r"[|\\\x00-\x1f]", "_", symbol.name())
        while name in taken or RESERVED.fullmatch(name):
            name = f"v_{name}"
        taken.add(name)
        return name

    claim = renamed(formula, free_name)
    solver = z3.Solver(ctx=claim.ctx)
    solver.add(z3.Not(claim))
    script = f"; {title}: unsat means that there is no counterexample\n(set-logic ALL)\n{solver.sexpr()}"
    try:
        z3.parse_smt2_string(script, ctx=z3.Context())
    except z3.Z3Exception as error:
        raise WrongUsage(
            f"lemma {title} has a name that SMT-LIB cannot express; rename its sorts or quantified variables"
        ) from error
    return f"{script}(check-sat)"
