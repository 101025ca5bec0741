"""What takes time in Raft: election time-outs, heartbeats, and messages on their way (§5.2, §5.6, §9.3).

Which event sets a server's timer anew is said here; what the event does is the model's. A timer that ends
is the model's time-out, a message that is due its delivery, or its loss if its destination is down.
"""

from collections.abc import Iterator
from fractions import Fraction
from math import comb

from attrs import field, frozen

from seatrial.article.studies.clock import Due, Span
from seatrial.core.process import Event, Message, Outcome, ProcessId, Receive
from seatrial.core.system import Action, System
from seatrial.model.raft.events import Crash, ElectionTimeout, SendHeartbeat
from seatrial.model.raft.messages import AppendEntries, RequestVote, RequestVoteResponse
from seatrial.model.raft.state import Role, Server, ServerId

THIRD = (1, 3)
"""The default variation of a transit time around its mean, as numerator and denominator."""


@frozen
class RaftClock:
    """The time that things take in a group: `system` is one whose messages can be lost.

    `timeouts` is the span of an election time-out of the first server, and each server's is `apart` longer
    than that of the one before; `request` how long a request is on its way, `answer` how long its answer,
    with what the receiver writes before it answers. With `heartbeat`, each heartbeat is repeated after that
    interval. Each message is lost with probability `loss_rate`.
    """

    system: System
    timeouts: Span
    request: Span
    answer: Span
    apart: int = 0
    heartbeat: int | None = None
    loss_rate: Fraction = Fraction(0)

    _static: dict[tuple[ProcessId, Event], Action] = field(init=False, eq=False, repr=False)

    @_static.default
    def _by_last_event(self) -> dict[tuple[ProcessId, Event], Action]:
        """Return the actions that are about no message, by the last of their events: that of the server."""
        return {action.parts[-1]: action for kind in self.system.kinds for action in kind.static}

    def __call__(self, process: ProcessId, before: object, event: Event, outcome: Outcome) -> Iterator[Due]:  # noqa: ARG002  # a clock's signature
        """Yield what is due as a server has taken an event."""
        if not isinstance(before, Server):
            return
        server: Server = outcome.local
        yield from map(self.transit, outcome.sends)
        yield from self._election_timer(server, before, event, outcome)
        if self.heartbeat is not None and isinstance(event, SendHeartbeat):
            yield self.beat(server.id, event.peer, (self.heartbeat, self.heartbeat))

    def transit(self, message: Message) -> Due:
        """Return the delivery of a message; where nobody is there to receive it, it is lost."""
        is_request = isinstance(message.payload, RequestVote | AppendEntries)
        return Due(
            self.about("deliver", message),
            self.request if is_request else self.answer,
            otherwise=self.about("lose", message),
            failure_rate=float(self.loss_rate),
        )

    def beat(self, leader: ServerId, peer: ServerId, wait: Span) -> Due:
        """Return a heartbeat from a leader to a peer."""
        return Due(self.action(leader, SendHeartbeat(peer)), wait, name=("heartbeat", leader, peer))

    def action(self, process: ProcessId, event: Event) -> Action:
        """Return the action that is this event at this process."""
        return self._static[process, event]

    def about(self, kind: str, message: Message) -> Action:
        """Return the action of a kind that is about a message."""
        about = next(one.about for one in self.system.kinds if one.name == kind)
        action = about and about(message)
        assert action is not None, f"{kind} is about every message"
        return action

    def _election_timer(
        self, server: Server, before: Server, event: Event, outcome: Outcome
    ) -> Iterator[Due]:
        time_out = self.action(server.id, ElectionTimeout())
        if isinstance(event, Crash) or (server.leads() and not before.leads()):
            yield Due(time_out, None, name=("election", server.id))
        elif sets_timer(server, before, event, outcome):
            yield Due(time_out, self.timeouts_of(server.id), name=("election", server.id))

    def timeouts_of(self, server: ServerId) -> Span:
        """Return the span of a server's election time-out."""
        longer = self.apart * self.system.processes.index(server)
        return self.timeouts[0] + longer, self.timeouts[1] + longer


def sets_timer(server: Server, before: Server, event: Event, outcome: Outcome) -> bool:
    """Return whether a server sets its election timer anew, after an event that it has taken (Figure 2).

    It does when it stands, when it hears from the leader of its term, when it gives its vote, and when it
    leads no more.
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
    answers = (sent.payload for sent in outcome.sends)
    return any(isinstance(answer, RequestVoteResponse) and answer.vote_granted for answer in answers)


def spans_of(broadcast: int, request: int, peers: int, vary: tuple[int, int] = THIRD) -> tuple[Span, Span]:
    """Return how long requests and answers take, each within the fraction `vary` of its mean.

    The broadcast time is the paper's (§5.6): on average it takes so long until *all* so many peers have
    answered what was sent to them in parallel. One answer takes less; how long, is found by halving.
    """
    way, least, most = around(request, vary), 0, broadcast
    while least < most:
        answer = (least + most + 1) // 2
        if slowest(way, around(answer, vary), peers) <= broadcast:
            least = answer
        else:
            most = answer - 1
    return way, around(least, vary)


def around(mean: int, vary: tuple[int, int] = THIRD) -> Span:
    """Return the span of a time that is within the fraction `vary` of its mean."""
    deviation = mean * vary[0] // vary[1]
    return mean - deviation, mean + deviation


def slowest(one: Span, other: Span, of: int) -> Fraction:
    """Return the mean of the largest of so many sums of two times, each uniform in its span: exact.

    It is the integral of 1 - Fⁿ, where F, the distribution of a sum, is a square, a line, and a square
    again; times are taken for continuous.
    """
    narrow, wide = sorted((one[1] - one[0], other[1] - other[0]))
    begin, end = one[0] + other[0], one[1] + other[1]
    if wide == 0:
        return Fraction(begin)
    share = Fraction(narrow, 2 * wide)  # of the sums, on either side of the line
    below = narrow * share**of / (2 * of + 1)
    within = Fraction(wide, of + 1) * ((1 - share) ** (of + 1) - share ** (of + 1))
    above = sum(comb(of, k) * (-share) ** k * Fraction(narrow, 2 * k + 1) for k in range(of + 1))
    return end - (below + within + above)
