"""Tell whether a function takes a lock in order to keep it, as a leader does, or leaks it.

An operation such as ``campaign`` may acquire a lock and return without releasing it. Later calls then wait
forever, as *standbys*, which is intended. A ``put`` that forgets to release its lock looks the same from
outside, but is a bug.

The difference is what the function does after the wait. A leader only announces itself: it logs, sets an
event, or stores or returns a constant or its host's identity. Anything else is work, and suggests a leak.

Only the form of the statements and the values of the variables are used. Some programs are alike in both,
such as one that returns a host's number and one that returns a counter. Those fail with a message that
suggests ``may_hang``.
"""

import ast
import re
import sys
from collections.abc import Mapping
from types import CodeType
from typing import Any
from uuid import UUID

from seatrial.aio.api import Host
from seatrial.aio.checking.stacks import value_of
from seatrial.aio.restoring.cells import package_of
from seatrial.registry.modules import is_installed
from seatrial.support.syntax import syntax_of

Variables = Mapping[str, object]

_LOGGING = frozenset({"print", "debug", "info", "warning"})


def only_waits(
    filename: str,
    line: int,
    *,
    handles_data: bool,
    variables: dict[str, object],
    host: Host,
    settings: Variables,
) -> bool:
    """Return whether a function does no work after the wait at a line. One that does may leak a lock.

    Args:
        filename: The file of the function.
        line: The line at which it waits.
        handles_data: Whether the operation reads or writes data. If so, storing or returning any variable is
            work. If not, the variable may identify the leader.
        variables: A copy of the local and global variables of the waiting call.
        host: The host on which the call runs.
        settings: The attributes of ``host.app`` that were strings, integers or UUIDs after ``boot``.
    """
    match [node for node in _body_around(filename, line) if (node.end_lineno or 0) >= line]:
        case [ast.Expr(ast.Await()) | ast.Return(ast.Await()), *rest]:
            identity = None if handles_data else _Identity(variables, host, settings)
            return all(
                _is_announcement(node, variables) or (identity and identity.names(node)) for node in rest
            )
    return False


def guards_data(filename: str, line: int) -> bool:
    """Return whether a function plainly uses the lock that it awaits at a line as a mutex.

    It does if it goes on to update a counter or an item, or to release a lock.
    """
    for node in ast.walk(ast.Module(_body_around(filename, line), [])):
        match node:
            case ast.AugAssign() | ast.Subscript(ctx=ast.Store()) | ast.Attribute(attr="release"):
                if node.lineno > line:
                    return True
    return False


def _body_around(filename: str, line: int) -> list[ast.stmt]:
    """Return the statements of the innermost function at a line."""
    bodies = [
        node.body
        for node in ast.walk(syntax_of(filename))
        if isinstance(node, ast.FunctionDef | ast.AsyncFunctionDef)
        and min(item.lineno for item in (node, *node.decorator_list)) <= line <= (node.end_lineno or 0)
    ]
    return bodies[-1] if bodies else []


class _Identity:
    """Recognizes the statements that store or return the identity of a host."""

    def __init__(self, variables: dict[str, object], host: Host, settings: Variables) -> None:
        self._variables = variables
        self._host = host
        self._settings = settings

    def names(self, statement: ast.stmt) -> bool:
        """Return whether a statement stores or returns the host's identity.

        A local variable to which it assigns the identity counts as the identity from then on.
        """
        match statement:
            case ast.Assign([ast.Name(name)], value) if self._is_in(value):
                self._variables[name] = self._host
                return True
            case ast.Assign([ast.Name() | ast.Attribute()], value) | ast.Return(value) if value is not None:
                return self._is_in(value)
        return False

    def _is_in(self, node: ast.expr) -> bool:
        """Return whether an expression is a variable or an attribute that identifies the host."""
        if not _is_variable(node):
            return False
        host = self._host
        value = value_of(node, self._variables)
        is_program = value is not None and value is host.app
        if value is host or is_program:
            return True
        parts = value if type(value) is tuple else (value,)
        if any(type(part) is str and part in {host.name, host.address} for part in parts):
            return True
        if not isinstance(node, ast.Attribute):
            return False
        owner = value_of(node.value, self._variables)
        if owner is host:
            return node.attr == "index"
        return owner is host.app and self._settings.get(node.attr) is value and self._is_id(node.attr, value)

    def _is_id(self, attribute: str, value: object) -> bool:
        """Return whether an attribute of the app identifies its host.

        An integer must follow the order of the hosts, in steps of one. A string or UUID must differ from that
        of every peer that is up. Without such peers, it must contain the host's name or address.
        """
        peers = [peer for peer in self._host.peers if peer.is_up]
        others = {peer.index - self._host.index: getattr(peer.app, attribute, None) for peer in peers}
        if type(value) is int:
            return bool(others) and all(other == value + offset for offset, other in others.items())
        if not isinstance(value, str | UUID) or "/" in str(value):  # a path or a URL is data
            return False
        if not others:
            return self._host.name in re.split(r"[\W_]", str(value)) or f"{self._host.address}:" in str(value)
        return all(other not in (None, value) for other in others.values())


def _is_announcement(statement: ast.stmt, variables: Variables) -> bool:
    match statement:
        case ast.Return(None | ast.Constant()) | ast.Assign([ast.Name() | ast.Attribute()], ast.Constant()):
            return True
    return _logs_or_signals(statement, variables)


def _logs_or_signals(statement: ast.stmt, variables: Variables, callers: tuple[CodeType, ...] = ()) -> bool:
    """Return whether a statement writes to a log or sets an event, also through functions of the user."""
    match statement:
        case ast.Expr(ast.Call(ast.Name(name) | ast.Attribute(attr=name) as callee, arguments, keywords)):
            parts = (node for argument in (*arguments, *keywords) for node in ast.walk(argument))
            if callers and any(isinstance(node, ast.Call) for node in parts):
                return False
            function = value_of(callee, variables)
            if _is_users(function):
                return _is_wrapper(function, callers)
            return name in _LOGGING or (name == "set" and not arguments)
    return False


def _is_wrapper(function: Any, callers: tuple[CodeType, ...]) -> bool:
    """Return whether every statement of a user's function only logs or sets an event."""
    code = function.__code__
    variables = {name: value for name, value in function.__globals__.items() if name not in code.co_varnames}
    if hasattr(function, "__self__") and code.co_argcount:
        variables[code.co_varnames[0]] = function.__self__
    body = [node for node in _body_around(code.co_filename, code.co_firstlineno) if not _is_docstring(node)]
    if code in callers or not body:
        return False
    return all(_logs_or_signals(node, variables, (*callers, code)) for node in body)


def _is_docstring(statement: ast.stmt) -> bool:
    return isinstance(statement, ast.Expr) and isinstance(statement.value, ast.Constant)


def _is_users(function: object) -> bool:
    code = getattr(function, "__code__", None)
    package = package_of(getattr(function, "__module__", ""))
    return code is not None and package not in sys.stdlib_module_names and not is_installed(code.co_filename)


def _is_variable(node: ast.expr) -> bool:
    return _is_variable(node.value) if isinstance(node, ast.Attribute) else isinstance(node, ast.Name)
