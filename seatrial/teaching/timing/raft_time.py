"""Timing for the Raft model: election timeouts, heartbeats and message delays (§5.2, §5.6, §9.3).

This module decides when timers are reset and messages arrive. The model defines the effect of each event.
"""

from bisect import bisect_right
from collections.abc import Iterator
from fractions import Fraction
from math import comb

from attrs import field, frozen

from seatrial.core.process import Event, Message, Outcome, ProcessId, Receive
from seatrial.core.system import Action, System
from seatrial.model.raft.events import Crash, ElectionTimeout, SendHeartbeat
from seatrial.model.raft.messages import AppendEntries, RequestVote, RequestVoteResponse
from seatrial.model.raft.state import Role, Server, ServerId
from seatrial.teaching.timing.clock import ScheduledAction, Span

DEFAULT_VARIATION = (1, 3)
"""The default variation of a transit time around its mean, as numerator and denominator."""


@frozen
class RaftClock:
    """Schedules the timers and message deliveries of a Raft group.

    Attributes:
        system: The group. It must allow message loss.
        timeouts: The first server's election timeout range.
        request: The transit time of a request.
        response: The transit time of a response, including the responder's disk write.
        apart: The offset between successive servers' timeouts.
        heartbeat: The interval at which heartbeats repeat, or None for no repetition.
        loss_rate: The probability that a message is lost.
    """

    system: System
    timeouts: Span
    request: Span
    response: Span
    apart: int = 0
    heartbeat: int | None = None
    loss_rate: Fraction = Fraction(0)

    _static: dict[tuple[ProcessId, Event], Action] = field(init=False, eq=False, repr=False)

    @_static.default
    def _by_last_event(self) -> dict[tuple[ProcessId, Event], Action]:
        """Index the non-message actions by their last event, which is the server's."""
        return {action.parts[-1]: action for kind in self.system.kinds for action in kind.static}

    def __call__(
        self,
        process: ProcessId,  # noqa: ARG002  # the signature of a `Clock`
        before: object,
        event: Event,
        outcome: Outcome,
    ) -> Iterator[ScheduledAction]:
        """Yield the actions to schedule after a server handles an event."""
        if not isinstance(before, Server):
            return
        server: Server = outcome.local
        yield from map(self.schedule_delivery, outcome.sends)
        yield from self._election_timer(server, before, event, outcome)
        if self.heartbeat is not None and isinstance(event, SendHeartbeat):
            yield self.schedule_heartbeat(server.id, event.peer, (self.heartbeat, self.heartbeat))

    def schedule_delivery(self, message: Message) -> ScheduledAction:
        """Schedule the delivery of a message. It is lost if the receiver is down."""
        is_request = isinstance(message.payload, RequestVote | AppendEntries)
        return ScheduledAction(
            self.message_action("deliver", message),
            self.request if is_request else self.response,
            fallback=self.message_action("lose", message),
            failure_rate=float(self.loss_rate),
        )

    def schedule_heartbeat(self, leader: ServerId, peer: ServerId, wait: Span) -> ScheduledAction:
        """Schedule a heartbeat from the leader to a peer."""
        return ScheduledAction(
            self.action(leader, SendHeartbeat(peer)), wait, name=("heartbeat", leader, peer)
        )

    def action(self, process: ProcessId, event: Event) -> Action:
        """Return the action in which a process handles an event."""
        return self._static[process, event]

    def message_action(self, kind: str, message: Message) -> Action:
        """Return the action of the given kind, such as "deliver" or "lose", for a message."""
        make_action = next(candidate.for_message for candidate in self.system.kinds if candidate.name == kind)
        action = make_action and make_action(message)
        assert action is not None, f"{kind} applies to every message"
        return action

    def _election_timer(
        self, server: Server, before: Server, event: Event, outcome: Outcome
    ) -> Iterator[ScheduledAction]:
        timeout = self.action(server.id, ElectionTimeout())
        if isinstance(event, Crash) or (server.leads() and not before.leads()):
            yield ScheduledAction(timeout, None, name=("election", server.id))
        elif resets_election_timer(server, before, event, outcome):
            yield ScheduledAction(timeout, self.timeouts_of(server.id), name=("election", server.id))

    def timeouts_of(self, server: ServerId) -> Span:
        """Return a server's election timeout range."""
        offset = self.apart * self.system.processes.index(server)
        return self.timeouts[0] + offset, self.timeouts[1] + offset


def resets_election_timer(server: Server, before: Server, event: Event, outcome: Outcome) -> bool:
    """Return whether an event resets a server's election timer (Figure 2).

    It does when the server starts an election, hears from the current leader, grants a vote or steps down.
    """
    if isinstance(event, ElectionTimeout):
        return True
    if before.leads():
        return server.volatile is not None and server.volatile.role is not Role.LEADER
    if not isinstance(event, Receive):
        return False
    payload = event.message.payload
    if isinstance(payload, AppendEntries):
        return payload.term == server.durable.current_term
    responses = (sent.payload for sent in outcome.sends)
    return any(isinstance(response, RequestVoteResponse) and response.vote_granted for response in responses)


def transit_ranges(
    broadcast: int, request: int, peers: int, vary: tuple[int, int] = DEFAULT_VARIATION
) -> tuple[Span, Span]:
    """Return the request and response time ranges, each within the fraction `vary` of its mean.

    `broadcast` is the mean time until *all* peers respond to parallel requests (§5.6). The mean response time
    that produces it is found by bisection.
    """
    request_range = around(request, vary)

    def broadcast_time(response: int) -> Fraction:
        return expected_maximum(request_range, around(response, vary), peers)

    # The number of response times from 1 up that are short enough is also the longest of them, or 0.
    response = bisect_right(range(1, broadcast + 1), Fraction(broadcast), key=broadcast_time)
    return request_range, around(response, vary)


def around(mean: int, vary: tuple[int, int]) -> Span:
    """Return the range within the fraction `vary` of a mean."""
    deviation = mean * vary[0] // vary[1]
    return mean - deviation, mean + deviation


def expected_maximum(first: Span, second: Span, n: int) -> Fraction:
    """Return the exact expected maximum of n sums of two uniformly distributed times.

    This is the integral of 1 - Fⁿ, where F is the CDF of one sum: quadratic, then linear, then quadratic.
    Time is treated as continuous.
    """
    narrow, wide = sorted((first[1] - first[0], second[1] - second[0]))
    begin = first[0] + second[0]
    end = first[1] + second[1]
    if wide == 0:
        return Fraction(begin)
    share = Fraction(narrow, 2 * wide)  # probability mass of each quadratic part
    lower_part = narrow * share**n / (2 * n + 1)
    linear_part = Fraction(wide, n + 1) * ((1 - share) ** (n + 1) - share ** (n + 1))
    upper_part = sum(comb(n, k) * (-share) ** k * Fraction(narrow, 2 * k + 1) for k in range(n + 1))
    return end - (lower_part + linear_part + upper_part)
