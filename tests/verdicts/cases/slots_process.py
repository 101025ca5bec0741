"""A slot is a field."""

from seatrial import Process, System, may, scenario


class P(Process):
    __slots__ = ("n",)

    def __init__(self):
        self.n = 0

    @may
    def go(self):
        self.n = 1


@scenario
def s():
    return System(p=P())


@s.always
def small(p):
    return p.n == 0
