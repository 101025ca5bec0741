"""Compare the CPU time of ``check raft`` and of a default `Fuzz` test with that in another checkout.

    python benchmarks/phases_time.py OTHER_CHECKOUT [--turns N]

Both checkouts run in turns. Each ratio is the median over the turns. The exit code is 1 if one is too high.
"""

import sys
from argparse import ArgumentParser, RawDescriptionHelpFormatter
from pathlib import Path
from statistics import median

from check_time import CHECK, measure

ROOT = Path(__file__).parent.parent
MAX_RATIO = 1.05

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


def main() -> int:
    parser = ArgumentParser(description=__doc__, formatter_class=RawDescriptionHelpFormatter)
    parser.add_argument("other", type=Path)
    parser.add_argument("--turns", type=int, default=3)
    options = parser.parse_args()
    for checkout in (options.other, ROOT):
        measure([*CHECK, "--no-deepen"], checkout, 0)  # warms the caches of bytecode and kernels
    ratios = []
    for name, arguments in COMMANDS.items():
        turns = []
        for _ in range(options.turns):
            theirs, _ = measure(arguments, options.other, 0)
            ours, _ = measure(arguments, ROOT, 0)
            turns.append(ours / theirs)
            print(f"{name}: {ours:.1f} s against {theirs:.1f} s", flush=True)
        ratios.append(median(turns))
        print(f"{name}: ratio {ratios[-1]:.2f}", flush=True)
    return int(max(ratios) > MAX_RATIO)


if __name__ == "__main__":
    sys.exit(main())
