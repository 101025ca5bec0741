"""Measure the CPU time of a fault with `settle` in a whole cluster, against a release and against its size.

    python benchmarks/cluster/cluster_stories.py DIRECTORY    the source of an earlier release

Each figure is the median of five fresh processes, which alternate. The output is a Markdown table.
"""

import json
import os
import subprocess
import sys
from argparse import ArgumentParser, RawDescriptionHelpFormatter
from pathlib import Path
from statistics import median

ROOT = Path(__file__).resolve().parents[2]
ROUNDS = 5

PROGRAM = """
import gc, json, sys, time
from seatrial import Cluster
seconds = {}
for scenario, member in (("kubernetes-stacked", "cp1"), ("kubernetes-external", "db1")):
    for verb, host in (("crash", member), ("isolate", member), ("crash", "w1")):
        cluster = Cluster(scenario, **json.loads(sys.argv[1]))
        cluster.settle()
        gc.collect()  # or the garbage of earlier clusters is charged to one fault
        start = time.process_time()
        getattr(cluster, verb)(host)
        cluster.settle()
        seconds[f"`{scenario}`, {verb} {host}"] = time.process_time() - start
print(json.dumps(seconds))
"""


def measure(source: Path, **parameters: int) -> dict[str, float]:
    """Return the CPU seconds of each fault, with the package in a directory."""
    command = [sys.executable, "-c", PROGRAM, json.dumps(parameters)]
    environment = {**os.environ, "PYTHONPATH": str(source)}
    return json.loads(subprocess.check_output(command, cwd=source, env=environment))


def main() -> None:
    """Print a row for each fault."""
    parser = ArgumentParser(description=__doc__, formatter_class=RawDescriptionHelpFormatter)
    parser.add_argument("directory", type=Path)
    release = parser.parse_args().directory.resolve()
    rounds = [(measure(release), measure(ROOT), measure(ROOT, workers=10)) for _ in range(ROUNDS)]
    print("| Fault | CPU ms | Against the release | Ten workers against three |\n|---|--:|--:|--:|")
    for fault in rounds[0][0]:
        old, new, large = (median(run[fault] for run in runs) for runs in zip(*rounds, strict=True))
        print(f"| {fault} | {1000 * new:.0f} | {new / old:.2f} | {large / new:.2f} |")


if __name__ == "__main__":
    main()
