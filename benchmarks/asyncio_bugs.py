"""Measure how soon `FuzzAsyncio` finds the bugs that the tests plant in the asyncio template.

    python benchmarks/asyncio_bugs.py

Each bug is searched for with five of Hypothesis's seeds. The time ends at the first failing run.
"""

import sys
from pathlib import Path
from statistics import median
from time import process_time

from hypothesis import seed, settings

from seatrial.aio.fuzz import define, search
from seatrial.aio.isolation.sandbox import sandbox
from seatrial.aio.reporting.coverage import Coverage
from seatrial.aio.reporting.shrink import shrink

sys.path.append(str(Path(__file__).parents[1] / "tests" / "support"))

from planted_bugs import BUGS, planted_test

SEEDS, MAX_RUNS = range(5), 2000


def measure(bug: str, number: int) -> tuple[float, int, float, int]:
    """Return the CPU seconds and the runs to find a bug, the CPU seconds to shrink it, and the steps left."""
    test = seed(number)(planted_test(bug))
    test.settings = settings(max_examples=MAX_RUNS, database=None)
    start, definition = process_time(), define(test())
    with sandbox() as directory:
        found = search(directory, definition, coverage := Coverage(definition), None)
        assert found is not None, f"not found in {MAX_RUNS} runs: {bug}"
        middle, (plan, result) = process_time(), found
        steps = shrink(directory, definition, plan, result.failure).steps
    return middle - start, coverage.runs, process_time() - middle, len(steps)


if __name__ == "__main__":
    print(
        "| Bug | CPU seconds: median | worst | Runs | Seconds to shrink | Steps left |\n"
        "|---|---|---|---|---|---|"
    )
    for bug in BUGS:
        seconds, runs, shrinking, steps = zip(*(measure(bug, number) for number in SEEDS), strict=True)
        figures = f"{median(seconds):.1f} | {max(seconds):.1f} | {median(runs)} | {median(shrinking):.1f}"
        print(f"| {bug.capitalize()} | {figures} | {median(steps)} |", flush=True)
