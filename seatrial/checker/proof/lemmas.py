"""Prove lemmas with Z3 by showing that their negation is unsatisfiable.

A lemma's free variables are universally quantified. Each premise is also checked for satisfiability, to
detect vacuous proofs. Every lemma gets a fresh Z3 context and a fixed seed, so results are reproducible.
Before a lemma is reported as proved, `plain_check` compares its formula with its Python function.

A lemma that has parameters returns no formula. `_paths` decides it.
"""

import re
from collections.abc import Iterator, Mapping, Sequence
from enum import Enum
from inspect import unwrap
from time import monotonic
from typing import Any
from warnings import catch_warnings, warn

import z3
from attrs import Factory, evolve, frozen

from seatrial.checker.proof._paths import TOO_LARGE, PathSearch
from seatrial.checker.proof._queries import minimize, sizes_of, solve_until
from seatrial.checker.proof.plain_check import PlainCheck
from seatrial.checker.proof.solver import interruptible
from seatrial.checker.proof.terms import (
    Approximation,
    InvalidLemmaError,
    Value,
    value_in,
    with_python_division,
    with_short_names,
)
from seatrial.core.errors import ModelWarning
from seatrial.core.lemma import Lemma
from seatrial.core.lemma_origin import Origin
from seatrial.objects.inspection.bytecode import Body, reachable
from seatrial.objects.predicates.idle_checks import idle_checks
from seatrial.support.bindings import rebound, trial_call
from seatrial.support.claim_call import ONE_AT_A_TIME, ClaimCall
from seatrial.support.powers import is_rounded_power
from seatrial.support.symbolic import free_variables, subterms
from seatrial.support.text import Identifier, Text, say

SECONDS = 10.0
"""The default time limit for a lemma."""


class ProofOutcome(Enum):
    """The verdict on a lemma."""

    PROVED = "proved"
    """There is no counterexample, and every premise is satisfiable."""
    REFUTED = "refuted"
    """There is a counterexample."""
    VACUOUS = "vacuous"
    """There is no counterexample, but a premise is unsatisfiable, so that the claim never matters."""
    UNKNOWN = "unknown"
    """Z3 gave up or timed out."""
    TESTED = "tested"
    """The lemma is true for the values that were tried, but others remain."""


@frozen
class Proof:
    """The result of checking a lemma.

    A refuted lemma has a `counterexample` (variable values) and its `explanation`. A vacuous, unknown or
    tested outcome has a `reason`, and so has a counterexample that may not be the smallest. `notes` say what
    the verdict covers.
    """

    lemma: Lemma
    outcome: ProofOutcome
    seconds: float
    counterexample: Mapping[str, Value] = Factory(dict)
    explanation: str | None = None
    reason: str | None = None
    notes: tuple[str, ...] = ()

    @property
    def verdict(self) -> ProofOutcome:
        """The `outcome`, under the name that the reports of checks use."""
        return self.outcome

    @property
    def as_expected(self) -> bool:
        """Whether the outcome is the expected one. Some lemmas are deliberately false."""
        is_better = self.outcome is ProofOutcome.PROVED and self.lemma.expected == "tested"
        return is_better or self.outcome.value == self.lemma.expected

    def __str__(self) -> str:
        detail = self.explanation or self.reason
        return f"{self.lemma.name} is {self.outcome.value}" + (f": {detail}" if detail else "")


@interruptible()
def prove(lemma: Lemma, seconds: float = SECONDS) -> Proof:
    """Prove a lemma or find a minimal counterexample, within about `seconds`.

    Minimization considers the sum of the integers' absolute values, then each integer in name order. If it
    times out, the result says so.

    Raises:
        TypeError: If the lemma does not return a formula, or passes only through late binding or shadowing.
        KeyboardInterrupt: If the solver is interrupted.
    """
    with ONE_AT_A_TIME:
        origin = lemma.origin
        replaced = origin.take_replaced() if origin else []
        if origin is not None and origin.claim is not lemma.claim:
            origin = None
        proof = (_prove_function if lemma.variables else _prove_formula)(lemma, origin, seconds)
        for other in replaced if proof.as_expected else ():
            if not (hidden := prove(other, seconds)).as_expected:
                raise InvalidLemmaError(
                    f"lemma {lemma.name} is defined more than once, and an earlier definition in "
                    f"{other.claim.__module__} is {hidden.outcome.value}; give each its own name"
                )
        return proof


def _prove_function(lemma: Lemma, origin: Origin | None, seconds: float) -> Proof:
    """Decide a lemma that has parameters.

    Raises InvalidLemmaError if it passes only by late binding, or passes with a check that cannot fail.
    """
    changed = origin.changed if origin and not origin.is_filled_later else []
    proof = _prove_paths(lemma, seconds)
    if proof.outcome is not ProofOutcome.REFUTED:
        for problem in idle_checks(reachable(Body.of(lemma.claim, ()))):
            raise InvalidLemmaError(f"lemma {lemma.name}: {problem}")
    if proof.as_expected and changed:
        with rebound(changed):
            earlier = _prove_paths(evolve(lemma, format_counterexample=str), seconds)
        if not earlier.as_expected:
            raise _late_binding_error(earlier)
    return proof


def _prove_paths(lemma: Lemma, seconds: float) -> Proof:
    """Explore the paths of a lemma's function, and return the verdict with notes on what it covers."""
    start = monotonic()
    search = PathSearch(lemma, seconds).run()
    if search.is_approximate and search.gap and not search.counterexample:
        # A path for each value of a bounded operand has no ties, however large the other arguments are.
        # There, `int` also returns a plain integer, which every library accepts.
        by_value = PathSearch(lemma, seconds, may_approximate=False).run()
        if not by_value.gap or by_value.counterexample:
            search = by_value
    notes = []
    if search.with_fractions and not search.checks_rounding:
        notes.append(say("Z3 takes / for exact division. Python's floats are rounded, and may differ."))
    if search.counterexample is not None:
        values = dict(zip(lemma.variables, search.counterexample, strict=True))
        reason = search.gap and say("a smaller counterexample may exist, because {}", search.gap)
        if search.is_rounded:
            reason = say("it fails here only for Python's rounded floats; a smaller counterexample may exist")
        explanation = lemma.format_counterexample(values)
        return Proof(lemma, ProofOutcome.REFUTED, monotonic() - start, values, explanation, reason, (*notes,))
    if claim := search.hidden_claim():
        reason = say(
            "no values meet the premises of the claim in {}; correct them, or remove it if it is redundant",
            Identifier(claim),
        )
        return Proof(lemma, ProofOutcome.VACUOUS, monotonic() - start, reason=reason)
    outcome = ProofOutcome.TESTED if search.gap else ProofOutcome.PROVED
    return Proof(
        lemma, outcome, monotonic() - start, reason=search.gap, notes=(_scope(lemma, search), *notes)
    )


def _scope(lemma: Lemma, search: PathSearch) -> Text:
    """Return a sentence that says which arguments a path search without a counterexample has covered."""
    names = [Identifier(name) for name in lemma.variables]
    paths = len(search.paths)
    if search.gap is TOO_LARGE:
        return say(
            "It is proved while the absolute values of {} add up to at most 10**9, and beyond that only for "
            "exact fractions. For a full proof, bound them in a premise, or use // instead of floats.",
            names,
        )
    if search.gap:
        return say(
            'This is no proof. Inputs tested: {}. To accept that, set expected="tested".', len(search.tested)
        )
    if search.with_fractions and search.checks_rounding:
        return say(
            "It holds for all integers {} unless a float overflows or underflows. Paths checked: {}.",
            names,
            paths,
        )
    if search.with_fractions:
        return say("It holds for all integers {} if / is exact. Paths checked: {}.", names, paths)
    return say("It holds for all integers {}. Paths checked: {}.", names, paths)


def _prove_formula(lemma: Lemma, origin: Origin | None, seconds: float) -> Proof:
    call = _call(lemma)
    proof = _prove_call(lemma, call, seconds)
    if proof.as_expected and origin is not None:
        _reject_late_binding(lemma, origin, call, seconds)
    return proof


def _late_binding_error(earlier: Proof) -> InvalidLemmaError:
    return InvalidLemmaError(
        f"lemma {earlier.lemma.name} reads a variable that changes later, as in a loop, and is "
        f"{earlier.outcome.value} as it was defined; bind it as a default: def claim(k=k)"
    )


def _reject_late_binding(lemma: Lemma, origin: Origin, current: ClaimCall, seconds: float) -> None:
    """Raise InvalidLemmaError if a lemma passes only because a variable changed after its definition.

    Lemmas that a loop defines all see the last value of the loop variable, for example. So the lemma is
    checked again with the values that `origin` recorded when it was decorated. `current` is the call with the
    present values.
    """
    changed = origin.changed

    def check(call: ClaimCall, *, may_differ: bool) -> None:
        if not z3.is_bool(call.result) or (call.result.eq(current.result) and not may_differ):
            return
        claim = lemma.claim if may_differ else lambda: call.result  # the function may not give it again
        with catch_warnings(action="ignore"):
            variant = evolve(lemma, claim=claim, format_counterexample=str)
            earlier = _prove_call(variant, call if may_differ else _call(variant), seconds)
        if earlier.outcome is ProofOutcome.VACUOUS:  # the variable may have held a placeholder
            warn(f"lemma {lemma.name} was vacuous until a variable changed", ModelWarning, stacklevel=1)
        elif not earlier.as_expected:
            raise _late_binding_error(earlier)

    if origin.is_filled_later:
        warn(f"lemma {lemma.name} reads a collection that is filled later", ModelWarning, stacklevel=1)
        return
    with rebound(changed):
        # Only the first call has seen what a cache has stored since.
        check(origin.call, may_differ=bool(origin.call.uses) and (bool(changed) or not current.uses))
        if changed and origin.call.result is None:
            call = ClaimCall()
            with trial_call():  # the variable may have held a placeholder
                call.run(lemma.claim)
            check(call, may_differ=bool(call.uses))


def _prove_call(lemma: Lemma, call: ClaimCall, seconds: float) -> Proof:
    """Decide the formula that `call` returned, and check its premises and its Python function too."""
    start = monotonic()

    def finish(outcome: ProofOutcome, reason: str | None = None, **details: Any) -> Proof:
        return Proof(lemma, outcome, monotonic() - start, reason=reason, **details)

    deadline = start + seconds
    claim = _formula(call)
    negation = z3.Not(claim)
    result, details = solve_until(negation, deadline)
    if result == z3.unknown:
        return finish(ProofOutcome.UNKNOWN, say("Z3 gave up: {}", details))
    if result == z3.sat:
        model, is_smallest = minimize(negation, details, sizes_of(free_variables(claim)), deadline)
        counterexample = {str(variable): value_in(model, variable) for variable in free_variables(claim)}
        counterexample = PlainCheck(lemma, call).confirmed(counterexample)
        return finish(
            ProofOutcome.REFUTED,
            None if is_smallest else say("Z3 could not decide whether a smaller counterexample exists"),
            counterexample=counterexample,
            explanation=lemma.format_counterexample(counterexample),
            notes=_approximation_notes(counterexample),
        )
    for premise in _premises(claim):
        satisfiable, detail = solve_until(premise, deadline)
        if satisfiable == z3.unsat:
            return finish(
                ProofOutcome.VACUOUS, say("its premise is unsatisfiable: {}", " ".join(str(premise).split()))
            )
        if satisfiable == z3.unknown:
            return finish(
                ProofOutcome.UNKNOWN,
                say("Z3 could not decide whether its premise is satisfiable: {}", detail),
            )
    plain_check = PlainCheck(lemma, call)
    if found := plain_check.disagreement():
        return finish(
            ProofOutcome.REFUTED,
            say("the function is false on these plain values. Z3 does not see that it {}", found.construct),
            counterexample=found.values,
            explanation=lemma.format_counterexample(found.values),
        )
    notes = _sampling_notes(plain_check.sampled)
    return finish(ProofOutcome.TESTED if notes else ProofOutcome.PROVED, notes=notes)


def _approximation_notes(values: Mapping[str, Value]) -> tuple[str, ...]:
    names = [Identifier(name) for name, value in values.items() if isinstance(value, Approximation)]
    return (say("These values are irrational, and only approximated here: {}.", names),) if names else ()


def _sampling_notes(constructs: Sequence[str]) -> tuple[str, ...]:
    """Return the notes of a formula that was only tested because of these Python operations, if any."""
    if not constructs:
        return ()
    return (
        say("This is no proof. Only samples were checked where the function {}.", constructs),
        say('For a proof, use only integers and operators of Z3. To accept samples, set expected="tested".'),
    )


def formula_of(lemma: Lemma) -> Any:
    """Call a lemma's function, and return its formula in a new Z3 context, unaffected by earlier lemmas."""
    return _formula(_call(lemma))


def _call(lemma: Lemma) -> ClaimCall:
    try:
        call = ClaimCall().run(lemma.claim)
    except z3.Z3Exception:  # Z3 refuses to declare an EnumSort twice
        origin = lemma.origin
        if origin is None or origin.claim is not lemma.claim or origin.call.result is None or origin.changed:
            raise
        call = origin.call
    except TypeError as error:
        if not evolve(lemma, claim=unwrap(lemma.claim)).variables:
            raise
        raise InvalidLemmaError(
            f"lemma {lemma.name} raised TypeError: {error}; a decorator hides its parameters, "
            "so remove it, or let its wrapper name them instead of *args"
        ) from error
    if not isinstance(call.result, z3.BoolRef):
        raise InvalidLemmaError(f"lemma {lemma.name} returned {call.result!r}; return a Z3 formula instead")
    # The search of its text is much quicker than visiting its terms.
    if re.search(r"\((\*\*|\^) ", call.result.sexpr()) and any(map(is_rounded_power, subterms(call.result))):
        raise InvalidLemmaError(
            f"lemma {lemma.name} uses a power that Z3 rounds if its exponent is negative; "
            "apply ** inside the function, where it has Python's meaning"
        )
    return call


def _formula(call: ClaimCall) -> Any:
    return with_short_names(with_python_division(call.result)).translate(z3.Context())


def open_quantifier(quantifier: Any) -> Any:
    """Return the body of a quantifier, with new free variables in place of the bound ones."""
    indices = reversed(range(quantifier.num_vars()))
    variables = [z3.FreshConst(quantifier.var_sort(index), quantifier.var_name(index)) for index in indices]
    return z3.substitute_vars(quantifier.body(), *variables)


def _premises(claim: Any, *enclosing: Any, polarity: int = 1) -> Iterator[Any]:
    """Yield the premise of each asserted implication, conjoined with the enclosing premises.

    `polarity` is 1 if `claim` is asserted, -1 if it is denied, and 0 if both, as in an equivalence.
    """
    if z3.is_quantifier(claim):
        body = open_quantifier(claim)
        if claim.is_exists() and z3.is_implies(body) and polarity >= 0:
            # Any value that violates the premise would be a witness, so require one that satisfies it.
            yield z3.And(*enclosing, *body.children())
        yield from _premises(body, *enclosing, polarity=polarity)
    elif z3.is_implies(claim) and polarity >= 0:
        premise, conclusion = claim.children()
        premises = (*enclosing, premise)
        yield z3.And(*premises) if enclosing else premise
        yield from _premises(conclusion, *premises, polarity=polarity)
    elif z3.is_or(claim) and [z3.is_not(term) for term in claim.children()] == [True, False]:
        # This may be an ordinary disjunction, whose first case the enclosing premises may well imply.
        yield from _premises(z3.Implies(claim.arg(0).arg(0), claim.arg(1)), polarity=polarity)
    elif z3.is_not(claim):
        yield from _premises(claim.arg(0), *enclosing, polarity=-polarity)
    elif z3.is_and(claim) or z3.is_or(claim):
        for term in claim.children():
            yield from _premises(term, *enclosing, polarity=polarity)
    elif z3.is_bool(claim):
        # An equivalence still says something if the enclosing premises make one side trivially true.
        context = () if z3.is_eq(claim) else enclosing
        for term in claim.children():
            yield from _premises(term, *context, polarity=0)


def small_models(formula: Any, variables: Sequence[Any], count: int, seconds: float = 10.0) -> Iterator[Any]:
    """Yield up to `count` Z3 models of a formula, starting with the smallest, within `seconds`.

    In each next model, all integer `variables` have larger absolute values if that is possible. Otherwise
    only the sum of their absolute values is larger.
    """
    deadline = monotonic() + seconds
    sizes = sizes_of(variables)
    for _ in range(count):
        result, model = solve_until(formula, deadline)
        if result != z3.sat:
            return
        model, _is_smallest = minimize(formula, model, sizes, deadline)
        yield model
        if not sizes:
            return
        larger = [size > value_in(model, size) for size in sizes]
        all_larger = z3.And(formula, *larger)
        result, _model = solve_until(all_larger, deadline)
        formula = all_larger if result == z3.sat else z3.And(formula, larger[0])
