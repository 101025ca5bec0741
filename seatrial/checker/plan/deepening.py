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
from seatrial.checker.plan import work
from seatrial.checker.plan.frontier import Frontier, Increments, Values
from seatrial.checker.plan.outcome import Outcome
from seatrial.checker.plan.question import Method, Question
from seatrial.checker.plan.search_run import SearchRun
from seatrial.checker.plan.searcher import Searcher
from seatrial.checker.plan.stage import CheckStage
from seatrial.checker.report import Report
from seatrial.checker.search.budget import Budget, LimitReached
from seatrial.checker.search.runs import states_of, usage
from seatrial.checker.search.stop import CTRL_C, StopReason
from seatrial.checker.search.verdict import Limits, Result, Verdict, Violation
from seatrial.core.note import Note, NoteKind, Output
from seatrial.support.shrinking import Shrinking, keeping_failure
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

CUT_SHORT = Note(NoteKind.UNFINISHED, say("the larger bounds that a check without a limit tries"))

EXHAUSTED = frozenset({Verdict.HOLDS, Verdict.VACUOUS, Verdict.UNDETERMINED})

LookaheadResult = tuple[Mapping[str, int], Violation]
"""The bounds that a violation needs, and the violation."""


def _can_deepen(_: Question, earlier: Outcome) -> bool:
    return not earlier.is_decided and earlier.main.result.verdict in EXHAUSTED


def deepen(question: Question, earlier: Outcome, searcher: Searcher) -> Outcome:
    """Raise the bounds of the main search until a violation, the user's time limit, or else a fixed work.

    A time limit may end this stage without making the check incomplete. The report then has a note if a check
    without a limit would have gone further.
    """
    is_requested = bool(question.deepen)
    frontier = Frontier(
        earlier.main, tries_parameters=is_requested, kept=() if is_requested else question.given
    )
    if frontier.smallest() is None:
        return Outcome(notes=NOTHING_GROWS if is_requested else ())
    return _Deepening(question, earlier, searcher, frontier).run()


LARGER_BOUNDS = CheckStage(
    "larger-bounds", deepen, _can_deepen, method=Method.STATES, purpose=say("ever larger bounds")
)


class _Deepening:
    """The searches of one call of `deepen`."""

    def __init__(self, question: Question, earlier: Outcome, searcher: Searcher, frontier: Frontier) -> None:
        self._question = question
        self._searcher = searcher
        self._frontier = frontier
        self._first = earlier.main
        self._best = earlier.main
        self._outcome = Outcome()
        self._base = evolve(searcher.later_run({}), never=question.never)
        self._limits = searcher.resources.later_limits
        self._clock = Budget()
        self._budget = inf if self._limits.seconds else work.budget_of(question, earlier)
        self._work_of_runs = work.work_of_runs(earlier)
        self._work_per_state = (
            COMPILED_STATE if self._first.result.method else self._work_per_state_of(self._first)
        )
        self._runs = 0
        self._increments: Increments | None = None
        self._is_cut_short = False

    def run(self) -> Outcome:
        with suppress(KeyboardInterrupt, LimitReached), keeping_failure() as shrinking:
            while increments := self._choose_bounds():
                increments, violation = self._look_ahead(increments)
                run = self._base.with_settings(given=self._frontier.values(increments))
                report = self._search(run, violation, shrinking)
                if report.result.verdict is Verdict.INCOMPLETE:
                    self._is_cut_short = not _is_out_of_work(report.result, self._limits)
                    break
                if report.result.verdict in EXHAUSTED:
                    self._record_pass(increments, run, report)
                elif self._is_failure(increments, run, report.result):
                    return Outcome(found=evolve(report, deepened=self._frontier.summary(None, self._runs)))
                else:
                    self._set_aside(increments, run, report)
        return self._without_failure()

    @property
    def _work(self) -> float:
        return self._searcher.work + self._work_of_runs

    def _choose_bounds(self) -> Increments | None:
        """Return the bounds of the next search, or None if there are none or the budget is used up."""
        self._increments = self._frontier.smallest()
        return self._increments if self._work < self._budget and self._clock.seconds_left else None

    def _look_ahead(self, increments: Increments) -> tuple[Increments, Violation | None]:
        """Make random runs if it is their turn. If one fails, return its bounds in place of `increments`."""
        frontier = self._frontier
        is_power_of_two = len(frontier.sizes).bit_count() == 1
        if not is_power_of_two or self._searcher.is_slow or not frontier.can_look_ahead:
            return increments, None
        wider = frontier.lookahead_values(self._runs // LOOKAHEAD_RUNS)
        found = run_lookahead(self._first.case, wider, self._runs, self._limits.memory, LOOKAHEAD_RUNS)
        self._runs += LOOKAHEAD_RUNS
        self._work_of_runs += LOOKAHEAD_RUNS * LOOKAHEAD_STEPS * work.STEP / 4  # most end early
        if found is None:
            return increments, None
        needs, violation = found
        self._increments = frontier.needed(needs)
        return self._increments, violation

    def _search(self, run: SearchRun, violation: Violation | None, shrinking: Shrinking) -> Report:
        """Search with the work that is left. If that is too little, report a random run's `violation`."""
        if shrinking.is_interrupted:  # only build the report
            run = run.at_most(1)
        report = self._searcher.run_once(_within(run, (self._budget - self._work) / self._work_per_state))
        self._work_per_state = self._work_per_state_of(report)
        if shrinking.is_interrupted:
            report = evolve(report, result=evolve(report.result, stop=CTRL_C))
        if violation is not None and report.result.verdict is Verdict.INCOMPLETE:
            return _attach_violation(report, violation, self._first.case)
        return report

    def _work_per_state_of(self, report: Report) -> float:
        total = work.work_of(report, is_slow=self._searcher.is_slow)
        return max(total / max(report.result.states, 1), COMPILED_STATE)

    def _record_pass(self, increments: Increments, run: SearchRun, report: Report) -> None:
        self._frontier.add(increments, report)
        self._outcome = self._outcome.then(Outcome(rule_calls=report.rule_calls))
        # Larger bounds may turn a vacuous verdict into HOLDS, but only a search with all properties counts.
        has_all_properties = run.settings.properties == self._question.settings.properties
        if self._best.result.verdict is not Verdict.HOLDS and has_all_properties:
            self._best = max(self._best, report, key=_informativeness)  # ties keep the earlier report

    def _is_failure(self, increments: Increments, run: SearchRun, result: Result) -> bool:
        """Return whether a violation fails the check.

        It does not if deepening has added a fault unasked, and the correct model fails with that too. A
        replay cannot tell, because the correct model may send other messages on its way there.
        """
        if self._question.deepen or self._frontier.is_named(increments):
            return True
        control = evolve(run.with_settings(mutant=None), never=())
        correct = self._searcher.run_once(control.at_most(max(CONTROL_STATES, 2 * result.states))).result
        return correct.verdict is not result.verdict or not set(result.violated) <= set(correct.violated)

    def _set_aside(self, increments: Increments, run: SearchRun, report: Report) -> None:
        """Note a violation that is not the mutant's, and keep later searches away from it."""
        self._outcome = self._outcome.then(Outcome(notes=(_not_the_mutant(report),)))
        is_added = run.settings.properties and set(report.result.violated) & set(report.case.added)
        if is_added and self._question.settings.property is None:
            # The other properties must still meet these bounds, or adding one could hide a bug.
            self._base = self._base.with_settings(properties=())
            self._frontier.can_look_ahead = False
        else:
            self._frontier.exclude(increments)

    def _without_failure(self) -> Outcome:
        """Return the most informative pass, with a note if a limit has taken away some of the usual work."""
        has_work_left = self._increments is not None and self._work < work.BUDGET
        notes = (CUT_SHORT,) if has_work_left and (self._is_cut_short or not self._clock.seconds_left) else ()
        main = evolve(self._best, deepened=self._frontier.summary(self._increments, self._runs))
        return self._outcome.then(Outcome(main_report=main, notes=notes))


def _is_out_of_work(result: Result, limits: Limits) -> bool:
    """Return whether a search has stopped at the budget of deepening, rather than at the user's `limits`."""
    is_capped = result.stop is not None and result.stop.reason is StopReason.STATES
    return is_capped and not limits.reached(result.states, result.depth)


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
