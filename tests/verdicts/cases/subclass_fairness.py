"""An override with @may is not subject to fairness."""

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
    return System(lazy=Lazy(), good=Worker())


@s.eventually
def lazy_finishes(lazy):
    return lazy.done
