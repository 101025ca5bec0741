"""A wrapper that has the name of `choose` gets the real dict."""

import functools

import seatrial
from seatrial import Process, System, may, scenario


@functools.wraps(seatrial.choose)
def pick(options):
    return seatrial.choose(options.values() if isinstance(options, dict) else options)


class Reader(Process):
    versions = {1: 5, 2: 9}
    seen = 0

    @may
    def read(self):
        self.seen = pick(self.versions)


@scenario
def s():
    return System(reader=Reader())


@s.always
def never_nine(reader):
    return reader.seen != 9
