"""Run search nodes as Ray actors. No other module imports Ray.

Ray discovers the machines, schedules the actors and transfers arrays between them.
"""

import os
import re
import socket
import sys
from collections.abc import Callable, Sequence
from functools import partial
from pathlib import Path
from shutil import rmtree
from time import monotonic, sleep
from typing import Any, cast

from seatrial.checker.search.checkpoint import CheckpointPart
from seatrial.checker.search.compiled.arrays import Array
from seatrial.checker.search.distributed.local_ray import (
    HOME,
    ON_IMPORT,
    environment,
    make_home,
    private_settings,
)
from seatrial.checker.search.distributed.node import Problem, QueryLog, SearchNode
from seatrial.checker.search.distributed.transport import NodeLostError
from seatrial.core.encoding import Json
from seatrial.core.errors import WrongUsage
from seatrial.registry.modules import as_typed, load_module

ray: Any = None
"""The ``ray`` module, once `_import_ray` has loaded it."""

RESPONSE_SECONDS = 5.0
"""Seconds to wait for a machine to respond, or for killed actors to release their cores."""


QUIET: dict[str, Any] = {"logging_level": "ERROR", "log_to_driver": False}


class Actor:
    """A Ray actor that wraps a `SearchNode`."""

    def __init__(
        self,
        index: int,
        nodes: int,
        make: Callable[[], Problem],
        queries: Any,
        location: tuple[str, Json] | None,
    ) -> None:
        _import_ray()
        directory = None if location is None else CheckpointPart(Path(location[0]), location[1])
        self._node = SearchNode(
            index, nodes, make(), lambda *new: ray.get(queries.sync_queries.remote(*new)), directory
        )

    def invoke(self, parts: int, method: str, *args: Any) -> Any:
        """Call a method of the node, and return its result, which has `parts` items unless `parts` is 0.

        Ray splits several items into separate futures, but not a single one, so that is unpacked here.
        """
        result = getattr(self._node, method)(*args)
        return result[0] if parts == 1 else result


def _make_after_loading(files: Sequence[str], make: Callable[[], Problem]) -> Problem:
    """Load the user's model files, and then return ``make()``.

    A file that this machine lacks is skipped, so its module must be importable by name.
    """
    for file in files:
        if Path(file).is_file():
            load_module(file, file)
    return make()


class RayTransport:
    """A `Transport` with one node per free core of a Ray cluster. Each calls `make` to build the problem."""

    def __init__(self, address: str, make: Callable[[], Problem]) -> None:
        files = [str(sys.modules[name].__file__) for name in [*sys.modules] if as_typed(name) != name]
        self._address, self._make_problem = address, partial(_make_after_loading, files, make)
        self._actors, self._query_log = list[Any](), cast("Any", None)
        self._is_local = re.fullmatch(r"local:[1-9]\d*", address) is not None
        self._home: Path | None = None
        self.nodes = 0
        with environment(ON_IMPORT if self._is_local else {}):
            _import_ray()
        if not self._is_local:
            _connect(address)
            self.open(None)

    def open(self, nodes: int | None) -> None:
        if self._is_local and not ray.is_initialized():
            self._start_local()
        free = int(_free_cores())
        if not free:
            ray.shutdown()
            raise WrongUsage(
                f"invalid --cluster: {self._address} has no free core. Check its load with ray status"
            )
        self.nodes = nodes or free

    def _start_local(self) -> None:
        """Start Ray on the loopback interface. Raises WrongUsage if it cannot start."""
        if ray._private.ray_constants.ENABLE_RAY_CLUSTER:  # noqa: SLF001  # the public way to ask opens a socket
            raise WrongUsage(
                f"invalid --cluster: {self._address}: Ray was imported earlier, and would listen on the "
                "network. Set RAY_ENABLE_WINDOWS_OR_OSX_CLUSTER=0 in the environment"
            )
        real_home = {HOME: os.path.expanduser("~")}  # noqa: PTH111  # Path's raises without a home
        try:
            home = make_home()
            with environment(private_settings(home)):
                ray.init(
                    "local",
                    num_cpus=int(self._address.removeprefix("local:")),
                    resources={"TPU": 0},  # Ray would ask the metadata service about a TPU that it detects
                    runtime_env={"env_vars": real_home},  # the model and the kernel cache need the real one
                    include_dashboard=False,
                    **QUIET,
                )
        except Exception as error:  # Ray raises Exception itself
            raise WrongUsage(
                f"--cluster {self._address}: Ray could not start: {_reason(error)}. See Ray's logs, "
                "by default in /tmp/ray/session_latest/logs, or use --workers instead of --cluster"
            ) from error
        self._home = home  # a failed start may leave processes that still need it

    def start(self, query_batches: Sequence[Array], directories: Sequence[tuple[str, Json]]) -> None:
        self._kill_actors()
        deadline = monotonic() + RESPONSE_SECONDS
        while (free := _free_cores()) < self.nodes and monotonic() < deadline:
            sleep(0.1)
        # After a machine is lost, several nodes may have to share a core.
        cpus = min(1.0, int(100 * free / self.nodes) / 100)
        self._query_log = ray.remote(QueryLog).options(num_cpus=0).remote(query_batches)
        actor = ray.remote(Actor).options(num_cpus=cpus, scheduling_strategy="SPREAD")
        per_node: Sequence[tuple[str, Json] | None] = directories or [None] * self.nodes
        arguments = self.nodes, self._make_problem, self._query_log
        self._actors = [actor.remote(index, *arguments, location) for index, location in enumerate(per_node)]

    def sync_queries(self, known: int, missing: Array) -> Sequence[Array]:
        query_batches: list[Sequence[Array]] = self.get([self._query_log.sync_queries.remote(known, missing)])
        return query_batches[0]

    def call(self, node: int, method: str, *args: Any, parts: int = 0) -> Any:
        future = self._actors[node].invoke.options(num_returns=parts or 1).remote(parts, method, *args)
        return [future] if parts == 1 else future

    def get(self, futures: list[Any]) -> list[Any]:
        try:
            result: list[Any] = ray.get(futures)
        except ray.exceptions.RayError as error:
            cause = error.cause if isinstance(error, ray.exceptions.RayTaskError) else error
            if isinstance(cause, ray.exceptions.RayError):
                raise NodeLostError(type(cause).__name__) from None
            raise cause from None
        return result

    def _kill_actors(self) -> None:
        for actor in [*self._actors, self._query_log]:
            if actor is not None:
                ray.kill(actor)

    def close(self) -> None:
        self._kill_actors()
        ray.shutdown()
        if self._home is not None:
            rmtree(self._home, ignore_errors=True)


def _import_ray() -> None:
    """Import Ray. This is done late, because Ray reads its settings from the environment on import."""
    global ray  # noqa: PLW0603
    os.environ.setdefault("RAY_DEDUP_LOGS_SKIP_REGEX", ".")  # keeps worker exit messages out of the report
    try:
        import ray as module  # noqa: PLC0415
    except ModuleNotFoundError as error:
        raise WrongUsage(
            f"invalid --cluster: {error.name} is not installed. Run: pip install 'ray>=2.61,<2.62'"
        ) from error
    ray = module


def _reason(error: Exception) -> str:
    """Return the first sentence of an error's message."""
    sentence = " ".join(str(error).split()).partition(". ")[0].rstrip(".")
    return getattr(error, "strerror", None) or sentence or type(error).__name__


def _free_cores() -> float:
    """Return the number of idle cores in the cluster."""
    return float(ray.available_resources().get("CPU", 0))


def _connect(address: str) -> None:
    """Connect to a running cluster. Raises WrongUsage within seconds if there is none."""
    remote = re.fullmatch(r"([^:/]+):(\d+)", address)
    if remote is None and address != "auto":
        raise WrongUsage(
            f"invalid --cluster: {address}. Use auto, an address such as 10.0.0.1:6379, or local:3"
        )
    try:
        if remote:
            _probe(remote[1], int(remote[2]))
        ray.init(address, **QUIET)
    except Exception as error:  # Ray raises Exception itself
        raise WrongUsage(
            f"invalid --cluster: {address}: {_reason(error)}. Start a cluster with ray start --head, "
            "using the same versions of Ray and Python"
        ) from error


def _probe(host: str, port: int) -> None:
    """Raise OSError unless the address speaks HTTP/2. Ray itself would keep retrying for minutes."""
    with socket.create_connection((host, port), RESPONSE_SECONDS) as connection:
        # Send the preface and an empty SETTINGS frame. A frame's fourth byte is its type.
        settings = b"\0\0\0\4\0\0\0\0\0"
        connection.sendall(b"PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n" + settings)
        if connection.recv(4)[3:] != settings[3:4]:
            raise OSError("not a Ray server")
