"""`Results`, to which each stage of a check adds what it has found."""

from collections.abc import Mapping
from typing import TYPE_CHECKING

from attrs import evolve

from seatrial.checker.case import Case
from seatrial.checker.monitoring.deviation import RuleCalls
from seatrial.checker.plan.question import Listener, Question, Resources
from seatrial.checker.plan.search_run import SearchRun
from seatrial.checker.plan.searches import Searches
from seatrial.checker.report import Report, SearchSummary
from seatrial.checker.search.stop import CTRL_C, Stop, StopReason
from seatrial.checker.search.verdict import Result, Verdict
from seatrial.core.note import Note, NoteKind
from seatrial.support.text import Identifier, listed, say

if TYPE_CHECKING:
    from seatrial.checker.fuzzing.sampling import Sampling

MAIN_PURPOSE = say("the first search")

PER_SEARCH = frozenset({StopReason.STATES, StopReason.ACTIONS, StopReason.UNDECIDED})
"""The reasons that end one search. Any other ends the whole check."""


class Results:
    """The state of a running check.

    Attributes:
        found: The report of a violation that another stage has found.
        others: The other searches that have ended without a violation.
        smaller: The search of the largest smaller group, if the main search is large.
        skipped: The purposes of the further searches that the user's parameters rule out.
        related: The case of each related scenario that has had its turn, or None if it could not run.
        sampling: The random runs, once there are any.
        notes: Remarks for the report, unless it is that of `found`.
        rule_calls: The calls of the mutated rule outside `main` and `others`, where it differed most.
        stop: The limit on time or memory, or the Ctrl-C, that has ended the check.
        capped: The user's limit on states or depth, if it has ended a search.
    """

    def __init__(self, question: Question, resources: Resources, listener: Listener) -> None:
        self.question = question
        self.resources = resources
        self.searches = Searches(question, resources, listener)
        self._main: Report | None = None
        self.found: Report | None = None
        self.others: list[SearchSummary] = []
        self.smaller: SearchSummary | None = None
        self.skipped: list[str] = []
        self.related: dict[str, Case | None] = {}
        self.sampling: Sampling | None = None
        self.notes: list[Note] = []
        self.rule_calls: RuleCalls | None = None
        self.stop: Stop | None = None
        self.capped: Stop | None = None

    @property
    def main(self) -> Report:
        """The report of the search that the user has asked for, as far as it has got."""
        assert self._main is not None, "no stage has made the main report yet"
        return self._main

    @main.setter
    def main(self, report: Report) -> None:
        self._main = report

    @property
    def has_main(self) -> bool:
        return self._main is not None

    @property
    def is_interrupted(self) -> bool:
        return self.stop == CTRL_C

    @property
    def runs(self) -> int:
        return sum(series.counts.runs for series in self.sampling.series) if self.sampling else 0

    def failed_names(self) -> list[str]:
        """Return the names of the properties and goals that are known to fail."""
        finding = self.sampling and self.sampling.finding
        reports = (self.found, self._main)
        names = [name for report in reports if report for name in report.result.violated]
        return list(dict.fromkeys([*names, *([finding.property] if finding else [])]))

    @property
    def is_decided(self) -> bool:
        """Whether a violation or a limit leaves nothing more to look for."""
        has_violation = self.has_main and self.main.result.violated
        return bool(self.found or self.stop or has_violation or (self.sampling and self.sampling.is_over))

    @property
    def is_main_unfinished(self) -> bool:
        """Whether the budget of its stage has stopped the main search, and not a limit of the user's."""
        result = self.main.result
        has_budget = result.stop is not None and result.stop.reason is StopReason.STATES
        return has_budget and not self.resources.limits.reached(result.states, 0)

    def is_open(self) -> bool:
        """Return whether a further stage should look for a violation.

        If the user's limit has ended the main search, their own code may still fail in a smaller one.
        """
        if self.is_decided or not self.has_main:
            return not self.is_decided
        case = self.main.case
        if case.witness:
            return False
        if self.capped and self.main.result.stop and not self.is_main_unfinished:
            return bool(case.mutant or case.added)
        return has_passed(self.main) or self.main.result.stop is not None

    def later_run(self, given: Mapping[str, object]) -> SearchRun:
        """Return a search of the user's model with these parameters, which is not the main one."""
        return SearchRun(
            evolve(self.question.settings, given=given),
            self.resources.later_limits,
            evolve(self.resources.engine, cluster=None),
        )

    def main_run(self, given: Mapping[str, object]) -> SearchRun:
        """Return the search that the user has asked for, with these parameters."""
        resources = self.resources
        limits = evolve(resources.limits, seconds=resources.limits.seconds or resources.main_seconds)
        settings = evolve(self.question.settings, given=given)
        return SearchRun(settings, limits, resources.engine, self.question.never, is_main=True)

    def set_main(self, report: Report) -> None:
        self.main = report
        self.note_stop(report.result)

    def note_stop(self, result: Result) -> None:
        """Record the limit that has ended a search, unless it is only the budget of a stage."""
        if result.stop is None:
            return
        limits = self.resources.limits
        if result.stop.reason not in PER_SEARCH:
            self.stop = limits.requested(result.stop) or result.stop
        elif limit := limits.reached(result.states, 0 if result.method else result.depth):
            self.capped = limit

    def after_main(self, found: Report, *, keeps_bounds: bool = False) -> Report:
        """Return the report of a later violation, with the earlier searches and the bounds that it needs."""
        needed = found.case.shown_parameters
        asked = self.main.case.shown_parameters
        changed = [
            Identifier(f"{parameter.shown_name} {needed.get(parameter.name)}")
            for parameter in found.case.scenario.parameters
            if parameter.name in self.question.given
            and needed.get(parameter.name) != asked.get(parameter.name)
        ]
        if changed and not keeps_bounds:
            note = Note(NoteKind.REMARK, say("This run needs other bounds than yours: {}.", listed(changed)))
            found = evolve(found, case=found.case.with_notes(note))
        return found_after(self.main, self.others, found)


def has_passed(report: Report) -> bool:
    """Return whether a search has visited every state without finding a violation."""
    return report.result.verdict in {Verdict.HOLDS, Verdict.VACUOUS}


def found_after(first: Report, others: list[SearchSummary], found: Report) -> Report:
    """Return the report of a violation, with the `first` search and the `others` before it listed."""
    return evolve(found, other_searches=(SearchSummary.of(first, MAIN_PURPOSE, is_first=True), *others))


def with_doubt(report: Report, doubt: str | None) -> Report:
    """Return the report with `doubt`, the reason why a reduction could not decide the check, if any."""
    return report if doubt is None else evolve(report, result=evolve(report.result, doubt=doubt))
