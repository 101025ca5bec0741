"""From Python 3.12, isinstance looks for a protocol's attributes in the instance dictionary."""

from typing import Protocol, runtime_checkable

from seatrial import Process, Shared, System, may, scenario


@runtime_checkable
class Flushable(Protocol):
    dirty: bool


class Disk(Shared):
    def __init__(self):
        self.dirty = False


class Writer(Process):
    disk: Disk
    wrote = False

    @may
    def write(self):
        self.wrote = True
        if isinstance(self.disk, Flushable):
            self.disk.dirty = True


@scenario
def s():
    return System(disk=Disk(), writer=Writer())


@s.always
def clean(disk):
    return not disk.dirty
