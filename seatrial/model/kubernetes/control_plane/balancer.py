"""The load balancer in front of the API servers, with optional health checks."""

from attrs import frozen

from seatrial.core.process import Message, Outcome, ProcessId, replace
from seatrial.model.kubernetes.api.objects import ProcessState
from seatrial.model.kubernetes.api.requests import Payload
from seatrial.model.kubernetes.events import Forward, Probe
from seatrial.model.kubernetes.rules import Handlers, Kubernetes


@frozen(cache_hash=True)
class Balancer(ProcessState):
    """The load balancer's state.

    Attributes:
        pool: The API servers that have not failed their latest health check.
        last: The most recently used API server.
        fooled_by: History variable: servers that passed a health check while unresponsive.
        astray: History variable: servers that were sent a request after failing a health check.
    """

    apiservers: tuple[ProcessId, ...]
    pool: tuple[ProcessId, ...]
    last: ProcessId | None = None
    fooled_by: frozenset[ProcessId] = frozenset()
    astray: frozenset[ProcessId] = frozenset()


def on_forward(rules: Kubernetes, balancer: Balancer, event: Forward) -> Outcome | None:
    backend = rules.select_backend(balancer.pool, balancer.last)
    if backend is None:
        return None
    payload = event.message.payload
    assert isinstance(payload, Payload)
    misrouted = balancer.astray if backend in balancer.pool else balancer.astray | {backend}
    forwarded = replace(balancer, last=backend, astray=misrouted)
    return Outcome(forwarded, (Message(balancer.id, backend, payload),))


def on_probe(rules: Kubernetes, balancer: Balancer, event: Probe) -> Outcome | None:
    pool = tuple(
        server
        for server in balancer.apiservers
        if (event.passed if server == event.apiserver else server in balancer.pool)
    )
    false_passes = {event.apiserver} if event.passed and not event.answers else set()
    checked = replace(balancer, pool=pool, fooled_by=balancer.fooled_by | false_passes)
    return None if checked == balancer else Outcome(checked)


HANDLERS: Handlers = {Forward: on_forward, Probe: on_probe}
