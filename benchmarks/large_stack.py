"""Measure the slowdown that `with_large_stack` prevents: ``python benchmarks/large_stack.py``.

CPython allocates frames in 16 KB chunks and frees a chunk as soon as it is empty. A loop that runs at the end
of a chunk therefore maps and unmaps memory on every call. This times one loop at many stack depths, with and
without the decorator. The worst case matters, because a search does not control its caller's depth.
"""

from statistics import median
from time import perf_counter_ns

from seatrial.support.resources import with_large_stack

DEPTHS, CALLS, REPEATS = 600, 2_000, 5


def callee(a: int, b: int, c: int, d: int) -> int:
    """Do trivial work in a frame no smaller than that of `at_depth`, so that no chunk boundary is skipped."""
    return a + b + c + d


def time_calls() -> float:
    """Return the nanoseconds per call of a tight loop."""
    start = perf_counter_ns()
    for value in range(CALLS):
        callee(value, 0, 0, 0)
    return (perf_counter_ns() - start) / CALLS


def at_depth(depth: int) -> float:
    """Time the loop `depth` frames down the stack."""
    return at_depth(depth - 1) if depth else time_calls()


def main() -> None:
    """Print a Markdown table, using the best of several runs at each depth."""
    print(f"| stack | median ns per call | worst ns per call | depths over 5x the median, of {DEPTHS} |")
    print("|---|--:|--:|--:|")
    for name, measure in (("default", at_depth), ("`with_large_stack`", with_large_stack(at_depth))):
        times = [min(measure(depth) for _ in range(REPEATS)) for depth in range(DEPTHS)]
        typical = median(times)
        print(f"| {name} | {typical:,.0f} | {max(times):,.0f} | {sum(t > 5 * typical for t in times)} |")


if __name__ == "__main__":
    main()
