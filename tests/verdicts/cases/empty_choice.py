"""An action whose parameter has no values is never taken. That is a remark, not vacuity."""

from seatrial import Process, System, may, scenario


class P(Process):
    x = 0

    @may
    def go(self, to: "P"):
        self.x = 1


@scenario
def s():
    return System(p=P())
