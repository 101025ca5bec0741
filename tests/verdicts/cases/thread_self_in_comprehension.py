"""A thread may use `self` in a comprehension."""

from seatrial import Process, Shared, System, require, scenario, will


class Memory(Shared):
    wants = [False, False]


class T(Process):
    memory: Memory

    @will
    def run(self):
        self.memory.wants[0] = True
        yield
        require(not all(self.memory.wants[k] for k in range(2)))


@scenario
def s():
    return System(memory=Memory(), t=T())
