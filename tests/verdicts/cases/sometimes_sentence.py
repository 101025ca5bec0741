"""A failure message does not make a witness reached."""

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
def five(p):
    return p.x == 5 or "x is not 5"
