"""A spent fault budget does not hide a deadlock."""

from seatrial import Process, Shared, System, require, scenario, will


class M(Shared):
    held = [False, False]


class T(Process):
    m: M
    me: int

    @will
    def run(self):
        while True:
            yield
            require(not self.m.held[self.me])
            self.m.held[self.me] = True
            yield
            require(not self.m.held[1 - self.me])
            self.m.held[self.me] = False


@scenario
def s(crashes=1, cuts=0):
    return System(m=M(), ts=[T(0), T(1)], crashes=crashes, cuts=cuts)
