"""The failures that stop no process and cut no link. `Network` holds those in force, and has their effects.

A `ConditionKind` yields its parameter, its actions, its row in the table of failures and its buttons.
"""

from collections.abc import Callable, Sequence

from attrs import frozen

from seatrial.support.text import say


@frozen(cache_hash=True, order=True)
class Condition:
    """A condition of the whole cluster or, with a `host`, of one etcd member."""

    name: str
    host: str = ""

    def __str__(self) -> str:
        return KINDS[self.name].onset(self.host)


@frozen(cache_hash=True)
class BeginCondition:
    """A condition that is not in force begins."""

    condition: Condition


@frozen(cache_hash=True)
class EndCondition:
    """A condition is repaired."""

    condition: Condition


@frozen(cache_hash=True)
class HasCondition:
    """Guard: a condition is in force."""

    condition: Condition


@frozen(cache_hash=True)
class SaveAlarm:
    """A backup of the member on a host records the quota alarm. The member must be able to answer."""

    host: str


@frozen(cache_hash=True)
class RestoreAlarm:
    """A restored cluster has the quota alarm if its backup has it."""


@frozen(kw_only=True)
class ConditionKind:
    """A kind of condition.

    Attributes:
        name: The parameter that turns it on, which is also the kind of the action that begins it.
        verbs: The verbs that cause and repair it.
        onset: Describes its beginning, given the host.
        repair: Describes its end, given the host.
        omission: Names it among the faults that are not checked.
        is_per_member: Whether it strikes one etcd member.
    """

    name: str
    verbs: tuple[str, str]
    onset: Callable[[str], str]
    repair: Callable[[str], str]
    omission: str
    is_per_member: bool = False

    @property
    def summary(self) -> str:
        return self.onset(say("one member"))

    def conditions(self, members: Sequence[str]) -> list[Condition]:
        """Return the conditions of this kind that a cluster can have."""
        return [Condition(self.name, host) for host in (members if self.is_per_member else [""])]


QUOTA = ConditionKind(
    name="quota-alarms",
    verbs=("exceed_quota", "free_space"),
    onset=lambda _: say("etcd exceeds its quota"),
    repair=lambda _: say("etcd gets space again"),
    omission=say("etcd's quota"),
)

STALL = ConditionKind(
    name="disk-stalls",
    verbs=("stall_disk", "recover_disk"),
    onset=lambda host: say("etcd's disk on {} stalls", host),
    repair=lambda host: say("etcd's disk on {} recovers", host),
    omission=say("stalled disks"),
    is_per_member=True,
)

EXPIRY = ConditionKind(
    name="expired-certificates",
    verbs=("expire_certificates", "renew_certificates"),
    onset=lambda _: say("the control plane's certificates expire"),
    repair=lambda _: say("the certificates are renewed"),
    omission=say("expired certificates"),
)

KINDS = {kind.name: kind for kind in (QUOTA, STALL, EXPIRY)}
"""Add new kinds at the end, because the order decides which of several outages is shown."""
