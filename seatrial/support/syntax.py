"""Read the syntax of a user's file."""

import ast
import linecache
from collections.abc import Iterator
from functools import lru_cache
from inspect import getsource
from typing import Any


def syntax_of(filename: str | None) -> ast.Module:
    """Return the tree of a file, or an empty one if the source is unavailable."""
    return parse("".join(linecache.getlines(filename or "")))


@lru_cache(16)
def parse(source: str) -> ast.Module:
    """Return the tree of a module, or an empty one if it is invalid. It is cached, so do not change it."""
    try:
        return ast.parse(source)
    except (SyntaxError, ValueError):  # the file has changed; early 3.11 raises ValueError for a null byte
        return ast.parse("")


def definition_syntax(definition: Any) -> list[ast.stmt]:
    """Return the statements in the source of a module, class or function, or none if it has no source."""
    try:
        source = getsource(definition)
        # Dedenting would fail on a multi-line string.
        is_indented = source.startswith((" ", "\t"))
        statements = ast.parse(f"if True:\n{source}" if is_indented else source).body
    except (OSError, TypeError, SyntaxError):
        return []
    return statements[0].body if is_indented and isinstance(statements[0], ast.If) else statements


def definition_nodes(definition: Any) -> list[ast.AST]:
    """Return all nodes of the `definition_syntax`."""
    return [node for statement in definition_syntax(definition) for node in ast.walk(statement)]


def statements_in(scope: ast.AST) -> Iterator[ast.AST]:
    """Yield the statements and clauses of one scope, including those in its loops and branches."""
    for node in ast.iter_child_nodes(scope):
        if not isinstance(node, ast.expr):
            yield node
            if not isinstance(node, ast.ClassDef | ast.FunctionDef | ast.AsyncFunctionDef):
                yield from statements_in(node)
