"""Find the statement of a script that reads a view, and infer from its source what it is for."""

import ast
import inspect
import linecache
from collections.abc import Collection, Iterator
from functools import lru_cache
from traceback import walk_stack

from attrs import frozen


@frozen
class CallSite:
    """A line of a script.

    Attributes:
        depth: Its ``stacklevel``, for a function that the caller of `find_call_site` calls.
        statement: The statement on that line, or None if there is no source.
        following: The assertions that directly follow it.
    """

    file: str
    line: int
    depth: int
    statement: ast.stmt | None = None
    following: tuple[ast.stmt, ...] = ()

    @property
    def is_assertion(self) -> bool:
        return isinstance(self.statement, ast.Assert)

    def compares_states(self, field: str, fields: Collection[str]) -> bool:
        """Return whether it reads `fields` of two variables, or `field` of another one is asserted next."""
        variables = _variables(self.statement, fields)
        return len(variables) > 1 or any(_variables(later, [field]) - variables for later in self.following)

    def tests_identity(self) -> bool:
        """Return whether it asks which member something is, as ``in`` or a comparison with a leader does."""
        return any(
            isinstance(node, ast.In | ast.NotIn)
            or (isinstance(node, ast.Attribute) and node.attr == "leader")
            for node in _expression_nodes(self.statement)
        )


def find_call_site() -> CallSite | None:
    """Return the innermost caller outside seatrial, or None if it is code that attrs has generated."""
    for depth, (frame, line) in enumerate(walk_stack(inspect.currentframe()), start=1):
        file = frame.f_code.co_filename
        package = frame.f_globals.get("__name__", "").partition(".")[0]
        if package == "attr" or file.startswith("<attrs"):
            return None
        if package != "seatrial":
            statements = _statements("".join(linecache.getlines(file)))
            return CallSite(file, line, depth, *statements.get(line, (None, ())))
    return None


@lru_cache(16)
def _statements(source: str) -> dict[int, tuple[ast.stmt, tuple[ast.stmt, ...]]]:
    """Return the innermost statement on each line, with the assertions that directly follow it."""
    try:
        tree = ast.parse(source)
    except SyntaxError:  # the file has changed
        return {}
    by_line = {}
    for parent in ast.walk(tree):
        block = [node for node in ast.iter_child_nodes(parent) if isinstance(node, ast.stmt)]
        following: tuple[ast.stmt, ...] = ()
        for statement in reversed(block):
            for line in range(statement.lineno, (statement.end_lineno or statement.lineno) + 1):
                by_line[line] = statement, following
            following = (statement, *following) if isinstance(statement, ast.Assert) else ()
    return by_line


def _expression_nodes(statement: ast.stmt | None) -> Iterator[ast.AST]:
    """Yield the nodes of a statement's expressions, without its body or an assertion's message."""
    if isinstance(statement, ast.Assert):
        yield from ast.walk(statement.test)
    elif statement is not None:
        for child in ast.iter_child_nodes(statement):
            if isinstance(child, ast.expr):
                yield from ast.walk(child)


def _variables(statement: ast.stmt | None, fields: Collection[str]) -> set[str]:
    """Return the expressions whose `fields` a statement reads: ``old`` for ``old.log[0].term``."""

    def is_read(node: ast.AST) -> bool:
        return isinstance(node, ast.Attribute) and node.attr in fields

    return {
        ast.unparse(node.value)
        for node in _expression_nodes(statement)
        if isinstance(node, ast.Attribute) and is_read(node) and not any(map(is_read, ast.walk(node.value)))
    }
