"""kube-proxy, which keeps a node's forwarding rules in sync with the endpoints of the Services."""

from attrs import frozen

from seatrial.core.process import Outcome, Receive, replace
from seatrial.model.kubernetes.api.data import values_in
from seatrial.model.kubernetes.api.objects import Address, Endpoints, ProcessState
from seatrial.model.kubernetes.api.requests import Listing
from seatrial.model.kubernetes.events import BeginList, Crash, LoseContact, Restart
from seatrial.model.kubernetes.rules import Handlers, Kubernetes


@frozen(cache_hash=True)
class Proxy(ProcessState):
    """kube-proxy's state.

    `lists` is true while a list request is pending. `updates` counts rule changes, and `session` is
    its restart count.
    """

    backends: frozenset[Address] = frozenset()
    lists: bool = False
    updates: int = 0
    is_up: bool = True
    session: int = 0


def on_begin_list(rules: Kubernetes, proxy: Proxy, event: BeginList) -> Outcome | None:
    if proxy.lists or not proxy.is_up or event.session != proxy.session:
        return None
    return Outcome(replace(proxy, lists=True))


def on_receive(rules: Kubernetes, proxy: Proxy, event: Receive) -> Outcome | None:
    listing = event.message.payload
    assert isinstance(listing, Listing)
    if not proxy.is_up or listing.session != proxy.session:
        return Outcome(proxy)
    endpoints = values_in(listing.items, Endpoints)
    routes = frozenset(address for service in endpoints for address in service.routes)
    backends = rules.sync_proxy_rules(routes, proxy.backends) if endpoints else proxy.backends
    updates = proxy.updates + (backends != proxy.backends)
    return Outcome(replace(proxy, lists=False, backends=backends, updates=updates))


def on_lose_contact(rules: Kubernetes, proxy: Proxy, event: LoseContact) -> Outcome | None:
    remaining = rules.backends_when_disconnected(proxy.backends)
    return (
        None
        if remaining == proxy.backends or not proxy.is_up
        else Outcome(replace(proxy, backends=remaining))
    )


def on_crash(rules: Kubernetes, proxy: Proxy, event: Crash) -> Outcome | None:
    return Outcome(replace(proxy, backends=frozenset(), lists=False, is_up=False))


def on_restart(rules: Kubernetes, proxy: Proxy, event: Restart) -> Outcome | None:
    return None if proxy.is_up else Outcome(replace(proxy, is_up=True, session=proxy.session + 1))


HANDLERS: Handlers = {
    BeginList: on_begin_list,
    Receive: on_receive,
    LoseContact: on_lose_contact,
    Crash: on_crash,
    Restart: on_restart,
}
