"""A call on oneself is direct, even through a field: ack() runs before `waits` is set."""

from seatrial import Process, System, may, require, scenario


class N(Process):
    leader = None
    waits = False

    @may
    def elect(self):
        self.leader = self

    @may
    def ask(self):
        require(self.leader and not self.waits)
        self.leader.put(self)
        self.waits = True

    def put(self, who):
        who.ack()

    def ack(self):
        self.waits = False


@scenario
def s():
    return System(n=N())


s.never = ["deliver"]


@s.always_eventually
def answered(n):
    return not n.waits
