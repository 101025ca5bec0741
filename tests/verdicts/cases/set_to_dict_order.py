"""A dict is filled in the order of a set, but never iterated."""

from seatrial import Process, System, may, scenario


class P(Process):
    members = {1, 2}
    next_index = {}

    @may
    def lead(self):
        self.next_index = {m: 1 for m in self.members}


@scenario
def s():
    return System(p=P())
