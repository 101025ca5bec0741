"""A random number is detected however late it is drawn."""

import random

from seatrial import Process, System, may, require, scenario


class P(Process):
    n = 0
    bad = False

    @may
    def go(self):
        require(self.n < 560)
        self.n += 1
        if self.n == 550:
            self.bad = random.random() < 0.01


@scenario
def s():
    return System(p=P())


@s.always
def fine(p):
    return not p.bad
