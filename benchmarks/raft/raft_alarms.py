"""Check that the sampled searches raise no alarm for correct rules.

    python benchmarks/raft/raft_alarms.py [--runs N] [SCENARIO...]

The default is every Raft scenario that has sampled searches, and some combinations of features. The runs of a
scenario are divided among its sizes, and each ends with an election while a minority is down. Every tenth
has a full recovery. The exit code is 1 after an alarm.
"""

import sys
from argparse import ArgumentParser, RawDescriptionHelpFormatter
from math import ceil

from seatrial.checker.case import make_case
from seatrial.checker.fuzzing.sampling import runs_of
from seatrial.checker.fuzzing.source_runs import Subject
from seatrial.core.strategy import Generator, strategy_of
from seatrial.registry.catalogue import scenarios
from seatrial.support.collector import collecting_rarely

COMBINATIONS = (
    "raft+pre-vote+joint+learners",
    "raft+check-quorum+single-change+transfer",
    "raft+etcd+joint+learners+snapshots",
    "raft+sessions+snapshots+single-change",
    "raft+pre-vote+check-quorum+read-index+joint+transfer",
    "raft+async-apply+joint+snapshots+sessions",
    "raft+async-apply+async-writes+etcd+joint+single-change+snapshots+read-index+transfer",
    "raft-etcd-server+async-apply+election-timer+fast-backtracking",
    "raft+election-timer+fast-backtracking+single-change+snapshots+read-index+async-writes",
)


def count_alarms(name: str, runs: int, mutant: str | None = None) -> int:
    sources = runs_of(Subject(make_case(name, {}, mutant), {}), Generator.SCRIPTS)
    checks = [(each.source.parameters, each.check) for each in sources if each.open()]
    alarms = 0
    for group, check in checks:
        for seed in range(ceil(runs / len(checks))):
            failure = check.sample(seed, recovers=seed % 10 == 0, probes=True, has_rare_events=seed % 3 == 0)
            if failure:
                print(f"  {group}, seed {seed}: {failure.violation.property}: {failure.violation.message}")
                alarms += 1
        check.run.clear()
    print(f"{name}: {alarms} alarms in {runs:,} runs", flush=True)
    return alarms


def main() -> None:
    parser = ArgumentParser(description=__doc__, formatter_class=RawDescriptionHelpFormatter)
    parser.add_argument("names", nargs="*")
    parser.add_argument("--runs", type=int, default=10_000)
    options = parser.parse_args()
    listed = [item.name for item in scenarios() if strategy_of(item).offers(Generator.FAULTY_WALKS)]
    names = options.names or [name for name in (*COMBINATIONS, *listed) if make_case(name, {}).recovery()]
    alarms = 0
    for name in names:
        with collecting_rarely():
            alarms += count_alarms(name, options.runs)
    sys.exit(bool(alarms))


if __name__ == "__main__":
    main()
