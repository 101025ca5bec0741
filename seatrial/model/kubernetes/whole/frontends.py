"""The further events of the API servers and the load balancer in a whole cluster."""

from seatrial.core.process import Outcome, replace
from seatrial.model.kubernetes.control_plane import apiserver, balancer
from seatrial.model.kubernetes.control_plane.apiserver import Apiserver
from seatrial.model.kubernetes.control_plane.balancer import Balancer
from seatrial.model.kubernetes.events import Crash, Probe, Restart
from seatrial.model.kubernetes.rules import Handlers, Kubernetes
from seatrial.model.kubernetes.spec import BALANCER, apiserver_on, host_of
from seatrial.model.kubernetes.whole.events import CheckHealth, HasCache, IsDown, SetCache, StoreHealth
from seatrial.model.kubernetes.whole.network import Connect
from seatrial.model.kubernetes.whole.survey import Survey


def on_check_health(rules: Kubernetes, server: Apiserver, event: CheckHealth) -> Outcome | None:
    """``/readyz`` includes a linearizable read from etcd. A TCP check asks only for an open port."""
    is_open = server.is_up and event.is_linked
    answers = is_open and (event.is_ready or not event.uses_readyz)
    if rules.passes_health_check(is_up=is_open, answers=answers) != event.passed:
        return None
    return Outcome(server, passes=Probe(server.id, event.passed, answers))


def on_store_health(rules: Kubernetes, server: Apiserver, event: StoreHealth) -> Outcome | None:
    return None if server.answers and event.is_serving else Outcome(server)


def on_set_cache(rules: Kubernetes, server: Apiserver, event: SetCache) -> Outcome | None:
    if not server.answers or server.cache == event.data:
        return None
    if server.cache is not None and event.data is not None and event.data.revision < server.cache.revision:
        return None
    return Outcome(replace(server, cache=event.data, is_booting_=False))


def on_restart(rules: Kubernetes, server: Apiserver, event: Restart) -> Outcome | None:
    """An API server opens its port at once, but serves nothing until it has read from etcd."""
    outcome = apiserver.on_restart(rules, server, event)
    return outcome and Outcome(replace(outcome.local, is_booting_=True))


def on_has_cache(rules: Kubernetes, server: Apiserver, event: HasCache) -> Outcome | None:
    return None if server.cache is None else Outcome(server)


def on_is_down(rules: Kubernetes, server: Apiserver, event: IsDown) -> Outcome | None:
    return None if server.is_up else Outcome(server)


def on_forward(rules: Kubernetes, local: Balancer, survey: Survey) -> Outcome | None:
    """Forward a request. The rule sees the pool with the backend whose turn it is in front."""
    chosen = survey.network.choice_of(BALANCER)
    pool = tuple(sorted(local.pool, key=lambda backend: host_of(backend) != chosen))
    outcome = balancer.on_forward(rules, replace(local, pool=pool), survey.question)
    return outcome and Outcome(replace(outcome.local, pool=local.pool), outcome.sends)


def on_connect(rules: Kubernetes, local: Balancer, event: Connect) -> Outcome | None:
    is_held_elsewhere = event.held not in {None, event.host} and apiserver_on(event.held or "") in local.pool
    return Outcome(local) if apiserver_on(event.host) in local.pool and not is_held_elsewhere else None


def on_is_empty(rules: Kubernetes, local: Balancer, event: IsDown) -> Outcome | None:
    return None if local.pool else Outcome(local)


def on_balancer_crash(rules: Kubernetes, local: Balancer, event: Crash) -> Outcome:
    """When it returns, it forwards to the servers that pass a check."""
    return Outcome(replace(local, pool=()))


def on_probe_of_holder(rules: Kubernetes, local: Balancer, event: Probe) -> Outcome | None:
    """The pool has only the holder of a virtual IP. A healthy server takes it once the holder has failed."""
    is_taken = bool(local.pool) and event.apiserver not in local.pool
    return None if is_taken else balancer.on_probe(rules, local, event)


APISERVER_HANDLERS: Handlers = {
    **apiserver.HANDLERS,
    Restart: on_restart,
    CheckHealth: on_check_health,
    StoreHealth: on_store_health,
    SetCache: on_set_cache,
    HasCache: on_has_cache,
    IsDown: on_is_down,
}

BALANCER_HANDLERS: Handlers = {
    **balancer.HANDLERS,
    Survey: on_forward,
    Connect: on_connect,
    IsDown: on_is_empty,
    Crash: on_balancer_crash,
}

VIRTUAL_IP_HANDLERS: Handlers = {**BALANCER_HANDLERS, Probe: on_probe_of_holder}
