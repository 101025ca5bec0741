"""Tiny systems whose numbers of states, transitions and levels can be derived on paper."""

from collections.abc import Iterable
from itertools import product

from attrs import frozen

from seatrial.core.network import Network
from seatrial.core.process import Bound, Event, Message, Outcome, Passed, ProcessId, Receive
from seatrial.core.property import Property, PropertyResult, Shape, always, each_step, sometimes
from seatrial.core.system import Action, ActionKind, System

ANNA, BERT = PEOPLE = (ProcessId("Anna"), ProcessId("Bert"))


@frozen
class Count:
    """A counter's local state."""

    number: int = 0


@frozen
class Add:
    """The event of adding to a counter. It is disabled if the result would exceed `most`."""

    amount: int = 1
    most: int | None = None


def count(process: ProcessId, local: Count, event: Event) -> Outcome | None:
    """React as a counter."""
    number = local.number + event.amount
    return None if event.most is not None and number > event.most else Outcome(Count(number))


def counters(
    *maxima: int | None, bounds: Iterable[Bound] = (), amounts: Iterable[int] = (1,), kind: str = "add"
) -> System:
    """Return independent counters, each with its own maximum.

    Two counters with maxima m and n have (m + 1)(n + 1) states, m(n + 1) + n(m + 1) transitions and depth
    m + n.
    """
    processes = tuple(ProcessId(f"c{number}") for number in range(1, len(maxima) + 1))
    actions = tuple(
        Action(kind, ((process, Add(amount, limit)),), description=f"{process} adds {amount}")
        for (process, limit), amount in product(zip(processes, maxima, strict=True), amounts)
    )
    return System(
        processes,
        tuple(Count() for _ in processes),
        count,
        (ActionKind(kind, "one adds", actions),),
        bounds=tuple(bounds),
    )


@frozen
class Tick:
    """The event of advancing the ring by one position."""


def ring(size: int) -> System:
    """Return a counter modulo `size`: `size` states, `size` transitions, depth `size` - 1, no deadlock."""
    clock = ProcessId("clock")

    def tick(process: ProcessId, local: Count, event: Event) -> Outcome:
        return Outcome(Count((local.number + 1) % size))

    ticks = ActionKind("tick", "it ticks", (Action("tick", ((clock, Tick()),), description="tick"),))
    return System((clock,), (Count(),), tick, (ticks,))


@frozen
class Holder:
    """A local state: whether the process has the token."""

    has_token: bool


@frozen
class Pass:
    """The event of passing the token."""


@frozen
class Token:
    """The payload that is passed between the processes."""

    number: int = 0

    def __str__(self) -> str:
        return "the token"


def passing(*, keeps: bool = False, network: Network = Network()) -> System:  # noqa: B008  # frozen
    """Return two processes that pass a token: 4 states, 4 transitions, depth 3, no deadlock.

    With `keeps`, the sender keeps the token and sends a copy each time.
    """

    def react(process: ProcessId, local: Holder, event: Event) -> Outcome | None:
        other = BERT if process == ANNA else ANNA
        match event:
            case Pass() if local.has_token:
                return Outcome(Holder(keeps), (Message(process, other, Token()),))
            case Receive(_):
                return Outcome(Holder(has_token=True))
            case _:
                return None

    def deliver(message: Message) -> Action:
        event = ((message.destination, Receive(message)),)
        return Action(
            "deliver", event, message, description=f"{message.destination} receives {message.payload}"
        )

    passes = tuple(
        Action("pass", ((person, Pass()),), description=f"{person} passes the token") for person in PEOPLE
    )
    kinds = (
        ActionKind("deliver", "it arrives", for_message=deliver),
        ActionKind("pass", "one passes", passes),
    )
    return System(PEOPLE, (Holder(has_token=True), Holder(has_token=False)), react, kinds, network)


@always(Shape.ALL, Holder, cites="")
def one_token(holders: tuple[Holder, ...]) -> PropertyResult:
    """At most one of two has the token."""
    return "both have the token" if all(holder.has_token for holder in holders) else None


@sometimes(Shape.MESSAGE, Token)
def in_flight(message: Message) -> PropertyResult:
    """The token is in flight."""
    return f"to {message.destination}"


@always(Shape.MESSAGE, Token, cites="")
def never_to_anna(message: Message) -> PropertyResult:
    """Anna is never sent the token."""
    return f"{message.source} sends it to Anna" if message.destination == ANNA else None


def below(limit: int, of: type = Count) -> Property:
    """Return the invariant that no counter reaches `limit`."""

    @always(Shape.ONE, of, cites="")
    def below_limit(local: Count) -> PropertyResult:
        """No counter reaches the limit."""
        return f"a counter reached {local.number}" if local.number >= limit else None

    return below_limit


def reaches(limit: int) -> Property:
    """Return the witness that some counter reaches `limit`."""

    @sometimes(Shape.ONE, Count)
    def reaches_limit(local: Count) -> PropertyResult:
        """A counter reaches the limit."""
        return f"a counter reached {local.number}" if local.number >= limit else None

    return reaches_limit


def sum_below(limit: int) -> Property:
    """Return the invariant that the sum of all counters stays below `limit`."""

    @always(Shape.ALL, Count, cites="")
    def sum_below_limit(counts: tuple[Count, ...]) -> PropertyResult:
        """The counters stay below the limit together."""
        total = sum(counter.number for counter in counts)
        return f"together they reached {total}" if total >= limit else None

    return sum_below_limit


@each_step(Count, cites="")
def never_back(before: Count, after: Count) -> PropertyResult:
    """A counter never goes back."""
    return f"from {before.number} to {after.number}" if after.number < before.number else None


@frozen(cache_hash=True)
class Counters:
    """The shared memory of a ticket lock: the next ticket and the ticket being served."""

    next: int = 0
    serving: int = 0


@frozen(cache_hash=True)
class Thread:
    """A thread's local state: its ticket, if any, and whether it is in the critical section."""

    ticket: int | None = None
    inside: bool = False


@frozen(cache_hash=True)
class Use:
    """A thread's operation on the shared memory. `memory` is filled in once it has been read."""

    what: str
    memory: Counters = Counters()


def ticket_lock(threads: int, tickets: int, *, honest: bool = True) -> System:
    """Return a ticket lock in which each step reads and writes the shared memory atomically.

    Unless `honest` is true, a thread may enter out of turn.
    """
    memory = ProcessId("memory")
    thread_ids = tuple(ProcessId(f"t{number}") for number in range(1, threads + 1))

    def react(process: ProcessId, local: Counters | Thread, event: Event) -> Outcome | None:
        if isinstance(event, Counters):
            return Outcome(event)
        if isinstance(local, Counters):
            return Outcome(local, passes=Use(event.what, local))
        snapshot = event.memory
        match event.what:
            case "take" if local.ticket is None:
                return Outcome(Thread(snapshot.next), passes=Counters(snapshot.next + 1, snapshot.serving))
            case "enter" if local.ticket is not None and not local.inside:
                if local.ticket == snapshot.serving or not honest:
                    return Outcome(Thread(local.ticket, inside=True), passes=snapshot)
            case "leave" if local.inside:
                return Outcome(Thread(), passes=Counters(snapshot.next, snapshot.serving + 1))
        return None

    def access(operation: str, thread: ProcessId) -> Action:
        return Action(
            operation,
            ((memory, Use(operation)), (thread, Passed()), (memory, Passed())),
            description=f"{thread}: {operation}",
        )

    kinds = (
        ActionKind(operation, operation, tuple(access(operation, thread) for thread in thread_ids))
        for operation in ("take", "enter", "leave")
    )
    return System(
        (memory, *thread_ids),
        (Counters(), *(Thread() for _ in thread_ids)),
        react,
        tuple(kinds),
        bounds=(Bound("tickets", tickets, Counters, lambda counters: counters.next),),
        symmetries=(thread_ids,),
    )


@always(Shape.PAIR, Thread, cites="")
def one_inside(first: Thread, second: Thread) -> PropertyResult:
    """At most one thread is inside."""
    return "two are inside" if first.inside and second.inside else None
