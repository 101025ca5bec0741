"""A set of peers is filled in like a list."""

from seatrial import Process, System, may, scenario


class P(Process):
    peers: set["P"]
    x = 0

    @may
    def go(self):
        self.x = len(self.peers)


@scenario
def s():
    return System(ps=[P(), P()])
