"""The stages of random runs. `checker.fuzzing.sampling` makes the runs.

It is slow to import, so that is done only once a stage is due.
"""

from collections.abc import Collection, Iterable
from functools import partial

from attrs import evolve

from seatrial.checker.case import Case
from seatrial.checker.check import check_never
from seatrial.checker.finding import RANDOM_RUNS
from seatrial.checker.plan.outcome import Outcome
from seatrial.checker.plan.question import Method, Question
from seatrial.checker.plan.searcher import Searcher
from seatrial.checker.plan.stage import CheckStage
from seatrial.checker.plan.work import STEP, budget_of, work_of_runs
from seatrial.checker.report import Report
from seatrial.checker.search.budget import Budget
from seatrial.checker.search.stop import CTRL_C, Stop, StopReason
from seatrial.checker.search.verdict import Limits, not_started
from seatrial.checker.start import given_parameters
from seatrial.core.strategy import Generator, Source, strategy_of
from seatrial.registry.modules import is_reference
from seatrial.support.text import say

SHARE = 0.6
"""The share of the remaining work that `MORE_RUNS` gets. Deepening has the rest."""

ROUNDS = (0.25, 1)
"""The part of that share which has been used after each round. With rounds, no bug waits for all the runs of
another size or scenario."""

NOT_EXHAUSTIVE = Stop(StopReason.UNDECIDED, say("random runs do not visit every state"))


_stage = partial(CheckStage, method=Method.RANDOM)


def without_search(case: Case, never: Collection[str] = ()) -> Outcome:
    """Return the outcome from which random runs start if no search precedes them: nothing holds yet."""
    check_never(case, never)
    return Outcome(main_report=Report(case, not_started(NOT_EXHAUSTIVE, RANDOM_RUNS), None))


def sample(
    case: Case,
    sources: Iterable[Source],
    question: Question,
    earlier: Outcome,
    searcher: Searcher,
    *,
    effort: float = 1,
) -> Outcome:
    """Add the runs of some sources to those of the earlier stages."""
    from seatrial.checker.fuzzing.sampling import MAX_FAILURES, Sampling, runs_for  # noqa: PLC0415
    from seatrial.checker.fuzzing.source_runs import Subject  # noqa: PLC0415

    # Walks keep the parameters of a starting run too, and read only their names. Scripts skip such a run.
    given = {**dict.fromkeys(given_parameters(question.settings.start_from)), **question.given}
    subject = Subject(case, given, question.never, question.disabled, question.recovers)
    sampling = earlier.sampling or Sampling(MAX_FAILURES if question.allows_other_searches else 1)
    sampling = sampling.continued(
        [runs_for(subject, source) for source in sources], effort, _limits(searcher)
    )
    return Outcome(sampling=sampling, stop=sampling.stop)


def _limits(searcher: Searcher, seconds: float | None = None) -> Limits:
    """Return the limits of random runs. The user's time limit applies to the whole check anyway."""
    return evolve(searcher.resources.later_limits, seconds=seconds, states=None, depth=None)


def generate(
    question: Question,
    earlier: Outcome,
    searcher: Searcher,
    *,
    generator: Generator,
    effort: float,
    case: Case | None = None,
) -> Outcome:
    """Make the runs of one generator, in the `case` or else in that of the main search."""
    case = case or earlier.main.case
    sources = strategy_of(case.scenario).sources_with(generator, question.given)
    return sample(case, sources, question, earlier, searcher, effort=effort)


def recoveries(
    effort: float = 1, case: Case | None = None, generator: Generator = Generator.SCRIPTS
) -> CheckStage:
    """Return the stage of the scenario's own scripts of failures, and the recoveries from them."""
    run = partial(generate, generator=generator, effort=effort, case=case)
    return _stage("recoveries", run, purpose=say("random runs and recoveries"))


def faulty_runs(effort: float = 1) -> CheckStage:
    """Return the stage of the runs with the faults that are off by default."""
    run = partial(generate, generator=Generator.FAULTY_WALKS, effort=effort)
    purpose = say("random runs with the faults that are off by default")
    return _stage("faulty-runs", run, _has_untested_code, purpose=purpose)


def _has_untested_code(_: Question, earlier: Outcome) -> bool:
    """Return whether the user has code that `recoveries` leaves out: any property, and some mutants."""
    if not earlier.is_open:
        return False
    case = earlier.main.case
    lacks_scripts = case.has_own_bounds or case.recovery() is None
    return bool(case.added or (is_reference(case.mutant) and lacks_scripts))


def _walk(question: Question, earlier: Outcome, searcher: Searcher) -> Outcome:
    case = earlier.main.case
    # Beside the main search, these runs only find its violations sooner. A witness asks about the bounds.
    is_alone = question.method is Method.RANDOM
    wide = [Source(Generator.WIDE_WALKS)] if is_alone and not case.witness else []
    question = evolve(question, recovers=is_alone)
    return sample(case, [Source(Generator.WALKS), *wide], question, earlier, searcher)


def _judge_goals(question: Question, earlier: Outcome, searcher: Searcher) -> Outcome:
    return sample(earlier.main.case, [Source(Generator.WALKS)], question, earlier, searcher)


def _has_own_goals(_: Question, earlier: Outcome) -> bool:
    return earlier.is_open and bool(earlier.main.case.goals)


def _lacks_a_search(question: Question, earlier: Outcome) -> bool:
    """Return whether the check is open, and no search has visited every state at the user's size."""
    has_search = question.method is not Method.RANDOM and not earlier.is_main_unfinished
    return not earlier.is_decided and not has_search


def _continue_scripts(question: Question, earlier: Outcome, searcher: Searcher) -> Outcome:
    """Continue the scripts of all sizes and scenarios, which find more of a mutant's bugs than larger bounds.

    With a time limit, each further round doubles their effort, until half of that time is left.
    """
    from seatrial.checker.fuzzing.script_runs import STEPS  # noqa: PLC0415

    sampling = earlier.sampling
    work = (budget_of(question, earlier) - (searcher.work + work_of_runs(earlier))) * SHARE
    if sampling is None or not sampling.scripts or work <= 0:
        return Outcome()
    effort = work / (STEP * STEPS * sum(runs.source.weight for runs in sampling.scripts))
    seconds = searcher.resources.limits.seconds
    try:
        for share in ROUNDS:
            sampling = sampling.continued(sampling.scripts, 1 + share * effort, _limits(searcher))
        while (
            seconds
            and not (sampling.finding or sampling.stop)
            and (left := Budget().seconds_left - seconds / 2) > 0
        ):
            effort *= 2
            sampling = sampling.continued(sampling.scripts, 1 + effort, _limits(searcher, left))
    except KeyboardInterrupt:  # between two rounds, of which the first may have found a violation
        sampling = evolve(sampling, stop=CTRL_C)
    if sampling.stop == CTRL_C:
        return Outcome(sampling=sampling, stop=CTRL_C)
    return Outcome(sampling=evolve(sampling, stop=None))  # this work has no end, so no limit cuts it short


WALKS = _stage("random-runs", _walk, _lacks_a_search, purpose=say("random runs with your parameters"))
GOALS = _stage("goals", _judge_goals, _has_own_goals, purpose=say("recoveries that judge your goals"))
MORE_RUNS = _stage("more-runs", _continue_scripts, purpose=say("more random runs, with rarer events"))
