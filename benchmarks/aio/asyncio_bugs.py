"""Measure how soon `FuzzAsyncio` finds the bugs that the tests plant in an asyncio template.

    python benchmarks/aio/asyncio_bugs.py [asyncio | asyncio-raft]

Each bug is searched for with five of Hypothesis's seeds. The time ends at the first failing run, or
after a minute.
"""

import sys
from math import inf
from pathlib import Path
from statistics import median
from time import process_time

from hypothesis import seed, settings

from seatrial.aio.fuzz import define, search
from seatrial.aio.isolation.sandbox import sandbox
from seatrial.aio.reporting.coverage import Coverage
from seatrial.aio.reporting.shrink import shrink

sys.path.append(str(Path(__file__).parents[2] / "tests" / "support"))

from planted_bugs import BUGS, RAFT_BUGS, planted_test

SEEDS = range(5)
MAX_SECONDS = 60


def measure(like: str, bug: str, number: int) -> tuple[float, int, float, int]:
    """Return the CPU seconds and the runs to find a bug, the CPU seconds to shrink it, and the steps left."""
    test = seed(number)(planted_test(bug, like))
    test.settings = settings(database=None)
    start, definition = process_time(), define(test())
    with sandbox() as directory:
        found = search(directory, definition, coverage := Coverage(definition), MAX_SECONDS)
        if found is None:
            return inf, coverage.runs, 0, 0
        middle, (plan, result) = process_time(), found
        steps = shrink(directory, definition, plan, result.failure).steps
    return middle - start, coverage.runs, process_time() - middle, len(steps)


if __name__ == "__main__":
    print(
        "| Bug | CPU seconds: median | worst | Runs | Seconds to shrink | Steps left |\n"
        "|---|---|---|---|---|---|"
    )
    like = sys.argv[1] if sys.argv[1:] else "asyncio"
    for bug in {"asyncio": BUGS, "asyncio-raft": RAFT_BUGS}[like]:
        seconds, runs, shrinking, steps = zip(*(measure(like, bug, number) for number in SEEDS), strict=True)
        figures = f"{median(seconds):.1f} | {max(seconds):.1f} | {median(runs)} | {median(shrinking):.1f}"
        print(f"| {bug.capitalize()} | {figures} | {median(steps)} |", flush=True)
