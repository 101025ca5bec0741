"""A ring of regular registers, after ``SimpleRegular`` by Leslie Lamport in the TLA+ examples.

Each thread writes 1 to its own register and then reads its neighbour's. A read that overlaps a write may
return the old or the new value, so a register is the set of values that a read can return.
"""

from seatrial import Process, Shared, System, choose, may, scenario


class Memory(Shared):
    registers: list[set[int]]


class Thread(Process):
    memory: Memory
    index: int
    seen = 0

    # A thread begins its write, completes it, and reads, in three steps.
    @may
    def run(self):
        self.memory.registers[self.index] = {0, 1}
        yield "writing"
        self.memory.registers[self.index] = {1}
        yield "reading"
        self.seen = choose(self.memory.registers[self.index - 1])


@scenario
def regular(threads=8):
    """Each thread writes its register and reads its neighbour's."""
    memory = Memory([{0} for _ in range(threads)])
    return System(memory=memory, threads=[Thread(index) for index in range(threads)])


@regular.always
def some_thread_sees_a_write(threads):
    """When all threads are done, at least one has read 1."""
    return any(thread.at != "done" or thread.seen == 1 for thread in threads)


@regular.always
def completed_write_is_visible(thread: Thread, memory):
    """After a write has completed, a read can return only 1."""
    return thread.at in {"start", "writing"} or memory.registers[thread.index] == {1}
