"""Report each assertion error of a host as soon as it occurs.

A program can lose an assertion error in many ways, for example in an ``except Exception`` block or in a task
that nothing awaits. The error is therefore intercepted at its source, and `checking.assertions` judges it.
"""

import gc
import sys
from collections.abc import Callable, Iterable
from contextlib import suppress
from inspect import currentframe
from traceback import walk_stack
from types import TracebackType
from typing import Any
from weakref import WeakSet

from seatrial.aio.isolation.cpython import look_up_initializer
from seatrial.aio.isolation.patches import Patches, instances_of, with_subclasses
from seatrial.aio.kernel.current import is_own
from seatrial.aio.kernel.loop import current
from seatrial.core.errors import WrongUsage

MONITORING: Any = getattr(sys, "monitoring", None)
"""From Python 3.12, errors are reported when they are raised. Before, only their creation can be observed."""

_TOOL_IDS = (4, 3, 5, 2, 1, 0)
"""The tool ids of `sys.monitoring` to try, beginning with those that are not meant for a kind of tool."""

_OWN_ALLOCATION = (OSError, BaseExceptionGroup, MemoryError)
"""Classes whose subclasses are not watched, because adding a ``__new__`` would change their behavior."""


def assertion_classes() -> tuple[type[BaseException], ...]:
    """Return the classes of failed assertions."""
    pytest = sys.modules.get("pytest")
    return (AssertionError, *([pytest.fail.Exception] if pytest else []))


def _report(error: BaseException) -> None:
    if (loop := current.loop) is not None:
        for frame, line in walk_stack(currentframe()):
            if not is_own(frame):
                loop.world.on_assertion(loop, error, TracebackType(None, frame, frame.f_lasti, line or 0))
                return


class _Constructor:
    """A replacement for the ``__new__`` of an exception class, which reports each new instance.

    Attributes:
        own: The ``__new__`` that the class itself defines, if any.
    """

    def __init__(self, cls: Any) -> None:
        own = vars(cls).get("__new__")  # dataclass(slots=True) copies a class with all its attributes
        self._cls = cls
        self.own: Any = own.own if isinstance(own, _Constructor) else own

    def __call__(self, subclass: Any, /, *args: Any, **options: Any) -> Any:
        error = (self.own or super(self._cls, subclass).__new__)(subclass, *args, **options)
        _report(error)
        return error


def _restore_constructors(classes: Iterable[Any]) -> None:
    for cls in classes:
        if (own := cls.__new__.own) is None:
            del cls.__new__
        else:
            cls.__new__ = own


def watch_assertions(patches: Patches) -> None:
    """Report the assertion errors of hosts to `World.on_assertion`, until `patches` closes."""
    if MONITORING is None:
        _watch_creation(patches)
    else:
        _watch_raising(patches)


def _watch_raising(patches: Patches) -> None:
    classes = assertion_classes()

    def on_raise(_code: object, _offset: int, error: BaseException) -> None:
        if issubclass(type(error), classes) and (loop := current.loop) is not None and error.__traceback__:
            loop.world.on_assertion(loop, error, error.__traceback__)

    tool = next((number for number in _TOOL_IDS if MONITORING.get_tool(number) is None), None)
    if tool is None:
        users = ", ".join(map(MONITORING.get_tool, _TOOL_IDS))
        raise WrongUsage(
            f"FuzzAsyncio needs a tool id of sys.monitoring, but all are in use; turn off one of {users}"
        )
    MONITORING.use_tool_id(tool, "seatrial")
    patches.callback(MONITORING.free_tool_id, tool)
    MONITORING.register_callback(tool, MONITORING.events.RAISE, on_raise)
    patches.callback(MONITORING.register_callback, tool, MONITORING.events.RAISE, None)
    MONITORING.set_events(tool, MONITORING.events.RAISE)
    patches.callback(MONITORING.set_events, tool, MONITORING.events.NO_EVENTS)


def _watch_creation(patches: Patches) -> None:
    """Watch `AssertionError` itself through ``__init__``, and each subclass through ``__new__``.

    A subclass need not call the ``__init__`` of its base, and a dataclass does not.
    """
    built_in: Callable[..., None] = AssertionError.__init__
    watched = WeakSet[Any]()  # each boot may import new classes

    def initialize(error: AssertionError, /, *args: Any, **options: Any) -> None:
        _report(error)
        built_in(error, *args, **options)

    def watch(cls: Any) -> None:
        if not issubclass(cls, _OWN_ALLOCATION):
            with suppress(TypeError):  # a native class is immutable
                cls.__new__ = _Constructor(cls)
                watched.add(cls)

    def on_subclass(cls: Any, /, **options: Any) -> None:
        super(AssertionError, cls).__init_subclass__(**options)
        watch(cls)

    patches.callback(_restore_constructors, watched)
    patches.set(AssertionError, "__init__", initialize)
    look_up_initializer(patches, AssertionError)
    patches.set(AssertionError, "__init_subclass__", classmethod(on_subclass))
    for root in assertion_classes():
        for known in with_subclasses(root):
            watch(known)


class _StoredAssertions:
    """The assertion errors that exist before a run, such as the side effect of a mock.

    Finding them takes a pass over all objects, so that is repeated only after an import.
    """

    def __init__(self) -> None:
        self.errors: list[BaseException] = []
        self._module_count = 0

    def forget(self) -> None:
        """Drop the errors that were found, so that the next run searches for them again."""
        self.errors = []
        self._module_count = 0

    def clear_tracebacks(self, undo: Patches) -> None:
        """Remove the tracebacks of the stored errors until `undo` closes.

        An error that has a traceback afterwards must have been raised by this run.
        """
        if len(sys.modules) != self._module_count:
            self.errors = [*instances_of(assertion_classes(), gc.get_objects())]
            self._module_count = len(sys.modules)
        for error in self.errors:
            undo.callback(BaseException.with_traceback, error, error.__traceback__)
            undo.callback(object.__setattr__, error, "__context__", error.__context__)  # it may be frozen
            error.with_traceback(None)


stored_assertions = _StoredAssertions()
