"""A witness may assert."""

from seatrial import Process, System, may, scenario


class P(Process):
    x = 0

    @may
    def a(self):
        self.x = 1


@scenario
def s():
    return System(p=P())


@s.sometimes
def one(p):
    assert p.x == 1
