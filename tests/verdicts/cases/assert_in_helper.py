"""A property may assert through a helper."""

from seatrial import Process, System, may, scenario


def same(a, b):
    assert a == b


class P(Process):
    x = 0

    @may
    def a(self):
        self.x = 1


@scenario
def s():
    return System(p=P())


@s.always
def ok(p):
    same(p.x, p.x)
