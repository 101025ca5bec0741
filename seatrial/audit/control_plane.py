"""Decide whether the control plane survives a failure, with the quorum functions that Z3 proves."""

import re
from collections import Counter, defaultdict
from collections.abc import Collection, Iterable, Mapping, Sequence

from attrs import Factory, evolve, frozen

from seatrial.audit.cause import Cause, Doubt
from seatrial.audit.cluster import Cluster, Node, Pod
from seatrial.audit.dump.members import Member
from seatrial.audit.listing import all_of, counted, some_of
from seatrial.core.errors import WrongUsage
from seatrial.model.raft.quorum import is_quorum, majority
from seatrial.support.text import Identifier, joined, say

_ROLE = "node-role.kubernetes.io/"
_COMPONENTS = ("etcd", "kube-apiserver", "kube-scheduler", "kube-controller-manager")
_ALIASES = {"etcd-manager-main": "etcd", "etcd-server": "etcd", "etcd-member": "etcd"}
_COMPONENT_LABELS = ("component", "k8s-app", "app")
_MICROK8S = "node.kubernetes.io/microk8s-controlplane"
_SERVER_LABELS = (
    *(_ROLE + role for role in ("control-plane", "controlplane", "master", "api-server")),
    *(_MICROK8S, "node.kubernetes.io/master"),
)
"""Labels or taints that mark a control-plane node, whatever their value."""

_ROLE_LABELS = ("kubernetes.io/role", "node.kubernetes.io/role", "node.k0sproject.io/role", "k8sd.io/role")
_DQLITE_VOTERS = 3
"""The number of dqlite voters in a MicroK8s cluster with at least this many servers.

A smaller cluster has one voter. Any other servers stand by.
"""

_LOOPBACK = re.compile(r"localhost|127\..*|::1")

_SPREAD = say("run it on three nodes in three zones")

_INVISIBLE = {
    "etcd": Doubt(
        "etcd is not in the dump, and may be lost too",
        "pass --etcd-members or, if etcd runs in pods, dump all namespaces (-A)",
    ),
    "dqlite": Doubt("the dump does not tell which servers are dqlite's voters", "see microk8s status"),
}


@frozen
class Voter:
    """A voting member of etcd or dqlite, or a learner that is to become one.

    Attributes:
        host: The name of its node, or its own name if it is external.
        is_external: Whether it matches no node of the cluster.
        may_be_stale: Whether the dump suggests that it no longer runs, although the member list has it.
    """

    name: str
    host: str
    is_up: bool
    is_external: bool = False
    may_be_stale: bool = False


@frozen
class ControlPlane:
    """The hosts on which the components of the control plane run.

    Attributes:
        servers: The nodes on which the apiserver, the scheduler and the controller manager are up, by
            component. It is empty if the control plane is managed or was not found.
        voters: The voting members of the store. It is empty if they are not visible.
        stopped: The nodes on which each of the components in `servers` is down.
        zones: The zone of each node.
        suspects: The nodes that may host a member although no member could be matched to them.
        tolerance: How many of the `suspects` can certainly be lost without losing the quorum.
        service: The name of the managed service, if one was recognised.
        is_incomplete: Whether some control-plane pods are on nodes that are not in the dump.
    """

    servers: Mapping[str, frozenset[str]]
    voters: tuple[Voter, ...]
    learners: tuple[Voter, ...]
    suspects: frozenset[str]
    store: str = "etcd"
    tolerance: int = 0
    service: str = ""
    is_incomplete: bool = False
    stopped: Mapping[str, Sequence[str]] = Factory(dict)
    zones: Mapping[str, str] = Factory(dict)

    @property
    def topology(self) -> str:
        if not self.voters:
            return f"{self.store} not visible" if self.servers else "managed" if self.service else "not found"
        external = [voter.is_external for voter in self.voters if voter.is_up]
        return "external" if external and all(external) else "mixed" if any(external) else "stacked"

    @property
    def quorum(self) -> int | None:
        return majority(len(self.voters)) if self.voters else None

    @property
    def live_hosts(self) -> set[str]:
        """The nodes and external members on which a voter or another component is up."""
        return {voter.host for voter in self.remaining_voters(())}.union(*self.servers.values())

    def runs(self, component: str, lost: Collection[str]) -> bool:
        """Return whether a component still runs after a loss, or True if no servers are visible."""
        return not self.servers or any(node not in lost for node in self.servers[component])

    def remaining_voters(self, lost: Collection[str]) -> list[Voter]:
        return [voter for voter in self.voters if voter.is_up and voter.host not in lost]

    def writes(self, lost: Collection[str], *, is_zone: bool = False) -> bool | None:
        """Return whether writes survive the loss of some hosts, or None if the dump does not tell.

        The loss of a zone may also take external members, whose zones are not known.
        """
        if self._is_undecidable(lost, is_zone=is_zone):
            return None
        if not self.runs("kube-apiserver", lost):
            return False
        if not self.voters:
            may_be_elsewhere = is_zone and self.store == "etcd"
            is_tolerated = len(self.suspects.intersection(lost)) <= self.tolerance
            return True if self.servers and is_tolerated and not may_be_elsewhere else None
        remaining = self.remaining_voters(lost)
        if not is_quorum(len(remaining), len(self.voters)):
            return False
        remaining = [voter for voter in remaining if not voter.may_be_stale]
        unlocated = sum(voter.is_external for voter in remaining)
        at_risk = unlocated if is_zone else min(unlocated, len(self.suspects.intersection(lost)))
        return True if self.servers and is_quorum(len(remaining) - at_risk, len(self.voters)) else None

    def _is_undecidable(self, lost: Collection[str], *, is_zone: bool) -> bool:
        hosts = {*(voter.host for voter in self.voters)}.union(*self.servers.values())
        return self.is_incomplete and (is_zone or not hosts.isdisjoint(lost))

    def outage(self, lost: Collection[str], *, is_zone: bool) -> Cause | None:
        """Return why the control plane stops replacing pods after the loss of some hosts.

        The result is a `Cause` if it certainly stops, a `Doubt` if it may stop, and otherwise None.
        """
        if self._is_undecidable(lost, is_zone=is_zone):
            return Doubt("some nodes of the control plane are not in the dump", "dump all nodes")
        writes = self.writes(lost, is_zone=is_zone)
        remaining = len(self.remaining_voters(lost))
        if self.voters and not is_quorum(remaining, len(self.voters)):
            return Cause(
                say(
                    "{} has {} of {} left, and needs {}",
                    Identifier(self.store),
                    remaining,
                    counted(len(self.voters), "{} voter"),
                    self.quorum,
                ),
                self._quorum_remedy(lost, is_zone=is_zone),
                say("{} loses its quorum", Identifier(self.store)),
            )
        for component in self.servers:
            if not self.runs(component, lost):
                stopped = self.stopped[component]
                repair = say("first bring it back on {}, where it is down", all_of(stopped))
                return Cause(say("no {} is left", Identifier(component)), repair if stopped else _SPREAD)
        if writes is None and (stale := [voter.name for voter in self.voters if voter.may_be_stale]):
            return Doubt(
                say("the quorum depends on etcd members without a pod of their own: {}", all_of(stale)),
                "check them with etcdctl endpoint health, and remove any that are dead",
            )
        if writes is None and self.servers and self.voters:
            return Doubt(
                "etcd members that are not matched to nodes may be lost too",
                "list the zone's nodes and members in --lose",
            )
        return _INVISIBLE[self.store] if writes is None and self.servers else None

    def _quorum_remedy(self, lost: Collection[str], *, is_zone: bool) -> str:
        """Advise repairing the members that do not vote, and a new layout only if that is not enough."""
        steps = []
        if down := [voter.name for voter in self.voters if not voter.is_up]:
            steps.append(say("first repair or replace {} (down or unstarted)", all_of(down)))
        if self.learners:
            learners = all_of(learner.name for learner in self.learners)
            steps.append(say("promote {} from learner to voter", learners))
        size = len(self.voters) + len(self.learners)
        gone = [member.host for member in (*self.voters, *self.learners) if member.host in lost]
        if not is_quorum(size - len(gone), size):
            units = len({self.zones.get(host) for host in gone} if is_zone else gone)
            if units < 2 or size < 3:
                steps.append(_SPREAD)
            elif is_zone:
                steps.append(say("to survive the loss of {} zones, run it in {}", units, 2 * units + 1))
            else:
                steps.append(say("to survive the loss of {} voters, run {}", units, 2 * units + 1))
        return joined("; ", steps)

    def fatal_nodes(self) -> tuple[str, ...] | None:
        """Return a smallest set of nodes or external members whose loss stops writes, if one is known."""
        hosts = {*self.servers.get("kube-apiserver", ()), *(voter.host for voter in self.voters)}
        return self._smallest_fatal({host: (host,) for host in sorted(hosts)}) if self.voters else None

    def fatal_zones(self, zones: Mapping[str, Collection[str]]) -> tuple[str, ...] | None:
        """Return a smallest set of zones whose loss stops writes, if one is known."""
        fatal = self._smallest_fatal(zones) if zones else None
        is_located = self.topology == "stacked"
        return fatal if fatal is not None and (is_located or len(fatal) <= 1) else None

    def _smallest_fatal(self, units: Mapping[str, Collection[str]]) -> tuple[str, ...] | None:
        """Return the names of a smallest set of units whose loss stops writes, or None if none is known.

        `units` maps a name, such as that of a zone, to its hosts. Writes stop without a quorum or without an
        apiserver. It is therefore enough to try the units with the most voters, and all units with an
        apiserver.
        """
        by_voters = sorted(units, key=lambda unit: len(self.remaining_voters(units[unit])))
        apiservers = self.servers.get("kube-apiserver", frozenset())
        candidates = [by_voters[:count] for count in range(len(units) + 1)]
        candidates.append([unit for unit, hosts in units.items() if not apiservers.isdisjoint(hosts)])
        for candidate in sorted(candidates, key=len):
            if self.writes({host for unit in candidate for host in units[unit]}) is False:
                return tuple(sorted(candidate))
        return None


def find_control_plane(cluster: Cluster, members: Sequence[Member] | None, source: str = "") -> ControlPlane:
    """Locate the control plane by its pods or, where it runs as a service of the host, by node roles.

    Raises WrongUsage if the `members`, which were read from `source`, seem to belong to another cluster.
    """
    labelled = {node.name: _is_up(node) for node in cluster.nodes if is_server(node)}
    up = {node.name for node in cluster.nodes if _is_up(node)}
    hosts: dict[str, dict[str, bool]] = defaultdict(dict)  # component → node → whether it is up
    for name, server, pod in _component_pods(cluster, labelled):
        hosts[name][server] = hosts[name].get(server, False) or (pod.is_running and server in up)
    etcd = {node.name: _is_up(node) for node in cluster.nodes if _runs_etcd(node)} | hosts["etcd"]
    apiservers = hosts["kube-apiserver"] or labelled
    servers = {
        name: frozenset(node for node, is_up in (hosts[name] or apiservers).items() if is_up)
        for name in (_COMPONENTS[1:] if apiservers else ())
    }
    stopped = {name: sorted((hosts[name] or apiservers).keys() - up_on) for name, up_on in servers.items()}
    is_incomplete = any(
        pod.workload is None and _component(pod, node) in _COMPONENTS
        for node, pods in cluster.strays.items()
        for pod in pods
    )
    plane = ControlPlane(
        servers,
        voters=(),
        learners=(),
        suspects=frozenset(),
        service=cluster.platform.service,
        is_incomplete=is_incomplete,
        stopped=stopped,
        zones={node.name: node.zone for node in cluster.nodes},
    )
    if members is None:
        voters = tuple(Voter(node, node, is_up) for node, is_up in sorted(etcd.items()))
        suspects = frozenset(() if voters else (*apiservers, *labelled))
        plane = evolve(plane, voters=voters, suspects=suspects)
        return plane if voters else _with_dqlite(plane, cluster)
    located = [(member, _node_of(member, cluster.nodes)) for member in members]
    suspects = frozenset(etcd) - {node.name for _, node in located if node}
    if etcd and suspects == etcd.keys():
        raise WrongUsage(
            f"{source} may list another cluster's etcd: no member has the name or address of a node that "
            f"runs etcd here ({some_of(sorted(etcd))}); list this cluster's members, or leave the file out"
        )
    # Where etcd runs on nodes, each of them accounts for one member. Only those that are up vouch for
    # members without a node, because any such member may be the one that is down.
    vacancies = Counter[str | None](list(etcd or (node.name for node in cluster.nodes)))
    vacancies[None] = sum(etcd[host] for host in suspects) if etcd else len(members)
    listed = []
    for member, node in located:
        host = node.name if node else None
        if not member.is_learner:
            vacancies[host] -= member.is_started
            listed.append(
                evolve(_voter(member, node, etcd), may_be_stale=member.is_started and vacancies[host] < 0)
            )
    learners = tuple(_voter(member, node, etcd) for member, node in located if member.is_learner)
    return evolve(plane, voters=tuple(listed), learners=learners, suspects=suspects)


def _component_pods(cluster: Cluster, servers: Collection[str]) -> list[tuple[str, str, Pod]]:
    """Return ``(component, node, pod)`` for each pod of the control plane.

    A pod that belongs to a workload counts only if no static pod or host service runs that component.
    Otherwise it is taken to be an application's own etcd, or a second scheduler.
    """
    found = [
        (name, pod.node, pod)
        for pod in cluster.pods
        if pod.workload is None or (pod.namespace == "kube-system" and pod.node in servers)
        if pod.node and (name := _component(pod, pod.node))
    ]
    on_hosts = {name for name, _, pod in found if pod.workload is None}
    if "kube-apiserver" in on_hosts or any(
        _runs_etcd(node) or _MICROK8S in node.labels for node in cluster.nodes
    ):
        on_hosts.add("etcd")
    return [(name, host, pod) for name, host, pod in found if pod.workload is None or name not in on_hosts]


def is_server(node: Node) -> bool:
    """Return whether a node is marked as part of the control plane, by any of the common distributions."""
    keys = {*node.labels, *(taint.key for taint in node.taints)}
    roles = {node.labels.get(key) for key in _ROLE_LABELS}
    return not (keys.isdisjoint(_SERVER_LABELS) and roles.isdisjoint({"master", "control-plane"}))


def _runs_etcd(node: Node) -> bool:
    """Return whether a node's labels or operating system show that it runs an etcd member.

    k3s, RKE and RKE2 label such nodes. On Talos, etcd is a service of every control-plane node.
    """
    return _ROLE + "etcd" in node.labels or (node.operating_system.startswith("Talos") and is_server(node))


def _component(pod: Pod, node: str | None) -> str:
    """Return the control-plane component that a pod runs, judging by its labels and name, or ""."""
    names = [pod.labels[key] for key in _COMPONENT_LABELS if key in pod.labels]
    own_name = pod.name.removesuffix(f"-{node}")
    if pod.workload is None:
        names += [pod.labels.get("app.kubernetes.io/name", ""), own_name]
    else:  # a backup, an exporter or a Helm chart's etcd may mention the component in another label
        names = [names[0] if names else own_name]
    candidates = (_ALIASES.get(name, name.removeprefix("openshift-")) for name in names)
    return next((name for name in candidates if name in _COMPONENTS), "")


def _is_up(node: Node) -> bool:
    """Return whether a node's control-plane services can run: it is ready, or lacks only a network plugin."""
    return node.is_ready or node.lacks_network


def _with_dqlite(plane: ControlPlane, cluster: Cluster) -> ControlPlane:
    """Return the control plane with dqlite as its store if the cluster is MicroK8s, or else unchanged."""
    servers = [node for node in cluster.nodes if _MICROK8S in node.labels]
    if len(servers) in {1, _DQLITE_VOTERS}:
        voters = tuple(Voter(node.name, node.name, _is_up(node)) for node in servers)
        return evolve(plane, store="dqlite", voters=voters, suspects=frozenset())
    has_all_voters = sum(_is_up(node) for node in servers) >= _DQLITE_VOTERS
    return evolve(plane, store="dqlite", tolerance=int(has_all_voters)) if servers else plane


def _voter(member: Member, node: Node | None, etcd_hosts: Mapping[str, bool]) -> Voter:
    if node is None:
        return Voter(member.name, member.name, member.is_started, is_external=True)
    return Voter(member.name, node.name, member.is_started and etcd_hosts.get(node.name, _is_up(node)))


def _node_of(member: Member, nodes: Sequence[Node]) -> Node | None:
    """Return the only node that matches an etcd member by name, address or short host name, or None."""
    hosts = {host for host in member.hosts if not _LOOPBACK.fullmatch(host)}
    short_names = _short_names({member.name, *hosts})
    for matching in (
        [node for node in nodes if node.name == member.name],
        [node for node in nodes if hosts & {node.name, *node.addresses}],
        [node for node in nodes if short_names & _short_names({node.name})],
    ):
        if len(matching) == 1:
            return matching[0]
    return None


def _short_names(names: Iterable[str]) -> set[str]:
    return {short.lower() for name in names if not (short := name.partition(".")[0]).isdecimal()}
