"""Notice the globals that a check after recovery changes only for a moment, such as a table of waiters."""

from asyncio import Handle
from collections.abc import Iterator
from contextlib import contextmanager
from contextvars import Context
from enum import Enum
from types import ModuleType
from typing import Any

from seatrial.aio.isolation.patches import Patches
from seatrial.aio.kernel.loop import HostLoop
from seatrial.aio.plan import CLIENT
from seatrial.aio.restoring.cells import Cell, attributes
from seatrial.aio.restoring.records import is_in_library

COMPARISONS_PER_CHECK = 100_000
"""Limits the cells that are compared during one check, and the items that are compared for one cell."""


class Transients:
    """Compares the user's cells before each step of the client, and when it turns to another app or part.

    Attributes:
        changed: The paths of the cells that have differed, with those of their variables.
    """

    def __init__(self) -> None:
        self.changed: dict[str, set[str]] = {}
        self._cells: list[Cell] = []
        self._scans = 0
        self._last_app = 0

    @contextmanager
    def watching(self, cells: list[Cell], client: HostLoop) -> Iterator[None]:
        """Watch one check."""
        self._cells = [cell for cell in cells if not is_in_library(cell.path)]
        self._scans = 0
        owners = {id(cell.owner) for cell in self._cells}
        apps = [loop.process.app for loop in client.world.loops]
        call_soon = client.call_soon

        def scan_first(callback: Any, *args: Any, context: Context | None = None) -> Handle:
            call_soon(self._scan)
            return call_soon(callback, *args, context=context)

        with Patches() as patches:
            patches.set(client, "call_soon", scan_first)
            patches.set(client.world, "on_inspect", lambda loop: self._on_read(client, loop))
            for cls in {type(part) for app in apps for part in (app, *attributes(app).values())}:
                if id(cls) in owners and not issubclass(cls, Enum | type):
                    self._intercept(patches, cls, client)
            for app in apps:
                if type(app) is ModuleType and id(app) in owners:
                    self._intercept_module(patches, app, client)
            yield
        self._cells = []

    def _intercept(self, patches: Patches, cls: Any, client: HostLoop) -> None:
        original = cls.__getattribute__

        def read(app: object, name: str) -> object:
            self._on_read(client, app)
            return original(app, name)

        patches.set(cls, "__getattribute__", read)

    def _intercept_module(self, patches: Patches, module: ModuleType, client: HostLoop) -> None:
        """Hosts may have one module as their app, so any read may be meant for another host."""
        scan = self._scan

        class Watched(ModuleType):
            def __getattribute__(self, name: str) -> object:
                if client.world.running == CLIENT and not name.startswith("__"):
                    scan()
                return super().__getattribute__(name)

        module.__class__ = Watched
        patches.callback(setattr, module, "__class__", ModuleType)

    def _on_read(self, client: HostLoop, app: object) -> None:
        if client.world.running == CLIENT and id(app) != self._last_app:
            self._last_app = id(app)
            self._scan()

    def _scan(self) -> None:
        self._scans += 1
        if self._scans * len(self._cells) > COMPARISONS_PER_CHECK:
            return
        for cell in self._cells:
            if self._scans * len(cell.initial) > COMPARISONS_PER_CHECK:
                continue
            if variables := cell.changes_since(cell.initial):
                self.changed.setdefault(cell.path, set()).update(variables)
