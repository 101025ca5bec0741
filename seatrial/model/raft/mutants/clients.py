"""Bugs in serving Raft's clients: stale reads, and commands that take effect twice or not at all."""

from fractions import Fraction

from seatrial.core.rule import mutant
from seatrial.model.raft.state import Log, ServerId
from seatrial.model.raft.store import Command, Session
from seatrial.model.raft.variants.clients import Sessions
from seatrial.model.raft.variants.reads import LeaseReads, ReadIndex


@mutant("local-read", cites="Raft paper §8; the risk is described in consul#54")
class LocalRead(ReadIndex):
    """A leader answers a read without asking a quorum. If it has been replaced, it returns an old value."""

    def confirms_leader(self, acks: frozenset[ServerId]) -> bool:
        return True


@mutant("readindex-before-own-term-commit", cites="Raft paper §8; etcd#7331, redisraft#22, tikv#6340")
class ReadIndexBeforeOwnTermCommit(ReadIndex):
    """A new leader serves reads before its no-op is committed. Its commit index may still be too low."""

    def may_serve_reads(self, log: Log, commit_index: int, current_term: int) -> bool:
        return True


@mutant("readindex-context-reused", cites="etcd#20418")
class ReadIndexContextReused(ReadIndex):
    """Heartbeats carry the read's id, which a retry repeats. An old response then confirms newer reads."""

    def read_context(self, command: Command, rounds: int) -> str:
        return f"{command.client}.{command.serial}"


@mutant("read-before-applied", cites="Ongaro's dissertation §6.4")
class ReadBeforeApplied(ReadIndex):
    """A server answers as soon as it has a read index. A follower that lags behind returns an old value."""

    def has_applied_read_index(self, applied: int, read_index: int) -> bool:
        return True


@mutant(
    "lease-with-clock-drift",
    cites="Raft paper §8, Ongaro's dissertation §6.4.1; the risk is described in tikv#964",
)
class LeaseWithClockDrift(LeaseReads):
    """A lease lasts a whole election timeout. On a slow clock it outlives the election of the next leader."""

    def lease_duration(self) -> Fraction:
        return Fraction(1)


@mutant("promise-lost-in-restart", cites="Ongaro's dissertation §6.4.1")
class PromiseLostInRestart(LeaseReads):
    """A server may vote right after a restart. It helps to elect a leader during a lease that it granted."""

    def promise_survives_crash(self) -> bool:
        return False


@mutant("no-session-dedup", cites="Raft paper §8; the risk is described in etcd#18424")
class NoSessionDedup(Sessions):
    """The state machine ignores sessions. A command that its client retries takes effect twice."""

    def is_duplicate(self, command: Command, session: Session | None) -> bool:
        return False


@mutant("dedup-latest-only", cites="Ongaro's dissertation §6.3")
class DedupLatestOnly(Sessions):
    """Only a client's latest command counts as a duplicate. A late copy of an earlier one is executed."""

    def is_duplicate(self, command: Command, session: Session | None) -> bool:
        return session is not None and command.serial == session.serial


@mutant("reply-by-index", cites="Raft paper §5.3, §8")
class ReplyByIndex(Sessions):
    """A former leader replies when a command's index is applied, even if another command is there now."""

    def matches_proposal(self, applied: object, proposed: Command) -> bool:
        return True
