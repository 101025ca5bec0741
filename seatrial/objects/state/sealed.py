"""The ``__dict__`` that a process has outside its own step, which reports any attempt to read a field.

`inspect.getattr_static`, ``super()`` and the methods of `object` reach that dictionary without asking the
instance. So does ``isinstance`` with a `Protocol`, from Python 3.12.
"""

from collections.abc import Callable, Mapping
from functools import partialmethod
from inspect import currentframe, getargvalues
from typing import Any


def _asks_only_for_presence(name: str) -> bool:
    """Return whether the running lookup of `name` is by ``isinstance``, for a data member of a `Protocol`.

    No step adds or removes a field, so the answer is the same in every state. That does not hold for a method
    of the protocol, which counts as absent while the field is None.
    """
    frame = currentframe()
    while frame and frame.f_globals.get("__name__") in {__name__, "inspect"}:
        frame = frame.f_back
    if frame is None or frame.f_globals.get("__name__") not in {"typing", "typing_extensions"}:
        return False
    if frame.f_code.co_name != "__instancecheck__":
        return False
    call = getargvalues(frame)
    protocol = call.locals[call.args[0]]
    return not callable(getattr(protocol, name, None))


class _Key(str):
    """A dict key that calls `check` when it is looked up, because the dict then has to compare it."""

    __slots__ = ("check",)
    check: Callable[[str], object]

    def _matches(self, other: object) -> bool:
        if not _asks_only_for_presence(str(self)):
            self.check(str(self))
        return str.__eq__(self, other)

    __eq__ = _matches  # a function named ``__eq__`` would pass for a comparison method of the model
    __hash__ = str.__hash__


class SealedFields(dict[str, Any]):
    """An instance dictionary that reports every lookup, even one by C code, to a callback.

    `check` gets the name that is looked up, or ``"__dict__"`` if all are used. It may raise an error.
    """

    def __init__(self, values: Mapping[str, Any], check: Callable[[str], object]) -> None:
        self._check = check
        for name, value in values.items():
            key = _Key(name)
            key.check = check
            self[key] = value

    def use_all(self, method: str, *args: object) -> Any:
        self._check("__dict__")
        return getattr(dict, method)(self, *args)


_OPERATORS = ("__eq__", "__iter__", "__len__", "__ne__", "__repr__", "__reversed__")
for _method in (*_OPERATORS, "clear", "items", "keys", "popitem", "values"):
    setattr(SealedFields, _method, partialmethod(SealedFields.use_all, _method))
