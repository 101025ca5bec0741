"""Measure ``seatrial audit`` on generated clusters with 30 pods per node.

    python benchmarks/audit/audit.py [--nodes 100 1000] [--utilization 0.5 0.7 0.9] [--priorities 1] [--yaml]

Each audit runs in a fresh process, and tries every node loss, zone loss and drain. An answer is the recovery
of a workload that loses a pod, or the result of a drain. The exit code is 1 if a cluster of at most 100 nodes
takes more than 60 s or 1 GiB, or has one priority and fewer than 95% of its answers decided.
"""

import argparse
import json
import resource
import sys
from concurrent.futures import ProcessPoolExecutor
from itertools import product
from multiprocessing import get_context
from pathlib import Path
from tempfile import TemporaryDirectory
from time import monotonic

import yaml
from large_cluster import generate

from seatrial import audit_cluster


def write_dump(path: Path, nodes: int, utilization: float, priorities: int) -> None:
    text = json.dumps(generate(nodes, utilization, priorities), indent=4)
    if path.suffix == ".yaml":  # by way of JSON, so that the YAML has no aliases
        text = yaml.dump(json.loads(text), Dumper=yaml.CSafeDumper)
    path.write_text(text, encoding="utf-8")


def measure(path: Path) -> tuple[float, float, float, float]:
    """Return the seconds, the peak MiB, and the share of decided answers: of all, and of those for a zone."""
    start = monotonic()
    report = audit_cluster(path)
    seconds, answers, of_zones = monotonic() - start, list[bool](), list[bool]()
    for case in report.cases:
        results = [answer.recovery for answer in case.affected if answer.recovery != "unaffected"]
        decided = [result != "unknown" for result in (*results, *filter(None, [case.drain]))]
        answers += decided
        of_zones += decided if case.failure.has_zone else []
    peak = resource.getrusage(resource.RUSAGE_SELF).ru_maxrss / 2**10
    return seconds, peak, sum(answers) / len(answers), sum(of_zones) / len(of_zones)


def main() -> int:
    """Print one table row per cluster."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--nodes", type=int, nargs="*", default=[100])
    parser.add_argument("--utilization", type=float, nargs="*", default=[0.5, 0.7, 0.9, 0.98])
    parser.add_argument("--priorities", type=int, nargs="*", default=[1, 3])
    parser.add_argument("--yaml", action="store_true", help="dump the clusters as YAML")
    arguments, has_missed = parser.parse_args(), False
    print("| Nodes | Priorities | CPU requested | Dump | Time | Memory | Decided | Decided for zones |")
    print("|" + "--:|" * 8)
    with (
        TemporaryDirectory() as directory,
        ProcessPoolExecutor(1, get_context("spawn"), max_tasks_per_child=1) as pool,
    ):
        path = Path(directory, "cluster.yaml" if arguments.yaml else "cluster.json")
        for nodes in arguments.nodes:
            for priorities, utilization in product(arguments.priorities, arguments.utilization):
                pool.submit(write_dump, path, nodes, utilization, priorities).result()
                seconds, peak, decided, of_zones = pool.submit(measure, path).result()
                dump = f"{path.stat().st_size / 2**20:.0f} MiB {path.suffix[1:].upper()}"
                has_missed |= nodes <= 100 and (
                    seconds > 60 or peak > 1024 or (priorities == 1 and decided < 0.95)
                )
                print(
                    f"| {nodes:,} | {priorities} | {utilization:.0%} | {dump} "
                    f"| {seconds:.0f} s | {peak:,.0f} MiB | {decided:.1%} | {of_zones:.0%} |",
                    flush=True,
                )
    return has_missed


if __name__ == "__main__":
    sys.exit(main())
