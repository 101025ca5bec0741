"""A field may be annotated as Durable in __init__."""

from seatrial import Durable, Process, System, may, scenario


class P(Process):
    def __init__(self):
        self.term: Durable[int] = 0

    @may
    def go(self):
        self.term = 1


@scenario
def s():
    return System(p=P(), crashes=1)


@s.each_step
def kept(before: P, after: P):
    return after.term >= before.term
