"""Measure the README's `Fuzz` test: the bugs that it finds, and the time that it takes to pass.

python benchmarks/raft/readme_fuzz.py SUITE [NAME...]   add each bug as `mutant`, and time the first failure
python benchmarks/raft/readme_fuzz.py time              CPU time without a bug, relative to release 0.5

The suites are `mistakes`, `built-in`, and the `tuning` and `held-out` halves of generated_mutants.py.
"""

import gc
import os
import signal
import subprocess
import sys
from argparse import ArgumentParser, RawDescriptionHelpFormatter
from collections.abc import Mapping, Sequence
from contextlib import suppress
from importlib import import_module
from math import inf
from pathlib import Path
from statistics import median
from tempfile import TemporaryDirectory
from time import process_time
from unittest.mock import patch

from hypothesis import Verbosity, seed, settings
from hypothesis import strategies as st
from hypothesis.stateful import invariant

from seatrial import Fuzz
from seatrial.checker.fuzzing.execution import Violated
from seatrial.model.raft.rules import Raft
from seatrial.scenarios.raft.scenarios import RAFT
from seatrial.testing import fuzz

sys.path.append(str(Path(__file__).parents[1] / "search"))

from comparison.tools import ROOT, extract

BASELINE = "5a2424da"
SUITES = ("mistakes", "built-in", "tuning", "held-out")
PARAMETERS = {"servers": st.integers(3, 5), "crashes": 2, "duplicates": 2}
EXAMPLES = 100


class Readme(Fuzz):
    """The README's test, with the invariant of the guide."""

    scenario = "raft"
    parameters = PARAMETERS

    @invariant()
    def commits_are_in_the_log(self) -> None:
        """No server commits more entries than it has."""
        for server in self.cluster.servers:
            assert server.commit_index <= len(server.log)


class OutOfTime(KeyboardInterrupt):
    """Ends a test at its limit on CPU time. Another exception would count as a failure of the model."""


def fails(bug: type | None, number: int) -> bool:
    """Run the test with one seed, and return whether it finds a violation."""
    options = settings(max_examples=EXAMPLES, database=None, verbosity=Verbosity.quiet)
    with TemporaryDirectory() as directory:
        members = {"mutant": bug, "settings": options, "traces": directory}
        try:
            seed(number)(type("TestRaft", (Readme,), members))().test_keeps_its_properties()
        except Violated:
            return True
    return False


def time_to_failure(bug: type, number: int, limit: float) -> float:
    """Return the CPU seconds until the test fails, without shrinking, or infinity if it does not in time."""

    def stop(*_: object) -> None:
        raise OutOfTime

    gc.collect()
    signal.signal(signal.SIGPROF, stop)
    start = process_time()
    with suppress(OutOfTime), patch.object(fuzz, "explain"):
        signal.setitimer(signal.ITIMER_PROF, limit)
        try:
            if fails(bug, number):
                return process_time() - start
        finally:
            signal.setitimer(signal.ITIMER_PROF, 0)
    return inf


def bugs_of(suite: str) -> dict[str, type]:
    """Return the mutants of a suite, by name."""
    if suite == "mistakes":
        module = import_module("mistakes")
        return {bug.__name__: bug for bug in Raft.__subclasses__() if bug.__module__ == module.__name__}
    if suite == "built-in":  # a subclass does not get the bounds of the mutation test
        mutants = (test.mutant for test in RAFT.mutation_tests)
        return {mutant.name: type("Unbounded", (mutant.protocol,), {}) for mutant in mutants}
    return dict(import_module("generated_mutants").harmful(suite))


def report_bugs(bugs: Mapping[str, type], seeds: Sequence[int], limit: float) -> None:
    """Print the time to the first failure for each bug and seed, and the number found."""
    for number in seeds:
        times = []
        for name, bug in bugs.items():
            times.append(time_to_failure(bug, number, limit))
            print(f"{name}: {f'{times[-1]:.1f} s' if times[-1] < inf else 'missed'}", flush=True)
        found = sum(time < inf for time in times)
        print(f"Seed {number} finds {found} of {len(bugs)} in {limit:g} s. Median: {median(times):.1f} s.")


def report_time(seeds: Sequence[int]) -> None:
    """Print the CPU times of this checkout and of the baseline, measured in turn."""

    def measure(checkout: Path | str, number: int) -> float:
        command = [sys.executable, __file__, "trial", "--seeds", str(number)]
        return float(subprocess.check_output(command, env=os.environ | {"PYTHONPATH": str(checkout)}))

    ratios = []
    with TemporaryDirectory() as directory:
        extract(BASELINE, directory)
        for number in seeds:
            old = measure(directory, number)
            new = measure(ROOT, number)
            ratios.append(new / old)
            print(f"Seed {number}: {new:.1f} s, against {old:.1f} s", flush=True)
    print(f"Median ratio: {median(ratios):.2f}.")


def main() -> None:
    """Make the measurement named on the command line."""
    parser = ArgumentParser(description=__doc__, formatter_class=RawDescriptionHelpFormatter)
    parser.add_argument("mode", choices=[*SUITES, "time", "trial"], metavar="{SUITE,time}")
    parser.add_argument("names", nargs="*", metavar="NAME", help="the bugs to try; by default, all")
    parser.add_argument("--seeds", type=int, nargs="+", default=[0, 1, 2])
    parser.add_argument("--seconds", type=float, default=8, help="the CPU time for each bug")
    options = parser.parse_args()
    if options.mode in SUITES:
        bugs = bugs_of(options.mode)
        report_bugs({name: bugs[name] for name in options.names or bugs}, options.seeds, options.seconds)
    elif options.mode == "time":
        report_time(options.seeds)
    else:
        if fails(None, options.seeds[0]):
            sys.exit("the correct protocol failed")
        print(process_time())


if __name__ == "__main__":
    main()
