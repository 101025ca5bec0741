"""Copy a global object for one host."""

from collections import Counter, OrderedDict, defaultdict, deque
from enum import Enum
from functools import lru_cache
from inspect import getattr_static
from types import MemberDescriptorType, SimpleNamespace
from typing import Any

from seatrial.aio.isolation.patches import Patches
from seatrial.aio.restoring.cells import attributes


class Identities:
    """Makes the copies of an object equal, if its class compares by identity and has several such objects.

    A check that asks whether all hosts have chosen the same one of several peers compares no shared state.
    """

    def __init__(self, originals: list[object], patches: Patches) -> None:
        self._originals: dict[int, object] = {}
        self._clones: list[object] = []  # so that no other object gets their ids

        def original_of(value: object) -> object:
            return self._originals.get(id(value), value)

        classes = Counter[Any]({id(item): type(item) for item in originals}.values())
        for cls, count in classes.items():
            is_plain = cls.__eq__ is object.__eq__ and cls.__hash__ is object.__hash__
            if count > 1 and is_plain:
                patches.set(cls, "__eq__", lambda a, b: original_of(a) is original_of(b) or NotImplemented)
                patches.set(cls, "__hash__", lambda value: object.__hash__(original_of(value)))

    def add(self, clone: object, original: object) -> None:
        """Note a new copy."""
        self._clones.append(clone)
        self._originals[id(clone)] = original


def clone_of(owner: Any) -> Any:
    """Copy an object without calling its methods. The caller fills a collection."""
    cls: Any = type(owner)
    if issubclass(cls, Enum):
        return owner
    if hasattr(cls, "__del__"):
        cls = _without_finalizer(cls)
    bases = (OrderedDict, defaultdict, dict, list, set, deque, bytearray, SimpleNamespace, object)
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
