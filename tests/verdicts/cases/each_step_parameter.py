"""A step property may take a scenario parameter."""

from seatrial import Process, System, may, scenario


class P(Process):
    x = 0

    @may
    def a(self):
        self.x = 1


@scenario
def s(most=1):
    return System(p=P())


@s.each_step
def slow(before: P, after: P, most):
    return after.x - before.x <= most
