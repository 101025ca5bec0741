"""Calling attempt(False) for ever satisfies fairness."""

from seatrial import Process, System, scenario, will


class P(Process):
    counts: bool
    done = False
    odd = False

    @will
    def attempt(self, succeeds: bool):
        if self.counts:
            self.odd = not self.odd
        if succeeds:
            self.done = True


@scenario
def s(count=False):
    return System(p=P(count))


@s.eventually
def done(p):
    return p.done
