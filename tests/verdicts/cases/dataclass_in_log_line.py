"""Formatting a dataclass for a log line is pure."""

import logging
from dataclasses import dataclass

from seatrial import Process, System, may, scenario


@dataclass(frozen=True)
class Entry:
    term: int


class P(Process):
    last = None

    @may
    def go(self):
        self.last = Entry(1)
        logging.debug(f"appended {self.last}")


@scenario
def s():
    return System(p=P())
