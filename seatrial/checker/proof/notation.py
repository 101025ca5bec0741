"""Write a Z3 formula in ordinary mathematical notation.

A subterm is abbreviated to ``majority(2k)`` only if it is, node for node, the body of that definition. The
text therefore says what Z3 receives, whatever definitions a lemma lists.
"""

import inspect
from collections.abc import Iterator, Sequence
from typing import Any

import z3
from attrs import Factory, define, frozen

from seatrial.checker.proof.terms import with_short_names
from seatrial.core.lemma import Definitions
from seatrial.support.powers import power_operands
from seatrial.support.symbolic import DIAGRAM, free_variables, symbolic_int

QUANTIFIER, IMPLICATION, CONNECTIVE, COMPARISON, SUM, PRODUCT, POWER, ATOM = range(8)

OPERATORS = {
    z3.Z3_OP_IMPLIES: (" ⇒ ", IMPLICATION),
    z3.Z3_OP_AND: (" ∧ ", CONNECTIVE),
    z3.Z3_OP_OR: (" \N{LOGICAL OR} ", CONNECTIVE),
    z3.Z3_OP_EQ: (" = ", COMPARISON),
    z3.Z3_OP_LE: (" ≤ ", COMPARISON),
    z3.Z3_OP_LT: (" < ", COMPARISON),
    z3.Z3_OP_GE: (" ≥ ", COMPARISON),
    z3.Z3_OP_GT: (" > ", COMPARISON),
    z3.Z3_OP_ADD: (" + ", SUM),
    z3.Z3_OP_SUB: (" - ", SUM),
    z3.Z3_OP_MUL: ("·", PRODUCT),
    z3.Z3_OP_DIV: ("/", PRODUCT),
    z3.Z3_OP_MOD: (" mod ", PRODUCT),
}

DOMAINS = {"Int": "\N{DOUBLE-STRUCK CAPITAL Z}", "Real": "\N{DOUBLE-STRUCK CAPITAL R}"}


@frozen(eq=False)
class Definition:
    """A named term over some integer parameters."""

    name: str
    parameters: tuple[Any, ...]
    body: Any

    def match(self, term: Any) -> list[Any] | None:
        """Return the arguments that turn the body into `term`, or None if there are none."""
        if not self.parameters:
            return [] if term.eq(self.body) else None
        found: dict[int, Any] = {}
        keys = [parameter.get_id() for parameter in self.parameters]

        def matches(pattern: Any, part: Any) -> bool:
            if pattern.get_id() in keys:
                return bool(z3.is_int(part) and found.setdefault(pattern.get_id(), part).eq(part))
            return (
                z3.is_app(pattern)
                and z3.is_app(part)
                and pattern.decl().eq(part.decl())
                and pattern.num_args() == part.num_args()
                and all(map(matches, pattern.children(), part.children()))
            )

        if z3.is_const(self.body) or not matches(self.body, term) or len(found) < len(keys):
            return None
        return [found[key] for key in keys]


def evaluate_definitions(functions: Definitions, context: Any) -> Iterator[Definition]:
    """Call each named function on symbolic integers, and yield its term as a `Definition` in a Z3 context.

    A function that returns a plain number is skipped.
    """
    for name, function in functions.items():
        parameters = [symbolic_int(parameter) for parameter in inspect.signature(function).parameters]
        body = function(*parameters)
        if z3.is_expr(body):
            body = with_short_names(body)
            yield Definition(
                name, tuple(item.translate(context) for item in parameters), body.translate(context)
            )


@define
class Notation:
    """Formats Z3 terms as mathematical text, abbreviating each subterm that matches one of `definitions`.

    `used` collects the definitions that were needed. With `values`, which pairs variables with numbers, the
    arguments of definitions are written as numbers.
    """

    definitions: Sequence[Definition]
    values: Sequence[tuple[Any, Any]] = ()
    used: list[Definition] = Factory(list)

    def write(self, term: Any, context: int = QUANTIFIER) -> str:
        """Return the text of a term, in parentheses if its precedence is lower than `context`."""
        for definition in self.definitions:
            arguments = definition.match(term)
            if arguments is not None:
                if definition not in self.used:
                    self.used.append(definition)
                return self.call(
                    definition.name, [*map(self.evaluate, arguments)] if self.values else arguments
                )
        text, precedence = self.expand(term)
        return f"({text})" if precedence < context else text

    def evaluate(self, term: Any) -> Any:
        """Return a term with `values` in place of its variables."""
        return z3.simplify(z3.substitute(term, *self.values))

    def call(self, name: str, arguments: Sequence[Any]) -> str:
        """Return ``name(a, b)``, or only the name of a constant."""
        return f"{name}({', '.join(map(self.write, arguments))})" if arguments else name

    def declare(self, variables: Sequence[Any]) -> str:
        """Return the text that declares variables, grouped by sort, such as ``a, b ∈ Z``."""
        groups: dict[str, list[str]] = {}
        for variable in variables:
            groups.setdefault(str(variable.sort()), []).append(self.write(variable))
        return ", ".join(f"{', '.join(names)} ∈ {DOMAINS.get(sort, sort)}" for sort, names in groups.items())

    def expand(self, term: Any) -> tuple[str, int]:
        """Return the text of a term and its precedence, abbreviating its operands but not the whole."""
        if z3.is_quantifier(term):
            return self._quantifier(term), QUANTIFIER
        if z3.is_const(term):
            text = str(z3.simplify(term))
            return text, SUM if text.startswith("-") or "/" in text else ATOM
        return self._special_form(term) or self._operation(term)

    def operands(self, term: Any) -> Iterator[Any]:
        """Yield the operands of a term. Nested conjunctions are flattened, unless they have a name."""
        for operand in term.children():
            is_nested = z3.is_and(term) and z3.is_and(operand) and operand.num_args()
            if is_nested and all(definition.match(operand) is None for definition in self.definitions):
                yield from self.operands(operand)
            else:
                yield operand

    def _special_form(self, term: Any) -> tuple[str, int] | None:
        power = power_operands(term)
        match (z3.Z3_OP_POWER, power) if power else (term.decl().kind(), term.children()):
            case z3.Z3_OP_NOT, [operand]:
                form = f"¬{self.write(operand, ATOM)}", ATOM
            case z3.Z3_OP_UMINUS, [operand]:
                form = f"-{self.write(operand, ATOM)}", SUM
            case z3.Z3_OP_EQ, [left, right] if z3.is_bool(left):
                form = f"{self.write(left, CONNECTIVE)} ⇔ {self.write(right, CONNECTIVE)}", IMPLICATION
            case z3.Z3_OP_DISTINCT, [left, right]:
                form = f"{self.write(left, SUM)} ≠ {self.write(right, SUM)}", COMPARISON
            case z3.Z3_OP_IDIV, [left, right] if z3.is_int_value(right) and right.as_long() > 0:
                form = f"⌊{self.write(left, PRODUCT)}/{right}⌋", ATOM
            case z3.Z3_OP_MUL, [left, right] if z3.is_int_value(left) and self._is_letter(right):
                form = f"{self.write(left, ATOM)}{self.write(right)}", PRODUCT
            case z3.Z3_OP_POWER, [left, right]:
                form = f"{self.write(left, ATOM)}^{self.write(right, ATOM)}", POWER
            case z3.Z3_OP_ITE, operands:
                form = "(if {} then {} else {})".format(*map(self.write, operands)), ATOM
            case _:
                return None
        return form

    def _is_letter(self, term: Any) -> bool:
        return z3.is_const(term) and len(str(term)) == 1 and self.write(term).isalpha()

    def _operation(self, term: Any) -> tuple[str, int]:
        operator = term.decl()
        if operator.kind() not in OPERATORS:
            indices = str(operator.params() or "")  # such as the bound of AtMost
            return self.call(operator.name() + indices, term.children()), ATOM
        symbol, precedence = OPERATORS[operator.kind()]
        first, *others = self.operands(term)
        left = self.write(first, precedence if precedence >= SUM else precedence + 1)
        return symbol.join([left, *(self.write(other, precedence + 1) for other in others)]), precedence

    def _quantifier(self, term: Any) -> str:
        taken = set(map(str, free_variables(term)))
        variables = []
        for index in range(term.num_vars()):
            name = DIAGRAM.sub("", term.var_name(index))
            while name in taken:
                name += "'"
            taken.add(name)
            variables.append(z3.Const(name, term.var_sort(index)))
        symbol = "∀" if term.is_forall() else "∃" if term.is_exists() else "λ"
        body = z3.substitute_vars(term.body(), *reversed(variables))
        return f"{symbol} {self.declare(variables)}: {self.write(body)}"
