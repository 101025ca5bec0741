"""Timing assumptions, modelled without a clock as guards on timeout actions.

A timeout is a joint action: the timeout event at one server, plus a guard event at each connected peer that
can disable the step. If links can be cut, there is one action for each set of cut links, and the environment
process enables the one that matches its state.

To make messages faster than timeouts, deliveries are marked ``urgent`` and timeouts ``waits_for_urgent``,
that is, disabled while an urgent action is enabled (see `seatrial.core.system.ActionKind`).
"""

from collections.abc import Iterator
from enum import Enum
from itertools import combinations

from attrs import frozen

from seatrial.core.faults import ENVIRONMENT, AreCut, Link
from seatrial.core.process import Event, ProcessId
from seatrial.core.system import Action, ActionKind
from seatrial.model.raft._server_view import NotInViewError
from seatrial.model.raft.events import (
    DoesNotLead,
    ElectionTimeout,
    IsDown,
    LeaderTimeout,
    QuorumTimeout,
    SharedTimeout,
)
from seatrial.model.raft.rules import Raft
from seatrial.model.raft.state import Role, ServerId
from seatrial.model.raft.variants.pre_vote import CheckQuorum, PreVoteOnly
from seatrial.support.text import say

Parts = tuple[tuple[ProcessId, Event], ...]


class Timing(Enum):
    """When an election timeout can fire, for example ``RaftBounds(timing=Timing.BROADCAST)``."""

    ANY = "any"
    """At any time: the system is fully asynchronous."""
    HEARTBEATS = "heartbeats"
    """Only at a server with no link to a leader, because heartbeats arrive in time (§5.2)."""
    BROADCAST = "broadcast"
    """As HEARTBEATS, and only when no message is deliverable: broadcasts are much faster (§5.6)."""
    TOGETHER = "together"
    """At all servers simultaneously, when there is no leader and no deliverable message. This models timeouts
    without randomization (§9.3).
    """

    @property
    def outlasts_broadcast(self) -> bool:
        """Whether all deliverable messages arrive before a timeout."""
        return self in {Timing.BROADCAST, Timing.TOGETHER}


PEER_GUARDS: dict[Timing, Event | None] = {
    Timing.ANY: None,
    Timing.HEARTBEATS: DoesNotLead(),
    Timing.BROADCAST: DoesNotLead(),
    Timing.TOGETHER: DoesNotLead(),
}
"""The guard event that must be enabled at every connected peer for a server to time out."""

TIMEOUT_DESCRIPTIONS = {
    Role.CANDIDATE: "{} times out and becomes a candidate",
    Role.PRE_CANDIDATE: "{} times out and asks for pre-votes",
    Role.FOLLOWER: "{} times out and asks for votes as a follower",
    Role.LEADER: "{} times out and asks for votes as a leader",
}


@frozen
class TimedActions:
    """Generates the timeout actions of all `servers`, including non-members.

    `severed` links are permanently down, and `cuttable` links can be cut during a run.
    """

    servers: tuple[ServerId, ...]
    rules: Raft
    timing: Timing
    severed: frozenset[Link]
    cuttable: frozenset[Link]

    def kinds(self) -> Iterator[ActionKind]:
        """Yield election timeouts and, with CheckQuorum, lease expiries and quorum checks."""
        together = self.timing is Timing.TOGETHER
        timeouts = (
            (self._shared_timeout(),)
            if together
            else tuple(action for server in self.servers for action in self._elections(server))
        )
        waits = self.timing.outlasts_broadcast
        yield ActionKind("time-out", "a server starts an election", timeouts, waits_for_urgent=waits)
        if isinstance(self.rules, CheckQuorum) and not isinstance(self.rules, PreVoteOnly):
            leases = tuple(action for server in self.servers for action in self._lease_expiries(server))
            yield ActionKind(
                "lease",
                "a server's lease expires without a heartbeat from its leader",
                leases,
                waits_for_urgent=waits,
            )
            quorums = tuple(action for server in self.servers for action in self._quorum_checks(server))
            yield ActionKind(
                "quorum", "a leader checks whether a quorum is active", quorums, waits_for_urgent=waits
            )

    def _shared_timeout(self) -> Action:
        parts = tuple((server, SharedTimeout()) for server in self.servers)
        return Action("time-out", parts, description="all servers time out at the same moment")

    def _elections(self, server: ServerId) -> Iterator[Action]:
        try:
            template = TIMEOUT_DESCRIPTIONS[self.rules.campaign_role()]
        except NotInViewError:  # the role depends on the server's state, which an action does not know
            template = "{} times out"
        for peer_guards, link_guard, label in self._guards(server):
            parts = ((server, ElectionTimeout()), *link_guard, *peer_guards)
            yield Action("time-out", parts, description=say(template, label))

    def _lease_expiries(self, server: ServerId) -> Iterator[Action]:
        for peer_guards, link_guard, label in self._guards(server):
            description = say("{} has not heard from its leader for the minimum election time-out", label)
            yield Action(
                "lease", ((server, LeaderTimeout()), *link_guard, *peer_guards), description=description
            )

    def _quorum_checks(self, leader: ServerId) -> Iterator[Action]:
        for connected, link_guard, label in self._connectivity(leader):
            for heard in subsets(connected):
                down_guards = tuple((peer, IsDown()) for peer in connected if peer not in heard)
                guards = (*link_guard, *down_guards) if self._is_timed else ()
                parts = ((leader, QuorumTimeout(frozenset(heard))), *guards)
                senders = "{}" if heard else "nobody"
                description = say(f"{{}} has heard from {senders} during an election time-out", label, heard)
                yield Action("quorum", parts, description=description)

    @property
    def _is_timed(self) -> bool:
        return self.timing is not Timing.ANY

    def _guards(self, server: ServerId) -> Iterator[tuple[Parts, Parts, str]]:
        """Yield (peer guards, link guard, server label) for each way that `server` can time out."""
        guard = PEER_GUARDS[self.timing]
        for connected, link_guard, label in self._connectivity(server):
            yield tuple((peer, guard) for peer in connected if guard is not None), link_guard, label

    def _connectivity(self, server: ServerId) -> Iterator[tuple[tuple[ServerId, ...], Parts, str]]:
        """Yield (connected peers, link guard, server label) for each possible set of cut links."""
        linked = tuple(
            peer for peer in self.servers if peer != server and frozenset((server, peer)) not in self.severed
        )
        if not self._is_timed:
            yield linked, (), server
            return
        cuttable = tuple(peer for peer in linked if frozenset((server, peer)) in self.cuttable)
        for cut in subsets(cuttable):
            links = frozenset(frozenset((server, peer)) for peer in cut)
            link_guard = ((ENVIRONMENT, AreCut(server, links)),) if cuttable else ()
            label = say("{}, cut off from {},", server, cut) if cut else server
            yield tuple(peer for peer in linked if peer not in cut), link_guard, label


def subsets(servers: tuple[ServerId, ...]) -> Iterator[tuple[ServerId, ...]]:
    """Yield every subset of `servers`, smallest first."""
    for size in range(len(servers) + 1):
        yield from combinations(servers, size)
