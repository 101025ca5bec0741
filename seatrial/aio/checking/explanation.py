"""Show the values behind an ``assert`` that has no message.

pytest does that only for assertions in test modules, and is not involved in a replay.
"""

import ast
from collections.abc import Iterator
from contextlib import suppress
from functools import lru_cache, reduce
from inspect import ismodule
from itertools import islice
from types import FrameType

from seatrial.aio.kernel.current import traceback_frames
from seatrial.core.errors import ModelError
from seatrial.histories.report import brief
from seatrial.support.syntax import syntax_of

MAX_VALUES = 8


def explain_assertion(error: BaseException) -> list[str]:
    """Return a ``name = value`` line for the variables and attributes in the condition of a failed assert.

    This runs the program's properties and ``__repr__`` methods, so call it only after a run has stopped.
    """
    frames = traceback_frames(error)
    return [*islice(_values(*frames[0]), MAX_VALUES)] if frames else []


def _values(frame: FrameType, line: int) -> Iterator[str]:
    variables = {**frame.f_globals, **frame.f_locals}
    for name in _asserted_names(syntax_of(frame.f_code.co_filename), line):
        variable, *attributes = name.split(".")
        with suppress(Exception, ModelError):  # such as a built-in, or an operand that was skipped
            value = reduce(getattr, attributes, variables[variable])
            text = repr(value)
            if not (text == object.__repr__(value) or callable(value) or ismodule(value)):
                yield f"{name} = {brief(text)}"


@lru_cache(maxsize=8)  # shrinking meets the same failure many times
def _asserted_names(tree: ast.Module, line: int) -> tuple[str, ...]:
    for node in ast.walk(tree):
        if isinstance(node, ast.Assert) and node.lineno <= line <= (node.end_lineno or 0):
            return tuple(dict.fromkeys(_names(node.test, frozenset())))
    return ()


def _names(node: ast.AST, hidden: frozenset[str]) -> Iterator[str]:
    """Yield the dotted names in an expression, except method names and the variables of comprehensions."""
    root = node
    while isinstance(root, ast.Attribute):
        root = root.value
    if isinstance(root, ast.Name):
        if root.id not in hidden:
            yield ast.unparse(node)
        return
    for clause in getattr(node, "generators", ()):
        hidden |= {name.id for name in ast.walk(clause.target) if isinstance(name, ast.Name)}
    for child in ast.iter_child_nodes(node):
        is_method = isinstance(node, ast.Call) and child is node.func
        yield from _names(child.value if is_method and isinstance(child, ast.Attribute) else child, hidden)
