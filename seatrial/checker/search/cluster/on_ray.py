"""Nodes as actors of Ray: this is the only file that knows it.

What is beyond one machine is Ray's: it finds the machines, starts the actors, and moves the arrays that they
return from one to another. Another transport, MPI say, is another `Machines`.
"""

import os
import re
import socket
import sys
from collections.abc import Callable, Sequence
from functools import partial
from pathlib import Path
from time import monotonic, sleep
from typing import Any, cast

from seatrial.checker.search.cluster.machines import Lost
from seatrial.checker.search.cluster.node import Node, Problem, Questions
from seatrial.checker.search.compiled.arrays import Array
from seatrial.checker.search.folder import Part
from seatrial.core.encoding import Json
from seatrial.core.errors import WrongUsage
from seatrial.core.modules import as_typed, load_module

# Ray writes on the screen how workers ended, between the lines of a report; it reads this when it is loaded.
os.environ.setdefault("RAY_DEDUP_LOGS_SKIP_REGEX", ".")

import ray
from ray.exceptions import RayError, RayTaskError

PATIENCE = 5.0
"""So many seconds a machine has to answer, and actors that were ended to free their cores."""


QUIET: dict[str, Any] = {"logging_level": "ERROR", "log_to_driver": False}


class Actor:
    """A node where Ray starts it."""

    def __init__(
        self,
        number: int,
        nodes: int,
        make: Callable[[], Problem],
        questions: Any,
        part: tuple[str, Json] | None,
    ) -> None:
        folder = None if part is None else Part(Path(part[0]), part[1])
        self._node = Node(number, nodes, make(), lambda *new: ray.get(questions.ask.remote(*new)), folder)

    def do(self, parts: int, method: str, *given: Any) -> Any:
        """Return what a method of the node returns; of one part, the part."""
        found = getattr(self._node, method)(*given)
        return found[0] if parts == 1 else found


def _make_after_loading(files: Sequence[str], make: Callable[[], Problem]) -> Problem:
    """Load the modules that the user named by path. A machine without such a file imports it by name."""
    for file in files:
        if Path(file).is_file():
            load_module(file, file)
    return make()


class OnRay:
    """The machines of a cluster of Ray, with a node for each free core; each can `make` the problem."""

    def __init__(self, address: str, make: Callable[[], Problem]) -> None:
        files = [str(sys.modules[name].__file__) for name in [*sys.modules] if as_typed(name) != name]
        self._address, self._make = address, partial(_make_after_loading, files, make)
        self._actors, self._questions = list[Any](), cast("Any", None)
        self._is_local = re.fullmatch(r"local:[1-9]\d*", address) is not None
        self.nodes = 0
        if not self._is_local:
            _connect(address)
            self.open(None)

    def open(self, nodes: int | None) -> None:
        if self._is_local and not ray.is_initialized():
            ray.init("local", num_cpus=int(self._address[6:]), include_dashboard=False, **QUIET)
        free = int(_free())
        if not free:
            ray.shutdown()
            raise WrongUsage(
                f"invalid --cluster: {self._address} has no free core (expected 1 or more: see ray status)"
            )
        self.nodes = nodes or free

    def start(self, pieces: Sequence[Array], parts: Sequence[tuple[str, Json]]) -> None:
        self._end()
        until = monotonic() + PATIENCE
        while (free := _free()) < self.nodes and monotonic() < until:
            sleep(0.1)
        # Where a machine is gone, several nodes share a core.
        share = min(1.0, int(100 * free / self.nodes) / 100)
        self._questions = ray.remote(Questions).options(num_cpus=0).remote(pieces)
        actor = ray.remote(Actor).options(num_cpus=share, scheduling_strategy="SPREAD")
        theirs: Sequence[tuple[str, Json] | None] = parts or [None] * self.nodes
        how = self.nodes, self._make, self._questions
        self._actors = [actor.remote(number, *how, part) for number, part in enumerate(theirs)]

    def ask(self, known: int, missing: Array) -> Sequence[Array]:
        pieces: list[Sequence[Array]] = self.get([self._questions.ask.remote(known, missing)])
        return pieces[0]

    def call(self, node: int, method: str, *given: Any, parts: int = 0) -> Any:
        promise = self._actors[node].do.options(num_returns=parts or 1).remote(parts, method, *given)
        return [promise] if parts == 1 else promise

    def get(self, promises: list[Any]) -> list[Any]:
        try:
            found: list[Any] = ray.get(promises)
        except RayError as error:
            cause = error.cause if isinstance(error, RayTaskError) else error
            if isinstance(cause, RayError):
                raise Lost(type(cause).__name__) from None
            raise cause from None
        return found

    def _end(self) -> None:
        for actor in [*self._actors, self._questions]:
            if actor is not None:
                ray.kill(actor)

    def close(self) -> None:
        self._end()
        ray.shutdown()


def _free() -> float:
    """Return how many cores nobody uses."""
    return float(ray.available_resources().get("CPU", 0))


def _connect(address: str) -> None:
    """Connect to a cluster that runs. Raises WrongUsage, within seconds, if there is none."""
    remote = re.fullmatch(r"([^:/]+):(\d+)", address)
    if remote is None and address != "auto":
        raise WrongUsage(
            f"invalid --cluster: {address} (expected auto, an address such as 10.0.0.1:6379, or local:3)"
        )
    try:
        if remote:
            _greet(remote[1], int(remote[2]))
        ray.init(address, **QUIET)
    except (OSError, RuntimeError, ValueError) as error:
        why = getattr(error, "strerror", None) or " ".join(str(error).split()).partition(". ")[0]
        raise WrongUsage(
            f"invalid --cluster: {address}: {why} (expected a cluster, as ray start --head begins one, with "
            "the same Ray and Python)"
        ) from error


def _greet(host: str, port: int) -> None:
    """Raise OSError if nobody is at an address who speaks HTTP/2, as Ray does: it would ask for minutes."""
    with socket.create_connection((host, port), PATIENCE) as wire:
        settings = b"\0\0\0\4\0\0\0\0\0"
        wire.sendall(b"PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n" + settings)
        if wire.recv(4)[3:] != settings[3:4]:
            raise OSError("no Ray is there")
