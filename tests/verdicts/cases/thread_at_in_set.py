"""A property tests for a misspelled label."""

from seatrial import Process, System, scenario, will


class T(Process):
    @will
    def run(self):
        yield "outside"
        yield "inside"


@scenario
def s():
    return System(ts=[T(), T()])


@s.always
def one(a: T, b: T):
    return not (a.at in {"insde"} and b.at in {"insde"})
