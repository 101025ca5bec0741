"""Durable may be part of a union."""

from seatrial import Durable, Process, System, may, scenario


class P(Process):
    vote: Durable[int] | None = None

    @may
    def go(self):
        self.vote = 1


@scenario
def s():
    return System(p=P(), crashes=1)


@s.each_step
def kept(before: P, after: P):
    return before.vote is None or after.vote == before.vote
