"""The further events of the API's clients in a whole cluster, where requests fail and etcd is restored."""

from collections.abc import Iterable, Sequence
from functools import partial
from typing import Any

from attrs import field, frozen

from seatrial.core.encoding import OMIT_DEFAULT
from seatrial.core.process import Outcome, Receive, replace
from seatrial.model.kubernetes import user
from seatrial.model.kubernetes.api.data import Item
from seatrial.model.kubernetes.api.objects import Address, Endpoints, Pod, Thing
from seatrial.model.kubernetes.api.requests import Answer, Ask, Listing
from seatrial.model.kubernetes.control_plane import component
from seatrial.model.kubernetes.control_plane.component import Component
from seatrial.model.kubernetes.control_plane.controllers import SERVICE
from seatrial.model.kubernetes.control_plane.decision import Assumed, Expected, NextInQueue, Preferred
from seatrial.model.kubernetes.events import (
    BeginList,
    Crash,
    EndSandbox,
    GiveUp,
    Renew,
    Restart,
    RestartContainer,
    StartContainer,
    Submit,
)
from seatrial.model.kubernetes.node import kubelet, proxy
from seatrial.model.kubernetes.node.kubelet import Kubelet
from seatrial.model.kubernetes.node.proxy import Proxy
from seatrial.model.kubernetes.rules import Handler, Handlers, Kubernetes
from seatrial.model.kubernetes.spec import BALANCER
from seatrial.model.kubernetes.user import User
from seatrial.model.kubernetes.whole.events import (
    BeginRead,
    CanRead,
    FailRead,
    Forget,
    Leads,
    Lost,
    Order,
    RestoreBackup,
    SwitchRuntime,
)
from seatrial.model.kubernetes.whole.survey import Query
from seatrial.model.kubernetes.workloads import Workload


@frozen(cache_hash=True)
class ClusterUser(User):
    """A user who does not expect the `forgotten` objects, which a deletion or a restore has taken."""

    forgotten: frozenset[str] = frozenset()

    @property
    def acknowledged(self) -> frozenset[str]:
        return super().acknowledged - self.forgotten


@frozen(cache_hash=True)
class StaleMemory(kubelet.Memory):
    """The memory of a kubelet that has missed a restore.

    It never learns that its `phantoms` are gone, or that the pods with the `unseen` UIDs are back.
    """

    phantoms: frozenset[Item] = frozenset()
    unseen: frozenset[int] = frozenset()


@frozen(cache_hash=True)
class ClusterProxy(Proxy):
    """A kube-proxy.

    Attributes:
        unseen: The latest revision of the Endpoints that a restore has brought back unnoticed.
        services_: If the user has workloads, the Service and the address of each route in its last list.
    """

    unseen: int | None = None
    services_: frozenset[tuple[str, Address]] = field(
        default=frozenset(), repr=False, metadata={OMIT_DEFAULT: True}
    )

    @property
    def service_routes(self) -> list[tuple[str, Address]]:
        """The Service and the address of each of its `backends`."""
        pairs = self.services_ or [(SERVICE, address) for address in self.backends]
        return sorted(pair for pair in pairs if pair[1] in self.backends)

    def has_missed(self, item: Item) -> bool:
        """Return whether a Service's Endpoints are still those that a restore has brought back unnoticed."""
        return self.unseen is not None and item.revision <= self.unseen


# Lists


def on_can_read(begin: Handler, rules: Kubernetes, client: Any, event: CanRead) -> Outcome | None:
    return begin(rules, client, BeginList(session=client.session)) and Outcome(client)


def on_begin_read(begin: Handler, rules: Kubernetes, client: Any, event: BeginRead) -> Outcome | None:
    outcome = begin(rules, client, BeginList(session=client.session))
    return outcome and Outcome(outcome.local, passes=Query(replace(event.show, session=client.session)))


def on_lost_list(rules: Kubernetes, client: Component | Kubelet | Proxy, event: Lost) -> Outcome:
    """A client may list again once its response is lost."""
    if not isinstance(event.payload, Listing) or event.payload.session != client.session:
        return Outcome(client)
    if isinstance(client, Proxy):
        return Outcome(replace(client, lists=False))
    return Outcome(replace(client, memory=client.memory and replace(client.memory, lists=False)))


def _listing_handlers(handlers: Handlers) -> Handlers:
    begin = handlers[BeginList]
    return {
        **handlers,
        CanRead: partial(on_can_read, begin),
        BeginRead: partial(on_begin_read, begin),
        Lost: on_lost_list,
    }


# Schedulers and controllers


def on_component_receive(rules: Kubernetes, local: Component, event: Receive) -> Outcome | None:
    if isinstance(event.message.payload, Answer):
        return Outcome(_without_expectations(local))
    return component.on_receive(rules, local, event)


def on_component_lost(rules: Kubernetes, local: Component, event: Lost) -> Outcome:
    if isinstance(event.payload, Listing):
        return on_lost_list(rules, local, event)
    return Outcome(_without_expectations(local))


def on_preferred(rules: Kubernetes, local: Component, event: Preferred | NextInQueue) -> Outcome | None:
    if local.memory is None or not local.leads or event in local.memory.remembered:
        return None
    return Outcome(replace(local, memory=replace(local.memory, remembered=local.memory.remembered | {event})))


def on_leads(rules: Kubernetes, local: Component, event: Leads) -> Outcome | None:
    return Outcome(local) if local.leads and rules.exits_without_lease() else None


def _without_expectations(local: Component) -> Component:
    """Stop waiting for bindings and new pods, so that the next list decides whether to ask again."""
    if local.memory is None:
        return local
    kept = frozenset(item for item in local.memory.remembered if not isinstance(item, Assumed | Expected))
    return replace(local, memory=replace(local.memory, remembered=kept))


# Kubelets


def on_switch_runtime(rules: Kubernetes, local: Kubelet, event: SwitchRuntime) -> Outcome | None:
    return None if local.has_runtime_ == event.is_up else Outcome(replace(local, has_runtime_=event.is_up))


def _needing_runtime(handler: Handler, rules: Kubernetes, local: Kubelet, event: Any) -> Outcome | None:
    return handler(rules, local, event) if local.has_runtime_ else None


def _kubelet_handlers() -> Handlers:
    """Without its runtime, a kubelet manages no pod. It reports NotReady, which acts like silence."""
    handlers = _listing_handlers(kubelet.HANDLERS)
    blocked = (CanRead, Renew, StartContainer, RestartContainer, EndSandbox)
    return {**handlers, **{event: partial(_needing_runtime, handlers[event]) for event in blocked}}


def on_kubelet_restart(rules: Kubernetes, local: Kubelet, event: Restart) -> Outcome | None:
    """A kubelet does not checkpoint its pods (kubernetes#30065)."""
    outcome = kubelet.on_restart(rules, local, event)
    if outcome is None or not local.sandboxes:
        return outcome
    return Outcome(replace(outcome.local, memory=kubelet.BlankMemory()))


def on_kubelet_receive(rules: Kubernetes, local: Kubelet, event: Receive) -> Outcome | None:
    listing = event.message.payload
    if not local.has_runtime_:
        return on_lost_list(rules, local, Lost(listing))
    is_awaited = isinstance(listing, Listing) and listing.session == local.session
    if isinstance(local.memory, kubelet.BlankMemory) and is_awaited:
        local = replace(local, memory=kubelet.Memory())
    if isinstance(local.memory, StaleMemory) and isinstance(listing, Listing):
        listed = {item.value.uid for item in listing.items if isinstance(item.value, Pod)}
        phantoms = frozenset(
            item
            for item in local.memory.phantoms
            if isinstance(item.value, Pod) and item.value.uid not in listed
        )
        unseen = local.memory.unseen
        seen = frozenset(
            item
            for item in listing.items
            if isinstance(item.value, Pod) and (item.value.deleting or item.value.uid not in unseen)
        )
        local = replace(local, memory=replace(local.memory, phantoms=phantoms))
        event = Receive(replace(event.message, payload=replace(listing, items=seen | phantoms)))
    return kubelet.on_receive(rules, local, event)


def on_kubelet_restore(rules: Kubernetes, local: Kubelet, event: RestoreBackup) -> Outcome:
    """Unless the revision is bumped, a kubelet keeps the pods that the backup lacks (kubernetes#131115)."""
    assert event.data is not None
    if local.memory is None:
        return Outcome(local, passes=event)
    if not local.knows_pods:  # its first list will be complete
        return Outcome(replace(local, memory=kubelet.BlankMemory()), passes=event)
    bound = {pod.uid for pod in event.data.values(Pod) if pod.node == local.node}
    phantoms = frozenset(
        Item(("phantom", str(sandbox.uid)), Pod(sandbox.pod, sandbox.uid, local.node, sandbox.address), 0)
        for sandbox in local.sandboxes
        if sandbox.uid not in bound and not sandbox.is_ending
    )
    missed = local.memory.unseen if isinstance(local.memory, StaleMemory) else frozenset()
    unseen = (missed | event.revived) - {sandbox.uid for sandbox in local.sandboxes if not sandbox.is_ending}
    memory = kubelet.Memory() if event.bumps_revision else StaleMemory(phantoms=phantoms, unseen=unseen)
    return Outcome(replace(local, memory=memory), passes=event)


# Proxies


def routes_by_service(own: Sequence[Workload], values: Iterable[object]) -> frozenset[tuple[str, Address]]:
    """Return a proxy's `services_` for some stored objects. With the default workloads, it needs none."""
    services = (value for value in values if own and isinstance(value, Endpoints))
    return frozenset((service.name, address) for service in services for address in service.routes)


def on_proxy_receive(rules: Kubernetes, local: ClusterProxy, event: Receive) -> Outcome | None:
    listing = event.message.payload
    assert isinstance(listing, Listing)
    if all(map(local.has_missed, listing.items)):
        return on_lost_list(rules, local, Lost(listing))
    if local.unseen is not None:
        listing = replace(listing, items=frozenset(_as_known(local, item) for item in listing.items))
        event = Receive(replace(event.message, payload=listing))
    if local.is_up and listing.session == local.session:
        services = routes_by_service(rules.workloads, (item.value for item in listing.items))
        local = replace(local, services_=services) if services != local.services_ else local
    return proxy.on_receive(rules, local, event)


def _as_known(local: ClusterProxy, item: Item) -> Item:
    """Return a Service's Endpoints or, if the proxy has missed them, those from before the restore."""
    if not local.has_missed(item):
        return item
    _, name = item.key
    known = frozenset(address for service, address in local.service_routes if service == name)
    return replace(item, value=Endpoints(name, known))


def on_proxy_restore(rules: Kubernetes, local: ClusterProxy, event: RestoreBackup) -> Outcome:
    assert event.data is not None
    revisions = (item.revision for item in event.data.items if isinstance(item.value, Endpoints))
    return Outcome(
        replace(local, unseen=None if event.bumps_revision else max(revisions, default=None)), passes=event
    )


def on_proxy_crash(rules: Kubernetes, local: ClusterProxy, event: Crash) -> Outcome | None:
    """Its rules are in the kernel, so they last as long as the host."""
    if event.with_host:
        return proxy.on_crash(rules, replace(local, services_=frozenset()), event)
    return Outcome(replace(local, lists=False, is_up=False)) if local.is_up else None


def on_proxy_restart(rules: Kubernetes, local: ClusterProxy, event: Restart) -> Outcome | None:
    return proxy.on_restart(rules, replace(local, unseen=None), event)


# Users


def on_order(rules: Kubernetes, local: User, event: Order) -> Outcome | None:
    return user.on_submit(rules, local, Submit(len(local.outcomes) + 1, event.request, BALANCER))


def on_user_lost(rules: Kubernetes, local: User, event: Lost) -> Outcome:
    if not isinstance(event.payload, Ask | Answer):
        return Outcome(replace(local, reads=None, due=frozenset()))
    is_pending = event.payload.number == len(local.outcomes) + 1
    return (user.on_give_up(rules, local, GiveUp()) if is_pending else None) or Outcome(local)


def on_fail_read(rules: Kubernetes, local: User, event: FailRead) -> Outcome | None:
    return Outcome(local) if local.reads is None else None


def on_forget(rules: Kubernetes, local: ClusterUser, event: Forget) -> Outcome:
    return Outcome(replace(local, forgotten=local.forgotten | {event.name}))


def on_user_restore(rules: Kubernetes, local: ClusterUser, event: RestoreBackup) -> Outcome:
    assert event.data is not None
    lost = local.acknowledged - {thing.name for thing in event.data.values(Thing)}
    return Outcome(replace(local, forgotten=local.forgotten | lost), passes=event)


HANDLERS: dict[type, Handlers] = {
    Component: {
        **_listing_handlers(component.HANDLERS),
        Receive: on_component_receive,
        Lost: on_component_lost,
        Leads: on_leads,
        Preferred: on_preferred,
        NextInQueue: on_preferred,
    },
    Kubelet: {
        **_kubelet_handlers(),
        SwitchRuntime: on_switch_runtime,
        Receive: on_kubelet_receive,
        Restart: on_kubelet_restart,
        RestoreBackup: on_kubelet_restore,
    },
    ClusterProxy: {
        **_listing_handlers(proxy.HANDLERS),
        Receive: on_proxy_receive,
        RestoreBackup: on_proxy_restore,
        Crash: on_proxy_crash,
        Restart: on_proxy_restart,
    },
    ClusterUser: {
        **user.HANDLERS,
        Order: on_order,
        Lost: on_user_lost,
        FailRead: on_fail_read,
        Forget: on_forget,
        RestoreBackup: on_user_restore,
    },
}
