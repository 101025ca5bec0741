"""A kubectl user who sends requests one at a time, may time out, and reads objects back."""

from attrs import frozen

from seatrial.core.process import Message, Outcome, Receive, replace
from seatrial.model.kubernetes.api.data import values_in
from seatrial.model.kubernetes.api.objects import Identity, ProcessState, Thing
from seatrial.model.kubernetes.api.requests import Answer, Ask, Create, Listing, Request, Result
from seatrial.model.kubernetes.events import BeginList, GiveUp, Submit
from seatrial.model.kubernetes.rules import Handlers, Kubernetes


@frozen(cache_hash=True)
class User(ProcessState):
    """The user's state and request history.

    Attributes:
        who: The user's identity.
        outcomes: The completed requests and their results.
        waits: The pending request, if any.
        reads: Whether the pending read may be stale (cached or serializable); None if there is none.
        due: The objects acknowledged before the pending read began.
        missed: Each such object that a read omitted, with whether that read was allowed to be stale.
    """

    who: Identity
    outcomes: tuple[tuple[Request, Result], ...] = ()
    waits: Request | None = None
    reads: bool | None = None
    due: frozenset[str] = frozenset()
    missed: frozenset[tuple[str, bool]] = frozenset()

    @property
    def acknowledged(self) -> frozenset[str]:
        """The names of the generic objects whose creation was acknowledged."""
        return frozenset(
            request.value.name
            for request, result in self.outcomes
            if isinstance(request, Create)
            and isinstance(request.value, Thing)
            and result is Result.ACKNOWLEDGED
        )


def on_submit(rules: Kubernetes, user: User, event: Submit) -> Outcome | None:
    if user.waits is not None or event.number != len(user.outcomes) + 1:
        return None
    payload = Ask(event.request, user.id, event.number)
    return Outcome(replace(user, waits=event.request), (Message(user.id, event.via, payload),))


def on_receive(rules: Kubernetes, user: User, event: Receive) -> Outcome | None:
    payload = event.message.payload
    if isinstance(payload, Listing):
        return Outcome(_finish_read(user, payload))
    assert isinstance(payload, Answer)
    if user.waits is None or payload.number != len(user.outcomes) + 1:
        return Outcome(user)
    return Outcome(_finish_request(user, payload.result))


def on_give_up(rules: Kubernetes, user: User, event: GiveUp) -> Outcome | None:
    return None if user.waits is None else Outcome(_finish_request(user, Result.UNKNOWN))


def on_begin_list(rules: Kubernetes, user: User, event: BeginList) -> Outcome | None:
    if user.reads is not None:
        return None
    return Outcome(replace(user, reads=event.is_cached, due=user.acknowledged))


def _finish_request(user: User, result: Result) -> User:
    assert user.waits is not None
    return replace(user, outcomes=(*user.outcomes, (user.waits, result)), waits=None)


def _finish_read(user: User, listing: Listing) -> User:
    """Record the acknowledged objects that a list response omits."""
    if user.reads is None:
        return user
    missing = user.due - {obj.name for obj in values_in(listing.items, Thing)}
    missed = user.missed | {(name, user.reads) for name in missing}
    return replace(user, reads=None, due=frozenset(), missed=missed)


HANDLERS: Handlers = {
    Submit: on_submit,
    Receive: on_receive,
    GiveUp: on_give_up,
    BeginList: on_begin_list,
}
