"""What a check does. ``seatrial check`` and `seatrial.check` both call `run_check`.

No single search is both quick and wide, so a check has several stages. `plan` lists them, cheapest first,
from the `Question` alone. `run_check` runs them until one finds a violation or a limit ends the check. The
`Resources`, which are the limits and the options of the engine, never choose a stage.

A stage does nothing if an earlier one has made it needless, as when the main search has ended within its
first states. To add a stage, write a function that takes the `Results`, and yield it below.
"""

from collections.abc import Iterator
from time import monotonic

from attrs import evolve

from seatrial.checker.case import follow_mutant
from seatrial.checker.plan import cluster, deepening, further, main, random_runs, related
from seatrial.checker.plan.conclusion import conclude
from seatrial.checker.plan.question import NO_LISTENER, Listener, Method, Question, Resources
from seatrial.checker.plan.refusals import refuse_unused_options
from seatrial.checker.plan.results import Results
from seatrial.checker.plan.stage import Stage
from seatrial.checker.report import Report
from seatrial.checker.search.budget import time_limit
from seatrial.core.strategy import Generator
from seatrial.support.cleanup import with_cleanup


def plan(question: Question) -> tuple[Stage, ...]:
    """Return the stages that answer a question, in order."""
    stages = _cluster_stages(question) if question.is_about_events else _stages(question)
    return tuple(stage for stage in stages if question.method in {None, stage.method})


def _stages(question: Question) -> Iterator[Stage]:  # noqa: C901  # the plan reads best in one piece
    """Yield the stages for a model whose states a search can visit."""
    strategy = question.strategy
    has_stories = strategy.offers(Generator.STORIES) and not question.has_own_bounds
    # A simple bug should not wait for a large search, so only its first states come before the other stages.
    yield main.FIRST_STATES if question.may_be_large else main.ALL_STATES
    if strategy.offers(Generator.FAULTY_WALKS) and question.has_own_code:
        yield random_runs.WITH_FAULTS
    if question.searches_further and question.has_further_searches:
        yield further.SEARCHES
    if has_stories and (
        question.searches_further or question.scenario.has_other_rules(question.settings.mutant)
    ):
        yield random_runs.STORIES
    for scenario in question.related_scenarios:
        if question.searches_further:
            yield related.searches_in(scenario)
        yield related.stories_in(scenario)
    if question.method is Method.RANDOM or (question.may_be_large and question.has_own_properties):
        yield random_runs.WALKS
    if question.may_be_large:
        if strategy.smaller_groups(question.given):
            yield main.SMALLER_GROUPS
        yield main.REMAINING_STATES
    if question.may_be_large or question.main_reduction:
        yield main.SHORTEST_TRACE
    if question.deepens:
        if has_stories and question.has_own_mutant:
            yield random_runs.MORE_STORIES
        yield deepening.LARGER_BOUNDS


def _cluster_stages(question: Question) -> Iterator[Stage]:
    """Yield the stages for a system with far too many states, whose failures are tried in sequences."""
    has_first_states = cluster.needs_first_states(question)
    if has_first_states:
        yield cluster.FIRST_STATES
    yield cluster.EVENTS
    if question.events is None:
        yield cluster.RANDOM_RUNS
    if has_first_states and question.has_own_code:
        yield cluster.LAST_LEVEL


@with_cleanup
def run_check(question: Question, resources: Resources, listener: Listener = NO_LISTENER) -> Report:
    """Run the plan of a question, and return the report. Raises WrongUsage for an option without effect."""
    started = monotonic()
    question = evolve(question, settings=follow_mutant(question.settings))
    stages = plan(question)
    refuse_unused_options(question, resources, stages)
    results = Results(question, resources, listener)
    with time_limit(resources.limits.seconds):
        outcomes = tuple(stage.perform(results) for stage in stages)
    report = evolve(conclude(results), stages=outcomes, total_seconds=monotonic() - started)
    return report.judged_strictly() if question.is_strict else report
