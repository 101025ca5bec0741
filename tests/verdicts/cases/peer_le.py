"""Processes support all ordering operators."""

from seatrial import Process, System, may, scenario


class P(Process):
    peers: list["P"]
    best = False

    @may
    def look(self):
        self.best = all(self >= p for p in self.peers)


@scenario
def s():
    return System(ps=[P(), P()])
