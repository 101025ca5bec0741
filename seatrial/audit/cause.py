"""The reason for an answer, and its remedy."""

from collections.abc import Collection, Iterable

from attrs import frozen

from seatrial.support.text import Identifier, say

MARK_OUT_OF_SERVICE = "once the node is off, mark it out of service (--out-of-service shows the result)"
PARTIAL_DUMP = "dump:partial"
"""The name with which ``--accept`` declares that a dump is meant to be as it is."""

ABSENT_KINDS = "kinds that were not dumped stop no pod"


@frozen
class Cause:
    """Why something goes wrong.

    Attributes:
        summary: The reason without specific names or numbers, or "" if `reason` has none. Reports group
            causes by it.
        subject: The name of the workload that keeps a drain from completing, if there is one.
    """

    reason: str
    remedy: str = ""
    summary: str = ""
    subject: str = ""


@frozen
class Doubt(Cause):
    """Something unsupported or missing from the dump that could change an answer.

    If it has a `name`, the user can pass that name to ``--accept`` to declare it harmless.
    """

    name: str = ""


def summary_of(cause: Cause) -> str:
    """Return the reason of a cause without specific names or numbers."""
    return cause.summary or cause.reason


def claim_doubt(reason: str, claim: str, remedy: str = "") -> Doubt:
    """Return a doubt about a PersistentVolumeClaim. `reason` has a placeholder for the claim."""
    return Doubt(say(reason, say("the claim {}", Identifier(claim))), remedy, say(reason, "a PVC"))


def first_open(doubts: Iterable[Doubt], accepted: Collection[str]) -> Doubt | None:
    """Return the first doubt whose name is not in `accepted`, or None if there is none."""
    return next((doubt for doubt in doubts if doubt.name not in accepted), None)


TOO_MANY_ORDERS = Cause(
    "there are too many orders to search, and the sampled ones did not decide",
    "keep more spare capacity, so that the order does not matter",
)
SEARCH_CUT_SHORT = Cause(TOO_MANY_ORDERS.reason, "raise --max-states")
