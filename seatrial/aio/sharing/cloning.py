"""Copy a global object for one host."""

from collections import defaultdict, deque
from enum import Enum
from functools import lru_cache
from inspect import getattr_static
from types import MemberDescriptorType, SimpleNamespace
from typing import Any

from seatrial.aio.restoring.bound_methods import COLLECTIONS
from seatrial.aio.restoring.cells import attributes


def clone_of(owner: Any) -> Any:
    """Return a shallow copy of an object's attributes, without calling the object's methods.

    The copy of a collection is empty, and the caller must fill it. A member of an enumeration is returned as
    it is.
    """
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
    """Return a subclass whose ``__del__`` does nothing.

    Finalizing a copy would otherwise close the resources that the original still holds.
    """
    return type(cls.__name__, (cls,), {"__slots__": (), "__del__": lambda _self: None})
