"""The parts of a `KubernetesView`: hosts, components, etcd and API objects."""

from functools import cache
from typing import Literal, get_args

from attrs import astuple, field, frozen

from seatrial.core.errors import WrongUsage, unknown_name
from seatrial.core.field_reads import Watchable
from seatrial.core.view import (
    Items,
    Label,
    Member,
    Part,
    are_colliding_keys,
    as_member,
    hash_as,
    hashed_by_name,
)
from seatrial.model.kubernetes.whole.network import Endpoint
from seatrial.model.raft.quorum import majority
from seatrial.support.text import say

Phase = Literal["Pending", "Running", "Terminating"]
SandboxState = Literal["starting", "running", "failed", "stopping"]

CONTROLLERS = ("replicaset", "statefulset", "nodelifecycle", "endpoints")
COMPONENTS = ("apiserver", "etcd", "scheduler", "kubelet", "proxy", "runtime", *CONTROLLERS)

PROGRAM_ALIASES = {
    "kube-apiserver": "apiserver",
    "kube-scheduler": "scheduler",
    "kube-controller-manager": "controller-manager",
    "container-runtime": "runtime",
    "containerd": "runtime",
    "cri-o": "runtime",
}
"""The model's names of some programs, by their real names."""


class PhaseLabel(Label):
    """A `Phase`."""

    __slots__ = ()
    noun, values = "pod phase", get_args(Phase)


class StateLabel(Label):
    """A `SandboxState`."""

    __slots__ = ()
    noun, values = "sandbox state", get_args(SandboxState)


class TaintLabel(Label):
    """A taint of a node."""

    __slots__ = ()
    noun = "taint"
    values = ("NoSchedule", "NoExecute")


class ComponentLabel(Label):
    """The name of a component."""

    __slots__ = ()
    noun = "component"
    values = COMPONENTS


class ApiLabel(Label):
    """How the requests through an API server fare."""

    __slots__ = ()
    noun = "state of an API server"
    values = ("serving", "degraded", "failing", "down")


class EndpointLabel(Label):
    """A string in a view that says how clients reach the API servers, such as ``"balancer"`` or ``"vip"``.

    Comparing it with a string that is not a value of `Endpoint` raises an error.
    """

    __slots__ = ()
    noun = "API endpoint"
    values = tuple(endpoint.value for endpoint in Endpoint)


@cache
def workload_label(names: tuple[str, ...]) -> type[Label]:
    """Return the class of the labels that name one of a cluster's Deployments and StatefulSets."""
    return type("WorkloadLabel", (Label,), {"__slots__": (), "noun": "workload", "values": names})


class CategoryLabel(Label):
    """The category of a fault."""

    __slots__ = ()
    noun = "category"
    values = ("host", "zone", "partition", "condition", "program")


class Addresses(Items[str]):
    """IP addresses of pods. Looking for a pod or its name among them is an error."""

    __slots__ = ()

    def __contains__(self, address: object) -> bool:
        if address is not None and not (isinstance(address, str) and "/" in address):
            raise WrongUsage(f"{address!r} is not an address, such as 'w1/1'; use a pod's .address")
        return super().__contains__(address)


@as_member
@hashed_by_name
@frozen(repr=False, cache_hash=True)
class ComponentView(Part):
    """A program on a host.

    Attributes:
        name: ``"apiserver"``, ``"etcd"``, ``"scheduler"``, ``"kubelet"``, ``"proxy"``, or a controller:
            ``"replicaset"``, ``"statefulset"``, ``"nodelifecycle"`` or ``"endpoints"``. The container
            ``"runtime"`` is among a host's components only while it is stopped.
        host: The name of its host.
        is_up: Whether it is running and responds.
        is_leader: Whether it acts as the leader among its kind. One that was replaced may not know it yet.
    """

    name: str
    host: str
    is_up: bool
    is_leader: bool = False

    _identified_by = ("name", "host")

    def __repr__(self) -> str:
        return f"<{self.name} on {self.host}: {'leader' if self.is_leader else _status(is_up=self.is_up)}>"


@as_member
@hashed_by_name
@frozen(repr=False, cache_hash=True)
class MemberView(Part):
    """An etcd member.

    Attributes:
        name: The name of its host.
        is_up: Whether it is running.
        is_cut_off: Whether it is cut off from the other members.
        is_leader: Whether it acts as the leader, even if it has lost its quorum or was replaced.
        term: The latest term that it knows.
        is_learner: Whether it has no vote. A learner receives the log, but serves no API server.
    """

    name: str
    is_up: bool
    is_cut_off: bool
    is_leader: bool
    term: int
    is_learner: bool = False

    def __repr__(self) -> str:
        status = "leader" if self.is_leader else _status(is_up=self.is_up)
        if self.is_learner:
            status += ", learner"
        if self.is_cut_off:
            status += ", cut off"
        return f"<member {self.name}: {status}, term {self.term}>"


@frozen(repr=False)
class EtcdView(Part):
    """The etcd cluster.

    Attributes:
        members: Every member, up or down, with or without a vote.
    """

    members: tuple[MemberView, ...] = field(hash=False)  # hashing would mark them as keys; see `hash_as`
    _connected: frozenset[str] | None = None

    _identified_by = ()

    @property
    def leader(self) -> MemberView | None:
        """The member that acts as the leader in the highest term, if any. It may lack a quorum."""
        leaders = (member for member in self.members if member.is_leader)
        return max(leaders, key=lambda member: member.term, default=None)

    @property
    def voters(self) -> tuple[MemberView, ...]:
        """The members that count towards the quorum."""
        return Items([member for member in self.members if not member.is_learner])

    @property
    def learners(self) -> tuple[MemberView, ...]:
        """The members that have no vote."""
        return Items([member for member in self.members if member.is_learner])

    @property
    def quorum(self) -> int:
        """The size of a majority of `voters`."""
        return majority(len(self.voters))

    @property
    def connected(self) -> tuple[MemberView, ...]:
        """The voters that are up, and linked to the leader or to one that can become it.

        Without a quorum, they are the largest group that is left.
        """
        if self._connected is not None:
            return Items([member for member in self.members if member.name in self._connected])
        is_alone = len(self.members) == 1
        return Items(
            [member for member in self.members if member.is_up and (is_alone or not member.is_cut_off)]
        )

    @property
    def has_quorum(self) -> bool:
        """Whether a majority is `connected`, so that it has a leader or can elect one."""
        return len(self.connected) >= self.quorum

    @property
    def health(self) -> str:
        """A phrase such as "1 of 3 members is up". It counts the voters."""
        voters = self.voters
        count, total = len(self.connected), len(voters)
        if total == 1 and count == voters[0].is_up:
            template = "{} of {} member is up"
        elif count == sum(member.is_up for member in voters):
            template = "{} of {} members is up" if count == 1 else "{} of {} members are up"
        elif count == 1:
            template = "{} of {} members is up and connected"
        else:
            template = "{} of {} members are up and connected"
        health = say(template, count, total)
        for learner in self.learners:
            health = say("{}, not counting the learner {}", health, learner.name)
        return health

    def __repr__(self) -> str:
        leader = f"leader {self.leader.name}" if self.leader else "no leader"
        return f"<etcd: {self.health}, quorum {self.quorum}, {leader}>"


@as_member
@hashed_by_name
@frozen(repr=False, cache_hash=True)
class NodeView(Part):
    """A Node object.

    Attributes:
        name: The name of its host.
        capacity: The number of pods that fit on it.
        taints: ``"NoSchedule"``, ``"NoExecute"`` or both, once the control plane finds it unreachable.
    """

    name: str
    capacity: int
    taints: tuple[str, ...]

    @property
    def is_ready(self) -> bool:
        """Whether the control plane considers it reachable."""
        return not self.taints

    def __repr__(self) -> str:
        return f"<node {self.name}: {', '.join(('NotReady', *self.taints)) if self.taints else 'Ready'}>"


@as_member
@hashed_by_name
@frozen(repr=False, cache_hash=True)
class PodView(Part):
    """A Pod object. It has what was last reported; `SandboxView` has what really runs.

    Attributes:
        name: Such as ``"p1"``. With your own workloads, a Deployment has ``"api-p1"``, and a StatefulSet
            ``"postgres-0"``.
        node: The node that it is bound to, if any.
        phase: ``"Pending"``, ``"Running"`` or ``"Terminating"``, as ``kubectl get pods`` shows it.
        address: Its IP address, once it was reported as running. ``"w1/2"`` is the second one of node w1.
        is_bare: Whether ``kubectl`` created it in the full model, outside any workload and Service.
        workload: The name of the Deployment or StatefulSet that owns it, or None for a bare pod.
    """

    name: str
    node: str | None
    phase: Phase
    address: str | None
    is_bare: bool
    workload: str | None = None

    def __repr__(self) -> str:
        return f"<pod {self.name}: {self.phase}{f' on {self.node}' if self.node else ''}>"


@frozen(repr=False)
class WorkloadView(Part):
    """A Deployment or a StatefulSet.

    Attributes:
        name: Such as ``"web"``.
        replicas: The number of pods that it should have.
        pods: Its Pod objects, including those that are Pending or Terminating.
        serving: The number of its replicas that run and get users' traffic, as in the table of failures.
    """

    name: str
    replicas: int
    pods: tuple[PodView, ...] = field(hash=False)  # hashing would mark them as keys; see `hash_as`
    serving: int

    def __repr__(self) -> str:
        return f"<workload {self.name}: {self.serving} of {self.replicas} replicas serve>"


@frozen(repr=False)
class FaultView:
    """A fault that is in force.

    Attributes:
        category: ``"host"``, ``"zone"``, ``"partition"``, ``"condition"`` or ``"program"``.
        description: Such as ``"the zone a is lost"``.
    """

    category: str
    description: str

    def __repr__(self) -> str:
        return f"<fault: {self.description}>"


@frozen(repr=False, eq=False)
class SandboxView(Part):
    """The containers of a pod on a worker, whatever the API says about them.

    Attributes:
        pod: The pod's name.
        host: The worker's name.
        state: ``"starting"``, ``"running"``, ``"failed"`` (any of its containers) or ``"stopping"``.
        address: Its IP address.
    """

    pod: str
    host: str
    state: SandboxState
    address: str

    _identified_by = ("pod", "host", "address")

    def __eq__(self, other: object) -> bool:
        if isinstance(other, SandboxView):
            return astuple(self) == astuple(other)
        if are_colliding_keys(self, other):
            return True
        if isinstance(other, str | Member):
            raise WrongUsage(f"{self!r} is compared with {other!r}; compare its .pod with a pod's name")
        return NotImplemented

    def __hash__(self) -> int:
        return hash_as(self, self.pod)

    def __repr__(self) -> str:
        return f"<sandbox of {self.pod} on {self.host}: {self.state}>"


@as_member
@hashed_by_name
@frozen(repr=False)
class HostView(Part, Watchable):
    """A machine.

    Attributes:
        name: ``"cp1"`` is a control-plane node, ``"db1"`` an external etcd host, and ``"w1"`` a worker.
        is_up: Whether it is running.
        is_cut_off: Whether its etcd member is cut off from the others, or its kubelet or kube-proxy from the
            API servers.
        components: The programs on it, up or down.
        sandboxes: The pods that are really on it.
        routes: The addresses to which its kube-proxy sends the traffic of Services.
        member: Its etcd member, if any.
        node: Its Node object, if any.
        zone: Its zone, if the cluster has zones.
        api: For a control-plane node of the full model, whether its API server is ``"serving"``,
            ``"failing"`` or ``"down"``. It is ``"degraded"`` if only some of its etcd members have a leader.
        service_routes: In the full model, the name of the Service and the address for each of `routes`.
    """

    name: str
    is_up: bool
    is_cut_off: bool
    # Hashing the parts would add only their names, and would mark them as keys; see `hash_as`.
    components: tuple[ComponentView, ...] = field(hash=False)
    sandboxes: tuple[SandboxView, ...] = field(hash=False)
    routes: tuple[str, ...]
    member: MemberView | None = field(hash=False)
    node: NodeView | None = field(hash=False)
    zone: str | None = None
    api: str | None = None
    service_routes: tuple[tuple[str, str], ...] = ()

    def runs(self, name: str) -> bool:
        """Return whether a component or a pod with this name is running here."""
        name = PROGRAM_ALIASES.get(str(name), name)
        if name == "controller-manager":
            return any(map(self.runs, CONTROLLERS))
        if name == "kube-proxy":
            return self.runs("proxy")
        if name == "runtime":
            names = {str(component.name) for component in self.components}
            return self.is_up and "kubelet" in names and "runtime" not in names
        if name in COMPONENTS:
            return any(component.name == name and component.is_up for component in self.components)
        if not name[-1:].isdigit():  # the name of every pod has a number
            raise unknown_name("component", name, COMPONENTS, owner="the model")
        return any(sandbox.pod == name and sandbox.state == "running" for sandbox in self.sandboxes)

    def __repr__(self) -> str:
        status = _status(is_up=self.is_up)
        if self.is_cut_off:
            status += ", cut off"
        if self.api in {"degraded", "failing"}:
            status += f", API {self.api}"
        if self.member is not None and self.member.is_learner:
            status += ", etcd learner"
        if not self.is_up:
            return f"<{self.name}: {status}>"
        components = (
            item.name + (" (leader)" if item.is_leader else "") + ("" if item.is_up else " (down)")
            for item in self.components
        )
        pods = (
            item.pod if item.state == "running" else f"{item.pod} ({item.state})" for item in self.sandboxes
        )
        parts = (status, ", ".join(components), f"runs {', '.join(pods)}" if self.sandboxes else "")
        return f"<{self.name}: {'; '.join(filter(None, parts))}>"


def _status(*, is_up: bool) -> str:
    return "up" if is_up else "down"
