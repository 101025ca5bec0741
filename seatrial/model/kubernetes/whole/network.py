"""The links between hosts, and the server that each client has chosen."""

from attrs import field, frozen

from seatrial.core.encoding import OMIT_DEFAULT
from seatrial.core.process import Event, Outcome, ProcessId, TextEnum, replace
from seatrial.model.kubernetes import faults
from seatrial.model.kubernetes.faults import Faults
from seatrial.model.kubernetes.spec import BALANCER, USER, host_of, proxy_on
from seatrial.model.kubernetes.whole.conditions import (
    EXPIRY,
    QUOTA,
    STALL,
    BeginCondition,
    Condition,
    ConditionKind,
    EndCondition,
    HasCondition,
    RestoreAlarm,
    SaveAlarm,
)
from seatrial.model.kubernetes.workloads import Workload

Link = frozenset[str]
"""Two hosts. The load balancer counts as one."""


class Endpoint(TextEnum):
    """The address at which users, workers and kube-proxies reach the API. `BALANCER` stands for each."""

    RELIABLE = "reliable"
    """A load balancer that never fails."""
    BALANCER = "balancer"
    """A load balancer on one host."""
    VIP = "vip"
    """A virtual IP, which one control-plane node holds until it fails its health check."""
    FIXED = "fixed"
    """The address of the first control-plane node."""
    PER_NODE = "per-node"
    """Each node balances among the API servers by itself, as in k3s and RKE2."""
    KEEPALIVED = "keepalived"
    """A virtual IP in front of haproxy, which runs on every control-plane node."""

    @property
    def is_direct(self) -> bool:
        """Whether it is an address of one API server."""
        return self in {Endpoint.VIP, Endpoint.FIXED}

    @property
    def is_distributed(self) -> bool:
        """Whether a node can use every API server that it has a link to, whatever users reach."""
        return self in {Endpoint.PER_NODE, Endpoint.KEEPALIVED}

    @property
    def has_balancer(self) -> bool:
        """Whether nodes go through `BALANCER`. Otherwise, it links only users to the hosts."""
        return not self.is_direct and not self.is_distributed


@frozen(cache_hash=True)
class Network(Faults):
    """The faults of a whole cluster, with counters for its further budgets.

    Attributes:
        links: The links that are cut.
        choices: Pairs of a chooser and the host that it prefers. The load balancer, the user and a worker
            choose an API server, and an API server chooses an etcd member.
        zones: Pairs of a host and its zone. They never change.
        endpoint: The kind of API endpoint. It never changes.
        workloads: The user's own workloads, for the goals and the view. They never change.
        conditions: The conditions in force.
        backup_has_alarm: Whether the last backup was taken over the quota.
    """

    links: frozenset[Link] = frozenset()
    choices: frozenset[tuple[str, str]] = frozenset()
    zones: tuple[tuple[str, str], ...] = ()
    stops: int = 0
    operations: int = 0
    forced_deletions: int = 0
    member_changes: int = 0
    halts: int = 0
    restores: int = 0
    endpoint: Endpoint = field(default=Endpoint.RELIABLE, repr=False, metadata={OMIT_DEFAULT: True})
    workloads: tuple[Workload, ...] = field(default=(), repr=False, metadata={OMIT_DEFAULT: True})
    conditions: frozenset[Condition] = field(default=frozenset(), repr=False, metadata={OMIT_DEFAULT: True})
    backup_has_alarm: bool = field(default=False, repr=False, metadata={OMIT_DEFAULT: True})

    def has(self, kind: ConditionKind, host: str = "") -> bool:
        return bool(self.conditions) and Condition(kind.name, host) in self.conditions

    @property
    def is_over_quota(self) -> bool:
        return self.has(QUOTA)

    def may_be_backend(self, host: str) -> bool:
        """Return whether the network lets a host pass the endpoint's health check.

        kube-vip only renews a lease through its own API server, which fails over the quota. It knows nothing
        of the link to the users.
        """
        if self.endpoint is Endpoint.VIP:
            return not self.is_over_quota
        return self.are_linked(BALANCER, host) and not self._may_be_backup(host, BALANCER)

    def are_peers(self, first: str, second: str) -> bool:
        """Return whether two members can exchange Raft messages. One with a stalled disk handles none."""
        if self.conditions and (self.has(STALL, first) or self.has(STALL, second)):
            return False
        return self.are_linked(first, second)

    def connects(self, host: str, member: str) -> bool:
        """Return whether the API server on a host can connect to a running member."""
        return self.are_linked(host, member) and not (self.conditions and self.has(EXPIRY))

    def are_linked(self, first: str, second: str) -> bool:
        if BALANCER in self.dead and BALANCER in {first, second}:
            return False
        return not self.links or frozenset((first, second)) not in self.links

    def choice_of(self, chooser: str) -> str | None:
        return dict(self.choices).get(chooser) if self.choices else None

    @property
    def pins(self) -> frozenset[tuple[str, str]]:
        """The `choices` of the workers. The others change with nearly every request."""
        return frozenset(
            pair for pair in self.choices if pair[0] not in {USER, BALANCER} and not host_of(pair[0])
        )

    def carries(self, client: str, host: str) -> bool:
        """Return whether a client can connect to the API server on a host."""
        if client in self.cut or self.has(EXPIRY):
            return False
        if is_local(client, host) or (client == USER and self.choice_of(USER) is not None):
            return True
        origin = host_of(client)
        if origin and not self.endpoint.has_balancer:
            return self.are_linked(origin, host) and not self._may_be_backup(host, origin)
        if not self.are_linked(BALANCER, host) or self._may_be_backup(host, BALANCER):
            return False
        return not origin or (self.are_linked(origin, BALANCER) and self.are_linked(origin, host))

    def _may_be_backup(self, host: str, node: str) -> bool:
        """Return whether a host may leave keepalived's address to a control plane that a client has lost."""
        if self.endpoint is not Endpoint.KEEPALIVED:
            return False
        lost = {other for link in self.links if node in link for other in link - {node}}
        return any(other.startswith("cp") and self.are_linked(host, other) for other in lost - self.dead)


def is_local(client: str, host: str, endpoint: Endpoint = Endpoint.RELIABLE) -> bool:
    """Return whether a client bypasses the load balancer. kube-proxy does so in k3s, but not with kubeadm."""
    return host_of(client) == host and (client != proxy_on(host) or endpoint is Endpoint.PER_NODE)


@frozen(cache_hash=True)
class CutLinks:
    """Cut some links, of which at least one is up."""

    links: frozenset[Link]


@frozen(cache_hash=True)
class HealLinks:
    """Restore some links, or all. At least one must be cut."""

    links: frozenset[Link] | None = None


@frozen(cache_hash=True)
class Reconnect:
    """Restore the links of an isolated worker for one `client`, while the `other` stays cut off."""

    client: ProcessId
    other: ProcessId
    links: frozenset[Link]


@frozen(cache_hash=True)
class Linked:
    """Guard: the members on two hosts can exchange messages, or cannot."""

    first: str
    second: str
    is_up: bool = True


@frozen(cache_hash=True)
class Carries:
    """Guard: the links between a client and the API server on a host are up, or are not."""

    client: str
    host: str
    is_up: bool = True


@frozen(cache_hash=True)
class Stranded:
    """Guard: a client reaches none of these hosts."""

    client: str
    hosts: tuple[str, ...]


@frozen(cache_hash=True)
class Choose:
    """A chooser turns to another host, or back to its default."""

    chooser: str
    host: str | None


@frozen(cache_hash=True)
class HasChosen:
    """Guard: a chooser prefers this host, or has its default."""

    chooser: str
    host: str | None


@frozen(cache_hash=True)
class Connect:
    """Guard: the load balancer can connect a client to a host. The network fills in its pin, `held`."""

    client: str
    host: str
    held: str | None = None


def react(network: Network, event: Event) -> Outcome | None:  # noqa: PLR0911  # one return per case
    """Apply a fault or check a guard. Return None if the event is disabled."""
    match event:
        case Carries(client, host, is_up):
            return Outcome(network) if network.carries(client, host) == is_up else None
        case Linked(first, second, is_up):
            return Outcome(network) if network.are_peers(first, second) == is_up else None
        case Connect(client, host) if network.carries(client, host):
            return Outcome(network, passes=replace(event, held=network.choice_of(host_of(client))))
        case Stranded(client, hosts):
            is_connected = any(host not in network.dead and network.carries(client, host) for host in hosts)
            return None if is_connected else Outcome(network)
        case CutLinks(links) if not links <= network.links:
            return Outcome(replace(network, links=network.links | links, cuts=network.cuts + 1))
        case HealLinks(links):
            remaining = frozenset() if links is None else network.links - links
            return None if remaining == network.links else Outcome(replace(network, links=remaining))
        case Reconnect(client, other, links) if links <= network.links:
            kept = frozenset(
                link for link in network.links if host_of(client) not in link or BALANCER in link
            )
            return Outcome(replace(network, links=kept, cut=network.cut - {client} | {other}))
        case Choose(chooser, host) if network.choice_of(chooser) != host:
            others = frozenset(pair for pair in network.choices if pair[0] != chooser)
            return Outcome(replace(network, choices=others if host is None else others | {(chooser, host)}))
        case HasChosen(chooser, host) if network.choice_of(chooser) == host:
            return Outcome(network)
    return _change_condition(network, event) or faults.react(network, event)


def _change_condition(network: Network, event: Event) -> Outcome | None:
    match event:
        case BeginCondition(condition) if condition not in network.conditions:
            return Outcome(replace(network, conditions=network.conditions | {condition}))
        case EndCondition(condition) if condition in network.conditions:
            return Outcome(replace(network, conditions=network.conditions - {condition}))
        case HasCondition(condition) if condition in network.conditions:
            return Outcome(network)
        case SaveAlarm(host) if not network.has(EXPIRY) and not network.has(STALL, host):
            return Outcome(replace(network, backup_has_alarm=network.is_over_quota))
        case RestoreAlarm():
            alarm = {Condition(QUOTA.name)}
            conditions = (
                network.conditions | alarm if network.backup_has_alarm else network.conditions - alarm
            )
            return Outcome(replace(network, conditions=conditions))
    return None
