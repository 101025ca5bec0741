"""A ring buffer with several writers and readers (after tlaplus/Examples, Disruptor_MPMC)."""

from dataclasses import dataclass, field

from seatrial import Process, Shared, System, may, require, scenario


@dataclass
class Slot:
    value: int | None = None
    published: bool = False
    readers: set = field(default_factory=set)
    writers: set = field(default_factory=set)


class Ring(Shared):
    def __init__(self, size, readers, events):
        self.slots = [Slot() for _ in range(size)]
        self.events = events
        self.next_sequence = 0
        self.cursors = {f"r{i}": -1 for i in range(readers)}

    def slot(self, sequence):
        return self.slots[sequence % len(self.slots)]

    def is_published(self, sequence):
        lap = sequence // len(self.slots)
        return self.slot(sequence).published == (lap % 2 == 0)


class Writer(Process):
    ring: Ring

    def __init__(self, label):
        self.label = label
        self.claimed = -1
        self.busy = False

    @may
    def begin_write(self):
        sequence = self.ring.next_sequence
        require(not self.busy and sequence < self.ring.events)
        require(min(self.ring.cursors.values()) >= sequence - len(self.ring.slots))
        self.claimed = sequence
        self.ring.next_sequence += 1
        self.ring.slot(sequence).value = sequence
        self.ring.slot(sequence).writers.add(self.label)
        self.busy = True

    @may
    def end_write(self):
        require(self.busy)
        slot = self.ring.slot(self.claimed)
        slot.writers.remove(self.label)
        slot.published = not slot.published
        self.busy = False


class Reader(Process):
    ring: Ring

    def __init__(self, label):
        self.label = label
        self.consumed = []
        self.busy = False

    @may
    def begin_read(self):
        sequence = self.ring.cursors[self.label] + 1
        require(not self.busy and self.ring.is_published(sequence))
        self.ring.slot(sequence).readers.add(self.label)
        self.consumed.append(self.ring.slot(sequence).value)
        self.busy = True

    @may
    def end_read(self):
        require(self.busy)
        self.ring.cursors[self.label] += 1
        self.ring.slot(self.ring.cursors[self.label]).readers.remove(self.label)
        self.busy = False


@scenario
def disruptor(size=4, writers=2, readers=3, events=10):
    return System(
        ring=Ring(size, readers, events),
        producers=[Writer(f"w{i}") for i in range(writers)],
        consumers=[Reader(f"r{i}") for i in range(readers)],
    )


@disruptor.always
def no_data_races(ring):
    for slot in ring.slots:
        if len(slot.writers) > 1 or (slot.writers and slot.readers):
            return False
    return True
