"""Record the values that checks read from ``host.app``, to see whether a shared variable affects them."""

import re
from collections import defaultdict
from contextlib import suppress

from seatrial.aio.kernel.loop import HostLoop

_ADDRESS = re.compile(r"\b0x[\da-fA-F]{6,}")


class Readings:
    """The values that the checks of one run have read from the apps.

    A *question* is the name of an attribute, with the arguments if it is called. The *answer* is the
    resulting value. Both are compared by their ``repr``, without memory addresses.

    Attributes:
        answers: The hashes of the answers, by time, host name and hash of the question.
        has_variable: Whether an answer was itself one of the separated objects.
    """

    def __init__(self) -> None:
        self.answers = defaultdict[tuple[float, str, int], set[int]](set)
        self.has_variable = False

    def add(self, host: HostLoop, question: object, answer: object) -> None:
        """Note the value of an attribute, or the result of a call."""
        with suppress(Exception):  # the program's own __repr__
            self.answers[host.world.now, host.machine.name, _digest(question)].add(_digest(answer))

    def contradict(self, other: "Readings") -> bool:
        """Return whether this run got an answer that `other` did not get to the same question.

        Only questions that both runs asked of the same host at the same time are compared.
        """
        common = self.answers.keys() & other.answers.keys()
        return any(self.answers[key] - other.answers[key] for key in common)


def _digest(value: object) -> int:
    return hash(_ADDRESS.sub("", repr(value)))
