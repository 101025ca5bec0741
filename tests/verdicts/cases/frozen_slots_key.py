"""A frozen dataclass with slots may be in a set."""

from dataclasses import dataclass

from seatrial import Process, System, may, scenario


@dataclass(frozen=True, slots=True)
class Id:
    n: int


class P(Process):
    seen = set()

    @may
    def go(self):
        self.seen.add(Id(1))


@scenario
def s():
    return System(p=P())
