"""The last state of a lasso does not describe the states before it."""

from seatrial import Process, System, require, scenario, will


class Quitter(Process):
    n = 0

    @will
    def step(self):
        require(self.n < 2)
        self.n += 1


@scenario
def s():
    return System(q=Quitter())


@s.eventually
def three(q):
    return q.n == 3
