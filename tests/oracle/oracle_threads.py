"""Threads as real generators. Their source is read only to decide which local variables are live."""

import ast
import gc
import inspect
from collections.abc import Iterator
from functools import cache
from pathlib import Path


class Thread:
    def __init__(self, method):
        self.generator, self.label = method(), "start"
        _, starts_at_yield = _analyze(self.generator.gi_code.co_filename, self.generator.gi_code)
        if starts_at_yield:
            self.step()

    def step(self):
        self.label = next(self.generator, "done")

    def state(self):
        is_suspended = inspect.getgeneratorstate(self.generator) == inspect.GEN_SUSPENDED
        return list(_frames(self.generator)) if is_suspended else self.label


def _frames(generator):
    """Yield the position, the live variables and the loop iterators of a generator and of its helpers."""
    while generator:
        frame = generator.gi_frame
        live = _analyze(frame.f_code.co_filename, frame.f_code)[0][frame.f_lineno]
        stack = [item for item in gc.get_referents(generator) if not inspect.isgenerator(item)]
        loops = [item.__reduce__() for item in stack if isinstance(item, Iterator)]
        yield frame.f_lineno, sorted(item for item in frame.f_locals.items() if item[0] in live), loops
        generator = generator.gi_yieldfrom


@cache
def _analyze(filename, code):
    """Return the live variables by line, and whether the function yields before it does anything."""
    function = next(
        node
        for node in ast.walk(ast.parse(Path(filename).read_bytes()))
        if isinstance(node, ast.FunctionDef) and [*node.decorator_list, node][0].lineno == code.co_firstlineno
    )
    live = {}
    _live_before(function.body, set(), {ast.Return: set()}, live)
    first = function.body[bool(ast.get_docstring(function))]
    while isinstance(first, ast.While) and ast.unparse(first.test) == "True":
        first = first.body[0]
    return live, isinstance(first, ast.Expr) and isinstance(first.value, ast.Yield)


def _names(node, context=ast.Load):
    return {
        name.id for name in ast.walk(node) if isinstance(name, ast.Name) and isinstance(name.ctx, context)
    }


def _live_before(block, live, jumps, by_line):
    """Return the variables live before a block, given those `live` after it and at the targets of `jumps`."""
    for node in reversed(block):
        by_line[node.lineno] = live
        if isinstance(node, ast.If):
            branches = (_live_before(branch, live, jumps, by_line) for branch in (node.body, node.orelse))
            live = _names(node.test).union(*branches)
        elif isinstance(node, ast.For | ast.While):
            is_for = isinstance(node, ast.For)
            head = _live_before(node.orelse, live, jumps, by_line) | (set() if is_for else _names(node.test))
            for _ in range(2):  # the second pass sees what the next iteration reads
                body = _live_before(node.body, head, jumps | {ast.Break: live, ast.Continue: head}, by_line)
                head = head | (body - _names(node.target, ast.Store) if is_for else body)
            live = head | _names(node.iter) if is_for else head
        elif isinstance(node, ast.Try):  # the handlers of generated programs read no variables
            live = _live_before(node.body + node.finalbody, live, jumps, by_line)
        elif isinstance(node, ast.AugAssign):
            live = live | _names(node, ast.expr_context)
        else:
            live = jumps.get(type(node), live) - _names(node, ast.Store) | _names(node)
    return live
