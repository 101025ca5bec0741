"""The control loop shared by schedulers and controllers: list objects, reconcile, send requests.

`RECONCILERS` holds each role's reconcile function. With leader election, a component reconciles only if its
latest list response shows it as the lease holder. A leader that finds its lease taken exits, and a new
process replaces it on standby in the same step.
"""

from attrs import Factory, frozen

from seatrial.core.process import Message, Outcome, Receive, replace
from seatrial.model.kubernetes.api.data import Item
from seatrial.model.kubernetes.api.grants import LEASE_OF
from seatrial.model.kubernetes.api.objects import Leadership, Lease, ProcessState, Role
from seatrial.model.kubernetes.api.requests import Ask, Listing, Request, Update
from seatrial.model.kubernetes.control_plane import controllers, scheduler
from seatrial.model.kubernetes.control_plane.decision import Reconciler, Remembered, View
from seatrial.model.kubernetes.control_plane.observer import unjustified
from seatrial.model.kubernetes.events import BeginList, Crash, Restart
from seatrial.model.kubernetes.rules import Handlers, Kubernetes


@frozen(cache_hash=True)
class Memory:
    """A component's volatile state.

    `lists` is true while a list request is pending, `lease` is the last observed leader lease, and
    `remembered` is the state carried between reconciliations.
    """

    lists: bool = False
    leads: bool = True
    lease: Lease | None = None
    remembered: Remembered = frozenset()

    def __str__(self) -> str:
        return "running, takes itself for the leader" if self.leads else "running, does not lead"


@frozen(cache_hash=True)
class Component(ProcessState):
    """A scheduler or controller.

    Attributes:
        elects: Whether leader election is enabled.
        newest_first: The order of a scheduler's queue.
        session: The restart count, used to discard responses from before a crash.
        memory: The volatile state, or None while crashed.
        unjustified: History variable: the requests flagged by `observer.unjustified`.
    """

    role: Role
    elects: bool = False
    newest_first: bool = False
    session: int = 0
    memory: Memory | None = Factory(lambda self: Memory(leads=not self.elects), takes_self=True)
    unjustified: frozenset[str] = frozenset()

    @property
    def leads(self) -> bool:
        """Whether it acts as the leader."""
        return self.memory is not None and self.memory.leads


def on_begin_list(rules: Kubernetes, component: Component, event: BeginList) -> Outcome | None:
    memory = component.memory
    if memory is None or memory.lists or event.session != component.session:
        return None
    return Outcome(replace(component, memory=replace(memory, lists=True)))


def on_receive(rules: Kubernetes, component: Component, event: Receive) -> Outcome | None:
    memory, listing = component.memory, event.message.payload
    if memory is None or not isinstance(listing, Listing) or listing.session != component.session:
        return Outcome(component)
    view = View(listing.items, memory.remembered, component.newest_first)
    previous_lease, memory = memory.lease, replace(memory, lists=False)
    outgoing: tuple[Request, ...] = ()
    if component.elects:
        memory, outgoing = _campaign(rules, component, memory, listing.items)
        if component.leads and not memory.leads and rules.exits_without_lease():
            return Outcome(replace(component, memory=Memory(leads=False)))
    if memory.leads:
        reconcile = rules.reconciler_for(component.role, RECONCILERS[component.role])
        remembered, requests = reconcile(rules, view)
        memory, outgoing = replace(memory, remembered=remembered), outgoing + requests
    flagged = component.unjustified.union(unjustified(component.id, view, previous_lease, outgoing))
    via = event.message.source
    sends = tuple(Message(component.id, via, Ask(request, component.id)) for request in outgoing)
    return Outcome(replace(component, memory=memory, unjustified=flagged), sends)


def on_crash(rules: Kubernetes, component: Component, event: Crash) -> Outcome | None:
    if component.memory is None:
        return Outcome(component) if event.with_host else None
    return Outcome(replace(component, memory=None))


def on_restart(rules: Kubernetes, component: Component, event: Restart) -> Outcome | None:
    if component.memory is not None:
        return None
    memory = Memory(leads=not component.elects)
    return Outcome(replace(component, session=component.session + 1, memory=memory))


def _campaign(
    rules: Kubernetes, component: Component, memory: Memory, items: frozenset[Item]
) -> tuple[Memory, tuple[Request, ...]]:
    """Run a round of leader election: renew the lease, acquire it if it has expired, or wait."""
    name = LEASE_OF[component.role]
    item = next((item for item in items if item.key == ("lease", name)), None)
    lease = item.value if item is not None and isinstance(item.value, Leadership) else None
    previous_lease = memory.lease
    memory = replace(memory, lease=lease, leads=rules.holds_leader_lease(lease, component.id))
    if memory.leads and lease is not None:
        new_lease = replace(lease, renewals=lease.renewals + 1)
    elif rules.can_acquire_lease(lease, previous_lease):
        new_lease = Leadership(name, component.id, transitions=0 if lease is None else lease.transitions + 1)
    else:
        return memory, ()
    return memory, (Update(new_lease, rules.revision_of(item)),)


RECONCILERS: dict[Role, Reconciler] = {
    Role.SCHEDULER: scheduler.decide,
    Role.REPLICA_SET: controllers.replica_set,
    Role.STATEFUL_SET: controllers.stateful_set,
    Role.NODE_LIFECYCLE: controllers.node_lifecycle,
    Role.ENDPOINTS: controllers.endpoints,
}

HANDLERS: Handlers = {
    BeginList: on_begin_list,
    Receive: on_receive,
    Crash: on_crash,
    Restart: on_restart,
}
