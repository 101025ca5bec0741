"""A check from beginning to end. ``seatrial check`` and `seatrial.check` both call `run_check`.

No single search is both quick and wide, so a check has several phases, which `PHASES` lists in order. Each
takes the user's `Question` and what is `Known` so far, and returns what is known afterwards. A phase that
does not apply returns its argument, as most do once a violation has been found.

For example, plain ``seatrial check raft`` first searches every state of three servers within the default
bounds. Further searches then cover two to five servers, more terms and entries, and a crash. Seeded random
runs, which also check that the group recovers, come next. With a mutant of the user's, the bounds then grow
until a minute has passed.

The first search may turn out to be large, and a simple bug should not have to wait for it. `first.search`
then *postpones* it, and `Known.is_early` is true: the phases that look for such bugs run with a share of the
time limit, and those that need the first search's result return their argument. The list is then run again,
and `first.search` finishes that search. `Searches` keeps the results, so that none is repeated.

To add a phase, write such a function in a module of this package, and give it a place in `PHASES`.
"""

from time import monotonic

from attrs import evolve

from seatrial.checker._phases import (
    advice,
    deepened,
    first,
    further,
    modes,
    progress,
    readings,
    related,
    sampled,
    shortest,
    smaller,
)
from seatrial.checker._phases.known import Known, stopped
from seatrial.checker._phases.question import Listener, Question
from seatrial.checker._phases.searches import Searches
from seatrial.checker.case import follow_mutant
from seatrial.checker.report import Report
from seatrial.checker.search._stop import CTRL_C
from seatrial.checker.search.budget import time_limit

PHASES = (
    # The search that the user has asked for. Only this one can make a check VACUOUS.
    first.search,
    # If it started from a story that is ambiguous: the same search with the story's other meaning.
    readings.compare,
    # With a time limit: the further searches below, until half of the time has passed.
    further.search_until_halfway,
    # Random runs, if the time may run out before their turn: with a time limit, or if the first is postponed.
    sampled.sample_early,
    # If the first search is postponed: the same search with fewer servers.
    smaller.search,
    # The scenario's further searches, which cover what the bounds of the first leave out.
    further.search,
    # After a violation: a plain breadth-first search with the user's bounds, for the shortest trace.
    shortest.search,
    # Random runs and recoveries, at sizes that are too large to search.
    sampled.sample,
    # The same searches and samples in the scenarios that have the features which the mutant changes.
    related.check,
    # Searches with growing bounds, on request or for a mutant of the user's.
    deepened.search,
    # For a scenario without sampled runs: a few recoveries, in case the user's mutant makes no progress.
    progress.check,
    # Remarks: the command that repeats a related scenario's finding, or what a surviving mutant was spared.
    advice.add,
)

PHASES_WITHOUT_MODE = (
    # All states within a small budget, if the options might let that search finish or find a violation.
    modes.search_states,
    # Sequences of failures and repairs, unless that search has an answer.
    modes.search_events,
    # Random runs, for the faults and the code that those sequences do not cover.
    modes.sample,
    # No HOLDS if the user has asked about more failures in a row than the sequences had.
    modes.require_enough_events,
    # For the user's code: the rest of the level at which the search of all states ran out of its budget.
    modes.finish_level,
)
"""The phases for a system that is too large to search, such as a whole cluster, if the user sets no limit."""


def run_check(question: Question, listener: Listener = Listener()) -> Report:  # noqa: B008  # it is immutable
    """Run the phases within the user's time limit. Ctrl-C makes a report without a violation incomplete."""
    started = monotonic()
    question = evolve(question, settings=follow_mutant(question.settings))
    deepening_deadline = time_limit(question.limits.seconds or deepened.DEFAULT_SECONDS)
    with time_limit(question.limits.seconds):
        known = _run_phases(question, Known(Searches(question, listener), deepening_deadline))
    return evolve(known.report, total_seconds=monotonic() - started)


def _run_phases(question: Question, known: Known) -> Known:
    for phase in PHASES_WITHOUT_MODE if question.chooses_mode else PHASES:
        try:
            known = phase(question, known)
        except KeyboardInterrupt:  # an engine catches it by itself, to keep its counts
            if not known.has_report:
                raise
            known = known.with_report(stopped(known.report, CTRL_C))
        if known.has_report and known.report.result.interrupted:
            return sampled.with_samples(question, known)  # the early ones may have found something
    return _run_phases(question, known) if known.is_early else known
