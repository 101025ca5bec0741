"""Build the initial state for timed simulations: a Raft group with an elected leader.

The state is reached by real model steps. n1 is elected, accepts client requests, and replicates each entry to
just enough followers to give their logs the required lengths.
"""

from functools import cache

from attrs import evolve, frozen

from seatrial.core.process import Event
from seatrial.core.system import GlobalState, System
from seatrial.model.raft.events import ClientRequest, SendAppendEntries
from seatrial.model.raft.group import RaftBounds, group_from_rules, servers_of
from seatrial.model.raft.initial_states import apply_event, with_leader
from seatrial.model.raft.rules import Raft
from seatrial.model.raft.state import Server, ServerId, Value
from seatrial.support.text import say

UNBOUNDED = 10**9
"""A bound that no simulation reaches."""

MIN_SERVERS, MAX_SERVERS = 3, 7
"""A group of two cannot replace its leader, and the model supports at most seven servers."""


@frozen
class LedGroup:
    """A Raft `system` that starts with its first server as the leader, and the `rules` that it runs."""

    system: System
    rules: Raft

    @property
    def leader(self) -> ServerId:
        """The initial leader."""
        return self.rules.servers[0]

    @property
    def followers(self) -> tuple[ServerId, ...]:
        """The ids of the servers other than the initial leader, longest initial log first."""
        return self.rules.servers[1:]

    def server(self, state: GlobalState, server: ServerId) -> Server:
        """Return a server's local state."""
        local: Server = state.locals[self.rules.servers.index(server)]
        return local

    def can_win(self, state: GlobalState, candidate: ServerId) -> bool:
        """Return whether a candidate's log is up to date enough for a quorum of live servers (§5.4.1).

        This uses the correct Raft rules even if the group runs a mutant.
        """
        log = self.server(state, candidate).durable.log
        last = len(log), log[-1].term if log else 0
        voters = [local for local in state.locals if isinstance(local, Server) and local.volatile is not None]
        votes = sum(Raft.log_is_up_to_date(self.rules, *last, voter.durable.log) for voter in voters)
        return votes >= Raft.vote_quorum(self.rules)


@cache
def led_group(servers: int, protocol: type, *, logs_differ: bool) -> LedGroup:
    """Return a Raft group in which n1 has been elected, as the start of a timed simulation.

    All logs are empty or, with `logs_differ`, each is one entry shorter than that of the previous server.
    Raises ValueError if the size is unsupported or the protocol cannot reach such a state.
    """
    if not MIN_SERVERS <= servers <= MAX_SERVERS:
        raise ValueError(f"invalid --servers: {servers}. Use an integer from {MIN_SERVERS} to {MAX_SERVERS}.")
    entries = servers - 1 if logs_differ else 0
    bounds = RaftBounds(
        servers=servers,
        terms=UNBOUNDED,
        entries=entries + 1,
        requests=entries + 1,
        crashes=1,
        losses=UNBOUNDED,
        copies=None,
        heartbeats=True,
    )
    rules: Raft = protocol(servers_of(bounds), bounds.batch)
    leader = rules.servers[0]
    system = _elect(group_from_rules(rules, bounds), leader)
    state = system.initial()
    for number in range(1, entries + 1):
        state = _apply(system, state, leader, ClientRequest(Value(f"v{number}")))
        for peer in rules.servers[1 : servers - number]:
            state = _apply(system, state, leader, SendAppendEntries(peer))
            state = _deliver_all(system, state)
    return LedGroup(evolve(system, initial_locals=state.locals), rules)


def _elect(system: System, leader: ServerId) -> System:
    """Return the system with `leader` elected. Raises ValueError if a mutant prevents that."""
    try:
        elected = with_leader(system, leader)
    except (AssertionError, RuntimeError, StopIteration) as error:
        raise ValueError(say("this protocol cannot elect {} as the initial leader", leader)) from error
    if not elected.initial_locals[0].leads():
        raise ValueError(say("this protocol does not elect {} even with every vote", leader))
    return elected


def _apply(system: System, state: GlobalState, server: ServerId, event: Event) -> GlobalState:
    """Let a server handle an event. Raises ValueError if a mutant prevents that."""
    try:
        return apply_event(system, state, server, event)
    except StopIteration:
        message = say("this protocol does not let {} handle {} during setup", server, type(event).__name__)
        raise ValueError(message) from None


def _deliver_all(system: System, state: GlobalState) -> GlobalState:
    """Deliver messages, including responses, until none is in flight."""
    while state.messages:
        state = next(successor for action, successor, _ in system.actions(state) if action.kind == "deliver")
    return state
