"""Shared memory with global invariants: each thread of a ring sets its register, then reads its neighbour's.

The registers are regular, not atomic: a read during a write returns the old value or the new one. The TLA+
equivalent is benchmarks/search/peers/RegisterRing.tla.
"""

from typing import Literal

from seatrial import Process, Shared, System, may, require, scenario

IDLE, WRITING, WRITTEN, DONE = range(4)


class Memory(Shared):
    registers: list[tuple[int, ...]]
    """The values that a read of each register may return."""


class Thread(Process):
    memory: Memory
    me: int
    pc: int = IDLE
    seen: int = 0

    @may
    def write(self) -> None:
        """Begin or finish writing 1 to this thread's register."""
        require(self.pc < WRITTEN)
        self.memory.registers[self.me] = (1,) if self.pc == WRITING else (0, 1)
        self.pc += 1

    @may
    def read(self, value: Literal[0, 1]) -> None:
        """Read the register of the previous thread."""
        require(self.pc == WRITTEN and value in self.memory.registers[self.me - 1])
        self.seen, self.pc = value, DONE


@scenario
def register_ring(threads: int = 8) -> System:
    """Every register starts at 0."""
    return System(memory=Memory([(0,)] * threads), threads=[Thread(me) for me in range(threads)])


@register_ring.always
def some_thread_sees_a_write(threads: list[Thread]) -> bool:
    """When all threads are done, at least one has read 1."""
    return any(thread.pc < DONE or thread.seen for thread in threads)


@register_ring.always
def finished_writes_are_stable(memory: Memory, threads: list[Thread]) -> bool:
    """After a write has finished, a read can return only 1."""
    return all(thread.pc < WRITTEN or memory.registers[thread.me] == (1,) for thread in threads)
