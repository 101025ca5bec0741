"""The phase of iterative deepening: search with growing bounds until a violation is found or time runs out.

Each search raises one bound of an exhausted state space by one, and `Frontier` picks the smallest such space.
Before the 1st, 2nd, 4th, 8th, … of these searches, random runs look ahead with larger bounds. If one finds a
violation, the next search uses the bounds that it needs.
"""

from collections.abc import Mapping
from contextlib import suppress
from functools import partial

from attrs import evolve

from seatrial.checker._phases.frontier import Frontier, Values
from seatrial.checker._phases.known import Known
from seatrial.checker._phases.question import Extent, Question
from seatrial.checker._phases.run import SearchRun
from seatrial.checker._phases.sampled import finding_of
from seatrial.checker._phases.searches import Searches
from seatrial.checker.case import Case
from seatrial.checker.report import Report
from seatrial.checker.search._stop import CTRL_C
from seatrial.checker.search.budget import Budget, LimitReached, ending_early, time_limit
from seatrial.checker.search.engines import REFERENCE
from seatrial.checker.search.runs import states_of, usage
from seatrial.checker.search.verdict import Limits, Verdict, Violation
from seatrial.core._note import Note, NoteKind, Output
from seatrial.support.shrinking import keeping_failure
from seatrial.support.text import say

DEFAULT_SECONDS = 60.0
"""The default time limit. It counts from the start of the check, but does not stop the earlier phases."""

REFINING_SECONDS = 20.0
"""The time for requested deepening once a further search of the engine has found a violation."""

REFINING_STATES = 400_000
REFINING_RUNS = 100
"""After a violation, default deepening makes one look-ahead with this many runs, and one search."""

LOOKAHEAD_RUNS = 500
LOOKAHEAD_STEPS = 100
"""One batch of random look-ahead runs."""

NOTHING_GROWS = say(
    "There is nothing to deepen: no integer parameter adds a fault, or raises a limit that was reached."
)

EXHAUSTED = frozenset({Verdict.HOLDS, Verdict.VACUOUS, Verdict.UNDETERMINED})

LookaheadResult = tuple[Mapping[str, int], Violation]
"""The bounds that a violation needs, and the violation."""


def search(question: Question, known: Known) -> Known:
    """Run iterative deepening, if it is enabled and the check has passed so far.

    If a search after the first has found a violation, deepening still runs briefly. If it finds one too, its
    trace is reported. The command thus gives the same trace id with or without further searches, which
    matters because that id may have been cited.
    """
    limits = question.limits
    searches = known.searches
    is_requested = question.extent is Extent.REQUESTED_DEEPENING
    result = known.report.result
    # Deepening replaces a reduction with the engine's search, which might not finish.
    if result.verdict in EXHAUSTED and not result.method and question.allows_deepening and not is_requested:
        known = known.with_report(evolve(known.report, can_deepen=True))
    found = known.report
    if not question.extent.deepens:
        return known
    if result.verdict in EXHAUSTED:
        # After a stall, the user has something to fix, and should not wait for the whole minute.
        is_brief = finding_of(found) and not is_requested and not limits.seconds
        with known.deepening_deadline, ending_early(DEFAULT_SECONDS / 2 if is_brief else 0):
            return known.with_report(deepen(searches, found, limits, is_requested=is_requested))
    # Deepening cannot pass a first search that was not finished.
    if found.trace is None or not found.other_searches or found.other_searches[0].result.stop:
        return known
    first = searches.run(SearchRun(question.given, limits, is_first=True))
    if not is_requested:
        return known.with_report(_refine(searches, found, first, limits))
    with time_limit((limits.seconds or DEFAULT_SECONDS) if result.method else REFINING_SECONDS):
        deepened = deepen(searches, first, limits) if first.result.verdict in EXHAUSTED else first
    return known.with_report(deepened) if deepened.result.verdict is result.verdict else known


def _refine(searches: Searches, found: Report, first: Report, limits: Limits) -> Report:
    """Run one search of deepening. Return its report if it has a violation, or else `found`."""
    frontier = Frontier(first)
    increments = frontier.smallest()
    if increments is None:
        return found
    with suppress(KeyboardInterrupt, LimitReached):
        runs = 0 if first.result.engine == REFERENCE else REFINING_RUNS
        if runs and (
            ahead := run_lookahead(first.case, frontier.lookahead_values(0), 0, limits.memory, runs)
        ):
            increments = frontier.needed(ahead[0])
        report = searches.run_once(
            SearchRun(frontier.values(increments), limits, is_first=True).at_most(REFINING_STATES)
        )
        if report.result.verdict is found.result.verdict and not report.result.stop:
            return evolve(report, deepened=frontier.summary(None, runs))
    return found


def deepen(searches: Searches, first: Report, limits: Limits, *, is_requested: bool = False) -> Report:
    """Raise the bounds of an exhausted search, and report the first violation.

    If there is none at the enclosing `time_limit` or at Ctrl-C, return the most informative report. If
    deepening `is_requested`, parameters that are not named after their bounds grow too, and the report says
    if none can.
    """
    budget = Budget()
    best = first
    runs = 0
    frontier = Frontier(first, tries_parameters=is_requested)
    if frontier.smallest() is None:
        warning = f"{first.case.name}: deepen=True found nothing to deepen; set other parameters yourself"
        notes = Note(NoteKind.REMARK, NOTHING_GROWS), Note(NoteKind.WARNING, warning, outputs=Output.WARNING)
        return evolve(first, case=first.case.with_notes(*notes)) if is_requested else first
    with suppress(KeyboardInterrupt, LimitReached), keeping_failure() as shrinking:
        while (increments := frontier.smallest()) is not None and budget.seconds_left:
            found = None
            is_power_of_two = len(frontier.sizes).bit_count() == 1
            if is_power_of_two and best.result.engine != REFERENCE and frontier.has_only_named_bounds:
                wider = frontier.lookahead_values(runs // LOOKAHEAD_RUNS)
                found = run_lookahead(best.case, wider, runs, limits.memory, LOOKAHEAD_RUNS)
                increments = increments if found is None else frontier.needed(found[0])
                runs += LOOKAHEAD_RUNS
            if shrinking.is_interrupted:  # only build the report
                limits = evolve(limits, states=1)
            report = searches.run_once(SearchRun(frontier.values(increments), limits, is_first=True))
            if shrinking.is_interrupted:
                report = evolve(report, result=evolve(report.result, stop=CTRL_C))
            if found is not None and report.result.verdict is Verdict.INCOMPLETE:
                report = _attach_violation(report, found[1], best.case)
            if report.result.verdict is Verdict.INCOMPLETE:
                break
            if report.result.verdict not in EXHAUSTED:
                return evolve(report, deepened=frontier.summary(None, runs))
            frontier.add(increments, report)
            best = max(best, report, key=_informativeness)  # ties keep the earlier report
    return evolve(
        best,
        deepened=frontier.summary(increments, runs),
        case=evolve(best.case, notes=first.case.notes),
        samples=first.samples,
        other_searches=first.other_searches,
        cut_short_by=first.cut_short_by,
        can_deepen=first.can_deepen,
    )


def run_lookahead(
    case: Case, wider: Values, seed: int, memory: int | None, runs: int
) -> LookaheadResult | None:
    """Make random runs with larger bounds. Return any violation, shrunk, and the bounds that it needs."""
    from seatrial.checker.fuzzing._runs import run_at_random  # noqa: PLC0415  # slow to import
    from seatrial.checker.fuzzing.plan import Plan  # noqa: PLC0415

    case = Budget(Limits(memory=memory)).call(partial(case.rebuilt, wider))
    violation = run_at_random(case, Plan(runs, LOOKAHEAD_STEPS, seed), memory).violation
    if violation is None:
        return None
    return usage(case.system, states_of(case.system, violation.actions)), violation


def _informativeness(report: Report) -> tuple[bool, int]:
    """Rank a report: first by whether it holds, then by how often the mutated rule differed."""
    return report.result.verdict is Verdict.HOLDS, report.rule_calls.deviations if report.rule_calls else 0


def _attach_violation(report: Report, violation: Violation, earlier: Case) -> Report:
    """Attach a violation found by a random run to the report of an incomplete search."""
    case = report.case
    if not case.checked:  # time ran out before the model was built
        case = earlier.rebuilt(case.parameters)
    violated = (violation.property,)
    result = evolve(report.result, verdict=Verdict.VIOLATED, violation=violation, violated=violated)
    return evolve(
        report, case=case, result=result, trace=case.trace_of(violation), rule_calls=case.rule_calls()
    )
