"""Measure ``seatrial check --events`` on three control planes and three workers in three zones.

    python benchmarks/cluster/failure_sequences.py

Each row is one whole process. The exit code is 1 if one exceeds its budget of CPU time or memory.
The last row adds a property that counts running pods. Its budget is a third of its 85 s without merging.
"""

import json
import os
import subprocess
import sys
from argparse import ArgumentParser, RawDescriptionHelpFormatter
from pathlib import Path

from seatrial.properties.kubernetes.view import KubernetesView

PROPERTY = ("--add-property", "failure_sequences:few_pods_run")
SEARCHES = (("1", (), 5), ("2", (), 60), ("3", (), 60), ("2", PROPERTY, 85 / 3))
"""The events, the further options and the budget of CPU seconds."""

MEMORY_MIB = 1024


def few_pods_run(cluster: KubernetesView) -> bool:
    """Even with old pods on isolated workers, few run."""
    return len(cluster.running) <= 6


def measure(*arguments: str) -> tuple[dict, float, float]:
    """Return the JSON report, CPU seconds and peak MiB of a search."""
    command = [sys.executable, "-m", "seatrial", "check", *arguments, "--format", "json"]
    with subprocess.Popen(command, stdout=subprocess.PIPE, cwd=Path(__file__).parent) as process:
        report = json.load(process.stdout)
        _, _, usage = os.wait4(process.pid, 0)
    return report, usage.ru_utime + usage.ru_stime, usage.ru_maxrss / 1024


def main() -> None:
    """Print a row for each number of events."""
    parser = ArgumentParser(description=__doc__, formatter_class=RawDescriptionHelpFormatter)
    parser.add_argument("scenario", nargs="?", default="kubernetes-stacked")
    scenario = parser.parse_args().scenario
    measure("raft")  # compiles the kernels
    _, baseline, _ = measure("raft")
    print("| Events | Settled states | CPU seconds | Against `check raft` | MiB |\n|--:|--:|--:|--:|--:|")
    is_over = False
    for events, options, budget in SEARCHES:
        report, seconds, memory = measure(scenario, "--zones", "3", "--events", events, *options)
        states = report["states"]
        name = f"{events}, with a property" if options else events
        print(
            f"| {name} | {states:,} | {seconds:.1f} | {seconds / baseline:.1f} | {memory:.0f} |", flush=True
        )
        is_over |= seconds > budget or memory > MEMORY_MIB
    sys.exit(is_over)


if __name__ == "__main__":
    main()
