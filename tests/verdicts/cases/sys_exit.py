"""SystemExit is a failure like any other exception."""

import sys

from seatrial import Process, System, may, require, scenario


class P(Process):
    n = 0

    @may
    def go(self):
        self.n += 1
        if self.n == 2:
            sys.exit()

    @may
    def spoil(self):
        require(self.n == 1)
        self.n = 9


@scenario
def s():
    return System(p=P())


@s.always
def small(p):
    return p.n < 9
