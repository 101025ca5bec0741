"""Explain violations of Election Safety and Leader Completeness by the elections that caused them.

A server discards its votes on becoming leader, so they are reconstructed from the counterexample.
"""

from collections.abc import Iterable, Iterator, Sequence
from itertools import combinations, pairwise
from typing import Any

from attrs import frozen

from seatrial.core.faults import Environment
from seatrial.core.process import Message
from seatrial.model.raft.messages import RequestVoteResponse
from seatrial.model.raft.quorum import majority
from seatrial.model.raft.state import Committed, Server, ServerId
from seatrial.properties.raft.safety import election_safety, leader_completeness
from seatrial.support.text import say

Run = Sequence[tuple[Any, ...]]
"""The local states of all processes, initially and after each step."""


@frozen
class Election:
    """A successful election. `voters` includes the leader itself, and `step` is its index in the run."""

    term: int
    leader: ServerId
    voters: tuple[ServerId, ...]
    step: int

    def __str__(self) -> str:
        return say("{} was elected in term {} with the votes of {}", self.leader, self.term, self.voters)


def explain_violation(property_name: str, run: Run, actions: Sequence[Any]) -> str | None:
    """Explain the violation at the end of `run`, or return None if no explanation is available."""
    return explain_elections(property_name, list(elections_in(run, actions)), run)


def explain_elections(property_name: str, elections: Sequence[Election], run: Run) -> str | None:
    """Explain a violation of Election Safety or Leader Completeness by the given `elections` of a run.

    Returns None for any other property, or if the elections do not explain the violation.
    """
    if property_name == election_safety.name:
        return _explain_two_leaders(elections, run)
    if property_name == leader_completeness.name:
        return _explain_missing_entry(elections, run)
    return None


def majorities_lost(run: Run) -> dict[int, str]:
    """Find the entries that reach a majority of the logs and are also overwritten somewhere in the run.

    Returns a sentence for each, by the number of the step in which it first reaches a majority.
    """
    logs = [[local.durable.log for local in states if isinstance(local, Server)] for states in run]
    overwritten = {
        (index, old)
        for before, after in pairwise(logs)
        for old_log, new_log in zip(before, after, strict=True)
        if old_log is not new_log
        for index, (old, new) in enumerate(zip(old_log, new_log, strict=False))
        if old != new
    }
    steps = dict[int, str]()
    for index, entry in sorted(overwritten, key=lambda pair: (pair[0], pair[1].term)):
        counts = [sum(log[index : index + 1] == (entry,) for log in state) for state in logs]
        size = len(logs[0])
        number = next((number for number, count in enumerate(counts) if count >= majority(size)), 0)
        if number:
            steps[number] = say("{} is on a majority: {} of {} servers", entry.value, counts[number], size)
    return steps


def leaders_cut_off(run: Run) -> dict[int, str]:
    """Find the elections of leaders that lose a link while they lead. Return a sentence by step number.

    A summary keeps these elections, because a reader needs them to understand the partition.
    """
    elected, steps = dict[str, tuple[int, str]](), dict[int, str]()
    for number, (before, after) in enumerate(pairwise(run), start=1):
        pairs = list(zip(before, after, strict=True))
        leaders = {new.id for _, new in pairs if isinstance(new, Server) and new.leads()}
        for old, new in pairs:
            if isinstance(new, Server) and new.leads() and not old.leads():
                text = say("{} wins the election of term {}", new.id, new.durable.current_term)
                elected[new.id] = number, text
            elif isinstance(new, Environment) and isinstance(old, Environment):
                ends = {end for link in new.cut_links - old.cut_links for end in link}
                steps.update(elected[name] for name in elected if name in ends and name in leaders)
    return steps


def elections_in(run: Run, actions: Sequence[Any]) -> Iterator[Election]:
    """Yield the successful elections in a run, in order."""
    for number, (before, after, action) in enumerate(zip(run, run[1:], actions, strict=False), start=1):
        for old, new in zip(before, after, strict=True):
            if isinstance(new, Server) and len(new.history.elected) > len(old.history.elected):
                voters = tuple(sorted(_voters(old, action.message)))
                yield Election(new.history.elected[-1], new.id, voters, number)


def _voters(candidate: Server, message: Message | None) -> set[ServerId]:
    """Return a candidate's voters, including the one whose vote arrives in this step."""
    voters = set() if candidate.volatile is None else set(candidate.volatile.votes_granted)
    response = None if message is None else message.payload
    if isinstance(response, RequestVoteResponse) and response.vote_granted:
        assert message is not None
        voters.add(ServerId(message.source))
    return voters or {candidate.id}  # elected immediately on timeout, by its own vote


def _explain_two_leaders(elections: Sequence[Election], run: Run) -> str | None:
    """Describe the first two elections in the same term and the voters they share."""
    for first, second in combinations(elections, 2):
        if first.term == second.term:
            return say("{}; {}: {}", first, second, _explain_overlap(first, second, run))
    return None


def _explain_overlap(first: Election, second: Election, run: Run) -> str:
    shared = [voter for voter in first.voters if voter in second.voters]
    if first.leader == second.leader:
        return "it had forgotten the first election"
    if not shared:
        return "no server voted for both"
    double_voters = [
        voter for voter in shared if {first.leader, second.leader} <= _votes_cast(voter, first.term, run)
    ]
    if double_voters:
        return say("{} voted twice", double_voters)
    return say("the vote of {} was counted for both, but cast for only one of them in that term", shared)


def _votes_cast(voter: ServerId, term: int, run: Run) -> set[ServerId | None]:
    """Return every value of a server's votedFor during `term`."""
    return {
        local.durable.voted_for
        for local_states in run
        for local in local_states
        if isinstance(local, Server) and local.id == voter and local.durable.current_term == term
    }


def _explain_missing_entry(elections: Sequence[Election], run: Run) -> str | None:
    """Describe the election of a leader that lacks a committed entry, and which voters had that entry."""
    for leader, committed in _missing_entries(run[-1]):
        election = next((past for past in reversed(elections) if past.leader == leader.id), None)
        if election is None:
            return None
        servers = [local for local in run[election.step] if isinstance(local, Server)]
        holders = [server.id for server in servers if _has_entry(server, committed)]
        voters_with_entry = [voter for voter in election.voters if voter in holders]
        entry = say("{} at index {}", committed.entry, committed.index)
        if voters_with_entry:
            return say("{}; of these, {} had {}", election, voters_with_entry, entry)
        where = "{}" if holders else "nobody"
        return say(f"{{}}, none of whom had {{}}: it was in the log of {where}", election, entry, holders)
    return None


def _missing_entries(local_states: Iterable[Any]) -> Iterator[tuple[Server, Committed]]:
    """Yield (leader, entry) for each entry committed in an earlier term that a leader lacks."""
    servers = [local for local in local_states if isinstance(local, Server)]
    for server in servers:
        for leader in servers:
            for committed in server.history.committed:
                is_required = leader.leads() and committed.term < leader.durable.current_term
                if is_required and not _has_entry(leader, committed):
                    yield leader, committed


def _has_entry(server: Server, committed: Committed) -> bool:
    log = server.durable.log
    return committed.index <= len(log) and log[committed.index - 1] == committed.entry
