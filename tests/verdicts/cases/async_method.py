"""An async action cannot be modelled."""

from seatrial import Process, System, may, scenario


class P(Process):
    x = 0

    @may
    async def go(self):
        self.x = 1


@scenario
def s():
    return System(p=P())
