"""Prove from an invariant's syntax that it checks each server independently of the others.

Such an invariant can be evaluated on one local state at a time, instead of on every combination. For example,
``all(s.term >= 0 for s in cluster.servers)`` qualifies, but a loop that compares each server with the
previous one does not. The analysis is conservative: any form that it does not recognize is rejected.
"""

import ast
import inspect
from collections.abc import Callable, Iterator
from types import CodeType
from typing import Any

from seatrial.objects.inspection.origin import original_code

_FORBIDDEN_NODES = (ast.Try, ast.TryStar, ast.With, ast.NamedExpr, ast.Global, ast.Nonlocal)
_FORBIDDEN_NAMES = frozenset({"locals", "vars", "dir", "eval", "exec"})
"""With these names, or with `_FORBIDDEN_NODES`, one iteration of a loop could observe an earlier one."""


def is_about_each_server(function: Callable[..., Any]) -> bool:
    """Return whether an invariant's source shows that it checks each server independently.

    Such an invariant holds for a cluster if it holds for each server alone. Its body must be one ``for``,
    ``all()`` or ``not any()`` over the servers or leaders, and use the cluster nowhere else. No other
    variable then exists before that loop. So an iteration that reads a variable from an earlier one fails
    when it runs alone.
    """
    definition = _definition_of(original_code(function.__code__)) if inspect.isfunction(function) else None
    if definition is None:
        return False
    code = function.__code__
    body = [ast.Return(definition.body)] if isinstance(definition, ast.Lambda) else definition.body
    statements = [statement for statement in body if not _is_constant(statement)]
    parameters = [node.arg for node in ast.walk(definition.args) if isinstance(node, ast.arg)]
    if len(statements) != 1 or len(parameters) != 1:
        return False
    (loop,) = statements
    names = _names_in(loop)
    is_plain = (
        {"all", "any"}.isdisjoint(
            [*function.__globals__, *code.co_freevars, *code.co_varnames, *code.co_cellvars]
        )
        and _FORBIDDEN_NAMES.isdisjoint(names)
        and not any(isinstance(node, _FORBIDDEN_NODES) for node in ast.walk(loop))
        and all(_is_set_before_use(name, loop) for name in code.co_cellvars)
        and all(map(_binds_before_use, ast.walk(loop)))
    )
    match _iterable_of(loop):
        case ast.Attribute(ast.Name(name), "servers" | "leaders"):
            return is_plain and [name] == parameters and names.count(name) == 1
    return False


def _definition_of(code: CodeType) -> ast.FunctionDef | ast.Lambda | None:
    """Return the syntax tree of a function's code, or None if its source is missing, ambiguous or edited."""
    try:
        module = ast.parse("".join(inspect.findsource(code)[0]))
        compiled = compile(module, code.co_filename, "exec", dont_inherit=True)
    except (OSError, SyntaxError):
        return None
    definitions = (node for node in ast.walk(module) if isinstance(node, ast.FunctionDef | ast.Lambda))
    matching = [node for node in definitions if _defines(node, code)]
    if len(matching) != 1:
        return None
    (definition,) = matching
    return definition if code in _codes_in(compiled) or _is_rewritten(definition, code) else None


def _defines(node: ast.FunctionDef | ast.Lambda, code: CodeType) -> bool:
    name = node.name if isinstance(node, ast.FunctionDef) else "<lambda>"
    first = node.decorator_list[0] if isinstance(node, ast.FunctionDef) and node.decorator_list else node
    parameters = tuple(item.arg for item in node.args.args)
    return (name, first.lineno, parameters) == (
        code.co_name,
        code.co_firstlineno,
        code.co_varnames[: code.co_argcount],
    )


def _is_rewritten(definition: ast.FunctionDef | ast.Lambda, code: CodeType) -> bool:
    """Return whether `code` appears to be `definition` with its assertions rewritten by pytest.

    The bytecode then differs from that of the source, so only the names that both use are compared.
    """
    if isinstance(definition, ast.Lambda) or not any(
        isinstance(node, ast.Assert) for node in ast.walk(definition)
    ):
        return False
    written = {name for statement in definition.body for name in _names_in(statement)}
    running = set[str]()
    for part in _codes_in(code):
        running.update(part.co_names, part.co_varnames, part.co_cellvars, part.co_freevars)
    added = {name for name in running - written if name.isidentifier() and not name.startswith("_")}
    is_from_pytest = any(name.startswith("@") for name in running)
    return is_from_pytest and written <= running and added <= {"AssertionError", "locals", "append"}


def _codes_in(code: CodeType) -> Iterator[CodeType]:
    yield code
    for constant in code.co_consts:
        if isinstance(constant, CodeType):
            yield from _codes_in(constant)


def _names_in(tree: ast.AST) -> list[str]:
    """Return the name of each variable and attribute in a syntax tree, once for each occurrence."""
    nodes = (node for node in ast.walk(tree) if isinstance(node, ast.Name | ast.Attribute))
    return [node.id if isinstance(node, ast.Name) else node.attr for node in nodes]


def _is_constant(statement: ast.stmt) -> bool:
    """Return whether a statement is a docstring or a ``return`` of a constant."""
    return isinstance(statement, ast.Expr | ast.Return) and isinstance(statement.value, ast.Constant)


def _is_set_before_use(name: str, loop: ast.stmt) -> bool:
    """Return whether each iteration assigns a variable before a closure can read its previous value."""
    if not isinstance(loop, ast.For) or name in _names_in(loop.target):
        return True
    match [statement for statement in loop.body if name in _names_in(statement)]:
        case [ast.Assign([target], source), *_] | [ast.For(target, source, _, [])]:
            return name in _names_in(target) and name not in _names_in(source)
    return False


def _binds_before_use(node: ast.AST) -> bool:
    """Return True, unless `node` is a comprehension with a clause that reads a later clause's variable."""
    clauses = node.generators if isinstance(node, ast.GeneratorExp | ast.ListComp) else []
    mentioned = set[str]()
    for clause in clauses:
        mentioned.update(_names_in(clause.iter) if clause is not clauses[0] else ())
        if not mentioned.isdisjoint(_names_in(clause.target)):
            return False
        mentioned.update(name for condition in clause.ifs for name in _names_in(condition))
    return True


def _iterable_of(node: ast.AST | None, quantifier: str = "all") -> ast.expr | None:
    """Return the expression that a universal check iterates over, or None if `node` is no such check.

    The forms are a ``for`` loop, and ``all(...)`` or ``not any(...)``, which may be returned or asserted.
    """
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
