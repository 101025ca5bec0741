"""Let a check see the global variables of several hosts at once.

A `Separator` swaps the content of one object, so a check that holds it twice compares it with itself.
"""

from contextlib import ExitStack, suppress
from copy import copy
from types import FunctionType
from typing import Any

from seatrial.aio.kernel.loop import HostLoop
from seatrial.aio.kernel.world import World
from seatrial.aio.restoring.cells import Cell, Content, with_copies
from seatrial.aio.sharing.monitors import Separator


class _Defaults(Cell):
    """The default arguments of a function."""

    def read(self) -> Content:
        return [*self.owner.__defaults__]

    def write(self, content: Content) -> None:
        self.owner.__defaults__ = tuple(content)


class Duplicator(Separator):
    """Gives each program its own collections, and shows a check the variables of the app that it reads."""

    def start(self, world: World[HostLoop]) -> None:
        self._apps: dict[int, HostLoop] = {}
        self._classes: set[type] = set()
        self._cleanup = ExitStack()
        super().start(world)

    def stop(self, world: World[HostLoop]) -> None:
        self._cleanup.close()
        super().stop(world)

    def _select(self, cells: list[Cell]) -> None:
        self._collections = [
            cell
            for cell in cells
            if type(cell) is Cell and cell.path in self._paths
            if type(cell.owner).__module__ in {"builtins", "collections"}
        ]
        functions = {item for cell in cells for item in cell.initial if type(item) is FunctionType}
        super()._select([*cells, *(_Defaults("", item) for item in functions if item.__defaults__)])

    def _new_copies(self) -> dict[int, Any]:
        copies = super()._new_copies() | {id(cell.owner): copy(cell.owner) for cell in self._collections}
        for cell in self._collections:
            Cell(cell.path, copies[id(cell.owner)]).write(with_copies(cell.initial, copies))
        return copies

    def _on_inspect(self, loop: HostLoop) -> None:
        super()._on_inspect(loop)
        app = loop.process.app
        self._apps[id(app)] = loop
        if type(app) not in self._classes:
            self._classes.add(type(app))
            self._follow_reads(type(app))

    def _follow_reads(self, cls: Any) -> None:
        """A check may take the apps of all hosts first, and read their attributes later."""
        original = cls.__getattribute__
        inspect = super()._on_inspect

        def read(app: object, name: str) -> object:
            loop = self._apps.get(id(app))
            if loop is not None and loop.process.app is app:
                inspect(loop)
            return original(app, name)

        if "__getattribute__" not in vars(cls):
            with suppress(TypeError, AttributeError):  # the class is immutable
                cls.__getattribute__ = read
                self._cleanup.callback(delattr, cls, "__getattribute__")


class DuplicatorControl(Duplicator):
    """Lets all programs share one set of copies, to show whether copying alone makes a run fail.

    It does if the program also reaches an original in a way that is not replaced, as through a bound method.
    """

    _first: HostLoop | None = None

    def _switch(self, loop: HostLoop | None) -> None:
        self._first = self._first or loop
        super()._switch(None if loop is None else self._first)
