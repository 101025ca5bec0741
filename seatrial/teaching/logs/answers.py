"""Answer each question about some logs with a run on the model, a proof, or "unknown"."""

from collections.abc import Sequence
from contextlib import suppress
from functools import cached_property
from typing import Literal

import z3
from attrs import frozen

from seatrial.checker.trace.replay import NotPossible
from seatrial.scripting.cluster import Cluster
from seatrial.support.text import say
from seatrial.teaching.logs.histories import (
    LATER_TERMS,
    Formula,
    Histories,
    Undecided,
    contains,
    counts_of,
    equal,
    would_vote,
)
from seatrial.teaching.logs.question import Log, Question, holds, make_question
from seatrial.teaching.logs.runs import Plan, elect, log_of, logs_of, voters_for, write

Answer = Literal["always", "depends", "never", "unknown"]
Safety = Literal["safe", "depends", "unsafe", "unknown"]

MAX_CONTENTS = 16
"""The number of contents of the unknown logs to try, in search of some that make an entry safe."""


class ImpossibleLogs(NotPossible):
    """No run has these logs."""

    def __init__(self, reason: str) -> None:
        super().__init__(f"these logs cannot occur: {reason}")
        self.reason = reason


@frozen
class Overwrite:
    """A run that passes through the logs `seen`, then `events`, and ends with `log` on every server."""

    cluster: Cluster
    seen: dict[str, Log]
    events: list[str]
    log: Log


def cluster_from_logs(
    cluster_class: type[Cluster],
    logs: Sequence[Sequence[int] | None] | str,
    term: int | None,
    leader: str | None,
) -> Cluster:
    """Return a cluster that has run until its servers have these logs. It implements `Cluster.from_logs`."""
    return Answers(make_question(logs, term, leader), cluster_class).cluster


class Answers:
    """Answers questions about a set of Raft logs: who gets a vote, who can win, and which entries are safe.

    The constructor finds one run that ends with the logs, and leaves it in `cluster`. The answers cover every
    state that has these logs and the same highest `term`, not only that run's. Raises ImpossibleLogs if there
    is provably no such run, and Undecided if there is neither a run nor a proof.
    """

    def __init__(self, question: Question, cluster_class: type[Cluster] = Cluster) -> None:
        if reason := question.broken_rule():
            raise ImpossibleLogs(reason)
        self.question = question
        self._histories = Histories(question)
        plan = self._find_history()
        self.term = plan.term
        self._seen = self._histories.seen_in(self.term)
        self._at_rest = self._histories.at_rest(self.term)
        # A budget that grows repeats the whole run, so start with enough for most continuations.
        terms = self.term + LATER_TERMS + 1
        self._start = cluster_class(
            "raft",
            servers=len(question.logs),
            terms=terms,
            entries=max(map(len, plan.seen.values())) + LATER_TERMS,
            requests=len(question.entries) + 2 * LATER_TERMS,
            crashes=terms,
            losses=3 * terms * len(question.logs),
        )
        self.cluster = self._start.copy()
        self.events = plan.run_past(self.cluster)
        self._examples = [plan]
        self._overwrites: list[Overwrite] = []

    def _find_history(self) -> Plan:
        """Return a plan that reaches the logs in the lowest possible term, or in the question's term."""
        histories = self._histories
        term = self.question.term
        first = self.question.last_term if term is None else term
        for number in range(first, first + LATER_TERMS + 1):
            conditions = (histories.seen_in(number), histories.at_rest(number))
            if (solution := histories.plan(*conditions)) is not None:
                return Plan(histories, solution, number)
            if histories.solve(*conditions) is not None:
                break
            if term is not None:
                raise ImpossibleLogs(say("no sequence of elections leads to this state in term {}", term))
            if number == first and histories.solve(histories.reachable_later()) is None:
                raise ImpossibleLogs(
                    say("in every history, one of the leaders would lack the votes of a majority")
                )
        raise Undecided

    def _example(self, condition: Formula) -> Plan | None:
        """Return a history that satisfies a condition on the logs, or None if there is provably none."""
        for plan in self._examples:
            if plan.is_true(condition):
                return plan
        return self._new_example(condition)

    def _new_example(self, condition: Formula) -> Plan | None:
        """Ask Z3 for a runnable history that satisfies a condition, and remember it for `_example`.

        Returns None if there is provably none. Raises Undecided if the only solutions are not runnable.
        """
        conditions = (self._seen, self._at_rest, condition)
        if (solution := self._histories.solve(self._histories.runnable, *conditions)) is not None:
            self._examples.append(Plan(self._histories, solution, self.term))
            return self._examples[-1]
        if self._histories.solve(*conditions) is not None:
            raise Undecided
        return None

    def _decide(self, condition: Formula) -> Answer:
        """Return whether a condition holds in all, some or none of the histories that have the logs."""
        with suppress(Undecided):
            if self._example(condition) is None:
                return "never"
            return "always" if self._example(z3.Not(condition)) is None else "depends"
        return "unknown"

    def vote(self, voter: str, candidate: str) -> Answer:
        """Return whether a server would vote for a candidate of the next term."""
        known = self.question.known
        if voter in known and candidate in known:
            return "always" if voter in voters_for(candidate, known) else "never"
        return self._decide(would_vote(self._histories.seen[voter], self._histories.seen[candidate]))

    def can_win(self, name: str) -> Answer:
        """Return whether a server can win with the logs as they are. A victory is run on the model."""
        seen = self._histories.seen
        wins = z3.AtLeast(*(would_vote(log, seen[name]) for log in seen.values()), self.question.majority)
        answer = self._decide(wins)
        if answer in {"always", "depends"} and (plan := self._example(wins)):
            cluster = self.cluster.copy()
            if plan.seen != logs_of(cluster):
                cluster = self._start.copy()
                plan.run_past(cluster)
            elect(cluster, name, self.term + 1, [*seen])
        return answer

    @cached_property
    def _searches(self) -> list[Formula]:
        """The constraints under which to seek a counterexample, in order.

        The first two admit only special histories, which Z3 searches much faster. The last admits all
        histories, so only its failure is a proof.
        """
        restrictions = (self._at_rest, self._histories.replicates_late())
        return [*(z3.And(self._seen, restriction) for restriction in restrictions), self._seen]

    @cached_property
    def _locks(self) -> dict[int, Formula]:
        return self._histories.locks(self.term)

    def safety(self, entry: Log) -> tuple[Safety, Overwrite | None]:
        """Return whether every leader of a later term holds an entry, and otherwise a run that loses it.

        "depends" adds to such a run that the entry is proved safe for other contents of the unknown logs.
        "unsafe" means that a search for such contents ended without any.
        """
        overwrite = next((run for run in self._overwrites if not holds(run.log, entry)), None)
        if overwrite is None and (name := self._challenger(entry)):
            overwrite = self._take_over(self.cluster.copy(), name, self.term + 1, logs_of(self.cluster), [])
        if overwrite is None and holds(self._safe_prefix, entry):
            return "safe", None
        with suppress(Undecided):
            overwrite = overwrite or self._overwrite_later(entry)
            return "depends" if self._is_safe_for_some_contents(entry) else "unsafe", overwrite
        return "unknown", overwrite

    @cached_property
    def _safe_prefix(self) -> Log:
        """The log that ends with the last entry that is proved safe, or an empty log.

        Every entry in that log is safe too, which spares their own, slower proofs.
        """
        counterexamples: list[Plan] = []
        for entry in reversed(self.question.entries):
            if self._challenger(entry) is None:
                is_safe = self._histories.is_safe(entry, self.term, self._locks)
                if not all(plan.is_true(is_safe) for plan in counterexamples):
                    continue
                with suppress(Undecided):
                    attempts = (self._histories.solve(seen, z3.Not(is_safe)) for seen in self._searches)
                    solution = next((found for found in attempts if found is not None), None)
                    if solution is None:
                        return entry
                    counterexamples.append(Plan(self._histories, solution, self.term))
        return ()

    def _is_safe_for_some_contents(self, entry: Log) -> bool:
        """Return whether Z3 finds contents for the unknown logs with which an entry is proved safe.

        Raises Undecided after `MAX_CONTENTS` candidates.
        """
        unknown = [self._histories.seen[name] for name, log in self.question.logs.items() if log is None]
        if not unknown:
            return False
        is_safe = self._histories.is_safe(entry, self.term, self._locks)
        preferred = z3.And([log[self.term - 1] > 0 for log in unknown])  # likeliest to be safe
        untried = z3.And(is_safe, *(self._histories.has_few_hidden(log) for log in unknown))
        has_term = [count > 0 for log in unknown for count in log]
        for _ in range(MAX_CONTENTS):
            plan = self._new_example(z3.And(untried, preferred)) or self._new_example(untried)
            if plan is None:
                return False
            same = z3.And(
                [equal(self._histories.seen[name], counts_of(log)) for name, log in plan.seen.items()]
            )
            if self._histories.solve(self._seen, same, z3.Not(is_safe)) is None:
                return True
            untried = z3.And(untried, z3.Not(same))
            preferred = z3.And(preferred, z3.Or([item != plan.is_true(item) for item in has_term]))
        raise Undecided

    def _challenger(self, entry: Log) -> str | None:
        """Return a server of `cluster` that lacks an entry and can win the next election, or None."""
        logs = logs_of(self.cluster)
        winners = (name for name in logs if len(voters_for(name, logs)) >= self.question.majority)
        return next((name for name in winners if not holds(logs[name], entry)), None)

    def _overwrite_later(self, entry: Log) -> Overwrite:
        """Return a run in which a leader of one of the next `LATER_TERMS` terms overwrites an entry.

        Raises Undecided if none is found.
        """
        for number in range(self.term + 1, self.term + LATER_TERMS + 1):
            term = self._histories.term(number)
            lacks = [
                z3.And(term.leads[name], z3.Not(contains(log, entry))) for name, log in term.logs.items()
            ]
            for seen in self._searches:
                if (solution := self._histories.plan(seen, z3.Or(lacks))) is not None:
                    plan = Plan(self._histories, solution, self.term)
                    cluster = self._start.copy()
                    plan.run_past(cluster)
                    events = plan.run_future(cluster, number - 1)
                    leader = next(name for name, leads in term.leads.items() if plan.is_true(leads))
                    assert not holds(log_of(cluster, leader), entry), "the run keeps the entry"
                    return self._take_over(cluster, leader, number, plan.seen, events)
        raise Undecided

    def _take_over(
        self, cluster: Cluster, leader: str, term: int, seen: dict[str, Log], events: list[str]
    ) -> Overwrite:
        """Elect a server, and let it replace every log with its own and a new entry."""
        event = elect(cluster, leader, term, [*self.question.logs])
        log = (*log_of(cluster, leader), term)
        write(cluster, leader, dict.fromkeys(self.question.logs, log))
        self._overwrites.append(Overwrite(cluster, seen, [*events, event], log))
        return self._overwrites[-1]
