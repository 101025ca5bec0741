"""A cluster, reduced to the facts that decide eviction and placement."""

from collections.abc import Mapping, Sequence
from enum import Enum, StrEnum, auto
from functools import cached_property
from typing import NamedTuple

from attrs import frozen

from seatrial.audit.cause import Doubt
from seatrial.audit.model.problem import JUST_STARTED, Obstacle, Phase
from seatrial.manifests.constraints import PodTerm, SpreadConstraint
from seatrial.manifests.labels import (
    CORDON,
    OLD_TOPOLOGY_PREFIX,
    TOPOLOGY_PREFIX,
    NodeSelector,
    Selector,
    Taint,
    Toleration,
)

OBJECT_COUNT = "count/pods"
"""The quota resource that counts pod objects. Unlike the others, it counts a pod until it is deleted."""

PORT_PREFIX = "host port "
PORT_CAPACITY = 1000
"""The amount of each host port that a node has, since ports are modelled as resources.

A pod that binds a port on all addresses takes the whole amount. One that binds a single address takes 1.
"""


@frozen(eq=False)
class Node:
    """A node. `readiness` is the status of its Ready condition. CPU is in millicores."""

    name: str
    labels: Mapping[str, str]
    taints: tuple[Taint, ...]
    allocatable: Mapping[str, int]
    readiness: str
    addresses: frozenset[str]
    operating_system: str
    drivers: frozenset[str] | None
    """The names of its CSI drivers, or None if its CSINode is not in the dump."""
    lacks_network: bool
    """Whether its kubelet reports that it is not ready because the network plugin is not."""
    features: frozenset[str]
    """The features that its kubelet declares."""

    @property
    def is_ready(self) -> bool:
        return self.readiness == "True"

    @property
    def is_cordoned(self) -> bool:
        return CORDON in self.taints

    @property
    def zone(self) -> str:
        """The zone, or "" if the node has none."""
        return self.topology_label("zone")

    def topology_label(self, name: str) -> str:
        return self.labels.get(TOPOLOGY_PREFIX + name) or self.labels.get(OLD_TOPOLOGY_PREFIX + name, "")


@frozen(cache_hash=True)
class Claim:
    """A PersistentVolumeClaim that only one node can use at a time.

    Attributes:
        is_single_pod: Whether it is also limited to one pod (``ReadWriteOncePod``).
        is_attachable: Whether its volume must be attached to a node, or None if the dump does not tell.
        attached_to: The nodes that list the volume in ``volumesAttached``.
    """

    name: str
    is_single_pod: bool
    is_attachable: bool | None
    attached_to: tuple[str, ...]


@frozen(cache_hash=True)
class PodSpec:
    """The scheduling constraints of a pod.

    Attributes:
        node_selectors: Its ``nodeSelector`` and its required node affinity. All must match.
        volume_selectors: The nodes from which each of its volumes can be reached.
        drivers: The CSI drivers of its volumes.
        doubts: Constraints that are not modelled. They may keep the pod from running anywhere.
        system: The operating system in ``spec.os``. The kubelet checks it, but the scheduler does not.
        features: The features that its node must declare.
    """

    requests: frozenset[tuple[str, int]]
    node_selectors: frozenset[NodeSelector]
    tolerations: tuple[Toleration, ...]
    affinity: frozenset[PodTerm]
    anti_affinity: frozenset[PodTerm]
    spread: frozenset[SpreadConstraint]
    volume_selectors: frozenset[NodeSelector]
    exclusive_claims: frozenset[Claim]
    drivers: frozenset[str]
    priority: int
    may_preempt: bool
    doubts: tuple[Doubt, ...]
    system: str
    features: frozenset[str]


class Kind(StrEnum):
    DEPLOYMENT = "Deployment"
    STATEFUL_SET = "StatefulSet"
    DAEMON_SET = "DaemonSet"
    REPLICA_SET = "ReplicaSet"
    REPLICATION_CONTROLLER = "ReplicationController"
    JOB = "Job"
    POD = "Pod"
    INSTANCE_MANAGER = "InstanceManager"
    """Longhorn's pod for one node. A drain evicts it, and it comes back with the node."""
    GUARD = "GuardPod"
    """An OpenShift pod that represents a static pod in a disruption budget.

    It has no owner. Like an instance manager, it is evicted by a drain and comes back with its node.
    """


PER_NODE_KINDS = frozenset({Kind.DAEMON_SET, Kind.INSTANCE_MANAGER, Kind.GUARD})


@frozen(eq=False)
class Workload:
    """A controller, or a bare pod.

    Attributes:
        name: ``namespace/name``.
        kind: A `Kind`, or the kind of another controller.
        wanted: The number of pods that it should have.
        is_ordered: Whether it creates a pod only when all earlier ones are ready.
        has_scale: Whether `wanted` was read from the controller, as disruption budgets require.
        doubt: Why the controller may behave differently from the model.
        waits_for_old_pod: Whether it creates a replacement only after the old pod has ended.
        retries: How many pods a Job can lose without failing, or None if there is no limit.
        is_incomplete: Whether its status reports more ready pods than the dump has. They may be on any node.
        all_doubts: Every candidate for `doubt`, including the accepted ones.
        template: The constraints of a DaemonSet's pod for a new node, if the dump has them.
    """

    name: str
    kind: str
    wanted: int
    is_ordered: bool = False
    has_scale: bool = False
    doubt: Doubt | None = None
    waits_for_old_pod: bool = False
    retries: int | None = None
    is_incomplete: bool = False
    all_doubts: tuple[Doubt, ...] = ()
    template: PodSpec | None = None

    @property
    def is_per_node(self) -> bool:
        """Whether each of its pods serves one node, and is not needed without that node."""
        return self.kind in PER_NODE_KINDS


@frozen(eq=False)
class Pod:
    """A pod, or a replica that its controller has yet to create.

    Attributes:
        workload: The workload that it belongs to, or None for a static pod.
        replacement: The constraints of the pod that would replace it, or its own if it has no node yet.
        gets_ready: Whether its replacement will become ready, or None if it may or may not.
        added_labels: The keys of its labels that its template lacks.
        takes_room: Whether its requests count against its node. They do not if it is terminating and nothing
            delays its end.
        is_unschedulable: Whether the scheduler has reported that no node fits.
        is_overdue: Whether it is still terminating after its grace period.
        started: When it started, in seconds since the epoch.
        is_running: Whether a kubelet that still answers reports it as ready, even if the node is not.
    """

    name: str
    namespace: str
    labels: Mapping[str, str]
    workload: Workload | None
    node: str | None
    phase: Phase
    spec: PodSpec
    replacement: PodSpec
    gets_ready: bool | None = True
    ordinal: int = 0
    added_labels: frozenset[str] = frozenset()
    takes_room: bool = True
    has_finalizer: bool = False
    is_unschedulable: bool = False
    is_overdue: bool = False
    started: int = JUST_STARTED
    is_running: bool = False

    @property
    def full_name(self) -> str:
        return f"{self.namespace}/{self.name}"

    @property
    def may_never_end(self) -> bool:
        """Whether it may stay terminating although its node is up."""
        return self.has_finalizer or self.is_overdue

    @property
    def is_per_node(self) -> bool:
        return self.workload is None or self.workload.is_per_node

    @property
    def is_node_bound(self) -> bool:
        """Whether it is a static pod or belongs to a DaemonSet, so that a drain leaves it on its node."""
        return self.workload is None or self.workload.kind == Kind.DAEMON_SET


@frozen(eq=False)
class DisruptionBudget:
    """A PodDisruptionBudget.

    Attributes:
        desired: The number of pods that must stay ready, or None if it cannot be computed from the dump.
        is_relative: Whether `desired` depends on the scale of the pods' controllers.
        is_broken: Whether Kubernetes cannot compute the budget, and so allows no disruption.
        evicts_unready: Whether ``unhealthyPodEvictionPolicy`` is ``AlwaysAllow``.
        operator: The operator that manages it and may relax it or move its pods during a drain, or "".
        doubts: Its fields that are not modelled, and a status that is out of date.
    """

    name: str
    selector: Selector
    pods: tuple[Pod, ...]
    desired: int | None
    is_relative: bool
    is_broken: bool
    evicts_unready: bool
    operator: str
    doubts: tuple[Doubt, ...]

    @property
    def doubt_name(self) -> str:
        """The name to pass to ``--accept`` to assume that the budget's operator lets a drain proceed."""
        return f"budget:{self.name}"

    @property
    def has_guards(self) -> bool:
        """Whether it covers only OpenShift's guard pods."""
        return {pod.workload and pod.workload.kind for pod in self.pods} == {Kind.GUARD}


@frozen(eq=False)
class Quota:
    """The part of a ResourceQuota that applies to pods. Amounts are keyed by the quota's resource names.

    Attributes:
        used: A lower and an upper bound on the current usage. The lower one sums the dumped pods, and the
            upper one also considers the quota's status.
        held: How much each pod in its scope uses now.
        charged: How much the replacement of each pod would use, if it may be in scope.
        unspecified: For each pod whose replacement lacks a request or limit that the quota requires, the name
            of that request or limit.
        unsure: The pods whose replacements may be out of scope after all, or may get the missing request or
            limit from admission.
    """

    name: str
    hard: Mapping[str, int]
    used: Mapping[str, tuple[int, int]]
    held: Mapping[Pod, Mapping[str, int]]
    charged: Mapping[Pod, Mapping[str, int]]
    unspecified: Mapping[Pod, str]
    unsure: frozenset[Pod]


class Refusal(NamedTuple):
    """A certain refusal of a new pod: the kind of obstacle, and the name of the object that causes it."""

    obstacle: Obstacle
    name: str


class Need(Enum):
    """A step of a recovery or a drain, other than creating a pod, that sends requests to the API server."""

    START = auto()
    """Bind and start a new pod."""
    TAINT = auto()
    """Mark and taint a lost node."""
    EXPEL = auto()
    """Delete a pod from a tainted node. It is not tried again."""
    CORDON = auto()
    """Cordon or uncordon a node. It is not tried again."""
    EVICT = auto()
    """Evict a pod in a drain. It is not tried again."""
    END = auto()
    """Remove a pod that was evicted or preempted."""
    JOIN = auto()
    """Add a surge node, and remove the old one."""


@frozen(eq=False)
class Webhook:
    """An admission webhook that refuses requests unless one of its pods is ready.

    Attributes:
        backends: The pods that serve it.
        covered: The pods whose replacements it may be called for. The value is True if it certainly is.
        needs: For each other step that may call it, the pods concerned, each with a description of one
            request.
        is_replaceable: Whether its Service also selects the replacements of its backends.
        doubt: Why its backends are not known, or None if they are.
        is_unserved: Whether its Service is absent or selects no pod, and it has no ``matchConditions``.
        has_conditions: Whether it has ``matchConditions``, which are not evaluated.
    """

    name: str
    backends: tuple[Pod, ...]
    covered: Mapping[Pod, bool]
    needs: Mapping[Need, Mapping[Pod, str]]
    is_replaceable: bool
    doubt: Doubt | None
    is_unserved: bool
    has_conditions: bool


@frozen(eq=False)
class Admission:
    """The admission controls that can refuse a new pod or an eviction.

    Attributes:
        refused: The pods whose replacements a built-in admission plugin refuses, whatever the failure.
    """

    quotas: tuple[Quota, ...]
    webhooks: tuple[Webhook, ...]
    refused: Mapping[Pod, Refusal | Doubt]


@frozen(eq=False)
class Unmodelled:
    """The doubts that arise from fields and objects that the model does not cover.

    Attributes:
        pods: The doubts about the replacement of each pod.
        evictions: The doubts about the eviction of each pod.
        nodes: The doubts about each node, by name.
        elsewhere: The doubts in `pods` that apply only on other nodes than the one where the pod already
            runs.
    """

    pods: Mapping[Pod, Sequence[Doubt]]
    evictions: Mapping[Pod, Sequence[Doubt]]
    nodes: Mapping[str, Sequence[Doubt]]
    elsewhere: Mapping[Pod, Sequence[Doubt]]


@frozen
class Platform:
    """Where a cluster runs: the names of its managed service and autoscaler, and whether it is in a cloud."""

    service: str
    autoscaler: str
    is_cloud: bool


@frozen(eq=False)
class Cluster:
    """A whole cluster.

    Attributes:
        gaps: Parts missing from the dump that could change any answer.
        is_damaged: Whether whole lists of objects may be missing from the dump. If so, no failure can pass.
        strays: The pods of each node that is not in the dump.
        accepted: The names of the doubts that the user takes to be harmless.
        remarks: What was skipped or assumed in reading the dump.
        assumptions: Short forms of the assumptions about the dump on which the verdict rests.
        looks_partial: Whether the dump seems to cover only a part of the cluster.
    """

    nodes: tuple[Node, ...]
    workloads: tuple[Workload, ...]
    pods: tuple[Pod, ...]
    budgets: tuple[DisruptionBudget, ...]
    gaps: tuple[Doubt, ...]
    is_damaged: bool
    strays: Mapping[str, tuple[Pod, ...]]
    admission: Admission
    unmodelled: Unmodelled
    platform: Platform
    accepted: frozenset[str]
    remarks: tuple[str, ...] = ()
    assumptions: tuple[str, ...] = ()
    looks_partial: bool = False

    @cached_property
    def zones(self) -> Mapping[str, tuple[str, ...]]:
        """The names of the nodes in each zone."""
        zones = sorted({node.zone for node in self.nodes} - {""})
        return {zone: tuple(node.name for node in self.nodes if node.zone == zone) for zone in zones}
