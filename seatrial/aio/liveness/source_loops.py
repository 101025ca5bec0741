"""Tell from its source whether a loop is meant to go on for as long as the program."""

import ast
import re
from collections.abc import Iterator
from functools import lru_cache
from linecache import getlines
from typing import NamedTuple

from seatrial.aio.kernel.current import Frames, program_frames
from seatrial.aio.restoring.records import statements

_FUNCTIONS = (ast.FunctionDef, ast.AsyncFunctionDef, ast.Lambda)
_LOOPS = (ast.While, ast.For, ast.AsyncFor)
_ORDERINGS = (ast.Lt, ast.LtE, ast.Gt, ast.GtE)
_ADVANCING = frozenset({"add", "append", "extend", "pop", "popleft", "time", "monotonic", "now"})
_ENDLESS_WAIT = re.compile(r"await (asyncio\.)?(Event\(\)\.wait|Future)\(\)")


class ServiceLoop(NamedTuple):
    """A loop that neither counts up to a limit nor ends at its first success.

    Attributes:
        is_endless: Whether only an exception can end it.
        sleeps: Whether it is periodic.
        is_idle: Whether it does nothing but sleep.
    """

    is_endless: bool
    sleeps: bool
    is_idle: bool = False


@lru_cache(maxsize=1024)
def service_loop_at(filename: str, line: int) -> ServiceLoop | None:
    """Return the outermost such loop around a line, within the line's function."""
    found = None
    for node in _nodes(filename):
        if isinstance(node, _FUNCTIONS + _LOOPS) and _contains(node, line):
            if isinstance(node, _LOOPS):
                found = found or _classify(node, line)
            elif not isinstance(node, ast.Lambda):
                found = ServiceLoop(is_endless=True, sleeps=True) if _reschedules_itself(node) else None
    return found


@lru_cache(maxsize=1024)
def endless_lines(filename: str, line: int) -> range:
    """Return the lines at which the ``async with`` statement at a line stays forever by design."""
    for node in _nodes(filename):
        if isinstance(node, ast.AsyncWith) and node.lineno == line:
            last = node.body[-1]
            loop = service_loop_at(filename, last.lineno)
            is_inside = service_loop_at(filename, line) is None
            is_periodic = is_inside and loop and loop.is_endless and loop.sleeps
            if is_periodic or _ENDLESS_WAIT.fullmatch(ast.unparse(last)):
                return range(last.lineno, (last.end_lineno or 0) + 1)
    return range(0)


def _nodes(filename: str) -> list[ast.AST]:
    """Return the nodes of a file from the outside in, with each import's alias replaced by the real name."""
    nodes = [node for statement in statements("".join(getlines(filename))) for node in ast.walk(statement)]
    real_names = {node.asname: node.name for node in nodes if isinstance(node, ast.alias)}
    for node in nodes:
        if isinstance(node, ast.Name):
            node.id = real_names.get(node.id, node.id)
    return nodes


def is_in_service_loop(frames: Frames) -> bool:
    """Return whether one of the program's frames is in such a loop."""
    return any(service_loop_at(frame.f_code.co_filename, line) for frame, line in program_frames(frames))


def is_in_working_loop(frames: Frames) -> bool:
    """Return whether one of the program's frames is in such a loop that does more than sleep."""
    loops = (service_loop_at(frame.f_code.co_filename, line) for frame, line in program_frames(frames))
    return any(loop and not loop.is_idle for loop in loops)


def _reschedules_itself(function: ast.FunctionDef | ast.AsyncFunctionDef) -> bool:
    last = function.body[-1]
    called = set(map(_called_name, ast.walk(last))) if isinstance(last, ast.Expr | ast.Assign) else set()
    return function.name in called and not called.isdisjoint({"create_task", "ensure_future"})


def _classify(loop: ast.While | ast.For | ast.AsyncFor, line: int) -> ServiceLoop | None:
    if isinstance(loop, ast.While):
        is_unconditional = isinstance(loop.test, ast.Constant)
        has_limit = any(isinstance(node, _ORDERINGS) for node in ast.walk(loop.test))
        is_counted = has_limit and any(map(_advances, ast.walk(loop)))
    else:
        is_unconditional = _called_name(loop.iter) in {"count", "cycle"}
        is_counted = isinstance(loop, ast.For) and not is_unconditional
    exits = [*_exits(loop, line, is_conditional=False, is_nested=False)]
    if is_counted or not all(exits):
        return None
    sleeps = any(_called_name(node) == "sleep" for node in ast.walk(loop))
    return ServiceLoop(is_unconditional and not exits, sleeps, _is_idle(loop))


def _is_idle(loop: ast.stmt) -> bool:
    match loop:
        case ast.While(test, body=[ast.Expr(ast.Await(call))]):
            works_in_test = any(isinstance(node, ast.Await) for node in ast.walk(test))
            return _called_name(call) == "sleep" and not works_in_test
    return False


def _exits(parent: ast.AST, line: int, *, is_conditional: bool, is_nested: bool) -> Iterator[bool]:
    """Yield for each exit from a loop, outside its exception handlers, whether it has a condition."""
    for node in ast.iter_child_nodes(parent):
        if isinstance(node, ast.Return) or (isinstance(node, ast.Break) and not is_nested):
            yield is_conditional
        elif not isinstance(node, (*_FUNCTIONS, ast.ExceptHandler)):
            is_other_attempt = isinstance(node, ast.Try | ast.With) and not _contains(node, line)
            yield from _exits(
                node,
                line,
                is_conditional=is_conditional or is_other_attempt or isinstance(node, ast.If | ast.Match),
                is_nested=is_nested or isinstance(node, _LOOPS),
            )


def _contains(node: ast.stmt | ast.expr, line: int) -> bool:
    return node.lineno <= line <= (node.end_lineno or 0)


def _advances(node: ast.AST) -> bool:
    return isinstance(node, ast.AugAssign) or _called_name(node) in _ADVANCING


def _called_name(node: ast.AST) -> str | None:
    match node:
        case ast.Call(func=ast.Name(id=name) | ast.Attribute(attr=name)):
            return name
    return None
