"""What a check does. ``seatrial check`` and `seatrial.check` both call `run_check`.

No single search is both quick and wide, so a check has three parts:

1. `plan` lists its stages, cheapest first, from the `Question` alone. The `Resources`, which are the limits
   and the options of the engine, never choose a stage. A wrong option is refused here.
2. `run_stages` runs them. Each takes the question and the `Outcome` of the earlier ones, and returns its own.
   It is skipped if those have made it needless, as when one has found a violation.
3. `conclude` turns the outcome into a report, without searching.

To add a stage, define a `CheckStage`, and yield it below. ``tests/support/stages.py`` and
``tests/plan/test_plan.py`` list the stages too.
"""

from collections.abc import Iterable, Iterator
from time import monotonic

from attrs import evolve

from seatrial.checker.case import build_case, follow_mutant
from seatrial.checker.plan import cluster, deepening, extra, main, random_runs, related
from seatrial.checker.plan.conclusion import conclude
from seatrial.checker.plan.outcome import Outcome
from seatrial.checker.plan.question import NO_LISTENER, Listener, Method, Question, Resources
from seatrial.checker.plan.refusals import refuse_wrong_options
from seatrial.checker.plan.searcher import Searcher
from seatrial.checker.plan.stage import CheckStage
from seatrial.checker.report import Report, StageSummary
from seatrial.checker.search.budget import time_limit
from seatrial.core.strategy import Generator
from seatrial.support.cleanup import with_cleanup


@with_cleanup
def run_check(question: Question, resources: Resources, listener: Listener = NO_LISTENER) -> Report:
    """Run the plan of a question, and return the report. Raises WrongUsage for a wrong option."""
    started = monotonic()
    question = evolve(question, settings=follow_mutant(question.settings))
    stages = plan(question)
    refuse_wrong_options(question, resources, stages)
    with time_limit(resources.limits.seconds):
        start = Outcome()
        if question.method is Method.RANDOM and not question.is_about_events:
            start = random_runs.without_search(build_case(question.settings), question.never)
        outcome, summaries = run_stages(stages, question, start, Searcher(question, resources, listener))
    report = conclude(question, outcome, resources.limits)
    report = evolve(report, stages=summaries, total_seconds=monotonic() - started)
    return report.judged_strictly() if question.is_strict else report


def run_stages(
    stages: Iterable[CheckStage], question: Question, outcome: Outcome, searcher: Searcher
) -> tuple[Outcome, tuple[StageSummary, ...]]:
    """Continue from an outcome with some stages. Return the final outcome, and a summary of each stage."""
    summaries = []
    for stage in stages:
        started = monotonic()
        states_before = searcher.states
        before = outcome
        outcome = stage.perform(question, before, searcher)
        phrase = stage.describe(before, outcome, searcher.states - states_before)
        summaries.append(StageSummary(stage.purpose, stage.method.value, phrase, monotonic() - started))
    return outcome, tuple(summaries)


def plan(question: Question) -> tuple[CheckStage, ...]:
    """Return the stages that answer a question, in order."""
    stages = _cluster_stages(question) if question.is_about_events else _stages(question)
    return tuple(stage for stage in stages if question.method in {None, stage.method})


def _stages(question: Question) -> Iterator[CheckStage]:
    """Yield the stages for a model whose states a search can visit."""
    strategy = question.strategy
    has_scripts = strategy.offers(Generator.SCRIPTS) and not question.has_own_bounds
    # A simple bug should not wait for a large search, so only its first states come before the other stages.
    yield main.FIRST_STATES if question.may_be_large else main.ALL_STATES
    if strategy.offers(Generator.FAULTY_WALKS) and question.has_own_code:
        yield random_runs.faulty_runs()
    further = [*_further_stages(question, has_scripts=has_scripts)]
    mutant = question.settings.mutant
    if mutant and question.has_own_mutant and strategy.has_slow_searches(mutant):
        further.sort(key=lambda stage: stage.method is not Method.RANDOM)
    yield from further
    if question.method is Method.RANDOM or (question.may_be_large and question.has_own_properties):
        yield random_runs.WALKS
    if question.may_be_large:
        if strategy.smaller_groups(question.given):
            yield main.SMALLER_GROUPS
        yield main.REMAINING_STATES
    if question.may_be_large or question.main_reduction:
        yield main.SHORTEST_TRACE
    if question.deepens:
        if has_scripts and question.has_own_mutant:
            yield random_runs.MORE_RUNS
        yield deepening.LARGER_BOUNDS


def _further_stages(question: Question, *, has_scripts: bool) -> Iterator[CheckStage]:
    """Yield the searches and random runs with other bounds, and those of the related scenarios."""
    if question.allows_other_searches and question.has_extra_searches:
        yield extra.SEARCHES
    if question.has_own_properties and question.method is None:
        yield random_runs.GOALS
    # Only a recovery notices changed rules that are safe because they stall, so they get it with --no-deepen.
    if has_scripts and (
        question.allows_other_searches or question.scenario.has_other_rules(question.settings.mutant)
    ):
        yield random_runs.recoveries()
    for settings in question.related:
        if question.allows_other_searches:
            yield related.searches_in(settings)
        yield related.runs_in(settings)


def _cluster_stages(question: Question) -> Iterator[CheckStage]:
    """Yield the stages for a system with far too many states, whose failures are tried in sequences."""
    if cluster.needs_first_states(question):
        yield cluster.FIRST_STATES
    yield cluster.EVENTS
    if question.events is None:
        yield cluster.ONE_AT_A_TIME
        yield cluster.RANDOM_RUNS
