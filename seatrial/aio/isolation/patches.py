"""Replace functions for the code of hosts, and restore them.

Rebinding ``time.monotonic`` would miss every reference that already exists: ``from time import monotonic``,
a default argument, a dataclass's ``default_factory``, a compiled extension. A lease that is measured with a
real clock never expires in a simulation, so its bugs would go unnoticed. Functions are therefore changed in
place, as the time-machine package does, and all references follow.
"""

import ctypes
import gc
from collections.abc import Callable, Iterable, Iterator
from contextlib import ExitStack
from functools import wraps
from itertools import compress
from types import BuiltinFunctionType, FunctionType, ModuleType
from typing import Any

from seatrial.aio.kernel.current import current
from seatrial.core.errors import WrongUsage

Replacement = Callable[..., Any]
"""Takes the running host's loop, the original function, and that function's arguments."""

_VARARGS_AND_KEYWORDS, _IMMUTABLE_TYPE = 0x0003, 1 << 8
"""CPython's flags of a built-in function, and of a type."""

_MISSING = object()


class _Definition(ctypes.Structure):
    """CPython's ``PyMethodDef``."""

    _fields_ = (
        ("name", ctypes.c_char_p),
        ("function", ctypes.c_void_p),
        ("flags", ctypes.c_int),
        ("doc", ctypes.c_char_p),
    )


_Fields = ctypes.c_void_p * 5
"""CPython's ``PyCFunctionObject`` after the header: definition, self, module, weak references, vectorcall."""

_Slots = ctypes.c_void_p * 49
"""CPython's ``PyTypeObject`` after the header."""

_BASE, _INIT, _VECTORCALL = 30, 35, 48
"""The indices of ``tp_base``, ``tp_init`` and ``tp_vectorcall`` in it."""

_UNSUPPORTED = "this Python cannot simulate asyncio programs; use CPython 3.11 to 3.15"


def _api(name: str, result: Any, *arguments: Any) -> Any:
    return ctypes.PYFUNCTYPE(result, *arguments)((name, ctypes.pythonapi))


_new_builtin = _api("PyCMethod_New", ctypes.py_object, *[ctypes.c_void_p] * 4)
_increment, _decrement = (_api(name, None, ctypes.py_object) for name in ("Py_IncRef", "Py_DecRef"))
_type_modified = _api("PyType_Modified", None, ctypes.py_object)
_CALL = ctypes.cast(ctypes.pythonapi.PyObject_Call, ctypes.c_void_p)


def dispatcher(original: Callable[..., Any], replacement: Replacement) -> Callable[..., Any]:
    """Return a function that calls the replacement for a host, and the original for any other caller."""

    def dispatch(*args: Any, **kwargs: Any) -> Any:
        loop = current.loop
        if loop is None:
            return original(*args, **kwargs)
        return replacement(loop, original, *args, **kwargs) if kwargs else replacement(loop, original, *args)

    return dispatch


def with_subclasses(cls: type) -> list[type]:
    """Return a class and all that derive from it."""
    classes = [cls]
    for known in classes:
        classes += type.__subclasses__(known)  # a breadth-first search
    return classes


def instances_of(classes: Iterable[type], objects: list[Any]) -> Iterator[Any]:
    """Select objects by their type, because `isinstance` could run the code of a proxy."""
    wanted = {item for cls in classes for item in with_subclasses(cls)}
    return compress(objects, map(wanted.__contains__, map(type, objects)))


def _trampoline(*args: Any, _seatrial_target: Any, **kwargs: Any) -> Any:
    return _seatrial_target(*args, **kwargs)


class Patches(ExitStack):
    """A context manager that undoes its changes in reverse order."""

    def set(self, owner: Any, name: str, value: object) -> None:
        """Set an attribute of a module, an object or a class, even a built-in one."""
        previous = vars(owner).get(name, _MISSING)
        _assign(owner, name, value)
        self.callback(_assign, owner, name, previous)

    def method(self, cls: Any, name: str, replacement: Replacement) -> None:
        """Replace a method of a class, if it has one of that name."""
        if original := getattr(cls, name, None):
            self.set(cls, name, wraps(original)(dispatcher(original, replacement)))

    def initializer(self, cls: type, function: Callable[..., None]) -> None:
        """Replace ``__init__`` of a built-in type, and the slots that would bypass it."""
        slots, python_slot = _slots(cls), _slots(Patches)[_INIT]  # that of a Python class looks up __init__
        self.set(cls, "__init__", function)
        for index, address in ((_INIT, python_slot), (_VECTORCALL, None)):
            self.callback(slots.__setitem__, index, slots[index])
            slots[index] = address

    def function(self, module: Any, name: str, replacement: Replacement) -> None:
        """Replace a function under all its names, if this platform has it."""
        function = getattr(module, name, None)
        if isinstance(function, BuiltinFunctionType):
            self.builtin(function, replacement)
        elif isinstance(function, FunctionType) and function.__closure__ is None:
            self._python_function(function, replacement)
        elif function is not None:  # for example, a mock
            self.set(module, name, dispatcher(function, replacement))

    def builtin(self, function: BuiltinFunctionType, replacement: Replacement) -> None:
        """Make a built-in function into ``PyObject_Call`` with the replacement as its ``self``."""
        fields: Any = _Fields.from_address(id(function) + object.__basicsize__)
        definition, owner, module, _, vectorcall = fields[:]
        if owner != id(function.__self__) or type(function).__basicsize__ < ctypes.sizeof(fields):
            raise WrongUsage(_UNSUPPORTED)
        target = dispatcher(_new_builtin(definition, owner, module, None), replacement)
        if isinstance(function.__self__, ModuleType):  # pickle refers to it by name only if that stays so
            target = type("Redirection", (ModuleType,), {"__call__": staticmethod(target)})(
                function.__self__.__name__
            )
        known = _Definition.from_address(definition)
        redirected = _Definition(known.name, _CALL, _VARARGS_AND_KEYWORDS, known.doc)

        def restore(*_keep_alive: object) -> None:
            fields[:] = definition, owner, module, fields[3], vectorcall
            _decrement(target)

        _increment(target)
        self.callback(restore, function, redirected)
        fields[:] = ctypes.addressof(redirected), id(target), module, fields[3], None

    def class_methods(self, cls: type, replacements: dict[str, Callable[..., Any]]) -> None:
        """Replace class methods of a built-in type. Each item makes the new function from the original."""
        functions = {name: make(vars(cls)[name]) for name, make in replacements.items()}
        classes = with_subclasses(cls)
        for bound in gc.get_referrers(*classes):  # such as the factory in field(default_factory=datetime.now)
            if (
                isinstance(bound, BuiltinFunctionType)
                and bound.__name__ in functions
                and bound.__self__ in classes
            ):
                self.builtin(bound, _bound_to(bound.__self__, functions[bound.__name__]))
        for name, function in functions.items():
            self.set(cls, name, classmethod(function))

    def _python_function(self, function: FunctionType, replacement: Replacement) -> None:
        original = FunctionType(function.__code__, function.__globals__, None, function.__defaults__)
        original.__kwdefaults__ = function.__kwdefaults__
        self.callback(setattr, function, "__kwdefaults__", function.__kwdefaults__)
        self.callback(setattr, function, "__code__", function.__code__)
        keywords = {**(function.__kwdefaults__ or {}), "_seatrial_target": dispatcher(original, replacement)}
        function.__kwdefaults__, function.__code__ = keywords, _trampoline.__code__


def _slots(cls: type) -> Any:
    slots = _Slots.from_address(id(cls) + object.__basicsize__)
    if slots[_BASE] != id(cls.__base__):
        raise WrongUsage(_UNSUPPORTED)
    return slots


def _assign(owner: Any, name: str, value: object) -> None:
    if isinstance(owner, type) and owner.__flags__ & _IMMUTABLE_TYPE:
        (members,) = gc.get_referents(vars(owner))
        previous = members.pop(name, None)  # caches refer to it until the type is marked as modified
        members.update({} if value is _MISSING else {name: value})
        _type_modified(owner)
        del previous
    elif value is _MISSING:
        delattr(owner, name)
    else:
        setattr(owner, name, value)


def _bound_to(cls: object, function: Callable[..., Any]) -> Replacement:
    return lambda _loop, _original, *args, **kwargs: function(cls, *args, **kwargs)
