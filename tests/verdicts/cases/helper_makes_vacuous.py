"""A public helper is not a message handler, so no delivery is expected."""

from seatrial import Process, System, may, require, scenario


class Counter(Process):
    n = 0

    def has_room(self):
        return self.n < 2

    @may
    def count(self):
        require(self.has_room())
        self.n += 1


@scenario
def s():
    return System(counter=Counter())


@s.always
def small(counter):
    return counter.n <= 2
