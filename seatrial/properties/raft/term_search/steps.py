"""The steps of one server, computed by the model's own handlers and memoized by number.

A local state here lacks a leader's `Progress` and the history of `Committed` entries. Those are *facts*,
which only accumulate, as messages do.
"""

from collections.abc import Callable, Hashable, Iterable
from functools import cache, partial
from itertools import product
from typing import Any, NamedTuple, Self, cast

from seatrial.core.guard import no_failure
from seatrial.core.process import Event, Outcome, Receive, exceeded, replace
from seatrial.core.property import Shape
from seatrial.core.reduction import Exploration
from seatrial.model.raft import handlers
from seatrial.model.raft.elections import adopt_newer_term
from seatrial.model.raft.events import ClientRequest
from seatrial.model.raft.messages import Payload
from seatrial.model.raft.replication import advance_commit
from seatrial.model.raft.rules import Raft
from seatrial.model.raft.state import Durable, History, Progress, Server, Value
from seatrial.properties.raft.term_search import assumptions
from seatrial.properties.raft.term_search.symmetry import changed_methods, checking_symmetry
from seatrial.support.text import say

Numbers = frozenset[int]
"""Numbers hash quickly, and a set of them has the same order in every process, so trace ids are stable."""

NOTHING: frozenset[Any] = frozenset()


class Numbering(dict[Hashable, int]):
    """Numbers values as they are looked up. `of` has the value of each number."""

    def __init__(self) -> None:
        self.of: list[Any] = []

    def __missing__(self, value: Hashable) -> int:
        self[value] = len(self.of)
        self.of.append(value)
        return self[value]


class Step(NamedTuple):
    """The next local state, the `Receive` events of the messages sent, and the properties that it shows."""

    after: int
    sends: Numbers = NOTHING
    facts: Numbers = NOTHING
    findings: frozenset[str] = NOTHING
    is_pruned: bool = False


class StaleMessageError(Exception):
    """Messages of an older term have an effect. The argument is their type."""


class _DeferredCommit:
    """Rules with which a leader's commit index stays, since `Steps.commits` advances it separately."""

    def __init__(self, rules: Raft) -> None:
        self._rules = rules

    def __getattr__(self, name: str) -> Any:
        rule = getattr(self._rules, name)
        setattr(self, name, rule)
        return rule

    def with_active_configuration(self, *_: object) -> Self:
        return self

    def leader_commit_index(self, _durable: Durable, commit_index: int, *_: object) -> int:
        return commit_index


class Steps:
    """Computes steps, and records the assumptions that they break as doubts of the exploration."""

    def __init__(self, exploration: Exploration, kept: tuple[type, ...]) -> None:
        self.exploration = exploration
        self.kept = kept
        """The types of the messages that stay in flight after their term."""
        self.numbers = Numbering()
        self.initial = [local for local in exploration.system.initial_locals if isinstance(local, Server)]
        self.servers = tuple(server.id for server in self.initial)
        values = [Value(f"v{index + 1}") for index in range(exploration.values["requests"])]
        self.requests = [self.numbers[ClientRequest(value)] for value in values]
        plain = exploration.protocol(self.servers, exploration.values["batch"])
        self._changed = frozenset(changed_methods(plain))
        self._rules = checking_symmetry(exploration, plain, self.servers, values)
        self._deferred = cast("Raft", _DeferredCommit(self._rules))
        self._properties = [prop for prop in exploration.properties if prop.shape is Shape.STEP]
        self._payloads: dict[Payload, None] = {}
        self._checked: set[Hashable] = set()
        self.react = cache(self._react)
        self.adopt = cache(self._adopt)
        self.commits = cache(self._commits)
        self.check_stale_messages = cache(self._check_stale_messages)
        if self._changed & {"with_active_configuration", "must_step_down", "campaign_role"}:  # A1
            exploration.add_doubt(say("the protocol changes the membership or the kind of election"))
        if not assumptions.is_plain_group(exploration.system):
            exploration.add_doubt(say("the scenario has a setup, or actions of its own"))
        if not assumptions.adopts_newer_terms(self._rules, exploration.values["terms"]):
            exploration.add_doubt(assumptions.TERM_ORDER)

    def _react(self, local: int, event: int, progress: int | None) -> Step | None:
        """Handle an event. A leader gets the indexes of the one peer that the event concerns."""
        values = self.numbers.of
        before = values[local]
        if progress is not None and before.leads():
            before = _with_progress(before, [values[progress]])
        handle = partial(handlers.react, self._deferred, before, values[event])
        return self._take(local, before, values[event], handle)

    def _adopt(self, local: int) -> Step | None:
        """Adopt the next term, without a message."""
        before = self.numbers.of[local]
        if before.volatile is None:
            return None
        term = before.durable.current_term + 1
        if term < self.exploration.values["terms"] and not assumptions.may_skip_term(self._rules, before):
            self.exploration.add_doubt(assumptions.TERM_ORDER)
        outcome = Outcome(adopt_newer_term(self._rules, before, term))  # an exception here ends the search
        return self._take(local, before, None, lambda: outcome)

    def _commits(self, local: int, progress: Numbers) -> list[Step]:
        """Advance the commit index, with every combination of the indexes that a leader has had."""
        server = self.numbers.of[local]
        volatile = server.volatile
        if volatile is None or not (server.leads() or self._rules.accepts_requests(volatile.role)):
            return []
        reads_next_index = bool(self._changed & {"leader_commit_index", "replicas"})
        by_peer: dict[str, dict[Hashable, Progress]] = {}
        for number in progress if server.leads() else ():
            record = self.numbers.of[number]
            by_peer.setdefault(record.peer, {})[number if reads_next_index else record.match_index] = record
        decide = partial(self._rules.leader_commit_index, server.durable, volatile.commit_index, server.id)
        combinations = map(frozenset, product(*(records.values() for records in by_peer.values())))
        try:
            by_result = {decide(combination): combination for combination in combinations}
        except Exception:  # noqa: BLE001  # whatever a model raises is a counterexample
            return [Step(local, findings=frozenset({no_failure.name}))]
        leaders = (_with_progress(server, combination) for combination in by_result.values())
        steps = (self._take(local, leader, None, partial(self._commit, leader)) for leader in leaders)
        return [step for step in steps if step is not None]

    def _commit(self, leader: Server) -> Outcome:
        return Outcome(advance_commit(self._rules, leader))

    def _take(
        self, local: int, before: Server, event: Event, handle: Callable[[], Outcome | None]
    ) -> Step | None:
        try:
            outcome = handle()
        except Exception:  # noqa: BLE001  # whatever a model raises is a counterexample
            return Step(local, findings=frozenset({no_failure.name}))
        if outcome is None:
            return None
        after = outcome.local
        if after is before:
            return self._with_sends(Step(local), before, outcome)
        stripped, facts = self._split(after)
        entries = self.exploration.values["entries"]
        broken = next(assumptions.broken_by_step(self._rules, before, event, outcome, entries), None)
        if broken is not None:
            self.exploration.add_doubt(broken)
        if bounds := exceeded(self.exploration.system.bounds, after):
            self.exploration.bounds_reached.update(bounds)
            return Step(stripped, facts=facts, is_pruned=True)
        findings = frozenset([prop.name for prop in self._properties if prop.check(before, after)])
        if broken is not None:
            return Step(local, findings=findings)
        return self._with_sends(Step(stripped, NOTHING, facts, findings), after, outcome)

    def _with_sends(self, step: Step, sender: Server, outcome: Outcome) -> Step:
        events = []
        for message in outcome.sends:
            if message.destination == sender.id or message.destination not in self.servers:  # A5
                self.exploration.add_doubt(say("a server sends a message to itself or to no server"))
            elif message.payload not in assumptions.refusals(sender.durable.current_term):
                self.note_payloads([cast("Payload", message.payload)])
                events.append(self.numbers[Receive(message)])
        return Step(step.after, frozenset(events), step.facts, step.findings) if events else step

    def _split(self, server: Server) -> tuple[int, Numbers]:
        """Return a state without its facts, and those."""
        facts: list[Any] = list(server.history.committed)
        if facts:
            server = replace(server, history=History(server.history.elected))
        if server.volatile is not None and server.volatile.progress:
            facts += sorted(server.volatile.progress, key=lambda record: record.peer)
            server = _with_progress(server, ())
        return self.numbers[server], frozenset([self.numbers[fact] for fact in facts])

    def note_payloads(self, payloads: Iterable[Payload]) -> None:
        """Record that some payloads can be in flight."""
        for payload in payloads:
            if payload not in self._payloads:
                self._payloads[payload] = None
                if not assumptions.may_adopt_before(self._rules, payload):
                    self.exploration.add_doubt(
                        say("a server ignores a current message, or misreads its term")
                    )

    def _check_stale_messages(self, local: int) -> None:
        """Raise StaleMessageError if a message that was dropped after its term would affect a state."""
        server = self.numbers.of[local]
        volatile = server.volatile
        if volatile is None:
            return
        read = (server.id, server.durable, volatile.role, volatile.leader, volatile.silent_leader_)
        if read in self._checked:
            return
        self._checked.add(read)
        for payload in self._payloads:
            is_dropped = payload.term < server.durable.current_term and not isinstance(payload, self.kept)
            if is_dropped and assumptions.has_effect(self._rules, server, payload):
                raise StaleMessageError(type(payload))


def _with_progress(server: Server, progress: Iterable[Progress]) -> Server:
    return replace(server, volatile=replace(server.running(), progress=frozenset(progress)))
