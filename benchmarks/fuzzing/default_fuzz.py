"""Measure a `Fuzz` test without settings, for each scenario that ``seatrial list`` shows.

    python benchmarks/fuzzing/default_fuzz.py OTHER_CHECKOUT [SCENARIO...]

Each is one run of pytest. Its CPU time is divided by that of ``seatrial check raft`` in a checkout of release
0.6.0. The exit code is 1 if a target is missed.
"""

import os
import subprocess
import sys
from argparse import ArgumentParser, RawDescriptionHelpFormatter
from collections.abc import Sequence
from pathlib import Path
from tempfile import TemporaryDirectory

from seatrial.cli.help import help_data

MAX_RATIO = 5
MAX_MIB = 600

TEST = """
from seatrial import Fuzz

class TestIt(Fuzz):
    scenario = {!r}
"""


def measure(arguments: Sequence[str], directory: Path) -> tuple[float, int]:
    """Return the CPU seconds and the peak MiB of a Python module."""
    with subprocess.Popen([sys.executable, "-m", *arguments], cwd=directory, stdout=sys.stderr) as process:
        _, status, usage = os.wait4(process.pid, 0)
    if status:
        raise SystemExit(f"{' '.join(arguments)} has failed")
    return usage.ru_utime + usage.ru_stime, usage.ru_maxrss // 1024


def main() -> int:
    parser = ArgumentParser(description=__doc__, formatter_class=RawDescriptionHelpFormatter)
    parser.add_argument("other", type=Path)
    parser.add_argument("scenarios", nargs="*")
    options = parser.parse_args()
    unit, _ = measure(["seatrial", "check", "raft"], options.other)
    print(f"| Scenario | CPU seconds | Against {unit:.1f} s | MiB |\n|---|--:|--:|--:|")
    has_missed = False
    for name in options.scenarios or [name for names in help_data()["starters"].values() for name in names]:
        with TemporaryDirectory() as directory:
            Path(directory, "test_it.py").write_text(TEST.format(name), encoding="utf-8")
            seconds, mib = measure(["pytest", "-q", "--hypothesis-seed=0"], Path(directory))
        print(f"| `{name}` | {seconds:.0f} | {seconds / unit:.1f} | {mib} |", flush=True)
        has_missed |= seconds / unit > MAX_RATIO or mib > MAX_MIB
    return int(has_missed)


if __name__ == "__main__":
    sys.exit(main())
