"""Tell from the form of its statements whether a function takes a lock in order to keep it, as a leader does.

No name that the user has chosen matters.
"""

import ast
import sys
from collections.abc import Mapping
from contextlib import suppress
from functools import reduce
from linecache import getlines
from uuid import UUID

from seatrial.aio.api import Host
from seatrial.aio.liveness.source_loops import endless_lines
from seatrial.aio.restoring.records import statements
from seatrial.registry.modules import is_installed

__all__ = ["endless_lines", "only_waits"]

_LOGGING = frozenset({"print", "debug", "info", "warning"})


def only_waits(
    filename: str,
    line: int,
    *,
    handles_data: bool,
    variables: Mapping[str, object] | None = None,
    host: Host | None = None,
) -> bool:
    """Return whether a function does no work after the wait at a line. One that does may leak a lock.

    Storing or returning a variable is work if the operation `handles_data`. Otherwise, it may identify
    the leader. `variables` are those of the waiting call, which runs on `host`.
    """
    functions = [
        node
        for statement in statements("".join(getlines(filename)))
        for node in ast.walk(statement)
        if isinstance(node, ast.AsyncFunctionDef) and node.lineno <= line <= (node.end_lineno or 0)
    ]
    if not functions:
        return False
    known = dict(variables or {})
    match [node for node in functions[-1].body if (node.end_lineno or 0) >= line]:
        case [ast.Expr(ast.Await()) | ast.Return(ast.Await()), *rest]:
            return all(
                _is_announcement(node, known) or (not handles_data and _names_leader(node, known, host))
                for node in rest
            )
    return False


def _names_leader(statement: ast.stmt, variables: dict[str, object], host: Host | None) -> bool:
    """Return whether a statement stores or returns the identity of a host. A local variable is noted."""
    match statement:
        case ast.Assign([ast.Name(name)], value) if _is_identity(value, variables, host):
            variables[name] = host
            return True
        case ast.Assign([ast.Attribute()], value) | ast.Return(value) if value is not None:
            return _is_identity(value, variables, host)
    return False


def _is_identity(node: ast.expr, variables: Mapping[str, object], host: Host | None) -> bool:
    """Return whether a variable has the name or address of a host, or another value on every other host."""
    if host is None or not _is_variable(node):
        return False
    value = _value_of(node, variables)
    if value is host or (isinstance(value, str | tuple) and (host.name in value or host.address in value)):
        return True
    name = ast.unparse(node).partition(".")[0]
    is_number = type(value) is int and value in {host.index, host.index + 1}
    if not (is_number or isinstance(value, str | UUID)):
        return False
    if not any(variables.get(name) is root for root in (host, host.app)):
        return False
    roots = [peer if variables[name] is host else peer.app for peer in host.peers]
    is_hosts_own = variables[name] is host and ast.unparse(node) == f"{name}.index"
    return (bool(roots) or is_hosts_own) and all(
        _value_of(node, {name: root}) not in (None, value) for root in roots
    )


def _is_announcement(statement: ast.stmt, variables: Mapping[str, object]) -> bool:
    match statement:
        case ast.Return(None | ast.Constant()) | ast.Assign([ast.Name() | ast.Attribute()], ast.Constant()):
            return True
        case ast.Expr(ast.Call(ast.Name(name) | ast.Attribute(attr=name) as callee, arguments)):
            is_standard = name in _LOGGING or (name == "set" and not arguments)
            return is_standard and not _is_users(_value_of(callee, variables))
    return False


def _is_users(function: object) -> bool:
    code = getattr(function, "__code__", None)
    package = str(getattr(function, "__module__", "")).partition(".")[0]
    return code is not None and package not in sys.stdlib_module_names and not is_installed(code.co_filename)


def _is_variable(node: ast.expr) -> bool:
    return _is_variable(node.value) if isinstance(node, ast.Attribute) else isinstance(node, ast.Name)


def _value_of(node: ast.expr, variables: Mapping[str, object]) -> object:
    """Return the value of a variable or of its attribute, or None if that is unknown."""
    name, *attributes = ast.unparse(node).split(".")
    with suppress(Exception):  # such as a built-in, or a property that raises
        return reduce(getattr, attributes, variables[name])
    return None
