"""Measure what a plain ``seatrial check`` costs and finds.

    python benchmarks/plain_check.py

The cost is the CPU time of the whole command, as a multiple of that with ``--no-deepen``. The bugs are those
of `mistakes`, and get only the searches that the correct model gets.
"""

import os
import subprocess
import sys
from statistics import median

import mistakes

from seatrial import CheckFailed, check
from seatrial.model.raft.rules import Raft


def cpu_seconds(*arguments: str) -> float:
    """Return the CPU time of one check."""
    before = os.times()
    subprocess.run([sys.executable, "-m", "seatrial", "check", *arguments], check=True, capture_output=True)
    after = os.times()
    return after.children_user + after.children_system - before.children_user - before.children_system


def is_found(mutant: type[Raft], *, deepen: bool) -> bool:
    """Return whether a check with default bounds finds a violation."""
    try:
        check("raft", mutant=mutant, deepen=deepen, seconds=600)
    except CheckFailed as failure:
        return failure.report.trace is not None
    return False


def main() -> None:
    for scenario in ("raft", "kubernetes"):
        ratio = median(cpu_seconds(scenario) / cpu_seconds(scenario, "--no-deepen") for _ in range(3))
        print(f"check {scenario}: {ratio:.1f} times the CPU time of its first search")
    bugs = [mutant for mutant in Raft.__subclasses__() if mutant.__module__ == mistakes.__name__]
    missed = bugs
    for label, deepen in (("the first search finds", False), ("all searches find", True)):
        missed = [mutant for mutant in missed if not is_found(mutant, deepen=deepen)]
        print(f"{label} {len(bugs) - len(missed)} of {len(bugs)} bugs")
    print("missed:", ", ".join(mutant.__name__ for mutant in missed))


if __name__ == "__main__":
    main()
