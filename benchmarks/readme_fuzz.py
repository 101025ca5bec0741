"""Measure the README's `Fuzz` test: the bugs that it finds, and the time that it takes to pass.

python benchmarks/readme_fuzz.py bugs           add each bug of mistakes.py as `mutant`, and nothing else
python benchmarks/readme_fuzz.py bugs --quick   a lower bound: only the wide examples, and no shrinking
python benchmarks/readme_fuzz.py time           CPU time, relative to release 0.3.0 and its README's test
"""

import os
import subprocess
import sys
from argparse import ArgumentParser, RawDescriptionHelpFormatter
from collections.abc import Mapping, Sequence
from importlib import import_module
from math import ceil
from pathlib import Path
from statistics import median
from tempfile import TemporaryDirectory
from time import process_time
from typing import Any
from unittest.mock import patch

from hypothesis import Verbosity, seed, settings
from hypothesis import strategies as st
from hypothesis.stateful import invariant

from seatrial import Fuzz
from seatrial.checker.case import make_case
from seatrial.checker.fuzzing.execution import Violated
from seatrial.model.raft.rules import Raft
from seatrial.testing import fuzz

ROOT = Path(__file__).resolve().parents[1]
BASELINE = "c1399734"
BASELINE_PARAMETERS = {"servers": st.integers(3, 5), "crashes": 2}
PARAMETERS = {**BASELINE_PARAMETERS, "duplicates": 2}
EXAMPLES = 100


class Readme(Fuzz):
    """The README's test, without its parameters."""

    scenario = "raft"

    @invariant()
    def commits_are_in_the_log(self) -> None:
        """No server commits more entries than it has."""
        for server in self.cluster.servers:
            assert server.commit_index <= len(server.log)


def fails(
    bug: type | None, number: int, parameters: Mapping[str, Any] = PARAMETERS, examples: int = EXAMPLES
) -> bool:
    """Run the test with one seed, and return whether it finds a violation."""
    options = settings(
        max_examples=examples, database=None, verbosity=Verbosity.quiet, report_multiple_bugs=False
    )
    with TemporaryDirectory() as directory:
        members = {"mutant": bug, "parameters": parameters, "settings": options, "traces": directory}
        try:
            seed(number)(type("TestRaft", (Readme,), members))().test_keeps_its_properties()
        except Violated:
            return True
    return False


def fails_with_wide_bounds(bug: type, number: int) -> bool:
    """Like `fails`, but run only the test's second series of examples."""
    from seatrial.checker.fuzzing.widening import wide_values  # noqa: PLC0415  # not in the baseline

    wide = wide_values(make_case("raft", {}), PARAMETERS)
    with patch.object(fuzz, "explain"):
        return fails(bug, number, {**PARAMETERS, **wide}, ceil(EXAMPLES * fuzz.WIDE_SHARE))


def report_bugs(seeds: Sequence[int], *, is_quick: bool) -> None:
    """Print the bugs that each seed misses, and the median number found."""
    module = import_module("mistakes")
    bugs = [bug for bug in Raft.__subclasses__() if bug.__module__ == module.__name__]
    finds = fails_with_wide_bounds if is_quick else fails
    counts = []
    for number in seeds:
        missed = [bug.__name__ for bug in bugs if not finds(bug, number)]
        counts.append(len(bugs) - len(missed))
        print(f"Seed {number} finds {counts[-1]}, and misses: {', '.join(missed)}", flush=True)
    print(f"Median: {median(counts):g} of {len(bugs)}.")


def report_time(seeds: Sequence[int]) -> None:
    """Print the CPU times of this checkout and of the baseline, measured in turn."""

    def measure(mode: str, checkout: Path | str, number: int) -> float:
        command = [sys.executable, __file__, mode, "--seeds", str(number)]
        return float(subprocess.check_output(command, env=os.environ | {"PYTHONPATH": str(checkout)}))

    ratios = []
    with TemporaryDirectory() as directory:
        archive = subprocess.check_output(["git", "archive", BASELINE, "seatrial"], cwd=ROOT)  # noqa: S607
        subprocess.run(["tar", "-x"], input=archive, cwd=directory, check=True)  # noqa: S607
        for number in seeds:
            old = measure("baseline-trial", directory, number)
            new = measure("trial", ROOT, number)
            ratios.append(new / old)
            print(f"Seed {number}: {new:.1f} s, against {old:.1f} s", flush=True)
    print(f"Median ratio: {median(ratios):.2f}.")


def main() -> None:
    """Make the measurement named on the command line."""
    parser = ArgumentParser(description=__doc__, formatter_class=RawDescriptionHelpFormatter)
    parser.add_argument("mode", choices=["bugs", "time", "trial", "baseline-trial"], metavar="{bugs,time}")
    parser.add_argument("--seeds", type=int, nargs="+", default=[0, 1, 2])
    parser.add_argument("--quick", action="store_true")
    options = parser.parse_args()
    if options.mode == "bugs":
        report_bugs(options.seeds, is_quick=options.quick)
    elif options.mode == "time":
        report_time(options.seeds)
    else:
        if fails(None, options.seeds[0], PARAMETERS if options.mode == "trial" else BASELINE_PARAMETERS):
            sys.exit("the correct protocol failed")
        print(process_time())


if __name__ == "__main__":
    main()
