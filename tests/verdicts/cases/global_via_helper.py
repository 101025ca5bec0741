"""A helper changes a global variable."""

from seatrial import Process, System, may, scenario

CHOSEN = set()


def record(v):
    CHOSEN.add(v)


class P(Process):
    v: int
    done = False

    @may
    def decide(self):
        self.done = True
        record(self.v)


@scenario
def s():
    return System(ps=[P(1), P(2)])


@s.always
def agreement(ps):
    return len(CHOSEN) <= 1
