"""Split an invariant into functions that each check one of its conjuncts, and so read less of the state.

A *conjunct* is an assertion, a statement such as ``if bad: return False``, or an operand of ``and`` or
``all`` in an assertion or a result. No conjunct may affect another. The first one that fails in the whole
function then fails in its own part too, so the invariant holds if all parts do. The converse is not needed.

For example, ``assert a.x < 3 and b.y < 3`` reads two fields, so a memo needs an entry for each pair of
values. Its two parts each need only an entry for each value.
"""

import ast
import builtins
import linecache
from collections import defaultdict, deque
from collections.abc import Iterator, Mapping
from types import CodeType, FunctionType
from typing import Any

from seatrial.objects.inspection.bytecode import closure_cells
from seatrial.objects.inspection.instructions import nested_code
from seatrial.objects.inspection.origin import original_code
from seatrial.objects.inspection.source import find_definition, variables_in
from seatrial.objects.runtime.instrument import instrument, is_instrumented, watch_checks
from seatrial.objects.runtime.shortcuts import READING_METHODS, is_pure_callee

_PART = "seatrial_part_"
_FRAGILE = "seatrial_fragile_"
"""The parameters added to a split function: the conjunct to check, and the classes that change when used."""

_STATEMENTS = ast.Assert, ast.Assign, ast.Continue, ast.Expr, ast.For, ast.If, ast.Pass, ast.Raise, ast.Return
_CHANGING_METHODS = {*dir(list), *dir(set), *dir(dict), *dir(deque)} - READING_METHODS


def conjuncts_of(function: object) -> list[FunctionType]:
    """Split an invariant into functions that each check one of its assertions or ``and`` operands.

    The invariant holds if they all do. The list is empty if it cannot be split safely.
    """
    if type(function) is not FunctionType:
        return []
    code = original_code(function.__code__)
    try:
        module = ast.parse("".join(linecache.getlines(code.co_filename, function.__globals__)))
        is_current = _compiled(module, code) == code
    except SyntaxError:
        return []
    definition = find_definition(module, code) if is_current else None
    if definition is None or not _are_independent(definition, function.__globals__):
        return []
    splitter = _Splitter()
    definition.body = splitter.block(definition.body)
    definition.args.kwonlyargs += [ast.arg(_PART), ast.arg(_FRAGILE)]
    definition.args.kw_defaults += [None, None]
    split = _compiled(ast.fix_missing_locations(module), code)
    assert split is not None
    return [_part(function, split, number) for number in range(splitter.count)] if splitter.count > 1 else []


def _compiled(module: ast.Module, code: CodeType) -> CodeType | None:
    """Compile a module, and return its code object with the same name and first line as `code`, or None."""
    found = nested_code(compile(module, code.co_filename, "exec", dont_inherit=True))
    place = code.co_name, code.co_firstlineno
    return next((other for other in found if (other.co_name, other.co_firstlineno) == place), None)


def _part(function: FunctionType, code: CodeType, number: int) -> FunctionType:
    """Return a copy of a function that checks only its conjunct with this `number`.

    `code` is the function's code as `_Splitter` has rewritten it.
    """
    cells = closure_cells(function)
    closure = tuple(cells[name] for name in code.co_freevars)
    part = FunctionType(code, function.__globals__, function.__name__, function.__defaults__, closure)
    added = {_PART: number, _FRAGILE: (Iterator, defaultdict)}
    part.__kwdefaults__ = {**(function.__kwdefaults__ or {}), **added}
    if is_instrumented(function.__code__):
        instrument(part)
    else:
        watch_checks(part)
    return part


def _are_independent(definition: ast.FunctionDef, namespace: Mapping[str, Any]) -> bool:
    """Return whether a function's assertions can be checked separately, as none changes what another uses.

    Only local values are considered. The search refuses a property that changes the state.
    """
    nodes = [node for statement in definition.body for node in ast.walk(statement)]
    parameters = {node.arg for node in ast.walk(definition) if isinstance(node, ast.arg)}
    local = set(variables_in([node for node in nodes if isinstance(node, ast.Assign)], ast.Store))
    for node in nodes:
        if isinstance(node, ast.For | ast.comprehension) and local.intersection(variables_in([node.iter])):
            local.update(variables_in([node.target]))
    for node in nodes:
        if isinstance(node, ast.NamedExpr | ast.Yield | ast.YieldFrom):
            return False
        if isinstance(node, ast.stmt) and not isinstance(node, _STATEMENTS):
            return False
        if isinstance(node, ast.Attribute | ast.Subscript) and isinstance(node.ctx, ast.Store):
            return False
        if isinstance(node, ast.Attribute) and node.attr in _CHANGING_METHODS:
            return False
        if isinstance(node, ast.Call) and not _only_reads(node.func, namespace):
            arguments = variables_in([*node.args, *node.keywords])
            # A parameter that holds a group is a local list too.
            if local.intersection(variables_in([node])) or parameters.intersection(arguments):
                return False
    return {"all", "isinstance"}.isdisjoint([*namespace, *parameters, *variables_in([definition], ast.Store)])


def _only_reads(callee: ast.expr, namespace: Mapping[str, Any]) -> bool:
    if isinstance(callee, ast.Name):
        return is_pure_callee(namespace[callee.id]) if callee.id in namespace else callee.id in vars(builtins)
    return isinstance(callee, ast.Attribute) and callee.attr in READING_METHODS


def _is_failure(statement: ast.stmt) -> bool:
    """Return whether a statement reports a violation: it raises, or returns False or a string literal."""
    value = statement.value if isinstance(statement, ast.Return) else None
    is_constant = isinstance(value, ast.Constant) and (value.value is False or isinstance(value.value, str))
    return is_constant or isinstance(value, ast.JoinedStr) or isinstance(statement, ast.Raise)


def _are_shareable(targets: list[ast.expr]) -> ast.expr:
    """Return the syntax tree of a test that no variable in `targets` holds an iterator or a `defaultdict`.

    Merely using such a value changes it, so one assertion could affect the next.
    """
    names = sorted(set(variables_in(targets, ast.Store)))
    tests = [f"not isinstance({name}, {_FRAGILE})" for name in names]
    return ast.parse(" and ".join(tests) or "True", mode="eval").body


def _guard(targets: list[ast.expr]) -> ast.stmt:
    """Return a statement that raises if a variable in `targets` holds an iterator or a `defaultdict`.

    The exception makes the caller evaluate the whole invariant instead of a single conjunct.
    """
    return ast.If(_are_shareable(targets), [ast.Pass()], [ast.Raise()])


class _Splitter:
    """Rewrites a function's body so that a parameter selects the one assertion or operand that it checks.

    These conjuncts are numbered from 0, and `count` is the number found so far.
    """

    def __init__(self) -> None:
        self.count = 0

    def _is_wanted(self, first: int) -> ast.expr:
        """Return the syntax tree of the test ``first <= selected conjunct < self.count``."""
        return ast.parse(f"{first} <= {_PART} < {self.count}", mode="eval").body

    def block(self, statements: list[ast.stmt]) -> list[ast.stmt]:
        return [new for statement in statements for new in self._split(statement)]

    def _split(self, statement: ast.stmt) -> list[ast.stmt]:
        first = self.count
        match statement:
            case ast.Assign():
                return [statement, _guard(statement.targets)]
            case ast.Assert():
                statement.test = self._expression(statement.test)
            case ast.Return(value=ast.BoolOp(op=ast.And()) | ast.Call() as value):
                statement.value = self._expression(value)
            case ast.Expr(value=ast.Call()):
                self.count += 1
                return [ast.If(self._is_wanted(first), [statement], [])]
            case ast.If(body=[only], orelse=[]) if _is_failure(only):
                self.count += 1
                return [ast.If(self._is_wanted(first), [statement], [])]
            case ast.If() | ast.For():
                can_leave = any(
                    isinstance(node, ast.Return) and not _is_failure(node) for node in ast.walk(statement)
                )
                statement.body = self.block(statement.body)
                statement.orelse = self.block(statement.orelse)
                if isinstance(statement, ast.For):
                    statement.body.insert(0, _guard([statement.target]))
                    if self.count > first and not can_leave:
                        return [ast.If(self._is_wanted(first), [statement], _unbound(statement))]
        return [statement]

    def _expression(self, node: ast.expr) -> ast.expr:
        first = self.count
        match node:
            case ast.BoolOp(op=ast.And()):
                node.values = [self._expression(value) for value in node.values]
            case ast.Call(func=ast.Name(id="all"), args=[ast.GeneratorExp() as generator], keywords=[]):
                guard = _are_shareable([loop.target for loop in generator.generators])
                generator.elt = ast.BoolOp(ast.And(), [guard, self._expression(generator.elt)])
            case _:
                self.count += 1
        return ast.IfExp(self._is_wanted(first), node, ast.Constant(value=True))


def _unbound(loop: ast.For) -> list[ast.stmt]:
    """Return statements that delete the variables that a loop assigns, to run if the loop is skipped.

    Later code that needs one of them then raises, instead of using a stale value.
    """
    targets = [node.target for node in ast.walk(loop) if isinstance(node, ast.For)]
    targets += [target for node in ast.walk(loop) if isinstance(node, ast.Assign) for target in node.targets]
    names = sorted(set(variables_in(targets, ast.Store)))
    return [statement for name in names for statement in ast.parse(f"{name} = None; del {name}").body]
