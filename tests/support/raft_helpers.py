"""Builders and helpers for unit tests of the Raft handlers.

A log is written as its terms, such as ``(1, 1, 4)``. The entry of term 1 at index 2 has the value ``v1.2``,
so entries with the same term and index are equal, as in a real run.
"""

from collections.abc import Iterable, Mapping

from seatrial.core.process import Event, Message, Outcome, Receive
from seatrial.core.system import Action, GlobalState, System
from seatrial.model.raft import handlers
from seatrial.model.raft.messages import AppendEntries, Payload
from seatrial.model.raft.rules import Raft
from seatrial.model.raft.state import (
    Committed,
    Durable,
    Entry,
    History,
    Log,
    Progress,
    Role,
    Server,
    ServerId,
    Value,
    Volatile,
)


def make_server_ids(size: int) -> tuple[ServerId, ...]:
    """Return the server ids of a cluster of this size."""
    return tuple(ServerId(f"n{number}") for number in range(1, size + 1))


N1, N2, N3 = THREE = make_server_ids(3)
RULES = Raft(THREE)


def entry(term: int, index: int) -> Entry:
    """Return the entry that the leader of a term appended at an index."""
    return Entry(term, Value(f"v{term}.{index}"))


def log_of(*terms: int) -> Log:
    """Return a log whose entries have these terms."""
    return tuple(entry(term, index) for index, term in enumerate(terms, start=1))


def follower(
    server: ServerId = N1,
    *,
    term: int = 1,
    voted_for: ServerId | None = None,
    log: Iterable[int] = (),
    commit: int = 0,
    history: History = History(),  # noqa: B008  # frozen
) -> Server:
    """Return a follower."""
    return Server(server, Durable(term, voted_for, log_of(*log)), Volatile(commit_index=commit), history)


def candidate(
    server: ServerId = N1,
    *,
    term: int = 1,
    log: Iterable[int] = (),
    commit: int = 0,
    granted: Iterable[ServerId] | None = None,
    refused: Iterable[ServerId] = (),
) -> Server:
    """Return a candidate. By default it has only its own vote."""
    votes = frozenset((server,) if granted is None else granted)
    return Server(
        server,
        Durable(term, server, log_of(*log)),
        Volatile(Role.CANDIDATE, commit, votes_granted=votes, votes_refused=frozenset(refused)),
    )


def leader(
    server: ServerId = N1,
    *,
    term: int = 1,
    log: Iterable[int] = (),
    commit: int = 0,
    progress: Mapping[ServerId, tuple[int, int]] | None = None,
    group: tuple[ServerId, ...] = THREE,
) -> Server:
    """Return a leader. `progress` maps peers to (next index, match index); the default is newly elected."""
    entries = log_of(*log)
    indexes = {peer: (len(entries) + 1, 0) for peer in group if peer != server} | dict(progress or {})
    return Server(
        server,
        Durable(term, server, entries),
        Volatile(
            Role.LEADER,
            commit,
            progress=frozenset(
                Progress(peer, next_index, match) for peer, (next_index, match) in indexes.items()
            ),
        ),
        History(elected=(term,)),
    )


def crashed(server: ServerId = N1, *, term: int = 1, log: Iterable[int] = ()) -> Server:
    """Return a server that has crashed."""
    return Server(server, Durable(term, None, log_of(*log)), None)


def append(
    *terms: int, term: int = 1, after_index: int = 0, after_term: int = 0, commit: int = 0
) -> AppendEntries:
    """Return an AppendEntries whose entries have these terms and follow the given index and term."""
    entries = tuple(
        entry(entry_term, after_index + offset) for offset, entry_term in enumerate(terms, start=1)
    )
    return AppendEntries(term, after_index, after_term, entries, commit)


def event_outcome(server: Server, event: Event, rules: Raft = RULES) -> Outcome | None:
    """Return the outcome of an event at a server, or None if the event is disabled."""
    return handlers.react(rules, server, event)


def after(server: Server, event: Event, rules: Raft = RULES) -> Server:
    """Return the server's state after an event, which must be enabled."""
    outcome = event_outcome(server, event, rules)
    assert outcome is not None, f"{server.id} does not accept {event}"
    assert isinstance(outcome.local, Server)
    return outcome.local


def sent(server: Server, event: Event, rules: Raft = RULES) -> tuple[Message, ...]:
    """Return the messages that a server sends on an event, which must be enabled."""
    outcome = event_outcome(server, event, rules)
    assert outcome is not None, f"{server.id} does not accept {event}"
    return outcome.sends


def receive(payload: Payload, source: ServerId = N2, destination: ServerId = N1) -> Receive:
    """Return a receive event, by default for a message from n2 to n1."""
    return Receive(Message(source, destination, payload))


def reply_to(server: Server, payload: Payload, source: ServerId = N2, rules: Raft = RULES) -> Payload:
    """Assert that a server replies to a message exactly once, and return the reply's payload."""
    (message,) = sent(server, receive(payload, source, server.id), rules)
    assert (server.id, source) == (message.source, message.destination)
    assert isinstance(message.payload, Payload)
    return message.payload


def after_receiving(server: Server, payload: Payload, source: ServerId = N2, rules: Raft = RULES) -> Server:
    """Return a server after it has received a message."""
    return after(server, receive(payload, source, server.id), rules)


def role_of(server: Server) -> Role:
    """Return the role of a running server."""
    assert server.volatile is not None
    return server.volatile.role


def commit_index_of(server: Server) -> int:
    """Return the commit index of a running server."""
    assert server.volatile is not None
    return server.volatile.commit_index


def progress_of(server: Server, peer: ServerId = N2) -> tuple[int, int]:
    """Return a leader's next index and match index for a peer."""
    progress = server.progress_of(peer)
    assert progress is not None
    return progress.next_index, progress.match_index


def committed(term: int, *entries: tuple[int, Entry]) -> History:
    """Return the history of a server that marked these (index, entry) pairs as committed in a term."""
    return History(committed=tuple(Committed(index, log_entry, term) for index, log_entry in entries))


def action_by_prefix(system: System, state: GlobalState, prefix: str) -> Action:
    """Return the first candidate action whose description starts with `prefix`."""
    descriptions = []
    for action in system.candidates(state):
        if str(action).startswith(prefix):
            return action
        descriptions.append(str(action))
    raise AssertionError(f"no action begins with {prefix!r}; there are: {descriptions}")


def play(system: System, *prefixes: str, state: GlobalState | None = None) -> GlobalState:
    """Take the actions whose descriptions have these prefixes. Each must be enabled and within the bounds."""
    state = state or system.initial()
    for prefix in prefixes:
        stepped = system.step(state, action_by_prefix(system, state, prefix))
        assert stepped is not None, f"not enabled: {prefix}"
        state, exceeded = stepped
        assert exceeded == (), f"beyond the bound on {exceeded}: {prefix}"
    return state


def server_in(state: GlobalState, server: ServerId) -> Server:
    """Return a server's local state within a global state."""
    (found,) = (local for local in state.locals if isinstance(local, Server) and local.id == server)
    return found
