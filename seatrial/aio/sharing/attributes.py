"""Decide whether a test passes only because it hands one changing object to several hosts.

For example, ``boot`` may pass the dictionary ``self.data`` to every node, which then sees the writes of the
others without a message. The object may also be harmless, such as a cache, or a list in which the nodes
record events for a check.

As for a global variable, an experiment tells these apart: the plans are repeated with a copy for each host.
"""

import asyncio
import gc
from collections import Counter
from collections.abc import Callable, Collection
from copy import copy
from functools import partial
from inspect import getattr_static
from pathlib import Path
from types import CodeType, FrameType
from typing import Any

from seatrial.aio.definition import Definition, class_members
from seatrial.aio.execution.run import NOT_LINEARIZABLE, run_plan
from seatrial.aio.isolation.imports import imports
from seatrial.aio.kernel.loop import HostLoop
from seatrial.aio.kernel.world import World
from seatrial.aio.plan import CLIENT
from seatrial.aio.restoring.cells import (
    ATOMS,
    Cell,
    CellFinder,
    Namespace,
    changed_cells,
    package_of,
    program_modules,
    reset_cells,
    write_changed,
)
from seatrial.aio.restoring.records import is_within
from seatrial.aio.sharing.duplicator import Duplicator
from seatrial.aio.sharing.successes import PlanWithSuccesses, successes_of
from seatrial.core.errors import WrongUsage

PREFIX = "self."
"""In ``shared_globals``, this marks an attribute of the test."""


class SharedAttributes:
    """A monitor that finds the changing objects of a test that several hosts hold, and then judges them.

    `find_globals` returns the cells of the global variables, which are left to `SharedGlobals`.
    """

    def __init__(
        self, directory: Path, definition: Definition, find_globals: Callable[[], list[Cell]]
    ) -> None:
        self._run_plan = partial(run_plan, directory, definition)
        self._definition = definition
        self._find_globals = find_globals
        self._paths: set[str] = set()
        self._modules = program_modules(type(definition.test))
        self._lasting = self._find_cells(definition.test)  # as from fixtures, which runs do not restore

    def start(self, world: World[HostLoop]) -> None:
        """Record the state of the test's objects before the hosts boot."""
        self._test = world.test
        self._cells = self._find_cells(world.test)
        self._changed: set[Cell] = set()
        self._switches = 0
        world.on_switch.append(self._on_switch)

    def stop(self, world: World[HostLoop]) -> None:
        """Note the paths of the objects that have changed, and that several hosts hold."""
        world.on_switch.remove(self._on_switch)
        if changed := self._changed.union(changed_cells(self._cells)):
            hosts = (loop for loop in world.loops if loop.machine.name != CLIENT)
            holders = Counter(key for loop in hosts for key in _held_by(loop, world.test))
            self._paths.update(cell.path for cell in changed if holders[id(cell.owner)] > 1)
        del self._test, self._cells, self._changed

    def _on_switch(self, _loop: HostLoop) -> None:
        """At growing intervals, look for changes, and for objects that the run has added to the test."""
        self._switches += 1
        if self._switches.bit_count() == 1:
            self._changed.update(changed_cells(self._cells))
            roots = [Cell(cell.path, cell.read()) for cell in self._changed]
            self._cells += self._find_cells(self._test, self._cells, roots)

    def _find_cells(
        self, test: Any, known: Collection[Cell] = (), roots: Collection[Cell] = ()
    ) -> list[Cell]:
        """Return the cells that the attributes of a test and of its class lead to, apart from `known`."""
        is_listed = partial(is_within, variables=self._definition.shared_globals)
        members = [
            Cell(f"{PREFIX}{name}", [value])
            for name, value in (*class_members(type(test)).items(), *vars(test).items())
            if not name.startswith("__") and name not in self._definition.settings
        ]
        finder = CellFinder(self._modules, is_listed)
        skipped = [test, *self._modules, *finder.exempt_objects(self._modules).values()]
        skipped += [cell.owner for cell in (*known, *self._find_globals())]
        skipped += [cell.initial[0] for cell in members if is_listed(cell.path)]
        return finder.cells({*map(id, skipped)}, [*members, *roots])

    def judge(self, plans: list[PlanWithSuccesses]) -> None:
        """Raise WrongUsage if the plans pass only with a shared object, or warn if that is unclear."""
        contents = {cell: cell.read() for cell in self._lasting}
        try:
            for name in sorted({path.split(".")[1] for path in self._paths}):
                self._judge(f"{PREFIX}{name}", plans)
        finally:
            write_changed(contents)

    def _judge(self, attribute: str, plans: list[PlanWithSuccesses]) -> None:
        """Judge the objects behind one attribute.

        If the plans also go wrong when all hosts share one copy, the cause is that the test no longer sees
        the changes of the hosts. The attribute may then be a record, unless the history is not linearizable.
        """
        paths = [path for path in self._paths if is_within(path, [attribute])]
        if problem := self._problem(plans, paths, are_separate=True):
            message = (
                f"several hosts hold {attribute}, which changes, so they agree without a message. If each "
                f"has a copy, {problem}. Give each its own. If it is a record or fakes a service, "
                f"set shared_globals = {[attribute]!r}"
            )
            if problem == NOT_LINEARIZABLE or problem != self._problem(plans, paths, are_separate=False):
                raise WrongUsage(f"{self._definition.name}: {message}")
            self._definition.warn(message)

    def _problem(self, plans: list[PlanWithSuccesses], paths: list[str], *, are_separate: bool) -> str:
        """Repeat the plans with copies of the objects at `paths`, and return the first problem, if any."""
        missing = {name for _, successes in plans for name in successes}
        for plan, _ in plans:
            reset_cells(self._lasting)
            result = self._run_plan(
                plan, monitor=_HostCopies(self._find_cells, paths, are_separate=are_separate)
            )
            if result.failure:
                return result.failure.title
            missing -= successes_of(result).keys()
        return f"{min(missing)} never succeeds" if missing else ""


class _HostCopies(Duplicator):
    """Boots the hosts with a copy of the test, whose objects at `paths` are copied again for each host.

    Operations and checks keep the originals. A host keeps its copies after a crash, since they may fake its
    disk. Unless `are_separate` is true, all hosts get the same copies.
    """

    def __init__(
        self, find_cells: Callable[[Any], list[Cell]], paths: list[str], *, are_separate: bool
    ) -> None:
        super().__init__(
            lambda: find_cells(self._test),
            paths,
            [],
            start_copying=lambda: lambda: {id(self._test): self._view},
        )
        self._are_separate = are_separate
        self._first_loops: dict[object, HostLoop] = {}

    def start(self, world: World[HostLoop]) -> None:
        self._test = world.test
        self._view = copy(world.test)
        super().start(world)
        world.test.boot = self._view.boot

    def _select(self, cells: list[Cell]) -> None:
        classes = [Namespace("", cls, lambda *_: True) for cls in type(self._test).__mro__]
        super()._select([*cells, *classes])
        self._cells = [cell for cell in self._cells if id(cell.owner) not in self._copied]
        self._cells.append(Namespace("", self._view, self._may_differ))

    def _may_differ(self, _path: str, name: str, value: object) -> bool:
        """Return whether hosts have their own value of an attribute. They still share counters and flags."""
        return type(value) not in ATOMS or f"{PREFIX}{name}" in self._paths

    def _switch(self, loop: HostLoop | None) -> None:
        if loop is not None and loop.machine.name != CLIENT:
            loop = self._first_loops.setdefault(self._are_separate and loop.machine, loop)
        super()._switch(loop)


def _held_by(loop: HostLoop, test: object) -> set[int]:
    """Return the ids of the objects that a program's app and tasks refer to, directly or indirectly.

    A callback may refer to the whole test, but it holds only the attributes that some of that code uses.
    """
    held = {id(test)}
    pending = [loop.process.app, *(task.get_coro() for task in asyncio.all_tasks(loop))]
    while pending:
        value = pending.pop()
        if id(value) in held or not _may_belong_to_host(value):
            continue
        held.add(id(value))
        pending += gc.get_referents(value)
        if type(value) is CodeType:
            pending += [getattr_static(test, name, None) for name in value.co_names]
    return held


def _may_belong_to_host(value: Any) -> bool:
    """Return False for the objects that lead to everything else: shared code, the simulator and logs."""
    if type(value) is dict and "__spec__" in value:
        return package_of(value["__name__"]) in imports.private
    if issubclass(type(value), type):
        return package_of(value.__module__) in imports.private
    return type(value) is not FrameType and package_of(type(value).__module__) not in {"seatrial", "logging"}
