"""Prove a lemma in a test."""

from seatrial.checker.proof.exposition import exposition_of
from seatrial.checker.proof.lemmas import Proof, prove
from seatrial.core.errors import CheckFailed, WrongUsage
from seatrial.core.lemma import Lemma
from seatrial.render.text.tables import render_proof


def check_lemma(lemma: Lemma, *, seconds: float = 10.0) -> Proof:
    """Prove a lemma with Z3, or refute one that has ``expected="refuted"``.

    Args:
        lemma: A function decorated with `lemma`.
        seconds: The time limit, or ``math.inf`` for none.

    Returns:
        The result. Its ``counterexample`` has the value of each variable of a refuted lemma.

    Raises:
        CheckFailed: If the outcome is not the expected one, as when the lemma is only tested or Z3 gives up.
        WrongUsage: If the argument is not a lemma, or returns neither a bool nor a formula.

    Example:
        >>> @lemma(expected="refuted")
        ... def all_are_small(n):
        ...     return n < 7
        >>> check_lemma(all_are_small).counterexample
        {'n': 7}
    """
    __tracebackhide__ = True
    if not isinstance(lemma, Lemma):
        raise WrongUsage(f"{lemma!r} is not a lemma; pass a function decorated with @lemma()")
    proof = prove(lemma, seconds)
    if not proof.as_expected:
        raise CheckFailed(render_proof(proof, exposition_of(proof)))
    return proof
