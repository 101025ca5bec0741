"""The environment: a pseudo-process that counts client requests and faults, and tracks failed links.

A fault is a joint action, such as a server's crash together with the environment's `Spend` event, and
`budget` bounds the count. Each delivery includes a `Carry` event, which is disabled while the link is down.
Messages on such a link are delayed, not lost. The class and field names here are part of trace ids.
"""

from collections.abc import Iterator

from attrs import evolve, frozen

from seatrial.core.process import Bound, Event, Outcome, ProcessId

ENVIRONMENT = ProcessId("environment")

Link = frozenset[ProcessId]


@frozen(cache_hash=True, order=True)
class OneWay:
    """One direction of a link. `Cut`, `Heal` and `Carry` treat it as a link of its own."""

    source: ProcessId
    destination: ProcessId

    def __iter__(self) -> Iterator[ProcessId]:
        return iter((self.source, self.destination))

    def __str__(self) -> str:
        return f"{self.source}→{self.destination}"


@frozen(cache_hash=True)
class Environment:
    """The numbers of requests and faults so far, and the links that are down."""

    requests: int = 0
    crashes: int = 0
    losses: int = 0
    duplicates: int = 0
    cuts: int = 0
    changes: int = 0
    cut_links: frozenset[Link | OneWay] = frozenset()

    @property
    def two_way_cuts(self) -> list[Link]:
        """The links that are cut in both directions at once."""
        return [link for link in self.cut_links if not isinstance(link, OneWay)]

    @property
    def one_way_cuts(self) -> list[OneWay]:
        """The directions that are cut by themselves, in order."""
        return sorted(link for link in self.cut_links if isinstance(link, OneWay))


@frozen(cache_hash=True)
class Spend:
    """Increment a counter: ``crashes``, ``losses``, ``duplicates`` or ``changes``."""

    field: str


@frozen(cache_hash=True)
class Ask:
    """Issue a client request. Requests are numbered consecutively from 1, so that each is distinct."""

    number: int


@frozen(cache_hash=True)
class Cut:
    """Disconnect a link or one direction of it, and increment ``cuts``."""

    link: Link | OneWay


@frozen(cache_hash=True)
class Heal:
    """Restore a link. Repairs have no budget."""

    link: Link | OneWay


@frozen(cache_hash=True)
class Partition:
    """Disconnect all links between two groups. Enabled only if no link is down."""

    links: frozenset[Link]


@frozen(cache_hash=True)
class Reunite:
    """Restore all links."""


@frozen(cache_hash=True)
class Carry:
    """A guard that is enabled while a link is up."""

    link: Link | OneWay


@frozen(cache_hash=True)
class AreCut:
    """A guard that is enabled while exactly these links of a process are down."""

    process: ProcessId
    links: frozenset[Link]


def react(environment: Environment, event: Event) -> Outcome | None:  # noqa: PLR0911  # one case per event
    """Apply an event to the environment, or return None if it is disabled."""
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
    """Return a bound on one of the environment's counters."""
    return Bound(field, limit, Environment, lambda environment: int(getattr(environment, field)))
