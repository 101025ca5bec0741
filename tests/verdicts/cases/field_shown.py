"""A field may be named `shown`."""

from seatrial import Process, System, may, scenario


class Banner(Process):
    shown = False

    @may
    def show(self):
        self.shown = True


@scenario
def s():
    return System(p=Banner())


@s.always
def hidden(p):
    return not p.shown
