"""Measure the default check of a whole cluster with a true property, and with a correct mutant.

    python benchmarks/cluster/own_code.py

Such a check spends every fault budget before it passes. Each row is one whole process. The exit code is 1 if
one does not pass, or takes more than a CPU minute.
"""

import sys

from failure_sequences import measure

from seatrial.model.kubernetes.rules import Kubernetes
from seatrial.properties.kubernetes.view import KubernetesView

MAX_SECONDS = 60
STACKED = "kubernetes-stacked"
PROPERTY = "--add-property own_code:pods_are_on_workers"
COMMANDS = (
    f"{STACKED} {PROPERTY}",
    f"{STACKED} --zones 3 {PROPERTY}",
    f"kubernetes-external --cuts 0 {PROPERTY}",
    f"{STACKED} --mutant own_code:Reworded",
)


def pods_are_on_workers(cluster: KubernetesView) -> bool:
    """Pods are bound only to workers."""
    workers = [worker.name for worker in cluster.workers]
    return all(pod.node in workers for pod in cluster.pods if pod.node)


class Reworded(Kubernetes):
    """The correct rule in other words."""

    def may_evict(self, not_ready: int, nodes: int) -> bool:
        return nodes > not_ready


def main() -> None:
    """Print a row for each command."""
    measure(STACKED, "--cuts", "0")  # compiles the kernels
    _, baseline, _ = measure(STACKED)
    print("| Arguments | Verdict | CPU seconds | Against the plain check | MiB |\n|---|---|--:|--:|--:|")
    is_missed = False
    for arguments in COMMANDS:
        report, seconds, memory = measure(*arguments.split())
        verdict = report["verdict"]
        print(
            f"| `{arguments}` | {verdict} | {seconds:.1f} | {seconds / baseline:.0f} | {memory:.0f} |",
            flush=True,
        )
        is_missed |= verdict != "holds" or seconds > MAX_SECONDS
    sys.exit(is_missed)


if __name__ == "__main__":
    main()
