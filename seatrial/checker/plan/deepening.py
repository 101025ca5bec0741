"""The stage of iterative deepening: search with growing bounds until a violation is found.

Each search raises one bound of an exhausted state space by one, and `Frontier` picks the smallest such space.
Before the 1st, 2nd, 4th, 8th, … of these searches, random runs look ahead with larger bounds. If one finds a
violation, the next search uses the bounds that it needs.
"""

from collections.abc import Mapping
from contextlib import suppress
from functools import partial
from math import ceil, inf

from attrs import evolve

from seatrial.checker.case import Case
from seatrial.checker.monitoring.deviation import most_deviating
from seatrial.checker.plan import work
from seatrial.checker.plan.frontier import Frontier, Values
from seatrial.checker.plan.question import Method
from seatrial.checker.plan.results import Results
from seatrial.checker.plan.search_run import SearchRun
from seatrial.checker.plan.stage import Stage
from seatrial.checker.report import Report
from seatrial.checker.search.budget import Budget, LimitReached
from seatrial.checker.search.runs import states_of, usage
from seatrial.checker.search.stop import CTRL_C, StopReason
from seatrial.checker.search.verdict import Limits, Result, Verdict, Violation
from seatrial.core.note import Note, NoteKind, Output
from seatrial.support.shrinking import keeping_failure
from seatrial.support.text import Identifier, say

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


def _can_deepen(results: Results) -> bool:
    return not results.is_decided and results.main.result.verdict in EXHAUSTED


def deepen(results: Results) -> None:  # noqa: C901, PLR0912, PLR0915  # one loop
    """Raise the bounds of the main search until a violation, the user's time limit, or else a fixed work.

    A time limit may end this stage without making the check incomplete. The report then has a note if a check
    without a limit would have gone further.
    """
    question = results.question
    searches = results.searches
    first = results.main
    limits = results.resources.later_limits
    is_requested = bool(question.deepen)
    frontier = Frontier(first, tries_parameters=is_requested, kept=() if is_requested else question.given)
    if frontier.smallest() is None:
        results.notes += NOTHING_GROWS if is_requested else ()
        return
    has_stall = bool(results.sampling and results.sampling.finding)
    budget = inf if limits.seconds else work.budget_of(question, has_stall=has_stall)
    base = evolve(results.later_run({}), never=question.never)
    clock = Budget()
    best = first
    runs = 0
    is_cut_short = False
    work_per_state = (
        COMPILED_STATE if first.result.method else _work_per_state(first, is_slow=searches.is_slow)
    )
    with suppress(KeyboardInterrupt, LimitReached), keeping_failure() as shrinking:
        while (
            (increments := frontier.smallest()) is not None and searches.work < budget and clock.seconds_left
        ):
            found = None
            is_power_of_two = len(frontier.sizes).bit_count() == 1
            if is_power_of_two and not searches.is_slow and frontier.can_look_ahead:
                wider = frontier.lookahead_values(runs // LOOKAHEAD_RUNS)
                found = run_lookahead(first.case, wider, runs, limits.memory, LOOKAHEAD_RUNS)
                increments = increments if found is None else frontier.needed(found[0])
                runs += LOOKAHEAD_RUNS
                searches.work += LOOKAHEAD_RUNS * LOOKAHEAD_STEPS * work.STEP / 4  # most end early
            run = base.with_settings(given=frontier.values(increments))
            if shrinking.is_interrupted:  # only build the report
                run = run.at_most(1)
            report = searches.run_once(_within(run, (budget - searches.work) / work_per_state))
            work_per_state = _work_per_state(report, is_slow=searches.is_slow)
            if shrinking.is_interrupted:
                report = evolve(report, result=evolve(report.result, stop=CTRL_C))
            if found is not None and report.result.verdict is Verdict.INCOMPLETE:
                report = _attach_violation(report, found[1], first.case)
            result = report.result
            if result.verdict is Verdict.INCOMPLETE:
                is_cut_short = not _is_out_of_work(result, limits)
                break
            if result.verdict in EXHAUSTED:
                frontier.add(increments, report)
                results.rule_calls = most_deviating(results.rule_calls, report.rule_calls)
                if (
                    best.result.verdict is not Verdict.HOLDS
                    and run.settings.properties == question.settings.properties
                ):
                    best = max(best, report, key=_informativeness)  # ties keep the earlier report
            elif (
                is_requested
                or frontier.is_named(increments)
                or not _fails_without_mutant(results, run, result)
            ):
                results.found = evolve(report, deepened=frontier.summary(None, runs))
                return
            else:
                results.notes.append(_not_the_mutant(report))
                # The other properties must still meet these bounds, or adding one could hide a bug.
                has_added = run.settings.properties and set(result.violated) & set(report.case.added)
                if has_added and question.settings.property is None:
                    base = base.with_settings(properties=())
                    frontier.can_look_ahead = False
                else:
                    frontier.exclude(increments)
    if increments is not None and searches.work < work.BUDGET and (is_cut_short or not clock.seconds_left):
        results.notes.append(
            Note(NoteKind.UNFINISHED, say("the larger bounds that a check without a limit tries"))
        )
    results.main = evolve(best, deepened=frontier.summary(increments, runs))


LARGER_BOUNDS = Stage(say("ever larger bounds"), Method.STATES, deepen, _can_deepen)


def _fails_without_mutant(results: Results, run: SearchRun, result: Result) -> bool:
    """Return whether the correct model has a search's violation too, as when it tolerates no crash.

    A replay cannot tell, because the correct model may send other messages on its way there.
    """
    control = evolve(run.with_settings(mutant=None), never=())
    correct = results.searches.run_once(control.at_most(max(CONTROL_STATES, 2 * result.states))).result
    return correct.verdict is result.verdict and set(result.violated) <= set(correct.violated)


def _is_out_of_work(result: Result, limits: Limits) -> bool:
    """Return whether a search has stopped at the budget of deepening, rather than at the user's `limits`."""
    is_capped = result.stop is not None and result.stop.reason is StopReason.STATES
    return is_capped and not limits.reached(result.states, result.depth)


def _work_per_state(report: Report, *, is_slow: bool) -> float:
    return max(work.work_of(report, is_slow=is_slow) / max(report.result.states, 1), COMPILED_STATE)


def _not_the_mutant(report: Report) -> Note:
    names = [*map(Identifier, report.result.violated)]
    return Note(NoteKind.UNFINISHED, say("larger bounds, which violate {} even without the mutant", names))


def _within(run: SearchRun, states: float) -> SearchRun:
    return run if states == inf else run.at_most(max(ceil(states), 1))


def run_lookahead(
    case: Case, wider: Values, seed: int, memory: int | None, runs: int
) -> LookaheadResult | None:
    """Make random runs with larger bounds. Return any violation, shrunk, and the bounds that it needs."""
    from seatrial.checker.fuzzing.plan import Plan  # noqa: PLC0415
    from seatrial.checker.fuzzing.runs import run_at_random  # noqa: PLC0415  # slow to import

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
