"""The maximum over a set does not depend on its order."""

from dataclasses import dataclass

from seatrial import Process, System, may, scenario


@dataclass(frozen=True)
class Promise:
    ballot: int


class P(Process):
    promises = set()
    best = 0

    @may
    def hear(self):
        self.promises.add(Promise(1))
        self.best = max(one.ballot for one in self.promises)


@scenario
def s():
    return System(p=P())
