"""The recorded pairs of a condition and an operator's verb, and the model's prediction for each."""

import json
from collections.abc import Callable, Iterable
from pathlib import Path
from typing import Any

from attrs import asdict, field, frozen

from seatrial import Cluster, NotPossible

RECORDING = "pairs.jsonl"

BUDGETS: dict[str, Any] = {
    **dict.fromkeys(("stops", "operations", "forced_deletions", "member_changes", "restores"), 1),
    **dict.fromkeys(("quota_alarms", "disk_stalls", "expired_certificates", "spare_hosts"), 1),
    "user_pods": 2,
}
"""Every action is there from the start, so that no copy builds the model again."""

CONDITIONS: dict[str, Callable[[Cluster], object]] = {
    "quota": lambda cluster: cluster.exceed_quota(),
    "stall": lambda cluster: cluster.stall_disk("cp3"),
    "expiry": lambda cluster: cluster.expire_certificates(),
}


@frozen(order=True)
class Observation:
    """Whether a verb `is_accepted` under a condition, and whether etcd then `takes_writes` through cp1."""

    condition: str
    verb: str
    is_accepted: bool
    takes_writes: bool
    error: str = field(default="", eq=False)


def _restore_a_later_backup(cluster: Cluster) -> None:
    cluster.backup("cp1")
    cluster.restore()


def _restart_member(cluster: Cluster) -> None:
    cluster.stop("cp2", "etcd")
    cluster.start("cp2", "etcd")


VERBS: dict[str, Callable[[Cluster], object]] = {
    "add a member": lambda cluster: cluster.add_member("cp4"),
    "add a member without starting it": lambda cluster: cluster.add_member("cp4", start=False),
    "remove cp2": lambda cluster: cluster.remove_member("cp2"),
    "remove cp3": lambda cluster: cluster.remove_member("cp3"),
    "back up cp1": lambda cluster: cluster.backup("cp1"),
    "back up cp3": lambda cluster: cluster.backup("cp3"),
    "restore an earlier backup": lambda cluster: cluster.restore(),
    "restore a later backup": _restore_a_later_backup,
    "restart the member on cp2": _restart_member,
    "write": lambda cluster: cluster.write(via="cp1") == "acknowledged",
    "create a pod": lambda cluster: cluster.create_pod(),
    "scale": lambda cluster: cluster.scale("web", 3),
    "delete an object": lambda cluster: cluster.delete("a"),
    "delete a pod": lambda cluster: cluster.delete("p1"),
    "delete a pod by force": lambda cluster: cluster.delete("p1", force=True),
    "delete a pending pod": lambda cluster: cluster.delete("app1"),
    "delete a terminating pod by force": lambda cluster: cluster.delete("p2", force=True),
    "delete a Node": lambda cluster: cluster.delete("w3"),
}


def prepared_cluster() -> Cluster:
    """Return a cluster with a backup, and with the objects that `VERBS` delete."""
    cluster: Cluster = Cluster("kubernetes-stacked", **BUDGETS)
    cluster.crash("w3")
    cluster.settle()
    cluster.write()
    cluster.backup()
    cluster.create_pod()
    cluster.delete("p2")
    return cluster


def predict(prepared: Cluster, condition: str, verb: str) -> Observation:
    """Return what the model does in a copy of `prepared_cluster`."""
    cluster = prepared.copy()
    CONDITIONS[condition](cluster)
    try:
        is_accepted = VERBS[verb](cluster) is not False
    except NotPossible:
        is_accepted = False
    return Observation(condition, verb, is_accepted, "acknowledged" in cluster.outcomes("write", via="cp1"))


def load(directory: Path) -> list[Observation]:
    """Return the observations in a directory, if any."""
    path = directory / RECORDING
    lines = path.read_text(encoding="utf-8").splitlines() if path.exists() else []
    return [Observation(**json.loads(line)) for line in lines]


def save(observations: Iterable[Observation], directory: Path) -> None:
    """Record some observations, in place of the earlier ones of their pairs."""
    by_pair = {(item.condition, item.verb): item for item in (*load(directory), *observations)}
    lines = [json.dumps(asdict(item)) + "\n" for item in sorted(by_pair.values())]
    directory.mkdir(parents=True, exist_ok=True)
    (directory / RECORDING).write_text("".join(lines), encoding="utf-8")
