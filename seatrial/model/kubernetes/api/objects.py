"""The API objects stored in etcd, and the identities of API clients."""

from attrs import field, frozen

from seatrial.core.encoding import OMIT_DEFAULT
from seatrial.core.process import ProcessId, TextEnum
from seatrial.support.text import Identifier, Text, joined, say


class NodeName(str):
    """The name of a node, which is the name of its host: ``w1``."""

    __slots__ = ()


class Address(str):
    """A pod's IP address. ``w1/1`` is the first address in the range of node w1."""

    __slots__ = ()


Key = tuple[str, str]
"""An object's kind and name, which identify it uniquely."""


def key_words(key: Key) -> tuple[str, str]:
    """Return the kind and name of a key as users read them. Trace ids hash the kind ``thing``."""
    kind, name = key
    return (say("test object") if kind == "thing" else kind), name


def describe_deletion(key: Key) -> Text:
    """Describe the deletion of a key."""
    return say("{} {} deleted", *key_words(key))


@frozen(cache_hash=True)
class Pod:
    """A Pod object. `uid` distinguishes it from a later pod with the same name.

    `address` is None until the kubelet reports the pod as running. `deleting` marks a terminating pod, which
    is removed once its kubelet has stopped it. `evicted` marks a deletion by the node lifecycle controller.
    """

    name: str
    uid: int = 0
    node: NodeName | None = None
    address: Address | None = None
    deleting: bool = False
    evicted: bool = False

    @property
    def key(self) -> Key:
        return ("pod", self.name)

    @property
    def is_ready(self) -> bool:
        return self.address is not None

    def __str__(self) -> str:
        location = " on {}" if self.node else ""
        location += " at {}" if self.address else ""
        text = say(f"pod {{}}{location}", self.name, self.node, self.address)
        return say("{} (deleting)", text) if self.deleting else text


@frozen(cache_hash=True)
class UnreadyPod(Pod):
    """A running pod on an unreachable node, as the ReplicaSet controller lists it."""

    @property
    def is_ready(self) -> bool:
        return False

    def __str__(self) -> str:
        return say("{} (not ready)", super().__str__())


@frozen(cache_hash=True)
class BarePod(Pod):
    """A pod without labels. No controller owns or replaces it, and no Service selects it."""


@frozen(cache_hash=True)
class StatefulPod(BarePod):
    """A StatefulSet's pod in a whole cluster. The ReplicaSet controller ignores it."""

    @property
    def ordinal(self) -> int:
        return int(self.name.rpartition("-")[2])


@frozen(cache_hash=True)
class Node:
    """A Node object, with its capacity in pods.

    An unreachable node can have two taints: NoSchedule (`tainted`) keeps new pods off it, and NoExecute
    evicts its pods. This class has both or neither, and no labels. `DetailedNode` covers the other cases.
    They are separate classes because trace ids hash the fields of this one.
    """

    name: NodeName
    capacity: int = 1
    tainted: bool = False

    @property
    def key(self) -> Key:
        return ("node", self.name)

    @property
    def no_execute(self) -> bool:
        return self.tainted

    @property
    def zone(self) -> str:
        return ""

    @property
    def excluded(self) -> bool:
        return False

    def with_taints(self, *, no_schedule: bool, no_execute: bool) -> "Node":
        """Return the node with exactly these taints, as a plain `Node` if possible."""
        if no_schedule == no_execute and not self.zone and not self.excluded:
            return Node(self.name, self.capacity, no_schedule)
        return DetailedNode(
            self.name,
            self.capacity,
            no_schedule,
            no_execute=no_execute,
            zone=self.zone,
            excluded=self.excluded,
        )

    def __str__(self) -> str:
        return say("node {} (unreachable)" if self.tainted else "node {}", self.name)


@frozen(cache_hash=True)
class DetailedNode(Node):
    """A Node object with labels, or with only one of the two taints.

    Attributes:
        no_execute: Whether it has the NoExecute taint.
        zone: Its label ``topology.kubernetes.io/zone``. The nodes without one form a zone of their own.
        excluded: Whether it has the label ``node.kubernetes.io/exclude-disruption``.
    """

    no_execute: bool = field(default=False, kw_only=True)
    zone: str = field(default="", kw_only=True)
    excluded: bool = field(default=False, kw_only=True)

    def __str__(self) -> str:
        details = (
            (self.zone, say("zone {}", Identifier(self.zone or ""))),
            (self.excluded, say("not counted")),
            (self.tainted, TaintEffect.NO_SCHEDULE),
            (self.no_execute, TaintEffect.NO_EXECUTE),
        )
        shown = joined(", ", (text for applies, text in details if applies))
        return say("node {} ({})" if shown else "node {}", self.name, shown)


class TaintEffect(TextEnum):
    """The effect of a taint."""

    NO_SCHEDULE = "NoSchedule"
    NO_EXECUTE = "NoExecute"


@frozen(cache_hash=True)
class Lease:
    """A Lease object, used for node heartbeats and leader election."""

    name: str
    holder: ProcessId
    renewals: int = 0

    def is_held_on_host_of(self, process: ProcessId) -> bool:
        """Return whether the holder runs on the same host as a process. Their ids end with the host."""
        return self.holder.partition("-")[2] == process.partition("-")[2]

    @property
    def key(self) -> Key:
        return ("lease", self.name)

    def __str__(self) -> str:
        times = "time" if self.renewals == 1 else "times"
        return say(f"lease {{}} of {{}} (renewed {{}} {times})", self.name, self.holder, self.renewals)


@frozen(cache_hash=True)
class Leadership(Lease):
    """A leader-election Lease. `transitions` counts the changes of holder."""

    transitions: int = 0


@frozen(cache_hash=True)
class Endpoints:
    """The ready addresses behind a Service. Without any, a whole cluster has the `terminating_` ones."""

    name: str
    addresses: frozenset[Address] = frozenset()
    terminating_: frozenset[Address] = field(default=frozenset(), repr=False, metadata={OMIT_DEFAULT: True})

    @property
    def routes(self) -> frozenset[Address]:
        """The addresses to which kube-proxy sends traffic. A terminating pod is the last resort."""
        return self.addresses or self.terminating_

    @property
    def key(self) -> Key:
        return ("endpoints", self.name)

    def __str__(self) -> str:
        text = say("endpoints {} {{{}}}", self.name, joined(", ", sorted(self.routes)))
        return say("{} (terminating)", text) if self.terminating_ else text


@frozen(cache_hash=True)
class Thing:
    """A generic object, such as a ConfigMap. Only its existence is modelled. Trace ids hash this name."""

    name: str

    @property
    def key(self) -> Key:
        return ("thing", self.name)

    def __str__(self) -> str:
        # Stored traces sort sets by text, so this must sort where "thing" did.
        return say("test object {}", self.name)


@frozen(cache_hash=True)
class Scale:
    """The desired number of pods of a Deployment or a StatefulSet, which may work only with a majority."""

    name: str
    replicas: int
    needs_majority_: bool = field(default=False, repr=False, metadata={OMIT_DEFAULT: True})

    @property
    def key(self) -> Key:
        return ("scale", self.name)

    def __str__(self) -> str:
        return say("{} with replicas: {}", self.name, self.replicas)


Value = Pod | Node | Lease | Endpoints | Thing | Scale


class Role(TextEnum):
    """The role of an authenticated API client."""

    USER = "user"
    KUBELET = "kubelet"
    PROXY = "proxy"
    SCHEDULER = "scheduler"
    REPLICA_SET = "replica set controller"
    STATEFUL_SET = "stateful set controller"
    NODE_LIFECYCLE = "node lifecycle controller"
    ENDPOINTS = "endpoints controller"
    ANONYMOUS = "anonymous"
    VIEWER = "viewer"


@frozen(cache_hash=True)
class Identity:
    """An authenticated client; kubelets and proxies have the name of their node."""

    id: ProcessId
    role: Role
    node: NodeName | None = None

    def __str__(self) -> str:
        return say("{} of {}", self.role, self.node) if self.node else str(self.role)


@frozen(cache_hash=True)
class ProcessState:
    """Base class for the local state of a cluster process."""

    id: ProcessId
