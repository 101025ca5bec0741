"""A compare-and-swap by `is` succeeds when nothing interferes."""

from seatrial import Process, Shared, System, scenario, will


class M(Shared):
    top = (1, None)


class T(Process):
    m: M
    swapped = False

    @will
    def run(self):
        old = self.m.top
        yield
        if self.m.top is old:
            self.m.top, self.swapped = old[1], True


@scenario
def s():
    return System(m=M(), t=T())


@s.always
def never(t):
    return not t.swapped
