"""A limit measures the value of a float."""

from seatrial import Process, System, may, require, scenario


class P(Process):
    clock = 0.0

    @may
    def tick(self, short: bool):
        require(self.clock < 1)
        self.clock += 0.25 if short else 1.0


@scenario
def s():
    return System(p=P(), limits={"p.clock": 3})


@s.always
def whole(p):
    return p.clock != 0.25
