"""Add the links, zones and membership of a whole cluster to its picture."""

from collections.abc import Iterator
from typing import assert_never

from attrs import evolve

from seatrial.core.picture import Fact, Host, Part, Picture, Wire, Zone
from seatrial.model.kubernetes.spec import BALANCER
from seatrial.model.kubernetes.whole.conditions import EXPIRY, QUOTA, STALL, Condition
from seatrial.model.kubernetes.whole.network import Endpoint, Link, Network
from seatrial.properties.kubernetes.view_parts import ComponentView, HostView
from seatrial.scenarios.kubernetes.display.explanation import Locals, spare_hosts, state_of
from seatrial.scenarios.kubernetes.display.links import cut_from, describe_cuts, host_names, separated
from seatrial.scenarios.kubernetes.display.picture import ClusterPicture
from seatrial.support.text import Identifier, clauses, joined, say


class WholeClusterPicture(ClusterPicture):
    """Builds the picture of a whole cluster, adding cut links, zones, the API endpoint and membership.

    An etcd member that reaches no quorum is drawn as cut off. The hosts on one side of each cut have a note.
    """

    has_backup = False
    """Revisions are not shown, because a restore never turns them back in this model."""

    def __init__(self, local_states: Locals) -> None:
        super().__init__(local_states)
        self.links = [Link(link) for link in self.view.cut_links]
        self.members = {member.name for member in self.view.etcd.members}
        self.voters = {member.name for member in self.view.etcd.voters}
        self.spares = spare_hosts(local_states)
        self.annotated = {host for side, _ in separated(self.links) for host in side}
        network = state_of(Network, local_states)
        self.endpoint = network.endpoint
        self.zone_of = dict(network.zones)

    def picture(self) -> Picture:
        picture = super().picture()
        hosts = [host for row in picture.rows for host in row]
        zones = (
            Zone(zone, is_down=all(host.is_down for host in hosts if host.zone == zone))
            for zone in dict.fromkeys(self.zone_of.values())
        )
        return evolve(picture, zones=tuple(zones))

    def _balancer(self) -> Iterator[Host]:
        """Yield the API endpoint. Only a load balancer that can fail is a host, and has a zone."""
        pool = joined(", ", self.view.balancer or ()) or say("nobody")
        above: Wire | None = "connected" if self.workers else None
        match self.endpoint:
            case Endpoint.RELIABLE:
                yield from super()._balancer()
            case Endpoint.VIP:
                note = say("held by {}", pool)
                yield Host(say("virtual IP"), note=note, above=above, below="connected", ids=[BALANCER])
            case Endpoint.PER_NODE | Endpoint.KEEPALIVED:
                is_per_node = self.endpoint is Endpoint.PER_NODE
                name = say("each node's balancer") if is_per_node else Identifier("keepalived, haproxy")
                note = say("forwards to {}", pool)
                yield Host(name, note=note, above=above, below="connected", ids=[BALANCER])
            case Endpoint.FIXED:
                note = say("clients use only {}", self.control_planes[0].name)
                yield Host(say("no load balancer"), note=note, above=above, below="connected")
            case Endpoint.BALANCER:
                is_up = self.view.is_balancer_up
                wire: Wire = "connected" if is_up else "unused"
                notes = (say("forwards to {}", pool),) if is_up else ()
                yield Host(
                    Identifier(BALANCER),
                    (Part(say("load balancer"), notes, is_down=not is_up, ids=[BALANCER]),),
                    is_down=not is_up,
                    above=wire if self.workers else None,
                    below=wire,
                    zone=self.zone_of.get(BALANCER, ""),
                )
            case _:
                assert_never(self.endpoint)

    def _wire(self, host: HostView) -> Wire:
        if not host.is_up or host in self.workers:
            return super()._wire(host)
        reached = self.voters - cut_from(host.name, self.links)
        if host.member is not None:
            return "connected" if len(reached) >= self.view.etcd.quorum else "cut"
        if host in self.external or not self.external:
            return "unused"
        return "connected" if reached else "cut"

    def _control_plane(self, host: HostView) -> Host:
        is_used = self.view.is_balancer_up and host.name in (self.view.balancer or ())
        if self.endpoint is Endpoint.FIXED:  # its address stays in use, but nothing answers there
            is_used = is_used and host.is_up
        above: Wire = "connected" if is_used else "unused"
        if host.is_up and BALANCER in cut_from(host.name, self.links):
            above = "cut"
        has_peers = self.external or len(self.control_planes) > 1
        return self._host(host, above, self._wire(host) if has_peers else None)

    def _host(self, host: HostView, above: Wire | None = None, below: Wire | None = None) -> Host:
        drawn = super()._host(host, above, below)
        notes = [say("spare host") if host.name in self.spares else drawn.note]
        if host.is_up and host.name in self.annotated:
            notes.append(self._reach(host.name))
        return evolve(drawn, note=clauses(*notes), zone=host.zone or "")

    def _reach(self, name: str) -> str:
        """Return a note on the hosts that a host cannot reach, or on those that it can if they are fewer."""
        lost = cut_from(name, self.links)
        if not self.external and lost | {name} == self.members:
            return say("its etcd only")
        kept = {host.name for host in self.view.hosts} - lost - {name}
        if len(lost) <= len(kept):
            return say("no link to {}", host_names(lost, self.endpoint))
        return say("with {} only", host_names(kept)) if kept else ""

    def _node(self, host: HostView) -> str:
        """Return a host's note on its Node. NotReady names no cause here, because there are too many."""
        if host.node is None:
            return "" if host in self.external else say("API: no Node")
        return super()._node(host) if host.node.is_ready else say("API: NotReady")

    def _components(self, host: HostView) -> Iterator[Part]:
        """Yield a box for each program on a host, with the container runtime after the kubelet.

        In a cluster with workers, a control-plane node runs no pods, so its kube-proxy's routes are left out.
        """
        for part in super()._components(host):
            if part.name == "kube-proxy" and host.api is not None and self.workers:
                yield evolve(part, notes=(), is_alarming=False)
            elif part.name == "apiserver":
                yield evolve(part, is_alarming=bool(part.notes))
            elif part.name == "controllers":
                yield evolve(
                    part, name=Identifier("controller mgr")
                )  # the full name leaves no room for a star
            elif part.name == "kubelet":
                yield part
                yield Part(Identifier("container runtime"), is_down=not host.runs("runtime"))
            elif part.name != "runtime":
                yield part

    def _notes(self, host: HostView, component: ComponentView) -> Iterator[str]:
        is_learner = host.member is not None and host.member.is_learner
        if component.name == "etcd" and is_learner:
            yield say("learner")
        if component.name == "apiserver" and is_learner and host.api == "failing":
            yield say("not ready")
        elif component.name == "apiserver" and host.api == "failing":
            yield say("expired") if Condition(EXPIRY.name) in self.view.conditions else say("times out")
        elif component.name == "apiserver" and host.api == "degraded":
            yield say("may time out")
        elif component.name == "etcd" and host.member is None:
            yield say("not a member")
        elif component.name == "etcd" and Condition(STALL.name, host.name) in self.view.conditions:
            yield say("disk stalled")
        else:
            yield from super()._notes(host, component)

    def _outage(self) -> Iterator[Fact]:
        yield from super()._outage()
        if self._is_endpoint_lost:
            yield Fact(self.view.outage or "", is_alarming=True)

    @property
    def _is_endpoint_lost(self) -> bool:
        """Whether an endpoint that can fail keeps users from the API servers that work."""
        can_fail = (
            self.endpoint is not Endpoint.RELIABLE and Condition(QUOTA.name) not in self.view.conditions
        )
        return can_fail and bool(self.view.serving and self.view.outage)

    def _requests(self) -> Iterator[Fact]:
        """Yield the facts on users' requests, without an earlier success during an outage.

        That success would read as if the API still worked.
        """
        is_available = self.view.serving and not self._is_endpoint_lost
        return (fact for fact in super()._requests() if fact.is_alarming or is_available or self._is_waiting)

    @property
    def _is_waiting(self) -> bool:
        return any(user.waits is not None for user in self.users)

    def _health(self) -> Iterator[Fact]:
        if self.links:
            yield Fact(describe_cuts(self.links, self.endpoint), is_alarming=True)
        yield from (Fact(str(condition), is_alarming=True) for condition in self.view.conditions)
        yield from super()._health()
