"""The phase that looks for the shortest trace of a violation with the engine. `CITED_STATES` says why."""

from attrs import evolve

from seatrial.checker._finding import RANDOM_RUNS
from seatrial.checker._phases import further
from seatrial.checker._phases.known import FIRST_PURPOSE, Known, has_passed
from seatrial.checker._phases.question import Question
from seatrial.checker._phases.run import SearchRun
from seatrial.checker.report import SearchSummary

NOTICE = "a violation was found; searching for its shortest trace. Ctrl-C prints the one at hand"


def search(question: Question, known: Known) -> Known:
    """After a violation, run the engine's first search, if a reduction replaced it or it was postponed."""
    found = known.report
    if not found.result.violated:
        return known
    first = found.other_searches[0].result if found.other_searches else found.result
    if first.method is not None:
        run = SearchRun(question.given, question.later_limits)
        cited = known.searches.run(run.at_most(further.CITED_STATES), NOTICE)
        if has_passed(cited) and further.leaves_room(cited):
            cited = further.run_jobs(evolve(question, may_reduce=False), known, cited)
        return known.with_report(cited) if cited.trace else known
    if known.is_postponed and found.result.engine != RANDOM_RUNS:
        cited = known.searches.run(known.postponed[-1].at_most(further.CITED_STATES), NOTICE)
        _, *others = found.other_searches  # the first search has now gone further
        found = evolve(found, other_searches=(SearchSummary.of(cited, FIRST_PURPOSE, is_first=True), *others))
        return known.with_report(cited if cited.trace else found)
    return known
