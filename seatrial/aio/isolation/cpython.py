"""Modify CPython's internal structures, to patch built-in functions and types in place.

The layout of these structures is not a stable interface, so all writes to them are kept in this module.
"""

import ctypes
import gc
from collections.abc import Callable, Iterator
from contextlib import ExitStack, contextmanager
from types import BuiltinFunctionType, ModuleType
from typing import Any

from seatrial.core.errors import WrongUsage
from seatrial.core.interpreter import REMEDY

_UNKNOWN_LAYOUT = f"this Python cannot simulate asyncio programs; {REMEDY}"

_METH_VARARGS_AND_KEYWORDS = 0x0003
_TPFLAGS_IMMUTABLETYPE = 1 << 8


class _Definition(ctypes.Structure):
    """``PyMethodDef``."""

    _fields_ = (
        ("name", ctypes.c_char_p),
        ("function", ctypes.c_void_p),
        ("flags", ctypes.c_int),
        ("doc", ctypes.c_char_p),
    )


_Fields = ctypes.c_void_p * 5
"""``PyCFunctionObject`` after the header: definition, self, module, weak references, vectorcall."""

_Slots = ctypes.c_void_p * 49
"""Python 3.11's ``PyTypeObject`` after the header."""

_TP_BASE = 30
_TP_INIT = 35
_TP_VECTORCALL = 48


def _api(name: str, result: Any, *arguments: Any) -> Any:
    return ctypes.PYFUNCTYPE(result, *arguments)((name, ctypes.pythonapi))


_new_builtin = _api("PyCMethod_New", ctypes.py_object, *[ctypes.c_void_p] * 4)
_increment = _api("Py_IncRef", None, ctypes.py_object)
_decrement = _api("Py_DecRef", None, ctypes.py_object)
_type_modified = _api("PyType_Modified", None, ctypes.py_object)
_CALL = ctypes.cast(ctypes.pythonapi.PyObject_Call, ctypes.c_void_p)


def redirect_builtin(undo: ExitStack, function: BuiltinFunctionType, wrap: Callable[[Any], Any]) -> None:
    """Make every reference to a built-in function call ``wrap(original)`` instead, until `undo` closes.

    A built-in function object holds a C function and a ``self``, and calls
    ``c_function(self, args, kwargs)``. ``PyObject_Call`` has exactly that signature. With it as the C
    function, and a Python callable as ``self``, the object calls that callable. `wrap` gets a new built-in
    function that behaves like the original.

    Raises:
        WrongUsage: The function object does not have the expected layout.
    """
    fields: Any = _Fields.from_address(id(function) + object.__basicsize__)
    definition, owner, module, _, vectorcall = fields[:]
    if owner != id(function.__self__) or type(function).__basicsize__ < ctypes.sizeof(fields):
        raise WrongUsage(_UNKNOWN_LAYOUT)
    target = wrap(_new_builtin(definition, owner, module, None))
    if isinstance(function.__self__, ModuleType):  # pickle refers to it by name only if that stays so
        callable_module = type("Redirection", (ModuleType,), {"__call__": staticmethod(target)})
        target = callable_module(function.__self__.__name__)
    known = _Definition.from_address(definition)
    redirected = _Definition(known.name, _CALL, _METH_VARARGS_AND_KEYWORDS, known.doc)

    def restore(*_keep_alive: object) -> None:
        fields[:] = definition, owner, module, fields[3], vectorcall
        _decrement(target)

    _increment(target)
    undo.callback(restore, function, redirected)
    fields[:] = ctypes.addressof(redirected), id(target), module, fields[3], None


def is_immutable_type(owner: object) -> bool:
    """Return whether an object is a class that rejects `setattr`."""
    return isinstance(owner, type) and bool(owner.__flags__ & _TPFLAGS_IMMUTABLETYPE)


@contextmanager
def writable_members(cls: type) -> Iterator[dict[str, object]]:
    """Yield the mutable dictionary of an immutable type, and invalidate the type's caches afterwards."""
    (members,) = gc.get_referents(vars(cls))
    previous = [*members.values()]  # caches refer to them until the type is marked as modified
    try:
        yield members
    finally:
        _type_modified(cls)
        del previous


def look_up_initializer(undo: ExitStack, cls: type) -> None:
    """Make a built-in type call the ``__init__`` in its dictionary, as a Python class does. Only for 3.11."""
    slots = _slots(cls)
    for index, address in ((_TP_INIT, _slots(ExitStack)[_TP_INIT]), (_TP_VECTORCALL, None)):
        undo.callback(slots.__setitem__, index, slots[index])
        slots[index] = address


def _slots(cls: type) -> Any:
    slots = _Slots.from_address(id(cls) + object.__basicsize__)
    if slots[_TP_BASE] != id(cls.__base__):
        raise WrongUsage(_UNKNOWN_LAYOUT)
    return slots
