"""Arrange a state like the diagrams of highly available topologies in the Kubernetes documentation.

From top to bottom: the workers, the load balancer, the control-plane nodes and the external etcd hosts.
"""

from collections.abc import Iterator, Sequence
from functools import cached_property
from typing import Any, Literal

from attrs import evolve

from seatrial.core.picture import Fact, Host, Part, Picture, Wire
from seatrial.model.kubernetes.api.objects import Endpoints, Lease, Thing
from seatrial.model.kubernetes.api.requests import Result
from seatrial.model.kubernetes.control_plane.apiserver import Apiserver
from seatrial.model.kubernetes.node.kubelet import Kubelet
from seatrial.model.kubernetes.runtime import State
from seatrial.model.kubernetes.spec import BALANCER, host_of, kubelet_on
from seatrial.model.kubernetes.store.state import Member, Store
from seatrial.model.kubernetes.user import User
from seatrial.model.kubernetes.whole.layout import INTRUDERS
from seatrial.properties.kubernetes.store import instances
from seatrial.properties.kubernetes.view_parts import (
    CONTROLLERS,
    ComponentView,
    EtcdView,
    HostView,
    NodeView,
    PodView,
    SandboxView,
)
from seatrial.scenarios.kubernetes.display.explanation import state_of, view_of
from seatrial.scenarios.kubernetes.display.routes import CLIENT
from seatrial.support.text import Identifier, clauses, joined, say

KINDS: dict[str, Literal["agent", "gateway", "controller", "store"]] = {
    "apiserver": "gateway",
    "etcd": "store",
    "kubelet": "agent",
    "proxy": "agent",
    "runtime": "agent",
    **dict.fromkeys(("scheduler", *CONTROLLERS), "controller"),
}

MAX_DESTINATIONS = 4


class ClusterPicture:
    """Builds the `Picture` of one cluster state: rows of hosts, and lines of facts such as etcd's health.

    It reads the state's `KubernetesView`, and the local states for details that the view omits.
    """

    def __init__(self, local_states: Sequence[Any]) -> None:
        self.view = view_of(tuple(local_states))
        self.store = state_of(Store, local_states)
        self.users = instances(User, local_states)
        self.processes = {
            str(local.id): local for local in local_states if isinstance(local, Apiserver | Kubelet)
        }
        self.workers = [host for host in self.view.workers if host not in self.view.control_planes]
        others = [host for host in self.view.hosts if host not in self.workers]
        self.external = [host for host in others if [item.name for item in host.components] == ["etcd"]]
        self.control_planes = [host for host in others if host not in self.external]

    @cached_property
    def has_backup(self) -> bool:
        """Whether there is a snapshot, or a restore has left a process ahead of etcd."""
        revision = self.store.latest.revision
        is_ahead = any((_revision(process) or 0) > revision for process in self.processes.values())
        return is_ahead or self.store.snapshot is not None

    @cached_property
    def has_objects(self) -> bool:
        """Whether to list each etcd member's data: there are generic objects, or only a store."""
        view = self.view
        is_store_only = bool(self.users) and not (view.nodes or view.pods) and view.balancer is None
        return is_store_only or any(map(_object_names, self.store.members))

    @cached_property
    def silent(self) -> list[NodeView]:
        """The nodes with a lease that no modelled kubelet renews."""
        leases = {lease.name for lease in self.store.latest.values(Lease)}
        return [node for node in self.view.nodes if node.name in leases and node.name not in self.view]

    @cached_property
    def pod_at(self) -> dict[str | None, str]:
        """Maps each pod IP address to the pod's name. For an unmodelled host, the API supplies it."""
        names = {pod.address: pod.name for pod in self.view.pods if pod.node not in self.view}
        return names | {sandbox.address: sandbox.pod for sandbox in self.view.sandboxes}

    def picture(self) -> Picture:
        rows = (
            [
                *self._intruders(),
                *(self._host(host, below=self._wire(host)) for host in self.workers),
                *map(self._silent, self.silent),
            ],
            [*self._balancer()],
            [*map(self._control_plane, self.control_planes)],
            [self._host(host, above=self._wire(host)) for host in self.external],
        )
        return Picture(
            tuple(tuple(row) for row in rows if row),
            (*self._health(), *self._outage(), *self._objects(), *self._requests()),
            star=say("acts as the leader"),
            workload=say("a pod on its node"),
            absent=say("a pod that is only in the API"),
            client=Identifier(CLIENT) if any(not host_of(user.id) for user in self.users) else "",
        )

    def _wire(self, host: HostView) -> Wire:
        return "unused" if not host.is_up else "cut" if host.is_cut_off else "connected"

    def _health(self) -> Iterator[Fact]:
        yield _etcd(self.view.etcd)

    def _intruders(self) -> Iterator[Host]:
        """Yield the host of each client that has a kubelet's certificate, but is not the modelled kubelet."""
        for user in self.users:
            if name := host_of(user.id):
                kubelet = Part(Identifier("kubelet"), (say("compromised"),), is_alarming=True, ids=[user.id])
                yield Host(Identifier(name), (kubelet,), below="connected")

    def _silent(self, node: NodeView) -> Host:
        kubelet = Part(Identifier("kubelet"), (say("sends no heartbeat"),), is_alarming=True)
        pods = (
            Part(Identifier(pod.name), (say("API: {}", Identifier(pod.phase)),), "absent")
            for pod in self.view.pods
            if pod.node == node.name
        )
        note = "" if node.is_ready else say("API: NotReady")
        return Host(Identifier(node.name), (kubelet, *pods), note, below="unused")

    def _balancer(self) -> Iterator[Host]:
        if (pool := self.view.balancer) is not None:
            note = say("forwards to {}", joined(", ", pool) or say("nobody"))
            above: Wire | None = "connected" if self.workers else None
            yield Host(say("load balancer"), note=note, above=above, below="connected", ids=[BALANCER])

    def _control_plane(self, host: HostView) -> Host:
        pool = self.view.balancer
        above: Wire | None = "connected" if self.workers or self.silent or pool is not None else None
        if above and (host.name not in pool if pool is not None else not host.is_up):
            above = "unused"
        has_peers = self.external or (host.member is not None and len(self.view.etcd.members) > 1)
        drawn = self._host(host, above, self._wire(host) if has_peers or host.is_cut_off else None)
        if host.is_up and host.member is not None and host.member.is_cut_off and not drawn.note:
            return evolve(drawn, note=say("its etcd only"))
        return drawn

    def _host(self, host: HostView, above: Wire | None = None, below: Wire | None = None) -> Host:
        parts = (*self._components(host), *self._pods(host))
        return Host(Identifier(host.name), parts, self._node(host), not host.is_up, above, below)

    def _node(self, host: HostView) -> str:
        """Return a host's note that its Node is not ready or has too many pods, or an empty string."""
        if host.node is None:
            return ""
        if not host.node.is_ready:
            is_reachable = host.is_up and not host.is_cut_off
            return say("API: NotReady (late heartbeat)") if is_reachable else say("API: NotReady")
        bound = sum(pod.node == host.name for pod in self.view.pods)
        return say("room for only {}", host.node.capacity) if bound > host.node.capacity else ""

    def _destinations(self, addresses: Sequence[str]) -> str:
        """Return the names of the pods at these IP addresses, with "a stale pod IP" for an unused address.

        Many are only counted.
        """
        names = self.pod_at
        if len(addresses) > MAX_DESTINATIONS:
            stale = sum(address not in names for address in addresses)
            text = say("{} pods", len(addresses))
            return say("{} (stale IPs: {})", text, stale) if stale else text
        pods = (
            Identifier(names[address]) if address in names else say("a stale pod IP") for address in addresses
        )
        if any(address not in names for address in addresses):
            return say("{}", [*pods])  # with "and", so that the next pod is not taken for the stale one
        return joined(", ", sorted(pods)) or say("nobody")

    def _components(self, host: HostView) -> Iterator[Part]:
        """Yield a box for each program on a host. Three or more controllers in the same state share a box."""
        controllers = [item for item in host.components if item.name in CONTROLLERS]
        are_alike = len(controllers) > 2 and len({(item.is_up, item.is_leader) for item in controllers}) == 1
        for item in host.components:
            name = "kube-proxy" if item.name == "proxy" else item.name
            notes = tuple(self._notes(host, item)) if host.is_up or item.name == "etcd" else ()
            is_misrouted = item.name == "proxy" and not {*host.routes} <= self.pod_at.keys()
            part = Part(
                Identifier(name),
                notes,
                is_down=not item.is_up,
                stands_out=item.is_leader and item.is_up,
                is_alarming=is_misrouted,
                kind=KINDS[item.name],
                ids=[f"{item.name}-{host.name}"],
            )
            if not are_alike or item not in controllers:
                yield part
            elif item is controllers[0]:
                ids = [f"{other.name}-{host.name}" for other in controllers]
                yield evolve(part, name=Identifier("controllers"), ids=ids)

    def _notes(self, host: HostView, component: ComponentView) -> Iterator[str]:
        """Yield the notes in a program's box, such as "hung", "stale cache" or the routes of kube-proxy."""
        process = self.processes.get(f"{component.name}-{host.name}")
        revision = None if process is None else _revision(process)
        if isinstance(process, Apiserver) and process.is_hung:
            yield say("hung")
        elif revision is not None and self.has_backup:
            yield say("revision {}", revision)
        elif revision is not None and isinstance(process, Apiserver) and self._is_behind(revision):
            yield say("stale cache")
        if component.name == "proxy" and (component.is_up or host.routes):
            yield say("sends to {}", self._destinations(host.routes))
        if component.name == "etcd":
            member = next(member for member in self.store.members if member.id == host.name)
            if self.has_backup:
                yield say("revision {}", member.data.revision)
            names = _object_names(member)
            # A member that died before the first generic write still holds the cluster's nodes and pods.
            if self.has_objects and (names or component.is_up or not self.view.nodes):
                yield say("data: {}", joined(", ", names) or say("empty"))
            if member.tail is not None and not isinstance(member.tail.value, Thing):
                yield say("uncommitted write")

    def _is_behind(self, revision: int) -> bool:
        """Return whether to label a cache as stale: it lacks writes, and clients choose their API server."""
        has_choice = len(self.control_planes) > 1 and self.view.balancer is None
        return has_choice and revision < self.store.latest.revision

    def _pods(self, host: HostView) -> Iterator[Part]:
        """Yield a box for each pod that runs on a host, and for each that is bound to it but does not run."""
        pods = {pod.name: pod for pod in self.view.pods}
        for sandbox in host.sandboxes:
            yield self._sandbox(sandbox, pods.get(sandbox.pod))
        present = {sandbox.pod for sandbox in host.sandboxes}
        for pod in self.view.pods:
            if pod.node == host.name and pod.name not in present:
                notes = (say("not running"), say("API: {}", Identifier(pod.phase)))
                yield Part(Identifier(pod.name), notes, "absent", is_alarming=pod.phase == "Running")

    def _sandbox(self, sandbox: SandboxView, pod: PodView | None) -> Part:
        """Return the box of a pod on its node, with a note where its API object `pod` disagrees."""
        states = {
            "starting": (say("starting"), "Pending"),
            "running": (say("running"), "Running"),
            "stopping": (say("stopping"), "Terminating"),
            "failed": (say("failed"), None),
        }
        state, expected = states[str(sandbox.state)]
        others = [other for other in self.view.sandboxes if other is not sandbox]
        shares_address = any(other.address == sandbox.address for other in others)
        if self._is_whole and len(containers := self._containers(sandbox)) > 1:
            state = say("{}, {}/{} ready", state, containers.count(State.RUNNING), len(containers))
        notes = [clauses(state, Identifier(f"IP {sandbox.address}") if shares_address else None)]
        if pod is None:
            notes.append(say("not in the API"))
        elif pod.node != sandbox.host:
            notes.append(say("API: on {}", pod.node) if pod.node else say("API: on no node"))
        elif pod.phase != expected:
            notes.append(say("API: {}", Identifier(pod.phase)))
        is_astray = (pod is None or pod.node != sandbox.host) and sandbox.pod != "static"
        is_twice = any(other.pod == sandbox.pod for other in others)
        is_alarming = is_astray or is_twice or shares_address or sandbox.state == "failed"
        return Part(Identifier(sandbox.pod), tuple(notes), "workload", is_alarming=is_alarming)

    @property
    def _is_whole(self) -> bool:
        return any(host.api for host in self.view.hosts)

    def _containers(self, sandbox: SandboxView) -> tuple[State, ...]:
        kubelet = self.processes[kubelet_on(sandbox.host)]
        assert isinstance(kubelet, Kubelet)
        return next(item.containers for item in kubelet.sandboxes if item.address == sandbox.address)

    def _outage(self) -> Iterator[Fact]:
        """Yield a fact on why the API is unavailable, if it is, unless etcd's fact already says why."""
        if self.view.serving:
            return
        if not any(host.runs("apiserver") for host in self.view.control_planes):
            yield Fact(say("no API server is up"), is_alarming=True)
        elif self.view.etcd.has_quorum:
            yield Fact(self.view.outage or "", is_alarming=True)

    def _objects(self) -> Iterator[Fact]:
        """Yield facts on state that no drawn host shows, such as unbound pods, endpoints and a backup."""
        view, hosts = self.view, {host.name for host in self.view.hosts}
        hosts |= {node.name for node in self.silent}
        pods = [
            say("{} {} on {}", pod.name, Identifier(pod.phase), pod.node)
            if pod.node
            else say("{} {}, on no node", pod.name, Identifier(pod.phase))
            for pod in view.pods
            if pod.node not in hosts
        ]
        nodes = [
            Identifier(f"{node.name} {'Ready' if node.is_ready else 'NotReady'}")
            for node in view.nodes
            if (self.silent or not node.is_ready) and node.name not in hosts
        ]
        if pods or nodes:
            yield Fact(say("API: {}", joined("; ", (*pods, *nodes))), name="pending")
        if self.store.latest.values(Endpoints):
            yield Fact(say("Service endpoints: {}", self._destinations(view.endpoints)))
        if not self._is_whole and not self.workers:
            for lease in self.store.latest.values(Lease):
                if lease.name == "scheduler":
                    yield Fact(say("the scheduler's lease is held by {}", lease.holder))
        if (snapshot := self.store.snapshot) is not None:
            names = joined(", ", (thing.name for thing in snapshot.values(Thing)))
            yield Fact(say("backup: {}", clauses(say("revision {}", snapshot.revision), names)))

    def _requests(self) -> Iterator[Fact]:
        """Yield facts on each user's latest request, and on acknowledged objects that a read omitted."""
        for user in self.users:
            client = Identifier(user.id if host_of(user.id) or user.who in INTRUDERS else "kubectl")
            if user.waits is not None:
                yield Fact(
                    say("{}: {}", client, say("{}: {}", user.waits, say("no answer yet"))), name="request"
                )
            elif user.outcomes:
                request, result = user.outcomes[-1]
                outcome = say("timed out") if result is Result.UNKNOWN else result
                text = say("{}: {}", client, say("{}: {}", request, outcome))
                yield Fact(text, is_alarming=result is not Result.ACKNOWLEDGED, name="request")
            if missed := sorted({name for name, _ in user.missed}):
                yield Fact(say("kubectl: a later read omits {}", missed), is_alarming=True)


def _revision(process: Apiserver | Kubelet) -> int | None:
    """Return the latest revision that a process has seen, or None if it is down or has no cache."""
    if isinstance(process, Apiserver):
        return None if process.cache is None else process.cache.revision
    return None if process.memory is None else process.memory.seen


def _object_names(member: Member) -> list[str]:
    """Return the names of the generic objects on a member's disk, committed or not."""
    names: list[str] = [Identifier(thing.name) for thing in member.data.values(Thing)]
    if member.tail is not None and isinstance(member.tail.value, Thing):
        names.append(say("{} (uncommitted)", member.tail.value.name))
    return names


def _etcd(etcd: EtcdView) -> Fact:
    up = sum(member.is_up for member in etcd.voters)
    count = clauses(say("{} of {} up", up, len(etcd.voters)), say("quorum {}", etcd.quorum))
    for learner in etcd.learners:
        count = clauses(count, say("learner {}", learner.name))
    health = count if up == len(etcd.connected) else etcd.health
    if not etcd.has_quorum:
        return Fact(
            say("etcd has no quorum: {}", health), is_alarming=True, is_lost_quorum=True, name="quorum"
        )
    leader = say("leader {}", etcd.leader.name) if etcd.leader else say("no leader")
    return Fact(say("etcd: {}", clauses(health, leader)), name="quorum")
