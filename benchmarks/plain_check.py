"""Measure what a plain ``seatrial check`` costs and finds.

    python benchmarks/plain_check.py cost            its CPU time, beside that of fewer searches
    python benchmarks/plain_check.py bugs [BUG…]     the bugs of mistakes.py, also in larger checks
    python benchmarks/plain_check.py sizes           time and memory for four, five and seven servers

The bugs get only the searches that the correct model gets. The exit code is 1 if a target is missed.
"""

import os
import subprocess
import sys
from argparse import ArgumentParser, RawDescriptionHelpFormatter
from collections.abc import Collection, Mapping
from statistics import median
from time import process_time

import mistakes
from comparison.tools import run

from seatrial import CheckFailed, check
from seatrial.checker import further
from seatrial.model.raft.rules import Raft

CHECK = (sys.executable, "-m", "seatrial", "check")

LARGER: Mapping[str, Mapping[str, int]] = {
    "--crashes 1": {"crashes": 1},
    "--servers 4": {"servers": 4},
    "--servers 5": {"servers": 5},
}

HARMLESS = {("HalfRoundedUp", "--servers 5")}
"""Half of five, rounded up, is a majority."""

MIN_FOUND = 33
MAX_RATIO = 1.5
MAX_SECONDS = {4: 30, 5: 30, 7: 60}
MAX_MIB = 1024


def cpu_seconds(*arguments: str) -> float:
    """Return the CPU time of one check."""
    before = os.times()
    subprocess.run([*CHECK, *arguments], check=True, capture_output=True)
    after = os.times()
    return after.children_user + after.children_system - before.children_user - before.children_system


def ratio(scenario: str, *options: str) -> float:
    """Return the CPU time of a plain check, as a multiple of that with some options."""
    return median(cpu_seconds(scenario) / cpu_seconds(scenario, *options) for _ in range(5))


def measure_cost() -> bool:
    for scenario in ("raft", "kubernetes"):
        print(f"check {scenario}: {ratio(scenario, '--no-deepen'):.1f} times its first search", flush=True)
    with_terms = ratio("raft", "--engine", "compiled")
    print(f"check raft: {with_terms:.2f} times its searches that do not go term by term")
    return with_terms <= MAX_RATIO


def is_found(mutant: type[Raft], parameters: Mapping[str, int], *, deepen: bool = True) -> bool:
    """Return whether a check finds a violation."""
    try:
        check("raft", mutant=mutant, deepen=deepen, **parameters)
    except CheckFailed as failure:
        return failure.report.trace is not None
    return False


def measure_bugs(names: Collection[str]) -> bool:
    further.CITED_STATES = 1  # once a bug is found, do not search for another trace of it
    bugs = [mutant for mutant in Raft.__subclasses__() if mutant.__module__ == mistakes.__name__]
    bugs = [bug for bug in bugs if not names or bug.__name__ in names]
    print(f"| Bug | First search | Plain | {' | '.join(LARGER)} |\n|{'---|' * (len(LARGER) + 3)}")
    missed = []
    lost = []
    for bug in bugs:
        cells = [bug.__name__, "yes" if is_found(bug, {}, deepen=False) else "no"]
        for label, parameters in {"plain": {}, **LARGER}.items():
            if bug.__name__ in missed:
                break
            start = process_time()
            if is_found(bug, parameters):
                cells.append(f"{process_time() - start:.0f} s")
                continue
            cells.append("no")
            if not parameters:
                missed.append(bug.__name__)
            elif (bug.__name__, label) not in HARMLESS:
                lost.append(f"{bug.__name__} with {label}")
        print(f"| {' | '.join(cells)} |", flush=True)
    print(f"\nA plain check finds {len(bugs) - len(missed)} of {len(bugs)}. Missed: {', '.join(missed)}")
    print(f"Lost by a larger check: {', '.join(lost) or 'none'}")
    return not lost and (bool(names) or len(bugs) - len(missed) >= MIN_FOUND)


def measure_sizes() -> bool:
    print("| Servers | CPU seconds | MiB |\n|--:|--:|--:|")
    is_met = True
    for servers, max_seconds in MAX_SECONDS.items():
        runs = [run([*CHECK, "raft", "--servers", str(servers), "--format", "json"]) for _ in range(3)]
        seconds = median(item.cpu_seconds for item in runs)
        memory = max(item.memory for item in runs)
        print(f"| {servers} | {seconds:.0f} | {memory:.0f} |", flush=True)
        is_met = is_met and seconds <= max_seconds and memory <= MAX_MIB
    return is_met


def main() -> None:
    parser = ArgumentParser(description=__doc__, formatter_class=RawDescriptionHelpFormatter)
    parser.add_argument("measurement", choices=("cost", "bugs", "sizes"))
    parser.add_argument("bugs", nargs="*", metavar="BUG")
    options = parser.parse_args()
    measurements = {"cost": measure_cost, "bugs": lambda: measure_bugs(options.bugs), "sizes": measure_sizes}
    sys.exit(not measurements[options.measurement]())


if __name__ == "__main__":
    main()
