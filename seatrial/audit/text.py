"""Render an audit as text: a summary of many cases on one screen, or each case in full."""

from collections.abc import Iterator, Sequence
from shutil import get_terminal_size
from textwrap import wrap

from seatrial.audit import phrases
from seatrial.audit.answers import Case, Impact, Recovery
from seatrial.audit.cause import Cause
from seatrial.audit.findings import BadOrder, Findings
from seatrial.audit.grouping import CauseGroup, group_by_cause
from seatrial.audit.listing import some_of
from seatrial.audit.scenario import describe_step
from seatrial.render.lines import WIDTH, terminal_width
from seatrial.support.printable import printable
from seatrial.support.text import plural

_MAX_GROUPS, _MAX_CAUSES, _MAX_ROWS, _MAX_STEPS = 3, 8, 12, 12
"""How much of each list is shown without ``--all``. The report counts what it leaves out."""

_HEADINGS = {
    Impact.DOWN: "Down (no ready pod, no control plane, or a blocked drain):",
    Impact.DEGRADED: "Degraded (fewer ready pods than before):",
    Impact.UNKNOWN: "Unknown:",
}


def render_text(findings: Findings, *, is_complete: bool = False) -> str:
    """Return the report. Unless it `is_complete`, long lists are cut to fit a screen."""
    cases = findings.cases
    sections = [
        [
            phrases.headline(findings),
            *(f"  - {item}" for item in phrases.stated_assumptions(findings)),
            f"Cluster: {phrases.size(findings)}",
            f"Control plane: {phrases.control_plane(findings)}",
        ]
    ]
    if len(cases) > 1:
        groups, limit = group_by_cause(cases), None if is_complete else _MAX_GROUPS
        sections += [list(_groups(groups, impact, limit)) for impact in _HEADINGS]
        sections.append(list(_key(cases)))
    if is_complete or len(cases) == 1:
        sections += [list(_case(case, is_complete=is_complete)) for case in cases]
        order = findings.main_order()
        sections.append(list(_order(order)) if order and order.is_avoidable else [])
    sections.append(list(findings.notes()))
    if len(cases) > 1 and not is_complete:
        sections[-1].append("For details, add --lose NODE, --drain NODE, --all or --format html.")
    text = "\n\n".join("\n".join(line.replace("\n", "\\n") for line in lines) for lines in sections if lines)
    headline, *body = printable(text).split("\n")
    heading = _wrapped(headline) if terminal_width() else [headline]  # a pipeline may show that line alone
    return "\n".join([*heading, *("\n".join(_wrapped(line)) for line in body)])


def _groups(all_groups: Sequence[CauseGroup], impact: Impact, limit: int | None) -> Iterator[str]:
    groups = [group for group in all_groups if group.impact is impact]
    if groups:
        yield _HEADINGS[impact]
    for group in groups[:limit]:
        yield f"  {group.summary}."
        if group.workloads:
            yield _fitted("    Affects: ", group.workloads)
        yield _fitted("    After: ", list(group.cases))
        if group.remedy:
            yield f"    Remedy: {group.remedy}."
    if limit is not None and len(groups) > limit:
        yield f"  and {plural(len(groups) - limit, 'more cause')}: add --all"


def _fitted(label: str, names: Sequence[str]) -> str:
    """Return a line with as many of some names as fit."""
    lines = [label + some_of(names, limit) for limit in range(min(max(len(names), 2), 12), 1, -1)]
    return next((line for line in lines if len(line) <= _width()), lines[-1])


def _key(cases: Sequence[Case]) -> Iterator[str]:
    if any(answer.impact is not Impact.NONE for case in cases for answer in case.affected):
        yield "Counts are ready/wanted pods once settled, in the worst case; * marks a range that is sampled."
    interrupted = {
        answer.name: None
        for case in cases
        if len(case.failure.lost) == 1
        for answer in case.affected
        if answer.recovery is Recovery.ALWAYS and answer.lost == answer.ready_before
    }
    if interrupted:
        yield f"Interrupted until replaced, if a single node is lost: {some_of(list(interrupted))}"


def _causes(case: Case, limit: int | None) -> Iterator[str]:
    found: dict[Cause, list[str]] = {cause: [] for cause in case.causes}
    for answer in case.affected:
        if answer.cause and not answer.is_ignored:
            found.setdefault(answer.cause, []).append(answer.name)
    if found:
        yield "Why:"
    for cause, names in list(found.items())[:limit]:
        yield f"  {some_of(names, 3) + ': ' if names else ''}{cause.reason}."
        if cause.remedy:
            yield f"    Remedy: {cause.remedy}."
    if limit is not None and len(found) > limit:
        yield f"  and {plural(len(found) - limit, 'more reason')}: add --all"


def _case(case: Case, *, is_complete: bool) -> Iterator[str]:
    outcomes = [phrases.writes(case), *([phrases.DRAINS[case.drain]] if case.drain else [])]
    yield f"{case.name}: {'; '.join(outcomes)}"
    answers = case.affected if is_complete else case.affected[:_MAX_ROWS]
    rows = [
        (answer.name, phrases.lost(answer), phrases.settled(answer), phrases.recovery(answer))
        for answer in answers
    ]
    if rows:
        yield from _table(("workload", phrases.lost_heading(case), "ready once settled", "recovers"), rows)
    if len(answers) < len(case.affected):
        yield f"  and {len(case.affected) - len(answers):,} more: add --all"
    yield from _causes(case, None if is_complete else _MAX_CAUSES)


def _table(headings: Sequence[str], rows: Sequence[Sequence[str]]) -> list[str]:
    """Align the rows under their headings or, if that is too wide, put each heading before its value."""
    widths = [max(map(len, column)) for column in zip(headings, *rows, strict=True)]
    lines = ["  " + "  ".join(map(str.ljust, row, widths)).rstrip() for row in (headings, *rows)]
    if all(len(line) <= _width() for line in lines):
        return lines
    return [f"  {name}: " + ", ".join(map("{} {}".format, headings[1:], cells)) for name, *cells in rows]


def _order(order: BadOrder) -> Iterator[str]:
    steps = order.run.steps
    yield f"A bad order for {order.workload or 'the drain'} (-o FILE saves it for seatrial replay):"
    for number, step in enumerate(steps[:_MAX_STEPS], start=1):
        yield f"  {number:>2}. {describe_step(order.run.problem, step)}"
    if len(steps) > _MAX_STEPS:
        yield f"  and {plural(len(steps) - _MAX_STEPS, 'more step')}"


def _width() -> int:
    """Return the width of the terminal, or the value of ``COLUMNS``, up to the usual maximum."""
    return min(WIDTH, get_terminal_size((WIDTH, 0)).columns)


def _wrapped(line: str) -> list[str]:
    """Wrap a line with a hanging indent. A name is never split."""
    indent = " " * (len(line) - len(line.lstrip(" ")) + 2)
    return wrap(line, _width(), subsequent_indent=indent, break_long_words=False, break_on_hyphens=False)
