"""Compute the steps of one server with the model's own handlers, memoized by integer ids.

A leader's next and match indexes would multiply its local states, since each peer's pair changes on its own.
So a local state here lacks the `Progress` of each peer, and the history of `Committed` entries. Those records
are *facts*: they are kept beside the local states, and accumulate as messages do.

An event that concerns one peer is tried with each `Progress` that this peer has had. Only advancing the
commit index needs all peers at once. It is therefore a separate step, which is tried with every combination.
"""

from collections.abc import Callable, Hashable, Iterable
from functools import partial
from itertools import product, repeat
from operator import attrgetter
from types import NoneType
from typing import Any, NamedTuple, Self, cast

from seatrial.core.guard import no_failure
from seatrial.core.network import Messages
from seatrial.core.process import Event, Message, Outcome, Receive, exceeded, replace
from seatrial.core.property import Shape
from seatrial.core.reduction import Exploration
from seatrial.model.raft import handlers
from seatrial.model.raft.elections import adopt_newer_term
from seatrial.model.raft.events import ClientRequest, QuorumTimeout, SendAppendEntries, SendHeartbeat
from seatrial.model.raft.messages import (
    Payload,
    PreVoteResponse,
    RequestPreVote,
    RequestVote,
    RequestVoteResponse,
)
from seatrial.model.raft.replication import advance_commit
from seatrial.model.raft.rules import Raft
from seatrial.model.raft.state import (
    Committed,
    Durable,
    History,
    Progress,
    Role,
    Server,
    ServerId,
    Value,
    Volatile,
)
from seatrial.properties.raft.pre_vote import (
    election_needs_pre_vote,
    quorum_check_needs_majority,
    term_begins_with_a_candidate,
)
from seatrial.scenarios.raft.term_search import assumptions
from seatrial.scenarios.raft.term_search.numbering import (
    EventId,
    Events,
    FactId,
    Facts,
    LocalId,
    Numbering,
    memoized,
)
from seatrial.scenarios.raft.term_search.symmetry import changed_methods, checking_symmetry
from seatrial.support.text import say

NOTHING: frozenset[Any] = frozenset()

LEADER_EVENTS = (SendAppendEntries, SendHeartbeat, QuorumTimeout)
"""The events that only a leader can take. The handlers disable them for any other server."""

TALLY_RULES = frozenset(
    {
        "counts_vote",
        "counts_pre_vote",
        "is_first_response",
        "record_vote",
        "initial_votes",
        "vote_result",
        "vote_quorum",
    }
)
"""The rules that read a candidate's tallies, or decide what they count."""


class Step(NamedTuple):
    """The result of one step of one server.

    Attributes:
        after: The next local state.
        sends: The `Receive` events of the messages that the step sends.
        facts: The `Progress` and `Committed` records that were split off from the next state.
        findings: The names of the properties that the step violates, and of the witnesses that it reaches.
        is_pruned: Whether the next state exceeds a bound.
    """

    after: LocalId
    sends: Events = NOTHING
    facts: Facts = NOTHING
    findings: frozenset[str] = NOTHING
    is_pruned: bool = False


class StaleMessageError(Exception):
    """Raised if a message of an older term can affect a server, so that it must not be dropped.

    The argument is the class of its payload. The search starts again, and keeps the messages of that class.
    """


class _DeferredCommit:
    """A proxy for Raft's rules that never advances a leader's commit index. `Steps.commits` does that."""

    def __init__(self, rules: Raft) -> None:
        self._rules = rules

    def __getattr__(self, name: str) -> Any:
        rule = getattr(self._rules, name)
        setattr(self, name, rule)
        return rule

    @property  # type: ignore[misc]
    def __class__(self) -> type:
        # A handler may ask with `isinstance` which features the rules have.
        return type(self._rules)

    def with_active_configuration(self, *_: object) -> Self:
        return self

    def leader_commit_index(self, _durable: Durable, commit_index: int, *_: object) -> int:
        return commit_index


class Steps:
    """Computes and caches the steps of single servers for the term-by-term search.

    If a step breaks an assumption of the search, the reason is recorded with ``exploration.mark_undecided``.
    """

    def __init__(self, exploration: Exploration, kept: tuple[type, ...]) -> None:
        self.exploration = exploration
        self.kept = kept
        """The types of the messages that stay in flight after their term."""
        self.numbers = Numbering[Any, Any]()
        """One numbering for all kinds of value. The next three attributes are the same, with types."""
        self.locals: Numbering[Server, LocalId] = self.numbers
        self.events: Numbering[Event, EventId] = self.numbers
        self.facts: Numbering[Progress | Committed, FactId] = self.numbers
        self.initial = [local for local in exploration.system.initial_locals if isinstance(local, Server)]
        self.servers = tuple(server.id for server in self.initial)
        self.values = [Value(f"v{index + 1}") for index in range(exploration.values["requests"])]
        self.requests = [self.events[ClientRequest(value)] for value in self.values]
        plain = exploration.protocol(self.servers, exploration.values["batch"])
        self._changed = frozenset(changed_methods(plain))
        self._rules = checking_symmetry(exploration, plain, self.servers, self.values)
        self._deferred = cast("Raft", _DeferredCommit(self._rules))
        self._properties = [prop for prop in exploration.properties if prop.shape is Shape.STEP]
        self._payloads: dict[Payload, None] = {}
        self._pre_votes: dict[Payload, None] = {}
        self._receivers: dict[Hashable, Server] = {}
        self._checked: set[Hashable] = set()
        self._tried_payloads: dict[Hashable, int] = {}
        if self._changed & {"with_active_configuration", "must_step_down", "campaign_role"}:  # A1
            exploration.mark_undecided(say("the protocol changes the membership or the kind of election"))
        if not assumptions.is_plain_group(exploration.system):
            exploration.mark_undecided(say("the scenario has a setup, or actions of its own"))
        if not assumptions.adopts_newer_terms(self._rules, exploration.values["terms"]):
            exploration.mark_undecided(assumptions.TERM_ORDER)

    @memoized
    def receptions(self, server: ServerId, payloads: tuple[Payload, ...]) -> list[EventId]:
        """Return an event for each pair of a peer and a payload, in which `server` receives that message."""
        peers = [peer for peer in self.servers if peer != server]
        return [self.events[Receive(Message(peer, server, item))] for peer in peers for item in payloads]

    @memoized
    def spontaneous(self, local: LocalId) -> Events:
        """Return the events that a server can take without a message in its inbox.

        These are its own actions, such as a timeout, a send or a crash, and the responses that the search
        treats as always in flight. Events that certainly do nothing are left out.
        """
        server = self.locals.of[local]
        volatile = server.volatile and Volatile(server.volatile.role, leader=server.volatile.leader)
        return self._own_events(Server(server.id, Durable(server.durable.current_term), volatile))

    @memoized
    def _own_events(self, server: Server) -> Events:
        kinds = (kind for kind in self.exploration.system.kinds if kind.name in assumptions.SPONTANEOUS_KINDS)
        parts = (part for kind in kinds for action in kind.static for part in action.parts)
        own = (event for process, event in parts if process == server.id)
        events = [
            self.events[event] for event in own if server.leads() or not isinstance(event, LEADER_EVENTS)
        ]
        if server.volatile is None:
            return frozenset(events)
        term = server.durable.current_term
        is_counted = partial(assumptions.has_effect, self._rules, server)
        self.note_payloads(assumptions.refusals(term))
        payloads = list(filter(is_counted, assumptions.refusals(term)))
        if self._rules.campaign_role() is Role.PRE_CANDIDATE:
            responses = list(assumptions.pre_vote_responses(term))
            if not all(assumptions.may_adopt_before(self._rules, response) for response in responses):
                self.exploration.mark_undecided(assumptions.MISREAD)
            # Once a response counts, the handler reads only whether it is a grant.
            payloads += {
                response.vote_granted: response for response in filter(is_counted, responses)
            }.values()
        return frozenset([*events, *self.receptions(server.id, tuple(payloads))])

    @memoized
    def react(self, local: LocalId, event: EventId, progress: FactId | None) -> Step | None:
        """Return the step in which a local state handles an event, or None if the event is disabled.

        `progress` has a leader's next and match indexes for the one peer that the event concerns.
        """
        before = self.locals.of[local]
        handled = self.events.of[event]
        if progress is not None and before.leads():
            before = self._leader(local, progress)
        elif isinstance(handled, Receive) and not self._changed & TALLY_RULES:
            before = self._about_to_decide(before, handled.message)
        # `handlers.react` would only add the view and the membership, which A1 and A9 exclude.
        handle = partial(handlers.HANDLERS[type(handled)], self._deferred, before, handled)
        return self._take(local, before, handled, handle)

    @memoized
    def _leader(self, local: LocalId, *progress: FactId) -> Server:
        return _with_progress(self.locals.of[local], map(self._progress, progress))

    def _progress(self, fact: FactId) -> Progress:
        return cast("Progress", self.facts.of[fact])

    def _about_to_decide(self, server: Server, message: Message) -> Server:
        """Return `server` with its tally filled in, so that this refusal or pre-vote decides the round.

        With the built-in rules, those tallies only decide when a round ends, so the search needs no state for
        a partial count. For any other message, `server` is returned unchanged.
        """
        volatile = server.volatile
        if volatile is None or volatile.role is Role.FOLLOWER:
            return server
        others = frozenset(self.servers) - {message.source}
        match message.payload, volatile:
            case PreVoteResponse(vote_granted=True), Volatile(Role.PRE_CANDIDATE):
                return replace(server, volatile=replace(volatile, votes_granted=others))
            case (PreVoteResponse(vote_granted=False), Volatile(Role.PRE_CANDIDATE)) | (
                RequestVoteResponse(vote_granted=False),
                Volatile(Role.CANDIDATE),
            ):
                return replace(server, volatile=replace(volatile, votes_refused=others))
        return server

    @memoized
    def adopt(self, local: LocalId) -> Step | None:
        """Return the step in which a server adopts the next term without a message, or None if it is down."""
        before = self.locals.of[local]
        if before.volatile is None:
            return None
        term = before.durable.current_term + 1
        if term < self.exploration.values["terms"] and not assumptions.may_skip_term(self._rules, before):
            self.exploration.mark_undecided(assumptions.TERM_ORDER)
        outcome = Outcome(adopt_newer_term(self._rules, before, term))  # an exception here ends the search
        return self._take(local, before, None, lambda: outcome)

    @memoized
    def commits(self, local: LocalId, progress: Facts) -> list[Step]:
        """Return a step for each commit index that a leader can compute from the records in `progress`.

        Every combination of one record for each peer is tried.
        """
        server = self.locals.of[local]
        volatile = server.volatile
        if volatile is None or not (server.leads() or self._rules.accepts_requests(volatile.role)):
            return []
        reads_next_index = bool(self._changed & {"leader_commit_index", "replicas"})
        by_peer: dict[str, dict[int, FactId]] = {}
        for number in progress if server.leads() else ():
            record = self._progress(number)
            by_peer.setdefault(record.peer, {})[number if reads_next_index else record.match_index] = number
        combinations = product(*map(dict.values, by_peer.values()))
        try:
            by_result = {self._decide(local, combination): combination for combination in combinations}
        except Exception:  # noqa: BLE001  # whatever a model raises is a counterexample
            return [Step(local, findings=frozenset({no_failure.name}))]
        return list(filter(None, map(self._commit, repeat(local), by_result.values())))

    @memoized
    def _decide(self, local: LocalId, progress: tuple[FactId, ...]) -> int:
        """Return the commit index that a leader computes from one record for each peer."""
        server = self.locals.of[local]
        records = frozenset(map(self._progress, progress))
        return self._rules.leader_commit_index(
            server.durable, server.running().commit_index, server.id, records
        )

    @memoized
    def _commit(self, local: LocalId, progress: tuple[FactId, ...]) -> Step | None:
        leader = self._leader(local, *progress)
        return self._take(local, leader, None, lambda: Outcome(advance_commit(self._rules, leader)))

    def _take(
        self, local: LocalId, before: Server, event: Event, handle: Callable[[], Outcome | None]
    ) -> Step | None:
        """Call `handle`, and return its outcome as a `Step`, or None if the event is disabled."""
        try:
            outcome = handle()
        except Exception:  # noqa: BLE001  # whatever a model raises is a counterexample
            return Step(local, findings=frozenset({no_failure.name}))
        if outcome is None:
            return None
        if outcome.local is before:
            return self._stay(local, outcome.sends)
        cause = type(event.message.payload if isinstance(event, Receive) else event)
        return self._change(local, before, outcome.local, cause, outcome.sends)

    @memoized
    def _stay(self, local: LocalId, sends: Messages) -> Step:
        server = self.locals.of[local]
        return Step(local, self._sent(sends, server.id, server.durable.current_term))

    @memoized
    def _change(self, local: LocalId, before: Server, after: Server, cause: type, sends: Messages) -> Step:
        """Check a step against the bounds, the step properties and the assumptions of the search.

        `cause` is the class of the event, or of its payload. Many events of one class have the same outcome.
        """
        stripped, facts, bounds = self._split(after)
        entries = self.exploration.values["entries"]
        broken = next(
            assumptions.broken_by_step(self._rules, before, after, cause, sends, entries=entries), None
        )
        if broken is not None:
            self.exploration.mark_undecided(broken)
        if bounds:
            self.exploration.bounds_reached.update(bounds)
            return Step(stripped, facts=facts, is_pruned=True)
        findings = self._findings(before, after, cause)
        if broken is not None:
            return Step(local, findings=findings)
        return Step(stripped, self._sent(sends, after.id, after.durable.current_term), facts, findings)

    def _findings(self, before: Server, after: Server, cause: type) -> frozenset[str]:
        """Return the names of the properties that one server's step violates or, for witnesses, reaches."""
        shown = [prop for prop in self._properties if prop.check(before, after)]
        shown += [
            prop for prop in (quorum_check_needs_majority, election_needs_pre_vote) if prop.check(after)
        ]
        is_later = after.durable.current_term > before.durable.current_term
        is_candidate = cause is not NoneType if is_later else before.durable.voted_for == before.id
        if is_candidate and after.durable.voted_for != after.id:
            shown.append(term_begins_with_a_candidate)
        return frozenset([prop.name for prop in shown if prop in self.exploration.properties]) or NOTHING

    @memoized
    def _sent(self, messages: Messages, sender: ServerId, term: int) -> Events:
        """Return the `Receive` events of the messages that the search does not treat as always in flight."""
        events = []
        for message in messages:
            if message.destination == sender or message.destination not in self.servers:  # A5
                self.exploration.mark_undecided(say("a server sends a message to itself or to no server"))
            elif isinstance(message.payload, RequestPreVote):
                self._pre_votes[message.payload] = None
                if message.payload.term > term + 1:  # A10
                    self.exploration.mark_undecided(assumptions.PRE_VOTE)
            elif message.payload not in assumptions.refusals(term):
                self.note_payloads([cast("Payload", message.payload)])
                events.append(self.events[Receive(message)])
        return frozenset(events)

    @memoized
    def _split(self, server: Server) -> tuple[LocalId, Facts, tuple[str, ...]]:
        """Separate a server's state from its replication progress and its history of committed entries.

        Return the id of the remaining state, the set of ids of the removed `Progress` and `Committed`
        records, and the names of the bounds that the state exceeds.
        """
        bounds = exceeded(self.exploration.system.bounds, server)
        facts: list[Progress | Committed] = list(server.history.committed)
        if facts or server.history.false_quorum_ or server.history.lapses_:
            server = replace(server, history=History(server.history.elected))
        if server.volatile is not None and server.volatile.progress:
            facts += sorted(server.volatile.progress, key=attrgetter("peer"))
            server = _with_progress(server, ())
        return self.locals[server], frozenset([self.facts[fact] for fact in facts]), bounds

    def note_payloads(self, payloads: Iterable[Payload]) -> None:
        """Record that these payloads can be in flight, and check assumption A4 on each new one."""
        for payload in payloads:
            if payload not in self._payloads:
                self._payloads[payload] = None
                if not assumptions.may_adopt_before(self._rules, payload):
                    self.exploration.mark_undecided(assumptions.MISREAD)

    @memoized
    def check_dropped_messages(self, local: LocalId) -> None:
        """Raise StaleMessageError if a message dropped after its term would affect this state (A7)."""
        server = self.locals.of[local]
        volatile = server.volatile
        if volatile is None:
            return
        # The handlers read only this of the receiver, and treat all names alike (A2).
        names = [server.id, server.durable.voted_for, volatile.leader, volatile.silent_leader_]
        pattern = [names.index(name) if name in self.servers else str(name) for name in names]
        read = (replace(server.durable, voted_for=None), volatile.role, *pattern)
        if read in self._receivers:
            return
        self._receivers[read] = server
        # Of the receiver, `has_effect` reads only this, unless the payload is a request for a vote.
        basics = (volatile.role, volatile.leader, server.durable.current_term)
        tried = self._tried_payloads.get(basics, 0)
        self._tried_payloads[basics] = len(self._payloads)
        for index, payload in enumerate(self._payloads):
            if index < tried and not isinstance(payload, RequestVote):
                continue
            is_dropped = payload.term < server.durable.current_term and not isinstance(payload, self.kept)
            if is_dropped and assumptions.has_effect(self._rules, server, payload):
                raise StaleMessageError(type(payload))

    def check_pre_votes(self) -> None:
        """Check that no pre-vote request seen so far affects any state seen so far, or else give up (A10).

        All pairs are tried, because a request and its receiver may be of any two terms.
        """
        for server, request in product(self._receivers.values(), self._pre_votes):
            if (server, request) not in self._checked:
                self._checked.add((server, request))
                if assumptions.has_effect(self._rules, server, request):
                    self.exploration.mark_undecided(assumptions.PRE_VOTE)


def _with_progress(server: Server, progress: Iterable[Progress]) -> Server:
    return replace(server, volatile=replace(server.running(), progress=frozenset(progress)))
