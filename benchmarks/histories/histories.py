"""Time `check_history` on generated histories.

    python benchmarks/histories/histories.py [--seeds 3] [--only TEXT]

Clients use a simulated store in which each operation takes effect atomically, so a history is linearizable.
Its corrupted copy ends with a read of a value that nobody wrote, so that the search must exhaust that key.
The exit code is 1 if a verdict is wrong or undecided.
"""

import argparse
import sys
from random import Random
from time import process_time
from typing import Any, NamedTuple

from seatrial import CheckFailed, RecordedHistory, check_history


class Store:
    """Strings by key."""

    def __init__(self) -> None:
        self.values: dict[int, str] = {}

    def get(self, key: int) -> str:
        """Return a value."""
        return self.values.get(key, "")

    def put(self, key: int, value: str) -> None:
        """Replace a value."""
        self.values[key] = value

    def append(self, key: int, value: str) -> None:
        """Extend a value."""
        self.values[key] = self.get(key) + value


class Workload(NamedTuple):
    """The shape of a history. `timeouts` is the probability that an operation times out."""

    name: str
    operations: int
    clients: int
    keys: int = 1
    timeouts: float = 0
    methods: tuple[str, ...] = ("get", "put")


WORKLOADS = (
    Workload("12 pending writes", 12, 12, timeouts=1, methods=("put",)),
    Workload("100 pending writes", 100, 100, timeouts=1, methods=("put",)),
    Workload("Register, 5 clients, 10% time out", 200, 5, timeouts=0.1),
    Workload("Register, 5 clients", 10_000, 5),
    Workload("Register, 10 clients", 1_000, 10),
    Workload("100 keys, 50 clients, 1% time out", 20_000, 50, 100, 0.01),
    Workload("10 keys with appends, 20 clients", 2_000, 20, 10, methods=("get", "get", "put", "append")),
)


def generate(workload: Workload, seed: int, *, is_corrupted: bool) -> RecordedHistory:
    """Let random clients call, take effect and return. Half of the operations that time out take effect."""
    random, store, history = Random(seed), Store(), RecordedHistory()  # noqa: S311  # not used for security
    requests: dict[int, tuple[Any, ...]] = {}
    replies: dict[int, object] = {}
    calls = 0
    while calls < workload.operations or requests or replies:
        client = random.randrange(workload.clients)
        if client in replies:
            history.returns(client, replies.pop(client))
        elif client in requests:
            method, *arguments = requests.pop(client)
            is_lost = random.random() < workload.timeouts
            if not is_lost or random.choice((True, False)):
                replies[client] = getattr(store, method)(*arguments)
            if is_lost:
                replies.pop(client, None)
                history.times_out(client)
        elif calls < workload.operations:
            method, key, calls = random.choice(workload.methods), random.randrange(workload.keys), calls + 1
            requests[client] = (method, key) if method == "get" else (method, key, f"{calls},")
            history.call(client, *requests[client])
    history.call(0, "get", 0)
    history.returns(0, "never written" if is_corrupted else store.get(0))
    return history


def measure(history: RecordedHistory) -> tuple[float, int, str]:
    """Return the CPU seconds, the states and the verdict of a check."""
    start = process_time()
    try:
        report = check_history(history, Store, key=lambda _method, key, *_rest: key)
    except CheckFailed as failure:
        report = failure.report
    return process_time() - start, report.states, report.verdict


def main() -> int:
    """Print one table row per workload, with the slowest of its seeds."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--seeds", type=int, default=3, help="the number of histories of each workload")
    parser.add_argument("--only", default="", help="run the workloads whose name contains this")
    options, is_correct = parser.parse_args(), True
    workloads = [workload for workload in WORKLOADS if options.only in workload.name]
    if not workloads or options.seeds < 1:
        parser.error("nothing to measure; check --only and --seeds")
    print("| Workload | Operations | Linearizable: CPU seconds | States | Corrupted: CPU seconds | States |")
    print("|---|--:|--:|--:|--:|--:|")
    for workload in workloads:
        cells = [workload.name, f"{workload.operations + 1:,}"]
        for expected in ("holds", "violated"):
            seeds = range(options.seeds)
            runs = [measure(generate(workload, seed, is_corrupted=expected == "violated")) for seed in seeds]
            seconds, states, _ = max(runs)
            wrong = sorted({verdict for _, _, verdict in runs} - {expected})
            is_correct &= not wrong
            cells += [" ".join([f"{seconds:.2f}", *wrong]), f"{states:,}"]
        print(f"| {' | '.join(cells)} |", flush=True)
    return 0 if is_correct else 1


if __name__ == "__main__":
    sys.exit(main())
