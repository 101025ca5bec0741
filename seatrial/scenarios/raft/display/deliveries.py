"""Summarize Raft's deliveries, such as "n3 votes for n2 in term 2", and the milestones of a run."""

from collections.abc import Sequence

from seatrial.core.process import Message
from seatrial.model.raft.messages import (
    AppendEntries,
    AppendEntriesResponse,
    PreVoteResponse,
    RequestPreVote,
    RequestVote,
    RequestVoteResponse,
)
from seatrial.model.raft.state import Role, Server
from seatrial.support.text import Text, say


def describe_delivery(  # noqa: PLR0911  # one return per message type
    message: Message, before: Server, after: Server, sent: Sequence[Message]
) -> Text | None:
    """Describe a message's effect on its receiver, or return None to use the action's own description."""
    if before.volatile is None or after.volatile is None:
        return None
    receiver, sender = after.id, str(message.source)
    response = next((reply.payload for reply in sent if reply.destination == message.source), None)
    match message.payload, response:
        case RequestVote(term), RequestVoteResponse(vote_granted=granted):
            return say(
                "{} votes for {} in term {}" if granted else "{} does not vote for {}", receiver, sender, term
            )
        case RequestPreVote(), PreVoteResponse(vote_granted=granted):
            return say("{} would vote for {}" if granted else "{} would not vote for {}", receiver, sender)
        case RequestVoteResponse(vote_granted=granted), _:
            return _describe_vote(before, after, sender, granted=granted)
        case AppendEntries(term), AppendEntriesResponse(success=False):
            is_stale = term < after.durable.current_term
            if is_stale:
                return say("{} rejects {}, whose term is stale", receiver, sender)
            return say("{} lacks earlier entries and rejects {}", receiver, sender)
        case AppendEntries(), _:
            return _describe_append(before, after, sender)
        case AppendEntriesResponse(success=success), _:
            return _describe_ack(before, after, sender, success=success)
    return None


def _describe_vote(before: Server, after: Server, voter: str, *, granted: bool) -> Text:
    """Describe the effect of a RequestVote response."""
    if after.leads() and not before.leads():
        return say("{} wins the election of term {}", after.id, after.durable.current_term)
    if _role(before) is Role.CANDIDATE and _role(after) is Role.FOLLOWER:
        return say("{} learns of term {}, and is no longer a candidate", after.id, after.durable.current_term)
    if after == before:
        return say("{} ignores the response from {}", after.id, voter)
    return say("{} has the vote of {}" if granted else "{} does not get the vote of {}", after.id, voter)


def describe_log_change(before: Server, after: Server) -> Text | None:
    """Describe the entries that a step adds to a log or removes from it, if any."""
    old, new = before.durable.log, after.durable.log
    shorter = min(len(old), len(new))
    common = next((index for index in range(shorter) if old[index] != new[index]), shorter)
    removed, added = [entry.value for entry in old[common:]], [entry.value for entry in new[common:]]
    if removed and added:
        return say("{} replaces {} with {}", after.id, removed, added)
    if removed or added:
        return say("{} stores {}" if added else "{} removes {}", after.id, added or removed)
    return None


def _describe_append(before: Server, after: Server, leader: str) -> Text:
    """Describe the effect of an accepted AppendEntries."""
    if change := describe_log_change(before, after):
        return change
    committed = newly_committed(before, after)
    if committed:
        return say("{} learns that {} is committed", after.id, committed)
    return say("{} hears from its leader {}", after.id, leader)


def _describe_ack(before: Server, after: Server, follower: str, *, success: bool) -> Text | None:
    """Describe the effect of an AppendEntries response."""
    committed = newly_committed(before, after)
    if committed and not after.leads():
        return say("{} commits {} and steps down", after.id, committed)
    if committed:
        return say("{} commits {}", after.id, committed)
    if before.leads() and not after.leads():
        return say("{} learns of term {} and steps down", after.id, after.durable.current_term)
    if not after.leads():
        return None
    template = "{} learns what {} has stored" if success else "{} learns that {} lacks earlier entries"
    return say(template, after.id, follower)


def _role(server: Server) -> Role | None:
    return None if server.volatile is None else server.volatile.role


def newly_committed(before: Server, after: Server) -> list[object]:
    """Return the values that the server's commit index passed in this step."""
    if before.volatile is None or after.volatile is None:
        return []
    entries = after.durable.log[before.volatile.commit_index : after.volatile.commit_index]
    return [entry.value for entry in entries]


def describe_milestone(before: Server, after: Server) -> Text | None:
    """Describe a server's step if it wins an election, commits entries as the leader or changes its log.

    Returns None for any other step, including a crash or a restart.
    """
    if before.volatile is None or after.volatile is None:
        return None
    if after.leads() and not before.leads():
        return say("{} wins the election of term {}", after.id, after.durable.current_term)
    committed = newly_committed(before, after)
    if committed and before.leads() and not after.leads() and before.durable == after.durable:
        return say("{} commits {} and steps down", after.id, committed)
    if committed and after.leads():
        return say("{} commits {}", after.id, committed)
    return describe_log_change(before, after)
