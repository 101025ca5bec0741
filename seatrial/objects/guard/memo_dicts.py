"""Recognize a dict that only memoizes one function, which a model may fill although it is not state.

Its contents cannot change a result if nothing but that function can reach it, the function only looks up one
key and stores what it then returns, and that value is an immutable function of the key. The source shows all
of this except the types, which are checked on each new entry. Anything else is refused as a changed global.
"""

import ast
import re
import sys
import tokenize
from collections.abc import Container, Iterable, Iterator, Sequence
from enum import Enum
from pathlib import Path
from types import CodeType, FunctionType

from seatrial.objects.inspection.bytecode import Body
from seatrial.objects.inspection.instructions import Op, instructions_of
from seatrial.objects.inspection.origin import is_user_module
from seatrial.objects.inspection.source import variables_in

_KEYS = {int, str, bytes, type(None)}
"""Equal keys of these types cannot be told apart, unlike 1, 1.0 and True."""

_VALUES = {*_KEYS, bool, float, complex}
_REFLECTION = {"globals", "locals", "vars", "eval", "exec", "__globals__", "__closure__", "__defaults__"}
_STORES = {Op.STORE_GLOBAL, Op.DELETE_GLOBAL, Op.STORE_ATTRIBUTE, Op.DELETE_ATTRIBUTE}
_REBINDERS = {"setattr", "patch", "globals", "exec"}

Scope = ast.Module | ast.FunctionDef


def are_memo_entries(entries: Sequence[object]) -> bool:
    """Return whether the alternating keys and values of a dict have types that are safe to memoize."""
    return _consist_of(entries[::2], _KEYS) and _consist_of(entries[1::2], _VALUES)


def _consist_of(values: Iterable[object], types: set[type]) -> bool:
    return all(
        _consist_of(value, types)
        if type(value) is tuple
        else type(value) in types or type(value).__mro__[1:2] == (Enum,)
        for value in values
    )


def is_memo_of(function: FunctionType, table: object) -> bool:
    """Return whether a dict is used only as the hand-written cache of a function.

    The dict must be a global, an enclosing variable or a default argument of that function.
    """
    code, file = function.__code__, function.__globals__.get("__file__")
    variables = Body(code, function, ()).variables
    name = next((name for name, value in variables.items() if value is table), "")
    if not name or type(table) is not dict or file != code.co_filename:
        return False
    module = ast.parse(_source(file))
    for parent, definition in _definitions(module):
        if code.co_firstlineno in {definition.lineno, *(node.lineno for node in definition.decorator_list)}:
            owner = definition if name in code.co_varnames else parent if name in code.co_freevars else module
            return (
                _is_private(name, definition, owner, module)
                and (owner is not module or not _is_mentioned_elsewhere(name, file))
                and _memoizes(definition, name, code.co_freevars if owner is not parent else ())
            )
    return False


def may_rebind(codes: Iterable[CodeType], names: Container[str]) -> bool:
    """Return whether some code may assign one of these globals, enclosing variables or attributes."""
    for code in codes:
        for op in instructions_of(code):
            is_enclosing = op.kind is Op.STORE_CELL and op.value in code.co_freevars
            if (op.kind in _STORES or is_enclosing) and op.value in names:
                return True
        if not _REBINDERS.isdisjoint(code.co_names):
            return True
    return False


def _source(file: str) -> str:
    try:
        with tokenize.open(file) as stream:
            return stream.read()
    except (OSError, SyntaxError, UnicodeError):
        return ""


def _definitions(module: ast.Module) -> Iterator[tuple[Scope, ast.FunctionDef]]:
    """Yield each function that is defined directly in a module, function or class, with its scope.

    For a method, the scope is the module or function around its class.
    """
    for parent in ast.walk(module):
        if isinstance(parent, ast.Module | ast.FunctionDef):
            members = (node for cls in parent.body if isinstance(cls, ast.ClassDef) for node in cls.body)
            yield from (
                (parent, node) for node in (*parent.body, *members) if isinstance(node, ast.FunctionDef)
            )


def _is_private(name: str, definition: ast.FunctionDef, owner: Scope, module: ast.Module) -> bool:
    """Return whether the variable `name` starts as a new dict, and only the function `definition` uses it.

    `owner` is the module or function that defines the variable.
    """
    attributes = [node.attr for node in ast.walk(module) if isinstance(node, ast.Attribute)]
    strings = [node.value for node in ast.walk(module) if isinstance(node, ast.Constant)]
    if (
        name in attributes
        or name in strings
        or not _REFLECTION.isdisjoint([*variables_in([module]), *attributes])
    ):
        return False
    if owner is definition:
        defaults = [*definition.args.defaults, *definition.args.kw_defaults]
        return all(isinstance(default, ast.Dict | ast.Constant | None) for default in defaults)
    created = re.compile(rf"{name}(: [^=]*)? = (\{{.*\}}|dict\(\))")
    assignments = [node for node in owner.body if isinstance(node, ast.Assign | ast.AnnAssign)]
    outside = variables_in([owner]).count(name) - variables_in(definition.body).count(name)
    return outside == 1 and any(created.fullmatch(ast.unparse(node)) for node in assignments)


def _is_mentioned_elsewhere(name: str, file: str) -> bool:
    """Return whether another module of the user may read a global."""
    namespaces = (getattr(module, "__dict__", {}) for module in [*sys.modules.values()])
    files = {namespace.get("__file__") for namespace in namespaces if is_user_module(namespace)} - {
        file,
        None,
    }
    sources = (_source(str(other)) for other in files)
    return any(Path(file).stem in source and re.search(rf"\b{name}\b", source) for source in sources)


def _memoizes(definition: ast.FunctionDef, name: str, varying: Iterable[str]) -> bool:
    """Return whether a function uses the dict `name` only to cache its result, under a complete key.

    `varying` names the variables besides its parameters that may differ between calls. The result must not
    depend on them.
    """
    start = next((index for index, node in enumerate(definition.body) if name in variables_in([node])), 0)
    before, parts = definition.body[:start], _lookup(definition.body[start:], name)
    if parts is None:
        return False
    key, computation = parts
    parameters = {node.arg for node in ast.walk(definition.args) if isinstance(node, ast.arg)}
    assigned = variables_in(definition.body, ast.Store)
    determined = _elements(key)
    for statement in before:  # as in ``key = (a, b)``
        match statement:
            case ast.Assign([ast.Name(variable)], value) if determined == [variable]:
                determined += _elements(value)
    inputs = {*parameters, *varying, *_bound(before), "super"}
    return (
        bool(determined)
        and all(assigned.count(variable) == (variable not in parameters) for variable in determined)
        and {*determined}.isdisjoint(_bound(computation))
        and inputs.intersection(variables_in(computation, ast.Load)) <= {*determined}
        and inputs.isdisjoint(_bound(computation))
        and name not in variables_in(computation)
        and not any(
            isinstance(node, ast.Yield | ast.YieldFrom | ast.Nonlocal) for node in ast.walk(definition)
        )
    )


def _bound(statements: Sequence[ast.AST]) -> set[str]:
    """Return the variables that some statements assign, also by ``def``, ``except`` or a pattern."""
    nodes = (node for statement in statements for node in ast.walk(statement))
    names = (getattr(node, field, None) for node in nodes for field in ("name", "asname", "rest"))
    return {*variables_in(statements, ast.Store), *filter(None, names)}


def _elements(key: ast.expr) -> list[str]:
    """Return the variable names in a cache key such as ``n`` or ``(a, b)``, or [] for any other form."""
    elements = key.elts if isinstance(key, ast.Tuple) else [key]
    return variables_in(elements) if all(isinstance(element, ast.Name) for element in elements) else []


def _lookup(body: Sequence[ast.stmt], name: str) -> tuple[ast.expr, list[ast.AST]] | None:
    """Match statements against the usual ways to cache a result in the dict `name`.

    Return the expression of the key and the code that computes a missing value, or None if they do not match.
    """
    match body:
        case [ast.If(ast.Compare(key, [ast.NotIn()], [ast.Name(table)]), miss, []), ast.Return() as hit]:
            miss = [*miss, hit]
        case [ast.If(ast.Compare(key, [ast.In()], [ast.Name(table)]), [ast.Return() as hit], miss), *rest]:
            miss = [*miss, *rest]
        case [
            ast.Assign([ast.Name(found)], ast.Call(ast.Attribute(ast.Name(table), "get"), [key], [])),
            ast.If(test, miss, []),
            ast.Return(ast.Name(returned)) as last,
        ] if ast.unparse(test) == f"{found} is None" and returned == found:
            hit, miss = ast.Return(ast.Subscript(ast.Name(table), key)), [*miss, last]
        case [
            ast.Try(
                [ast.Return(ast.Subscript(ast.Name(table), key)) as hit],
                [ast.ExceptHandler(ast.Name("KeyError"), None, miss)], [], [],
            ),
            *rest,
        ]:  # fmt: skip
            miss = [*miss, *rest]
        case _:
            return None
    entry = ast.unparse(ast.Subscript(ast.Name(name), key))
    match miss:
        case [*steps, ast.Assign(targets, value), ast.Return(ast.expr() as result)]:
            stored = {*map(ast.unparse, targets)}
            same = stored | ({value.id} if isinstance(value, ast.Name) else set())
            is_plain = all(target == entry or target.isidentifier() for target in stored)
            if table == name and ast.unparse(hit) == f"return {entry}" and is_plain:
                variables = [target for target in targets if isinstance(target, ast.Name)]
                if entry in stored and ast.unparse(result) in same:
                    return key, [*steps, value, *variables]
    return None
