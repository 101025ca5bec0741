"""Warn of assertions that are true whatever the state is, because they lack ``all`` or ``assert``."""

import ast
from collections.abc import Iterable
from functools import lru_cache
from itertools import pairwise
from pathlib import Path
from types import CodeType
from warnings import warn

from seatrial.core.errors import ModelWarning
from seatrial.support._syntax import syntax_of

LACKS_ALL = "this assertion tests a generator or collection instead of its items; put all(…) around that"
LACKS_ASSERT = "the result of this condition is discarded; put assert before it"


def warn_of_idle_assertions(codes: Iterable[CodeType], *, must_assert: bool = False) -> None:
    """Inspect some functions. Unless they `must_assert`, their results show that an ``assert`` is missing."""
    for code in codes:
        problems = _problems(syntax_of(code.co_filename))
        lines = {line for _, _, line in code.co_lines()}
        for line, problem in problems.items():
            if line in lines and (must_assert or problem is not LACKS_ASSERT):
                warn(f"{Path(code.co_filename).name}:{line}: {problem}", ModelWarning, stacklevel=1)


@lru_cache(16)
def _problems(tree: ast.Module) -> dict[int, str]:
    problems = {}
    for node in ast.walk(tree):
        match node:
            case ast.Assert(test=test) if _is_idle(test):
                problems[node.lineno] = LACKS_ALL
            case ast.Expr(value=ast.Compare() | ast.Call(func=ast.Name(id="all"))):
                problems[node.lineno] = LACKS_ASSERT
        for first, second in pairwise(ast.iter_child_nodes(node)):
            match first, second:
                case ast.Assign([ast.Name(name)], ast.GeneratorExp()), ast.Assert(ast.Name(tested)) as check:
                    if name == tested:
                        problems[check.lineno] = LACKS_ALL
    return problems


def _is_idle(test: ast.expr) -> bool:
    match test:
        case ast.GeneratorExp() | ast.Call(func=ast.Name(id="map" | "filter")):
            return True
        case ast.ListComp(item, loops) | ast.SetComp(item, loops):
            has_filter = any(loop.ifs for loop in loops)  # it may ask whether anything passes that
            return isinstance(item, ast.Compare) or not (has_filter or isinstance(item, ast.Name))
        case ast.Call(ast.Name("all" | "any"), [ast.GeneratorExp(item) | ast.ListComp(item)]):
            return _is_idle(item)
        case ast.BoolOp(values=operands):
            return any(map(_is_idle, operands))
    return False
