"""An override with @may leaves the base class subject to fairness."""

from seatrial import Process, System, may, scenario, will


class Worker(Process):
    done = False

    @will
    def finish(self):
        self.done = True


class Lazy(Worker):
    @may
    def finish(self):
        self.done = True


@scenario
def s():
    return System(good=Worker(), lazy=Lazy())


@s.eventually
def good_finishes(good):
    return good.done
