"""Measure how long a real cluster with default timers takes to recover. Nothing here consults the model."""

import json
import time
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import Self

from attrs import asdict, frozen

from conformance.ha import etcd
from conformance.ha.hosts import ADDRESS, BALANCER
from conformance.ha.observation import REQUESTS, SCRATCH
from conformance.ha.plane import ELECTED, Plane
from conformance.ha.verbs import RealCluster
from conformance.manifests import Json, Workload
from conformance.snapshot import is_ready, is_terminating
from conformance.waiting import STOP, SpoiledError, pause, wait_for

ZONES = {"cp1": "a", "cp2": "b", "cp3": "c", "w1": "a", "w2": "a", "w3": "b"}
LOSSES = {"leader": ("cp1",), "worker": ("w1",), "zone": ("cp1", "w1", "w2")}
"""The hosts of each loss. cp1 leads etcd and holds both leases, and w1 and w2 run the replicas."""

REPLICAS = 2
WRITE_INTERVAL = 0.25
POD_INTERVAL = 1.0
PROBE_SECONDS = 90
"""Time for which writes and new pods are tried. It covers a lease and the node grace period."""

LIMIT_SECONDS = 600


@frozen
class Probe:
    """A request through the balancer. Times are seconds since the loss."""

    sent: float
    answered: float
    answer: str

    @property
    def succeeded(self) -> bool:
        return self.answer == "201"


@frozen
class Measurement:
    """The recovery from a loss. Times are seconds since the loss; None is never."""

    loss: str
    versions: list[str]
    failed_writes: dict[str, list[float]]
    """The times at which they were sent, by their answer."""
    first_write: float | None
    every_write: float | None
    """The first acknowledgement of a write after which none failed."""
    first_pod: float | None
    """The first new pod runs."""
    stranded_pods: int
    """New pods that were bound to a lost host, whose Node was still Ready."""
    last_stranded_pod: float | None
    first_replica: float | None
    every_replica: float | None

    def save(self, path: Path) -> None:
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_text(json.dumps(asdict(self)) + "\n")

    @classmethod
    def load(cls, path: Path) -> Self:
        return cls(**json.loads(path.read_text(encoding="utf-8")))


def measurement_path(directory: Path, loss: str) -> Path:
    return directory / f"lost-{loss}.json"


def measured_losses(directory: Path) -> list[str]:
    return [loss for loss in LOSSES if measurement_path(directory, loss).exists()]


def failures(probes: list[Probe]) -> dict[str, list[float]]:
    answers = sorted({probe.answer for probe in probes if not probe.succeeded})
    return {answer: [probe.sent for probe in probes if probe.answer == answer] for answer in answers}


def first_success(probes: list[Probe]) -> float | None:
    return min((probe.answered for probe in probes if probe.succeeded), default=None)


def lasting_success(probes: list[Probe]) -> float | None:
    last_failure = max((probe.sent for probe in probes if not probe.succeeded), default=-1)
    return first_success([probe for probe in probes if probe.sent > last_failure])


def measure(plane: Plane, loss: str, versions: list[str]) -> Measurement:
    """Cut the power of some hosts, and time the recovery."""
    hosts = LOSSES[loss]
    cluster = RealCluster(plane)
    cluster.elect("cp1")
    wait_for(
        "the balancer's pool", lambda: all(plane.ask(BALANCER, *REQUESTS["write"]) == "201" for _ in range(6))
    )
    pause(plane.timers.heartbeat)
    if any(leaders != ["cp1"] for leaders in (etcd.leaders(plane.members), *map(plane.acting, ELECTED))):
        raise SpoiledError("overload: cp1 does not lead")
    elections = _elections(plane) + ("cp1" in hosts)
    # A host without power is silent, so its links are cut before its sockets close.
    plane.network.cut((host, other) for host in hosts for other in ADDRESS if other != host)
    recovery = _Recovery(plane, hosts)
    cluster.crash(*hosts)
    with ThreadPoolExecutor(5) as pool:
        writing = pool.submit(recovery.send, WRITE_INTERVAL, lambda _: REQUESTS["write"])
        creating = pool.submit(recovery.send, POD_INTERVAL, _pod_request)
        first_pod = pool.submit(recovery.time_until, "kube-public", 1, PROBE_SECONDS)
        first_replica = pool.submit(recovery.time_until, "default", 1, LIMIT_SECONDS)
        every_replica = pool.submit(recovery.time_until, "default", REPLICAS, LIMIT_SECONDS)
        writes, creations = writing.result(), creating.result()
        if _elections(plane) > elections:
            STOP.set()  # ends the other probes
            raise SpoiledError("overload: etcd replaced a leader that was up")
        stranded = [
            creations[int(pod["metadata"]["name"].removeprefix("probe-"))].sent
            for pod in recovery.pods("kube-public")
            if pod["spec"].get("nodeName") in hosts
        ]
        plane.ask(BALANCER, "DELETE", f"{SCRATCH}/pods?gracePeriodSeconds=0")
    return Measurement(
        loss,
        versions,
        failed_writes=failures(writes),
        first_write=first_success(writes),
        every_write=lasting_success(writes),
        first_pod=first_pod.result(),
        stranded_pods=len(stranded),
        last_stranded_pod=max(stranded, default=None),
        first_replica=first_replica.result(),
        every_replica=every_replica.result(),
    )


def _elections(plane: Plane) -> int:
    return sum(plane.processes.log(f"{host}-etcd").count("became leader at term") for host in plane.members)


def _pod_request(number: int) -> tuple[str, str, Json]:
    return (
        "POST",
        f"{SCRATCH}/pods",
        Workload("Pod", f"probe-{number}", namespace="kube-public").to_manifest(),
    )


class _Recovery:
    """Probes of a cluster, timed from the creation of this object."""

    def __init__(self, plane: Plane, lost: tuple[str, ...]) -> None:
        self._plane = plane
        self._lost = lost
        self._began = time.monotonic()

    def send(self, interval: float, request: Callable[[int], tuple[str, str, Json | None]]) -> list[Probe]:
        """Send requests at a fixed rate, without waiting for the answers."""

        def probe(number: int) -> Probe:
            sent = self._elapsed()
            answer = self._plane.ask(BALANCER, *request(number))
            return Probe(sent, self._elapsed(), answer)

        futures = []
        with ThreadPoolExecutor(64) as pool:
            for number in range(int(PROBE_SECONDS / interval)):
                pause(number * interval - self._elapsed())
                futures.append(pool.submit(probe, number))
        return [future.result() for future in futures]

    def pods(self, namespace: str) -> list[Json]:
        member = next(host for host in self._plane.members if host not in self._lost)
        return etcd.stored(member, f"pods/{namespace}")

    def time_until(self, namespace: str, count: int, limit: float) -> float | None:
        """Return when so many pods first run on hosts that are up: 0 if they never ceased to."""
        elapsed = 0.0
        while sum(map(self._runs, self.pods(namespace))) < count:
            if elapsed > limit:
                return None
            pause(0.25)
            elapsed = self._elapsed()
        return elapsed

    def _runs(self, pod: Json) -> bool:
        return is_ready(pod) and not is_terminating(pod) and pod["spec"].get("nodeName") not in self._lost

    def _elapsed(self) -> float:
        return round(time.monotonic() - self._began, 2)
