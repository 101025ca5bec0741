"""Find the programs whose lease a client takes for expired, although they could have renewed it.

The model has no clock: a lease has expired if it is the same in two lists of a client. In a real cluster, a
healthy holder renews it many times in between. So each list of a scheduler or controller is followed by an
inquiry, which collects the unchanged leases and drops those whose holder a fault has silenced. The `Ledger`
gets the rest, and a search can then leave that step out.
"""

from collections.abc import Iterator

from attrs import frozen

from seatrial.core.process import Event, Local, Outcome, ProcessId, replace
from seatrial.core.system import Parts
from seatrial.model.kubernetes.api.objects import Leadership, Lease, Role
from seatrial.model.kubernetes.control_plane.apiserver import Apiserver
from seatrial.model.kubernetes.control_plane.balancer import Balancer
from seatrial.model.kubernetes.control_plane.component import Component
from seatrial.model.kubernetes.faults import FAULTS
from seatrial.model.kubernetes.node.kubelet import Kubelet
from seatrial.model.kubernetes.spec import BALANCER, apiserver_on, component_on, host_of, kubelet_on
from seatrial.model.kubernetes.store.replicated import ReplicatedStore
from seatrial.model.kubernetes.store.state import ETCD
from seatrial.model.kubernetes.whole.actions.parts import PASSED, through_servers
from seatrial.model.kubernetes.whole.layout import Layout
from seatrial.model.kubernetes.whole.ledger import LEDGER, Overdue, Program
from seatrial.model.kubernetes.whole.network import Endpoint
from seatrial.model.kubernetes.whole.reachability import reachable_hosts
from seatrial.model.kubernetes.whole.servers import Group
from seatrial.model.kubernetes.whole.survey import Query, Survey
from seatrial.model.kubernetes.whole.writes import endpoints_of


@frozen(cache_hash=True)
class Inquiry:
    """The facts that the processes add in turn. It ends early once no program is left.

    Attributes:
        seen: The leases in the client's previous list.
        silent: The running programs that have not renewed those.
        apiservers: The hosts whose API server is up.
        pool: The hosts behind the API endpoint.
    """

    seen: frozenset[Lease] = frozenset()
    silent: frozenset[Program] = frozenset()
    apiservers: tuple[str, ...] = ()
    pool: tuple[str, ...] = ()


def program_of(process: str) -> Program:
    """Return the program to which a kubelet, a scheduler or a controller belongs."""
    host = host_of(process)
    if process == kubelet_on(host):
        return host, "kubelet"
    return host, "scheduler" if process == component_on(host, Role.SCHEDULER) else "controller-manager"


def inquiry_parts(layout: Layout, group: Group, client: ProcessId, role: Role) -> Parts:
    """Return the parts that follow a list of a scheduler or a controller."""
    holders = [component_on(host, role) for host in layout.control_hosts]
    if role is Role.NODE_LIFECYCLE:
        holders += map(kubelet_on, layout.spec.nodes)
    asked = (ETCD, *holders, *map(apiserver_on, layout.control_hosts), BALANCER, FAULTS)
    return (
        (client, Inquiry()),
        *((process, PASSED) for process in asked),
        *through_servers(group),
        (ETCD, PASSED),
        (LEDGER, PASSED),
    )


def answer(layout: Layout, local: Local, event: Inquiry | Survey) -> Outcome:
    """Add the knowledge of one process to an inquiry, and pass it on."""
    if isinstance(event, Survey):
        return Outcome(local, passes=Overdue(frozenset(_connected(layout, local, event))))
    passed: Event = event
    match local:
        case Component() if not event.silent:
            passed = Inquiry(seen=_leases_seen(local))
        case ReplicatedStore():
            unchanged = event.seen.intersection(local.latest.values(Lease))
            passed = _with_silent(Inquiry(), frozenset(program_of(lease.holder) for lease in unchanged))
        case Component(leads=False) | Kubelet(works=False):  # one that has restarted does not lead
            passed = _with_silent(event, event.silent - {program_of(local.id)})
        case Apiserver(answers=True):
            passed = replace(event, apiservers=(*event.apiservers, host_of(local.id)))
        case Balancer():
            passed = Query(replace(event, pool=tuple(map(host_of, local.pool))))
    return Outcome(local, passes=passed)


def _with_silent(inquiry: Inquiry, silent: frozenset[Program]) -> Inquiry | None:
    return replace(inquiry, silent=silent) if silent else None


def _leases_seen(client: Component) -> frozenset[Lease]:
    """Return the leases whose expiry a client waits for: those of the nodes, or that of its leader."""
    memory = client.memory
    assert memory is not None
    if memory.leads:
        return frozenset(item for item in memory.remembered if isinstance(item, Lease))
    lease = memory.lease
    is_of_another = isinstance(lease, Leadership) and not lease.is_held_on_host_of(client.id)
    return frozenset([lease] if lease and is_of_another else [])


def _connected(layout: Layout, store: ReplicatedStore, survey: Survey) -> Iterator[Program]:
    """Yield the silent programs that can write to etcd, at the latest after the next health checks."""
    inquiry: Inquiry = survey.question
    network = survey.network
    members = set(survey.serving)
    serving = [
        host for host in inquiry.apiservers if members.intersection(endpoints_of(store, network, host))
    ]
    pool = list(inquiry.pool)
    eligible = [host for host in serving if network.may_be_backend(host)]
    has_lost_address = network.endpoint is Endpoint.VIP and set(pool).isdisjoint(eligible)
    if has_lost_address or not network.endpoint.is_direct:
        pool = eligible
    for host, name in inquiry.silent:
        reached = [host]
        if name == "kubelet":
            reached = reachable_hosts(network, kubelet_on(host), layout.control_hosts, pool)
        if set(reached).intersection(serving):
            yield host, name
