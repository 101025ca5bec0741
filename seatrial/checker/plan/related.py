"""The stages that check a mutant in a related scenario, which has the features that it changes.

`seatrial.checker.case.follow_mutant` chooses those scenarios. Each gets the searches and random runs of a
check of its own, so naming that scenario repeats a failure.
"""

from functools import partial

from attrs import evolve

from seatrial.checker.case import CaseSettings, build_case, refusal_note
from seatrial.checker.monitoring.deviation import most_deviating
from seatrial.checker.plan import extra, random_runs
from seatrial.checker.plan.outcome import Outcome, of_limit
from seatrial.checker.plan.question import Method, Question
from seatrial.checker.plan.searcher import Searcher
from seatrial.checker.plan.stage import CheckStage, has_found_nothing
from seatrial.core.errors import WrongUsage
from seatrial.core.strategy import Generator
from seatrial.support.text import Identifier, say

MAX_STATES = 2_000_000
"""The limit on the first search of a related scenario, for which the user's bounds may be far too large."""


def searches_in(settings: CaseSettings) -> CheckStage:
    """Return the stage of the exhaustive searches of a related scenario."""
    purpose = say("searches of {}", Identifier(settings.name))
    return CheckStage("related-searches", partial(_search, settings), method=Method.STATES, purpose=purpose)


def runs_in(settings: CaseSettings, effort: float = 1) -> CheckStage:
    """Return the stage of the random runs of a related scenario."""
    return CheckStage(
        "related-runs",
        partial(_sample, settings, effort),
        has_found_nothing,
        method=Method.RANDOM,
        purpose=say("random runs of {}", Identifier(settings.name)),
    )


def _build(settings: CaseSettings, earlier: Outcome) -> Outcome:
    """Return the case of a related scenario. If the user's parameters rule it out, note that once."""
    name = settings.name
    if name in earlier.related:
        return Outcome(related={name: earlier.related[name]})
    try:
        return Outcome(related={name: build_case(settings)})
    except WrongUsage as error:
        return Outcome(related={name: None}, notes=(refusal_note(settings, error),))


def _search(settings: CaseSettings, question: Question, earlier: Outcome, searcher: Searcher) -> Outcome:
    outcome = _build(settings, earlier)
    (case,) = outcome.related.values()
    if case is None or case.origin is None:
        return outcome
    base = searcher.later_run({})
    base = evolve(base, settings=case.origin, engine=evolve(base.engine, symmetric=False))
    report = searcher.run(base.at_most(MAX_STATES))
    outcome = outcome.then(of_limit(report.result, searcher.resources.limits))
    outcome = evolve(outcome, found=report if report.result.violated else None, rule_calls=report.rule_calls)
    if outcome.found or outcome.stop or case.has_own_bounds:
        return outcome
    later = extra.search_after(report, base, question, searcher)
    # The report lists only the extra searches of the user's own scenario.
    calls = most_deviating(*(summary.rule_calls for summary in later.other_searches))
    return outcome.then(evolve(later, extra=None, rule_calls=calls))


def _sample(
    settings: CaseSettings, effort: float, question: Question, earlier: Outcome, searcher: Searcher
) -> Outcome:
    outcome = _build(settings, earlier)
    (case,) = outcome.related.values()
    if case is None:
        return outcome
    runs = random_runs.generate(
        question, earlier, searcher, generator=Generator.SCRIPTS, effort=effort, case=case
    )
    return outcome.then(runs)
