"""Record in a server's history where a feature has not served its purpose. No step depends on that record."""

from seatrial.core.process import replace
from seatrial.model.raft.messages import RequestPreVote
from seatrial.model.raft.rules import Raft
from seatrial.model.raft.state import Lapse, Server, ServerId, term_at
from seatrial.model.raft.variants.pre_vote import PreVote, PreVoteOnly


def with_lapse(server: Server, lapse: Lapse) -> Server:
    """Return the server with a lapse in its history."""
    return replace(server, history=replace(server.history, lapses_=server.history.lapses_ | {lapse}))


def record_skipped_pre_vote(rules: Raft, server: Server) -> Server:
    """Record an election for which no other server has granted a pre-vote, although one should have."""
    is_expected = isinstance(rules, PreVote) and set(rules.servers) - {server.id}
    return with_lapse(server, Lapse.SKIPPED_PRE_VOTE) if is_expected else server


def record_wrong_grant(rules: PreVote, voter: Server, sender: ServerId, request: RequestPreVote) -> Server:
    """Record a pre-vote for a server that should not campaign. This calls no rule."""
    # A voter may disregard the entries that it has not synced, since it has not acknowledged them.
    log = voter.durable.log[: voter.synced_index()]
    if (request.last_log_term, request.last_log_index) < (term_at(log, len(log)) or 0, len(log)):
        voter = with_lapse(voter, Lapse.GRANTED_TO_OLD_LOG)
    # A leader that campaigns has stepped down, so a lease need not protect it from itself.
    has_lease = voter.running().leader not in {None, sender} and not isinstance(rules, PreVoteOnly)
    if has_lease and request.term > voter.durable.current_term:
        voter = with_lapse(voter, Lapse.GRANTED_IN_LEASE)
    return voter
