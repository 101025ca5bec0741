"""Two-phase commit, as in Gray and Lamport, "Consensus on Transaction Commit" (2004), module TwoPhase.

A resource manager either prepares and notifies the transaction manager, or aborts silently. The transaction
manager commits once all have prepared, and may abort at any time. Messages form a set and stay in flight
after delivery, because ``msgs`` only grows in the TLA+ specification.
"""

from attrs import evolve, frozen

from seatrial.core.process import Event, Local, Message, Outcome, ProcessId, Receive
from seatrial.core.property import PropertyResult, Shape, always, sometimes
from seatrial.core.system import Action, ActionKind, System

MANAGER = ProcessId("manager")


class ResourceId(ProcessId):
    """The name of a resource manager: ``r1``, ``r2``, …"""

    __slots__ = ()


@frozen(cache_hash=True)
class Resource:
    """A resource manager: working, prepared, committed or aborted."""

    id: ResourceId
    state: str = "working"


@frozen(cache_hash=True)
class Manager:
    """The transaction manager: waiting, committed or aborted, and the resources known to be prepared."""

    resources: frozenset[ResourceId]
    state: str = "waiting"
    prepared: frozenset[ResourceId] = frozenset()


@frozen(cache_hash=True)
class Decide:
    """The transaction manager commits or aborts; a resource manager prepares or aborts."""

    what: str


@always(Shape.PAIR, Resource, cites="Gray and Lamport 2004, TCConsistent")
def consistent(a: Resource, b: Resource) -> PropertyResult:
    """No resource manager commits and another aborts."""
    opposed = (a.state, b.state) == ("committed", "aborted")
    return f"{a.id} has committed and {b.id} has aborted" if opposed else None


@sometimes(Shape.ALL, Resource)
def all_committed(resources: tuple[Resource, ...]) -> PropertyResult:
    """All resource managers commit."""
    return "all have committed" if {resource.state for resource in resources} == {"committed"} else None


PROPERTIES = (consistent, all_committed)


def react(process: ProcessId, local: Local, event: Event) -> Outcome | None:
    return _manage(local, event) if process == MANAGER else _work(local, event)


def _manage(manager: Manager, event: Event) -> Outcome | None:
    if manager.state != "waiting":
        return None
    match event:
        case Receive(message):
            return Outcome(evolve(manager, prepared=manager.prepared | {message.source}))
        case Decide("committed") if manager.prepared != manager.resources:
            return None
        case Decide(decision):
            orders = tuple(Message(MANAGER, resource, decision) for resource in sorted(manager.resources))
            return Outcome(evolve(manager, state=decision), orders)
    return None


def _work(resource: Resource, event: Event) -> Outcome | None:
    match event:
        case Receive(message):
            return Outcome(evolve(resource, state=message.payload))
        case Decide("prepared") if resource.state == "working":
            return Outcome(evolve(resource, state="prepared"), (Message(resource.id, MANAGER, "prepared"),))
        case Decide("aborted") if resource.state == "working":
            return Outcome(evolve(resource, state="aborted"))
    return None


def two_phase_commit(count: int) -> System:
    """Return a transaction among `count` resource managers."""
    resources = tuple(ResourceId(f"r{number}") for number in range(1, count + 1))

    def deliver(message: Message) -> Action:
        parts = ((message.destination, Receive(message)),)
        return Action("deliver", parts, message, consumes=False, description=f"{message} arrives")

    def decisions(process: ProcessId, *choices: str) -> tuple[Action, ...]:
        return tuple(
            Action("decide", ((process, Decide(choice)),), description=f"{process}: {choice}")
            for choice in choices
        )

    decide = decisions(MANAGER, "committed", "aborted")
    for resource in resources:
        decide += decisions(resource, "prepared", "aborted")
    return System(
        processes=(*resources, MANAGER),
        initial_locals=(*map(Resource, resources), Manager(frozenset(resources))),
        react=react,
        kinds=(
            ActionKind("deliver", "a message arrives, and stays", for_message=deliver),
            ActionKind("decide", "a process decides", decide),
        ),
        symmetries=(resources,),
    )
