"""The decorator may have empty parentheses."""

from seatrial import Process, System, scenario, will


class P(Process):
    x = 0

    @will
    def a(self):
        self.x = 1


@scenario
def s():
    return System(p=P())


@s.eventually()
def one(p):
    return p.x == 1
