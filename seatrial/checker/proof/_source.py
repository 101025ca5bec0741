"""Read the source of a lemma's function: to show it, and to find the claim among its premises."""

import ast
import inspect
from collections.abc import Callable, Iterable, Mapping
from contextlib import suppress
from textwrap import dedent
from typing import Any

from seatrial.support.bindings import trial_call
from seatrial.support.syntax import statements_in


def source_lines(function: Callable[..., Any]) -> list[str]:
    """Return the lines of a function without its decorators and docstring, or none if it has no source."""
    lines = _source(function).splitlines()
    definition = _definition(function)
    if definition is None:
        return lines
    hidden = set(range(1, definition.lineno))
    first = definition.body[0]
    if ast.get_docstring(definition) and first.lineno > definition.lineno:
        hidden.update(range(first.lineno, (first.end_lineno or first.lineno) + 1))
    return [line for number, line in enumerate(lines, 1) if number not in hidden]


def only_asserts(function: Callable[..., Any]) -> bool:
    """Return whether a function states its claim with ``assert``, so that None means success."""
    definition = _definition(function)
    statements = list(statements_in(definition)) if definition else []
    results = [item.value for item in statements if isinstance(item, ast.Return) and item.value]
    has_assert = any(isinstance(item, ast.Assert) for item in statements)
    # python -O removes assertions.
    return __debug__ and has_assert and all(isinstance(result, ast.Constant) for result in results)


def unreached_claim(function: Callable[..., Any], calls: Iterable[Mapping[str, Any]]) -> str | None:
    """Return the source text of a function's last claim if none of the `calls` evaluates any claim.

    This detects a vacuous lemma: in ``return n > 0 or n * n < 0``, only ``n * n < 0`` is the claim, and calls
    with positive n never reach it. `calls` has the keyword arguments of each call. The result is None if a
    claim is reached, or if the function cannot be analysed.

    A claim is an expression that the function returns or asserts, or the condition of a ``return False``.
    Constants are not claims. Nor are premises: the operands before the last in ``a or b`` and in
    ``not (a and b)``, and the filters in ``all(…)``. The calls run on an instrumented copy of the function.
    """
    definition = _definition(function)
    if definition is None:
        return None
    match definition.body[bool(ast.get_docstring(definition)) :]:
        case [ast.Return(ast.BoolOp(ast.Or(), [ast.Compare(ops=[_]), _]))]:
            return None  # one comparison that is always true is a claim, and not a contradiction
    marker = _ClaimMarker()
    for statement in statements_in(definition):
        marker.mark(statement)
    if not marker.claims:
        return None
    copy: Any = ast.parse(f"def copy({', '.join(inspect.signature(function).parameters)}): pass")
    copy.body[0].body = definition.body
    reached: list[bool] = []
    with trial_call():  # the copy need not work, as with nonlocal
        original = inspect.unwrap(function)
        namespace = {**original.__globals__, **inspect.getclosurevars(original).nonlocals}
        namespace["_report_claim"] = lambda: reached.append(True)
        exec(compile(ast.fix_missing_locations(copy), "<lemma>", "exec"), namespace)  # noqa: S102
        for arguments in calls:
            namespace["copy"](**arguments)
            if reached:
                break
        if not reached:
            return marker.claims[-1]
    return None


class _ClaimMarker:
    """Rewrites each claim in a syntax tree to ``_report_claim() or claim``. `claims` has their texts."""

    def __init__(self) -> None:
        self.claims: list[str] = []

    def mark(self, statement: ast.AST) -> None:
        match statement:
            case ast.Return(value=ast.expr() as value):
                statement.value = self._marked(value)
            case ast.Assert():
                statement.test = self._marked(statement.test)
            case ast.If(body=[ast.Return(value=ast.Constant(value=False))]):
                statement.test = self._marked_negation(statement.test)

    def _marked_negation(self, violation: ast.expr) -> ast.expr:
        match violation:
            case ast.BoolOp(op=ast.And(), values=[*premises, last]):
                return ast.BoolOp(ast.And(), [*premises, self._marked_negation(last)])
        return self._reported(violation)

    def _marked(self, claim: ast.expr) -> ast.expr:
        match claim:
            case ast.Constant():
                return claim
            case ast.BoolOp(op=ast.Or(), values=[*premises, last]):
                return ast.BoolOp(ast.Or(), [*premises, self._marked(last)])
            case ast.IfExp():
                return ast.IfExp(claim.test, self._marked(claim.body), self._marked(claim.orelse))
            case ast.UnaryOp(op=ast.Not()):
                return ast.UnaryOp(ast.Not(), self._marked_negation(claim.operand))
            case ast.Call(func=ast.Name(id="all"), args=[ast.GeneratorExp() | ast.ListComp() as items]):
                items.elt = self._marked(items.elt)
                return claim
        return self._reported(claim)

    def _reported(self, claim: ast.expr) -> ast.expr:
        self.claims.append(ast.unparse(claim))
        return ast.BoolOp(ast.Or(), [ast.parse("_report_claim()", mode="eval").body, claim])


def _source(function: Callable[..., Any]) -> str:
    try:
        return dedent(inspect.getsource(function))
    except (OSError, TypeError):
        return ""


def _definition(function: Callable[..., Any]) -> ast.FunctionDef | None:
    with suppress(SyntaxError):  # the lines of a lambda need not be a statement
        match ast.parse(_source(function)).body:
            case [ast.FunctionDef() as definition] if definition.name == function.__name__:
                return definition
    return None
