"""The engines by name: one signature, one answer."""

import os
import sys
from collections.abc import Callable, Sequence
from contextlib import suppress
from functools import partial
from logging import getLogger
from pathlib import Path
from typing import TYPE_CHECKING

from attrs import evolve, frozen

from seatrial.checker.search import reference
from seatrial.checker.search.budget import clock, memory_limit
from seatrial.checker.search.folder import Folder
from seatrial.checker.search.verdict import Limits, Result, Tell, untold
from seatrial.core.cache import cache
from seatrial.core.errors import WrongUsage
from seatrial.core.platform import usable_memory
from seatrial.core.property import Property
from seatrial.core.system import System

if TYPE_CHECKING:  # to load it takes longer than all the rest
    from seatrial.checker.search.cluster.machines import Machines
    from seatrial.checker.search.cluster.node import Problem
    from seatrial.checker.search.compiled.store.memory import Store
    from seatrial.checker.search.liveness.graph import Graph

COMPILED, REFERENCE = NAMES = ("compiled", "reference")

LOG = getLogger("seatrial")
"""Has what takes long, and has nothing to do with the search; the command line prints it."""


@frozen
class Engine:
    """Which engine searches, and how: `workers` threads, and whether renamed states count as one.

    What has a quotient is for the reference search, whatever engine was asked for. In a `folder` the compiled
    search keeps how far it is, and what takes much memory. It is shared out to the `cluster` at this address,
    whose machines build `anew` what is searched: they have their own copy of the model.
    """

    name: str = COMPILED
    workers: int = 1
    symmetric: bool = False
    folder: Folder | None = None
    cluster: str | None = None
    anew: Callable[[], tuple[System, Sequence[Property]]] | None = None

    def __attrs_post_init__(self) -> None:
        if self.name == REFERENCE and (self.workers != 1 or self.symmetric):
            raise WrongUsage("invalid --engine: reference (expected compiled with --workers or --symmetry)")
        if self.cluster is not None and self.workers != 1:
            raise WrongUsage(
                f"invalid --workers: {self.workers} (expected none: a cluster uses its free cores)"
            )

    def search(
        self,
        system: System,
        properties: Sequence[Property],
        limits: Limits = Limits(),
        tell: Tell = untold,
        *,
        until: str | None = None,
    ) -> Result:
        """Explore every reachable state, or as many as the limits allow, as the reference search does."""
        if self.name == REFERENCE or system.quotient is not None:
            self._refuse_folder()
            return reference.search(system, properties, limits, tell, until)
        # Loading the kernels takes longer than all the rest: only where they are used.
        from seatrial.checker.search.compiled.search import search  # noqa: PLC0415
        from seatrial.checker.search.compiled.symmetry import MANY, how_many  # noqa: PLC0415

        if self.symmetric and how_many(system) > MANY:
            LOG.warning(
                "--symmetry has %s renamings here, and each value is renamed by each: that saves memory, but "
                "above %s rarely time",
                f"{how_many(system):,}",
                MANY,
            )
        warm(system, properties)
        store, limits = self._store(limits)
        if self.cluster is not None:
            from seatrial.checker.search.cluster import head, node  # noqa: PLC0415  # only where it is used

            problem = node.Problem(system, properties, self.symmetric)
            return head.Head(problem, limits, tell, self._machines(problem), until=until, store=store).run()
        return search(
            system,
            properties,
            limits,
            tell,
            until,
            symmetric=self.symmetric,
            workers=self.workers,
            store=store,
        )

    def explore(
        self,
        system: System,
        properties: Sequence[Property],
        limits: Limits = Limits(),
        tell: Tell = untold,
    ) -> "tuple[Result, Graph | None]":
        """Search as `search` does; return the graph, too, if everything was visited and holds."""
        if self.symmetric:
            raise WrongUsage(
                "invalid --symmetry: no liveness property can be settled with it, as it loses who owes what "
                "(expected none, or a --property that must always hold)"
            )
        if self.cluster is not None:
            raise WrongUsage(
                "invalid --cluster: liveness properties are settled in one memory (expected none, or a "
                "--property that must always hold)"
            )
        if self.name == REFERENCE or system.quotient is not None:
            from seatrial.checker.search.liveness.graph import explore, with_graph  # noqa: PLC0415  # only where it is used

            self._refuse_folder()
            result = reference.search(system, properties, limits, tell)
            return with_graph(result, limits, partial(explore, system))
        from seatrial.checker.search.compiled.graph import explored  # noqa: PLC0415

        warm(system, properties)
        store, limits = self._store(limits)
        return explored(system, properties, limits, tell, workers=self.workers, store=store)

    def _machines(self, problem: "Problem") -> "Machines":
        """Return the machines of the cluster, on which a problem is to be searched."""
        try:
            from seatrial.checker.search.cluster.on_ray import OnRay  # noqa: PLC0415  # an extra
        except ModuleNotFoundError as error:
            raise WrongUsage(
                f"invalid --cluster: {error.name} is not installed (expected it, as from: pip install "
                "'seatrial[cluster]')"
            ) from error
        assert self.cluster is not None
        assert self.anew is not None, "it comes with the cluster"
        kinds = tuple((one.name, one.kind) for one in problem.properties)
        return OnRay(self.cluster, partial(problem.again, self.anew, kinds, symmetric=problem.symmetric))

    def _refuse_folder(self) -> None:
        option = "--cluster" if self.cluster is not None else "--checkpoint"
        if self.folder is not None or self.cluster is not None:
            raise WrongUsage(
                f"invalid {option}: the reference engine searches this, in one memory (expected none)"
            )

    def _store(self, limits: Limits) -> "tuple[Store | None, Limits]":
        """Return the store in the folder, if there is one: a limit of memory is how much that may use."""
        if self.folder is None:
            return None, limits
        # Only where it is used.
        from seatrial.checker.search.compiled.store.disk import ALL, Disk  # noqa: PLC0415

        if self.cluster is not None:
            return Disk(self.folder, ALL), limits
        # The store must spill well before the limit at which the search would stop.
        memory = min(memory_limit(limits.memory), usable_memory() * 3 // 4)
        return Disk(self.folder, memory), evolve(limits, memory=None)


def warm(system: System, properties: Sequence[Property]) -> None:
    """Compile the kernels, if that was never done on this machine, before a search reckons its time."""
    from seatrial.checker.search.compiled.kernels import are_shared, is_kept  # noqa: PLC0415
    from seatrial.checker.search.compiled.search import search  # noqa: PLC0415

    if is_kept("expand"):
        return
    from subprocess import DEVNULL, Popen  # noqa: PLC0415  # it takes some milliseconds to load

    # Another process compiles the others meanwhile: this one takes as long as all of them.
    others = [
        sys.executable,
        "-c",
        "from seatrial.checker.search.compiled.expansion import compile_others; compile_others()",
    ]
    # Not where the user is: Python would take a `queue.py` there for its own.
    here = Path(__file__).parents[3]
    environment = os.environ | {"SEATRIAL_CACHE_DIR": str(cache()), "SEATRIAL_KERNELS": "native"}
    helper = None
    if are_shared():
        with suppress(OSError):  # then this process compiles them all
            helper = Popen(others, cwd=here, env=environment, stderr=DEVNULL)  # noqa: S603
    try:
        is_interrupted = search(system, properties, Limits(depth=1)).interrupted
    finally:
        if helper is not None:
            with clock.paused():
                helper.wait()
    if is_interrupted:
        raise KeyboardInterrupt
