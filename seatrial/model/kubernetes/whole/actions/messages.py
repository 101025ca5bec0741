"""What can happen to a message: it arrives over live links, times out, or is lost with a crashed process."""

from functools import partial

from seatrial.core.process import Message, ProcessId, Receive
from seatrial.core.system import Action, Parts
from seatrial.model.kubernetes.api.requests import Ask, Payload
from seatrial.model.kubernetes.events import Admit, Forward, Transact, TurnAway
from seatrial.model.kubernetes.faults import FAULTS
from seatrial.model.kubernetes.spec import BALANCER, host_of
from seatrial.model.kubernetes.store.state import ETCD
from seatrial.model.kubernetes.whole.actions.parts import PASSED, ask_store
from seatrial.model.kubernetes.whole.events import AnyDown, IsDown, Lost, Stuck
from seatrial.model.kubernetes.whole.network import Carries, Linked
from seatrial.model.kubernetes.whole.servers import Group
from seatrial.model.kubernetes.whole.survey import Query
from seatrial.support.text import say


def deliver(group: Group, message: Message) -> Action | None:
    payload = message.payload
    parts: Parts
    if not isinstance(payload, Ask):
        parts = ((FAULTS, _links(group, message, is_up=True)), (message.destination, Receive(message)))
        text = partial(say, "{} receives {} from {}", message.destination, payload, message.source)
    elif message.destination == BALANCER:
        parts = ((FAULTS, Query(Forward(message))), (BALANCER, PASSED))
        text = partial(say, "{} forwards: {}, from {}", BALANCER, payload, message.source)
    else:
        return None
    return Action("deliver", parts, message, description=text)


def admit(message: Message) -> Action | None:
    """Return the atomic step in which a request is authorized and reaches a member."""
    payload = message.payload
    if not isinstance(payload, Ask) or message.destination == BALANCER:
        return None
    parts = (*_arrival(message), (message.destination, Admit(message)), *ask_store(Transact(message)))
    text = partial(say, "{} allows a request of {}: {}", message.destination, payload.client, payload)
    return Action("admit", parts, message, description=text)


def turn_away(message: Message) -> Action | None:
    payload = message.payload
    if not isinstance(payload, Ask) or message.destination == BALANCER:
        return None
    parts = (*_arrival(message), (message.destination, TurnAway(message)))
    text = partial(say, "{} refuses a request of {}: {}", message.destination, payload.client, payload)
    return Action("turn-away", parts, message, description=text)


def reset(group: Group, message: Message) -> Action:
    """Return the loss of a message whose connection ends at a stopped API server or member."""
    parts: Parts
    if isinstance(message.payload, Payload):
        server = message.destination if isinstance(message.payload, Ask) else message.source
        parts = ((server, IsDown()), (_client(message), Lost(message.payload)))
    else:
        parts = ((ETCD, AnyDown((group.host_of(message.source), group.host_of(message.destination)))),)
    return Action("reset", parts, message, description=partial(say, "the connection is closed: {}", message))


def expire(group: Group, message: Message) -> Action | None:
    """Return the timeout of a message that cannot go on."""
    if message.destination == BALANCER:
        return None
    parts: Parts
    if isinstance(message.payload, Ask):
        parts = ask_store(Stuck(message))
    else:
        parts = ((FAULTS, _links(group, message, is_up=False)),)
    if isinstance(message.payload, Payload):
        parts += ((_client(message), Lost(message.payload)),)
    return Action("expire", parts, message, description=partial(say, "timed out: {}", message))


def _arrival(request: Message) -> Parts:
    return ((FAULTS, Carries(request.source, host_of(request.destination))),)


def _links(group: Group, message: Message, *, is_up: bool) -> Carries | Linked:
    if isinstance(message.payload, Payload):
        return Carries(message.destination, host_of(message.source), is_up)
    return Linked(group.host_of(message.source), group.host_of(message.destination), is_up)


def _client(message: Message) -> ProcessId:
    return message.payload.client if isinstance(message.payload, Ask) else message.destination
