"""Give each host real copies of global objects, so that a check can see those of several hosts at once.

A `Separator` keeps one object, and swaps its content whenever another program runs. That is enough for the
programs, which run one at a time, but not for a check. In ``assert a.app.data == b.app.data``, both sides
would still be the same dictionary, so the assertion could never fail.

A `Duplicator` therefore does two more things:

- It gives each program its own copy of the object, and of the objects that refer to it (see `holders`).
- It remembers from which host a check has taken each instance of a user's class, and intercepts it. When the
  check uses a property, a method or a class attribute, that host's globals are swapped in first.

In the example, the two sides are now different dictionaries. The invariant is that a check sees the globals
of the host from which it took an object. An object that several hosts hold belongs to none of them, and
reading it swaps nothing.
"""

import sys
from asyncio import Handle
from collections.abc import Callable, Collection
from configparser import SectionProxy
from contextvars import Context, ContextVar
from copy import copy
from enum import Enum
from functools import partial
from inspect import getattr_static
from types import FunctionType, MethodType, ModuleType
from typing import Any

from seatrial.aio.checking.checks import is_client_check
from seatrial.aio.isolation.patches import Patches
from seatrial.aio.kernel.loop import HostLoop, current
from seatrial.aio.kernel.world import World
from seatrial.aio.restoring.cells import Cell, Content, Copies, Namespace, attributes, package_of, with_copies
from seatrial.aio.restoring.records import is_in_library, is_within
from seatrial.aio.sharing.holders import Holders, Scope, add_clone
from seatrial.aio.sharing.host_method import HostMethod
from seatrial.aio.sharing.monitors import Separator
from seatrial.aio.sharing.readings import Readings

_OPERATORS = (
    "__call__",
    "__contains__",
    "__getitem__",
    "__iter__",
    "__len__",
    "__enter__",
    "__exit__",
    "__aenter__",
    "__aexit__",
)

CALLED_HOST = ContextVar[HostLoop | None]("the host whose method a check has called", default=None)

Copier = Callable[[], Copies]
"""A function that makes new copies of some objects, and returns them by the ids of the originals."""


class _Defaults(Cell):
    """The default arguments of a function."""

    def read(self) -> Content:
        return [*self.owner.__defaults__]

    def write(self, content: Content) -> None:
        self.owner.__defaults__ = tuple(content)


def _is_standard(value: object) -> bool:
    return package_of(type(value).__module__) in sys.stdlib_module_names


def _stand_in(module: ModuleType, read: Callable[[str], object]) -> ModuleType:
    """Return a proxy for a module that reads attributes with `read`, and writes them to the module.

    Several hosts may have the same module as their app. A proxy for each host tells them apart.
    """

    class StandIn(ModuleType):
        def __getattribute__(self, name: str) -> object:
            return read(name)

        def __setattr__(self, name: str, value: object) -> None:
            setattr(module, name, value)

    return StandIn(module.__name__)


class Duplicator(Separator):
    """Gives each program its own objects, and shows a check the variables of the app that it reads.

    A check may first collect the apps of all hosts, or parts of them, and read their attributes later.

    Args:
        find_cells: As for `Separator`.
        paths: As for `Separator`.
        first_cells: As for `Separator`.
        readings: If given, it collects the values that checks read from the apps.
        start_copying: If given, it is called at the start of the run. It returns a `Copier` for the objects
            that have no cells, such as databases.
        instances: If given, instances of the user's classes are also copied if they are callable or merely
            hold a separated variable. Their ids are added to this set.
        scope: Selects the other holders of the variables that are copied.
    """

    def __init__(
        self,
        find_cells: Callable[[], list[Cell]],
        paths: Collection[str],
        first_cells: list[Cell],
        readings: Readings | None = None,
        start_copying: Callable[[], Copier] | None = None,
        *,
        instances: set[int] | None = None,
        scope: Scope = Scope.CONTAINERS,
    ) -> None:
        super().__init__(find_cells, paths, first_cells)
        self._instances = instances
        self._scope = scope
        self._readings = readings
        self._start_copying = start_copying
        self._duplicates: dict[int, object] = {}

    def start(self, world: World[HostLoop]) -> None:
        self._taken: dict[int, tuple[object, HostLoop | None]] = {}
        self._is_busy = False
        self._is_active = True
        self._callers: set[object] = set()
        self._cleanup = Patches()
        self._copy_opaque = self._start_copying() if self._start_copying else None
        super().start(world)
        self._follow_subtasks()

    def _follow_subtasks(self) -> None:
        """Make tasks, callbacks and executor jobs inherit the host of the method that starts them.

        When a check calls a host's method, such work is scheduled on the check's event loop. It would
        otherwise run with the variables of that loop's program.
        """
        initialize = Handle.__init__
        run_in_executor = HostLoop.run_in_executor

        def bound(loop: object, host: HostLoop | None, function: Any) -> Any:
            is_inherited = host is not None and loop in self._callers
            return partial(self._as_host, host, function) if is_inherited else function

        def queue(
            handle: Handle, callback: Any, args: Any, loop: Any, context: Context | None = None
        ) -> None:
            host = CALLED_HOST.get() if context is None else context.get(CALLED_HOST)
            initialize(handle, bound(loop, host, callback), args, loop, context)

        def submit(loop: HostLoop, executor: Any, func: Any, *args: object) -> object:
            return run_in_executor(loop, executor, bound(loop, CALLED_HOST.get(), func), *args)

        self._cleanup.set(Handle, "__init__", queue)
        self._cleanup.set(HostLoop, "run_in_executor", submit)

    def stop(self, world: World[HostLoop]) -> None:
        self._is_active = False
        with self._cleanup:
            super().stop(world)

    def _select(self, cells: list[Cell]) -> None:
        self._originals = [
            cell
            for cell in cells
            if any(is_within(path, [cell.path]) for path in self._paths)
            and (not callable(cell.owner) or self._copies_instance(cell.owner))
        ]
        self._of_user = {id(cell.owner) for cell in cells if not is_in_library(cell.path)}
        functions = {item for cell in cells for item in cell.initial if type(item) is FunctionType}
        self._holders = Holders(self._in_scope(cells), self._copies_holder)
        self._copied: dict[int, object] = {}
        super()._select([*cells, *(_Defaults("", item) for item in functions if item.__defaults__)])

    def _in_scope(self, cells: list[Cell]) -> list[Cell]:
        if self._scope is Scope.SECTIONS:
            return [cell for cell in cells if type(cell.owner) is SectionProxy]
        return [] if self._scope is Scope.NONE else cells

    def _copies_holder(self, owner: object) -> bool:
        if self._scope is Scope.CONTAINERS:
            return _is_standard(owner) or self._copies_instance(owner)
        return type(owner) is SectionProxy

    def _copies_instance(self, owner: object) -> bool:
        """Return whether an instance of a user's class is to be copied, and record its id if so.

        An object of a library may be a fake service, so it stays shared.
        """
        if self._instances is None or _is_standard(owner) or is_in_library(str(type(owner).__module__)):
            return False
        self._instances.add(id(owner))
        return True

    def _new_copies(self) -> Copies:
        copies = super()._new_copies()
        for cell in self._originals:
            add_clone(cell.owner, copies)  # if it cannot be copied, only its content is swapped
        if self._copy_opaque is not None:
            copies |= self._copy_opaque()
        cells = [*self._originals, *self._holders.add_copies(copies)]
        cells.sort(key=lambda cell: not isinstance(cell, Namespace))  # a key's hash may use its attributes
        for cell in cells:
            duplicate = copy(cell)
            duplicate.owner = copies.get(id(cell.owner), cell.owner)
            if duplicate.owner is not cell.owner:
                duplicate.write(with_copies(cell.initial, copies))
                self._copied[id(cell.owner)] = cell.owner
            if cell.path in self._paths:
                self._duplicates[id(duplicate.owner)] = duplicate.owner
        return copies

    def _on_inspect(self, loop: HostLoop) -> None:
        """Start tracking the app of a host, because ``host.app`` is being read.

        Several hosts may have the same module as their app, so a module is replaced with a proxy.
        """
        super()._on_inspect(loop)
        app = loop.process.app
        if type(app) is ModuleType and id(app) in self._of_user:
            loop.process.app = _stand_in(app, partial(self._read, getattr, loop, app))
        self._follow(app, loop)

    def _follow(self, value: Any, loop: HostLoop) -> None:
        """Record that a value came from the host of `loop`, and intercept later reads of its attributes.

        Only instances of the user's classes are tracked, including those directly in a list, tuple or dict.
        """
        cls: Any = type(value)
        if cls in (list, tuple, dict):
            for item in value.values() if cls is dict else value:
                if id(type(item)) in self._of_user:
                    self._follow(item, loop)
        if id(cls) in self._of_user and not issubclass(cls, Enum):
            self._taken[id(value)] = value, self._host_of(value, loop)
            self._intercept(cls)

    def _host_of(self, value: object, loop: HostLoop) -> HostLoop | None:
        """Return the host that owns a value which was read from `loop`, or None if no single host does.

        An app belongs to its host. A global object, or one that was read from several hosts, belongs to none.
        """
        _, earlier = self._taken.get(id(value), (None, loop))
        for host in (loop, earlier):
            if host is not None and value is host.process.app:
                return host
        return loop if earlier is loop and id(value) not in self._of_user else None

    def _intercept(self, cls: Any) -> None:
        """Patch a class so that attribute reads and operators of its instances go through `_read`."""
        original = cls.__getattribute__

        def read(owner: object, name: str) -> object:
            _, host = self._taken.get(id(owner), (None, None))
            return self._read(original, host, owner, name)

        if "__getattribute__" in vars(cls):
            return
        self._cleanup.set(cls, "__getattribute__", read)
        for name in _OPERATORS:
            if type(method := getattr_static(cls, name, None)) is FunctionType:
                self._cleanup.set(cls, name, self._operator(name, method))

    def _operator(self, name: str, method: Callable[..., object]) -> Callable[..., object]:
        """Wrap a special method, such as ``__getitem__``, so that it runs with the variables of its host.

        This needs its own patch, because Python looks up special methods without ``__getattribute__``.
        """

        def apply(owner: object, /, *args: object, **kwargs: object) -> object:
            _, host = self._taken.get(id(owner), (None, None))
            bound: Any = self._read(lambda *_: MethodType(method, owner), host, owner, name)
            return bound(*args, **kwargs)

        return apply

    def _read(
        self, get: Callable[[Any, str], object], host: HostLoop | None, owner: object, name: str
    ) -> object:
        """Read an attribute of `owner` as `host` would see it. A method is returned as a `HostMethod`."""
        is_own = host is current.loop and host is self._owner
        if host is None or current.loop is None or self._is_busy or is_own:
            return get(owner, name)
        if type(owner) is not ModuleType and name in attributes(owner):
            value = get(owner, name)
        else:
            if is_client_check() and CALLED_HOST.get() is None:
                self._switch(host)  # the content of an object that cannot be copied must stay
            value = self._as_host(host, get, owner, name)
        if type(value) in {MethodType, FunctionType} and callable(value):
            return HostMethod(value, partial(self._as_host, host), partial(self._note, host, name))
        return self._note(host, name, (), value)

    def _as_host(self, host: HostLoop | None, function: Callable[..., object], *args: object) -> object:
        """Call a function with the variables of `host` swapped in, and then swap the previous ones back."""
        if not self._is_active:  # a test may keep a method beyond the run
            return function(*args)
        self._callers.add(current.loop)
        previous = self._owner
        token = CALLED_HOST.set(host)
        self._switch(host)
        try:
            return function(*args)
        finally:
            CALLED_HOST.reset(token)
            self._switch(previous)

    def _note(self, host: HostLoop, name: str, arguments: object, value: object) -> object:
        """Track a value that a check got from `host`, add it to the readings, and return it."""
        if not self._is_active:
            return value
        self._follow(value, host)
        if self._readings is None:
            return value
        self._readings.has_variable |= id(value) in self._duplicates
        if id(value) not in self._taken or isinstance(value, Collection):  # else its parts are noted
            self._is_busy = True
            # This calls repr(value). The flag keeps the attribute reads of that call from being recorded too.
            self._readings.add(host, (name, arguments), value)
            self._is_busy = False
        return value

    def _switch(self, loop: HostLoop | None) -> None:
        if self._owner is not None and id(self._owner.process.app) not in self._taken:
            self._follow(self._owner.process.app, self._owner)  # the test may keep its own list of apps
        self._is_busy = True
        super()._switch(loop)
        self._is_busy = False
