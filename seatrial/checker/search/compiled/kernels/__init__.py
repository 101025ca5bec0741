"""The machine code: functions over arrays of integers, compiled by numba and kept for the next run.

The kernels never call Python: what the tables lack they write down, and are called again.
"""

from seatrial.checker.search.compiled.kernels.build import build
from seatrial.checker.search.compiled.kernels.calm import calm
from seatrial.checker.search.compiled.kernels.dispatch import are_shared, is_kept
from seatrial.checker.search.compiled.kernels.expand import expand
from seatrial.checker.search.compiled.kernels.hashing import (
    admit,
    place_of,
    put_in_map,
    put_keys,
    rehash,
    values_of,
)
from seatrial.checker.search.compiled.kernels.paths import nearest
from seatrial.checker.search.compiled.kernels.settle import actions_of, interleave, offer, sift, strike, tally
from seatrial.checker.search.compiled.kernels.steps import learn
from seatrial.checker.search.compiled.kernels.walk import walk

__all__ = [
    "actions_of",
    "admit",
    "are_shared",
    "build",
    "calm",
    "expand",
    "interleave",
    "is_kept",
    "learn",
    "nearest",
    "offer",
    "place_of",
    "put_in_map",
    "put_keys",
    "rehash",
    "sift",
    "strike",
    "tally",
    "values_of",
    "walk",
]
