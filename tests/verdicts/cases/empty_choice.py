"""The only action has no possible argument, so no step is ever possible."""

from seatrial import Process, System, may, scenario


class P(Process):
    x = 0

    @may
    def go(self, to: "P"):
        self.x = 1


@scenario
def s():
    return System(p=P())
