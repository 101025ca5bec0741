"""Helpers for reading and building the syntax trees of threads."""

import ast
import linecache
import re
from collections.abc import Iterable, Iterator
from types import CodeType
from typing import Any

from seatrial.core.errors import WrongUsage
from seatrial.objects.inspection import origin
from seatrial.objects.inspection.source import find_definition

YIELDS = (ast.Yield, ast.YieldFrom)
SCOPES = (ast.FunctionDef, ast.AsyncFunctionDef, ast.Lambda, ast.ClassDef)


def parse(code: CodeType, namespace: dict[str, Any]) -> ast.FunctionDef:
    """Return the syntax tree of a function's ``def``, with the line numbers of its file or notebook cell.

    Raises WrongUsage if the source is not available.
    """
    linecache.checkcache(code.co_filename)
    lines = linecache.getlines(code.co_filename, namespace)
    try:
        module = ast.parse("".join(lines))
    except SyntaxError:  # a notebook cell with %magic or !shell lines
        module = ast.parse("".join(re.sub(r"^[%!?].*", "", line) for line in lines))
    if definition := find_definition(module, code):
        return definition
    raise thread_error(code, "its source is not available; define it with def in a file or a notebook cell")


def thread_error(code: CodeType, problem: str, node: ast.AST | None = None) -> WrongUsage:
    """Return an error about a function, with its file and line."""
    line = getattr(node, "lineno", None)
    return WrongUsage(f"{code.co_qualname} ({origin.location(code, line)}): {problem}")


def generated_name(name: str) -> str:
    """Return the name of a generated variable. Traces omit names that end in an underscore."""
    return f"thread_{name}_"


def template(source: str, location: ast.AST, **parts: Any) -> list[Any]:
    """Parse source text into statements that have the line numbers of the node `location`.

    ``$name`` in the text stands for a generated variable. Each keyword argument is a node or a list of
    statements, which replaces the placeholder of that name.
    """

    class Substitution(ast.NodeTransformer):
        def visit_Name(self, node: ast.Name) -> Any:
            return parts.get(node.id, node)

        def visit_Expr(self, node: ast.Expr) -> Any:
            block = parts.get(getattr(node.value, "id", ""))
            return block if isinstance(block, list) else self.generic_visit(node)

    tree = ast.parse(re.sub(r"\$(\w+)", lambda match: generated_name(match[1]), source))
    for node in ast.walk(tree):
        ast.copy_location(node, location)
    return list(Substitution().visit(tree).body)


def walk(nodes: Iterable[ast.AST]) -> Iterator[Any]:
    """Yield nodes and their descendants, without entering nested functions and classes."""
    for node in nodes:
        yield node
        if not isinstance(node, SCOPES):
            yield from walk(ast.iter_child_nodes(node))


def contains(nodes: Iterable[ast.AST], cls: Any) -> bool:
    """Return whether some nodes contain a node of a class, outside nested functions and classes."""
    return any(isinstance(node, cls) for node in walk(nodes))


def summary(statement: ast.stmt) -> str:
    """Return the first source line of a statement, for traces. For ``while True``, it is that of the body."""
    if hasattr(statement, "summary"):
        return str(statement.summary)
    if isinstance(statement, ast.While) and isinstance(statement.test, ast.Constant):
        return summary(statement.body[0])
    return ast.unparse(statement).splitlines()[0].removesuffix(":")


def iterator_name(loop: ast.For) -> str:
    """Return the name of the generated variable for a loop's iterator, which is unique among nested loops."""
    return f"loop{loop.col_offset}_"
