"""The environment: a process that brings requests and faults, and counts them.

A fault is a joint action: the environment's `Spend` and, say, a server's `Crash`, in one step. A bound
limits the count (`core.process.Bound`). The environment also knows which links are cut: each delivery
needs its `Carry`. Messages on a cut link wait, and may arrive after it is healed; only `losses` lose
messages.
"""

from attrs import evolve, frozen

from seatrial.core.process import Bound, Event, Outcome, ProcessId

ENVIRONMENT = ProcessId("environment")

Link = frozenset[ProcessId]


@frozen(cache_hash=True)
class Environment:
    """The number of requests and faults so far, and the links that are cut now."""

    requests: int = 0
    crashes: int = 0
    losses: int = 0
    duplicates: int = 0
    cuts: int = 0
    changes: int = 0
    cut_links: frozenset[Link] = frozenset()


@frozen(cache_hash=True)
class Spend:
    """Count one more of a field: ``crashes``, ``losses``, ``duplicates``, ``changes``."""

    field: str


@frozen(cache_hash=True)
class Ask:
    """Bring the request of this number; they come in order, from 1, so that each is distinct."""

    number: int


@frozen(cache_hash=True)
class Cut:
    """Cut a link in both directions; it counts as one of ``cuts``."""

    link: Link


@frozen(cache_hash=True)
class Heal:
    """Heal a cut link, free of charge."""

    link: Link


@frozen(cache_hash=True)
class Partition:
    """Cut all links between two groups at once, if none is cut."""

    links: frozenset[Link]


@frozen(cache_hash=True)
class Reunite:
    """Heal all links that are cut, free of charge."""


@frozen(cache_hash=True)
class Carry:
    """Let a message pass over a link: enabled unless the link is cut."""

    link: Link


@frozen(cache_hash=True)
class AreCut:
    """Confirm which of a process's links are cut: enabled if it is these, and no others."""

    process: ProcessId
    links: frozenset[Link]


def react(environment: Environment, event: Event) -> Outcome | None:  # noqa: PLR0911  # a case an event
    """React as every process does; nothing is ever sent."""
    match event:
        case Spend(field):
            return Outcome(evolve(environment, **{field: getattr(environment, field) + 1}))
        case Ask(number) if number == environment.requests + 1:
            return Outcome(evolve(environment, requests=number))
        case Cut(link) if link not in environment.cut_links:
            return Outcome(
                evolve(environment, cuts=environment.cuts + 1, cut_links=environment.cut_links | {link})
            )
        case Heal(link) if link in environment.cut_links:
            return Outcome(evolve(environment, cut_links=environment.cut_links - {link}))
        case Partition(links) if not environment.cut_links:
            return Outcome(evolve(environment, cut_links=links))
        case Reunite() if environment.cut_links:
            return Outcome(evolve(environment, cut_links=frozenset()))
        case Carry(link) if link not in environment.cut_links:
            return Outcome(environment)
        case AreCut(process, links) if links == {link for link in environment.cut_links if process in link}:
            return Outcome(environment)
        case _:
            return None


FAULT_COUNTERS = frozenset({"crashes", "stops", "losses", "duplicates", "cuts", "partitions"})


def is_fault(event: Event) -> bool:
    """Return whether an event of the environment is a fault, as opposed to a request or a repair."""
    return isinstance(event, Cut | Partition) or (isinstance(event, Spend) and event.field in FAULT_COUNTERS)


def budget(field: str, limit: int) -> Bound:
    """Bound the count of a field in a whole run."""
    return Bound(field, limit, Environment, lambda environment: int(getattr(environment, field)))
