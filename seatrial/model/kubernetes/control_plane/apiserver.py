"""The API server, which authorizes requests and optionally keeps a watch cache of etcd.

It holds no per-request state, so a crash during a request is equivalent to a lost message.
"""

from attrs import field, frozen

from seatrial.core.encoding import OMIT_DEFAULT
from seatrial.core.process import Message, Outcome, Receive, replace
from seatrial.model.kubernetes.api.data import Data, Item
from seatrial.model.kubernetes.api.objects import ProcessState
from seatrial.model.kubernetes.api.requests import Answer, Ask, Result
from seatrial.model.kubernetes.events import (
    Admit,
    Crash,
    Hang,
    Probe,
    Restart,
    Serve,
    ServeCached,
    StandBy,
    Stop,
    TurnAway,
    Watch,
)
from seatrial.model.kubernetes.rules import Handlers, Kubernetes
from seatrial.model.kubernetes.store.listing import listing_for
from seatrial.model.kubernetes.store.state import Events


@frozen(cache_hash=True)
class Apiserver(ProcessState):
    """An API server's state. `watches` is true while watch events are in flight to it.

    In a whole cluster, it `is_booting_` from its start until it first fills its cache.
    """

    is_up: bool = True
    is_hung: bool = False
    cache: Data | None = None
    watches: bool = False
    is_booting_: bool = field(default=False, repr=False, metadata={OMIT_DEFAULT: True})

    @property
    def answers(self) -> bool:
        """Whether it responds to requests."""
        return self.is_up and not self.is_hung


def on_admit(rules: Kubernetes, apiserver: Apiserver, event: Admit) -> Outcome | None:
    return Outcome(apiserver) if apiserver.answers and _is_allowed(rules, event.message) else None


def on_turn_away(rules: Kubernetes, apiserver: Apiserver, event: TurnAway) -> Outcome | None:
    if not apiserver.answers or _is_allowed(rules, event.message):
        return None
    payload = event.message.payload
    assert isinstance(payload, Ask)
    if not payload.number:  # the client expects no response
        return Outcome(apiserver)
    return Outcome(
        apiserver, (Message(apiserver.id, payload.client, Answer(payload.number, Result.REFUSED)),)
    )


def on_serve(rules: Kubernetes, apiserver: Apiserver, event: Serve) -> Outcome | None:
    return Outcome(apiserver) if apiserver.answers else None


def on_serve_cached(rules: Kubernetes, apiserver: Apiserver, event: ServeCached) -> Outcome | None:
    cache = apiserver.cache
    if not apiserver.answers or cache is None:
        return None
    listing = listing_for(
        event.role,
        event.node,
        cache,
        session=event.session,
        is_cached=True,
        revision=cache.revision,
        rules=rules,
    )
    return Outcome(apiserver, (Message(apiserver.id, event.reader, listing),))


def on_watch(rules: Kubernetes, apiserver: Apiserver, event: Watch) -> Outcome | None:
    if not apiserver.answers or apiserver.watches:
        return None
    return Outcome(replace(apiserver, watches=True))


def on_receive(rules: Kubernetes, apiserver: Apiserver, event: Receive) -> Outcome | None:
    events = event.message.payload
    if not apiserver.watches or not isinstance(events, Events):
        return Outcome(apiserver)
    cache = apiserver.cache
    updated = events.data if cache is None else _apply_events(rules, cache, events.data)
    return Outcome(replace(apiserver, cache=updated, watches=False))


def on_crash(rules: Kubernetes, apiserver: Apiserver, event: Crash) -> Outcome | None:
    if not apiserver.is_up:
        return Outcome(apiserver) if event.with_host else None
    return Outcome(Apiserver(apiserver.id, is_up=False))


def on_restart(rules: Kubernetes, apiserver: Apiserver, event: Restart) -> Outcome | None:
    return None if apiserver.is_up else Outcome(Apiserver(apiserver.id))


def on_stand_by(rules: Kubernetes, apiserver: Apiserver, event: StandBy) -> Outcome | None:
    return Outcome(apiserver) if rules.may_restore(apiserver_runs=apiserver.is_up) else None


def on_stop(rules: Kubernetes, apiserver: Apiserver, event: Stop) -> Outcome | None:
    if not apiserver.is_up or apiserver.watches:
        return None
    return Outcome(Apiserver(apiserver.id, is_up=False))


def on_hang(rules: Kubernetes, apiserver: Apiserver, event: Hang) -> Outcome | None:
    return Outcome(replace(apiserver, is_hung=True)) if apiserver.answers else None


def on_probe(rules: Kubernetes, apiserver: Apiserver, event: Probe) -> Outcome | None:
    passed = rules.passes_health_check(is_up=apiserver.is_up, answers=apiserver.answers)
    return Outcome(apiserver) if (passed, apiserver.answers) == (event.passed, event.answers) else None


def _is_allowed(rules: Kubernetes, message: Message) -> bool:
    payload = message.payload
    assert isinstance(payload, Ask)
    return rules.authorize_request(rules.authenticate_client(payload.client), payload.request)


def _apply_events(rules: Kubernetes, cache: Data, current: Data) -> Data:
    """Apply watch events to the cache. A deletion is an item whose value is None."""
    changed: frozenset[Item] = frozenset(
        item for item in current.items if rules.should_send_event(item.revision, cache.revision)
    )
    if not changed:
        return cache
    keys = {item.key for item in changed}
    unchanged = frozenset(item for item in cache.items if item.key not in keys)
    return Data(max(cache.revision, current.revision), unchanged | changed)


HANDLERS: Handlers = {
    Admit: on_admit,
    TurnAway: on_turn_away,
    Serve: on_serve,
    ServeCached: on_serve_cached,
    Watch: on_watch,
    Receive: on_receive,
    Crash: on_crash,
    Restart: on_restart,
    StandBy: on_stand_by,
    Stop: on_stop,
    Hang: on_hang,
    Probe: on_probe,
}
