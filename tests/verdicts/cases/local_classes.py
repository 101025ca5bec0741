"""A model may be defined inside a function."""

from dataclasses import dataclass

from seatrial import Process, System, may, scenario


def build():
    @dataclass(frozen=True)
    class Entry:
        term: int

    class P(Process):
        last = None

        @may
        def go(self):
            self.last = Entry(1)

    @scenario
    def s():
        return System(p=P())

    return s


s = build()
