"""Render an audit as text: a summary of many cases on one screen, or each case in full."""

from collections.abc import Iterable, Iterator, Sequence
from shutil import get_terminal_size

from attrs import frozen

from seatrial.audit import phrases, summary
from seatrial.audit.answers import Case, Impact, Recovery
from seatrial.audit.cause import Cause
from seatrial.audit.findings import BadOrder, Findings
from seatrial.audit.grouping import CauseGroup, group_by_cause
from seatrial.audit.listing import counted, some_of
from seatrial.audit.scenario import describe_step
from seatrial.render.language import ENGLISH, localize
from seatrial.render.lines import WIDTH, paragraph
from seatrial.support.printable import printable
from seatrial.support.text import Identifier, joined, say

_MAX_GROUPS, _MAX_CAUSES, _MAX_ROWS, _MAX_STEPS = 3, 8, 12, 12
"""The number of items of each list that are shown without ``--all``. The report counts the omitted ones."""

_HEADINGS = {
    Impact.DOWN: "Down (no ready pod, no control plane, or a blocked drain):",
    Impact.DEGRADED: "Degraded (fewer ready pods than before):",
    Impact.UNKNOWN: "Unknown:",
}


def render_text(findings: Findings, *, is_complete: bool = False, language: str = ENGLISH) -> str:
    """Return the report as text. Long lists are shortened to fit a screen unless `is_complete` is true."""
    sections = map("\n".join, _Report(findings, language, is_complete).sections())
    return "\n\n".join(filter(None, sections))


@frozen
class _Report:
    findings: Findings
    language: str
    is_complete: bool

    def sections(self) -> Iterator[Iterable[str]]:
        findings = self.findings
        cases = self.findings.cases
        yield self._verdict()
        if len(cases) > 1:
            yield self._table(summary.tally(findings))
        yield self._wrap(
            say("Cluster: {}", phrases.size(findings)),
            say("Control plane: {}", phrases.control_plane(findings)),
        )
        if len(cases) > 1:
            groups = group_by_cause(cases)
            yield from (self._groups(groups, impact) for impact in _HEADINGS)
        if self.is_complete or len(cases) == 1:
            yield from map(self._case, cases)
            if (order := findings.main_order()) and order.is_avoidable:
                yield self._order(order)
        yield self._wrap(*_interruptions(cases), *findings.notes())
        yield [
            *self._list(say("Not checked:"), summary.not_checked(findings)),
            *self._list(say("Next:"), summary.next_steps(findings, is_complete=self.is_complete)),
        ]

    def _verdict(self) -> Iterator[str]:
        first, *others = summary.answer(self.findings)
        yield from self._wrap(say("{}. {}", Identifier(self.findings.verdict.name), first))
        yield from self._wrap(*others, indent="  ")
        if assumptions := summary.assumptions(self.findings):
            yield from self._list(say("This result assumes that:"), assumptions)

    def _groups(self, all_groups: Sequence[CauseGroup], impact: Impact) -> Iterator[str]:
        groups = [group for group in all_groups if group.impact is impact]
        shown = groups if self.is_complete else groups[:_MAX_GROUPS]
        if groups:
            yield from self._wrap(_HEADINGS[impact])
        for group in shown:
            yield from self._wrap(say("Cause: {}.", group.summary), indent="  ")
            if group.workloads:
                yield from self._fitted("Affects: {}", group.workloads)
            yield from self._fitted("In these failures: {}", [*group.cases])
            yield from self._remedy(group.remedy)
        yield from self._omitted(len(groups) - len(shown), "{} more cause")

    def _case(self, case: Case) -> Iterator[str]:
        outcomes = [say("control-plane {}", phrases.writes(case))]
        if case.drain:
            outcomes.append(say(phrases.DRAINS[case.drain]))
        yield from self._wrap(say("{}: {}", case.name, joined("; ", outcomes)))
        answers = case.affected if self.is_complete else case.affected[:_MAX_ROWS]
        rows = [
            (Identifier(answer.name), phrases.lost(answer), phrases.settled(answer), phrases.recovery(answer))
            for answer in answers
        ]
        if rows:
            headings = (
                say("workload"),
                phrases.lost_heading(case),
                say("ready once settled"),
                say("recovers"),
            )
            yield from self._table([headings, *rows])
        yield from self._omitted(len(case.affected) - len(answers), "{} more workload")
        yield from self._causes(case)

    def _causes(self, case: Case) -> Iterator[str]:
        found: dict[Cause, list[str]] = {cause: [] for cause in case.causes}
        for answer in case.affected:
            if answer.cause and not answer.is_ignored:
                found.setdefault(answer.cause, []).append(answer.name)
        shown = [*found] if self.is_complete else [*found][:_MAX_CAUSES]
        if found:
            yield from self._wrap(say("Why:"))
        for cause in shown:
            reason = say("{}: {}", some_of(found[cause], 3), cause.reason) if found[cause] else cause.reason
            yield from self._wrap(say("{}.", reason), indent="  ")
            yield from self._remedy(cause.remedy)
        yield from self._omitted(len(found) - len(shown), "{} more reason")

    def _order(self, order: BadOrder) -> Iterator[str]:
        steps = order.run.steps
        subject = Identifier(order.workload) if order.workload else say("the drain")
        yield from self._wrap(say("A bad order for {} (-o FILE saves it for seatrial replay):", subject))
        for number, step in enumerate(steps[:_MAX_STEPS], start=1):
            yield from self._wrap(describe_step(order.run.problem, step), indent=f"  {number:>2}. ")
        if len(steps) > _MAX_STEPS:
            yield from self._wrap(
                say("and {}", counted(len(steps) - _MAX_STEPS, "{} more step")), indent="  "
            )

    def _remedy(self, remedy: str) -> list[str]:
        return self._wrap(say("Remedy: {}.", remedy), indent="    ") if remedy else []

    def _omitted(self, count: int, noun: str) -> list[str]:
        return self._wrap(say("and {}: add --all", counted(count, noun)), indent="  ") if count else []

    def _fitted(self, label: str, names: Sequence[str]) -> list[str]:
        """Return the wrapped lines of a label with as many names as fit in the fewest lines, usually one."""
        limits = range(min(max(len(names), 2), 12), 1, -1)
        choices = [self._wrap(say(label, some_of(names, limit)), indent="    ") for limit in limits]
        return min(choices, key=len)

    def _list(self, label: str, items: Iterable[str]) -> list[str]:
        return [*self._wrap(label), *self._wrap(*items, indent="  - ")]

    def _table(self, table: Sequence[Sequence[str]]) -> list[str]:
        """Align the rows under their headings or, if that is too wide, put each heading before its value.

        `grid_lines` would split a long name, and is too slow for a table of each failure in a large cluster.
        """
        from rich.cells import cell_len, set_cell_size  # noqa: PLC0415  # slow to import

        headings, *rows = cells = [[self._shown(cell) for cell in row] for row in table]
        widths = [max(map(cell_len, column)) for column in zip(*cells, strict=True)]
        lines = ["  " + "  ".join(map(set_cell_size, row, widths)).rstrip() for row in cells]
        if all(cell_len(line) <= _width() for line in lines):
            return lines
        flat = (f"{name}: " + ", ".join(map("{} {}".format, headings[1:], values)) for name, *values in rows)
        return self._wrap(*flat, indent="  ")

    def _wrap(self, *texts: str, indent: str = "") -> list[str]:
        """Wrap each text with a hanging indent."""
        rest = " " * (len(indent) + (2 if not indent.strip() else 0))
        return [line for text in texts for line in paragraph(self._shown(text), indent, rest, width=_width())]

    def _shown(self, text: str) -> str:
        """Translate a text, and escape newlines and control characters so that a name cannot forge a line."""
        return printable(localize(text, self.language).replace("\n", "\\n"))


def _width() -> int:
    """Return the width of the terminal, or the value of ``COLUMNS``, up to the usual maximum."""
    return min(WIDTH, get_terminal_size((WIDTH, 0)).columns)


def _interruptions(cases: Sequence[Case]) -> Iterator[str]:
    interrupted = {
        answer.name: None
        for case in cases
        if len(case.failure.lost) == 1
        for answer in case.affected
        if answer.recovery is Recovery.ALWAYS and answer.lost == answer.ready_before
    }
    if interrupted and len(cases) > 1:
        yield say("Interrupted until replaced, if a single node is lost: {}", some_of([*interrupted]))
