"""The states of disruptor.py, counted by a plain breadth-first search."""

from collections import namedtuple

from breadth_first import count_states, replaced

Slot = namedtuple("Slot", "value published readers writers")
State = namedtuple("State", "slots next_sequence writers readers")


def successors(state, events):
    slots, sequence, writers, readers = state
    size = len(slots)
    for w, (claimed, busy) in enumerate(writers):
        if busy:
            slot = slots[claimed % size]
            slot = slot._replace(published=not slot.published, writers=slot.writers - {w})
            new = replaced(writers, w, (claimed, False))
            yield State(replaced(slots, claimed % size, slot), sequence, new, readers)
        elif sequence < events and min(cursor for cursor, _, _ in readers) >= sequence - size:
            slot = slots[sequence % size]
            slot = slot._replace(value=sequence, writers=slot.writers | {w})
            new = replaced(writers, w, (sequence, True))
            yield State(replaced(slots, sequence % size, slot), sequence + 1, new, readers)
    for r, (cursor, consumed, busy) in enumerate(readers):
        lap, index = divmod(cursor + 1, size)
        slot = slots[index]
        if busy:
            new = replaced(readers, r, (cursor + 1, consumed, False))
            yield State(
                replaced(slots, index, slot._replace(readers=slot.readers - {r})), sequence, writers, new
            )
        elif slot.published == (lap % 2 == 0):
            new = replaced(readers, r, (cursor, (*consumed, slot.value), True))
            yield State(
                replaced(slots, index, slot._replace(readers=slot.readers | {r})), sequence, writers, new
            )


def has_no_race(state):
    return all(len(slot.writers) <= 1 and not (slot.writers and slot.readers) for slot in state.slots)


def search(size=4, writers=2, readers=3, events=10):
    slots = (Slot(None, False, frozenset(), frozenset()),) * size
    start = State(slots, 0, ((-1, False),) * writers, ((-1, (), False),) * readers)
    return count_states([start], lambda state: successors(state, events), has_no_race)
