"""The reason for an answer, and its remedy."""

from collections.abc import Collection, Iterable

from attrs import frozen

MARK_OUT_OF_SERVICE = "once the node is off, mark it out of service (--out-of-service shows the result)"
ABSENT_KINDS = "kinds that were not dumped stop no pod"


@frozen
class Cause:
    """Why something goes wrong.

    Attributes:
        summary: The reason without its particulars, if it has any. Reports group causes by it.
        subject: The workload that keeps a drain from completing.
    """

    reason: str
    remedy: str = ""
    summary: str = ""
    subject: str = ""


@frozen
class Doubt(Cause):
    """Something unsupported or missing that could change an answer. ``--accept`` takes its `name`."""

    name: str = ""


def first_open(doubts: Iterable[Doubt], accepted: Collection[str]) -> Doubt | None:
    """Return the first doubt that the user has not accepted."""
    return next((doubt for doubt in doubts if doubt.name not in accepted), None)


TOO_MANY_ORDERS = Cause(
    "there are too many orders to search, and the sampled ones did not decide",
    "keep more spare capacity, so that the order does not matter",
)
SEARCH_CUT_SHORT = Cause(TOO_MANY_ORDERS.reason, "raise --max-states")
