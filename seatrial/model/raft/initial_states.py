"""Setup prefixes: scripted steps that put a Raft cluster into a chosen state before a search starts.

Each ``with_`` function returns the system with a new initial state and an empty network. The scripted steps
count against budgets, but bounds do not prune them.
"""

from collections.abc import Hashable, Iterable, Sequence

from seatrial.core.process import Event, replace
from seatrial.core.system import GlobalState, System
from seatrial.model.raft.events import (
    ChangeRequest,
    ClientRequest,
    Crash,
    ElectionTimeout,
    Restart,
    SendAppendEntries,
)
from seatrial.model.raft.state import Configuration, Server, ServerId, Value, Volatile

ScriptedTerm = tuple[ServerId, Sequence[tuple[ServerId, ...]]]
"""A term's leader and, for each entry it appends, the peers that receive the entry."""


def with_leader(system: System, leader: ServerId) -> System:
    """Elect `leader` and deliver its first AppendEntries to every peer."""
    state = deliver_all(system, apply_event(system, system.initial(), leader, ElectionTimeout()))
    return start_from(system, _send_round(system, state, leader, _peers(system, leader)))


def with_entry(system: System, leader: ServerId) -> System:
    """Elect `leader` and commit one client value on every server."""
    system = with_leader(system, leader)
    state = apply_event(system, system.initial(), leader, ClientRequest(Value("v1")))
    return start_from(system, replicate(system, state, leader, _peers(system, leader)))


def with_crashed(system: System, servers: Iterable[ServerId]) -> System:
    """Crash the given servers."""
    state = system.initial()
    for server in servers:
        state = _crash(system, state, server)
    return start_from(system, state)


def with_late_server(system: System, leader: ServerId, late: ServerId) -> System:
    """Commit a value on every server except `late`, then crash the leader.

    `late` was partitioned and started two elections, so it has a higher term and a shorter log.
    """
    system = with_leader(system, leader)
    state = apply_event(system, system.initial(), leader, ClientRequest(Value("v1")))
    others = tuple(peer for peer in _peers(system, leader) if peer != late)
    state = replicate(system, state, leader, others)
    for _ in range(2):
        state = replace(apply_event(system, state, late, ElectionTimeout()), messages=())
    return start_from(system, _crash(system, state, leader))


def with_promotion(
    system: System, leader: ServerId, learner: ServerId, voters: frozenset[ServerId]
) -> System:
    """Add `learner`, promote it to voter, then crash the leader.

    The promotion reaches every server except the learner. The protocol must append a no-op on election.
    """
    system = with_leader(system, leader)
    with_learner = Configuration(voters, learners=frozenset((learner,)))
    peers = _peers(system, leader)
    state = replicate(system, system.initial(), leader, peers)
    state = replicate(system, apply_event(system, state, leader, ChangeRequest(with_learner)), leader, peers)
    state = apply_event(system, state, leader, ChangeRequest(Configuration(voters | {learner})))
    others = tuple(peer for peer in peers if peer != learner)
    return start_from(system, _crash(system, _send_round(system, state, leader, others), leader))


def with_logs(system: System, terms: Iterable[ScriptedTerm]) -> System:
    """Elect the given leaders in successive terms and replicate their entries. The last stays leader."""
    state, requests = system.initial(), 0
    for leader, receivers in terms:
        server = _local(system, state, leader)
        if server.leads():  # a leader must restart before it can run in another election
            memory = _memory_after(system, server, Crash(), Restart())
            state = _replace_server(system, state, replace(server, volatile=Volatile(), memory=memory))
        state = deliver_all(system, apply_event(system, state, leader, ElectionTimeout()))
        for peers in receivers:
            requests += 1
            state = apply_event(system, state, leader, ClientRequest(Value(f"v{requests}")))
            state = replicate(system, state, leader, peers)
    return start_from(system, state)


def start_from(system: System, state: GlobalState) -> System:
    return replace(system, initial_locals=state.locals)


def _peers(system: System, leader: ServerId) -> tuple[ServerId, ...]:
    return tuple(peer for peer in system.processes if isinstance(peer, ServerId) and peer != leader)


def replicate(
    system: System, state: GlobalState, leader: ServerId, peers: tuple[ServerId, ...]
) -> GlobalState:
    """Send rounds of AppendEntries to `peers` until the state stops changing."""
    successor = _send_round(system, state, leader, peers)
    return state if successor == state else replicate(system, successor, leader, peers)


def _send_round(
    system: System, state: GlobalState, leader: ServerId, peers: tuple[ServerId, ...]
) -> GlobalState:
    """Complete one AppendEntries RPC with each of `peers` that the leader tracks."""
    for peer in peers:
        if any(progress.peer == peer for progress in _local(system, state, leader).running().progress):
            state = deliver_all(system, apply_event(system, state, leader, SendAppendEntries(peer)))
    return state


def deliver_all(system: System, state: GlobalState) -> GlobalState:
    """Deliver messages, complete writes and apply entries. Messages to crashed servers are dropped."""
    while True:
        successors = (
            after for action, after, _ in system.actions(state) if action.kind in {"deliver", "sync", "apply"}
        )
        successor = next(successors, None)
        if successor is None:
            return replace(state, messages=())
        state = successor


def apply_event(system: System, state: GlobalState, server: ServerId, event: Event) -> GlobalState:
    """Apply the first enabled action in which `server` handles `event`."""
    return next(after for action, after, _ in system.actions(state) if (server, event) in action.parts)


def _crash(system: System, state: GlobalState, server: ServerId) -> GlobalState:
    """Crash a server without using the crash budget."""
    local = _local(system, state, server)
    memory = _memory_after(system, local, Crash())
    return _replace_server(system, state, replace(local, volatile=None, memory=memory))


def _memory_after(system: System, server: Server, *events: Event) -> Hashable:
    for event in events:
        if outcome := system.react(server.id, server, event):
            server = outcome.local
    return server.memory


def _replace_server(system: System, state: GlobalState, server: Server) -> GlobalState:
    index = system.processes.index(server.id)
    return replace(state, locals=(*state.locals[:index], server, *state.locals[index + 1 :]))


def _local(system: System, state: GlobalState, server: ServerId) -> Server:
    local = state.locals[system.processes.index(server)]
    assert isinstance(local, Server)
    return local
