from seatrial import Process, Shared, System, require, scenario, will


class Memory(Shared):
    wants = [False, False]
    turn = 0


class Thread(Process):
    memory: Memory
    me: int

    @will
    def run(self):
        while True:
            yield "outside"
            self.memory.wants[self.me] = True
            yield
            self.memory.turn = 1 - self.me
            yield "waiting"
            require(not self.memory.wants[1 - self.me] or self.memory.turn == self.me)
            yield "inside"
            self.memory.wants[self.me] = False


@scenario
def peterson():
    """Two threads share a lock that is made of three variables."""
    return System(memory=Memory(), threads=[Thread(0), Thread(1)])


@peterson.always
def one_inside(a: Thread, b: Thread):
    """At most one thread is inside."""
    return not (a.at == b.at == "inside")


@peterson.eventually(after=lambda thread: thread.at == "waiting")
def who_waits_gets_in(thread: Thread):
    """A thread that waits gets in."""
    return thread.at == "inside"


class Selfish(Thread):
    """A thread gives the turn to itself."""

    def run(self):
        while True:
            yield "outside"
            self.memory.wants[self.me] = True
            yield
            self.memory.turn = self.me
            yield "waiting"
            require(not self.memory.wants[1 - self.me] or self.memory.turn == self.me)
            yield "inside"
            self.memory.wants[self.me] = False
