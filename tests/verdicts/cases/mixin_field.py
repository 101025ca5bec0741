"""A class-level value of a mixin is a field."""

from seatrial import Process, System, may, scenario


class Remembers:
    seen = set()


class P(Remembers, Process):
    n = 0

    @may
    def go(self):
        self.n = 1
        self.seen.add("x")


@scenario
def s():
    return System(p=P())


@s.always
def empty(p):
    return not p.seen
