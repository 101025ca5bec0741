"""Monitors that observe or separate the global variables during one run.

Only one program runs at a time, and the world reports each *switch* from one program to another. At a switch,
`Observer` looks for changed variables and attributes them to the program that has just run. `Separator` saves
that program's values and writes those of the next one, like a context switch between processes.
"""

from collections import Counter, defaultdict
from collections.abc import Callable, Collection
from types import ModuleType

from seatrial.aio.checking.checks import is_on_client
from seatrial.aio.definition import class_members
from seatrial.aio.execution.run import Monitor
from seatrial.aio.kernel.loop import HostLoop
from seatrial.aio.kernel.world import World
from seatrial.aio.plan import CLIENT
from seatrial.aio.restoring.cells import (
    PRIMITIVES,
    BoundedCache,
    Cell,
    Content,
    Copies,
    Variable,
    attributes,
    is_same,
    pairs,
    with_copies,
)
from seatrial.aio.sharing.transients import Changes, Transients

SCAN_SPACING = 20
"""The number of switches between two scans of all cells, per cell. This keeps the average cost constant."""


class Observer:
    """Records which global variables change during one run, and which programs change them.

    Cells that are known to change are compared at every switch. The others are compared only occasionally.

    Args:
        find_cells: Returns the cells to observe. It is called at the start of the run.
        suspected: The paths of the cells that earlier runs have changed.
        on_scan: Passed on to `Transients`.
        companion: Another monitor to start and stop with this one.

    Attributes:
        changed: Maps the path of each changed cell to the paths of its changed variables.
        writers: Maps each variable to the ids of the programs that were seen to change it, except the client.
        aliases: The changed objects that several hosts have as their app or as an attribute of it. Each item
            is an (attribute, path) pair, whose attribute is ``""`` for the app itself.
        schedule: The times at which programs ran.
        transient: Like `changed`, but from the frequent scans of the user's own variables by `Transients`.
    """

    def __init__(
        self,
        find_cells: Callable[[], list[Cell]],
        suspected: Collection[str],
        on_scan: Callable[[int], None] = lambda _count: None,
        companion: Monitor | None = None,
    ) -> None:
        self._companion = companion
        self._find_cells = find_cells
        self._on_scan = on_scan
        self._suspected = suspected
        self._cells: list[Cell] = []
        self._watched: dict[Cell, Content] = {}
        self._running: HostLoop | None = None
        self._countdown = 0
        self.changed = defaultdict[str, set[str]](set)
        self.writers = defaultdict[str, set[int]](set)
        self.aliases: set[tuple[str, str]] = set()
        self.schedule: list[float] = []
        self.transient: Changes = {}

    def start(self, world: World[HostLoop]) -> None:
        """Record the state of the variables before the hosts boot, and start observing."""
        self.schedule = []
        self._cells = self._find_cells()
        self._watched = {cell: cell.initial for cell in self._cells if cell.path in self._suspected}
        self._countdown = SCAN_SPACING * len(self._cells)
        world.on_switch.append(self._on_switch)
        self._transients = Transients(world, self._cells, self._on_scan)
        if self._companion:
            self._companion.start(world)

    def stop(self, world: World[HostLoop]) -> None:
        """Note the last changes, and release the objects of the run."""
        if self._companion:
            self._companion.stop(world)
        world.on_switch.remove(self._on_switch)
        self._transients.stop()
        self._on_switch(None)
        self.transient = self._transients.changed
        del self._transients
        self._scan()
        paths = {id(cell.owner): cell.path for cell in self._watched if cell.path in self.changed}
        holders = Counter[tuple[str, str]]()
        for loop in world.loops:
            app = loop.process.app
            for name, value in {**class_members(type(app)), **attributes(app), "": app}.items():
                # Registering a converter changes a parser's attributes, but none of its settings.
                if id(value) in paths and type(value).__module__ != "configparser":
                    holders[name, paths[id(value)]] += 1
        self.aliases = {alias for alias, hosts in holders.items() if hosts > 1}
        self._cells = []
        self._watched = {}

    def _on_switch(self, loop: HostLoop | None) -> None:
        if loop is not None:
            self.schedule.append(loop.world.now)
        previous = self._running
        if loop is previous:
            return
        self._running = loop
        self._transients.scan()
        for cell, content in self._watched.items():
            if variables := cell.changes_since(content):
                self._watched[cell] = cell.read()
                self.changed[cell.path].update(variables)
                if previous is not None and previous.machine.name != CLIENT:
                    for variable in variables:
                        self.writers[variable].add(id(previous))
        self._countdown -= 1
        if self._countdown < 0:
            self._scan()

    def _scan(self) -> None:
        self._countdown = SCAN_SPACING * len(self._cells)
        for cell in self._cells:
            if cell not in self._watched and (variables := cell.changes_since(cell.initial)):
                self._watched[cell] = cell.read()
                self.changed[cell.path].update(variables)


class PrimitiveObserver(Observer):
    """An `Observer` that also finds changes to asyncio's locks, events, queues and similar primitives.

    Attributes:
        primitives: The paths of the changed cells that are such a primitive or hold one.
    """

    primitives: Collection[str] = ()

    def stop(self, world: World[HostLoop]) -> None:
        super().stop(world)
        found = [f"{cell.path}." for cell in self._find_cells() if issubclass(type(cell.owner), PRIMITIVES)]
        self.primitives = [
            path
            for path, variables in self.changed.items()
            if any(primitive.startswith(f"{name}.") for primitive in found for name in variables)
        ]


class Separator:
    """Swaps the content of some cells at each switch, as if every program had a process of its own.

    Args:
        find_cells: Returns all cells. It is called at the start of the run.
        paths: The paths of the cells to separate.
        first_cells: The cells as they were found at the start of the test's first run.
    """

    def __init__(
        self, find_cells: Callable[[], list[Cell]], paths: Collection[str], first_cells: list[Cell]
    ) -> None:
        self._find_cells = find_cells
        self._paths = paths
        self._first_cells = first_cells
        self._cells: list[Cell] = []
        self._caches: dict[int, BoundedCache] = {}
        self._contents: dict[HostLoop | None, list[Content]] = {}
        self._owner: HostLoop | None = None

    def start(self, world: World[HostLoop]) -> None:
        """Record the state with which every program starts, and begin to swap at each switch."""
        cells = self._find_cells()
        self._caches = {
            id(cell.owner): cell
            for cell in (*cells, *self._first_cells)  # the latter lack the entries that runs have added
            if type(cell) is BoundedCache and cell.can_copy and cell.path in self._paths
        }
        self._select(cells)
        world.on_switch.append(self._switch)
        world.on_inspect = self._on_inspect

    def _select(self, cells: list[Cell]) -> None:
        """Choose the cells to swap: those at the given paths, and those that refer to a copied object."""
        copies = self._new_copies()
        for cell in cells:
            if cell.path in self._paths and type(cell) is not BoundedCache:
                self._cells.append(cell)
            elif not (copies and cell.initial):
                continue
            elif type(cell.owner) is ModuleType:
                names = (
                    name
                    for name, value in pairs(cell.initial)
                    if with_copies([value], copies)[0] is not value
                )
                self._cells += [Variable(cell.path, cell.owner, name) for name in names]
            elif not is_same(cell.initial, with_copies(cell.initial, copies)):
                self._cells.append(cell)

    def stop(self, world: World[HostLoop]) -> None:
        """Stop swapping, and restore the contents that the cells had at `start`."""
        world.on_switch.remove(self._switch)
        world.on_inspect = None
        self._switch(None)
        self._contents.clear()

    def _on_inspect(self, loop: HostLoop) -> None:
        if is_on_client():
            self._switch(loop)

    def _switch(self, loop: HostLoop | None) -> None:
        """Save the contents of the present program, and write those of `loop`. None selects the originals."""
        if loop is self._owner:
            return
        self._contents[self._owner] = [cell.read() for cell in self._cells]
        contents = self._contents.get(loop) or self._new_contents()
        for cell, present, content in zip(self._cells, self._contents[self._owner], contents, strict=True):
            if not is_same(present, content):
                cell.write(content)
        self._owner = loop

    def _new_contents(self) -> list[Content]:
        copies = self._new_copies()
        return [with_copies(cell.initial, copies) for cell in self._cells]

    def _new_copies(self) -> Copies:
        """Return the objects that a new program gets in place of the originals, by the ids of the originals.

        The entries of a bounded cache cannot be swapped, so each program gets a new cached function.
        """
        return {key: cell.copy() for key, cell in self._caches.items()}
