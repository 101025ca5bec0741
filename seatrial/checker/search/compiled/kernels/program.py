"""The array representation of a system that the kernels read, and the constants they share.

A *row* encodes a global state: one local state id per process, then the sorted ids of the messages in flight,
padded with -1. An *outcome* is the id of a memoized reaction of a local state to an event. A *static* action
is one that does not depend on a message. An action consists of *parts*, each of which applies one event to
one process. In every kernel, ``p`` is the `Program`.

For example, the row ``[4, 9, 2, 7, -1]`` of a system with three processes has the local states 4, 9 and 2,
and message 7 in flight. To apply an event to the first process, a kernel reads the outcome in row 4 of
`Program.dense`. `Program.outcomes` then gives the next local state and the messages that are sent.
"""

from typing import Any, NamedTuple

import numpy as np

REQUESTED = -3
"""The reaction is unknown and has already been reported as missing."""
UNKNOWN = -2
DISABLED = -1
NO_MESSAGE = -1
PASSED = -1

IN_FLIGHT_BIT, COPIES_BIT = 1, 2
ANY_ENABLED = 1 << 32
"""Flag in a mask of bounds: an action other than a fault is enabled."""

URGENT, WAITS_FOR_URGENT = 1, 2
"""Action priorities. A WAITS_FOR_URGENT action is enabled only while no URGENT action is."""

MAX_SENDS = 1024
MAX_PARTS = 64
"""Buffer sizes for a single action."""

GOLDEN = np.uint64(0x9E3779B97F4A7C15)
"""2^64 divided by the golden ratio: the multiplier for Fibonacci hashing."""

BUCKETS = 4096
BUCKET_SHIFT = np.uint64(20)
"""Bits 20 to 31 of a state's secondary hash select its bucket."""

ORDINAL_BITS, ORDINAL_MASK = 24, 0xFFFFFF
"""A *step key* is ``source row << ORDINAL_BITS | ordinal``, where the ordinal is the action's index among the
row's candidate actions."""

STORED_ORDINAL_BITS = 16
"""The bits of an ordinal that are stored for each state. Only the choice of an initial state may need more.
Its source is row 0, so the index of the parent holds the rest."""

# Columns of `Program.kinds`, `parts`, `outcomes` and `deltas`, which `Program` describes.
KIND_COLUMN, KIND_FIRST, KIND_LAST, KIND_PRIORITY = range(4)
PART_PROCESS, PART_EVENT, PART_COLUMN = range(3)
NEXT_LOCAL, OUTCOME_BOUNDS, FIRST_SENT, LAST_SENT = range(4)
PRIMARY_CHANGE, SECONDARY_CHANGE, COUNT_CHANGE, DELTA_BOUNDS = range(4)

RESULT_BOUNDS, RESULT_LOCAL, RESULT_EVENT, RESULT_SIZE = range(4)
"""Indices into the `result` array that `try_action` fills."""

# Columns of `Program.actions`.
FIRST, LAST = 0, 1  # half-open range in `Program.parts`
CONSUMED = 2  # the consumed message, or -1
FORM = 3  # SINGLE, PLAIN, REPEATS or OTHER
PROCESS, COLUMN = 4, 5  # of the first part
PRIORITY = 6  # URGENT, WAITS_FOR_URGENT or 0
PRIMARY_DELTA, SECONDARY_DELTA, MESSAGE_DELTA = 7, 8, 9  # effect on both hashes and on the message count
PROGRESS = 10  # 0 for a fault, otherwise 1

UNTAKEN, INEXACT = 1 << 32, 1 << 48
"""Flags added to a message count, so that one comparison detects every step that needs the slow path: the
outcome has never been taken, or its precomputed deltas may not apply."""

# Action forms.
SINGLE = 0  # PLAIN, with one part and no priority
PLAIN = 1  # the parts are at distinct processes, and each has a column in `dense`
REPEATS = 2  # several parts are at the same process
OTHER = 3

# Columns of `Program.action_masks`, repeated for each 64 static actions. All but EXCEEDS have one bit per
# action. Only single-part actions without a priority are classified beyond POSSIBLE.
POSSIBLE = 0  # starts at this process and is not known to be disabled
EFFECTIVE = 1  # POSSIBLE, except for self-loops and actions that exceed a bound
SELF_LOOPS = 2  # changes nothing
SENDS = 3  # sends a message
EXCEEDS = 4  # the exceeded bounds, with ANY_ENABLED if EFFECTIVE omits an action that is not a fault
MASK_COLUMNS = 5

BLOOM_BITS = 31
"""Size of the Bloom filter of a state's messages, which is stored above the 32 bits of the secondary hash."""

FULL_BLOOM = np.uint64(0xFFFFFFFF00000000)

ZERO, ONE = np.uint64(0), np.uint64(1)
HALF = np.uint64(32)
LOWER_HALF = np.uint64(0xFFFFFFFF)


class Program(NamedTuple):
    """The tables of a system as arrays, including the flags that the kernels set."""

    WIDTHS = {"kinds": 4, "segments": 3, "actions": 11, "parts": 3, "outcomes": 4, "deltas": 4}  # type: ignore[misc]  # noqa: RUF012  # not a field

    kinds: Any
    """int32 [kinds, 4]: column in `message_actions` or -1; half-open range of static actions; priority."""
    segments: Any
    """int32 [segments, 3]: all actions in order. Static actions: offset in `action_masks`, and a half-open
    range of action ids. Message actions: -1, and a half-open range of columns in `message_actions`.
    """
    message_actions: Any
    """int32 [messages, message action kinds]: action id, or -1."""
    actions: Any
    """int64 [actions, 11]: the columns are listed above."""
    parts: Any
    """int32 [parts, 3]: process; event id, or PASSED if the previous part supplies it; column or -1."""
    action_masks: Any
    """uint64 [locals, words * MASK_COLUMNS]: the columns are listed above."""
    slots: Any
    """int32 [events]: column in `dense`, or -1 if the reactions are in the hash map."""
    dense: Any
    """int32 [locals, columns]: outcome, DISABLED or UNKNOWN."""
    map_keys: Any
    """uint64 [power of two]: (local << 32 | event) + 1, or 0 for an empty slot."""
    map_values: Any
    """int32: outcome or DISABLED."""
    outcomes: Any
    """int32 [outcomes, 4]: next local state, mask of exceeded bounds, half-open range in `sent`."""
    deltas: Any
    """uint64 [outcomes, 4]: change in the primary hash, secondary hash and message count; exceeded bounds.
    The upper half of the second column is a Bloom filter of the sent messages.
    """
    taken: Any
    """uint8 [outcomes]: set once a step has taken the outcome."""
    sent: Any
    """int32: each outcome's messages, then the id of the event it passes on. Add a process index to that id
    to get the event's id at that process.
    """
    branching: Any
    """int32 [outcomes]: for an outcome that branches, an offset in `branches`; otherwise 0."""
    branches: Any
    """int32: lists of action ids, each after its length. The first list is empty."""
    rank: Any
    """int32 [messages]: position in sort order."""
    local_hashes: Any
    """uint64 [locals, 2 * renamings]: primary and secondary hash under each renaming, identity first. A
    state's primary hashes sum to its fingerprint, and its secondary hashes determine its bucket.
    """
    message_hashes: Any
    """uint64 [messages, 2 * renamings]: like `local_hashes`, with the message's Bloom filter bit in the upper
    half of each secondary hash.
    """
    local_seen: Any
    """uint8 [locals]: set once the local state has occurred in a new state."""
    message_seen: Any
    """uint8 [messages]: set once the message has occurred in a new state."""
    steps_watched: Any
    """uint8 [locals]: 1 if a step property applies to the local state."""
    projections: Any
    """int32 [locals]: id of the projection that pairwise properties read, or -1 if none applies."""
    views: Any
    """uint64 [locals, views]: hash of the projection that each group of global properties reads."""
    max_branches: int
    """An upper bound on the branches in one state."""
    start_branches: int
    """The offset in `branches` of the actions that choose an initial state, or 0."""
    processes: int
    bag: bool
    capacity: int
    copies: int
    network_bounds: int
    """Mask of the bounds that are set on the network."""
