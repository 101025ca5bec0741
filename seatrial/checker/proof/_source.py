"""Read the source of a lemma's function: to show it, and to see whether it only asserts."""

import ast
import inspect
from collections.abc import Callable
from contextlib import suppress
from textwrap import dedent
from typing import Any

from seatrial.support.syntax import statements_in


def source_lines(function: Callable[..., Any]) -> list[str]:
    """Return the lines of a function without its decorators and docstring, or none if it has no source."""
    lines = _source(function).splitlines()
    definition = _definition(function)
    if definition is None:
        return lines
    hidden = set(range(1, definition.lineno))
    first = definition.body[0]
    if ast.get_docstring(definition) and first.lineno > definition.lineno:
        hidden.update(range(first.lineno, (first.end_lineno or first.lineno) + 1))
    return [line for number, line in enumerate(lines, 1) if number not in hidden]


def only_asserts(function: Callable[..., Any]) -> bool:
    """Return whether a function states its claim with ``assert``, so that None means success."""
    definition = _definition(function)
    statements = list(statements_in(definition)) if definition else []
    results = [item.value for item in statements if isinstance(item, ast.Return) and item.value]
    has_assert = any(isinstance(item, ast.Assert) for item in statements)
    # python -O removes assertions.
    return __debug__ and has_assert and all(isinstance(result, ast.Constant) for result in results)


def _source(function: Callable[..., Any]) -> str:
    try:
        return dedent(inspect.getsource(function))
    except (OSError, TypeError):
        return ""


def _definition(function: Callable[..., Any]) -> ast.FunctionDef | None:
    with suppress(SyntaxError):  # the lines of a lambda need not be a statement
        match ast.parse(_source(function)).body:
            case [ast.FunctionDef() as definition] if definition.name == function.__name__:
                return definition
    return None
