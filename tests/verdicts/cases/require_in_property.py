"""A property cannot call require()."""

from seatrial import Process, System, may, require, scenario


class P(Process):
    x = 0

    @may
    def a(self):
        self.x = 1


@scenario
def s():
    return System(p=P())


@s.always
def one(p):
    require(p.x)
    return p.x == 1
