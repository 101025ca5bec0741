"""An action may be wrapped by a decorator that takes *args."""

import functools

from seatrial import Process, System, may, scenario


def traced(f):
    @functools.wraps(f)
    def inner(*a, **k):
        return f(*a, **k)

    return inner


class P(Process):
    n = 0

    @may
    @traced
    def go(self):
        self.n = 1


@scenario
def s():
    return System(p=P())
