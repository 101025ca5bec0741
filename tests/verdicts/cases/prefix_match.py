"""The name of one property is a prefix of another's."""

from seatrial import Process, System, may, require, scenario


class C(Process):
    n = 0

    @may
    def inc(self):
        require(self.n < 2)
        self.n += 1


class Over(C):
    "Counts too far."

    def inc(self):
        require(self.n < 3)
        self.n += 1


@scenario
def s():
    return System(c=C())


@s.always
def bounded_below(c):
    return c.n >= 0


@s.always
def bounded(c):
    return c.n <= 2


MUTANTS = {Over: bounded}
