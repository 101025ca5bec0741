"""A tie is broken by the iteration order of a local set."""

from seatrial import Process, System, may, scenario


class P(Process):
    votes = ["x", "y"]
    picked = None

    @may
    def count(self):
        self.picked = max(set(self.votes), key=self.votes.count)


@scenario
def s():
    return System(p=P())


@s.always
def not_y(p):
    return p.picked != "y"
