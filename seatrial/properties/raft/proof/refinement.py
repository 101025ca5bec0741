"""The refinement mapping from the executable Raft model to the abstract system of the proof.

Each server state and in-flight message constrains the abstract state. A message's constraints hold from the
time it is sent. If every event handler corresponds to a sequence of abstract steps that establishes the
constraints of its new state and messages, then the proof covers every run of the model.
"""

from collections.abc import Iterator, Mapping, Sequence
from functools import reduce
from itertools import combinations
from operator import or_
from typing import Any

from seatrial.core.lemma import Abstraction, Constraints, implies
from seatrial.core.process import Event, Message, Outcome, Receive
from seatrial.core.system import System
from seatrial.model.raft.messages import (
    AppendEntries,
    AppendEntriesResponse,
    RequestVote,
    RequestVoteResponse,
)
from seatrial.model.raft.quorum import majority
from seatrial.model.raft.snapshots.state import InstallSnapshot, SnapshotServer
from seatrial.model.raft.state import Log, Role, Server, last_index
from seatrial.properties.raft.proof.formatting import format_state, is_realistic
from seatrial.properties.raft.proof.relations import is_current_term
from seatrial.support.text import say

Domains = Mapping[str, Sequence[Any]]
StepCall = tuple[str, Mapping[str, Any]]

NOTHING = "nothing"


def domains(system: System) -> Domains:
    """Return the servers, terms, indices and values that can occur within the system's bounds."""
    limits = {bound.name: bound.limit or 0 for bound in system.bounds}
    return {
        "server": [local.id for local in system.initial_locals if isinstance(local, Server)],
        "term": range(limits["terms"] + 2),
        "index": range(limits["entries"] + 2),
        "value": [NOTHING, "no-op", *(f"v{number}" for number in range(1, limits["requests"] + 2))],
    }


def domain_constraints(s: Any, domains: Domains) -> Constraints:
    """Return axioms that define the quorums and tie the proof's constants to model values."""
    servers = domains["server"]
    majorities = combinations(servers, majority(len(servers)))
    return {
        "the first term is 0": s.zero == s.of("t", 0),
        "the first index is 0": s.start == s.of("i", 0),
        "the first entry has no value": s.nothing == s.of("x", NOTHING),
        **{f"{'+'.join(subset)} is a quorum": _is_quorum(s, subset) for subset in majorities},
    }


def _is_quorum(s: Any, servers: Sequence[str]) -> Any:
    """Return the formula that every member of the quorum constant for `servers` is one of those servers.

    The constant's name joins the servers' names, as in ``s1+s2``. `s` provides the symbols of the proof.
    """
    quorum = s.of("q", "+".join(servers))
    return s.forall(
        lambda n: implies(s.member(n, quorum), reduce(or_, (n == s.of("n", server) for server in servers)))
    )


def entry(log: Log, index: int) -> tuple[int, object]:
    """Return the term and value at a log index. Index 0 holds the sentinel entry."""
    return (log[index - 1].term, log[index - 1].value) if index else (0, NOTHING)


def constraints(s: Any, subject: Any) -> Constraints:
    """Return the constraints that a server or an in-flight message puts on the abstract state."""
    if isinstance(subject, Server):
        return _server_constraints(s, subject)
    return _message_constraints(s, subject) if isinstance(subject, Message) else {}


def _server_constraints(s: Any, server: Server) -> Constraints:
    durable, volatile = server.durable, server.volatile
    n, t, end = s.of("n", server.id), s.of("t", durable.current_term), s.of("i", last_index(durable.log))
    formulas = {
        "its current term": is_current_term(s, n, t),
        "its vote": s.forall(lambda o: ~s.voted(n, t, o))
        if durable.voted_for is None
        else s.voted(n, t, s.of("n", durable.voted_for)),
        "the length of its log": s.has(n, end) & s.forall(lambda i: implies(s.has(n, i), i <= end)),
    }
    for index in range(1, last_index(durable.log) + 1):
        formulas[say("its entry at {}", index)] = s.log(n, s.of("i", index), *_entry(s, durable.log, index))
    if volatile is not None:
        formulas |= _role_constraints(s, server)
        if volatile.commit_index:
            formulas["its commit index"] = _has_applied(s, n, s.of("i", volatile.commit_index))
    if isinstance(server, SnapshotServer) and server.snapshot.index:
        formulas |= _snapshot_constraints(s, server)
    for term in server.history.elected:
        formulas[say("its election in term {}", term)] = _has_led(s, n, s.of("t", term))
    for commit in server.history.committed:
        i, u, x = s.of("i", commit.index), s.of("t", commit.entry.term), s.of("x", commit.entry.value)
        formulas[say("that it committed {}", commit.entry)] = _has_applied(s, n, i) & s.log(n, i, u, x)
    return formulas


def _snapshot_constraints(s: Any, server: SnapshotServer) -> Constraints:
    """Return the constraints that a snapshot describes an applied prefix. The abstract log keeps it."""
    n = s.of("n", server.id)
    i = s.of("i", server.snapshot.index)
    u = s.of("t", server.snapshot.term)
    return {
        say("that its snapshot is committed"): _has_applied(s, n, i),
        say("the last term of its snapshot"): s.exists(lambda x: s.log(n, i, u, x)),
    }


def _as_append(payload: Any) -> Any:
    """Map InstallSnapshot to an AppendEntries of a committed prefix, and any other payload to itself."""
    if not isinstance(payload, InstallSnapshot):
        return payload
    return AppendEntries(
        payload.term,
        prev_log_index=0,
        prev_log_term=0,
        entries=payload.data,
        leader_commit=payload.snapshot.index,
    )


def _entry(s: Any, log: Log, index: int) -> tuple[Any, Any]:
    term, value = entry(log, index)
    return s.of("t", term), s.of("x", value)


def _role_constraints(s: Any, server: Server) -> Constraints:
    """Return the constraints from a candidate's votes or a leader's match indices."""
    durable, volatile = server.durable, server.running()
    n, t = s.of("n", server.id), s.of("t", durable.current_term)
    if volatile.role is Role.CANDIDATE:
        end = last_index(durable.log)
        return {
            "its vote request": s.asked(n, t, s.of("i", end), _entry(s, durable.log, end)[0]),
            "that it has not led": ~_has_led(s, n, t),
            **{
                say("the vote of {}", voter): s.voted(s.of("n", voter), t, n)
                for voter in volatile.votes_granted
            },
        }
    if volatile.role is Role.LEADER:
        return {
            "that it leads": _has_led(s, n, t),
            "its own match index": s.acked(n, t, s.of("i", last_index(durable.log))),
            **{
                say("that {} has its log up to {}", progress.peer, progress.match_index): s.acked(
                    s.of("n", progress.peer), t, s.of("i", progress.match_index)
                )
                for progress in volatile.progress
                if progress.match_index
            },
        }
    return {}


def _has_led(s: Any, n: Any, t: Any) -> Any:
    return s.exists(lambda q: s.led(n, t, q))


def _has_applied(s: Any, n: Any, i: Any) -> Any:
    return s.exists(lambda u, c: s.applied(n, u, c, i))


def _message_constraints(s: Any, message: Message) -> Constraints:
    payload = _as_append(message.payload)
    n = s.of("n", message.source)
    destination = s.of("n", message.destination)
    match payload:
        case RequestVote(term, index, last_term):
            return {
                "the candidate's last log index and term": s.asked(
                    n, s.of("t", term), s.of("i", index), s.of("t", last_term)
                )
            }
        case RequestVoteResponse(term, True):
            return {"the vote": s.voted(n, s.of("t", term), destination)}
        case AppendEntriesResponse(term, True, index) if index:
            return {"the match index": s.acked(n, s.of("t", term), s.of("i", index))}
        case AppendEntries(term):
            return _append_constraints(s, s.of("t", term), payload)
    return {}


def _append_constraints(s: Any, t: Any, payload: AppendEntries) -> Constraints:
    previous, committed = payload.prev_log_index, s.of("i", payload.leader_commit)
    formulas = {
        "the previous entry": s.exists(
            lambda y: s.book(t, s.of("i", previous), s.of("t", payload.prev_log_term), y)
        )
    }
    if payload.leader_commit:
        formulas["the commit index"] = s.exists(lambda u, c: s.counted(u, c) & (u <= t) & (committed <= c))
    for index, sent in enumerate(payload.entries, start=previous + 1):
        formulas[say("the entry at {}", index)] = s.book(
            t, s.of("i", index), s.of("t", sent.term), s.of("x", sent.value)
        )
    return formulas


def steps(before: Server, event: Event, outcome: Outcome) -> Iterator[StepCall]:
    """Yield the abstract steps that correspond to a server's handling of one event."""
    after: Server = outcome.local
    log, end = before.durable.log, last_index(before.durable.log)
    n, t = before.id, after.durable.current_term
    payload = _as_append(event.message.payload) if isinstance(event, Receive) else None
    u, x = entry(log, end)
    if t > before.durable.current_term:
        if after.durable.voted_for == n:
            yield "stand", {"n": n, "t": t, "i": end, "u": u, "x": x}
            yield "vote", {"m": n, "n": n, "t": t, "i": end, "u": u, "j": end, "w": u, "x": x}
        else:
            yield "adopt", {"n": n, "t": t}
    if isinstance(payload, RequestVote) and any(_grants(message.payload) for message in outcome.sends):
        candidate = {"n": event.message.source, "i": payload.last_log_index, "u": payload.last_log_term}
        yield "vote", {"m": n, "t": t, **candidate, "j": end, "w": u, "x": x}
    if isinstance(payload, AppendEntries):
        for message in outcome.sends:
            match message.payload:
                case AppendEntriesResponse(_, True, index):
                    yield from _append_steps(n, log, after.durable.log, payload)
                    yield "confirm", {"m": n, "t": payload.term, "i": index}
    if after.leads() and not before.leads():
        yield "lead", {"n": n, "t": t, "i": end, "u": u, "x": x}
    if after.leads():
        for index in range(end + 1, last_index(after.durable.log) + 1):
            yield "request", {"n": n, "t": t, "i": index, "x": entry(after.durable.log, index)[1]}
    yield from _commit_steps(before, after)


def _grants(payload: Any) -> bool:
    return isinstance(payload, RequestVoteResponse) and payload.vote_granted


def _append_steps(m: str, old: Log, new: Log, payload: AppendEntries) -> Iterator[StepCall]:
    """Yield an `append` step if AppendEntries changed the follower's log."""
    end = payload.prev_log_index + len(payload.entries)
    if new != old:
        conflicts = (index for index in range(1, end + 1) if old[index - 1 : index] != new[index - 1 : index])
        k = next(conflicts, max(end, 1))
        yield "append", {"m": m, "t": payload.term, "j": k - 1, "k": k, "i": end}


def _commit_steps(before: Server, after: Server) -> Iterator[StepCall]:
    """Yield the steps of a server whose commit index grows."""
    if before.volatile is None or after.volatile is None:
        return
    n, t, index = before.id, after.durable.current_term, after.volatile.commit_index
    if index > before.volatile.commit_index:
        has_committed_its_removal = before.leads() and before.durable.current_term == t
        if after.leads() or has_committed_its_removal:
            yield "commit", {"n": n, "t": t, "i": index}
        yield "apply", {"n": n, "t": t, "i": index}


ABSTRACTION = Abstraction(domains, domain_constraints, constraints, steps, format_state, is_realistic)
