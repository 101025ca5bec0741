"""The stages of random runs. `checker.fuzzing.sampling` makes the runs.

It is slow to import, so that is done only once a stage is due.
"""

from collections.abc import Iterable
from typing import TYPE_CHECKING

from attrs import evolve

from seatrial.checker.case import Case, CaseSettings, build_case
from seatrial.checker.check import check_never
from seatrial.checker.finding import RANDOM_RUNS
from seatrial.checker.plan.question import Method
from seatrial.checker.plan.results import Results
from seatrial.checker.plan.stage import Stage
from seatrial.checker.plan.work import STEP, budget_of
from seatrial.checker.report import Report
from seatrial.checker.search.budget import Budget
from seatrial.checker.search.stop import CTRL_C, Stop, StopReason
from seatrial.checker.search.verdict import not_started
from seatrial.checker.start import given_parameters
from seatrial.core.strategy import Generator, Source, strategy_of
from seatrial.registry.modules import is_reference
from seatrial.support.text import say

if TYPE_CHECKING:
    from seatrial.checker.fuzzing.series import Series

SHARE = 0.6
"""The share of the remaining work that `MORE_STORIES` gets. Deepening has the rest."""

ROUNDS = (0.25, 1)
"""The part of that share which has been used after each round. With rounds, no bug waits for all the runs of
another size or scenario."""

NOT_EXHAUSTIVE = Stop(StopReason.UNDECIDED, say("random runs do not visit every state"))


def sample(results: Results, case: Case, sources: Iterable[Source], **changes: object) -> None:
    """Make the runs of some sources. The `changes` replace attributes of the user's `Subject`."""
    from seatrial.checker.fuzzing.sampling import MAX_FAILURES, Sampling, series_for  # noqa: PLC0415
    from seatrial.checker.fuzzing.series import Subject  # noqa: PLC0415

    question = results.question
    if results.sampling is None:
        results.sampling = Sampling(MAX_FAILURES if question.searches_further else 1)
    subject = evolve(Subject(case, question.given, question.never), **changes)  # type: ignore[arg-type]
    _continue(results, [series_for(subject, source) for source in sources], 1)
    results.stop = results.sampling.stop or results.stop


def sources_of(results: Results, case: Case, generator: Generator) -> list[Source]:
    """Return the sources of a case's scenario that have one generator."""
    return strategy_of(case.scenario).sources_with(generator, results.question.given)


def main_case(results: Results, settings: CaseSettings) -> Case:
    """Return the case of the main search. If none has run, build it, with a report that nothing holds."""
    if not results.has_main:
        case = build_case(settings)
        check_never(case, results.question.never)
        results.main = Report(case, not_started(NOT_EXHAUSTIVE, RANDOM_RUNS), None)
    return results.main.case


def _continue(results: Results, series: "list[Series]", effort: float, seconds: float | None = None) -> None:
    """Give each series a turn, and count the steps of stories as work."""
    assert results.sampling is not None
    stories = [each for each in series if each.source.generator is Generator.STORIES]
    before = sum(each.counts.steps for each in stories)
    results.sampling.run(
        series, effort, evolve(results.resources.later_limits, seconds=seconds, states=None, depth=None)
    )
    results.searches.work += (sum(each.counts.steps for each in stories) - before) * STEP


def _walk(results: Results, case: Case, sources: Iterable[Source]) -> None:
    """Make walks, which also keep the parameters that the user gave a starting run."""
    question = results.question
    kept = dict.fromkeys({*question.given, *given_parameters(question.settings.start_from)})
    sample(results, case, sources, given=kept, recovers=question.method is Method.RANDOM)


def _with_faults(results: Results) -> None:
    """Test the user's properties with the faults that are off, and their mutant too if it gets no stories."""
    case = main_case(results, results.question.settings)
    lacks_stories = case.has_own_bounds or case.recovery() is None
    if not case.witness and (case.added or (is_reference(case.mutant) and lacks_stories)):
        _walk(results, case, sources_of(results, case, Generator.FAULTY_WALKS))


def _stories(results: Results) -> None:
    case = main_case(results, results.question.settings)
    sample(results, case, sources_of(results, case, Generator.STORIES))


def _walks(results: Results) -> None:
    case = main_case(results, results.question.settings)
    # Beside the main search, these runs only find its violations sooner. A witness asks about the bounds.
    is_wide = results.question.method is Method.RANDOM and not case.witness
    wide = [Source(Generator.WIDE_WALKS)] if is_wide else []
    _walk(results, case, [Source(Generator.WALKS), *wide])


def _lacks_a_search(results: Results) -> bool:
    """Return whether the check is open, and no search has visited every state at the user's size."""
    has_search = results.question.method is not Method.RANDOM and not results.is_main_unfinished
    return not results.is_decided and not has_search


def _more_stories(results: Results) -> None:
    """Continue the stories of all sizes and scenarios, which find more of a mutant's bugs than larger bounds.

    With a time limit, each further round doubles their effort, until half of that time is left.
    """
    sampling = results.sampling
    stories = (
        [each for each in sampling.series if each.source.generator is Generator.STORIES] if sampling else []
    )
    if sampling is None or not stories:
        return
    from seatrial.checker.fuzzing.story_series import STEPS  # noqa: PLC0415

    extra = (budget_of(results.question, has_stall=bool(sampling.finding)) - results.searches.work) * SHARE
    extra /= STEP * STEPS * len(stories)
    if extra <= 0:
        return
    for share in ROUNDS:
        _continue(results, stories, 1 + share * extra)
    seconds = results.resources.limits.seconds
    share = ROUNDS[-1]
    while (
        seconds
        and not (sampling.finding or sampling.stop)
        and (left := Budget().seconds_left - seconds / 2) > 0
    ):
        share *= 2
        _continue(results, stories, 1 + share * extra, left)
    if sampling.stop == CTRL_C:
        raise KeyboardInterrupt
    sampling.stop = None  # this work has no end, so a limit does not make it incomplete


WITH_FAULTS = Stage(say("random runs with the faults that are off by default"), Method.RANDOM, _with_faults)
STORIES = Stage(say("random runs and recoveries"), Method.RANDOM, _stories)
WALKS = Stage(say("random runs with your parameters"), Method.RANDOM, _walks, _lacks_a_search)
MORE_STORIES = Stage(say("more random runs, with rarer events"), Method.RANDOM, _more_stories)
