"""Check that correct variants which use a memory or the disk raise no alarm.

    python benchmarks/raft/state_variants.py [--runs N] [VARIANT...]

Each variant gets N runs in each combination of features that has its rules, as in `raft_alarms.py`.
`one_command.py` gives the same variants to plain ``check raft``. The exit code is 1 after an alarm.
"""

import sys
from argparse import ArgumentParser, RawDescriptionHelpFormatter
from collections.abc import Collection, Hashable
from typing import Any

from raft_alarms import count_alarms

from seatrial.model.raft.disk.rules import AsyncWrites
from seatrial.model.raft.disk.state import Write
from seatrial.model.raft.messages import AppendEntries
from seatrial.model.raft.state import Configuration, Log, Progress, Role, ServerId, term_at
from seatrial.model.raft.variants.membership import SingleChange
from seatrial.model.raft.variants.sees_server import SeesServer
from seatrial.support.collector import collecting_rarely

# ruff: noqa: ARG002  # an override keeps the arguments of its rule


class ReportsLastWritten(AsyncWrites):
    """A follower answers at once with what it has synced, and again after each write."""

    def index_to_confirm(self, matched: int, synced: int) -> int | None:
        return min(matched, synced)


class IgnoresWritesOfOldTerms(AsyncWrites, SeesServer):
    """A write of an earlier term confirms nothing, unless it is the last one."""

    def synced_after_write(self, synced: int, write: Write, pending: tuple[Write, ...], log: Log) -> int:
        return synced if pending and write.term != self.server.current_term else write.last_index


class CommitWaitsForOwnDisk(AsyncWrites):
    """A leader commits nothing that it has not synced itself."""

    def replicas(self, index: int, leader: ServerId, progress: Collection[Progress]) -> frozenset[ServerId]:
        holders = super().replicas(index, leader, progress)
        return holders if leader in holders else frozenset()


class CachesLastEntry(SeesServer):
    """A voter compares logs by a cached term and index, which a restart reads from the disk again."""

    def memory_after_step(self, after: Any) -> Hashable:
        if after.role == "down":
            return None
        is_stale = self.server.role == "down" or after.log != self.server.log
        return (term_at(after.log, len(after.log)), len(after.log)) if is_stale else self.server.memory

    def log_is_up_to_date(self, last_log_index: int, last_log_term: int, log: Log) -> bool:
        return (last_log_term, last_log_index) >= (self.server.memory or (0, 0))


class RemembersLeadersTerm(SeesServer):
    """A second, durable variable has the term of the last leader. AppendEntries must reach both terms."""

    def memory_after_step(self, after: Any) -> Hashable:
        follows = isinstance(after.message, AppendEntries) and after.message.term == after.current_term
        return after.current_term if follows or after.role is Role.LEADER else self.server.memory

    def accepts_leader(self, term: int, current_term: int) -> bool:
        return term >= max(current_term, self.server.memory or 0)


class AlternatesBatches(SeesServer):
    """In every other step, a leader sends a single entry. Its memory never comes to rest."""

    def memory_after_step(self, after: Any) -> Hashable:
        return after.role is Role.LEADER and not self.server.memory

    def entries_to_send(self, log: Log, next_index: int) -> Log:
        return super().entries_to_send(log, next_index)[: 1 if self.server.memory else None]


class CachesConfigurationIndex(SingleChange, SeesServer):
    """A server caches the index of its last configuration, and finds it again whenever its log changes."""

    def memory_after_step(self, after: Any) -> Hashable:
        if after.log == self.server.log:
            return self.server.memory
        indexes = [
            index for index, entry in enumerate(after.log, 1) if isinstance(entry.value, Configuration)
        ]
        return max(indexes, default=None)

    def is_configuration_committed(self, log: Log, commit_index: int) -> bool:
        return (self.server.memory or 0) <= commit_index


VARIANTS = (
    ReportsLastWritten,
    IgnoresWritesOfOldTerms,
    CommitWaitsForOwnDisk,
    CachesLastEntry,
    RemembersLeadersTerm,
    AlternatesBatches,
    CachesConfigurationIndex,
)

COMBINATIONS = (
    "raft+async-writes",
    "raft+async-writes+single-change+learners+snapshots",
    "raft+async-writes+pre-vote+joint+learners",
    "raft+async-writes+etcd+joint+single-change+snapshots",
    "raft+async-writes+sessions+snapshots+single-change",
    "raft+async-writes+pre-vote+check-quorum+read-index+joint+transfer",
    "raft-etcd-server+async-writes",
)


def main() -> None:
    by_name = {"AsyncWrites": None, **{variant.__name__: variant for variant in VARIANTS}}
    parser = ArgumentParser(description=__doc__, formatter_class=RawDescriptionHelpFormatter)
    parser.add_argument("names", nargs="*", metavar="VARIANT", help=", ".join(by_name))
    parser.add_argument("--runs", type=int, default=60)
    options = parser.parse_args()
    if unknown := [name for name in options.names if name not in by_name]:
        parser.error(f"there is no variant {unknown[0]}")
    alarms = 0
    runs = 0
    for name in options.names or by_name:
        print(name)
        variant = by_name[name]
        for scenario in COMBINATIONS:
            if variant is not CachesConfigurationIndex or scenario != COMBINATIONS[0]:
                with collecting_rarely():
                    alarms += count_alarms(scenario, options.runs, variant and f"state_variants:{name}")
                runs += options.runs
    print(f"{alarms} alarms in {runs:,} runs")
    sys.exit(bool(alarms))


if __name__ == "__main__":
    main()
