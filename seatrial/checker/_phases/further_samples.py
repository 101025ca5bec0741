"""The phase that gives most of the deepening's budget to further random runs, for a mutant of the user's.

Larger bounds find few of the bugs that the first runs have missed, and more runs find most. The scenarios and
their sizes take turns, in rounds of growing effort, so that no bug waits for all the runs of another.
"""

from collections.abc import Iterator
from itertools import count

from attrs import evolve

from seatrial.checker._finding import Samples
from seatrial.checker._phases.deepened import default_budget
from seatrial.checker._phases.known import Known, is_open
from seatrial.checker._phases.question import Question
from seatrial.checker._phases.sampled import finding_of, with_samples
from seatrial.checker._phases.work import STEP
from seatrial.checker.case import Case
from seatrial.checker.monitoring.deviation import most_deviating
from seatrial.checker.report import Report
from seatrial.checker.search._stop import CTRL_C
from seatrial.checker.search.budget import Budget
from seatrial.checker.search.verdict import Limits
from seatrial.registry.modules import is_reference

SHARE = 0.6
"""The share of the remaining work that these runs get. Deepening has the rest."""

ROUNDS = (0.25, 1)
"""The part of that share which has been used after each round. Each round builds the models again."""


def sample(question: Question, known: Known) -> Known:
    """Make more sampled runs of a user's mutant that has survived so far, and add them to the report.

    The runs cover the user's scenario and the related scenarios, which have the features that the mutant
    changes. They end early at a limit, or at a finding that decides the verdict.
    """
    report = known.report
    applies = question.extent.deepens and is_reference(report.case.mutant) and is_open(report)
    if not applies or known.samples is None or report.cut_short:
        return known
    from seatrial.checker.fuzzing import _sampling  # noqa: PLC0415  # slow to import

    work = known.searches.work
    finding = finding_of(report)
    sampled = [(report.case, known.samples), *known.related_samples]
    sizes = sum(len(samples.searches) for _, samples in sampled)
    budget = default_budget(question, report)
    extra = (budget - work.spent) * SHARE / (STEP * _sampling.STEPS * max(sizes, 1))
    if extra <= 0:
        return known
    for share, limits in _rounds(question):
        for index, (case, before) in enumerate(sampled):
            earlier = evolve(before, finding=finding)
            effort = 1 + share * extra
            after = _sampling.sample(
                case, question.given, limits, never=question.never, effort=effort, earlier=earlier
            )
            if after is None:
                continue
            work.spent += (after.steps - before.steps) * STEP
            finding = after.finding
            sampled[index] = case, after
            report = _with_new_count(report, case, before, after)
            if after.stop or (finding and finding.is_decisive):
                stop = after.stop if after.stop == CTRL_C else None  # a limit may end open-ended work
                return _with_result(
                    question, known, report, evolve(sampled[0][1], finding=finding, stop=stop)
                )
    return _with_result(question, known, report, evolve(sampled[0][1], finding=finding))


def _rounds(question: Question) -> Iterator[tuple[float, Limits]]:
    """Yield, for each round of sampled runs, the share of their budget used by its end, and its limits.

    If `Question.fills_time_limit` is true, extra rounds follow until half of the time limit is left. Each of
    them doubles the share.
    """
    memory = question.later_limits.memory
    for share in ROUNDS:
        yield share, Limits(memory=memory)
    seconds = question.limits.seconds
    if seconds and question.fills_time_limit:
        for doublings in count(1):
            left = Budget().seconds_left - seconds / 2
            if left <= 0:
                return
            yield 2**doublings, Limits(seconds=left, memory=memory)


def _with_new_count(report: Report, case: Case, before: Samples, after: Samples) -> Report:
    """Update the run count in the report's survival note for `case`, and the report's `rule_calls`."""
    old = case.survival_note(before.runs)
    notes = tuple(case.survival_note(after.runs) if note == old else note for note in report.case.notes)
    calls = most_deviating(report.rule_calls, after.rule_calls)
    return evolve(report, case=evolve(report.case, notes=notes), rule_calls=calls)


def _with_result(question: Question, known: Known, report: Report, samples: Samples) -> Known:
    """Return `known` with `report` as its report, and with `samples` in place of the earlier samples."""
    return with_samples(question, evolve(known, samples=samples, report=evolve(report, samples=None)))
