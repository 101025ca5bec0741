"""Detect the globals that change only briefly, such as a mailbox or a table of waiters.

A check can put a message in a global mailbox through one app, and take it out through another, before any
other program runs. A comparison at the next switch would see no change. `Transients` therefore also compares
the user's variables in between, until a budget is used up.
"""

from asyncio import Handle
from collections import Counter, defaultdict
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from contextvars import Context
from enum import Enum
from types import ModuleType
from typing import Any

from seatrial.aio.checking.tolerance import IN_CHECK
from seatrial.aio.isolation.patches import Patches
from seatrial.aio.kernel.loop import HostLoop, current
from seatrial.aio.kernel.world import World
from seatrial.aio.restoring.cells import Cell, attributes
from seatrial.aio.restoring.records import is_in_library

COMPARISONS = 100_000
"""The budget for scans: it limits both scans times cells, and scans times the items of one cell.

The number of scans starts again at zero for each check after recovery.
"""

COMPARISONS_OF_EMPTY = 1_000_000
"""The limit for empty collections, which are cheap to compare."""

LARGE_TABLE = 10
"""A variable with more cells than this counts as a table, whose cells get a separate budget."""

Changes = dict[str, set[str]]
"""Maps the path of each changed cell to the paths of its changed variables."""


class Transients:
    """Compares the user's cells at each step of a check, and when code turns to the app of another host.

    `on_scan` is called with the number of each scan.

    Attributes:
        changed: Maps the path of each cell that differed in a scan to the paths of its changed variables.
    """

    def __init__(self, world: World[HostLoop], cells: list[Cell], on_scan: Callable[[int], None]) -> None:
        self.changed: Changes = {}
        own = [cell for cell in cells if not is_in_library(cell.path)]
        # The items of a table have one path. They get limits of their own, so that they use up no others.
        sizes = Counter(cell.path for cell in own)
        self._groups = defaultdict[tuple[int, bool], list[Cell]](list)
        for cell in own:
            limit = COMPARISONS_OF_EMPTY if type(cell) is Cell and not cell.initial else COMPARISONS
            self._groups[limit, sizes[cell.path] > LARGE_TABLE].append(cell)
        self._interceptable = {id(cell.owner) for cell in own}
        self._world = world
        self._on_scan = on_scan
        self._scans = 0
        self._last_app = 0
        self._readers: set[str] = set()
        self._patches = Patches()
        self._patches.set(world, "on_inspect", self._on_inspect)
        self._patches.set(world, "around_check", self._watching_check)

    def stop(self) -> None:
        """Remove all hooks."""
        self._patches.close()

    def scan(self) -> None:
        """Note the cells that differ from their state before the run."""
        self._scans += 1
        self._on_scan(self._scans)
        for (limit, _), cells in self._groups.items():
            if self._scans * len(cells) > limit:
                continue
            for cell in cells:
                is_affordable = self._scans * len(cell.initial) <= limit
                if is_affordable and (variables := cell.changes_since(cell.initial)):
                    self.changed.setdefault(cell.path, set()).update(variables)

    @contextmanager
    def _watching_check(self, loop: HostLoop) -> Iterator[None]:
        self._scans = 0
        self._readers = {loop.machine.name}
        call_soon = loop.call_soon

        def scan_first(callback: Any, *args: Any, context: Context | None = None) -> Handle:
            call_soon(self.scan)
            return call_soon(callback, *args, context=context)

        for host in self._world.loops:
            self._intercept(host.process.app)
        with Patches() as patches:
            patches.set(loop, "call_soon", scan_first)
            yield

    def _on_inspect(self, loop: HostLoop) -> None:
        if loop is not current.loop and not IN_CHECK.get():
            self._readers.add(self._world.running)
            self._intercept(loop.process.app)
        self._on_read(loop)

    def _on_read(self, app: object) -> None:
        if self._world.running in self._readers and id(app) != self._last_app:
            self._last_app = id(app)
            self.scan()

    def _intercept(self, app: object) -> None:
        if type(app) is ModuleType and id(app) in self._interceptable:
            self._intercept_module(app)
        for cls in map(type, (app, *attributes(app).values())):
            if id(cls) in self._interceptable and not issubclass(cls, Enum | type):
                self._interceptable.remove(id(cls))
                self._intercept_class(cls)

    def _intercept_class(self, cls: Any) -> None:
        original = cls.__getattribute__

        def read(app: object, name: str) -> object:
            self._on_read(app)
            return original(app, name)

        self._patches.set(cls, "__getattribute__", read)

    def _intercept_module(self, module: ModuleType) -> None:
        """Scan whenever a check or another reader of apps reads an attribute of a module that is an app.

        Several hosts may have the same module as their app, so any read may be meant for another host.
        """

        def read(app: ModuleType, name: str) -> object:
            if self._world.running in self._readers and not name.startswith("__"):
                self.scan()
            return ModuleType.__getattribute__(app, name)

        module.__class__ = type("module", (ModuleType,), {"__getattribute__": read})
        self._patches.callback(setattr, module, "__class__", ModuleType)
