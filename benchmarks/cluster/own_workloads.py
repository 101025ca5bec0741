"""Measure the check of a team's own workloads, on six workers in three zones.

    python benchmarks/cluster/own_workloads.py

Each row is one whole process, and its time is a ratio to the plain check of the same cluster in this run. The
exit code is 1 if the shop takes more than ten times as long, or if unrelated workloads multiply the states.
"""

import sys

from failure_sequences import measure

CLUSTER = ("kubernetes-stacked", "--zones", "3", "--worker-nodes", "6")
SHOP = "api=3+spread:zone,billing=1,postgres=3+stateful+apart:zone"
MAX_SHOP_RATIO = 10

# An outage would end the check before its search of one fault at a time.
TO_THE_END = ("--never", "replicas-restored")


def main() -> None:
    """Print a row for the shop, and for each number of unrelated workloads."""
    print("| Workloads | Settled states | CPU seconds | Against the plain check |\n|---|--:|--:|--:|")
    report, plain, _ = measure(*CLUSTER)
    print(f"| The default | {report['states']} | {plain:.1f} | 1.0 |", flush=True)

    def row(name: str, *options: str) -> tuple[int, float]:
        report, seconds, _ = measure(*CLUSTER, "--workloads", *options)
        print(f"| {name} | {report['states']} | {seconds:.1f} | {seconds / plain:.1f} |", flush=True)
        return report["states"], seconds / plain

    _, ratio = row("A shop of three, with seven pods", SHOP, *TO_THE_END)
    states = {
        count: row(f"{count} with two replicas each", ",".join(f"app{index}=2" for index in range(count)))[0]
        for count in (1, 2, 4, 8)
    }
    sys.exit(ratio > MAX_SHOP_RATIO or any(states[count] > count * states[1] for count in states))


if __name__ == "__main__":
    main()
