"""A check from beginning to end. ``seatrial check`` and `seatrial.check` both call `run_check`.

No single search is both quick and wide, so a check has several phases, which `PHASES` lists in order. Each
takes the user's `Question` and what is `Known` so far, and returns what is known afterwards. A phase that
does not apply returns its argument, as most do once a violation has been found.

For example, plain ``seatrial check raft`` first searches every state of three servers within the default
bounds. Further searches then cover two to five servers, more terms and entries, and a crash. Seeded random
runs, which also check that the group recovers, come next. With a mutant of the user's, more runs follow,
and then the bounds grow until the check has done a fixed amount of `work`.

The first search may turn out to be large, and a simple bug should not have to wait for it. `first.search`
then *postpones* it, and `EARLY_PHASES` look for such bugs with a share of the time limit. If they find none,
`first.search` runs again and finishes that search. `Searches` keeps the results, so that none is repeated.

`conclude` then decides the verdict, and `advice` adds notes on a mutant. To add a phase, write such a
function in a module of this package, and give it a place in `PHASES`.
"""

from collections.abc import Callable, Sequence
from itertools import cycle
from time import monotonic

from attrs import evolve

from seatrial.checker._phases import (
    advice,
    deepened,
    first,
    further,
    further_samples,
    modes,
    readings,
    related,
    sampled,
    shortest,
    smaller,
)
from seatrial.checker._phases.conclusion import conclude
from seatrial.checker._phases.known import Known, stopped
from seatrial.checker._phases.question import Listener, Question
from seatrial.checker._phases.searches import Searches
from seatrial.checker.case import follow_mutant
from seatrial.checker.report import Report
from seatrial.checker.search._stop import CTRL_C
from seatrial.checker.search.budget import Budget, time_limit
from seatrial.core._note import Note, NoteKind
from seatrial.core.errors import WrongUsage
from seatrial.support.text import say

Phase = Callable[[Question, Known], Known]


def _search_first(question: Question, known: Known) -> Known:
    """Run the first search. If it is postponed, run `EARLY_PHASES` until one of them has an answer."""
    known = first.search(question, known)
    for phase in cycle(EARLY_PHASES):
        result = known.report.result
        if not known.is_postponed or result.violated or result.interrupted:
            break
        known = _run_phases(question, known, [phase])
    return known


PHASES = (
    # The search that the user has asked for. Only this one can make a check VACUOUS.
    _search_first,
    # If it started from a story that is ambiguous: the same search with the story's other meaning.
    readings.compare,
    # For the user's code: random runs with the faults that the first search has left out.
    sampled.sample_faults,
    # With a time limit: the further searches below, until half of the time has passed.
    further.search_until_halfway,
    # With a time limit: random runs, because the time may run out before their turn.
    sampled.sample_halfway,
    # The scenario's further searches, which cover what the bounds of the first leave out.
    further.search,
    # After a violation: a plain breadth-first search with the user's bounds, for the shortest trace.
    shortest.search,
    # Random runs and recoveries, at sizes that are too large to search.
    sampled.sample,
    # The same searches and samples in the scenarios that have the features which the mutant changes.
    related.check,
    # For a mutant of the user's: more random runs in all of those scenarios, with rarer events.
    further_samples.sample,
    # Searches with growing bounds, on request or for a mutant of the user's.
    deepened.search,
)

EARLY_PHASES = (
    # Random runs at the user's size.
    sampled.sample_early,
    # The first search with a smaller group.
    smaller.search,
    # The scenario's further searches.
    further.search_early,
    # The first search in full. If a reduction gives no verdict, the engine's search may be postponed too.
    first.search,
)
"""The phases that run while the first search is postponed."""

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
"""The phases for a system that is too large to search, such as a whole cluster, if the user sets no mode."""


def run_check(question: Question, listener: Listener = Listener()) -> Report:  # noqa: B008  # it is immutable
    """Run the phases within the user's time limit. Ctrl-C makes a report without a violation incomplete."""
    started = monotonic()
    question = evolve(question, settings=follow_mutant(question.settings))
    known = Known(Searches(question, listener))
    with time_limit(question.limits.seconds):
        if question.chooses_mode and question.asks_for_all_states:
            known = _run_both_lists(question, known)
        else:
            known = _run_phases(question, known, PHASES_WITHOUT_MODE if question.chooses_mode else PHASES)
    known = known.with_report(conclude(question, known))
    if not question.chooses_mode or question.asks_for_all_states:
        known = advice.add(question, known)
    report = evolve(known.report, total_seconds=monotonic() - started)
    return report.judged_strictly() if question.is_strict else report


def _run_both_lists(question: Question, known: Known) -> Known:
    """Run the check without a mode and, unless that finds a violation, the search that a limit asks for."""
    without_depth = evolve(question, limits=evolve(question.limits, depth=None))
    try:
        plain = _run_phases(without_depth, known, PHASES_WITHOUT_MODE)
    except WrongUsage:  # some parameters suit only the search of all states
        return _run_phases(question, known, PHASES)
    report = plain.report
    if report.result.violated or report.result.interrupted or sampled.finding_of(report):
        return plain
    if limit := Budget().reached(more_bytes=None):
        return plain.with_report(stopped(report, limit))
    notes = [note for note in report.case.notes if note.kind is NoteKind.LAPSE]
    if report.survival and report.verdict == "holds":
        heading = say("The check without a limit HOLDS. It tries sequences of failures instead:")
        notes += [Note(NoteKind.REMARK, text) for text in (heading, *report.survival.summary)]
    return _run_phases(question, known, PHASES).with_notes(*notes)


def _run_phases(question: Question, known: Known, phases: Sequence[Phase]) -> Known:
    """Run some phases in order, until Ctrl-C."""
    for phase in phases:
        try:
            known = phase(question, known)
        except KeyboardInterrupt:  # an engine catches it by itself, to keep its counts
            if not known.has_report:
                raise
            known = known.with_report(stopped(known.report, CTRL_C))
        if known.has_report and known.report.result.interrupted:
            return sampled.with_samples(question, known)  # the early ones may have found something
    return known
