"""A cluster, reduced to the facts that decide eviction and placement."""

from collections.abc import Mapping, Sequence
from enum import Enum, StrEnum, auto
from typing import NamedTuple

from attrs import Factory, frozen

from seatrial.audit.cause import Doubt
from seatrial.audit.model.problem import JUST_STARTED, Obstacle, Phase
from seatrial.audit.selectors import CORDON, NodeSelector, Selector, Taint, Toleration

TOPOLOGY_PREFIX, OLD_TOPOLOGY_PREFIX = "topology.kubernetes.io/", "failure-domain.beta.kubernetes.io/"

OBJECT_COUNT = "count/pods"
"""Unlike the other resources of a quota, it counts a pod for as long as the object exists."""

PORT_PREFIX = "host port "
PORT_CAPACITY = 1000
"""Host ports count as resources. A pod takes all of a port, or one unit if it binds a single address."""


@frozen(eq=False)
class Node:
    """A node. `readiness` is the status of its Ready condition. CPU is in millicores."""

    name: str
    labels: Mapping[str, str]
    taints: tuple[Taint, ...]
    allocatable: Mapping[str, int]
    readiness: str
    addresses: frozenset[str]
    operating_system: str = ""
    drivers: frozenset[str] | None = None
    """Its CSI drivers, if its CSINode is in the dump."""
    lacks_network: bool = False
    """Whether its kubelet reports that it is not ready for want of a network plugin."""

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
class PodTerm:
    """The pods that a required affinity or anti-affinity term refers to.

    Attributes:
        namespaces: The namespaces that certainly match.
        uncertain: Those that may match, because their labels are not in the dump.
    """

    topology: str
    selector: Selector
    namespaces: frozenset[str]
    uncertain: frozenset[str] = frozenset()


@frozen(cache_hash=True)
class SpreadConstraint:
    """A topology spread constraint with ``whenUnsatisfiable: DoNotSchedule``."""

    topology: str
    selector: Selector
    max_skew: int
    min_domains: int
    honors_affinity: bool
    honors_taints: bool


@frozen(cache_hash=True)
class Claim:
    """A claim that only one node, or if it `is_single_pod` only one pod, can use at a time.

    Attributes:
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
        system: The operating system that it names. The kubelet checks it, but the scheduler does not.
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
    system: str = ""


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
    """OpenShift's stand-in for a static pod in a budget. It has no owner, but comes back in the same way."""


PER_NODE_KINDS = frozenset({Kind.DAEMON_SET, Kind.INSTANCE_MANAGER, Kind.GUARD})


@frozen(eq=False)
class Workload:
    """A controller, or a bare pod.

    Attributes:
        name: ``namespace/name``.
        kind: A `Kind`, or the kind of another controller.
        is_ordered: Whether it creates a pod only when all earlier ones are ready.
        has_scale: Whether `wanted` was read from the controller, as disruption budgets require.
        doubt: Why the controller may behave differently from the model.
        waits_for_old_pod: Whether it replaces a pod only once that has ended.
        retries: How many pods a Job can lose without failing, or None if there is no limit.
        is_incomplete: Whether it has ready pods that are not in the dump, on any node.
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
        workload: None for a static pod.
        replacement: The constraints of the pod that would replace it, or its own if it has no node yet.
        gets_ready: Whether that pod will become ready, or None if it may or may not.
        added_labels: The keys of its labels that its template lacks.
        takes_room: False if it is terminating, and nothing holds it back.
        is_overdue: Whether it is still terminating after its grace period.
        started: When it started, in seconds.
        is_unschedulable: Whether the scheduler has reported that no node fits.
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
        """Whether it belongs to its node, so that a drain leaves it there and nothing replaces it."""
        return self.workload is None or self.workload.kind == Kind.DAEMON_SET


@frozen(eq=False)
class DisruptionBudget:
    """A PodDisruptionBudget.

    Attributes:
        desired: The number of pods that must stay ready, or None if it cannot be computed from the dump.
        is_relative: Whether that number depends on the scale of the pods' controllers.
        is_broken: Whether Kubernetes cannot compute it either, and so allows no disruption.
        evicts_unready: Whether ``unhealthyPodEvictionPolicy`` is ``AlwaysAllow``.
        operator: What manages it, and so may relax it or move its pods during a drain.
        doubts: Its fields that are not modelled, and a status that is out of date.
    """

    name: str
    selector: Selector
    pods: tuple[Pod, ...]
    desired: int | None
    is_relative: bool
    is_broken: bool
    evicts_unready: bool
    operator: str = ""
    doubts: tuple[Doubt, ...] = ()

    @property
    def doubt_name(self) -> str:
        """The name by which a user accepts that its operator lifts it."""
        return f"budget:{self.name}"

    @property
    def has_guards(self) -> bool:
        """Whether it covers only OpenShift's guard pods."""
        return {pod.workload and pod.workload.kind for pod in self.pods} == {Kind.GUARD}


@frozen(eq=False)
class Quota:
    """The part of a ResourceQuota that applies to pods. All amounts are by the quota's resource names.

    Attributes:
        used: The least and the most that is in use, by the dumped pods and by the quota's status.
        held: What each pod in its scope contributes to that.
        charged: What the replacement of each such pod would take.
        unspecified: For a pod that lacks a request or limit that the quota requires, its name.
        unsure: The pods whose replacements may yet be out of its scope, or get what they lack.
    """

    name: str
    hard: Mapping[str, int]
    used: Mapping[str, tuple[int, int]]
    held: Mapping[Pod, Mapping[str, int]]
    charged: Mapping[Pod, Mapping[str, int]]
    unspecified: Mapping[Pod, str]
    unsure: frozenset[Pod] = frozenset()


class Refusal(NamedTuple):
    """What certainly refuses a new pod, and its name."""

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
    """A webhook that refuses requests unless one of its `backends` is ready.

    Attributes:
        covered: The pods whose replacements it may be called for, each with whether it certainly is.
        needs: The other steps that may call it, with the pods that they concern and one request for each.
        is_replaceable: Whether its Service also selects the replacements of its backends.
        doubt: Why its backends are not known.
        is_unserved: Whether its Service is absent or selects no pod, and no condition can spare a request.
        has_conditions: Whether it has ``matchConditions``, which are not evaluated.
    """

    name: str
    backends: tuple[Pod, ...]
    covered: Mapping[Pod, bool]
    needs: Mapping[Need, Mapping[Pod, str]] = Factory(dict)
    is_replaceable: bool = True
    doubt: Doubt | None = None
    is_unserved: bool = False
    has_conditions: bool = False


@frozen(eq=False)
class Admission:
    """What can refuse a new pod, or an eviction.

    Attributes:
        refused: The pods whose replacements a built-in admission plugin refuses, whatever the failure.
    """

    quotas: tuple[Quota, ...] = ()
    webhooks: tuple[Webhook, ...] = ()
    refused: Mapping[Pod, Refusal | Doubt] = Factory(dict)


@frozen(eq=False)
class Unmodelled:
    """What the model leaves out about the replacements of pods, about their evictions, and about nodes.

    `elsewhere` has those doubts of `pods` that do not apply on the node where the pod already runs.
    """

    pods: Mapping[Pod, Sequence[Doubt]] = Factory(dict)
    evictions: Mapping[Pod, Sequence[Doubt]] = Factory(dict)
    nodes: Mapping[str, Sequence[Doubt]] = Factory(dict)
    elsewhere: Mapping[Pod, Sequence[Doubt]] = Factory(dict)


@frozen
class Platform:
    """The managed service and the autoscaler, if any, and whether the nodes are in a cloud."""

    service: str = ""
    autoscaler: str = ""
    is_cloud: bool = False


@frozen(eq=False)
class Cluster:
    """A whole cluster.

    Attributes:
        gaps: Parts missing from the dump that could change any answer.
        is_damaged: Whether it is known to lack whole lists, so that no failure is known to be survived.
        strays: The pods of each node that is not in the dump.
        remarks: What was skipped or assumed in reading the dump.
        assumptions: Those remarks on which a verdict rests, in a few words each.
        accepted: The names of the doubts that the user takes to be harmless.
    """

    nodes: tuple[Node, ...]
    workloads: tuple[Workload, ...]
    pods: tuple[Pod, ...]
    budgets: tuple[DisruptionBudget, ...]
    gaps: tuple[Doubt, ...] = ()
    is_damaged: bool = False
    strays: Mapping[str, tuple[Pod, ...]] = Factory(dict)
    admission: Admission = Admission()
    unmodelled: Unmodelled = Unmodelled()
    platform: Platform = Platform()
    remarks: tuple[str, ...] = ()
    assumptions: tuple[str, ...] = ()
    accepted: frozenset[str] = frozenset()
    zones: Mapping[str, tuple[str, ...]] = Factory(lambda self: _zones(self.nodes), takes_self=True)


def _zones(nodes: tuple[Node, ...]) -> dict[str, tuple[str, ...]]:
    zones = sorted({node.zone for node in nodes} - {""})
    return {zone: tuple(node.name for node in nodes if node.zone == zone) for zone in zones}
