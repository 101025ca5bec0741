"""Find the statement of a script that reads a view, with its neighbours and its variables."""

import ast
import builtins
import inspect
import linecache
from collections import ChainMap
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from functools import lru_cache
from itertools import takewhile
from traceback import walk_stack
from types import FrameType
from typing import Any

from attrs import frozen

_COMPREHENSIONS = ("<genexpr>", "<listcomp>", "<setcomp>", "<dictcomp>")


@frozen
class CallSite:
    """A line of a script.

    Attributes:
        depth: Its ``stacklevel``, for a function that the caller of `find_call_site` calls.
        variables: The local and global variables.
        statement: The statement on that line, or None if there is no source.
        preceding: The statements directly before it that take no step, nearest first.
        following: The same for those after it.
    """

    file: str
    line: int
    depth: int
    variables: Mapping[str, Any]
    statement: ast.stmt | None = None
    preceding: Sequence[ast.stmt] = ()
    following: Sequence[ast.stmt] = ()

    @property
    def is_assertion(self) -> bool:
        return isinstance(self.statement, ast.Assert)

    def nearby_nodes(self) -> Iterator[ast.AST]:
        """Yield the nodes of the statement and its neighbours, except those with their loop variables."""
        yield from _expression_nodes(self.statement)
        for statement in (*self.preceding, *self.following):
            nodes = list(_expression_nodes(statement))
            bound = _names(nodes, ast.Store)
            yield from (node for node in nodes if not bound & _names(ast.walk(node), ast.Load))

    def comparisons(self) -> Iterator[list[ast.AST]]:
        """Yield the nodes of each condition, with those of `preceding` assignments to its variables."""
        for expression in _expressions(self.statement):
            for condition in _conditions(expression):
                nodes = list(ast.walk(condition))
                for statement in self.preceding:
                    if isinstance(statement, ast.Assert):
                        continue
                    if _names(ast.walk(statement), ast.Store) & _names(nodes, ast.Load):
                        nodes.extend(_expression_nodes(statement))
                yield nodes

    def tests_identity(self, selectors: Collection[str]) -> bool:
        """Return whether it asks which member something is, with ``in`` or an attribute in `selectors`."""
        return any(
            isinstance(node, ast.In | ast.NotIn)
            or (isinstance(node, ast.Attribute) and node.attr in selectors)
            for node in _expression_nodes(self.statement)
        )


def find_call_site() -> CallSite | None:
    """Return the innermost caller outside seatrial, or None if it is code that attrs has generated."""
    for depth, (frame, line) in enumerate(walk_stack(inspect.currentframe()), start=1):
        file = frame.f_code.co_filename
        package = frame.f_globals.get("__name__", "").partition(".")[0]
        if package == "attr" or file.startswith("<attrs"):
            return None
        if package == "seatrial":
            continue
        positions = _positions("".join(linecache.getlines(file)))
        if line not in positions:
            return CallSite(file, line, depth, {})
        block, index = positions[line]
        preceding = list(takewhile(_only_reads, reversed(block[:index])))
        following = list(takewhile(_only_reads, block[index + 1 :]))
        return CallSite(file, line, depth, _variables(frame), block[index], preceding, following)
    return None


def _variables(frame: FrameType) -> ChainMap[str, Any]:
    if frame.f_code.co_name in _COMPREHENSIONS and frame.f_back is not None:
        return _variables(frame.f_back).new_child(frame.f_locals)
    return ChainMap(frame.f_locals, frame.f_globals)


@lru_cache(16)
def _positions(source: str) -> dict[int, tuple[list[ast.stmt], int]]:
    """Return the block of the innermost statement on each line, and its index in that block."""
    try:
        tree = ast.parse(source)
    except SyntaxError:  # the file has changed
        return {}
    by_line = {}
    for parent in ast.walk(tree):
        for _, block in ast.iter_fields(parent):
            if isinstance(block, list) and block and isinstance(block[0], ast.stmt):
                for index, statement in enumerate(block):
                    for line in range(statement.lineno, statement.end_lineno + 1):
                        by_line[line] = block, index
    return by_line


def _only_reads(statement: ast.stmt) -> bool:
    """Return whether a statement is an assertion, or a simple one that calls only built-in functions."""
    if not isinstance(statement, ast.Assign | ast.AnnAssign | ast.Expr):
        return isinstance(statement, ast.Assert)
    calls = (node for node in ast.walk(statement) if isinstance(node, ast.Call))
    return all(hasattr(builtins, ast.unparse(call.func)) for call in calls)


def _expressions(statement: ast.stmt | None) -> list[ast.expr]:
    """Return a statement's expressions, without its body or an assertion's message."""
    if statement is None:
        return []
    if isinstance(statement, ast.Assert):
        return [statement.test]
    return [child for child in ast.iter_child_nodes(statement) if isinstance(child, ast.expr)]


def _expression_nodes(statement: ast.stmt | None) -> Iterator[ast.AST]:
    for expression in _expressions(statement):
        yield from ast.walk(expression)


def _conditions(node: ast.AST) -> Iterator[ast.AST]:
    """Split an expression into its comparisons and the other operands of ``and`` and ``or``."""
    is_compound = any(isinstance(inner, ast.BoolOp | ast.Compare) for inner in ast.walk(node))
    if is_compound and not isinstance(node, ast.Compare):
        for child in ast.iter_child_nodes(node):
            yield from _conditions(child)
    else:
        yield node


def _names(nodes: Iterable[ast.AST], context: type[ast.expr_context]) -> set[str]:
    return {node.id for node in nodes if isinstance(node, ast.Name) and isinstance(node.ctx, context)}
