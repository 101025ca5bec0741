"""`Outcome`, the value that each stage of a check returns."""

from collections.abc import Mapping
from typing import TYPE_CHECKING, Self

from attrs import Factory, evolve, frozen

from seatrial.checker.case import Case
from seatrial.checker.finding import Finding
from seatrial.checker.monitoring.deviation import RuleCalls, most_deviating
from seatrial.checker.plan.question import Question
from seatrial.checker.report import Report, SearchSummary
from seatrial.checker.search.stop import CTRL_C, Stop, StopReason
from seatrial.checker.search.verdict import Limits, Result, Verdict
from seatrial.checker.stage import BaseOutcome
from seatrial.core.note import Note, NoteKind
from seatrial.support.text import Identifier, listed, say

if TYPE_CHECKING:
    from seatrial.checker.fuzzing.sampling import Sampling

MAIN_PURPOSE = say("the first search")

PER_SEARCH = frozenset({StopReason.STATES, StopReason.ACTIONS, StopReason.UNDECIDED})
"""The reasons that end one search. Any other ends the whole check."""


@frozen
class ExtraSearches:
    """The extra searches that have found no violation.

    Attributes:
        summaries: Those that have run, and those that a limit has prevented.
        skipped: The purposes of those that the user's parameters rule out.
        undecided_reason: Why a reduction could not decide one of them.
    """

    summaries: tuple[SearchSummary, ...] = ()
    skipped: tuple[str, ...] = ()
    undecided_reason: str | None = None


@frozen(kw_only=True)
class Outcome(BaseOutcome):
    """What one stage of a check has found, or all stages so far.

    Attributes:
        main_report: The report of the search that the user has asked for, as far as it has got.
        is_main_unfinished: Whether the budget of its stage has stopped that search, and not the user's limit.
        found: The report of a violation that another search has found.
        extra: The searches with other bounds.
        smaller: The search of the largest smaller group, if the main search is large.
        related: The case of each related scenario that has had its turn, or None if it could not run.
        sampling: The random runs of this stage and all earlier ones.
        notes: Remarks for the report, unless it is that of `found`.
        rule_calls: The calls of the mutated rule in a related scenario or deepening, where it differed most.
        stop: The limit on time or memory, or the Ctrl-C, that has ended the check.
        capped: The user's limit on states or depth, if it has ended a search.
    """

    main_report: Report | None = None
    is_main_unfinished: bool | None = None
    found: Report | None = None
    extra: ExtraSearches | None = None
    smaller: SearchSummary | None = None
    related: Mapping[str, Case | None] = Factory(dict)
    sampling: "Sampling | None" = None
    notes: tuple[Note, ...] = ()
    rule_calls: RuleCalls | None = None
    stop: Stop | None = None
    capped: Stop | None = None

    def then(self, later: Self) -> Self:
        """Return both outcomes together. The related scenarios, notes and calls of both are kept."""
        return evolve(
            super().then(later),
            related={**self.related, **later.related},
            notes=(*self.notes, *later.notes),
            rule_calls=most_deviating(self.rule_calls, later.rule_calls),
        )

    @property
    def main(self) -> Report:
        """The `main_report`. Only the first stage of a check may be without one."""
        assert self.main_report is not None, "no stage has made the main report yet"
        return self.main_report

    @property
    def other_searches(self) -> tuple[SearchSummary, ...]:
        """The extra searches, or else those that a search over events has made."""
        return self.extra.summaries if self.extra else self.main.other_searches

    @property
    def finding(self) -> Finding | None:
        """The failure of a random run, if any."""
        return self.sampling.finding if self.sampling else None

    @property
    def is_interrupted(self) -> bool:
        return self.stop == CTRL_C

    @property
    def runs(self) -> int:
        return self.sampling.runs if self.sampling else 0

    def failed_names(self) -> list[str]:
        """Return the names of the properties and goals that are known to fail."""
        reports = (self.found, self.main_report)
        names = [name for report in reports if report for name in report.result.violated]
        return list(dict.fromkeys([*names, *([self.finding.property] if self.finding else [])]))

    @property
    def is_decided(self) -> bool:
        """Whether a violation or a limit leaves nothing more to look for."""
        has_violation = self.main_report and self.main_report.result.violated
        return bool(self.found or self.stop or has_violation or (self.sampling and self.sampling.is_over))

    @property
    def is_open(self) -> bool:
        """Whether another stage should look for a violation."""
        if self.is_decided or self.main_report is None:
            return not self.is_decided
        case = self.main.case
        if case.witness:  # the question is only whether the main search reaches it
            return False
        if self.capped and self.main.result.stop and not self.is_main_unfinished:
            # The user's limit has ended the main search, but their own code may still fail in a smaller one.
            return bool(case.mutant or case.added)
        return has_passed(self.main) or self.main.result.stop is not None


def of_main_search(report: Report, limits: Limits) -> Outcome:
    """Return the outcome of the search that the user has asked for, within their `limits`."""
    result = report.result
    is_out_of_states = result.stop is not None and result.stop.reason is StopReason.STATES
    is_unfinished = is_out_of_states and not limits.reached(result.states, 0)
    return evolve(of_limit(result, limits), main_report=report, is_main_unfinished=is_unfinished)


def of_limit(result: Result, limits: Limits) -> Outcome:
    """Return the limit that has ended a search, unless it is only the budget of a stage."""
    if result.stop is None:
        return Outcome()
    if result.stop.reason not in PER_SEARCH:
        return Outcome(stop=limits.requested(result.stop) or result.stop)
    depth = 0 if result.method else result.depth  # a reduction's depth does not count steps
    return Outcome(capped=limits.reached(result.states, depth))


def has_passed(report: Report) -> bool:
    """Return whether a search has visited every state without finding a violation."""
    return report.result.verdict in {Verdict.HOLDS, Verdict.VACUOUS}


def found_after(first: Report, others: tuple[SearchSummary, ...], found: Report) -> Report:
    """Return the report of a violation, with the `first` search and the `others` before it listed."""
    return evolve(found, other_searches=(SearchSummary.of(first, MAIN_PURPOSE, is_first=True), *others))


def with_needed_bounds(found: Report, question: Question, main: Report) -> Report:
    """Return the report of a violation, with a note if it needs other values than the user has set."""
    needed = found.case.shown_parameters
    asked = main.case.shown_parameters
    changed = [
        Identifier(f"{parameter.shown_name} {needed.get(parameter.name)}")
        for parameter in found.case.scenario.parameters
        if parameter.name in question.given and needed.get(parameter.name) != asked.get(parameter.name)
    ]
    if not changed:
        return found
    note = Note(NoteKind.REMARK, say("This run needs other bounds than yours: {}.", listed(changed)))
    return evolve(found, case=found.case.with_notes(note))


def with_undecided_reason(report: Report, reason: str | None) -> Report:
    """Return the report with the reason why a reduction could not decide the check, if there is one."""
    return report if reason is None else evolve(report, result=evolve(report.result, undecided_reason=reason))
