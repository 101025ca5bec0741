"""Start the compiled engine, locally or on a cluster.

This module imports NumPy and the kernels, so `engines` loads it only when a search needs it.
"""

import os
import sys
from collections.abc import Callable, Sequence
from contextlib import suppress
from functools import partial
from logging import getLogger
from pathlib import Path
from subprocess import DEVNULL, Popen
from typing import TYPE_CHECKING

from attrs import evolve, frozen

from seatrial.checker.search.budget import memory_limit
from seatrial.checker.search.checkpoint import Checkpoint
from seatrial.checker.search.compiled.graph import explore_graph
from seatrial.checker.search.compiled.kernels import can_share_cache, is_cached
from seatrial.checker.search.compiled.search import Exploration, search
from seatrial.checker.search.compiled.store.disk import UNLIMITED_MEMORY, DiskStore
from seatrial.checker.search.compiled.symmetry import SLOW_RENAMINGS, group_size
from seatrial.checker.search.distributed.coordinator import Coordinator
from seatrial.checker.search.distributed.node import Problem
from seatrial.checker.search.distributed.transport import Transport
from seatrial.checker.search.verdict import Limits, ProgressCallback, Result
from seatrial.core.property import Property
from seatrial.core.system import System
from seatrial.support.cache import cache
from seatrial.support.clock import clock
from seatrial.support.platform import usable_memory

if TYPE_CHECKING:
    from seatrial.checker.search.graph import Graph


@frozen
class CompiledBackend:
    """The compiled engine, configured by the fields of an `Engine`."""

    workers: int
    symmetric: bool
    checkpoint: Checkpoint | None
    cluster: str | None
    build_model: Callable[[], tuple[System, Sequence[Property]]] | None

    def search(
        self,
        system: System,
        properties: Sequence[Property],
        limits: Limits,
        on_progress: ProgressCallback,
        until: str | None,
    ) -> Result:
        """Run `Engine.search` with the compiled engine, on this machine or on the `cluster`."""
        if self.symmetric and group_size(system) > SLOW_RENAMINGS:
            getLogger("seatrial").warning(
                "--symmetry applies %s permutations to every value here: above %s, it saves memory but "
                "rarely time",
                f"{group_size(system):,}",
                SLOW_RENAMINGS,
            )
        precompile(system, properties)
        store, limits = self._open_store(limits)
        if self.cluster is not None:
            problem = Problem(system, properties, self.symmetric)
            machines = self._connect(self.cluster, problem)
            return Coordinator(problem, limits, on_progress, machines, until=until, store=store).run()
        return search(
            system,
            properties,
            limits,
            on_progress,
            until,
            symmetric=self.symmetric,
            workers=self.workers,
            store=store,
        )

    def explore(
        self, system: System, properties: Sequence[Property], limits: Limits, on_progress: ProgressCallback
    ) -> "tuple[Result, Graph | None]":
        """Run `Engine.explore` with the compiled engine. Return the result, and the graph if it is HOLDS."""
        precompile(system, properties)
        store, limits = self._open_store(limits)
        exploration = Exploration(
            system,
            properties,
            limits,
            on_progress,
            until=None,
            symmetric=False,
            workers=self.workers,
            store=store,
        )
        return explore_graph(exploration)

    def _connect(self, address: str, problem: Problem) -> Transport:
        from seatrial.checker.search.distributed.ray_transport import RayTransport  # noqa: PLC0415  # rarely needed

        assert self.build_model is not None, "a distributed search needs build_model"
        kinds = tuple((prop.name, prop.kind) for prop in problem.properties)
        return RayTransport(
            address, partial(problem.rebuild, self.build_model, kinds, symmetric=problem.symmetric)
        )

    def _open_store(self, limits: Limits) -> tuple[DiskStore | None, Limits]:
        """Return the checkpoint's disk store, or None without a checkpoint, and the limits for the search.

        A local search with a store spills to disk at the memory limit instead of stopping, so that limit is
        removed.
        """
        if self.checkpoint is None:
            return None, limits
        if self.cluster is not None:
            return DiskStore(self.checkpoint, UNLIMITED_MEMORY), limits
        # The store must spill well before the limit at which the search would stop.
        memory = min(memory_limit(limits.memory), usable_memory() * 3 // 4)
        return DiskStore(self.checkpoint, memory), evolve(limits, memory=None)


def precompile(system: System, properties: Sequence[Property]) -> None:
    """Compile the kernels unless they are cached, so that compilation does not count as search time."""
    if is_cached("expand"):
        return
    # The expand kernel takes as long to compile as all the others, which a subprocess compiles meanwhile.
    # It is short-lived, so it collects no garbage, even at exit.
    script = (
        "import gc; gc.disable(); "
        "from seatrial.checker.search.compiled.expansion import compile_others; compile_others(); gc.freeze()"
    )
    # In the user's directory, a file such as queue.py would shadow the standard library.
    directory = Path(__file__).parents[3]
    environment = os.environ | {"SEATRIAL_CACHE_DIR": str(cache()), "SEATRIAL_KERNELS": "native"}
    child = None
    if can_share_cache():
        with suppress(OSError):  # then this process compiles them all
            child = Popen([sys.executable, "-c", script], cwd=directory, env=environment, stderr=DEVNULL)  # noqa: S603
    try:
        is_interrupted = search(system, properties, Limits(depth=1)).interrupted
    finally:
        if child is not None:
            with clock.paused():
                child.wait()
    if is_interrupted:
        raise KeyboardInterrupt
