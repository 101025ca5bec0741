"""Headlines: the events of a step that a reader must see, used to summarize a long run."""

from enum import IntEnum

from attrs import frozen


class Importance(IntEnum):
    """The priority of a headline. The least important are omitted first. Faults are `KEY`."""

    MINOR = 0
    NORMAL = 1
    KEY = 2


@frozen
class Headline:
    """One event of a step.

    Args:
        text: A short clause.
        subject: A prefix that adjacent headlines share, as in "etcd commits: taint w1, evict p1".
        importance: Which headlines to omit first.
        is_provisional: Whether a later headline with the same `text` replaces it, unless a fault or the end
            of a phase comes between them.
        topic: A headline with the same topic in the very next step of a phase replaces it, so that a change
            which takes several steps is reported once.

    Example:
        >>> crash = Headline("w1 dies", importance=Importance.KEY)
    """

    text: str
    subject: str = ""
    importance: Importance = Importance.NORMAL
    is_provisional: bool = False
    topic: str = ""
