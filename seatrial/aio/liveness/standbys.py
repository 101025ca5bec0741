"""Tell from its source whether a function takes a lock in order to keep it, as a leader does."""

import ast
import re
from functools import lru_cache
from linecache import getlines

from seatrial.aio.liveness.source_loops import service_loop_at
from seatrial.aio.restoring.records import statements

_LOGGING = frozenset({"print", "debug", "info", "warning"})
_IDENTITY = re.compile(
    r"(self|host|node)(\.app|\.host|\.node)?(\.(my_|node_)?(name|id|address))?|name|node_id"
)
_ENDLESS_WAITS = frozenset({"await asyncio.Event().wait()", "await asyncio.Future()"})


@lru_cache(maxsize=1024)
def only_waits(filename: str, line: int, *, handles_data: bool) -> bool:
    """Return whether a function does no work after the wait at a line. One that does may leak a lock.

    Storing or returning a name is work if the operation `handles_data`. Otherwise, it is the leader's name.
    """
    functions = [node for node in _nodes_around(filename, line) if isinstance(node, ast.AsyncFunctionDef)]
    if not functions:
        return False
    match [node for node in functions[-1].body if (node.end_lineno or 0) >= line]:
        case [ast.Expr(ast.Await()) | ast.Return(ast.Await()), *rest]:
            return all(_is_announcement(node) or (not handles_data and _names_leader(node)) for node in rest)
    return False


@lru_cache(maxsize=1024)
def endless_lines(filename: str, line: int) -> range:
    """Return the lines at which the ``async with`` statement at a line stays forever by design."""
    for node in _nodes_around(filename, line):
        if isinstance(node, ast.AsyncWith) and node.lineno == line:
            last = node.body[-1]
            loop = service_loop_at(filename, last.lineno)
            is_inside = service_loop_at(filename, line) is None
            is_periodic = is_inside and loop and loop.is_endless and loop.sleeps
            if is_periodic or ast.unparse(last) in _ENDLESS_WAITS:
                return range(last.lineno, (last.end_lineno or 0) + 1)
    return range(0)


def _nodes_around(filename: str, line: int) -> list[ast.stmt]:
    return [
        node
        for statement in statements("".join(getlines(filename)))
        for node in ast.walk(statement)
        if isinstance(node, ast.stmt) and node.lineno <= line <= (node.end_lineno or 0)
    ]


def _names_leader(statement: ast.stmt) -> bool:
    match statement:
        case ast.Return(value) | ast.Assign([ast.Name() | ast.Attribute()], value):
            return value is not None and _IDENTITY.fullmatch(ast.unparse(value)) is not None
    return False


def _is_announcement(statement: ast.stmt) -> bool:
    match statement:
        case ast.Return(None | ast.Constant()) | ast.Assign([ast.Name() | ast.Attribute()], ast.Constant()):
            return True
        case ast.Expr(ast.Call(ast.Name(name) | ast.Attribute(attr=name), arguments)):
            return name in _LOGGING or (name == "set" and not arguments)
    return False
