"""Warn of assertions that are true whatever the state is, because they lack ``all`` or ``assert``."""

import ast
import sys
from collections.abc import Iterable
from functools import lru_cache
from itertools import pairwise
from pathlib import Path
from types import CodeType, FunctionType
from warnings import warn

from seatrial.core.errors import ModelWarning
from seatrial.support._syntax import syntax_of

LACKS_ALL = (
    "this assertion tests a generator or collection instead of its items; put all(…) around that, "
    "or len(…) to ask for any item"
)
LACKS_ASSERT = "the result of this condition is discarded; put assert before it"


def warn_of_idle_assertions(codes: Iterable[CodeType], *, must_assert: bool = False) -> None:
    """Warn of assertions in some functions that cannot fail, such as ``assert (x for x in y)``.

    With `must_assert`, also warn of a bare condition such as ``x == y`` that lacks ``assert``. That is for
    functions whose result is ignored, where nothing else would reveal the mistake.
    """
    for code in codes:
        problems = _problems(syntax_of(code.co_filename))
        lines = {line for _, _, line in code.co_lines()}
        for line, problem in problems.items():
            if line in lines and (must_assert or problem is not LACKS_ASSERT):
                warn(f"{Path(code.co_filename).name}:{line}: {problem}", ModelWarning, stacklevel=1)


def with_helpers(codes: Iterable[object], owner: type) -> list[CodeType]:
    """Return some code objects and the helpers that they name, transitively.

    Helpers are the methods of `owner` and the functions of its module that are in the same file.
    """
    namespaces = (sys.modules.get(owner.__module__), *owner.__mro__)
    members = [getattr(namespace, "__dict__", {}) for namespace in namespaces]
    found = [code for code in codes if isinstance(code, CodeType)]
    for code in found:
        named = (own.get(name) for own in members for name in code.co_names)
        helpers = [item.__code__ for item in named if type(item) is FunctionType]
        found.extend(item for item in helpers if item.co_filename == code.co_filename and item not in found)
    return found


@lru_cache(16)
def _problems(tree: ast.Module) -> dict[int, str]:
    problems = {}
    # Alone in a block such as pytest.raises, a comparison is evaluated for its exception.
    guarded = {node.body[0] for node in ast.walk(tree) if isinstance(node, ast.With) and len(node.body) == 1}
    for node in ast.walk(tree):
        match node:
            case ast.Assert(test=test) if _is_idle(test):
                problems[node.lineno] = LACKS_ALL
            case ast.Expr(value=ast.Compare() | ast.Call(func=ast.Name(id="all"))) if node not in guarded:
                problems[node.lineno] = LACKS_ASSERT
        for first, second in pairwise(ast.iter_child_nodes(node)):
            match first, second:
                case ast.Assign([ast.Name(name)], ast.GeneratorExp()), ast.Assert(ast.Name(tested)) as check:
                    if name == tested:
                        problems[check.lineno] = LACKS_ALL
    return problems


def _is_idle(test: ast.expr) -> bool:
    """Return whether an asserted expression tests a generator or a collection instead of its items."""
    match test:
        case ast.GeneratorExp() | ast.Call(func=ast.Name(id="map" | "filter")):
            return True
        case ast.ListComp(item, loops) | ast.SetComp(item, loops):
            has_filter = any(loop.ifs for loop in loops)  # it may ask whether anything passes that
            is_condition = isinstance(item, ast.Compare | ast.BoolOp | ast.UnaryOp)
            return is_condition or not (has_filter or isinstance(item, ast.Name))
        case ast.Call(ast.Name("all" | "any"), [ast.GeneratorExp(item) | ast.ListComp(item)]):
            return _is_idle(item)
        case ast.BoolOp(values=operands):
            return any(map(_is_idle, operands))
    return False
