"""`Caveat`, an assumption or an omission that qualifies a verdict."""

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
    """An assumption or an omission that qualifies a verdict, such as "liveness was not checked".

    Its `remedy`, if any, is a command that checks the omitted part, or names the option that changes the
    assumption.
    """

    kind: CaveatKind
    text: str
    remedy: str | None = None
