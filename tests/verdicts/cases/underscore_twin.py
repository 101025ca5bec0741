"""Two fields may differ only by a leading underscore."""

from seatrial import Process, System, may, scenario


class P(Process):
    term = 0
    _term = 0

    @may
    def a(self):
        self.term = self._term = 1


@scenario
def s():
    return System(p=P())
