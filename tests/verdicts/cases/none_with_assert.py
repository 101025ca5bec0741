"""A property that asserts and also returns None is not satisfied."""

from seatrial import Process, System, scenario, will


class P(Process):
    term = 0
    leader = None

    @will
    def time_out(self):
        self.term = 1


@scenario
def s():
    return System(p=P())


@s.eventually
def elected(p):
    assert p.term >= 0
    return p.leader and p.term > 0
