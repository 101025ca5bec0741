"""Compare the wall-clock time of the tests with that of release 0.6.0, each in a fresh clone.

    python benchmarks/commands/suite_time.py test     make test, after the installation
    python benchmarks/commands/suite_time.py ci       .ci/run, which installs Debian packages (over an hour)

Only committed changes are measured. The exit code is 1 if the target is missed.
"""

import os
import subprocess
import sys
from argparse import ArgumentParser, RawDescriptionHelpFormatter
from collections.abc import Sequence
from pathlib import Path
from tempfile import TemporaryDirectory
from time import perf_counter

ROOT = Path(__file__).parents[2]
BASELINE = "89badc2a"
COMMANDS = {"test": ["make", "test"], "ci": ["bash", ".ci/run"]}
MAX_RATIOS = {"test": 0.6, "ci": 0.35}


def measure(commit: str, suite: str) -> float:
    """Return the seconds of a suite, with an empty cache."""
    with TemporaryDirectory() as clone, TemporaryDirectory() as cache:

        def run(command: Sequence[str]) -> None:
            environment = os.environ | {"CI": "true", "SEATRIAL_CACHE_DIR": cache}
            subprocess.run(command, cwd=clone, env=environment, stdout=sys.stderr, check=True)

        run(["git", "clone", "--quiet", str(ROOT), "."])
        run(["git", "checkout", "--quiet", commit])
        if suite == "test":
            run(["make", ".venv/ready"])
        start = perf_counter()
        run(COMMANDS[suite])
        return perf_counter() - start


def main() -> int:
    parser = ArgumentParser(description=__doc__, formatter_class=RawDescriptionHelpFormatter)
    parser.add_argument("suite", choices=COMMANDS)
    suite = parser.parse_args().suite
    new = measure("HEAD", suite)
    old = measure(BASELINE, suite)
    print(f"{new:.0f} s, against {old:.0f} s: {new / old:.2f} times the time of {BASELINE}")
    return 0 if new / old <= MAX_RATIOS[suite] else 1


if __name__ == "__main__":
    sys.exit(main())
