"""Replace functions for the code of hosts, and restore them.

Rebinding ``time.monotonic`` would miss every reference that already exists: ``from time import monotonic``,
a default argument, a dataclass's ``default_factory``, a compiled extension. A lease that is measured with a
real clock never expires in a simulation, so its bugs would go unnoticed. Functions are therefore changed in
place, as the time-machine package does, and all references follow.
"""

import gc
from collections import defaultdict
from collections.abc import Callable, Iterable, Iterator
from contextlib import ExitStack
from functools import wraps
from inspect import iscoroutinefunction
from itertools import compress
from types import BuiltinFunctionType, FunctionType
from typing import Any

from seatrial.aio.isolation.cpython import is_immutable_type, redirect_builtin, writable_members
from seatrial.aio.kernel.loop import current

Replacement = Callable[..., Any]
"""A function that replaces another for hosts. It takes the host's loop, the original and the arguments."""

Dispatcher = Callable[[Callable[..., Any], Replacement], Callable[..., Any]]

_MISSING = object()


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
    """Return the objects that are instances of the classes.

    This compares types, because `isinstance` could run the code of a proxy.
    """
    wanted = {item for cls in classes for item in with_subclasses(cls)}
    return compress(objects, map(wanted.__contains__, map(type, objects)))


def _trampoline(*args: Any, _seatrial_target: Any, **kwargs: Any) -> Any:
    return _seatrial_target(*args, **kwargs)


async def _async_trampoline(*args: Any, _seatrial_target: Any, **kwargs: Any) -> Any:
    return await _seatrial_target(*args, **kwargs)


class Patches(ExitStack):
    """An `ExitStack` with methods that patch objects. Closing it undoes the patches in reverse order.

    The `choose` argument of a method builds the function that selects between the original and the
    replacement at each call. By default, only the code of hosts gets the replacement.
    """

    def __init__(self) -> None:
        super().__init__()
        self._builtins: dict[int, object] = {}

    def set(self, owner: Any, name: str, value: object) -> None:
        """Set an attribute of a module, an object or a class, even a built-in one."""
        previous = vars(owner).get(name, _MISSING)
        _assign(owner, name, value)
        self.callback(_assign, owner, name, previous)

    def method(self, cls: Any, name: str, replacement: Replacement, choose: Dispatcher = dispatcher) -> None:
        """Replace a method of a class, if it has one of that name."""
        if original := getattr(cls, name, None):
            self.set(cls, name, wraps(original)(choose(original, replacement)))

    def function(
        self, module: Any, name: str, replacement: Replacement, choose: Dispatcher = dispatcher
    ) -> None:
        """Replace a function of a module, or do nothing if the module lacks it on this platform.

        Built-in functions and Python functions without a closure are changed in place, so all references
        follow. For any other callable, only the module's attribute is replaced.
        """
        function = getattr(module, name, None)
        if isinstance(function, BuiltinFunctionType):
            self.callback(setattr, module, name, function)  # hosts may undo their mocks in the wrong order
            self.builtin(function, replacement, choose)
        elif isinstance(function, FunctionType) and function.__closure__ is None:
            self._python_function(function, replacement, choose)
        elif function is not None:  # for example, a mock
            self.set(module, name, choose(function, replacement))

    def builtin(self, function: Any, replacement: Replacement, choose: Dispatcher = dispatcher) -> None:
        """Replace a built-in function in place. That changes its hash: see `rehash`."""
        self._builtins[id(function)] = function
        redirect_builtin(self, function, lambda original: choose(original, replacement))

    def rehash(self) -> None:
        """Repair the dicts and sets in which a replaced or restored built-in function is a key."""
        objects = gc.get_objects()
        for table in compress(objects, map({dict, defaultdict, set}.__contains__, map(type, objects))):
            if not self._builtins.keys().isdisjoint(map(id, [*table])):
                entries = [*table.items()] if isinstance(table, dict) else [*table]
                table.clear()
                table.update(entries)

    def class_methods(self, cls: type, replacements: dict[str, Callable[..., Any]]) -> None:
        """Replace class methods of a built-in type, including the bound methods that exist already.

        `replacements` maps each name to a function that takes the original and returns the new method.
        """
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

    def _python_function(self, function: FunctionType, replacement: Replacement, choose: Dispatcher) -> None:
        """Replace a Python function in place, by swapping its code for that of a trampoline.

        The function keeps its own globals, so the trampoline gets its target as a keyword-only default.
        """
        original = FunctionType(function.__code__, function.__globals__, None, function.__defaults__)
        original.__kwdefaults__ = function.__kwdefaults__
        self.callback(setattr, function, "__kwdefaults__", function.__kwdefaults__)
        self.callback(setattr, function, "__code__", function.__code__)
        target = choose(original, replacement)
        function.__kwdefaults__ = {**(function.__kwdefaults__ or {}), "_seatrial_target": target}
        function.__code__ = (_async_trampoline if iscoroutinefunction(original) else _trampoline).__code__


def _assign(owner: Any, name: str, value: object) -> None:
    if is_immutable_type(owner):
        with writable_members(owner) as members:
            if value is _MISSING:
                del members[name]
            else:
                members[name] = value
    elif value is not _MISSING:
        setattr(owner, name, value)
    elif name in vars(owner):
        delattr(owner, name)


def _bound_to(cls: object, function: Callable[..., Any]) -> Replacement:
    return lambda _loop, _original, *args, **kwargs: function(cls, *args, **kwargs)
