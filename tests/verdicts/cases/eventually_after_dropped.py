"""The trigger counts when eventually() is called directly."""

from seatrial import Process, System, may, scenario


class P(Process):
    waits = False

    @may
    def ask(self):
        self.waits = True


@scenario
def s():
    return System(p=P())


def idle(p):
    return not p.waits


s.eventually(idle, after=lambda p: p.waits)
