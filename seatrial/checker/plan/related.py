"""The stages that check a mutant in a related scenario, which has the features that it changes.

`seatrial.checker.case.follow_mutant` chooses those scenarios. Each gets the searches and random runs of a
check of its own, so naming that scenario repeats a failure.
"""

from functools import partial

from attrs import evolve

from seatrial.checker.case import Case, build_case, try_related
from seatrial.checker.monitoring.deviation import most_deviating
from seatrial.checker.plan import further, random_runs
from seatrial.checker.plan.question import Method
from seatrial.checker.plan.results import Results
from seatrial.checker.plan.stage import Stage
from seatrial.checker.report import SearchSummary
from seatrial.core.strategy import Generator
from seatrial.support.text import Identifier, say

MAX_STATES = 2_000_000
"""The limit on the first search of a related scenario, for which the user's bounds may be far too large."""


def searches_in(scenario: str) -> Stage:
    """Return the stage of the exhaustive searches of a related scenario."""
    return Stage(say("searches of {}", Identifier(scenario)), Method.STATES, partial(_search, scenario))


def stories_in(scenario: str) -> Stage:
    """Return the stage of the random runs of a related scenario."""
    return Stage(say("random runs of {}", Identifier(scenario)), Method.RANDOM, partial(_sample, scenario))


def _case_of(scenario: str, results: Results) -> Case | None:
    """Return the case of a related scenario. If the user's parameters rule it out, note that once."""
    if scenario not in results.related:
        settings = results.question.settings
        selected = evolve(
            settings, related=tuple(item for item in settings.related if item.scenario == scenario)
        )
        results.related[scenario] = next(try_related(selected, build_case, results.notes.append), None)
    return results.related[scenario]


def _search(scenario: str, results: Results) -> None:
    case = _case_of(scenario, results)
    if case is None or case.origin is None:
        return
    base = results.later_run({})
    base = evolve(base, settings=case.origin, engine=evolve(base.engine, symmetric=False))
    report = results.searches.run(base.at_most(MAX_STATES))
    results.note_stop(report.result)
    summaries: list[SearchSummary] = []
    if report.result.violated:
        results.found = report
    elif not case.has_own_bounds:
        further.run_jobs(results, base, report, further.jobs_after(results, report), summaries)
    calls = (summary.rule_calls for summary in summaries)
    results.rule_calls = most_deviating(results.rule_calls, report.rule_calls, *calls)


def _sample(scenario: str, results: Results) -> None:
    if results.sampling and results.sampling.finding:
        return
    if case := _case_of(scenario, results):
        random_runs.sample(results, case, random_runs.sources_of(results, case, Generator.STORIES))
