"""Warn of assertions that are true whatever the state is, because they lack ``all``."""

import ast
import linecache
from collections.abc import Iterable
from functools import lru_cache
from pathlib import Path
from types import CodeType
from warnings import warn

from seatrial.core.errors import ModelWarning


def warn_of_idle_assertions(codes: Iterable[CodeType]) -> None:
    for code in codes:
        idle = _idle_lines("".join(linecache.getlines(code.co_filename)))
        for line in sorted(idle.intersection(line for _, _, line in code.co_lines())):
            warn(
                f"{Path(code.co_filename).name}:{line}: this assertion tests a generator or collection "
                "instead of its items, so it checks nothing; put all(…) around that",
                ModelWarning,
                stacklevel=1,
            )


@lru_cache(16)
def _idle_lines(source: str) -> frozenset[int]:
    try:
        nodes = ast.walk(ast.parse(source))
    except SyntaxError:  # the file has changed
        return frozenset()
    return frozenset(node.lineno for node in nodes if isinstance(node, ast.Assert) and _is_idle(node.test))


def _is_idle(test: ast.expr) -> bool:
    match test:
        case ast.GeneratorExp() | ast.Call(func=ast.Name(id="map" | "filter")):
            return True
        case (
            ast.ListComp(elt=item) | ast.SetComp(elt=item)
        ):  # a list of other values may have to be non-empty
            return isinstance(item, ast.Compare | ast.BoolOp | ast.UnaryOp)
        case ast.Call(
            func=ast.Name(id="all" | "any"), args=[ast.GeneratorExp(elt=item) | ast.ListComp(elt=item)]
        ):
            return _is_idle(item)
        case ast.BoolOp(values=operands):
            return any(map(_is_idle, operands))
    return False
