"""Prove from its syntax that an invariant judges each server by itself."""

import ast
import inspect
from collections.abc import Callable
from textwrap import dedent
from typing import Any

_FORBIDDEN_NODES = (ast.Try, ast.TryStar, ast.With, ast.NamedExpr, ast.Global, ast.Nonlocal)
_FORBIDDEN_NAMES = frozenset({"locals", "vars", "eval", "exec"})
"""With any of these, one round of a loop could notice an earlier one."""


def is_about_each_server(function: Callable[..., Any]) -> bool:
    """Return whether a function holds for a cluster if it holds for each of its servers alone.

    Its body must be one ``for``, ``all()`` or ``not any()`` over the servers or leaders, and use the cluster
    nowhere else. No variable exists before that loop. So a round that reads one from an earlier round fails
    when it runs alone.
    """
    if not inspect.isfunction(function):
        return False
    try:  # of the code, since the source of a function is that of the one which it wraps
        definition = ast.parse(dedent(inspect.getsource(function.__code__))).body[0]
    except (OSError, SyntaxError):
        return False
    if not isinstance(definition, ast.FunctionDef) or definition.name != function.__code__.co_name:
        return False
    statements = [statement for statement in definition.body if not _is_constant(statement)]
    nodes = [node for statement in statements for node in ast.walk(statement)]
    names = [node.id for node in nodes if isinstance(node, ast.Name)]
    variables = {*function.__globals__, *function.__code__.co_freevars, *function.__code__.co_varnames}
    is_plain = (
        len(statements) == 1
        and function.__defaults__ is None
        and function.__kwdefaults__ is None
        and variables.isdisjoint({"all", "any"})
        and _FORBIDDEN_NAMES.isdisjoint(names)
        and not any(isinstance(node, _FORBIDDEN_NODES) for node in nodes)
    )
    match _iterable_of(statements[0]) if is_plain else None:
        case ast.Attribute(ast.Name(name), "servers" | "leaders"):
            return name == function.__code__.co_varnames[0] and names.count(name) == 1
    return False


def _is_constant(statement: ast.stmt) -> bool:
    """Return whether a statement is a docstring, or returns a constant."""
    return isinstance(statement, ast.Expr | ast.Return) and isinstance(statement.value, ast.Constant)


def _iterable_of(node: ast.AST | None, quantifier: str = "all") -> ast.expr | None:
    """Return the collection for whose every item a statement demands something."""
    match node:
        case ast.For(iter=iterable, orelse=[]):
            return iterable
        case ast.Return(condition) | ast.Assert(condition):
            return _iterable_of(condition)
        case ast.UnaryOp(ast.Not(), operand) if quantifier == "all":
            return _iterable_of(operand, "any")
        case ast.Call(ast.Name(name), [ast.GeneratorExp() | ast.ListComp() as items], []) if (
            name == quantifier
        ):
            return items.generators[0].iter
    return None
