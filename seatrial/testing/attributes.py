"""Find the attributes that the source of a test class reads and assigns.

An attribute that resembles a setting is a mistake only if nothing reads it. The name alone does not tell:
``self.cluster.servers`` does not read ``self.servers``.
"""

import ast
import builtins
import re
import sys
from collections.abc import Iterator
from inspect import isfunction, signature, unwrap
from typing import Any

from seatrial.support.annotations import class_annotations
from seatrial.support.syntax import definition_nodes, definition_syntax

_TEST_NAMES = frozenset({"self", "cls", "instance", "__class__", "type", "super"})
"""The last name in an expression for a test or its class, as in ``request.cls`` or ``type(self)``."""


def own_classes(cls: type) -> list[type]:
    """Return a test class and the base classes that the user wrote."""
    library = ("seatrial.testing.", "seatrial.aio.", "seatrial.stored.", "unittest.")
    return [base for base in cls.__mro__ if base is not object and not base.__module__.startswith(library)]


def own_attributes(test: object) -> dict[str, Any]:
    """Return the attributes that the user gave a test or its classes, without evaluating properties."""
    owners = [*reversed(own_classes(type(test))), test]
    return {
        name: value for owner in owners for name, value in vars(owner).items() if not name.startswith("__")
    }


def is_read(cls: type, name: str) -> bool:
    """Return whether the source of a test class, or other code in its module, reads the attribute `name`.

    A read in another class that inherits the attribute counts too.
    """
    classes = own_classes(cls)
    owner = next((base for base in classes if name in vars(base)), cls)
    class_names = {base.__name__ for base in classes}
    siblings: list[type] = type.__subclasses__(owner)
    for related in (*classes, *siblings):
        methods = filter(isfunction, vars(related).values())  # a class from `type()` has no source
        trees = definition_syntax(related) or [
            tree for method in methods for tree in definition_syntax(method)
        ]
        if any(name in _reads(tree, class_names | _TEST_NAMES) for tree in trees):
            return True
    for module in {base.__module__ for base in classes}:
        for tree in definition_syntax(sys.modules.get(module)):
            # In an unrelated class, `self` is another object.
            names = class_names if isinstance(tree, ast.ClassDef) else class_names | _TEST_NAMES
            if name in _reads(tree, names):
                return True
    return any(name in _class_body_reads(tree) for tree in definition_syntax(owner))


def is_requested(cls: type, fixture: str) -> bool:
    """Return whether a method of a test class has a parameter with the name of a fixture."""
    members = (
        unwrap(member) for base in own_classes(cls) for member in vars(base).values() if callable(member)
    )
    return any(fixture in signature(member).parameters for member in members if isfunction(member))


def annotated_values(test: object) -> dict[str, object]:
    """Return the annotations of a test's classes that assign no value and get none later, by name.

    In ``mutant: "vote-twice"``, for example, the colon is probably a typo for an equals sign.
    """
    values: dict[str, object] = {}
    for base in reversed(own_classes(type(test))):
        for name, annotation in class_annotations(base).items():
            values[name] = _resolve(annotation, base) if isinstance(annotation, str) else annotation
        values = {name: value for name, value in values.items() if name not in vars(base)}
    return {name: value for name, value in values.items() if name not in vars(test)}


def _resolve(annotation: str, cls: type) -> object:
    """Return the value that a quoted or postponed annotation stands for, or `object` if that is unknown."""
    try:
        return ast.literal_eval(annotation)
    except (ValueError, SyntaxError, TypeError):
        if annotation.startswith("{"):  # a dictionary with computed items
            return {}
    value: object = builtins if hasattr(builtins, annotation) else sys.modules.get(cls.__module__)
    for name in annotation.split("."):
        value = getattr(value, name, object)
    return annotation if value is object and re.fullmatch(r"(?!object$)[a-z0-9-]+", annotation) else value


def assigned_in(cls: type, method: str) -> list[str]:
    """Return the names of the attributes that a method assigns on the test or its class, if it exists."""
    return [
        node.attr
        for node in definition_nodes(getattr(cls, method, None))
        if isinstance(node, ast.Attribute)
        and isinstance(node.ctx, ast.Store)
        and _last_name(node.value) in _TEST_NAMES
    ]


def _reads(tree: ast.AST, objects: set[str]) -> Iterator[object]:
    """Yield the name of each attribute that a syntax tree reads from an object that is named in `objects`."""
    for node in ast.walk(tree):
        match node:
            case (
                ast.Attribute(value=target, attr=name, ctx=ast.Load())
                | ast.AugAssign(target=ast.Attribute(value=target, attr=name))
                | ast.Call(func=ast.Name(id="getattr"), args=[target, ast.Constant(value=str(name)), *_])
            ) if _last_name(target) in objects:
                yield name


def _class_body_reads(tree: ast.stmt) -> Iterator[str]:
    """Yield the plain names that a class body reads, outside the bodies of its methods."""
    for statement in tree.body if isinstance(tree, ast.ClassDef) else ():
        parts: list[ast.AST] = [statement]
        # `settings = settings(...)` reads a global variable.
        assigned = {*map(_last_name, statement.targets)} if isinstance(statement, ast.Assign) else set()
        if isinstance(statement, ast.FunctionDef | ast.AsyncFunctionDef):
            parts = [*statement.decorator_list, statement.args]
        for part in parts:
            for node in ast.walk(part):
                if isinstance(node, ast.Name) and isinstance(node.ctx, ast.Load) and node.id not in assigned:
                    yield node.id


def _last_name(node: ast.expr) -> str | None:
    """Return the name that ends an expression: ``b`` for ``a.b``, ``f`` for ``f(x)``, or else None."""
    match node:
        case ast.Name(id=name) | ast.Attribute(attr=name) | ast.Call(func=ast.Name(id=name)):
            return name
    return None
