"""A cached property is pure."""

from functools import cached_property

from seatrial import Process, System, may, scenario


class P(Process):
    x = 0

    @cached_property
    def quorum(self):
        return 2

    @may
    def go(self):
        self.x = self.quorum


@scenario
def s():
    return System(p=P())
