"""The phase of iterative deepening: search with growing bounds until a violation is found.

Each search raises one bound of an exhausted state space by one, and `Frontier` picks the smallest such space.
Before the 1st, 2nd, 4th, 8th, … of these searches, random runs look ahead with larger bounds. If one finds a
violation, the next search uses the bounds that it needs.
"""

from collections.abc import Mapping
from contextlib import suppress
from functools import partial
from math import ceil, inf

from attrs import evolve

from seatrial.checker._phases.frontier import Frontier, Values
from seatrial.checker._phases.known import Known
from seatrial.checker._phases.question import Extent, Question
from seatrial.checker._phases.run import SearchRun
from seatrial.checker._phases.sampled import finding_of
from seatrial.checker._phases.searches import Searches
from seatrial.checker._phases.work import BUDGET, STEP, work_of
from seatrial.checker.case import Case
from seatrial.checker.monitoring.deviation import most_deviating
from seatrial.checker.report import Report
from seatrial.checker.search._stop import CTRL_C, StopReason
from seatrial.checker.search.budget import Budget, LimitReached
from seatrial.checker.search.engines import REFERENCE
from seatrial.checker.search.inspection import Inspector
from seatrial.checker.search.runs import states_of, usage
from seatrial.checker.search.verdict import Limits, Result, Verdict, Violation
from seatrial.core._note import Note, NoteKind, Output
from seatrial.support.shrinking import keeping_failure
from seatrial.support.text import Identifier, say

REFINING_WORK = BUDGET / 3
"""The work for requested deepening once a further search of the engine has found a violation."""

REFINING_STATES = 400_000
REFINING_RUNS = 100
"""After a violation, default deepening makes one look-ahead with this many runs, and one search."""

CONTROL_STATES = 20_000
"""The least budget of the search that asks whether the correct model has a violation too."""

LOOKAHEAD_RUNS = 500
LOOKAHEAD_STEPS = 100
"""One batch of random look-ahead runs."""

COMPILED_STATE = 0.5
"""The least work for one state."""

NOTHING_GROWS = (
    Note(
        NoteKind.REMARK,
        say(
            "There is nothing to deepen: no integer parameter adds a fault, "
            "or raises a limit that was reached."
        ),
    ),
    Note(
        NoteKind.WARNING,
        "deepen=True found nothing to deepen; set other parameters yourself",
        outputs=Output.WARNING,
    ),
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
        budget = inf if question.fills_time_limit else default_budget(question, found)
        return known.with_report(deepen(question, searches, found, budget))
    # Deepening cannot pass a first search that was not finished.
    if found.trace is None or not found.other_searches or found.other_searches[0].result.stop:
        return known
    if found.other_searches[0].result.method or (question.given and not is_requested):
        return known  # releases have cited the trace at hand for such a check
    first = searches.run(SearchRun(question.given, limits, is_first=True))
    if not is_requested:
        return known.with_report(_refine(searches, found, first, limits))
    budget = inf if question.fills_time_limit else BUDGET
    if not result.method:
        budget = searches.work.spent + REFINING_WORK
    deepened = deepen(question, searches, first, budget) if first.result.verdict in EXHAUSTED else first
    return known.with_report(deepened) if deepened.result.verdict is result.verdict else known


def default_budget(question: Question, report: Report) -> float:
    """Return the work of a check without a time limit. After a stall, the user should not wait as long."""
    is_brief = finding_of(report) and question.extent is not Extent.REQUESTED_DEEPENING
    return BUDGET / 2 if is_brief else BUDGET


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
        if report.result.verdict is found.result.verdict and not (report.result.stop or _is_assumed(report)):
            return evolve(report, deepened=frontier.summary(None, runs))
    return found


def deepen(question: Question, searches: Searches, first: Report, budget: float) -> Report:  # noqa: C901, PLR0912  # one loop
    """Raise the bounds of an exhausted search, and report the first violation.

    If there is none when the work of the check reaches `budget`, at a time limit or at Ctrl-C, return the
    most informative report. It has a note if a check without a limit would have gone further. If deepening
    was requested, it also says if no bound can grow.
    """
    limits = question.limits
    work = searches.work
    clock = Budget()
    is_requested = question.extent is Extent.REQUESTED_DEEPENING
    best = first
    notes = first.case.notes
    runs = 0
    is_cut_short = False
    omits_added = False
    frontier = Frontier(first, tries_parameters=is_requested, kept=() if is_requested else question.given)
    if frontier.smallest() is None:
        return evolve(first, case=first.case.with_notes(*NOTHING_GROWS)) if is_requested else first
    work_per_state = COMPILED_STATE if first.result.method else _work_per_state(first)
    with suppress(KeyboardInterrupt, LimitReached), keeping_failure() as shrinking:
        while (increments := frontier.smallest()) is not None and work.spent < budget and clock.seconds_left:
            found = None
            is_power_of_two = len(frontier.sizes).bit_count() == 1
            if is_power_of_two and best.result.engine != REFERENCE and frontier.can_look_ahead:
                wider = frontier.lookahead_values(runs // LOOKAHEAD_RUNS)
                found = run_lookahead(best.case, wider, runs, limits.memory, LOOKAHEAD_RUNS)
                increments = increments if found is None else frontier.needed(found[0])
                runs += LOOKAHEAD_RUNS
                work.spent += LOOKAHEAD_RUNS * LOOKAHEAD_STEPS * STEP / 4  # most end early
            if shrinking.is_interrupted:  # only build the report
                limits = evolve(limits, states=1)
            run = SearchRun(frontier.values(increments), limits, is_first=True, omits_added=omits_added)
            report = searches.run_once(_within(run, (budget - work.spent) / work_per_state))
            work_per_state = _work_per_state(report)
            if shrinking.is_interrupted:
                report = evolve(report, result=evolve(report.result, stop=CTRL_C))
            if found is not None and report.result.verdict is Verdict.INCOMPLETE:
                report = _attach_violation(report, found[1], best.case)
            if report.result.verdict is Verdict.INCOMPLETE:
                is_cut_short = not _is_out_of_work(report.result, limits)
                break
            is_decisive = is_requested or (question.is_plain_command and frontier.is_named(increments))
            if not is_decisive and _is_innocent(searches, run, report, frontier):
                notes = tuple(dict.fromkeys((*notes, _not_the_mutant(report))))
                # The other properties must still meet these bounds, or adding one could hide a bug.
                if question.settings.property is None and set(report.result.violated) & set(
                    report.case.added
                ):
                    omits_added = True
                    frontier.can_look_ahead = False
                else:
                    frontier.exclude(increments)
                continue
            if report.result.verdict not in EXHAUSTED:
                return evolve(report, deepened=frontier.summary(None, runs))
            frontier.add(increments, report)
            if not omits_added:
                best = max(best, report, key=_informativeness)  # ties keep the earlier report
    if increments is not None and work.spent < BUDGET and (is_cut_short or not clock.seconds_left):
        notes += (Note(NoteKind.UNFINISHED, say("the larger bounds that a check without a limit tries")),)
    return evolve(
        best,
        deepened=frontier.summary(increments, runs),
        case=evolve(best.case, notes=notes),
        rule_calls=most_deviating(best.rule_calls, first.rule_calls),
        samples=first.samples,
        other_searches=first.other_searches,
        skipped_searches=first.skipped_searches,
        cut_short=first.cut_short,
        can_deepen=first.can_deepen,
    )


def _is_innocent(searches: Searches, run: SearchRun, report: Report, frontier: Frontier) -> bool:
    """Return whether a search has found a violation that the mutant has not caused."""
    return _is_assumed(report) or (frontier.is_python_model and _fails_without_mutant(searches, run, report))


def _is_assumed(report: Report) -> bool:
    """Return whether a run violates a property of the user's with the correct rules too.

    Such a property relies on the default bounds, as when it assumes that no server is down.
    """
    case = report.case
    violation = report.result.violation
    if violation is None or violation.property not in case.added:
        return False
    from seatrial.checker.fuzzing.shrink import replayed  # noqa: PLC0415  # slow to import

    correct = case.rebuilt({}, mutant=None)
    return replayed(correct.system, Inspector(correct.checked), violation.actions) is not None


def _fails_without_mutant(searches: Searches, run: SearchRun, report: Report) -> bool:
    """Return whether the correct model has the report's violation too, as when it tolerates no crash.

    A replay cannot tell, because the correct model may send other messages on its way there.
    """
    result = report.result
    if result.verdict in EXHAUSTED:
        return False
    control = evolve(run, is_first=False, omits_mutant=True)
    correct = searches.run_once(control.at_most(max(CONTROL_STATES, 2 * result.states))).result
    return correct.verdict is result.verdict and set(result.violated) <= set(correct.violated)


def _not_the_mutant(report: Report) -> Note:
    names = [*map(Identifier, report.result.violated)]
    return Note(NoteKind.UNFINISHED, say("larger bounds, which violate {} even without the mutant", names))


def _is_out_of_work(result: Result, limits: Limits) -> bool:
    """Return whether a search has stopped at the budget of deepening, rather than at the user's `limits`."""
    is_capped = result.stop is not None and result.stop.reason is StopReason.STATES
    return is_capped and not limits.reached(result.states, result.depth)


def _within(run: SearchRun, states: float) -> SearchRun:
    return run if states == inf else run.at_most(max(ceil(states), 1))


def _work_per_state(report: Report) -> float:
    return max(work_of(report) / max(report.result.states, 1), COMPILED_STATE)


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
