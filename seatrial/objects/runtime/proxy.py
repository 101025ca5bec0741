"""Objects that take the place of a value, so that its uses can be observed.

A proxy is no instance of the value's class, although `isinstance` says so. Code written in C can therefore
reach the contents only through the proxy's methods, or else raises TypeError.
"""

import operator
from collections.abc import Callable, Mapping, Sequence
from copy import copy, deepcopy
from typing import Any, TypeVar

from seatrial.objects.runtime.attempt import running_attempt

P = TypeVar("P", bound="Proxy")

_NOT_FORWARDED = frozenset({
    "__class__", "__class_getitem__", "__del__", "__getattribute__", "__init__", "__init_subclass__",
    "__new__", "__subclasshook__",
})  # fmt: skip


_OPERATORS: dict[str, Callable[[Any, Any], Any]] = {
    **{
        name: getattr(operator, name)
        for name in (
            "__add__", "__and__", "__eq__", "__ge__", "__gt__", "__le__", "__lt__", "__ne__", "__or__",
            "__sub__", "__xor__",
        )
    },
    "__ror__": lambda right, left: left | right,
}  # fmt: skip
"""Python prefers the method of a right operand whose class is a subclass, so it must see the real classes."""


class Proxy:
    """An object that imitates a value, so that its uses can be recorded. `proxy_class` adds the methods."""

    __slots__ = ("target_",)

    def __init__(self, target: Any) -> None:
        """Wrap a `target`, whose ``open()`` must return the real value and record that all of it was read."""
        _set_target(self, target)

    def __copy__(self) -> Any:
        return copy(unwrapped(self))

    def __deepcopy__(self, memo: dict[int, Any]) -> Any:
        return deepcopy(unwrapped(self), memo)


target_of: Callable[[Proxy], Any] = vars(Proxy)["target_"].__get__
_set_target = vars(Proxy)["target_"].__set__


def unwrapped(value: Any) -> Any:
    """Return the real value behind a proxy, which counts as reading all of it, and any other value unchanged.

    The items of the result may still be proxies.
    """
    return target_of(value).open() if issubclass(type(value), Proxy) else value


def proxy_class(base: type[P], cls: type) -> type[P]:
    """Return a subclass of the proxy class `base` whose instances imitate those of `cls`.

    Each method of `cls` that `base` does not define is forwarded to the real value.
    """
    members: dict[str, Any] = {"__slots__": (), "__class__": property(lambda _: cls)}
    own = _NOT_FORWARDED.union(*(vars(parent) for parent in base.__mro__ if parent is not object))
    for name in dir(cls):
        if name not in own and callable(getattr(cls, name, None)):
            members[name] = _forwarder(name)
    members.setdefault("__hash__", None)
    result = type(cls.__name__, (base,), members)
    for protocol in (Sequence, Mapping):  # for ``match``
        if issubclass(cls, protocol):
            protocol.register(result)
    return result


def _forwarder(name: str) -> Callable[..., Any]:
    def forward(proxy: Proxy, /, *args: Any, **kwargs: Any) -> Any:
        return getattr(unwrapped(proxy), name)(*map(unwrapped, args), **kwargs)

    def apply(proxy: Proxy, other: Any, /) -> Any:
        if running_attempt() is None:  # it was stored outside the state, and must not pass for the old value
            raise TypeError("a value of the state is compared outside its run")
        return _OPERATORS[name](unwrapped(proxy), unwrapped(other))

    forward.__name__ = name
    return apply if name in _OPERATORS else forward
