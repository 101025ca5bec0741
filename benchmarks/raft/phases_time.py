"""Compare the CPU time of ``check raft`` and of a default `Fuzz` test with that in release 0.9.

    python benchmarks/raft/phases_time.py CHECKOUT_OF_0.9 [--turns N]

Both checkouts run at the same time, so that a change in the machine's speed affects them alike. Each ratio is
the median over the turns. The exit code is 1 if ``check raft`` takes more than 0.7 of the time in 0.9, or the
`Fuzz` test more than 1.05.
"""

import os
import subprocess
import sys
from argparse import ArgumentParser, RawDescriptionHelpFormatter
from collections.abc import Sequence
from pathlib import Path
from statistics import median

CHECK = ("-m", "seatrial", "check", "raft")
ROOT = Path(__file__).parents[2]
MAX_RATIOS = {"check raft": 0.7, "Fuzz": 1.05}

# Hypothesis would otherwise draw constants from the source of the checkout, and so make other runs in each.
FUZZ = """
from hypothesis import seed, settings
from hypothesis.internal.conjecture import providers
from seatrial import Fuzz

providers._get_local_constants = providers.Constants

@seed(0)
class TestRaft(Fuzz):
    scenario = "raft"
    settings = settings(database=None)

TestRaft().test_keeps_its_properties()
"""

COMMANDS = {"check raft": CHECK, "Fuzz": ("-c", FUZZ)}


def cpu_seconds(arguments: Sequence[str], checkouts: Sequence[Path]) -> list[float]:
    """Run Python in several checkouts at once. Return the CPU time of each process and its children."""
    command = [sys.executable, *arguments]
    quiet = subprocess.DEVNULL
    processes = [
        subprocess.Popen(command, cwd=checkout, stdout=quiet, stderr=quiet) for checkout in checkouts
    ]
    seconds = []
    for process in processes:
        _, process.returncode, usage = os.wait4(process.pid, 0)
        if process.returncode:
            raise SystemExit(f"{arguments} has failed")
        seconds.append(usage.ru_utime + usage.ru_stime)
    return seconds


def main() -> int:
    parser = ArgumentParser(description=__doc__, formatter_class=RawDescriptionHelpFormatter)
    parser.add_argument("other", type=Path)
    parser.add_argument("--turns", type=int, default=3)
    options = parser.parse_args()
    checkouts = (options.other, ROOT)
    cpu_seconds([*CHECK, "--no-deepen"], checkouts)  # warms the caches of bytecode and kernels
    has_missed = False
    for name, arguments in COMMANDS.items():
        turns = []
        for _ in range(options.turns):
            theirs, ours = cpu_seconds(arguments, checkouts)
            turns.append(ours / theirs)
            print(f"{name}: {ours:.1f} s against {theirs:.1f} s", flush=True)
        ratio = median(turns)
        print(f"{name}: ratio {ratio:.2f}, target {MAX_RATIOS[name]}", flush=True)
        has_missed |= ratio > MAX_RATIOS[name]
    return int(has_missed)


if __name__ == "__main__":
    sys.exit(main())
