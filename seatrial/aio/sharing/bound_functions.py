"""Bind stored methods and ``partial`` objects to one host's copies of the objects that they hold."""

from collections.abc import Callable, Iterable
from functools import partial
from types import MethodType
from typing import Any

from seatrial.aio.restoring.cells import Content, is_same, with_copies


class BoundFunctions:
    """The bound methods and ``partial`` objects among some values, and the constants that hold one.

    Their parts are read once, because keywords and attributes are later swapped for the running host's.
    """

    def __init__(self, values: Iterable[object]) -> None:
        self._seen: set[int] = set()
        self._found: list[tuple[object, Content, Callable[[Content], object]]] = []
        self._collect(values)

    def add_copies(self, copies: dict[int, Any]) -> None:
        """Add a copy of each value that holds a copied object. The keys are the ids of the originals."""
        for value, parts, build in self._found:
            new_parts = with_copies(parts, copies)
            if not is_same(parts, new_parts):
                copies[id(value)] = build(new_parts)

    def _collect(self, values: Iterable[Any]) -> None:
        for value in values:
            if type(value) is MethodType:
                self._add(value, [value.__func__, value.__self__], lambda parts: MethodType(*parts))
            elif type(value) is partial:
                parts = [*value.keywords.values(), *vars(value).values(), value.func, *value.args]
                self._add(value, parts, partial(_build_partial, [*value.keywords], [*vars(value)]))
            elif _holds_function(value):
                self._add(value, [*value], getattr(value, "_make", type(value)))

    def _add(self, value: object, parts: Content, build: Callable[[Content], object]) -> None:
        """List a value after its parts, so that they are copied first."""
        if id(value) not in self._seen:
            self._seen.add(id(value))
            self._collect(parts)
            self._found.append((value, parts, build))


def _holds_function(value: Any, depth: int = 4) -> bool:
    """Look into tuples, named tuples and frozen sets. The depth is limited, since tuples can form a chain."""
    cls = type(value)
    if cls is tuple or cls is frozenset or (issubclass(cls, tuple) and hasattr(cls, "_make")):
        return depth > 0 and any(_holds_function(item, depth - 1) for item in value)
    return cls is MethodType or cls is partial


def _build_partial(keyword_names: list[str], attribute_names: list[str], parts: Content) -> object:
    remaining = iter(parts)
    keywords = {name: next(remaining) for name in keyword_names}
    attributes = {name: next(remaining) for name in attribute_names}
    function = partial(next(remaining), *remaining, **keywords)
    vars(function).update(attributes)
    return function
