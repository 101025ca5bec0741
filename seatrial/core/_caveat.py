"""What a verdict assumes or leaves out."""

from enum import Enum

from attrs import frozen


class CaveatKind(Enum):
    """The subject of a caveat. The values appear in JSON."""

    ASSUMPTION = "assumption"
    INAPPLICABLE = "inapplicable"

    # What was not checked
    SCOPE = "scope"
    LIVENESS = "liveness"
    BOUNDS = "bounds"
    OTHER_BUGS = "other-bugs"
    OTHER_RUNS = "other-runs"
    UNFINISHED = "unfinished"
    SKIPPED_SEARCHES = "skipped-searches"
    PROPERTIES = "properties"
    ACTIONS = "actions"
    WITNESSES = "witnesses"
    MESSAGES = "messages"

    # How the verdict was reached
    METHOD = "method"
    FAIRNESS = "fairness"
    COLLISION = "collision"
    SET_ORDERS = "set-orders"
    RECOVERY = "recovery"


@frozen
class Caveat:
    """A caveat. Its `remedy` is a command that checks the rest, or names the option that changes it."""

    kind: CaveatKind
    text: str
    remedy: str | None = None
