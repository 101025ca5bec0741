"""Measure whether `Fuzz`, with all its defaults, finds bugs that were reported in Raft libraries.

    python benchmarks/raft/reported_bugs.py tuned       the bugs on which the fuzzer was tuned
    python benchmarks/raft/reported_bugs.py held-out    bugs that were run only after the tuning
    python benchmarks/raft/reported_bugs.py correct     the correct rules, in which nothing may be found

The name of one bug also works. Each is planted as a plain subclass, or is a built-in mutant. A trial is one
test with its own seed, and its CPU time includes shrinking. The output is a Markdown table.
"""

import signal
from argparse import ArgumentParser, RawDescriptionHelpFormatter
from tempfile import TemporaryDirectory
from time import process_time
from typing import NamedTuple

from hypothesis import Verbosity, seed, settings

from seatrial import Fuzz
from seatrial.checker.fuzzing.execution import Violated
from seatrial.checker.fuzzing.state_machine import NotRecovered
from seatrial.model.raft.snapshots.rules import SessionSnapshots, Snapshots
from seatrial.model.raft.snapshots.state import Discarded
from seatrial.model.raft.state import Log, Role, ServerId
from seatrial.model.raft.store import Session
from seatrial.model.raft.transfer.rules import Transfer
from seatrial.model.raft.variants.membership import JointConsensus, SingleChange
from seatrial.model.raft.variants.reads import ReadIndex


class NonVoterCampaigns(SingleChange):
    """A server checks that it is a voter only if its latest configuration is committed."""

    def may_campaign(self, server: ServerId, role: Role) -> bool:
        return role is not Role.LEADER and (server in self.servers or self.previous is not None)


class CandidateForgetsLastTerm(Snapshots):
    """RequestVote carries the last term 0 if the whole log is compacted."""

    def last_entry_id(self, log: Log) -> tuple[int, int]:
        if log and isinstance(log[-1], Discarded):
            return len(log), 0
        return super().last_entry_id(log)


class SoleVoterKeepsReadIndex(ReadIndex):
    """A leader that is the only voter takes every read for its own."""

    def read_index_recipient(self, origin: ServerId, leader: ServerId) -> ServerId:
        return leader if len(self.servers) == 1 else origin


class VoterForgetsLastTerm(Snapshots):
    """A voter whose whole log is compacted takes its own last term for 0."""

    def log_is_up_to_date(self, last_log_index: int, last_log_term: int, log: Log) -> bool:
        if log and isinstance(log[-1], Discarded):
            return (last_log_term, last_log_index) >= (0, len(log))
        return super().log_is_up_to_date(last_log_index, last_log_term, log)


class TransferToNonVoter(Transfer):
    """A leader hands over to any server that it replicates to."""

    def may_transfer_to(self, leader: ServerId, target: ServerId) -> bool:
        return target in self.replication_targets(leader)


class HalfConfirmsRead(ReadIndex):
    """Half of an even number of voters are enough to confirm a read."""

    def confirms_leader(self, acks: frozenset[ServerId]) -> bool:
        return 2 * len(acks.intersection(self.servers)) >= len(self.servers)


class ReadsOneEntryEarly(ReadIndex):
    """A server answers a read when it has yet to apply the entry at the read index."""

    def has_applied_read_index(self, applied: int, read_index: int) -> bool:
        return applied >= read_index - 1


class SnapshotOmitsSessions(SessionSnapshots):
    """A snapshot has the store, but not the sessions."""

    def sessions_in_snapshot(self, sessions: frozenset[Session]) -> frozenset[Session]:  # noqa: ARG002
        return frozenset()


class LearnersCountForCommit(SingleChange):
    """The copies that learners hold count towards a majority of the voters."""

    def is_replicated(self, holders: frozenset[ServerId]) -> bool:
        return 2 * len(holders & {*self.servers, *self.current.learners}) > len(self.servers)


class DemotedLeaderStays(SingleChange):
    """A leader steps down when it is removed, but not when it becomes a learner."""

    def keeps_leading(self, leader: ServerId, log: Log, commit_index: int) -> bool:
        return leader in self.current.learners or super().keeps_leading(leader, log, commit_index)


class DemotedCandidateAbstains(JointConsensus):
    """A voter that a joint configuration turns into a learner does not count its own vote."""

    def initial_votes(self, candidate: ServerId, votes: frozenset[ServerId]) -> frozenset[ServerId]:
        return super().initial_votes(candidate, votes) - self.current.learners


class Bug(NamedTuple):
    """A bug, and the settings of the test that should find it."""

    mutant: type | str | None
    scenario: str = "raft-etcd-server"
    recovery_steps: int | None = None


GROUPS = {
    "tuned": {
        "hashicorp/raft#483": Bug(NonVoterCampaigns),
        "RedisLabs/raft#2": Bug(CandidateForgetsLastTerm),
        "RedisLabs/raft#2-alone": Bug(CandidateForgetsLastTerm, "raft-snapshots", 500),
        "etcd-io/etcd#10589": Bug(SoleVoterKeepsReadIndex),
        "learner-campaigns": Bug("learner-campaigns"),
        "vote-twice": Bug("vote-twice"),
        "local-read": Bug("local-read"),
        "no-session-dedup": Bug("no-session-dedup", "raft-etcd-server+sessions"),
        "RedisLabs/raft#34": Bug(HalfConfirmsRead),
        "reads-one-entry-early": Bug(ReadsOneEntryEarly),
    },
    "held-out": {
        "eBay/NuRaft#668": Bug(VoterForgetsLastTerm),
        "hashicorp/raft#398": Bug(TransferToNonVoter),
        "canonical/raft#235": Bug(DemotedLeaderStays),
        "scylladb/scylladb#10618": Bug(DemotedCandidateAbstains, "raft-etcd-server+joint"),
        "snapshot-omits-sessions": Bug(SnapshotOmitsSessions, "raft-etcd-server+sessions"),
        "learners-count-for-commit": Bug(LearnersCountForCommit),
        "learner-refuses-vote": Bug("learner-refuses-vote"),
    },
    "correct": {"none": Bug(None)},
}
BUGS = {name: bug for group in GROUPS.values() for name, bug in group.items()}


class OutOfTime(KeyboardInterrupt):
    """Ends a trial. Hypothesis would take an `Exception` for a failure."""


def fuzz(bug: Bug, number: int) -> tuple[str, int] | None:
    """Run a test with a seed. Return the property or goal that fails, and the length of the shrunk run."""
    with TemporaryDirectory() as traces:
        quiet = settings(settings.get_profile("default"), database=None, verbosity=Verbosity.quiet)
        members = {**bug._asdict(), "traces": traces, "settings": quiet}
        test = seed(number)(type("Trial", (Fuzz,), members))
        try:
            test().test_keeps_its_properties()
        except Violated as failure:
            return failure.violation.property, len(failure.violation.actions)
        except NotRecovered as failure:
            return failure.unmet.property, len(failure.violation.actions) - failure.unmet.recovery_steps
    return None


def trial(bug: Bug, number: int, seconds: float) -> str:
    """Run a test within a limit on CPU time, and describe its result."""

    def stop(*_: object) -> None:
        raise OutOfTime

    signal.signal(signal.SIGPROF, stop)
    started = process_time()
    signal.setitimer(signal.ITIMER_PROF, seconds, 1)
    try:
        found = fuzz(bug, number)
        result = "passed" if found is None else f"{found[0]}, {found[1]} steps"
    except KeyboardInterrupt:  # the sampled searches raise a new one in place of `OutOfTime`
        if process_time() - started < 0.9 * seconds:
            raise
        result = "out of time"
    finally:
        signal.setitimer(signal.ITIMER_PROF, 0)
    return f"{result}, {process_time() - started:.1f} s"


def main() -> None:
    """Print a row for each bug."""
    parser = ArgumentParser(description=__doc__, formatter_class=RawDescriptionHelpFormatter)
    parser.add_argument("names", nargs="+", choices=[*GROUPS, *BUGS], metavar="NAME")
    parser.add_argument("--seeds", type=int, default=3, help="trials for each bug")
    parser.add_argument("--seconds", type=float, default=60, help="CPU time for each trial")
    options = parser.parse_args()
    print("| Bug | Scenario | Trials |\n|---|---|---|")
    for selected in options.names:
        for name in GROUPS.get(selected, [selected]):
            trials = [trial(BUGS[name], number, options.seconds) for number in range(options.seeds)]
            print(f"| {name} | `{BUGS[name].scenario}` | {'; '.join(trials)} |", flush=True)


if __name__ == "__main__":
    main()
