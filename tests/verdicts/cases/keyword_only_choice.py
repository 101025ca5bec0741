"""A keyword-only parameter takes every value of its type."""

from seatrial import Process, System, may, scenario


class Disk(Process):
    state = "empty"

    @may
    def write(self, *, torn: bool = False):
        self.state = "torn" if torn else "whole"


@scenario
def s():
    return System(disk=Disk())


@s.always
def whole(disk):
    return disk.state != "torn"
