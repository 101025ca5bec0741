"""Tell the reader of a report when a group's size gives less fault tolerance than it seems to."""

from seatrial.core.suggestion import Promise, suggest_command
from seatrial.model.raft.quorum import majority, tolerated
from seatrial.support.text import say


def size_lesson(members: int) -> list[str]:
    """Return a report's sentences on a group that tolerates no failure, or has an even number of members.

    The list is empty for an odd size of at least 3.
    """
    sentences: list[str] = []
    if not tolerated(members):
        sentences.append(say("A group of {0} tolerates no failure, because its majority is {0}.", members))
    if members % 2 == 0:
        comparison = say(
            "{even} members tolerate no more failures than {odd}, because the quorum grows from {smaller} to "
            "{larger} ({proof}).",
            even=members,
            odd=members - 1,
            smaller=majority(members - 1),
            larger=majority(members),
            proof=suggest_command("seatrial prove even-member-adds-nothing", Promise.SUCCESS),
        )
        sentences.append(comparison)
    return sentences
