"""Properties of Raft's PreVote and CheckQuorum extensions."""

from seatrial.core.property import PropertyResult, Shape, always, each_step, replaceable, sometimes
from seatrial.model.raft.state import Lapse, Role, Server, format_servers
from seatrial.properties.raft import projections
from seatrial.support.text import say


@replaceable
@always(Shape.ONE, Server, cites="Ongaro's dissertation §9.6; daos-stack/raft#70")
def leader_grants_no_pre_vote(server: Server) -> PropertyResult:
    """A leader grants no pre-vote."""
    if not server.history.pre_votes_as_leader:
        return None
    return say("{} led term {} and granted a pre-vote", server.id, server.history.pre_votes_as_leader[0])


@replaceable
@each_step(Server, cites="Ongaro's dissertation §9.6")
def pre_candidate_keeps_its_term(before: Server, after: Server) -> PropertyResult:
    """A server that requests pre-votes keeps its term, and does not vote for itself."""
    if after.volatile is None or after.volatile.role is not Role.PRE_CANDIDATE:
        return None
    old, new = before.durable, after.durable
    if new.current_term != old.current_term:
        return say(
            "{} went from term {} to {} as a pre-candidate", after.id, old.current_term, new.current_term
        )
    if new.voted_for == after.id != old.voted_for:
        return say("{} voted for itself as a pre-candidate", after.id)
    return None


@replaceable
@always(Shape.ALL, Server, cites="Raft paper §5.2, Ongaro's dissertation §9.6", projection=projections.vote)
def term_begins_with_a_candidate(servers: tuple[Server, ...]) -> PropertyResult:
    """A term begins with a candidate that votes for itself, never with a pre-vote."""
    latest = max(server.durable.current_term for server in servers)
    in_latest_term = [server for server in servers if server.durable.current_term == latest]
    if latest == 0 or any(server.durable.voted_for == server.id for server in in_latest_term):
        return None
    return say("{} is in term {}, in which no server holds its own vote", in_latest_term[0].id, latest)


@sometimes(Shape.STEP, Server, cites="Ongaro's dissertation §9.6; etcd#8499")
def leader_deposed(before: Server, after: Server) -> PropertyResult:
    """A running leader discovers a newer term and steps down."""
    if not before.leads() or after.volatile is None or after.leads():
        return None
    old, new = before.durable.current_term, after.durable.current_term
    return say("{} led term {}, and follows in term {}", after.id, old, new) if new > old else None


@replaceable
@always(Shape.ONE, Server, cites="Ongaro's dissertation §6.2; hashicorp/raft#308")
def quorum_check_needs_majority(server: Server) -> PropertyResult:
    """A leader passes its quorum check only if a majority of the voters is active."""
    if not server.history.false_quorum_:
        return None
    active = format_servers(server.history.false_quorum_)
    return say("{} passed its quorum check with {}, which is not a quorum", server.id, active)


@replaceable
@always(Shape.ONE, Server, cites="Ongaro's dissertation §9.6")
def election_needs_pre_vote(server: Server) -> PropertyResult:
    """A server that times out starts an election only after another voter has granted it a pre-vote."""
    if Lapse.SKIPPED_PRE_VOTE not in server.history.lapses_:
        return None
    return say("{} raised its term without a pre-vote from any other server", server.id)


@replaceable
@always(Shape.ONE, Server, cites="Ongaro's dissertation §9.6; ClickHouse/NuRaft#134")
def pre_vote_needs_current_log(server: Server) -> PropertyResult:
    """A server grants no pre-vote to one whose log is too old to get its vote."""
    if Lapse.GRANTED_TO_OLD_LOG not in server.history.lapses_:
        return None
    return say("{} granted a pre-vote to a server whose log is less up to date than its own", server.id)


@replaceable
@each_step(Server, cites="Ongaro's dissertation §4.2.3, §9.6; sofastack/sofa-jraft#15")
def follower_protects_its_leader(before: Server, after: Server) -> PropertyResult:
    """For the minimum election timeout after hearing from its leader, a follower grants no pre-vote."""
    if Lapse.GRANTED_IN_LEASE in after.history.lapses_:
        return say("{} granted a pre-vote, although it had just heard from its leader", after.id)
    if before.volatile is None or after.volatile is None or before.leads():
        return None
    has_received = after.volatile.role is Role.FOLLOWER and len(after.durable.log) > len(before.durable.log)
    if has_received and after.volatile.leader is None:
        return say("{} took entries from a leader, but began no lease in which to refuse pre-votes", after.id)
    return None


PRE_VOTE_SAFETY = (
    leader_grants_no_pre_vote,
    pre_candidate_keeps_its_term,
    term_begins_with_a_candidate,
    quorum_check_needs_majority,
    election_needs_pre_vote,
    pre_vote_needs_current_log,
    follower_protects_its_leader,
)
"""The safety properties of PreVote with CheckQuorum."""
