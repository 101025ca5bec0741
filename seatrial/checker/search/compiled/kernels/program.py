"""The program: everything that the kernels read of a system, as arrays; and the constants they share.

A row is a state: the numbers of the local states, one a process, then those of the messages in flight
in their order, then -1. The names that the kernels share: ``p`` is the `Program`; ``aid`` the number of
an action, ``eid`` of a pair (process, event); an *outcome* is the number of a reaction.
"""

from typing import Any, NamedTuple

import numpy as np

ASKED = -3
"""It is unknown, and noted as MISSED already."""
UNKNOWN = -2
DISABLED = -1
NO_MESSAGE = -1
PASSED = -1

IN_FLIGHT_BIT, COPIES_BIT = 1, 2
SOME = 1 << 32
"""In a mask of bounds: some action other than a fault is enabled."""

URGENT, PATIENT = 1, 2

MOST_SENDS = 1024
MOST_PARTS = 64
"""What the kernels have room for in one action."""

GOLDEN = np.uint64(0x9E3779B97F4A7C15)
"""2^64 over the golden ratio: an odd number by which a product spreads keys."""

BUCKETS = 4096
BUCKET_SHIFT = np.uint64(20)
"""The highest of the lower 32 bits of the second sum say in which bucket a state is."""

FIRST, LAST, CONSUMED, FORM, PROCESS, COLUMN, PACE, TOTAL, SECOND, MORE, PROGRESS = range(11)
"""Of an action: its first part, and the last + 1; the message it consumes or -1; one of the forms below;
the process and the column of its first part; URGENT, PATIENT or 0; what it adds, apart from its outcomes, to
both sums and to the number of messages; 0 for a fault, else 1."""

UNTAKEN, UNSURE = 1 << 32, 1 << 48
"""Added to a number of messages, so that one comparison finds all steps that need a closer look: no step has
taken the outcome yet; the sums may be wrong."""

SINGLE, PLAIN, REPEATS, OTHER = range(4)
"""PLAIN: each part has a column in `dense`, and none has the process of another; else it REPEATS. SINGLE: it
is plain, has one part, and is neither urgent nor patient."""

TAKES, MOVES, RESTS, SENDS, EXCEEDS, OFFER = range(6)
"""Of a local state and 64 static actions (a *word*), a bit for each. It TAKES those that begin with its
process and that it is not known to refuse. Of those with one part and no pace, more may be known: which
change nothing (RESTS), and which send (SENDS). MOVES is TAKES without those that change nothing or exceed a
bound; EXCEEDS is the mask of these bounds, and has SOME if any action but a fault is left out."""

MARKS = 31

ALL_MARKS = np.uint64(0xFFFFFFFF00000000)

ZERO, ONE = np.uint64(0), np.uint64(1)
HALF = np.uint64(32)
LOWER_HALF = np.uint64(0xFFFFFFFF)


class Program(NamedTuple):
    """The tables as arrays: everything that a kernel reads of a system (and the marks it leaves)."""

    WIDTHS = {"kinds": 4, "segments": 3, "actions": 11, "parts": 3, "outcomes": 4, "weights": 4}  # type: ignore[misc]  # noqa: RUF012  # no field

    kinds: Any
    """int32 [kinds, 4]: the index among the kinds about messages or -1; first and last + 1 static aid;
    URGENT, PATIENT or 0."""
    segments: Any
    """int32 [segments, 3]: all actions in their order. Static ones: where their word is in `offers`, first
    and last + 1 aid. Those about messages: -1, first and last + 1 column of `about`."""
    about: Any
    """int32 [messages, kinds about messages]: the aid, -1 if there is none."""
    actions: Any
    """int64 [aids, 11]: see FIRST."""
    parts: Any
    """int32 [parts, 3]: process, eid (PASSED: that which the part before it passes on), column or -1."""
    offers: Any
    """uint64 [locals, words * OFFER]: see TAKES."""
    slots: Any
    """int32 [eids]: the column in `dense`, or -1: look in the map."""
    dense: Any
    """int32 [locals, columns]: outcome, DISABLED or UNKNOWN."""
    map_keys: Any
    """uint64 [power of two]: (local << 32 | eid) + 1, or 0."""
    map_values: Any
    """int32: outcome or DISABLED."""
    outcomes: Any
    """int32 [outcomes, 4]: next local, mask of bounds exceeded, first and last + 1 in `sent`."""
    weights: Any
    """uint64 [outcomes, 4]: what it adds to both sums, to the number of messages, and to the bounds exceeded.
    The higher half of the second has the marks of what is sent."""
    taken: Any
    """uint8 [outcomes]: marked when a step takes it."""
    sent: Any
    """int32: messages; and behind those of an outcome that passes an event on, the eid that it has at the
    first process: at the others it has the next ones."""
    rank: Any
    """int32 [messages]: their order."""
    local_numbers: Any
    """uint64 [locals, 2 * permutations]: for each renaming (the first changes nothing) what a local counts
    for in the sum that is the fingerprint, and in the one that gives the bucket."""
    message_numbers: Any
    """uint64 [messages, 2 * permutations]: as `local_numbers`. The higher half of a second number is a mark
    of one bit: messages without a common mark differ."""
    local_seen: Any
    """uint8 [locals]: marked when a new state has it."""
    message_seen: Any
    """uint8 [messages]: marked when a new state has it."""
    steps_watched: Any
    """uint8 [locals]: 1 if a property ranges over its steps."""
    faces: Any
    """int32 [locals]: the number of what the properties over pairs see of it; -1: no such property."""
    views: Any
    """uint64 [locals, views]: the number of what a property over all processes sees of a local."""
    processes: int
    bag: bool
    capacity: int
    copies: int
    network_bounds: int
    """The mask of the bounds that the network has."""
