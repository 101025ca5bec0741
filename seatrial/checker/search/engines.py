"""Select and configure a search engine. All engines have the same interface and give the same results."""

from collections.abc import Callable, Sequence
from contextlib import AbstractContextManager, nullcontext, suppress
from functools import partial
from typing import TYPE_CHECKING

from attrs import evolve, frozen

from seatrial.checker.search import reference
from seatrial.checker.search.checkpoint import Checkpoint
from seatrial.checker.search.verdict import Limits, ProgressCallback, Result, ignore_progress
from seatrial.core.errors import WrongUsage
from seatrial.core.fast_paths import fast_paths
from seatrial.core.property import Property
from seatrial.core.system import System
from seatrial.core.view import NeedsMessages
from seatrial.support.collector import collecting_rarely

if TYPE_CHECKING:
    from seatrial.checker.search.backend import CompiledBackend
    from seatrial.checker.search.graph import Graph

COMPILED, REFERENCE = NAMES = ("compiled", "reference")


@frozen
class Engine:
    """A search engine and its options.

    Attributes:
        name: One of `NAMES`. A system with a quotient always uses the reference engine, and so does a
            property that reads the messages in flight.
        workers: The number of threads that expand states.
        symmetric: Whether to apply symmetry reduction.
        checkpoint: The directory in which to save progress and spill states.
        cluster: The address of a Ray cluster, for a distributed search.
        build_model: Builds the system and its properties on each node of that cluster.
    """

    name: str = COMPILED
    workers: int = 1
    symmetric: bool = False
    checkpoint: Checkpoint | None = None
    cluster: str | None = None
    build_model: Callable[[], tuple[System, Sequence[Property]]] | None = None

    def __attrs_post_init__(self) -> None:
        if self.name == REFERENCE and (self.workers != 1 or self.symmetric):
            raise WrongUsage(
                "--workers and --symmetry require the compiled engine. Remove --engine reference."
            )
        if self.cluster is not None and self.workers != 1:
            raise WrongUsage("--cluster uses all free cores of the cluster. Remove --workers.")

    def search(
        self,
        system: System,
        properties: Sequence[Property],
        limits: Limits = Limits(),
        on_progress: ProgressCallback = ignore_progress,
        *,
        until: str | None = None,
    ) -> Result:
        """Explore every reachable state within the limits. See `reference.search` for the arguments."""
        if self._can_compile(system):
            with self._unless_messages_are_read(), collecting_rarely():
                result = self._load_backend().search(system, properties, limits, on_progress, until)
                return _without_placeholder(system, result)
        return self._search_with_reference(system, properties, limits, on_progress, until)

    def _search_with_reference(
        self,
        system: System,
        properties: Sequence[Property],
        limits: Limits,
        on_progress: ProgressCallback,
        until: str | None = None,
    ) -> Result:
        self._reject_compiled_options()
        for option, is_given in (("--symmetry", self.symmetric), ("--workers", self.workers != 1)):
            if is_given:
                raise WrongUsage(
                    f"{option} has no effect, because this model needs the reference engine; remove it"
                )
        with fast_paths(enabled=self.name != REFERENCE):
            result = reference.search(system, properties, limits, on_progress, until)
        return _without_placeholder(system, result)

    def explore(
        self,
        system: System,
        properties: Sequence[Property],
        limits: Limits = Limits(),
        on_progress: ProgressCallback = ignore_progress,
    ) -> "tuple[Result, Graph | None]":
        """Like `search`, but also return the state graph if the verdict is HOLDS."""
        if self.symmetric or self.cluster is not None:
            option = "--symmetry" if self.symmetric else "--cluster"
            raise WrongUsage(
                f"{option} cannot check liveness. Remove it, or select a safety property with --property."
            )
        if self._can_compile(system):
            with self._unless_messages_are_read():
                result, found = self._load_backend().explore(system, properties, limits, on_progress)
                return _without_placeholder(system, result), found
        from seatrial.checker.search import graph  # noqa: PLC0415  # NumPy is slow to import

        result = self._search_with_reference(system, properties, limits, on_progress)
        with fast_paths(enabled=self.name != REFERENCE):
            return graph.with_graph(result, limits, partial(graph.explore, system))

    def _can_compile(self, system: System) -> bool:
        return self.name != REFERENCE and system.quotient is None

    def _unless_messages_are_read(self) -> AbstractContextManager[None]:
        """Return a context manager that suppresses `NeedsMessages`, so that the reference engine takes over.

        The compiled engine raises it if a property reads the messages in flight. It is not suppressed if an
        option requires the compiled engine.
        """
        has_options = self.symmetric or self.workers != 1 or self.checkpoint or self.cluster
        return nullcontext() if has_options else suppress(NeedsMessages)

    def _load_backend(self) -> "CompiledBackend":
        from seatrial.checker.search.backend import CompiledBackend  # noqa: PLC0415  # slow to import

        return CompiledBackend(self.workers, self.symmetric, self.checkpoint, self.cluster, self.build_model)

    def _reject_compiled_options(self) -> None:
        if self.checkpoint is not None or self.cluster is not None:
            option = "--cluster" if self.cluster is not None else "--checkpoint"
            raise WrongUsage(
                f"{option} requires the compiled engine; this search uses the reference engine. "
                f"Remove {option}."
            )


def _without_placeholder(system: System, result: Result) -> Result:
    """Return a result whose counts omit the placeholder state, and the steps from it to the initial states.

    Only a system with several initial states has a placeholder.
    """
    if system.start_kind is None or not result.states:
        return result
    return evolve(
        result,
        states=result.states - 1,
        transitions=result.transitions - result.taken.get(system.start_kind, 0),
        unreduced_states=result.unreduced_states and result.unreduced_states - 1,
    )
