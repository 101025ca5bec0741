"""Check a lemma's verdict a second way, by running its function on plain integers.

Z3 sees only the formula that the function returns, which omits every decision that Python made while building
it. For example, ``n not in {3, 4, 5}`` looks up the Z3 variable itself in the set, and is simply True. Z3
would prove that claim, although it is false for n = 3.

So the function is run again on concrete values. `samples` chooses values that would show a difference, and
`sample_runs` runs the function on them. This module decides what their results mean:

- If the function is false for a sample, the lemma is refuted.
- If Python made a decision that the samples can test, and they pass, the lemma is only *tested*.
- If no sample can test that decision, the lemma is rejected as invalid.

A *construct* is a phrase that describes such a decision in messages, such as "formats a variable".
"""

import gc
import re
import warnings
from collections.abc import Iterable, Iterator
from itertools import chain, islice
from typing import Any

import z3
from attrs import evolve, frozen

from seatrial.checker.proof.sample_runs import SampleRunner
from seatrial.checker.proof.samples import FEW, MANY, Samples
from seatrial.checker.proof.terms import InvalidLemmaError, Value, short_names, value_in, with_python_division
from seatrial.core.errors import ModelWarning
from seatrial.core.lemma import Lemma
from seatrial.support.bindings import reachable, reads_iterator
from seatrial.support.claim_call import FLOATS, FORMATS, HASHES, ClaimCall
from seatrial.support.symbolic import SymbolicInt, free_variables, is_variable, subterms

REMEDY = "state it with integers and Z3's And, Or and If, and keep variables in lists"
OUTSIDE = "depends on a variable that is hashed outside the function"
IDENTITY = "depends on the type or identity of a variable"
POWER = "uses **, which in Python gives a rounded float or an error for some exponents"
SLASH = "has its outcome only because / rounds down on Z3's integers; use symbolic_int and //"


@frozen
class Disagreement:
    """A counterexample that Z3 missed: `values` for which a lemma's function is false.

    `construct` describes the Python operation that the formula does not capture.
    """

    values: dict[str, Value]
    construct: str


class PlainCheck:
    """Checks that a lemma's Python function agrees with the Z3 formula that it returned in `call`.

    Use `confirmed` if Z3 has refuted the formula, and `disagreement` if Z3 has proved it. After the latter,
    `sampled` describes the Python operations that were only tested on samples.
    """

    def __init__(self, lemma: Lemma, call: ClaimCall) -> None:
        self.sampled: list[str] = []
        self._lemma = lemma
        self._call = call
        self._formula = call.result
        self._parts = list(subterms(call.result))
        bindings, objects = reachable(lemma.claim)
        self._keys = list(_keys([*objects, *call.containers]))
        self._constants = set(_constants([*objects, *self._keys], ignored=lemma.claim.__doc__))
        self._samples = Samples(call.result, self._constants)
        quantifiers = filter(z3.is_quantifier, self._parts)
        bound = {term.var_name(index) for term in quantifiers for index in range(term.num_vars())}
        self._inspected = [term for term in call.inspected if term.ctx is call.result.ctx]
        variables = chain.from_iterable(map(free_variables, [call.result, *self._inspected]))
        # A term that is hashed but is not a key itself has been looked up in a table of numbers.
        self._lookups = _not_among(call.uses.get(HASHES, ()), self._keys)
        self._variables = {variable.get_id(): variable for variable in variables}
        values = (*objects, *getattr(lemma.claim, "__globals__", {}).values())
        self._older_variables = [value for value in values if isinstance(value, SymbolicInt)]
        # Whether the proof relies on a True or False, which Python may have computed from a variable.
        self._any_bools = [(part, z3.FreshBool(ctx=part.ctx)) for part in self._literals()]
        self._needs_bool = self._depends_on(self._any_bools)
        self._runner = SampleRunner(lemma.claim, bindings, bound, keeps_identity=not self._needs_bool)

    def confirmed(self, counterexample: dict[str, Value]) -> dict[str, Value]:
        """Check Z3's counterexample against the Python function, and return the counterexample to report.

        That is Z3's own, unless the function is true for it. Other counterexamples to the formula are then
        tried, and the first for which the function is not true is returned.

        Raises:
            InvalidLemmaError: If the function is true for all that were tried.
        """
        negation = z3.Not(with_python_division(self._formula))
        names = short_names(list(self._variables.values()))
        integers = {names[term.decl().name()]: term for term in self._integers()}
        same = [term == counterexample[name] for name, term in integers.items() if name in counterexample]
        first = self._samples.model(negation, *same)
        constructs = [*self._call.uses, *self._check_outside_uses(), *self._call.operators & {FLOATS}]
        if any(map(self._runner.is_quantified, self._lookups)):
            raise self._refusal(f"{HASHES}, and its formula depends on that quantified variable")
        is_plain = FLOATS in constructs or not self._call.uses
        if first is None or (is_plain and "~" in self._call.operators):
            return counterexample
        for model in chain([first], self._samples.all_of_premise(self._integers(), negation)):
            call = self._run(model, is_plain=is_plain)
            if call is None or not self._is_true(call, model):
                return counterexample if model is first else self._values(model)
            if is_plain and "/" in self._call.operators:
                self._warn(SLASH)
                return counterexample
        construct = self._blame(constructs)
        raise self._refusal(f"{construct}, and its function is true for Z3's counterexamples")

    def disagreement(self) -> Disagreement | None:
        """Return values for which the function is false although its formula is valid, or None.

        If there are none, list each Python operation that the formula does not capture in `sampled`.

        Raises:
            InvalidLemmaError: If Python has decided something that no sample can check.
        """
        constructs = list(self._call.uses)
        if constructs and (found := self._check_partial_runs(" and ".join(constructs))):
            return found
        constructs.extend(self._check_outside_uses())
        if FLOATS in self._call.operators:
            constructs.append(FLOATS)
        if reads_iterator(self._runner.bindings):
            self._warn("reads an iterator, so it cannot run again on plain integers; use a list")
        if found := self._check_plain_runs(constructs) or self._check_hidden_conditions(constructs):
            return found
        if not constructs and not self._call.operators and (found := self._check_each_variable()):
            return found
        self.sampled = constructs
        return None

    def _check_outside_uses(self) -> Iterator[str]:
        """Check how the lemma's variables were used before its function ran, which no sample can repeat.

        Yield `OUTSIDE` if a variable of the formula was hashed. Raise InvalidLemmaError if one was looked up
        in a set or a dictionary, or if the proof depends on a float that was computed earlier.
        """
        relevant = [
            variable
            for variable in self._older_variables
            if self._needs_bool or variable.get_id() in self._variables
        ]
        if hashed := [term for variable in relevant for term in variable.hashed_terms]:
            holders = gc.get_referrers(*hashed)
            if lookups := _not_among(hashed, _keys([*holders, *gc.get_referrers(*holders)])):
                raise self._refusal(f"{OUTSIDE}, where {lookups[0]} was looked up in a set or dictionary")
            if not set(self._variables).isdisjoint(item.get_id() for item in relevant if item.hashed_terms):
                yield OUTSIDE
        has_fractions = any(variable.has_fractions for variable in relevant)
        if has_fractions and FLOATS not in self._call.operators and self._depends_on_rounding():
            raise self._refusal(f"{FLOATS}, in a place where their rounding cannot be checked")

    def _check_partial_runs(self, construct: str) -> Disagreement | None:
        """Run the function with values only for the terms that it hashes, formats or branches on.

        Return a `Disagreement` that blames `construct` if a resulting formula is not valid, or else None.
        Raises InvalidLemmaError if the samples cannot cover those operations.
        """
        lookups = self._lookups
        free = _not_among([*lookups, *self._call.uses.get(FORMATS, ())], ())
        models = self._samples.coincidences(self._inspected, list(filter(z3.is_arith, free)))
        has_run = False
        has_changed = False
        has_unknown_key = not self._samples.has_every_constant
        for index, model in enumerate(islice(models, None if lookups else 2 * MANY)):
            call = self._run(model, is_plain=False)
            has_run |= call is not None
            if index >= FEW and not has_run and FORMATS in self._call.uses:
                break  # the text names other variables
            if call is None or call.result.eq(self._formula):
                continue
            has_changed = True
            values = [value_in(model, with_python_division(term)) for term in self._inspected]
            has_unknown_key |= self._constants.isdisjoint(values) and len(set(values)) == len(values)
            terms = map(with_python_division, call.inspected)
            same_values = [term == model.eval(term, model_completion=True) for term in terms]
            negation = z3.Not(with_python_division(call.result))
            witness = model if self._is_false(call, model) else self._samples.model(negation, *same_values)
            if witness is not None:
                if any(map(self._runner.is_quantified, call.inspected)):
                    raise self._refusal(f"{construct}, and its formula depends on that quantified variable")
                return Disagreement(self._values(witness), construct)
        # The samples have covered a table only if they have hit it, and only at known constants.
        if lookups and (has_unknown_key or not has_changed):
            raise self._refusal(f"looks up {lookups[0]} in a table whose keys cannot be listed")
        if FORMATS in self._call.uses and self._needs_bool and not has_changed:
            raise self._refusal(f"{FORMATS}, and holds only if a Python bool is the same for all values")
        return None

    def _check_plain_runs(self, constructs: list[str]) -> Disagreement | None:
        """Run the function on plain samples. Return a `Disagreement` if it is false for one, or else None.

        Raises InvalidLemmaError if the proof depends on rounding, and no sample could check that.
        """
        has_checked_floats = False
        for model in self._plain_samples(constructs):
            call = self._run(model, is_plain=True)
            if call is None:
                continue
            if not self._is_false(call, model):
                has_checked_floats |= FLOATS not in call.operators
            elif "/" in self._call.operators:
                self._warn(SLASH)
                has_checked_floats = False
                break
            else:
                return Disagreement(self._values(model), self._blame(constructs))
        if FLOATS in constructs and not has_checked_floats and self._depends_on_rounding():
            raise self._refusal(f"{FLOATS}, and cannot run on plain values to check their rounding")
        return None

    def _check_hidden_conditions(self, constructs: list[str]) -> Disagreement | None:
        """Like `_check_plain_runs`, on the samples that target conditions which Python evaluated itself."""
        if self._call.operators & {"/", "~"}:
            return None
        for model in self._hidden_samples():
            values = [value_in(model, term) for term in self._integers()]
            call = self._run(model, is_plain=True, keeps_identity=len(set(values)) < len(values))
            if call is not None and self._is_false(call, model):
                return Disagreement(self._values(model), self._blame(constructs))
        return None

    def _hidden_samples(self) -> Iterator[Any]:
        """Yield models in which a bool that Python computed, or a term that it inspected, may matter."""
        integers = self._integers()
        if self._needs_bool:
            yield from self._samples.all_of(integers, self._fails_with(self._any_bools))
        if self._inspected:
            yield from self._samples.all_of_premise(integers)
            variables = chain.from_iterable(map(free_variables, self._inspected))
            yield from self._samples.grid(_not_among(filter(z3.is_int, variables), ()))
        elif self._needs_bool:
            yield from self._samples.grid(integers)

    def _check_each_variable(self) -> Disagreement | None:
        """Give one integer variable at a time a plain value, and let Z3 cover all values of the others.

        Return a `Disagreement` if a resulting formula is not valid, or else None.
        """
        integers = self._integers()
        symbols = (part for part in self._parts if z3.is_app_of(part, z3.Z3_OP_UNINTERPRETED))
        if len(integers) < 2 or not all(map(is_variable, symbols)):  # a sample would fix a function's values
            return None
        for variable, model in self._samples.around_constants(integers):
            others = {term.decl().name() for term in self._variables.values() if term is not variable}
            call, _ = evolve(self._runner, bound=self._runner.bound | others).run(model, is_plain=True)
            if z3.is_bool(call.result) and call.result.ctx is variable.ctx and not call.uses:
                is_same = variable == value_in(model, variable)
                witness = self._samples.model(z3.Not(with_python_division(call.result)), is_same)
                if witness is not None:
                    return Disagreement(self._values(witness), self._blame([]))
        return None

    def _plain_samples(self, constructs: list[str]) -> Iterator[Any]:
        if "~" in self._call.operators:
            return  # ~True is -2
        yield from self._samples.spread([])  # this run finds the variables that are not in the formula
        integers = self._integers()
        yield from self._samples.spread(integers)
        if FLOATS in constructs or OUTSIDE in constructs:
            yield from self._samples.all_of_premise(integers)
        if FLOATS in constructs and not self._runner.bound:  # rounding matters where two sides are equal
            for part in self._parts:
                if z3.is_bool(part) and part.num_args() == 2 and z3.is_real(part.arg(0)):
                    yield from self._samples.all_of_premise(integers, part.arg(0) == part.arg(1))

    def _blame(self, constructs: list[str]) -> str:
        """Return the construct that explains why the function and its formula differ."""
        powers = (part for part in self._parts if z3.is_app_of(part, z3.Z3_OP_POWER))
        may_round = any(not z3.is_int_value(power.arg(1)) for power in powers)
        return " and ".join(constructs) or (POWER if may_round else IDENTITY)

    def _integers(self) -> list[Any]:
        return [term for term in self._variables.values() if z3.is_int(term)]

    def _literals(self) -> Iterator[Any]:
        """Yield the formula's constants True and False that are used as conditions.

        Python may have computed those from a variable. A branch, as in ``If(p, True, q)``, does not count.
        """
        conditions = [self._formula]
        for part in self._parts:
            if z3.is_app_of(part, z3.Z3_OP_ITE):
                conditions.append(part.arg(0))
            elif z3.is_bool(part) and not z3.is_eq(part):
                conditions.extend(part.children())
        return (condition for condition in conditions if z3.is_true(condition) or z3.is_false(condition))

    def _depends_on_rounding(self) -> bool:
        """Return whether the formula becomes invalid if a float that is not exact is slightly off."""
        fractions = filter(z3.is_rational_value, self._parts)
        inexact = [part for part in fractions if part.denominator_as_long().bit_count() > 1]
        return any(
            self._depends_on([(part, part * (1 + error))]) for part in inexact for error in (1e-9, -1e-9)
        )

    def _depends_on(self, replacements: list[tuple[Any, Any]]) -> bool:
        """Return whether Z3 finds a counterexample once the (constant, substitute) pairs are applied."""
        return bool(replacements) and self._samples.model(self._fails_with(replacements)) is not None

    def _fails_with(self, replacements: list[tuple[Any, Any]]) -> Any:
        return z3.Not(with_python_division(z3.substitute(self._formula, *replacements)))

    def _run(self, model: Any, *, is_plain: bool, keeps_identity: bool = False) -> ClaimCall | None:
        """Call the function with the values of a Z3 model. Return the call, or None if it is unusable.

        `is_plain` selects a plain or a partial run; see `sample_runs`.
        """
        runner = evolve(self._runner, keeps_identity=True) if keeps_identity else self._runner
        call, created = runner.run(model, is_plain=is_plain)
        if not z3.is_bool(call.result) or call.result.ctx is not self._formula.ctx:
            return None
        if FORMATS in self._call.uses:  # the name f"{n}_next" becomes "3_next", which is another variable
            names = {term.get_id() for term in (*created, *free_variables(call.result))}
            return call if names.issubset(self._variables) else None
        self._variables.update((term.get_id(), term) for term in created)
        return call

    def _evaluate(self, call: ClaimCall, model: Any) -> Any:
        return model.eval(with_python_division(call.result), model_completion=True)

    def _is_true(self, call: ClaimCall, model: Any) -> bool:
        value = self._evaluate(call, model)  # a quantifier may remain, which Z3 need not be able to decide
        if z3.is_true(value):
            return True
        return self._samples.model(value) is not None and not self._is_false(call, model)

    def _is_false(self, call: ClaimCall, model: Any) -> bool:
        value = self._evaluate(call, model)
        return not z3.is_true(value) and self._samples.model(z3.Not(value)) is not None

    def _values(self, model: Any) -> dict[str, Value]:
        variables = list(self._variables.values())
        names = short_names(variables)
        return dict(sorted((names[term.decl().name()], value_in(model, term)) for term in variables))

    def _refusal(self, problem: str) -> InvalidLemmaError:
        return InvalidLemmaError(f"lemma {self._lemma.name} {problem}; {REMEDY}")

    def _warn(self, problem: str) -> None:
        warnings.warn(f"lemma {self._lemma.name} {problem}", ModelWarning, stacklevel=1)


def _keys(objects: Iterable[Any]) -> Iterator[Any]:
    """Yield the keys of the sets and dictionaries among some objects, and the parts of compound keys."""
    for container in objects:
        if isinstance(container, set | frozenset | dict):
            for key in list(container):
                yield from (key, *gc.get_referents(key))


def _not_among(terms: Iterable[Any], others: Iterable[Any]) -> list[Any]:
    """Return the distinct Z3 terms in `terms` that do not occur in `others`, which may hold any values."""
    excluded = {other.get_id() for other in others if z3.is_expr(other)}
    return list({term.get_id(): term for term in terms if term.get_id() not in excluded}.values())


def _constants(objects: Iterable[Any], ignored: str | None) -> Iterator[int]:
    """Yield the whole numbers among some objects, and those written in any string except `ignored`."""
    for value in objects:
        if isinstance(value, int) or (isinstance(value, float) and value.is_integer()):
            yield int(value)
        elif isinstance(value, str) and value is not ignored:
            yield from map(int, re.findall(r"-?[0-9]{1,30}", value))
