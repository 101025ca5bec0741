"""Compare the speed of a whole cluster's checks with that of an earlier commit.

    python benchmarks/cluster_speed.py [--commit COMMIT] [--turns N] [--examples N] [--only NAME]

The two checkouts take turns, and each figure is the median of their ratios in CPU time. The exit code is 1 if
a target is missed.
"""

import os
import resource
import subprocess
import sys
from argparse import ArgumentParser
from collections.abc import Callable
from functools import partial
from pathlib import Path
from statistics import median
from tempfile import TemporaryDirectory

from comparison.targets import Target
from comparison.tools import ROOT, extract

BASELINE = "5a2424da"
EVENTS = Target(0.7)
FUZZ = Target(1.3, is_minimum=True)

CHECK = ("-m", "seatrial", "check", "kubernetes-stacked", "--zones", "3", "--events", "2")
FUZZ_PROGRAM = """
import sys
from time import process_time
from hypothesis import seed, settings
from seatrial import Fuzz

@seed(0)
class TestCluster(Fuzz):
    scenario = "kubernetes-stacked"
    settings = settings(max_examples=int(sys.argv[1]), database=None)

start = process_time()
TestCluster().test_keeps_its_properties()
print(TestCluster.fuzzed["steps"] / (process_time() - start))
"""


def run(checkout: Path, *arguments: str) -> subprocess.CompletedProcess[str]:
    """Run Python with the package of a checkout, in an empty directory."""
    environment = os.environ | {"PYTHONPATH": str(checkout)}
    with TemporaryDirectory() as directory:
        command = [sys.executable, *arguments]
        return subprocess.run(
            command, cwd=directory, env=environment, capture_output=True, text=True, check=False
        )


def check_seconds(checkout: Path) -> float:
    """Return the CPU time of a whole process that checks two events and prints the report."""
    before = resource.getrusage(resource.RUSAGE_CHILDREN)
    result = run(checkout, *CHECK)
    after = resource.getrusage(resource.RUSAGE_CHILDREN)
    if "distinct states" not in result.stdout:
        raise SystemExit(f"the check failed in {checkout}:\n{result.stderr}")
    return after.ru_utime + after.ru_stime - before.ru_utime - before.ru_stime


def steps_per_second(checkout: Path, examples: int) -> float:
    """Return the steps that `Fuzz` takes in a CPU second."""
    result = run(checkout, "-c", FUZZ_PROGRAM, str(examples))
    if result.returncode:
        raise SystemExit(f"Fuzz failed in {checkout}:\n{result.stderr}")
    return float(result.stdout)


def median_ratio(measure: Callable[[Path], float], baseline: Path, turns: int) -> float:
    """Return this checkout's figure divided by the baseline's."""
    ratios = []
    for _ in range(turns):
        old = measure(baseline)
        new = measure(ROOT)
        print(f"{new:,.1f}, against {old:,.1f}", file=sys.stderr)
        ratios.append(new / old)
    return median(ratios)


def main() -> None:
    """Print a row for each target."""
    parser = ArgumentParser(description=(__doc__ or "").partition("\n")[0])
    parser.add_argument("--commit", default=BASELINE, help="the commit to compare with")
    parser.add_argument("--turns", type=int, default=3, help="number of runs per checkout")
    parser.add_argument("--examples", type=int, default=10, help="number of examples in a run of Fuzz")
    parser.add_argument("--only", choices=("events", "fuzz"), help="the target to measure")
    args = parser.parse_args()
    if min(args.turns, args.examples) < 1:
        parser.error("--turns and --examples must be at least 1")
    measurements: dict[str, tuple[str, Target, Callable[[Path], float]]] = {
        "events": ("CPU time of two events", EVENTS, check_seconds),
        "fuzz": ("Steps of Fuzz per CPU second", FUZZ, partial(steps_per_second, examples=args.examples)),
    }
    rows = []
    with TemporaryDirectory() as directory:
        extract(args.commit, directory)
        for checkout in (Path(directory), ROOT):
            run(checkout, "-m", "compileall", "-q", str(checkout / "seatrial"))
        for name in [args.only] if args.only else measurements:
            title, target, measure = measurements[name]
            rows.append(target.row(title, median_ratio(measure, Path(directory), args.turns)))
    print("| Measurement | Ratio | Required | Goal | Result |\n|---|--:|---|--:|---|", *rows, sep="\n")
    sys.exit(any("missed" in row for row in rows))


if __name__ == "__main__":
    main()
