"""The Deployments and StatefulSets of a whole cluster, and the names of their pods.

The pods of a Deployment ``api`` are ``api-p1``, ``api-p2`` and so on, and those of a StatefulSet ``db`` are
``db-0``, ``db-1`` and so on. A kubelet knows a pod only by its name and UID, so the name tells the owner.
A cluster without workloads of the user's has ``web``, whose pods are ``p1``, ``p2`` and so on, and ``db``.
"""

from collections.abc import Iterable, Sequence
from enum import StrEnum
from functools import cache
from typing import TypeVar

from attrs import frozen

from seatrial.model.kubernetes.api.objects import Pod

P = TypeVar("P", bound=Pod)

DEPLOYMENT = "web"
STATEFUL_SET = "db"

FOREVER = -1
"""The `Workload.toleration` of pods that are never evicted from an unreachable node."""


class ConstraintKind(StrEnum):
    """How a constraint relates a pod to the pods that it counts."""

    SPREAD = "spread"
    """A topology spread constraint."""
    APART = "apart"
    """Pod anti-affinity, or a host port that only one pod can have."""
    VOLUME = "volume"
    """A volume that stays attached to a node until all pods that use it there have ended."""


@frozen(cache_hash=True, order=True)
class Constraint:
    """A rule for the placement of a workload's pods.

    Attributes:
        by_zone: Whether its domains are zones. Otherwise they are hosts.
        counted: The sorted names of the workloads whose pods it counts.
        is_required: Whether it binds the scheduler. Otherwise it is preferred.
        honors_taints: Whether a spread leaves out the nodes that are tainted as unreachable.
        counts_control_planes: Whether a spread counts the nodes that take no pods, as empty domains.
    """

    kind: ConstraintKind
    by_zone: bool
    counted: tuple[str, ...]
    is_required: bool = True
    max_skew: int = 1
    min_domains: int = 1
    honors_taints: bool = False
    counts_control_planes: bool = True


@frozen(cache_hash=True)
class Workload:
    """A Deployment or a StatefulSet.

    Attributes:
        replicas: The number of its pods at the start.
        is_parallel: Whether a StatefulSet creates a pod without waiting for the earlier ones.
        needed: The replicas that are enough for a StatefulSet while a node is lost, or None for all.
        toleration: The seconds for which its pods stay on an unreachable node, or None for the default.
    """

    name: str
    replicas: int
    is_stateful: bool = False
    is_parallel: bool = False
    needed: int | None = None
    toleration: int | None = None
    constraints: tuple[Constraint, ...] = ()


def workload_named(own: Sequence[Workload], name: str | None) -> Workload:
    """Return one of the user's `own` workloads. The default ones, and a bare pod, have no constraints."""
    for workload in own:
        if workload.name == name:
            return workload
    return Workload(name or "", 0, is_stateful=name == STATEFUL_SET)


@cache
def workload_of(pod: str) -> str | None:
    """Return the workload that owns the pod with this name, or None if it is a bare pod."""
    owner, _, number = pod.rpartition("-")
    return owner or DEPLOYMENT if number.removeprefix("p").isdecimal() else None


def pods_of(workload: str, pods: Iterable[P]) -> list[P]:
    """Return those of some pods that belong to a workload."""
    return [pod for pod in pods if workload_of(pod.name) == workload]


def has_ordinal(pod: str) -> bool:
    """Return whether this is the name of a StatefulSet's pod."""
    return pod.rpartition("-")[2].isdecimal()


def has_service(own: Sequence[Workload], name: str) -> bool:
    """Return whether a workload has a Service. Of the default ones, only web does."""
    return bool(own) or name == DEPLOYMENT


def pod_prefix(own: Sequence[Workload], name: str) -> str:
    """Return what precedes the number in the names of a workload's pods. `own` has the user's workloads."""
    if workload_named(own, name).is_stateful:
        return f"{name}-"
    return f"{name}-p" if own else "p"
