"""Compare the time and memory of liveness checking in this checkout with those in another.

    python benchmarks/search/liveness.py OTHER_CHECKOUT [--turns N] [--scenario NAME]

The checkouts take turns. Each figure is the median for a whole process, with compiled kernels. The benchmark
fails if this checkout needs over 10% more of either.
"""

import sys
from argparse import ArgumentParser
from pathlib import Path
from statistics import median

from comparison.tools import ROOT, Run, run

MAX_RATIO = 1.1


def check(scenario: str, checkout: Path) -> Run:
    """Check a scenario with the package in a checkout, which ``python -m`` prefers to an installed one."""
    return run(
        [sys.executable, "-m", "seatrial", "check", scenario, "--workers=1", "--format=json"], checkout
    )


def main() -> None:
    """Print the table."""
    parser = ArgumentParser(description=(__doc__ or "").partition("\n")[0])
    parser.add_argument("other", type=Path, help="the root of the other checkout")
    parser.add_argument("--turns", type=int, default=3, help="number of runs per checkout")
    parser.add_argument("--scenario", default="raft-progress", help="one whose liveness properties hold")
    args = parser.parse_args()
    if args.turns < 1 or not (args.other / "seatrial" / "__main__.py").is_file():
        parser.error("name a checkout of seatrial, and at least one turn")
    for checkout in (args.other, ROOT):
        check(args.scenario, checkout)  # warms the kernel cache
    turns = [(check(args.scenario, args.other), check(args.scenario, ROOT)) for _ in range(args.turns)]
    if any(theirs.transitions != ours.transitions for theirs, ours in turns):
        raise SystemExit("the checkouts disagree on the number of transitions")
    print(f"| `{args.scenario}` | Other | This | Ratio |\n|---|--:|--:|--:|")
    ratios = []
    for heading, field in (("CPU seconds", "cpu_seconds"), ("Peak memory, MiB", "memory")):
        before = median(getattr(theirs, field) for theirs, _ in turns)
        after = median(getattr(ours, field) for _, ours in turns)
        ratios.append(after / before)
        print(f"| {heading} | {before:.1f} | {after:.1f} | {after / before:.2f} |")
    if max(ratios) > MAX_RATIO:
        raise SystemExit(f"a ratio exceeds {MAX_RATIO}")


if __name__ == "__main__":
    main()
