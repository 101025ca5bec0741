"""Fault injection: a process that tracks failed hosts, network partitions and fault counts.

As in `seatrial.core.faults`, an action includes an event of this process to count a fault or to check a
guard. A partitioned client reaches no API server; its messages stay in flight until the partition heals.
"""

from attrs import frozen

from seatrial.core.process import Bound, Event, Outcome, ProcessId, replace

FAULTS = ProcessId("faults")


@frozen(cache_hash=True)
class Faults:
    """Fault counts (see `Budgets`), the failed hosts (`dead`) and the partitioned clients (`cut`)."""

    deaths: int = 0
    returns: int = 0
    crashes: int = 0
    failures: int = 0
    cuts: int = 0
    give_ups: int = 0
    dead: frozenset[str] = frozenset()
    cut: frozenset[ProcessId] = frozenset()


@frozen(cache_hash=True)
class Spend:
    """Increment the named fault counter."""

    field: str


@frozen(cache_hash=True)
class Die:
    """A host fails, which crashes every process on it."""

    host: str


@frozen(cache_hash=True)
class Return:
    """A failed host recovers with its disk intact."""

    host: str


@frozen(cache_hash=True)
class Lives:
    """Guard: the host is up."""

    host: str


@frozen(cache_hash=True)
class IsDead:
    """Guard: the host is down."""

    host: str


@frozen(cache_hash=True)
class CutOff:
    """A client is partitioned from every API server."""

    client: ProcessId


@frozen(cache_hash=True)
class Heal:
    """A partitioned client reconnects."""

    client: ProcessId


@frozen(cache_hash=True)
class Carry:
    """Guard: the client is not partitioned, so its messages can be delivered."""

    client: ProcessId


@frozen(cache_hash=True)
class IsCutOff:
    """Guard: the client is partitioned."""

    client: ProcessId


def react(faults: Faults, event: Event) -> Outcome | None:  # noqa: PLR0911  # one return per case
    """Apply a fault or check a guard. Return None if the event is disabled."""
    match event:
        case Spend(field):
            return Outcome(replace(faults, **{field: getattr(faults, field) + 1}))
        case Die(host) if host not in faults.dead:
            return Outcome(replace(faults, deaths=faults.deaths + 1, dead=faults.dead | {host}))
        case Return(host) if host in faults.dead:
            return Outcome(replace(faults, returns=faults.returns + 1, dead=faults.dead - {host}))
        case Lives(host) if host not in faults.dead:
            return Outcome(faults)
        case IsDead(host) if host in faults.dead:
            return Outcome(faults)
        case CutOff(client) if client not in faults.cut:
            return Outcome(replace(faults, cuts=faults.cuts + 1, cut=faults.cut | {client}))
        case Heal(client) if client in faults.cut:
            return Outcome(replace(faults, cut=faults.cut - {client}))
        case Carry(client) if client not in faults.cut:
            return Outcome(faults)
        case IsCutOff(client) if client in faults.cut:
            return Outcome(faults)
        case _:
            return None


def budget(field: str, limit: int) -> Bound:
    """Return a bound that limits a fault counter over a whole run."""
    return Bound(field, limit, Faults, lambda faults: int(getattr(faults, field)))
