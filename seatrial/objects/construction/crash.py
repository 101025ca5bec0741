"""Decide which fields survive a crash, and reset the others."""

import ast
from collections import ChainMap, deque
from collections.abc import Iterator, Mapping, Sequence
from functools import cache
from itertools import chain
from types import FunctionType, ModuleType
from typing import Any

from seatrial.core.errors import WrongUsage
from seatrial.objects.declarations.field_types import Scope, is_durable, mentions_durable
from seatrial.objects.declarations.fields import class_attribute, class_location, scope_of, user_bases
from seatrial.objects.declarations.marks import accepts_arguments
from seatrial.objects.declarations.usage import functions_of, location_of
from seatrial.objects.inspection.origin import is_generated
from seatrial.objects.process import Participant
from seatrial.objects.state.layout import layout_of
from seatrial.objects.state.scope import per_check
from seatrial.objects.state.snapshot import Freezer, Thawer
from seatrial.support.annotations import class_annotations
from seatrial.support.syntax import definition_nodes

_syntax_nodes = cache(definition_nodes)


def _annotated_attributes(owner: type, function: FunctionType) -> Iterator[tuple[str, str]]:
    """Yield the name and annotation of each ``self.name: annotation``. Only the source has them."""
    for node in _syntax_nodes(function):
        match node:
            case ast.AnnAssign(target=ast.Attribute(value=ast.Name(), attr=name)):
                prefix = f"_{owner.__name__.lstrip('_')}" if name.startswith("__") else ""
                yield prefix + name, ast.unparse(node.annotation)


def _annotations(cls: type) -> Iterator[tuple[type, str, Any, Scope]]:
    """Yield the class, name, annotation and scope of each annotated attribute, the most derived last."""
    functions = list(functions_of(cls))
    for base in user_bases(cls):
        for name, hint in class_annotations(base).items():
            yield base, name, hint, scope_of(base)
        for owner, function in functions:
            if owner is base:
                for name, hint in _annotated_attributes(base, function):
                    yield base, name, hint, ChainMap(dict(scope_of(base)), function.__globals__)


@per_check
def durable_fields(cls: type) -> frozenset[str]:
    """Return the fields that survive a crash. An annotation in the body of a subclass overrides its base."""
    durable: dict[str, type] = {}
    for base, name, hint, scope in _annotations(cls):
        if is_durable(hint, scope):
            durable[name] = base
        elif durable.get(name) is not base and name in class_annotations(base):
            durable.pop(name, None)
    return frozenset(durable)


def check_durable_syntax(classes: list[type]) -> None:
    """Raise WrongUsage if a class misuses `Durable` as a value, as in ``Durable[int](0)``.

    It is also raised if no durable field is found, but one may be annotated in an ``__init__`` whose source
    is not available.
    """
    for cls in classes:
        for node in (node for base in user_bases(cls) for node in _syntax_nodes(base)):
            match node:
                case ast.Call(func=ast.Subscript(value=ast.Name(id="Durable"))):
                    raise WrongUsage(
                        f"`{ast.unparse(node)}` has no effect; Durable is an annotation, as in "
                        f"`term: Durable[int] = 0`{class_location(cls)}"
                    )
    if any(map(durable_fields, classes)):
        return
    for cls, function in chain.from_iterable(map(functions_of, classes)):
        is_constructor = function.__name__ == "__init__" and not is_generated(function.__code__)
        if is_constructor and "Durable" in function.__globals__ and not _syntax_nodes(function):
            raise WrongUsage(
                f"Durable is imported, but {cls.__name__}.__init__ has no source to find it in; annotate the "
                f"field in the class body, or save the model in a file{location_of(function)}"
            )


def check_can_crash(process: Participant) -> None:
    """Raise WrongUsage for a `Durable` that would have no effect, or a ``restart`` that cannot be called."""
    cls = type(process)
    durable, location = durable_fields(cls), class_location(cls)
    for _, name, hint, scope in _annotations(cls):
        if name not in durable and mentions_durable(hint, scope) and not is_durable(hint, scope):
            raise WrongUsage(
                f"only a part of {cls.__name__}.{name} is Durable; mark a whole field, as in "
                f"Durable[list[int]]{location}"
            )
    freezer = Freezer()
    freezer.freeze(tuple(value for name, value in vars(process).items() if name in durable))
    surviving = set(freezer.object_ids())
    freezer.freeze(tuple(vars(process).values()))
    for value in freezer.objects():
        if id(value) not in surviving and durable_fields(type(value)):
            raise WrongUsage(
                f"{type(value).__name__}.{min(durable_fields(type(value)))} is Durable but not a field of "
                f"a process; keep that data in a Durable field of {cls.__name__} instead{location}"
            )
    restart = class_attribute(cls, "restart")
    if isinstance(restart, FunctionType) and not accepts_arguments(restart, 0):
        raise WrongUsage(
            f"{cls.__name__}.restart is called without arguments after a crash; rename it, or give its "
            f"parameters defaults{location_of(restart)}"
        )


def _parts(value: Any) -> Mapping[Any, Any]:
    """Return the items and attributes of a value by position, key or name."""
    if isinstance(value, Participant | type | FunctionType | ModuleType):
        return {}
    parts: dict[Any, Any] = {}
    if isinstance(value, dict):
        parts |= {("item", key): item for key, item in dict.items(value)}
    elif isinstance(value, list | tuple | deque):
        parts |= dict(enumerate(value))
    return parts | layout_of(type(value)).attributes(value)


def _survivors(initial: dict[str, Any], current: dict[str, Any]) -> dict[int, Any]:
    """Map the id of each object in the `initial` fields to the object at the same path in `current`.

    If an object has several paths, the shortest counts.
    """
    survivors: dict[int, Any] = {}
    pending = deque([(initial, current)])
    while pending:
        old, new = pending.popleft()
        if id(old) not in survivors:
            survivors[id(old)] = new
            parts = _parts(new)
            pending.extend((part, parts[key]) for key, part in _parts(old).items() if key in parts)
    return survivors


class Reset:
    """Applies a crash to a process, by resetting all fields that are not `Durable`.

    They get the values that they had when this object was created.
    """

    def __init__(self, process: Participant, order: Sequence[str]) -> None:
        self._order = order
        self._names = durable_fields(type(process))
        freezer, values = Freezer(), vars(process).items()
        self._durable = {name: freezer.freeze(value) for name, value in values if name in self._names}
        self._volatile = {name: freezer.freeze(value) for name, value in values if name not in self._names}
        self._has_aliases = freezer.has_aliases

    def apply(self, process: Participant, thawer: Thawer) -> None:
        """Reset the fields of a process that are not `Durable`.

        If an initial value referred to an object in a `Durable` field, the new value refers to the surviving
        one.
        """
        values = vars(process)
        kept = {name: value for name, value in values.items() if name in self._names}
        if self._has_aliases:
            initial = {name: thawer.thaw(value) for name, value in self._durable.items()}
            thawer.substitute(_survivors(initial, kept))
        kept |= {name: thawer.thaw(value) for name, value in self._volatile.items()}
        values.clear()
        values.update({name: kept[name] for name in self._order if name in kept})
