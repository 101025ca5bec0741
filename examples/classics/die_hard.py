"""The water jug puzzle, after ``DieHard`` by Leslie Lamport in the TLA+ examples.

The invariant says that the puzzle cannot be solved, so the shortest counterexample is the shortest solution.
"""

from typing import Literal

from seatrial import Process, System, may, scenario

Jug = Literal["small", "big"]

CAPACITY = {"small": 3, "big": 5}


class Jugs(Process):
    gallons = {"small": 0, "big": 0}

    # A jug is filled to the brim.
    @may
    def fill(self, jug: Jug):
        self.gallons[jug] = CAPACITY[jug]

    # A jug is emptied onto the ground.
    @may
    def empty(self, jug: Jug):
        self.gallons[jug] = 0

    # One jug is poured into the other, until it is empty or the other is full.
    @may
    def pour(self, source: Jug):
        target = "big" if source == "small" else "small"
        amount = min(self.gallons[source], CAPACITY[target] - self.gallons[target])
        self.gallons[source] -= amount
        self.gallons[target] += amount


@scenario
def die_hard():
    """Measure four gallons with jugs of three and five."""
    return System(jugs=Jugs())


@die_hard.always
def unsolved(jugs):
    """The big jug never holds exactly four gallons."""
    return jugs.gallons["big"] != 4
