"""The Raft protocol as a class with one method for each decision.

Each rule cites the paper, and reports quote its docstring. Rules are pure functions with no access to the
network or to history variables. The event handlers in `elections` and `replication` call them.
"""

from collections.abc import Collection
from typing import TYPE_CHECKING, Self, TypeVar

from attrs import field, frozen

from seatrial.core.errors import WrongUsage
from seatrial.core.renamed import refuse_former_names
from seatrial.core.rule import rule, rules_of
from seatrial.model.raft._server_view import NotInViewError, ServerView
from seatrial.model.raft.answers import why_meaningless
from seatrial.model.raft.figure_2 import FIGURE_2
from seatrial.model.raft.messages import AppendEntriesResponse, Payload, RequestVote, RequestVoteResponse
from seatrial.model.raft.quorum import VoteResult, majority
from seatrial.model.raft.state import (
    Durable,
    Entry,
    Log,
    Progress,
    Role,
    ServerId,
    Volatile,
    last_index,
    term_at,
)

__all__ = ["Raft"]


@frozen
class Raft:
    """The rules of Raft. Override a rule to model a variant or to inject a bug.

    Args:
        servers: The voting members of the cluster.
        batch: Maximum number of entries in one AppendEntries.

    Example:
        Save this as ``bugs.py`` and run ``seatrial check raft --mutant bugs:VoteTwice``::

            class VoteTwice(Raft):
                def vote_is_free(self, voted_for, candidate):
                    return True
    """

    servers: tuple[ServerId, ...]
    batch: int = 1
    view_: ServerView | None = field(default=None, kw_only=True, repr=False)  # see `SeesServer`
    synced_: int | None = field(default=None, kw_only=True, repr=False)  # see `AsyncWrites`
    applied_: int | None = field(default=None, kw_only=True, repr=False)  # see `AsyncApply`

    __why_meaningless__ = why_meaningless  # the monitor of a mutant asks this about each wrong answer
    __rule_groups__ = FIGURE_2  # the headings of ``seatrial list``

    def __init_subclass__(cls, **keywords: object) -> None:
        super().__init_subclass__(**keywords)
        refuse_former_names(cls)
        protocol: type = cls
        if hasattr(cls, "memory_after_step") and "memory_after_step" not in rules_of(protocol):
            raise WrongUsage(
                f"{cls.__name__}.memory_after_step would never be called; derive the class from "
                "seatrial.model.raft.variants.sees_server.SeesServer"
            )

    if not TYPE_CHECKING:  # a type checker would accept every name

        def __getattr__(self, name: str) -> object:
            """Explain a missing view. A property would take the name from a mutant's own helper."""
            if name == "server":
                raise NotInViewError(
                    f"{type(self).__name__} cannot see self.server; read it only in a rule, and derive the "
                    "class from seatrial.model.raft.variants.sees_server.SeesServer"
                )
            return object.__getattribute__(self, name)

    # Cluster membership

    @rule(cites="Raft paper §5, §6")
    def with_active_configuration(self, log: Log, commit_index: int) -> Self:
        """The cluster configuration is fixed, whatever the log contains."""
        return self

    @rule(cites="Raft paper §5.2, Figure 2 (candidates)")
    def vote_request_targets(self, candidate: ServerId) -> tuple[ServerId, ...]:
        """A candidate sends RequestVote to all other servers."""
        return tuple(peer for peer in self.servers if peer != candidate)

    @rule(cites="Raft paper §5.3, Figure 2 (leaders)")
    def replication_targets(self, leader: ServerId) -> tuple[ServerId, ...]:
        """A leader replicates its log to all other servers."""
        return tuple(peer for peer in self.servers if peer != leader)

    @rule(cites="Raft paper, Figure 2 (leaders: upon election); see also `ImmediateHeartbeat`")
    def initial_heartbeat_targets(self, leader: ServerId) -> tuple[ServerId, ...]:
        """A new leader sends its first AppendEntries in later steps, not upon election."""
        return ()

    # Terms

    @rule(cites="Raft paper §5.2")
    def may_campaign(self, server: ServerId, role: Role) -> bool:
        """Any member except the leader starts an election when its election timeout elapses."""
        return server in self.servers and role is not Role.LEADER

    @rule(cites="Raft paper §5.2, Figure 2 (followers)")
    def campaign_role(self) -> Role:
        """To begin an election, a follower converts to candidate."""
        return Role.CANDIDATE

    @rule(cites="Raft paper §5.2")
    def campaign_term(self, current_term: int) -> int:
        """To begin an election, a follower increments its current term."""
        return current_term + 1

    @rule(cites="Raft paper §5.2, Figure 2 (candidates)")
    def self_vote(self, candidate: ServerId) -> ServerId | None:
        """A candidate votes for itself."""
        return candidate

    @rule(cites="Raft paper §5.2, Figure 2 (candidates)")
    def initial_votes(self, candidate: ServerId, votes: frozenset[ServerId]) -> frozenset[ServerId]:
        """A candidate starts with only its own vote, and discards votes from earlier elections."""
        return self.record_vote(frozenset(), candidate)

    @rule(cites="Raft paper §5.4.1, Figure 2 (RequestVote)")
    def last_entry_id(self, log: Log) -> tuple[int, int]:
        """RequestVote carries the index and term of the candidate's last log entry."""
        return last_index(log), term_at(log, last_index(log)) or 0

    @rule(cites="Raft paper §5.1")
    def ignores(self, payload: Payload, role: Role, leader: ServerId | None, current_term: int) -> bool:
        """A server processes every message, even if it has a current leader."""
        return False

    @rule(cites="Raft paper §5.1")
    def message_term(self, payload: Payload) -> int:
        """A server compares the term of every message with its own."""
        return payload.term

    @rule(cites="Raft paper §5.1, Figure 2 (all servers)")
    def is_newer_term(self, term: int, current_term: int) -> bool:
        """A server that learns of a larger term adopts it."""
        return term > current_term

    @rule(cites="Raft paper, Figure 2 (state: votedFor)")
    def vote_after_term_update(self, voted_for: ServerId | None) -> ServerId | None:
        """A server that adopts a newer term has not voted in it."""
        return None

    @rule(cites="Raft paper §5.1, Figure 2 (all servers)")
    def role_after_term_update(self, role: Role) -> Role:
        """A server that discovers a larger term becomes a follower."""
        return Role.FOLLOWER

    # Votes

    @rule(cites="Raft paper §5.1, Figure 2 (RequestVote 1)")
    def request_is_current(self, request: RequestVote, current_term: int) -> bool:
        """A RequestVote from an older term is rejected."""
        return request.term >= current_term

    @rule(cites="Raft paper §5.2, Figure 2 (RequestVote 2)")
    def vote_is_free(self, voted_for: ServerId | None, candidate: ServerId) -> bool:
        """Each server votes for at most one candidate in a term, first come, first served."""
        return voted_for is None or voted_for == candidate

    @rule(cites="Raft paper §5.4.1")
    def log_is_up_to_date(self, last_log_index: int, last_log_term: int, log: Log) -> bool:
        """A candidate's log must be at least as up to date as the voter's: later last term, then longer."""
        own_term = term_at(log, last_index(log))
        return (last_log_term, last_log_index) >= (own_term, last_index(log))

    @rule(cites="Raft paper §5.2, §6")
    def may_vote(self, server: ServerId) -> bool:
        """Any server may vote, even if its own configuration does not list it as a voter."""
        return True

    @rule(cites="Raft paper §5.2; etcd differs: see `Etcd`")
    def may_vote_given_leader(self, voted_for: ServerId | None, leader: ServerId | None) -> bool:
        """A server that has not voted may do so, even if it knows the leader of its term."""
        return True

    @rule(cites="Raft paper, Figure 2 (RequestVote)")
    def grants_vote(self, request: RequestVote, candidate: ServerId, durable: Durable) -> bool:
        """A vote requires a current term, no vote for another candidate and an up-to-date log."""
        return (
            self.request_is_current(request, durable.current_term)
            and self.vote_is_free(durable.voted_for, candidate)
            and self.log_is_up_to_date(request.last_log_index, request.last_log_term, durable.log)
        )

    @rule(cites="Raft paper §5.2, Figure 2 (state: votedFor)")
    def vote_after_grant(self, voted_for: ServerId | None, candidate: ServerId) -> ServerId | None:
        """A server that grants its vote records the candidate."""
        return candidate

    @rule(cites="Raft paper §5.1, §5.2")
    def counts_vote(self, response: RequestVoteResponse, role: Role, current_term: int) -> bool:
        """Only a candidate counts votes, and only those of its own term."""
        return role is Role.CANDIDATE and response.term == current_term

    @rule(cites="Raft paper §5.2")
    def record_vote(self, votes: frozenset[ServerId], voter: ServerId) -> frozenset[ServerId]:
        """Each server's vote counts once, even if its response is duplicated."""
        return votes | {voter}

    @rule(cites="Raft paper §5.2; etcd-io/raft (tracker: RecordVote)")
    def is_first_response(self, voter: ServerId, otherwise: frozenset[ServerId]) -> bool:
        """Only a server's first response in an election counts.

        `otherwise` holds the servers that have already given the opposite response.
        """
        return voter not in otherwise

    @rule(cites="Raft paper §5.2")
    def vote_quorum(self) -> int:
        """A candidate wins with votes from a majority of the full cluster."""
        return majority(len(self.servers))

    @rule(cites="Raft paper §5.2; LOST follows etcd, whereas the paper's candidate waits for its timeout")
    def vote_result(self, granted: frozenset[ServerId], refused: frozenset[ServerId]) -> VoteResult:
        """An election is won with a quorum of votes, and lost once a quorum is impossible."""
        if len(granted) >= self.vote_quorum():
            return VoteResult.WON
        if len(self.servers) - len(refused) < self.vote_quorum():
            return VoteResult.LOST
        return VoteResult.PENDING

    @rule(cites="Raft paper §5.2, §8")
    def entries_on_election(self, term: int) -> tuple[Entry, ...]:
        """A new leader appends no entry upon election."""
        return ()

    # The leader's side of replication

    @rule(cites="Raft paper §5.3, Figure 2 (leaders)")
    def initial_next_index(self, log: Log) -> int:
        """A new leader initializes nextIndex to its last log index plus one."""
        return last_index(log) + 1

    @rule(cites="Raft paper, Figure 2 (state: matchIndex, initialized to 0)")
    def initial_match_index(self, log: Log) -> int:
        """A new leader initializes matchIndex to 0."""
        return 0

    @rule(cites="Raft paper §5.3, §8")
    def accepts_requests(self, role: Role) -> bool:
        """Only a leader accepts client requests."""
        return role is Role.LEADER

    @rule(cites="Raft paper §5.3")
    def log_after_request(self, log: Log, entry: Entry) -> Log:
        """A leader appends a client's command to its log as a new entry, and changes nothing else."""
        return (*log, entry)

    @rule(cites="Raft paper §5.3, Figure 2 (leaders)")
    def entries_to_send(self, log: Log, next_index: int) -> tuple[Entry, ...]:
        """A leader sends at most one batch of entries, starting at nextIndex."""
        return log[next_index - 1 : next_index - 1 + self.batch]

    @rule(cites="Raft paper §5.3, Figure 2 (AppendEntries)")
    def prev_entry_id(self, log: Log, next_index: int) -> tuple[int, int]:
        """A leader sends the index and the term of the entry that precedes the new ones."""
        return next_index - 1, term_at(log, next_index - 1) or 0

    @rule(cites="Raft paper §5.3, Figure 2 (AppendEntries)")
    def commit_index_to_send(self, commit_index: int, match_index: int) -> int:
        """AppendEntries carries the leader's commit index, regardless of the follower's log."""
        return commit_index

    @rule(cites="Raft paper §5.1")
    def counts_append(self, response: AppendEntriesResponse, role: Role, current_term: int) -> bool:
        """Only a leader counts acknowledgements, and only those of its own term."""
        return role is Role.LEADER and response.term == current_term

    @rule(cites="Raft paper §5.3, Figure 2 (leaders)")
    def acknowledged_index(self, response: AppendEntriesResponse, sent_up_to: int) -> int | None:
        """Only a successful response acknowledges entries, up to the index it carries."""
        return response.match_index if response.success else None

    @rule(cites="Raft paper, Figure 2 (state: matchIndex, increases monotonically)")
    def match_index_after_ack(self, match_index: int, acknowledged: int) -> int:
        """A late acknowledgement never lowers the match index."""
        return max(match_index, acknowledged)

    @rule(cites="Raft paper, Figure 2 (leaders)")
    def next_index_after_ack(self, match_index: int) -> int:
        """After an acknowledgement, the leader continues after the last matching entry."""
        return match_index + 1

    @rule(cites="Raft paper §5.3; the lower limit, for delayed or duplicated responses, follows etcd")
    def next_index_after_rejection(self, next_index: int, match_index: int) -> int:
        """After a rejection, the leader decrements nextIndex, but keeps it above matchIndex."""
        return max(next_index - 1, match_index + 1)

    # Commitment

    @rule(cites="Raft paper §5.3")
    def commit_quorum(self) -> int:
        """An entry is committed once it is on a majority of the servers."""
        return majority(len(self.servers))

    @rule(cites="Raft paper §5.3")
    def replicas(self, index: int, leader: ServerId, progress: Collection[Progress]) -> frozenset[ServerId]:
        """An entry is on the leader, and on the followers whose match index reaches it."""
        return frozenset((leader, *(follower.peer for follower in progress if follower.match_index >= index)))

    @rule(cites="Raft paper §5.3")
    def is_replicated(self, holders: frozenset[ServerId]) -> bool:
        """Each server that has an entry counts once towards the quorum."""
        return len(holders) >= self.commit_quorum()

    @rule(cites="Raft paper §5.4.2, Figure 8")
    def is_committed_by_counting(self, entry: Entry, current_term: int) -> bool:
        """Only entries from the leader's current term are committed by counting replicas."""
        return entry.term == current_term

    @rule(cites="Raft paper §5.3, §5.4.2, Figure 2 (leaders)")
    def leader_commit_index(
        self, durable: Durable, commit_index: int, leader: ServerId, progress: Collection[Progress]
    ) -> int:
        """A leader commits up to the last entry of its term that a quorum has stored."""
        for index in range(last_index(durable.log), commit_index, -1):
            if self.is_committed_by_counting(
                durable.log[index - 1], durable.current_term
            ) and self.is_replicated(self.replicas(index, leader, progress)):
                return index
        return commit_index

    def must_step_down(self, leader: ServerId, log: Log, commit_index: int) -> bool:
        """Return whether a leader has committed its own removal. See `Membership.keeps_leading`."""
        return False

    # The follower's side of replication

    @rule(cites="Raft paper §5.1, Figure 2 (AppendEntries 1)")
    def accepts_leader(self, term: int, current_term: int) -> bool:
        """A follower rejects AppendEntries from an older term."""
        return term >= current_term

    @rule(cites="Raft paper §5.1, Figure 2 (AppendEntries 1); etcd differs: see `EtcdPreVote`")
    def rejects_stale_leader(self) -> bool:
        """The response to a stale leader is a rejection that carries the newer term."""
        return True

    @rule(cites="Raft paper §5.2, Figure 2 (candidates)")
    def role_after_leader_contact(self, role: Role) -> Role:
        """A candidate that discovers the leader of its term converts to follower."""
        return Role.FOLLOWER

    @rule(cites="Raft paper §5.2")
    def known_leader(self, leader: ServerId) -> ServerId | None:
        """Basic Raft does not record the current leader."""
        return None

    @rule(cites="Raft paper §5.2, Figure 2 (state: votedFor)")
    def vote_after_leader_contact(self, voted_for: ServerId | None) -> ServerId | None:
        """A server that recognises the leader of its term keeps its vote."""
        return voted_for

    @rule(cites="Raft paper §5.3; etcd differs: see `Etcd`")
    def skips_consistency_check(self, prev_log_index: int, commit_index: int) -> bool:
        """A follower never skips the consistency check, even for committed entries."""
        return False

    @rule(cites="Raft paper §5.3, Figure 2 (AppendEntries 2)")
    def match_term(self, log: Log, prev_log_index: int, prev_log_term: int) -> bool:
        """A follower rejects entries unless its log has prevLogTerm at prevLogIndex."""
        return term_at(log, prev_log_index) == prev_log_term

    @rule(cites="Raft paper §5.3, Figure 2 (AppendEntries 2)")
    def log_after_rejection(self, log: Log, prev_log_index: int) -> Log:
        """A follower whose log fails the consistency check leaves that log as it is."""
        return log

    @rule(cites="Raft paper §5.3, Figure 2 (AppendEntries 3 and 4)")
    def log_after_append(self, log: Log, prev_log_index: int, entries: tuple[Entry, ...]) -> Log:
        """A follower truncates its log at the first conflict, if any, and appends the new entries."""
        for offset, entry in enumerate(entries):
            index = prev_log_index + offset + 1
            if term_at(log, index) != entry.term:
                return log[: index - 1] + entries[offset:]
        return log

    @rule(cites="Raft paper, Figure 2 (AppendEntries 5)")
    def follower_commit_index(self, commit_index: int, leader_commit: int, last_new_index: int) -> int:
        """A follower's commit index follows the leader's, up to the last new entry, and never decreases."""
        return max(commit_index, min(leader_commit, last_new_index))

    @rule(cites="Raft paper §5.3")
    def index_to_acknowledge(self, prev_log_index: int, entries: tuple[Entry, ...], log: Log) -> int:
        """A follower acknowledges up to the last entry of the message, not the end of its log."""
        return prev_log_index + len(entries)

    # Crashes

    @rule(cites="Raft paper §5.1, Figure 2 (state: updated on stable storage before responding to RPCs)")
    def persisted_state(self, durable: Durable) -> Durable:
        """The current term, the vote and the log are persisted before the server responds."""
        return durable

    @rule(cites="Raft paper, Figure 2 (state: commitIndex, volatile); etcd persists it: see `Etcd`")
    def persisted_commit_index(self, commit_index: int) -> int:
        """The commit index is volatile and resets to 0 after a crash."""
        return 0

    @rule(cites="Raft paper §5.2, Figure 2 (state)")
    def after_restart(self) -> Volatile:
        """A server starts as a follower, with commit index 0."""
        return Volatile()


Rules = TypeVar("Rules", bound=Raft)
"""The rules of Raft or of one of its variants."""
