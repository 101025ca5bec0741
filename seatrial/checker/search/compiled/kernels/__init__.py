"""The engine's inner loops: functions over integer arrays, compiled by `seatrial.checker.jit`.

Kernels never call Python. When a table entry is missing or a buffer is full, they record that and return, and
the caller retries. `program` describes their data layout.
"""

from seatrial.checker.jit.dispatch import can_share_cache, is_cached
from seatrial.checker.search.compiled.kernels.build import build
from seatrial.checker.search.compiled.kernels.candidates import decode_actions
from seatrial.checker.search.compiled.kernels.deduplicate import (
    add_pending,
    count_locals,
    discard_pending,
    drop_recent,
    interleave,
)
from seatrial.checker.search.compiled.kernels.expand import expand
from seatrial.checker.search.compiled.kernels.hashing import (
    find_slot,
    get_values,
    insert_visited,
    put_in_map,
    put_keys,
    rehash,
)
from seatrial.checker.search.compiled.kernels.macro_search import expand_macro_steps
from seatrial.checker.search.compiled.kernels.paths import nearest
from seatrial.checker.search.compiled.kernels.steps import precompute

__all__ = [
    "add_pending",
    "build",
    "can_share_cache",
    "count_locals",
    "decode_actions",
    "discard_pending",
    "drop_recent",
    "expand",
    "expand_macro_steps",
    "find_slot",
    "get_values",
    "insert_visited",
    "interleave",
    "is_cached",
    "nearest",
    "precompute",
    "put_in_map",
    "put_keys",
    "rehash",
]
