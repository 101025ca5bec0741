"""Measure how many harmful bugs `Fuzz` finds in the whole cluster, with all faults on.

    python benchmarks/fuzzing/cluster_recovery.py                 the harmful bugs of cluster_bugs.py
    python benchmarks/fuzzing/cluster_recovery.py fits:never …    some bugs, even if no story shows any harm
    python benchmarks/fuzzing/cluster_recovery.py --correct       ten minutes on each topology, with no bug

A trial is a process of its own. Its time includes shrinking. The output is a Markdown table.
"""

import signal
from argparse import ArgumentParser, RawDescriptionHelpFormatter
from multiprocessing import Process
from pathlib import Path
from tempfile import TemporaryDirectory
from time import process_time

from cluster_bugs import BUGS
from cluster_harm import STORIES, harm
from hypothesis import Verbosity, seed, settings

from seatrial import CheckFailed, Fuzz
from seatrial.checker.trace.library import TRACES

ALL_FAULTS = {
    "stops": 2,
    "operations": 4,
    "forced_deletions": 1,
    "member_changes": 2,
    "spare_hosts": 1,
    "restores": 1,
}
"""Hosts, links and containers fail by default."""

TOPOLOGIES = ("kubernetes-stacked", "kubernetes-external")


def fuzz(
    topology: str, bug: str | None, number: int, directory: str, examples: int = 10**6
) -> CheckFailed | None:
    """Return the failure of a `Fuzz` test with one seed."""

    @seed(number)
    class Trial(Fuzz):
        scenario = topology
        parameters = ALL_FAULTS
        mutant = None if bug is None else BUGS[bug]
        traces = directory
        settings = settings(max_examples=examples, database=None, verbosity=Verbosity.quiet)

    try:
        Trial().test_keeps_its_properties()
    except CheckFailed as failure:
        return failure
    return None


def _limited(topology: str, bug: str | None, number: int, directory: str, seconds: int) -> None:
    signal.setitimer(signal.ITIMER_PROF, seconds)  # the signal ends the process
    failure = fuzz(topology, bug, number, directory if bug else str(TRACES))  # a false alarm's trace is kept
    Path(directory, "cells").write_text(f"{failure} | {process_time():.1f}", encoding="utf-8")


def trial(topology: str, bug: str | None, number: int, seconds: int) -> str | None:
    """Return the failure and its CPU seconds as two cells, or None if the time ran out."""
    with TemporaryDirectory() as directory:
        process = Process(target=_limited, args=(topology, bug, number, directory, seconds))
        process.start()
        process.join()
        if process.exitcode == -signal.SIGPROF:
            return None
        if process.exitcode:
            raise SystemExit(f"a trial ended with the exit code {process.exitcode}")
        return Path(directory, "cells").read_text(encoding="utf-8")


def main() -> None:
    parser = ArgumentParser(description=__doc__, formatter_class=RawDescriptionHelpFormatter)
    parser.add_argument("bugs", nargs="*", metavar="BUG")
    parser.add_argument("--correct", action="store_true")
    parser.add_argument("--seed", type=int, default=0)
    options = parser.parse_args()
    if options.correct:
        for topology in TOPOLOGIES:
            print(f"{topology}: {trial(topology, None, options.seed, 600) or 'no alarm'}", flush=True)
        return
    print("| Bug | Harmful in the story | Failure | CPU seconds |\n|---|---|---|--:|")
    results = []
    for bug in options.bugs or BUGS:
        story = harm(BUGS[bug])
        if story is None and not options.bugs:
            print(f"| `{bug}` | none | | |", flush=True)
            continue
        topology = TOPOLOGIES[0] if story is None else STORIES[story][0]
        results.append(trial(topology, bug, options.seed, 30))
        print(
            f"| `{bug}` | {story.__name__ if story else 'none'} | {results[-1] or 'NOT FOUND |'} |",
            flush=True,
        )
    print(f"\nFound {sum(result is not None for result in results)} of {len(results)}.")


if __name__ == "__main__":
    main()
