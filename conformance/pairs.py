"""Try each operator's verb under each condition on real etcd and Kubernetes, and record what happens.

The cluster has three members, of which cp1 leads and cp3 is the one whose disk may stall. The verbs of
kubectl share one API server, on cp1. Each verb of etcdctl gets a cluster of its own.
"""

import json
import secrets
import threading
from collections.abc import Callable, Iterator
from contextlib import ExitStack, closing, contextmanager
from datetime import UTC, datetime, timedelta
from functools import partial
from http import HTTPStatus
from pathlib import Path

from conformance.api import Api
from conformance.controlplane import ControlPlane, unstarted_plane
from conformance.credentials import issue_certificate
from conformance.faults import CONFIG_MAPS, QUOTA_BYTES, stalled_disk
from conformance.manifests import Json, Workload, manifest
from conformance.pair_recording import CONDITIONS, Observation, save
from conformance.processes import HOST
from conformance.programs import restore_program
from conformance.runner import Experiment
from conformance.waiting import SpoiledError, pause, wait_for, within

PODS = "/api/v1/namespaces/default/pods"

CONNECTED_SECONDS = 6
"""etcd counts a peer as connected once it has been so for five seconds."""

CERTIFICATE_SECONDS = 90
"""The life of a certificate, within which the members and the API server must start."""

ETCD_FLAGS = (
    "--unsafe-no-fsync=false",
    f"--quota-backend-bytes={QUOTA_BYTES}",
    *("--cert-file=pem", "--key-file=pem", "--trusted-ca-file=cert", "--client-cert-auth"),
)
APISERVER_FLAGS = (
    *("--tls-cert-file=pem", "--tls-private-key-file=pem"),
    *("--etcd-certfile=pem", "--etcd-keyfile=pem", "--etcd-cafile=cert"),
)


class Trial:
    """A running cluster, in which one condition can begin. Its verbs raise SpoiledError if they fail."""

    def __init__(self, programs: Path, plane: ControlPlane, condition: str) -> None:
        self.plane = plane
        self._programs = programs
        self._condition = condition
        self._stall = ExitStack()
        lifetime = timedelta(seconds=CERTIFICATE_SECONDS) if condition == "expiry" else timedelta(hours=1)
        self._expiry = datetime.now(UTC) + lifetime
        issue_certificate(plane.directory, "pem", HOST, self._expiry)

    def close(self) -> None:
        self._stall.close()

    def etcdctl(self, member: str, *arguments: str) -> str:
        return self.plane.etcdctl(member, "--cacert=cert", "--cert=pem", "--key=pem", *arguments)

    def start_members(self) -> None:
        for member in self.plane.members:
            self.plane.start_member(member, flags=ETCD_FLAGS)
        wait_for("etcd", self.puts)
        endpoints = f"--endpoints={','.join(self.plane.client_urls.values())}"
        self.etcdctl("cp1", endpoints, "move-leader", self._id("cp1"))
        pause(CONNECTED_SECONDS)

    def puts(self) -> bool:
        return not _error(lambda: self.etcdctl("cp1", "put", "probe", "value"))

    def _id(self, member: str) -> str:
        members = json.loads(self.etcdctl("cp1", "member", "list", "-w", "json"))["members"]
        return next(f"{item['ID']:x}" for item in members if item.get("name") == member)

    # Conditions

    def begin(self) -> None:
        if not self.puts():
            raise SpoiledError("overload: etcd took no write before the condition began")
        match self._condition:
            case "quota":
                self._raise_alarm()
            case "stall":
                self._stall.enter_context(stalled_disk(self.plane, "cp3"))
                self.puts()  # cp3 stalls at its next write
                pause(CONNECTED_SECONDS)
            case "expiry":
                pause((self._expiry - datetime.now(UTC)).total_seconds() + 2)
            case _:
                raise ValueError(f"unknown condition: {self._condition!r}")

    def _raise_alarm(self) -> None:
        """Leave only the alarm, since etcd 3.4 refuses even deletions while its file is too large."""
        while not _error(lambda: self.etcdctl("cp1", "put", "filler", secrets.token_hex(60_000))):
            pause(0.02)
        wait_for("the alarm", lambda: "NOSPACE" in self.etcdctl("cp1", "alarm", "list"), 10)
        header = json.loads(self.etcdctl("cp1", "get", "none", "-w", "json"))["header"]
        self.etcdctl("cp1", "compact", "--physical", str(header["revision"]))
        for member in self.plane.members:
            self.etcdctl(member, "defrag")

    # The verbs of etcdctl

    def add_member(self, *, start: bool) -> None:
        self.etcdctl("cp1", "member", "add", "cp4", f"--peer-urls={self.plane.plan_member('cp4')}")
        if start:
            self.plane.start_member("cp4", "existing", ETCD_FLAGS)

    def remove_member(self, member: str) -> None:
        self.etcdctl("cp1", "member", "remove", self._id(member))

    def backup(self, member: str = "cp1") -> None:
        self.etcdctl(member, "--command-timeout=10s", "snapshot", "save", "backup.db")

    def restore(self) -> None:
        """Restore the backup on cp1 and cp2. Stalling is done to a process, so it would not outlast cp3's."""
        self._stall.close()
        self.plane.processes.kill(*self.plane.members)
        for member in ("cp1", "cp2"):
            directory = f"--data-dir=restored-{member}"
            options = (*self.plane.cluster_flags(member), directory)
            self.plane.processes.run(
                restore_program(self._programs), "snapshot", "restore", "backup.db", *options
            )
            self.plane.start_member(member, flags=(*ETCD_FLAGS, directory))

    def restart_member(self) -> None:
        self.plane.processes.kill("cp2")
        self.plane.start_member("cp2", flags=ETCD_FLAGS)


def _restore_a_later_backup(trial: Trial) -> None:
    trial.backup()
    trial.restore()


ETCD_VERBS: dict[str, Callable[[Trial], None]] = {
    "add a member": lambda trial: trial.add_member(start=True),
    "add a member without starting it": lambda trial: trial.add_member(start=False),
    "remove cp2": lambda trial: trial.remove_member("cp2"),
    "remove cp3": lambda trial: trial.remove_member("cp3"),
    "back up cp1": lambda trial: trial.backup("cp1"),
    "back up cp3": lambda trial: trial.backup("cp3"),
    "restore an earlier backup": Trial.restore,
    "restore a later backup": _restore_a_later_backup,
    "restart the member on cp2": Trial.restart_member,
}


def _pod(name: str, node: str | None = None) -> Json:
    return manifest(
        "v1", "Pod", name, "default", spec={"nodeName": node, "containers": [{"name": "c", "image": "i"}]}
    )


API_VERBS: dict[str, tuple[str, str, Json | None]] = {
    "write": ("POST", CONFIG_MAPS, manifest("v1", "ConfigMap", "new", "default")),
    "create a pod": ("POST", PODS, _pod("new")),
    "scale": ("PATCH", "/apis/apps/v1/namespaces/default/deployments/web/scale", {"spec": {"replicas": 3}}),
    "delete an object": ("DELETE", f"{CONFIG_MAPS}/old", None),
    "delete a pod": ("DELETE", f"{PODS}/graceful", None),
    "delete a pod by force": ("DELETE", f"{PODS}/forced", {"gracePeriodSeconds": 0}),
    "delete a pending pod": ("DELETE", f"{PODS}/pending", None),
    "delete a terminating pod by force": ("DELETE", f"{PODS}/terminating", {"gracePeriodSeconds": 0}),
    "delete a Node": ("DELETE", "/api/v1/nodes/w3", None),
}


def _error(action: Callable[[], object]) -> str:
    """Return the last line of an action's error, which is empty if it succeeds."""
    try:
        action()
    except SpoiledError as error:
        return str(error).splitlines()[-1]
    return ""


@contextmanager
def _trial(programs: Path, condition: str) -> Iterator[Trial]:
    with (
        unstarted_plane(programs, members=3, etcd_scheme="https") as plane,
        closing(Trial(programs, plane, condition)) as trial,
    ):
        trial.start_members()
        yield trial


def _observe_etcd(programs: Path, condition: str, verb: str) -> list[Observation]:
    """Try one of `ETCD_VERBS`, and then a write."""
    with _trial(programs, condition) as trial:
        trial.backup()
        trial.begin()
        error = _error(lambda: ETCD_VERBS[verb](trial))
        pause(CONNECTED_SECONDS)
        return [Observation(condition, verb, not error, within(20, trial.puts), error)]


def _observe_api(programs: Path, condition: str) -> list[Observation]:
    """Try all `API_VERBS`, each on an object of its own and on a new connection, and then a write."""
    with _trial(programs, condition) as trial:
        plane = trial.plane
        plane.start_apiserver(APISERVER_FLAGS, members=["cp1"])
        for item in (
            manifest("v1", "ConfigMap", "old", "default"),
            manifest("v1", "Node", "w3"),
            Workload("Deployment", "web", 2).to_manifest(),
            _pod("pending"),
            *(_pod(name, "w1") for name in ("graceful", "forced", "terminating")),
        ):
            plane.api.create(item)
        plane.api.request("DELETE", f"{PODS}/terminating")
        trial.begin()
        observations = []
        for verb, request in API_VERBS.items():
            with closing(Api(plane.port, plane.directory / "cert", plane.token, timeout=10)) as api:
                status, answer = api.attempt(*request)
            is_accepted = status in {HTTPStatus.OK, HTTPStatus.CREATED}
            error = "" if is_accepted else answer["message"]
            observations.append(Observation(condition, verb, is_accepted, trial.puts(), error))
        return observations


def pair_experiments(programs: Path, output: Path) -> dict[str, Experiment]:
    """Return the experiments that record all pairs, by name."""
    saving = threading.Lock()

    def record(observe: Callable[..., list[Observation]], *arguments: str) -> str:
        observations = observe(programs, *arguments)
        with saving:
            save(observations, output)
        return f"{sum(item.is_accepted for item in observations)} of {len(observations)} accepted"

    experiments: dict[str, Experiment] = {}
    for condition in CONDITIONS:
        experiments[f"{condition}: kubectl"] = partial(record, _observe_api, condition)
        for verb in ETCD_VERBS:
            experiments[f"{condition}: {verb}"] = partial(record, _observe_etcd, condition, verb)
    return experiments
