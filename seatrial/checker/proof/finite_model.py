"""Ground first-order formulas over small finite domains, so that a SAT solver can find models.

Universal quantifiers expand to conjunctions and existential ones to disjunctions. Constant subformulas, such
as 1 <= 2, are folded away.
"""

from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from itertools import product
from typing import Any, NamedTuple

import z3

from seatrial.checker.proof.formula import SymbolicState
from seatrial.core.lemma import Formula, Induction

DOMAIN_SIZE = 3
"""The domain size of the first sort and of ordered sorts. Other sorts have two elements."""


class Proposition:
    """A propositional formula. `operator` is ``and``, ``or``, ``not`` or ``fact`` (an atom)."""

    __slots__ = ("_expression", "operands", "operator")

    def __init__(self, operator: str, *operands: Any) -> None:
        self.operator, self.operands, self._expression = operator, operands, None

    def __and__(self, other: "Proposition") -> "Proposition":
        if self is FALSE or other is TRUE:
            return self
        if self is TRUE or other is FALSE:
            return other
        return Proposition("and", *(self.operands if self.operator == "and" else (self,)), other)

    def __or__(self, other: "Proposition") -> "Proposition":
        if self is TRUE or other is FALSE:
            return self
        return other if self is FALSE or other is TRUE else Proposition("or", self, other)

    def __invert__(self) -> "Proposition":
        if self is TRUE or self is FALSE:
            return FALSE if self is TRUE else TRUE
        return self.operands[0] if self.operator == "not" else Proposition("not", self)

    def __xor__(self, other: "Proposition") -> "Proposition":
        return (self & ~other) | (~self & other)

    def __bool__(self) -> bool:
        raise TypeError("a symbolic formula has no truth value; combine formulas with &, | and ~")

    def to_z3(self, context: Any) -> Any:
        """Convert to a Z3 expression. The result is cached, so always pass the same context."""
        if self is TRUE or self is FALSE:
            return z3.BoolVal(self is TRUE, context)
        if self._expression is None:
            if self.operator == "fact":
                self._expression = z3.Bool(self.operands[0], context)
            else:
                # Use the C API: argument checking makes z3.And and z3.Or ten times slower.
                operands = [operand.to_z3(context).ast for operand in self.operands]
                if self.operator == "not":
                    ast = z3.Z3_mk_not(context.ref(), *operands)
                else:
                    operator = z3.Z3_mk_and if self.operator == "and" else z3.Z3_mk_or
                    ast = operator(context.ref(), len(operands), (z3.Ast * len(operands))(*operands))
                self._expression = z3.BoolRef(ast, context)
        return self._expression


TRUE, FALSE = Proposition("and"), Proposition("or")


def every(formulas: Iterable[Proposition]) -> Proposition:
    """Return the conjunction of the formulas."""
    return _combine("and", TRUE, FALSE, formulas)


def some(formulas: Iterable[Proposition]) -> Proposition:
    """Return the disjunction of the formulas."""
    return _combine("or", FALSE, TRUE, formulas)


def _combine(
    operator: str, identity: Proposition, absorbing: Proposition, formulas: Iterable[Proposition]
) -> Proposition:
    operands = []
    for formula in formulas:
        if formula is absorbing:
            return absorbing
        if formula is not identity:
            operands.append(formula)
    return Proposition(operator, *operands) if len(operands) > 1 else operands[0] if operands else identity


class FiniteTerm:
    """A term over a finite domain. `cases` maps each possible value to the condition for having it."""

    __slots__ = ("cases",)

    def __init__(self, cases: Mapping[int, Proposition]) -> None:
        self.cases = cases

    def __eq__(self, other: object) -> Any:
        assert isinstance(other, FiniteTerm), "a term can only be compared with a term"
        return some(guard & other.cases[index] for index, guard in self.cases.items() if index in other.cases)

    def __ne__(self, other: object) -> Any:
        return ~(self == other)

    def __le__(self, other: "FiniteTerm") -> Proposition:
        return some(a & b for i, a in self.cases.items() for j, b in other.cases.items() if i <= j)

    def __lt__(self, other: "FiniteTerm") -> Proposition:
        return ~(other <= self)

    __hash__ = object.__hash__


class Atom(NamedTuple):
    """A relation applied to domain elements, which are given by index."""

    relation: str
    arguments: tuple[int, ...]
    proposition: Proposition


class FiniteState(SymbolicState):
    """A symbolic state over finite domains. Each declared constant is the first element of its sort."""

    false = FALSE

    def __init__(self, induction: Induction) -> None:
        sorts = induction.sorts
        large_sorts = {next(iter(sorts.values())), *induction.ordered}
        self._induction = induction
        self._domains = {
            sort: [FiniteTerm({index: TRUE}) for index in range(DOMAIN_SIZE if sort in large_sorts else 2)]
            for sort in sorts.values()
        }
        self.constants: dict[str, FiniteTerm] = {}
        self.signatures = {**induction.fixed, **induction.relations}
        self._symbols = {
            **{name: self.domain(letter)[0] for name, letter in induction.constants.items()},
            **{name: _memoize(self._relation(name)) for name in self.signatures},
        }

    def domain(self, name: str) -> Sequence[FiniteTerm]:
        """Return the elements of the sort indicated by the first letter of `name`."""
        return self._domains[self._induction.sorts[name[0]]]

    def constant(self, letter: str, name: str) -> Any:
        """Return an uninterpreted constant, encoded with one Boolean per possible value."""
        indices = range(len(self.domain(letter)))
        return self.constants.setdefault(
            name, FiniteTerm({index: Proposition("fact", f"{name} is {index}") for index in indices})
        )

    def unique_values(self) -> Iterator[Proposition]:
        """Yield constraints that give each uninterpreted constant exactly one value."""
        for term in self.constants.values():
            guards = list(term.cases.values())
            yield some(guards)
            yield from (~(a & b) for index, a in enumerate(guards) for b in guards[:index])

    def atoms(self) -> Iterator[Atom]:
        """Yield every ground atom."""
        for name, signature in self.signatures.items():
            for indices in product(*(range(len(self.domain(letter))) for letter in signature)):
                yield Atom(name, indices, self._fact(name, indices))

    def _fact(self, name: str, indices: Iterable[int]) -> Proposition:
        return Proposition("fact", f"{name} {' '.join(map(str, indices))}")

    def _relation(self, name: str) -> Callable[..., Proposition]:
        def holds(*terms: FiniteTerm) -> Proposition:
            return some(
                every(guard for _, guard in assignment) & self._fact(name, (index for index, _ in assignment))
                for assignment in product(*(term.cases.items() for term in terms))
            )

        return holds

    def after(self, updates: Mapping[str, Callable[..., Formula]]) -> Any:
        return super().after({name: _memoize(update) for name, update in updates.items()})

    def forall(self, body: Callable[..., Formula]) -> Proposition:
        return every(self._instances(body))

    def exists(self, body: Callable[..., Formula]) -> Proposition:
        return some(self._instances(body))

    def _instances(self, body: Callable[..., Formula]) -> Iterator[Proposition]:
        code = body.__code__
        names = code.co_varnames[: code.co_argcount]
        return (body(*terms) for terms in product(*map(self.domain, names)))

    def order_axioms(self) -> list[Formula]:
        return []


def _memoize(relation: Callable[..., Proposition]) -> Callable[..., Proposition]:
    """Memoize a relation by the identity of its arguments."""
    cache: dict[tuple[int, ...], Proposition] = {}

    def holds(*terms: FiniteTerm) -> Proposition:
        key = tuple(map(id, terms))
        if key not in cache:
            cache[key] = relation(*terms)
        return cache[key]

    return holds
