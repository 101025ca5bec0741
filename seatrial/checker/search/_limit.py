"""The limit that ends a search, as a value."""

from enum import Enum, auto
from typing import assert_never

from attrs import frozen

from seatrial.support.text import Text, say

MIB = 2**20


class Resource(Enum):
    STATES = auto()
    ACTIONS = auto()
    SECONDS = auto()
    BYTES = auto()


@frozen
class Limit:
    """The amount of a resource that a search may use."""

    resource: Resource
    amount: float

    def __str__(self) -> str:
        amount = self.amount
        match self.resource:
            case Resource.STATES:
                return say(
                    "the limit of {} state" if amount == 1 else "the limit of {} states", f"{amount:,}"
                )
            case Resource.ACTIONS:
                return say(
                    "the limit of {} action" if amount == 1 else "the limit of {} actions", f"{amount:,}"
                )
            case Resource.SECONDS:
                return say(
                    "the limit of {} second" if amount == 1 else "the limit of {} seconds", f"{amount:g}"
                )
            case Resource.BYTES:
                return say("the limit of {} MiB of memory", f"{amount // MIB:,}")
        assert_never(self.resource)

    @property
    def reason(self) -> str:
        """The value for ``stopped_by``. Programs read that as a string, so the limit is its argument."""
        return say("{}", self)


def limit_in(reason: object) -> Limit | None:
    """Return the limit that a reason for stopping was made from, if any."""
    if isinstance(reason, Text) and reason.arguments:
        return limit_in(reason.arguments[0])
    return reason if isinstance(reason, Limit) else None
