"""Measure the slowdown that `with_large_stack` prevents: ``python benchmarks/large_stack.py``.

CPython allocates frames in 16 KB chunks and frees a chunk as soon as it is empty. A loop that runs at the end
of a chunk therefore maps and unmaps memory on every call. This times one loop at many stack depths, with and
without the decorator. The worst case matters, because a search does not control its caller's depth.
"""

from statistics import median
from time import perf_counter_ns

from seatrial.checker.search.resources import with_large_stack

DEPTHS, CALLS, REPEATS = 600, 2_000, 5


def callee(value: int) -> int:
    """Return the argument."""
    return value


def time_calls(depth: int) -> float:
    """Return the nanoseconds per call of a loop that runs `depth` frames down the stack."""
    if depth:
        return time_calls(depth - 1)
    start = perf_counter_ns()
    for value in range(CALLS):
        callee(value)
    return (perf_counter_ns() - start) / CALLS


def main() -> None:
    """Print a Markdown table, using the best of several runs at each depth."""
    print(f"| stack | median ns per call | worst ns per call | depths over 5x the median, of {DEPTHS} |")
    print("|---|--:|--:|--:|")
    for name, measure in (("default", time_calls), ("`with_large_stack`", with_large_stack(time_calls))):
        times = [min(measure(depth) for _ in range(REPEATS)) for depth in range(DEPTHS)]
        typical = median(times)
        print(f"| {name} | {typical:,.0f} | {max(times):,.0f} | {sum(t > 5 * typical for t in times)} |")


if __name__ == "__main__":
    main()
