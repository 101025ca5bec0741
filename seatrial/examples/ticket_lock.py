"""A ticket lock: each thread takes a number and waits for its turn, so threads enter in order.

Taking a number is an atomic fetch-and-add. Numbers wrap around at `SIZE`, which must exceed the thread count.
"""

from seatrial import Process, Shared, System, require, scenario, will

SIZE = 4


class Memory(Shared):
    next = 0
    serving = 0


class Thread(Process):
    memory: Memory

    @will
    def run(self):
        while True:
            yield "outside"
            mine = self.memory.next
            self.memory.next = (mine + 1) % SIZE
            yield "waiting"
            require(self.memory.serving == mine)
            yield "inside"
            self.memory.serving = (self.memory.serving + 1) % SIZE


@scenario
def ticket_lock(threads=3):
    """Threads take a ticket and wait until it is served."""
    return System(memory=Memory(), threads=[Thread() for _ in range(threads)])


@ticket_lock.always
def one_inside(a: Thread, b: Thread):
    """At most one thread is in the critical section."""
    return not (a.at == b.at == "inside")


@ticket_lock.eventually(after=lambda thread: thread.at == "waiting")
def who_waits_gets_in(thread: Thread):
    """A waiting thread eventually enters."""
    return thread.at == "inside"


class Careless(Thread):
    """Taking a ticket is not atomic, so two threads may get the same one."""

    def run(self):
        while True:
            yield "outside"
            mine = self.memory.next
            yield
            self.memory.next = (mine + 1) % SIZE
            yield "waiting"
            require(self.memory.serving == mine)
            yield "inside"
            self.memory.serving = (self.memory.serving + 1) % SIZE


class Forgetful(Thread):
    """A leaving thread does not serve the next ticket."""

    def run(self):
        while True:
            yield "outside"
            mine = self.memory.next
            self.memory.next = (mine + 1) % SIZE
            yield "waiting"
            require(self.memory.serving == mine)
            yield "inside"


MUTANTS = {Careless: one_inside, Forgetful: who_waits_gets_in}
