"""Tell from its source whether a loop is meant to go on for as long as the program.

Such a loop is called a *service loop*. An example is ``while True: await send(); await asyncio.sleep(1)``. A
``for`` loop over a list is not one, and neither is a retry loop that returns at its first success. The
classification uses only the syntax, so it is a heuristic.
"""

import ast
from collections.abc import Iterator
from functools import lru_cache
from linecache import getlines
from typing import NamedTuple

from seatrial.aio.kernel.current import Frames, program_frames
from seatrial.aio.restoring.cells import package_of
from seatrial.aio.restoring.records import statements

_FUNCTIONS = (ast.FunctionDef, ast.AsyncFunctionDef, ast.Lambda)
_LOOPS = (ast.While, ast.For, ast.AsyncFor)
_ORDERINGS = (ast.Lt, ast.LtE, ast.Gt, ast.GtE)
_OWN = "$"
_SLEEPS = frozenset({"asyncio.sleep", "asyncio.tasks.sleep", "anyio.sleep"})
_EVENT_LOOPS = frozenset({"asyncio.get_running_loop()", "asyncio.get_event_loop()"})
_CLOCKS = frozenset(
    {"time.time", "time.monotonic", "datetime.datetime.now", *(f"{loop}.time" for loop in _EVENT_LOOPS)}
)
_ENDLESS_WAITS = frozenset({"await asyncio.Event().wait()", "await asyncio.Future()"})


class ServiceLoop(NamedTuple):
    """A loop that neither counts up to a limit nor ends at its first success.

    Attributes:
        is_endless: Whether only an exception can end it.
        sleeps: Whether it is periodic, because it calls ``sleep`` or is a function that reschedules itself.
        is_idle: Whether it does nothing but sleep.
        condition: The source of its condition, if nothing else but an exception can end it.
        is_at_start: Whether the line is in its first statement, where a worker waits for its next job.
    """

    is_endless: bool
    sleeps: bool
    is_idle: bool = False
    condition: str = ""
    is_at_start: bool = False


@lru_cache(maxsize=1024)
def service_loop_at(filename: str, line: int) -> ServiceLoop | None:
    """Return the outermost service loop around a line, within the line's function, or None."""
    found = None
    nodes = _nodes(filename)
    methods = [member for node in nodes if isinstance(node, ast.ClassDef) for member in node.body]
    for node in nodes:
        if isinstance(node, _FUNCTIONS + _LOOPS) and _contains(node, line):
            if isinstance(node, _LOOPS):
                found = found or _classify(node, line)
            elif not isinstance(node, ast.Lambda):
                is_loop = _reschedules_itself(node, is_method=node in methods)
                found = ServiceLoop(is_endless=True, sleeps=True) if is_loop else None
    return found


@lru_cache(maxsize=1024)
def endless_lines(filename: str, line: int) -> range:
    """Return the lines of the statement in which an ``async with`` block stays forever by design.

    The block starts at `line`. Its last statement must be an endless periodic loop, or a wait that nothing
    can end, such as ``await asyncio.Future()``. Otherwise the range is empty.
    """
    for node in _nodes(filename):
        if isinstance(node, ast.AsyncWith) and node.lineno == line:
            last = node.body[-1]
            loop = service_loop_at(filename, last.lineno)
            is_inside = service_loop_at(filename, line) is None
            is_periodic = is_inside and loop and loop.is_endless and loop.sleeps
            if is_periodic or ast.unparse(last) in _ENDLESS_WAITS:
                return range(last.lineno, (last.end_lineno or 0) + 1)
    return range(0)


@lru_cache(maxsize=1024)
def releases_later(places: tuple[tuple[str, int], ...]) -> bool:
    """Return whether the source shows that a waiting task will release the lock that it is acquiring.

    `places` are the files and lines of its stack, innermost first. The answer is yes if, in any of these
    functions, the next statement is a ``try`` with a ``finally``. It is also yes if the innermost function
    calls ``release`` on the same object. Only there is the awaited object known to be asyncio's lock.
    """
    for index, (filename, line) in enumerate(places):
        functions = (node for node in _nodes(filename) if isinstance(node, ast.AsyncFunctionDef))
        for function in (node for node in functions if _contains(node, line)):
            nodes = [*ast.walk(function)]
            members = [node for node in nodes if isinstance(node, ast.Attribute)]
            acquired = [node for node in members if node.attr == "acquire" and _contains(node, line)]
            releases = {f"{ast.unparse(node.value)}.release" for node in acquired}
            if index == 0 and not releases.isdisjoint(map(ast.unparse, members)):
                return True
            later = [node for node in nodes if isinstance(node, ast.stmt) and node.lineno > line]
            following = min(later, key=lambda node: node.lineno, default=None)
            if isinstance(following, ast.Try) and following.finalbody:
                return True
    return False


@lru_cache(maxsize=64)
def _nodes(filename: str) -> list[ast.AST]:
    """Return the syntax nodes of a file, outer nodes first, with names rewritten to show their origin.

    An imported name becomes its full dotted name, so ``sleep`` may become ``asyncio.sleep``. In
    ``loop.time``, a variable for the event loop becomes ``asyncio.get_running_loop()``. Other variables get
    the prefix `_OWN`, so that none is mistaken for a module.
    """
    nodes = [node for statement in statements("".join(getlines(filename))) for node in ast.walk(statement)]
    origins = {"len": "len"}
    for node in nodes:
        if isinstance(node, ast.Import):
            origins |= {package_of(item.name): package_of(item.name) for item in node.names}
            origins |= {item.asname: item.name for item in node.names if item.asname}
        elif isinstance(node, ast.ImportFrom):
            module = "." * node.level + (node.module or "")
            origins |= {item.asname or item.name: f"{module}.{item.name}" for item in node.names}
    for node in nodes:
        if isinstance(node, ast.Name):
            node.id = origins.get(node.id, f"{_OWN}{node.id}")
    assignments = [node for node in nodes if isinstance(node, ast.Assign)]
    loops = {ast.unparse(node.targets[0]) for node in assignments if ast.unparse(node.value) in _EVENT_LOOPS}
    for node in nodes:
        if isinstance(node, ast.Attribute) and node.attr == "time" and ast.unparse(node.value) in loops:
            node.value = ast.Name("asyncio.get_running_loop()")
    return nodes


def service_loops(frames: Frames) -> list[ServiceLoop]:
    """Return the service loops that the program's frames are inside."""
    loops = (service_loop_at(frame.f_code.co_filename, line) for frame, line in program_frames(frames))
    return [*filter(None, loops)]


def _reschedules_itself(function: ast.FunctionDef | ast.AsyncFunctionDef, *, is_method: bool) -> bool:
    """Return whether a function ends by passing a new call of itself on, as in ``create_task(tick())``."""
    last = function.body[-1]
    owner = f"{function.args.args[0].arg}." if is_method and function.args.args else ""
    arguments = [item for node in ast.walk(last) if isinstance(node, ast.Call) for item in node.args]
    is_passed = f"{_OWN}{owner}{function.name}" in map(_called_name, arguments)
    return is_passed and isinstance(last, ast.Expr | ast.Assign)


def _classify(loop: ast.While | ast.For | ast.AsyncFor, line: int) -> ServiceLoop | None:
    """Return the properties of a loop around `line` if it is a service loop, and otherwise None."""
    if isinstance(loop, ast.While):
        is_unconditional = isinstance(loop.test, ast.Constant)
        has_limit = any(isinstance(node, _ORDERINGS) for node in ast.walk(loop.test))
        is_counted = has_limit and _advances(loop)
    else:
        is_unconditional = _called_name(loop.iter) in {"itertools.count", "itertools.cycle"}
        is_counted = isinstance(loop, ast.For) and not is_unconditional
    exits = [*_exits(loop, line, is_conditional=False, is_nested=False)]
    if is_counted or not all(exits):
        return None
    sleeps = any(_called_name(node) in _SLEEPS for node in ast.walk(loop))
    condition = ast.unparse(loop.test).replace(_OWN, "") if isinstance(loop, ast.While) and not exits else ""
    return ServiceLoop(
        is_unconditional and not exits, sleeps, _is_idle(loop), condition, _contains(loop.body[0], line)
    )


def _is_idle(loop: ast.stmt) -> bool:
    match loop:
        case ast.While(test, body=[ast.Expr(ast.Await(call))]):
            works_in_test = any(isinstance(node, ast.Await) for node in ast.walk(test))
            return _called_name(call) in _SLEEPS and not works_in_test
    return False


def _exits(parent: ast.AST, line: int, *, is_conditional: bool, is_nested: bool) -> Iterator[bool]:
    """For each ``return`` or ``break`` that leaves a loop, yield whether it is conditional.

    Exits in exception handlers are ignored.
    """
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


def _advances(loop: ast.While) -> bool:
    """Return whether a loop counts, reads a clock, or calls a method of the collection that it measures."""
    test = ast.unparse(loop.test)
    for node in ast.walk(loop):
        name = _called_name(node)
        if isinstance(node, ast.AugAssign) or name in _CLOCKS or f"len({name.rpartition('.')[0]})" in test:
            return True
    return False


def _called_name(node: ast.AST) -> str:
    return ast.unparse(node.func) if isinstance(node, ast.Call) else ""
