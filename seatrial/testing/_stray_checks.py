"""Refuse checks that no test runs, because of their indentation or a repeated name."""

import ast
import sys
from collections.abc import Iterator
from functools import lru_cache
from pathlib import Path

from seatrial.core.errors import WrongUsage
from seatrial.support._syntax import syntax_of
from seatrial.testing.attributes import own_classes

DECORATORS = frozenset({"invariant", "after_recovery", "operation", "client_operation"})

Function = ast.FunctionDef | ast.AsyncFunctionDef


def refuse_stray_checks(test: object) -> None:
    """Raise WrongUsage for a check outside the classes of the test's file, or one that a method replaces."""
    __tracebackhide__ = True
    for cls in own_classes(type(test)):
        file = getattr(sys.modules.get(cls.__module__), "__file__", None) or ""
        for owner, line, problem in _problems(syntax_of(file)):
            # Other modules may import a function from the file of a base class.
            if owner == cls.__name__ or (owner is None and cls is type(test)):
                raise WrongUsage(f"{problem} ({Path(file).name}, line {line})")


@lru_cache(16)
def _problems(tree: ast.Module) -> list[tuple[str | None, int, str]]:
    """Return the class if any, the line and an error for each check in a module that no test can run."""
    used = _free_names(tree)
    problems: list[tuple[str | None, int, str]] = []
    for parent in ast.walk(tree):
        if not isinstance(parent, ast.Module | ast.ClassDef | Function):
            continue
        is_class = isinstance(parent, ast.ClassDef)
        # In a class, the branches of an `if` may rightly define a name twice.
        statements = parent.body if is_class else _statements(parent)
        functions = [node for node in statements if isinstance(node, Function)]
        last = {function.name: function for function in functions}
        for function in filter(_is_check, functions):
            name = function.name
            if not is_class and name not in used:
                problems.append(
                    (
                        None,
                        function.lineno,
                        f"{name} is in no class, so no test runs it; indent it as a method",
                    )
                )
            elif isinstance(parent, ast.ClassDef) and last[name] is not function:
                problems.append(
                    (parent.name, function.lineno, f"a later method replaces {name}; rename one of them")
                )
    return problems


def _statements(parent: ast.AST) -> Iterator[ast.stmt]:
    """Yield the statements of one scope, including those in its loops and branches."""
    for node in ast.iter_child_nodes(parent):
        if isinstance(node, ast.stmt):
            yield node
            if not isinstance(node, ast.ClassDef | Function):
                yield from _statements(node)


def _free_names(node: ast.AST) -> set[str]:
    """Return the names that a syntax tree mentions, except the local variables that its functions assign."""
    if isinstance(node, ast.Name):
        return {node.id}
    names = {name for child in ast.iter_child_nodes(node) for name in _free_names(child)}
    for statement in _statements(node) if isinstance(node, Function) else ():
        if isinstance(statement, ast.Assign):
            names -= set(map(ast.unparse, statement.targets))
    return names


def _is_check(function: Function) -> bool:
    """Return whether a function has one of the `DECORATORS`, such as ``@invariant()``."""
    decorators = (item.func if isinstance(item, ast.Call) else item for item in function.decorator_list)
    names = (
        ast.unparse(decorator).removeprefix("hypothesis.").removeprefix("stateful.")
        for decorator in decorators
    )
    return any(name.removeprefix("seatrial.") in DECORATORS for name in names)
