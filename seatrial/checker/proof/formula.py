"""Encode the states of an inductive proof as uninterpreted Z3 sorts, constants and relations.

Symbol names affect Z3's heuristics, so renaming a symbol can change how long a proof takes.
"""

import inspect
from collections.abc import Callable, Mapping, Sequence
from itertools import pairwise
from typing import Any, Self

import z3

from seatrial.core.errors import unknown_name
from seatrial.core.lemma import Formula, Induction

RESOURCES_PER_SECOND = 2_000_000
"""About one second in Z3 resource units. Unlike a timeout, this limit is independent of machine load."""


class Term(z3.ExprRef):  # type: ignore[misc]  # z3 ships no types
    """A term of an uninterpreted sort. Terms of ordered sorts support ``<`` and ``<=``."""

    def __le__(self, other: Any) -> Formula:
        return _order(self.sort())(self, other)

    def __lt__(self, other: Any) -> Formula:
        return (self <= other) & (self != other)


def _order(sort: Any) -> Any:
    return z3.Function(f"{sort.name()} order", sort, sort, z3.BoolSort(sort.ctx))


class SymbolicState:
    """An arbitrary state, with each of the proof's relations and constants as an attribute."""

    false: Formula = z3.BoolVal(False)  # noqa: FBT003  # Z3's signature

    def __init__(self, induction: Induction) -> None:
        self._induction = induction
        self._sorts = {sort: z3.DeclareSort(sort) for sort in induction.sorts.values()}
        symbols = {name: self.constant(letter, name) for name, letter in induction.constants.items()}
        for name, signature in {**induction.fixed, **induction.relations}.items():
            symbols[name] = z3.Function(name, *(self.sort(letter) for letter in signature), z3.BoolSort())
        self._symbols: Mapping[str, Any] = symbols

    def __getattr__(self, name: str) -> Any:
        try:
            return self.__dict__["_symbols"][name]
        except KeyError:
            raise AttributeError(name) from None

    def sort(self, name: str) -> Any:
        """Return the sort indicated by the first letter of `name`."""
        return self._sorts[self._induction.sorts[name[0]]]

    def constant(self, letter: str, name: str) -> Term:
        return _term(z3.Const(name, self.sort(letter)))

    def of(self, letter: str, value: object) -> Term:
        """Return the constant that represents a concrete model value, such as a name or a number."""
        return self.constant(letter, f"{self._induction.sorts[letter]} {value}")

    def domain_axioms(self, domains: Mapping[str, Sequence[object]]) -> list[Formula]:
        """Return axioms that the model's values are distinct and, in ordered sorts, consecutive."""
        letters = {sort: letter for letter, sort in self._induction.sorts.items()}
        facts = []
        for sort, values in domains.items():
            symbols = [self.of(letters[sort], value) for value in values]
            facts.append(z3.Distinct(symbols))
            for a, b in pairwise(symbols if sort in self._induction.ordered else ()):
                other = _term(z3.FreshConst(self._sorts[sort], "between"))
                facts.append((a < b) & z3.ForAll([other], (other <= a) | (b <= other)))
        return facts

    def after(self, updates: Mapping[str, Callable[..., Formula]]) -> Self:
        """Return the successor state in which `updates` redefines some relations."""
        for name in updates:
            if name not in self._induction.relations:
                raise unknown_name("mutable relation", name, self._induction.relations)
        changed = object.__new__(type(self))
        changed.__dict__.update(self.__dict__, _symbols={**self._symbols, **updates})
        return changed

    def initial_state(self) -> Self:
        """Return the initial state. Relations without an initial definition are empty."""
        empty = {name: lambda *_: self.false for name in self._induction.relations}
        return self.after({**empty, **self._induction.initial(self)})

    def forall(self, body: Callable[..., Formula]) -> Formula:
        return self._quantify(body, z3.ForAll)

    def exists(self, body: Callable[..., Formula]) -> Formula:
        return self._quantify(body, z3.Exists)

    def _quantify(self, body: Callable[..., Formula], quantifier: Any) -> Formula:
        names = [_term(z3.FreshConst(self.sort(name), name)) for name in inspect.signature(body).parameters]
        return quantifier(names, body(*names))

    def order_axioms(self) -> list[Formula]:
        """Return axioms that each ordered sort is totally ordered, with its constants as the minimum."""
        return [axiom for sort in self._induction.ordered for axiom in self._order(sort)]

    def _order(self, sort: str) -> list[Formula]:
        a, b, c = (_term(z3.FreshConst(self._sorts[sort], name)) for name in "abc")
        sorts = self._induction.sorts
        least = (name for name, letter in self._induction.constants.items() if sorts[letter] == sort)
        return [
            z3.ForAll(
                [a, b, c],
                ((a <= b) | (b <= a))
                & z3.Implies((a <= b) & (b <= a), a == b)
                & z3.Implies((a <= b) & (b <= c), a <= c),
            ),
            *(z3.ForAll([a], self._symbols[name] <= a) for name in least),
        ]


def _term(expression: Any) -> Term:
    return Term(expression.as_ast(), expression.ctx)
