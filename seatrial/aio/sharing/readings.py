"""Collect what the checks of a run get from ``host.app``, to tell whether a shared variable affects that."""

import re
from collections import defaultdict
from contextlib import suppress

from seatrial.aio.kernel.loop import HostLoop

_ADDRESS = re.compile(r"\b0x[\da-fA-F]{6,}")


class Readings:
    """The answers of the apps in one run, by time, host and question. They are compared as text.

    Attributes:
        has_variable: Whether one of them was a separated variable itself.
    """

    def __init__(self) -> None:
        self.answers = defaultdict[tuple[float, str, int], set[int]](set)
        self.has_variable = False

    def add(self, host: HostLoop, question: object, answer: object) -> None:
        """Note the value of an attribute, or the result of a call."""
        with suppress(Exception):  # the program's own __repr__
            self.answers[host.world.now, host.machine.name, _digest(question)].add(_digest(answer))

    def contradict(self, other: "Readings") -> bool:
        """Return whether an app has answered the same question differently in another run."""
        common = self.answers.keys() & other.answers.keys()
        return any(self.answers[key] - other.answers[key] for key in common)


def _digest(value: object) -> int:
    return hash(_ADDRESS.sub("", repr(value)))
