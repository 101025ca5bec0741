"""Check the assumptions of the soundness argument on the states and messages that a search meets.

The correct protocol satisfies them, but a mutant may not. The labels A1 to A10 refer to the table in
seatrial/scenarios/raft/term_search/README.md.
"""

from collections.abc import Iterator
from functools import cache
from itertools import product
from types import NoneType
from typing import cast

from seatrial.core.network import Messages
from seatrial.core.process import Message, Receive
from seatrial.core.system import System
from seatrial.model.raft import handlers
from seatrial.model.raft.elections import adopt_newer_term
from seatrial.model.raft.events import ElectionTimeout
from seatrial.model.raft.messages import (
    AppendEntries,
    AppendEntriesResponse,
    Payload,
    PreVoteResponse,
    RequestPreVote,
    RequestVoteResponse,
)
from seatrial.model.raft.rules import Raft
from seatrial.model.raft.state import Role, Server
from seatrial.model.raft.variants.pre_vote import PreVote
from seatrial.support.text import say

MAX_LOCAL_STATES = 20_000
"""The limit on the local states in one node. A correct candidate among seven servers has about a thousand."""

MAX_ROUNDS = 200
"""The limit on a chain of silent steps. A correct server needs about one for each peer and each entry."""

SPONTANEOUS_KINDS = frozenset({"send", "heartbeat", "time-out", "lease", "quorum", "crash", "restart"})
KNOWN_KINDS = SPONTANEOUS_KINDS | {"request", "deliver", "duplicate", "lose", "cut", "heal"}

TERM_ORDER = say("terms do not advance only by elections and newer messages")
MISREAD = say("a server ignores a current message, or misreads its term")
PRE_VOTE = say("a pre-vote does more than let a candidate begin the next term")
UNBOUNDED = say("a server's state grows without a bound")


@cache
def refusals(term: int) -> tuple[Payload, ...]:
    """Return the negative responses to RequestVote and AppendEntries in this term.

    The search treats them as always in flight, so that sending one does not make a new state.
    """
    return RequestVoteResponse(term, vote_granted=False), AppendEntriesResponse(term, success=False)


def pre_vote_responses(term: int) -> Iterator[PreVoteResponse]:
    """Yield the pre-vote responses that a server in `term` can receive without adopting a newer term (A10).

    The search treats them as always in flight.
    """
    for earlier in range(term + 1):
        yield PreVoteResponse(earlier, vote_granted=False)
    for asked in range(term + 2):
        yield PreVoteResponse(asked, vote_granted=True)


def is_plain_group(system: System) -> bool:
    """Return whether a system starts with blank servers and no messages, and has only known actions (A1)."""
    servers = [local for local in system.initial_locals if isinstance(local, Server)]
    are_fresh = all(server in {Server(server.id), Server(server.id, volatile=None)} for server in servers)
    are_known = all(kind.name in KNOWN_KINDS for kind in system.kinds)
    return are_fresh and are_known and not system.initial_messages


def adopts_newer_terms(rules: Raft, terms: int) -> bool:
    """Return whether the rules take exactly the higher terms for newer, for all terms up to `terms` (A3)."""
    pairs = product(range(terms + 1), repeat=2)
    return all(rules.is_newer_term(term, current) == (term > current) for term, current in pairs)


def may_adopt_before(rules: Raft, payload: Payload) -> bool:
    """Return whether receiving a message can be split into adopting its term and then handling it (A4).

    The rules must read the message's own term, and must not ignore the message in that term. A granted
    pre-vote is the exception: its term must not be adopted at all (A10).
    """
    if isinstance(payload, PreVoteResponse) and payload.vote_granted:  # A10
        return rules.message_term(payload) == 0
    for role, leader, term in product(Role, (None, *rules.servers), range(payload.term)):
        rules.ignores(payload, role, leader, term)  # it may do so in an older term, but must not raise
    is_ignored = any(rules.ignores(payload, role, None, payload.term) for role in Role)
    return rules.message_term(payload) == payload.term and not is_ignored


def may_skip_term(rules: Raft, server: Server) -> bool:
    """Return whether adopting the next two terms in turn equals adopting only the second of them (A4)."""
    term = server.durable.current_term
    in_turn = adopt_newer_term(rules, adopt_newer_term(rules, server, term + 1), term + 2)
    return in_turn == adopt_newer_term(rules, server, term + 2)


def broken_by_step(
    rules: Raft, before: Server, after: Server, cause: type, sends: Messages, *, entries: int
) -> Iterator[str]:
    """Yield a message for each assumption of the search that a server's step from `before` breaks.

    `cause` is the class of the event, or of its payload. It is NoneType for a step that adopts a term or
    advances the commit index. `entries` is the bound on the length of a log.
    """
    term = after.durable.current_term
    may_advance = cause in {NoneType, ElectionTimeout, PreVoteResponse}
    if term - before.durable.current_term not in ({0, 1} if may_advance else {0}):  # A3
        yield TERM_ORDER
    if after.volatile is None:
        return
    if (
        cause in handlers.RECEIVERS and after.volatile.role is Role.PRE_CANDIDATE is not before.running().role
    ):  # A10
        yield PRE_VOTE
    progress = after.volatile.progress
    # A leader that wins again records no election, but gets indexes that it was not given for this step.
    known = before.volatile.progress if before.volatile else ()
    is_elected = after.history.elected != before.history.elected or len(progress) > len(known)
    if after.leads() and (is_elected or not before.leads()):  # A6
        peers = sorted(set(rules.servers) - {after.id})
        was_leader = before.leads() and before.durable.current_term == term
        if was_leader:
            yield say("a leader wins its term again")
        elif sorted(record.peer for record in progress) != peers:
            yield say("a new leader does not begin with one pair of indexes for each peer")
    elif progress and not after.leads():
        yield say("a server that does not lead has indexes for its peers")
    appends = after.durable.log != before.durable.log
    if appends and any(isinstance(message.payload, AppendEntries) for message in sends):  # A6
        yield say("a leader appends and sends in one step")
    indexes = [index for record in progress for index in (record.next_index, record.match_index)]
    indexes.append(after.volatile.commit_index)
    if len(after.history.elected) > 2 or max(map(abs, indexes)) > entries + 3:  # A8
        yield UNBOUNDED


def has_effect(rules: Raft, server: Server, payload: Payload) -> bool:
    """Return whether a message may change a server, or cause a reply other than a refusal (A7).

    The message must not have a newer term than the server. A request for a vote or a pre-vote is tried on the
    handler. For other messages, the first rule that the handler asks gives the answer, and none of those
    rules reads the vote tallies.
    """
    volatile = server.running()
    term = server.durable.current_term
    if rules.ignores(payload, volatile.role, volatile.leader, term):
        return False
    if isinstance(payload, AppendEntries):
        return rules.accepts_leader(payload.term, term) or not rules.rejects_stale_leader()
    if isinstance(payload, AppendEntriesResponse):
        return rules.counts_append(payload, volatile.role, term)
    if isinstance(payload, RequestVoteResponse):
        return rules.counts_vote(payload, volatile.role, term)
    if isinstance(payload, PreVoteResponse):
        return cast("PreVote", rules).counts_pre_vote(payload, volatile.role, term)
    return _request_has_effect(rules, server, payload)


def _request_has_effect(rules: Raft, server: Server, payload: Payload) -> bool:
    term = server.durable.current_term
    for peer in (peer for peer in rules.servers if peer != server.id):
        outcome = handlers.react(rules, server, Receive(Message(peer, server.id, payload)))
        assert outcome is not None, "a running server handles every message"
        if outcome.local != server or not all(
            _is_in_flight(sent.payload, payload, term) for sent in outcome.sends
        ):
            return True
    return False


def _is_in_flight(response: object, request: Payload, term: int) -> bool:
    """Return whether the search already treats this response of a server in `term` as always in flight."""
    if isinstance(request, RequestPreVote) and isinstance(response, PreVoteResponse):  # A10
        return 0 <= response.term <= (request.term if response.vote_granted else term)
    return response in refusals(term)
