"""A dict of processes can be deep-copied."""

import copy

from seatrial import Process, System, may, scenario


class P(Process):
    peers: list["P"]
    acked = {}
    saved = {}

    @may
    def note(self):
        self.acked = {p: 0 for p in self.peers}

    @may
    def save(self):
        self.saved = copy.deepcopy(self.acked)


@scenario
def s():
    return System(ps=[P(), P()])
