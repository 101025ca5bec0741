"""What can go wrong in a system of objects: crashes, stops, losses, duplicates, cuts and partitions."""

from collections.abc import Callable, Iterator, Sequence
from itertools import combinations, product

from attrs import evolve, frozen

from seatrial.core.errors import WrongUsage
from seatrial.core.faults import ENVIRONMENT, Carry, Cut, Environment, Heal, Partition, Reunite, Spend
from seatrial.core.process import Event, Message, Passed, ProcessId, Receive
from seatrial.core.system import Action, ActionKind
from seatrial.objects.process import Process
from seatrial.objects.reaction import Crash, Miss, ReceiveOnce, Stop, With
from seatrial.objects.system import System

Parts = tuple[tuple[ProcessId, Event], ...]


@frozen(cache_hash=True)
class Surroundings(Environment):
    """The environment, which counts stops and partitions, too."""

    stops: int = 0
    partitions: int = 0


def parts_of(system: System, name: str, event: Event) -> Parts:
    """Return the parts of an event at a process: it sees what it shares, and says what that becomes."""
    shared = list(map(ProcessId, system.shares[name]))
    if not shared:
        return ((ProcessId(name), event),)
    rest = [*shared[1:], ProcessId(name), *shared]
    return ((shared[0], With(event)), *[(one, Passed()) for one in rest])


def arrival(system: System, message: Message, event: type[Receive] = Receive) -> Action:
    """Return the action that a message arrives; it needs a link that is not cut."""
    parts = parts_of(system, message.destination, event(message))
    link = frozenset((message.source, message.destination))
    if (system.faults["cuts"] or system.faults["partitions"]) and len(link) == 2:
        parts += ((ENVIRONMENT, Carry(link)),)
    sentence = f"{message.destination} gets {message.payload} from {message.source}"
    return Action("deliver", parts, message, sentence=sentence)


def faults_of(system: System) -> Iterator[ActionKind]:
    """Yield the kinds of fault that are allowed: each costs one of its budget."""
    processes = [ProcessId(name) for name, one in system.places.items() if isinstance(one, Process)]

    def lost(message: Message) -> Action:
        sentence = f"{message.payload} from {message.source} to {message.destination} is lost"
        missed = ((message.destination, Miss(message)),) if system.numbers else ()
        return Action("lose", (*missed, *_cost("losses")), message, sentence=sentence)

    def doubled(message: Message) -> Action:
        once = arrival(system, message, ReceiveOnce)
        parts = (*once.parts, *_cost("duplicates"))
        sentence = f"{once}, and will again"
        return evolve(once, kind="duplicate", parts=parts, consumes=False, sentence=sentence)

    def failing(kind: str, event: Event, what: str, does: str) -> ActionKind:
        actions = [
            Action(kind, (*parts_of(system, one, event), *_cost(what)), sentence=f"{one} {does}")
            for one in processes
        ]
        return ActionKind(kind, f"a process {does}", tuple(actions))

    kinds: dict[str, Callable[[], list[ActionKind]]] = {
        "crashes": lambda: [failing("crash", Crash(), "crashes", "crashes and starts again")],
        "stops": lambda: [failing("stop", Stop(), "stops", "stops for ever")],
        "losses": lambda: [ActionKind("lose", "a message is lost", about=lost)],
        "duplicates": lambda: [ActionKind("duplicate", "a message arrives, and will again", about=doubled)],
        "cuts": lambda: _cuts(processes),
        "partitions": lambda: _partitions(processes),
    }
    for what, limit in system.faults.items():
        if limit:
            yield from kinds[what]()


def _cost(what: str) -> Parts:
    return ((ENVIRONMENT, Spend(what)),)


def _cuts(processes: Sequence[ProcessId]) -> list[ActionKind]:
    """Return that a link fails, and that it is back."""
    kinds = []
    for kind, event, does in (("cut", Cut, "fails"), ("heal", Heal, "is back")):
        actions = [
            Action(
                kind,
                ((ENVIRONMENT, event(frozenset(ends))),),
                sentence=f"the link {' to '.join(ends)} {does}",
            )
            for ends in combinations(processes, 2)
        ]
        kinds.append(ActionKind(kind, f"a link {does}", tuple(actions)))
    return kinds


MAX_PARTITIONED = 16
"""Each way to split the processes in two is an action, so every process doubles their number."""


def _partitions(processes: Sequence[ProcessId]) -> list[ActionKind]:
    """Return every way to cut processes into two groups, and that these reach each other again."""
    if len(processes) > MAX_PARTITIONED:
        raise WrongUsage(
            f"partitions support at most {MAX_PARTITIONED} processes, but the system has {len(processes):,}; "
            "use fewer processes, or cuts instead"
        )
    first, *others = processes
    actions = []
    for size in range(len(others)):
        for joined in combinations(others, size):
            here, there = (first, *joined), [one for one in others if one not in joined]
            links = frozenset(frozenset(pair) for pair in product(here, there))
            sentence = f"the network separates {', '.join(here)} from {', '.join(there)}"
            parts = ((ENVIRONMENT, Partition(links)), *_cost("partitions"))
            actions.append(Action("partition", parts, sentence=sentence))
    whole = Action("reunite", ((ENVIRONMENT, Reunite()),), sentence="the network is whole again")
    return [
        ActionKind("partition", "the network separates two groups", tuple(actions)),
        ActionKind("reunite", str(whole), (whole,)),
    ]
