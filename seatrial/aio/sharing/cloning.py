"""Copy a global object for one host."""

from collections import defaultdict, deque
from collections.abc import Iterable
from enum import Enum
from functools import lru_cache, partial
from inspect import getattr_static
from types import MemberDescriptorType, MethodType, SimpleNamespace
from typing import Any

from seatrial.aio.restoring.bound_methods import COLLECTIONS
from seatrial.aio.restoring.cells import attributes, is_same, with_copies


def clone_of(owner: Any) -> Any:
    """Copy an object without calling its methods. The caller fills a collection."""
    cls: Any = type(owner)
    if issubclass(cls, Enum):
        return owner
    if hasattr(cls, "__del__"):
        cls = _without_finalizer(cls)
    bases = (defaultdict, *COLLECTIONS, SimpleNamespace, object)
    base: Any = next(item for item in bases if issubclass(cls, item))
    clone = base.__new__(cls)
    if base is deque:
        deque.__init__(clone, maxlen=owner.maxlen)
    elif base is defaultdict:
        defaultdict.__init__(clone, owner.default_factory)
    for name, value in attributes(owner).items():
        if type(getattr_static(cls, name, None)) is MemberDescriptorType:
            object.__setattr__(clone, name, value)
        else:  # a property may have the same name
            object.__getattribute__(clone, "__dict__")[name] = value
    return clone


@lru_cache
def _without_finalizer(cls: type) -> type:
    """Finalizing a copy would close what the original holds."""
    return type(cls.__name__, (cls,), {"__slots__": (), "__del__": lambda _self: None})


class BoundFunctions:
    """The bound methods and ``partial`` objects among some values, which must follow a copied object.

    Keywords are read once, because they are later swapped for those of the running host.
    """

    def __init__(self, values: Iterable[object]) -> None:
        self._methods: list[MethodType] = []
        self._partials: list[tuple[partial[object], dict[str, object]]] = []
        self._seen: set[int] = set()
        self._collect(values)

    def _collect(self, values: Iterable[object]) -> None:
        """List the parts of a ``partial`` before it."""
        for value in values:
            if type(value) is MethodType:
                self._methods.append(value)
            elif type(value) is partial and id(value) not in self._seen:
                self._seen.add(id(value))
                self._collect([value.func, *value.args, *value.keywords.values()])
                self._partials.append((value, dict(value.keywords)))

    def add_copies(self, copies: dict[int, Any]) -> None:
        """Add a copy of each function that holds a copied object. The keys are the ids of the originals."""
        for method in self._methods:
            if id(method.__self__) in copies:
                copies[id(method)] = MethodType(method.__func__, copies[id(method.__self__)])
        for function, keywords in self._partials:
            positional = with_copies([function.func, *function.args], copies)
            named = with_copies([*keywords.values()], copies)
            if not is_same([function.func, *function.args, *keywords.values()], positional + named):
                clone = partial(*positional, **dict(zip(keywords, named, strict=True)))
                vars(clone).update(vars(function))
                copies[id(function)] = clone
