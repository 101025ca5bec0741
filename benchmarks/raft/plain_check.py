"""Measure what a plain ``seatrial check`` costs and finds.

    python benchmarks/raft/plain_check.py cost            its CPU time, beside that of release 0.5.0
    python benchmarks/raft/plain_check.py bugs [BUG…]     the bugs of mistakes.py, also in larger checks
    python benchmarks/raft/plain_check.py sizes           time and memory for four to seven servers

The bugs get only the searches that the correct model gets. The exit code is 1 if a target is missed.
"""

import os
import subprocess
import sys
from argparse import ArgumentParser, RawDescriptionHelpFormatter
from collections.abc import Collection, Mapping
from pathlib import Path
from statistics import median
from tempfile import TemporaryDirectory
from time import process_time

import mistakes

from seatrial import CheckFailed, check
from seatrial.checker.plan import extra
from seatrial.model.raft.rules import Raft
from seatrial.properties.raft.view import RaftView

sys.path.append(str(Path(__file__).parents[1] / "search"))

from comparison.tools import ROOT, extract, run

CHECK = (sys.executable, "-m", "seatrial", "check")

LARGER: Mapping[str, Mapping[str, int]] = {
    "--crashes 1": {"crashes": 1},
    "--servers 4": {"servers": 4},
    "--servers 5": {"servers": 5},
}

HARMLESS = {("HalfRoundedUp", "--servers 5")}
"""Half of five, rounded up, is a majority."""

BASELINE = "5a2424da"
MAX_RATIO = 1.5
SIZES = {
    "raft --servers 4": 60,
    "raft --servers 5": 30,
    "raft --servers 7": 60,
    "raft-prevote --servers 5": 60,
    "raft --servers 5 --add-property plain_check:commits_are_in_the_log": 60,
}
"""Commands, and the most CPU seconds for each."""
MAX_MIB = 1024


def commits_are_in_the_log(cluster: RaftView) -> bool:
    """An invariant of each server."""
    return all(server.commit_index <= len(server.log) for server in cluster.servers)


def measure_cost() -> bool:
    """Time both versions in turn. The first round fills their caches."""
    ratios = []
    with TemporaryDirectory() as baseline:
        extract(BASELINE, baseline)
        for _ in range(4):
            old = cpu_seconds(baseline)
            new = cpu_seconds(ROOT)
            ratios.append(new / old)
            print(f"{new:.1f} s, against {old:.1f} s", flush=True)
    print(f"check raft: {median(ratios[1:]):.2f} times the CPU time of {BASELINE}")
    return median(ratios[1:]) <= MAX_RATIO


def cpu_seconds(checkout: Path | str) -> float:
    """Return the CPU time of a plain check, with the package in some directory."""
    before = os.times()
    subprocess.run([*CHECK, "raft"], check=True, capture_output=True, cwd=checkout)
    after = os.times()
    return after.children_user + after.children_system - before.children_user - before.children_system


def is_found(mutant: type[Raft], parameters: Mapping[str, int], *, deepen: bool = True) -> bool:
    """Return whether a check finds a violation."""
    try:
        check("raft", mutant=mutant, deepen=deepen, **parameters)
    except CheckFailed as failure:
        return failure.report.trace is not None
    return False


def measure_bugs(names: Collection[str]) -> bool:
    extra.SHORTEST_STATES = 1  # once a bug is found, do not search for another trace of it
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
    return not lost and not missed


def measure_sizes() -> bool:
    print("| Command | CPU seconds | MiB |\n|---|--:|--:|")
    os.environ["PYTHONPATH"] = str(ROOT / "benchmarks" / "raft")
    is_met = True
    for command, max_seconds in SIZES.items():
        measured = run([*CHECK, *command.split(), "--format", "json"])
        print(f"| `{command}` | {measured.cpu_seconds:.0f} | {measured.memory:.0f} |", flush=True)
        is_met = is_met and measured.cpu_seconds <= max_seconds and measured.memory <= MAX_MIB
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
