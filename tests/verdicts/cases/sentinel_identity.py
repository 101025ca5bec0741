"""A sentinel keeps its identity."""

from seatrial import Process, System, may, scenario

EMPTY = object()


class Cache(Process):
    value = EMPTY
    missed = False
    asked = False

    @may
    def read(self):
        self.asked = True
        if self.value is EMPTY:
            self.missed = True


@scenario
def s():
    return System(cache=Cache())


@s.always
def never_misses(cache):
    return not cache.missed
