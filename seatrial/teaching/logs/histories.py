"""Encode every run of Raft that passes through some logs, one term at a time.

The encoding omits no run with fixed membership, so an unsatisfiable query is a proof:

1. A server's term never decreases, and it ignores requests of earlier terms. Sorting a run's steps by term
   therefore preserves the sequence of each server's logs.
2. A term has at most one leader. Its voters compared the logs with which they entered the term. It appends
   any number of entries, or none. Whatever the batches, losses and duplicates, a follower keeps its log, or
   ends with a prefix of the leader's that it did not hold.
3. A log is its number of entries of each term. Those integers are unbounded, so entries that were since
   overwritten, and all contents of an unknown log, are included.
4. The given logs are seen at one instant, when servers may be in different terms. Each is seen during its
   own `current` term, and the rest of the sorted run is the future. That includes deposed leaders that
   still append, and messages that arrive late.
5. `is_safe` is an inductive invariant, so it covers any number of later terms. So does `reachable_later`.

The converse is not assumed: a solution counts only as a run on the model.
"""

from collections.abc import Sequence
from itertools import zip_longest
from typing import Any

import z3
from attrs import frozen

from seatrial.checker.proof.solver import solve
from seatrial.core.errors import WrongUsage
from seatrial.teaching.logs.question import Log, Question, rank

Formula = Any
Counts = Sequence[Any]
"""A log, as the number of entries of term 1, of term 2, and so on."""

LATER_TERMS = 4
"""The number of further terms in which to look for a run. Proofs do not depend on it."""

EFFORT = 6_000_000
"""Z3's resource limit for one query, which shrinks when it is reached. It does not depend on the clock."""


class Undecided(WrongUsage):
    """There is neither a run nor a proof. It is not NotPossible, which is a proof."""

    def __init__(self) -> None:
        super().__init__("it is unknown whether these logs can occur; give the term, or use fewer terms")


@frozen
class Term:
    """The Z3 variables that describe one Raft term.

    By server name, `logs` has the log at the end of the term, `leads` whether the server is the term's
    leader, and `votes` whether it voted for that leader.
    """

    logs: dict[str, Counts]
    leads: dict[str, Formula]
    votes: dict[str, Formula]
    is_past: Formula  # the election took place before the logs were seen


def counts_of(log: Log) -> Counts:
    return [log.count(term) for term in range(1, max(log, default=0) + 1)]


def equal(left: Counts, right: Counts) -> Formula:
    return z3.And([a == b for a, b in zip_longest(left, right, fillvalue=0)])


def contains(log: Counts, entry: Log) -> Formula:
    """Return the formula that a log has an entry. By Log Matching, enough entries of its term imply that."""
    return log[entry[-1] - 1] >= entry.count(entry[-1])


def would_vote(voter: Counts, candidate: Counts) -> Formula:
    """Return the formula that the candidate's log is at least as up to date as the voter's.

    For two logs of one run, the latest term in which their numbers of entries differ decides.
    """
    result = z3.BoolVal(val=True)
    for own, other in zip_longest(voter, candidate, fillvalue=0):
        result = z3.If(own == other, result, own < other)
    return result


def _reaches(log: Counts, term: int) -> Formula:
    """Return the formula that a log has an entry of this term or a later one."""
    return z3.Or([count > 0 for count in log[term - 1 :]])


def _receives(old: Counts, new: Counts, source: Counts) -> Formula:
    """Return the formula that replication from `source` changes the log `old` into `new`.

    That is, `new` is a prefix of `source`, but not of `old`.
    """
    conditions = [z3.Or([a > b for a, b in zip_longest(new, old, fillvalue=0)])]
    continues: Formula = False
    for count, available in reversed([*zip_longest(new, source, fillvalue=0)]):
        conditions.append(z3.If(continues, count == available, count <= available))
        continues = z3.Or(continues, count > 0)
    return z3.And(conditions)


def _lacks_at_most_one(old: Counts, new: Counts) -> Formula:
    pairs = [*zip_longest(new, old, fillvalue=0)]
    return z3.And(z3.AtMost(*(a > b for a, b in pairs), 1), *(a <= b + 1 for a, b in pairs))


class Histories:
    """A Z3 encoding of all Raft runs that pass through the logs of a question.

    `seen` has each server's log at the observed instant, and `current` its term at that instant. Most methods
    return formulas to pass to `solve`. The question must have no `Question.broken_rule`.
    """

    def __init__(self, question: Question) -> None:
        self.question = question
        self._context = z3.Context()  # in the shared one, earlier questions would change the solutions
        self._solver = z3.SimpleSolver(self._context)
        self._solver.set("arith.solver", 2, "relevancy", 0)  # several times faster than the defaults
        self._effort = EFFORT
        self.current = {name: z3.Int(f"current {name}") for name in question.logs}
        self.runnable = z3.Bool("runnable")  # a former leader has at most one entry in flight to a server
        width = question.last_term + LATER_TERMS if question.term is None else question.term
        self.seen = {
            name: self._new_log(f"seen {name}", width) if log is None else counts_of(log)
            for name, log in question.logs.items()
        }
        nobody = dict.fromkeys(question.logs, z3.BoolVal(val=False))
        self._terms = [Term(dict.fromkeys(question.logs, ()), nobody, nobody, z3.BoolVal(val=True))]
        self._preferences: list[Formula] = []
        for name, current in self.current.items():
            self._add(current >= 0, z3.Implies(current == 0, equal(self.seen[name], ())))

    def term(self, number: int) -> Term:
        """Return the variables of a term. Adding one excludes no run, since it need not have a leader."""
        while len(self._terms) <= number:
            self._add_term(len(self._terms))
        return self._terms[number]

    def _add(self, *conditions: Formula) -> None:
        self._solver.add(z3.And(conditions).translate(self._context))

    def _new_log(self, label: str, width: int) -> Counts:
        log: Counts = z3.IntVector(label, width)
        self._add(*(count >= 0 for count in log))
        return log

    def _add_term(self, number: int) -> None:
        names = self.question.logs
        term = Term(
            {name: self._new_log(f"log {number} {name}", number) for name in names},
            {name: z3.Bool(f"leads {number} {name}") for name in names},
            {name: z3.Bool(f"votes {number} {name}") for name in names},
            z3.Bool(f"past {number}"),
        )
        written = self._new_log(f"written {number}", number)
        *inherited, appended = written
        for log in self.question.known.values():
            if number in log:  # implied by the rest, but much faster to solve
                inherited = [log.count(earlier) for earlier in range(1, number)]
                written = [*inherited, appended]
                self._add(z3.Or(*term.leads.values()), term.is_past, appended >= log.count(number))
        appended_so_far = z3.Int(f"appended so far {number}")
        still_leads = z3.Or([z3.And(term.leads[name], self.current[name] <= number) for name in names])
        has_leader = z3.Or(*term.leads.values())
        self._add(z3.AtMost(*term.leads.values(), 1))
        self._add(z3.Implies(has_leader, z3.AtLeast(*term.votes.values(), self.question.majority)))
        for name, new in term.logs.items():
            old = self._terms[-1].logs[name]
            seen = self.seen[name]
            current = self.current[name]
            leads = term.leads[name]
            votes = term.votes[name]
            keeps = equal(old, new)
            seen_count = seen[number - 1] if number <= len(seen) else 0
            seen_changed = z3.And(term.is_past, _receives(old, seen, new), seen_count <= appended_so_far)
            past_change = z3.And(term.is_past, new[-1] <= appended_so_far)
            is_sent = z3.If(current == number, _lacks_at_most_one(seen, new), z3.Or(current > number, keeps))
            self._add(
                z3.Implies(leads, z3.And(votes, equal(old, inherited), equal(new, written))),
                z3.Implies(votes, would_vote(old, inherited)),
                z3.Or(keeps, z3.And(has_leader, _receives(old, new, written))),
                # Nothing that has been seen is caused by the future.
                z3.Implies(current == number, z3.Or(equal(old, seen), seen_changed)),
                z3.Implies(current > number, z3.Or(keeps, past_change)),
                z3.Implies(z3.And(votes, term.is_past), current >= number),
                z3.Implies(z3.And(leads, current == number), appended_so_far == seen_count),
                z3.Implies(self.runnable, z3.Or(still_leads, is_sent)),
                z3.Implies(z3.And(self.runnable, votes), z3.Or(term.is_past, current < number)),
            )
        visible = self._visible(number)
        self._add(z3.Implies(self.runnable, appended <= visible + len(names)))
        self._preferences.append(appended <= visible)
        if not visible:
            self._preferences += [z3.Not(has_leader), appended <= 1]
        self._terms.append(term)

    def _visible(self, term: int) -> int:
        """Return the greatest number of entries of a term in any known log."""
        return max((log.count(term) for log in self.question.known.values()), default=0)

    def has_few_hidden(self, log: Counts) -> Formula:
        """Return the formula that a log has, for each term, at most one entry that no known log has."""
        return z3.And([count <= self._visible(term) + 1 for term, count in enumerate(log, start=1)])

    def seen_in(self, number: int) -> Formula:
        """Return the formula that the highest term is `number` when the logs are observed.

        If the question names a leader, that server has been elected in this term.
        """
        term = self.term(number)
        conditions = [current <= number for current in self.current.values()]
        conditions.append(z3.Or([current == number for current in self.current.values()]))
        if self.question.leader is not None:
            conditions += [term.leads[self.question.leader], term.is_past]
        return z3.And(conditions)

    def at_rest(self, number: int) -> Formula:
        """Return the formula that the logs are observed at the end of term `number`, with all servers in it.

        Any history can end that way, so the formula restricts only what happens afterwards.
        """
        logs = self.term(number).logs
        return z3.And(
            [z3.And(self.current[name] == number, equal(logs[name], self.seen[name])) for name in logs]
        )

    def replicates_late(self) -> Formula:
        """Return a formula for runs in which one server leads the early terms and replicates nothing.

        That leaves a deposed leader much to overwrite. It narrows the search for a run, and never a proof.
        """
        known = self.question.known
        leader = max(known, key=lambda name: rank(known[name]))
        conditions = [self.runnable]
        conditions += [self.current[name] >= max(log, default=0) for name, log in known.items()]
        for number in range(1, min(log[-1] for log in known.values() if log)):
            term = self.term(number)
            for name, log in term.logs.items():
                written = counts_of(known[leader])[:number] if name == leader else ()
                leads = name == leader and number in known[leader]
                conditions += [equal(log, written), term.leads[name] == leads]
        return z3.And(conditions)

    def _blocks(self, members: Sequence[Formula]) -> Formula:
        """Return the formula that every majority includes a server whose condition in `members` is true."""
        return z3.AtLeast(*members, len(members) - self.question.majority + 1)

    def locks(self, number: int) -> dict[int, Formula]:
        """Return, for each term, the formula that it is *locked* at the end of term `number`.

        Every later leader has an entry of a locked term or of a later one. A term is locked if every majority
        includes such a log, and all such logs agree on the earlier terms. The next leader then has such a
        log, and its replication keeps the condition true.
        """
        logs = self.term(number).logs.values()
        locks = {}
        for term in range(1, number + 1):
            members = [_reaches(log, term) for log in logs]
            common = self._new_log(f"common {number} {term}", term - 1)
            agrees = [
                z3.And(member, equal(log[: term - 1], common))
                for member, log in zip(members, logs, strict=True)
            ]
            self._add(z3.Or(members) == z3.Or(agrees))  # defines `common` as that of some member
            locks[term] = z3.And(self._blocks(members), *map(z3.Implies, members, agrees))
        return locks

    def is_safe(self, entry: Log, number: int, locks: dict[int, Formula]) -> Formula:
        """Return a condition at the end of term `number` under which every later leader holds an entry.

        Either all logs that reach a locked term hold it. Or every majority has a holder, and all logs with a
        later term hold it: then only holders win, and they keep that true.
        """
        logs = self.term(number).logs.values()
        held = [contains(log, entry) for log in logs]
        later_hold = z3.BoolVal(val=True)
        ways = []
        for term in range(number, entry[-1], -1):
            later_hold = z3.And(later_hold, *map(z3.Implies, [log[term - 1] > 0 for log in logs], held))
            ways.append(z3.And(locks[term], later_hold))
        return z3.Or(*ways, z3.And(self._blocks(held), later_hold))

    def reachable_later(self) -> Formula:
        """Return a necessary condition for the logs to occur in any term, however high.

        All their entries exist at the end of the last one's term. A log that changes afterwards receives its
        last entry from a leader. That entry goes back to a log that satisfied all locks and held all safe
        entries. A server that held the entry already must first lose it, so it was not safe.
        """
        number = self.question.last_term
        logs = self.term(number).logs
        locks = self.locks(number)
        safe = {entry: self.is_safe(entry, number, locks) for entry in {*self.question.known.values()} - {()}}
        may_lead = {
            name: z3.And(
                *(z3.Implies(lock, _reaches(log, term)) for term, lock in locks.items()),
                *(z3.Implies(is_safe, contains(log, entry)) for entry, is_safe in safe.items()),
            )
            for name, log in logs.items()
        }
        conditions = [current > number + LATER_TERMS for current in self.current.values()]
        for name, log in self.question.known.items():
            ways = [equal(logs[name], self.seen[name])]
            if log:
                sources = [
                    z3.And(may_lead[other], _receives((), self.seen[name], logs[other])) for other in logs
                ]
                ways.append(z3.And(z3.Or(sources), z3.Not(z3.And(contains(logs[name], log), safe[log]))))
            conditions.append(z3.Or(ways))
        return z3.And(conditions)

    def solve(self, *conditions: Formula) -> z3.ModelRef | None:
        """Return a solution, or None if there is provably none. Raises Undecided if Z3 gives up."""
        self._solver.set(rlimit=self._effort)
        result = solve(self._solver, *(condition.translate(self._context) for condition in conditions))
        if result == z3.unknown:
            self._effort = max(self._effort // 2, EFFORT // 16, 1)
            raise Undecided
        return self._solver.model().translate(z3.main_ctx()) if result == z3.sat else None

    def plan(self, *conditions: Formula) -> z3.ModelRef | None:
        """Return a solution that the model can run, or None if there is none.

        It prefers few leaders and entries beyond those that the logs show. A preference is dropped when it is
        part of an unsatisfiable core. Raises Undecided if Z3 gives up.
        """
        preferences = {preference.get_id(): preference for preference in self._preferences}
        while (solution := self.solve(self.runnable, *conditions, *preferences.values())) is None:
            core = self._solver.unsat_core().translate(z3.main_ctx())
            conflicts = [item.get_id() for item in core if item.get_id() in preferences]
            if not conflicts:
                return None
            for conflict in conflicts:
                del preferences[conflict]
        return solution
