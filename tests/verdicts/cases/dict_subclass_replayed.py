"""Restoring a dict subclass does not call its __setitem__."""

from seatrial import Process, System, may, scenario


class Versioned(dict):
    def __init__(self):
        self.revision = 0

    def __setitem__(self, key, value):
        self.revision += 1
        super().__setitem__(key, value)


class P(Process):
    data = Versioned()

    @may
    def go(self):
        if not self.data:
            self.data["k"] = 1
        assert self.data.revision == 1


@scenario
def s():
    return System(p=P())
