"""Find definitions and variables in syntax trees."""

import ast
from collections.abc import Iterable
from types import CodeType


def find_definition(module: ast.Module, code: CodeType) -> ast.FunctionDef | None:
    """Return the ``def`` statement of a code object, or None if the module does not have it."""
    for node in ast.walk(module):
        if isinstance(node, ast.FunctionDef) and node.name == code.co_name:
            first = node.decorator_list[0] if node.decorator_list else node
            if code.co_firstlineno in {node.lineno, first.lineno}:
                return node
    return None


def variables_in(nodes: Iterable[ast.AST], context: type = ast.AST) -> list[str]:
    """Return each use of a variable in some syntax trees, optionally only in a context like `ast.Store`."""
    names = (node for root in nodes for node in ast.walk(root) if isinstance(node, ast.Name))
    return [node.id for node in names if isinstance(node.ctx, context)]
