"""Read the syntax of a user's file."""

import ast
import linecache
from functools import lru_cache


def syntax_of(filename: str | None) -> ast.Module:
    """Return the tree of a file, or an empty one if the source is unavailable."""
    return _parse("".join(linecache.getlines(filename or "")))


@lru_cache(16)
def _parse(source: str) -> ast.Module:
    try:
        return ast.parse(source)
    except (SyntaxError, ValueError):  # the file has changed; early 3.11 raises ValueError for a null byte
        return ast.parse("")
