"""Deliveries and faults in a system of objects: crashes, stops, losses, duplicates, cuts and partitions."""

from collections.abc import Iterator, Sequence
from itertools import combinations, product

from attrs import evolve

from seatrial.core.errors import WrongUsage
from seatrial.core.faults import Carry, Cut, Heal, Partition, Reunite
from seatrial.core.process import ANONYMOUS, Event, Message, Passed, ProcessId, Receive
from seatrial.core.system import Action, ActionKind, Parts
from seatrial.objects.process import Process, Shared
from seatrial.objects.steps.events import Crash, Dequeue, Drop, Offer, ReceiveOnce, Stop, With
from seatrial.objects.system import System


def parts_of(system: System, name: str, event: Event) -> Parts:
    """Return the (participant, event) pairs of the action in which the process `name` handles an event.

    The pairs take effect in order, as one atomic step. The process's shared objects first pass their states
    to it, and receive their new states afterwards.
    """
    shared = list(map(ProcessId, system.shared_objects[name]))
    record: Parts = ((system.mailbox, Passed()),) if system.mailbox else ()
    if not shared:
        return ((ProcessId(name), event), *record)
    if issubclass(system.classes[name], Shared):  # it would pass a `With` on, like the objects that it uses
        rest = [*shared, ProcessId(name), *shared[:-1]]
        return ((ProcessId(name), Offer(event)), *[(process, Passed()) for process in rest], *record)
    rest = [*shared[1:], ProcessId(name), *shared]
    return ((shared[0], With(event)), *[(process, Passed()) for process in rest], *record)


def delivery_action(system: System, message: Message, event: type[Receive] = Receive) -> Action:
    """Return the action that delivers a message. It is disabled while the link is down.

    With `ReceiveOnce` as the `event`, the sender's record keeps the message, as for a duplicate.
    """
    parts = parts_of(system, message.destination, event(message))
    if system.records_messages:
        parts = ((system.mailbox or message.source, Dequeue(message, stays=event is ReceiveOnce)), *parts)
    link = frozenset((message.source, message.destination))
    if (system.faults["cuts"] or system.faults["partitions"]) and len(link) == 2:
        parts += ((system.environment, Carry(link)),)
    description = f"{message.destination} gets {message.payload}"
    description += "" if message.source == ANONYMOUS else f" from {message.source}"
    unit = ("deliver", link, message.source) if system.fair_loss and system.ordered else None
    return Action(
        "deliver",
        parts,
        message,
        description=description,
        unit=unit,
        fair=True,
        strong=system.fair_loss,
        bookkeeper=system.mailbox or (message.source if system.records_messages and len(link) == 2 else None),
    )


def faults_of(system: System) -> Iterator[ActionKind]:
    """Yield an `ActionKind` for each fault that the system allows, and for healing cuts and partitions."""
    processes = [ProcessId(name) for name, value in system.participants.items() if isinstance(value, Process)]

    def lose(message: Message) -> Action:
        bookkeeper = system.mailbox or (message.source if system.records_messages else None)
        dropped: Parts = ((bookkeeper, Drop(message)),) if bookkeeper else ()
        parts = (*dropped, *_spend_budget(system, "losses"))
        return Action("lose", parts, message, description=f"{message} is lost", bookkeeper=bookkeeper)

    def duplicate(message: Message) -> Action:
        once = delivery_action(system, message, ReceiveOnce)
        parts = (*once.parts, *_spend_budget(system, "duplicates"))
        description = f"{once}, and a duplicate stays in flight"
        return evolve(
            once,
            kind="duplicate",
            parts=parts,
            consumes=False,
            unit=None,
            fair=False,
            description=description,
        )

    def process_fault(kind: str, event: Event, counter: str, phrase: str) -> ActionKind:
        actions = [
            Action(
                kind,
                (*parts_of(system, name, event), *_spend_budget(system, counter, name)),
                description=f"{name} {phrase}",
                bookkeeper=system.mailbox,
            )
            for name in processes
            if system.budgets.allows(counter, name)
        ]
        return ActionKind(kind, f"a process {phrase}", tuple(actions))

    faults = system.faults
    if faults["crashes"]:
        yield process_fault("crash", Crash(), "crashes", "crashes and restarts")
    if faults["stops"]:
        yield process_fault("stop", Stop(), "stops", "stops permanently")
    if faults["losses"]:
        yield ActionKind("lose", "a message is lost", for_message=lose)
    if faults["duplicates"]:
        yield ActionKind(
            "duplicate", "a message arrives, and a duplicate stays in flight", for_message=duplicate
        )
    if faults["cuts"]:
        yield from _cuts(system, processes)
    if faults["partitions"]:
        yield from _partitions(system, processes)


def _spend_budget(system: System, counter: str, process: str = "") -> Parts:
    return ((system.environment, system.budgets.spend(counter, process)),)


def _cuts(system: System, processes: Sequence[ProcessId]) -> list[ActionKind]:
    """Return two kinds of action, "cut" and "heal", each with an action for every pair of processes."""
    kinds = []
    for kind, event, phrase in (("cut", Cut, "fails"), ("heal", Heal, "recovers")):
        actions = [
            Action(
                kind,
                ((system.environment, event(frozenset(ends))),),
                description=f"the link {' to '.join(ends)} {phrase}",
            )
            for ends in combinations(processes, 2)
        ]
        kinds.append(ActionKind(kind, f"a link {phrase}", tuple(actions), repair=event is Heal))
    return kinds


MAX_PARTITIONED = 16
"""The most processes in a system with partitions. Each one doubles the number of ways to split them."""


def _partitions(system: System, processes: Sequence[ProcessId]) -> list[ActionKind]:
    """Return two kinds of action: "partition", with one for each split into two groups, and "reunite".

    Raises WrongUsage if there are more than `MAX_PARTITIONED` processes.
    """
    if len(processes) > MAX_PARTITIONED:
        raise WrongUsage(
            f"partitions support at most {MAX_PARTITIONED} processes, but the system has {len(processes):,}; "
            "use fewer processes, or cuts instead"
        )
    first, *others = processes
    actions = []
    for size in range(len(others)):
        for joined in combinations(others, size):
            left, right = (first, *joined), [name for name in others if name not in joined]
            links = frozenset(frozenset(pair) for pair in product(left, right))
            description = f"the network separates {', '.join(left)} from {', '.join(right)}"
            parts = ((system.environment, Partition(links)), *_spend_budget(system, "partitions"))
            actions.append(Action("partition", parts, description=description))
    repair = Action("reunite", ((system.environment, Reunite()),), description="the partition heals")
    return [
        ActionKind("partition", "the network separates two groups", tuple(actions)),
        ActionKind("reunite", str(repair), (repair,), repair=True),
    ]
