"""Render an audit as text: a summary of many cases on one screen, or each case in full."""

from collections.abc import Iterator, Sequence
from textwrap import wrap

from seatrial.audit import phrases
from seatrial.audit.answers import Case, Recovery
from seatrial.audit.cause import Cause
from seatrial.audit.findings import BadOrder, Findings, some_of
from seatrial.audit.scenario import describe_step
from seatrial.checker.search.verdict import Verdict
from seatrial.support.text import plural

WIDTH = 110
_MAX_CASES, _MAX_CAUSES, _MAX_ROWS, _MAX_STEPS = 8, 4, 12, 12
"""Keep each section of the default report within a screen. The report counts what it leaves out."""
"""How much of each list is shown without ``--all``."""


def render_text(findings: Findings, *, is_complete: bool = False) -> str:
    """Return the report. Unless it `is_complete`, long lists are cut to fit a screen."""
    cases = findings.cases
    sections = [
        [
            *_wrapped(phrases.headline(findings)),
            f"Cluster: {phrases.size(findings)}",
            *_wrapped(f"Control plane: {phrases.control_plane(findings)}"),
        ]
    ]
    if is_complete or len(cases) == 1:
        sections += [list(_case(case, is_complete=is_complete)) for case in cases]
        order = findings.main_order()
        sections.append(list(_order(order)) if order and order.is_avoidable else [])
    else:
        sections += [list(_summary(cases)), list(_causes(cases, _MAX_CAUSES))]
    sections.append([line for note in findings.notes() for line in _wrapped(note)])
    if len(cases) > 1 and not is_complete:
        sections[-1].append("For details, add --lose NODE, --drain NODE, --all or --format html.")
    return "\n\n".join("\n".join(line.replace("\n", "\\n") for line in lines) for lines in sections if lines)


def _summary(cases: Sequence[Case]) -> Iterator[str]:
    failing = [case for case in cases if case.verdict is not Verdict.HOLDS]
    width = min(max((len(case.name) for case in failing[:_MAX_CASES]), default=0), WIDTH // 2)
    rows = []
    for case in failing[:_MAX_CASES]:
        harms = list(phrases.harms(case)) or ["unknown"]
        options = (
            f"  {case.name:<{width}}  {some_of(harms, limit)}" for limit in range(min(len(harms), 9), 1, -1)
        )
        rows.append(
            next(
                (row for row in options if len(row) <= WIDTH), f"  {case.name:<{width}}  {some_of(harms, 2)}"
            )
        )
    if rows:
        marks = [
            text for mark, text in (("?", "? is unknown"), ("*", "* is sampled")) if mark in "".join(rows)
        ]
        yield f"Worst first, with ready/wanted pods once settled{''.join(f'; {mark}' for mark in marks)}:"
        yield from rows
    if len(failing) > _MAX_CASES:
        yield f"  and {len(failing) - _MAX_CASES:,} more"
    interrupted = {
        answer.name: None
        for case in cases
        if len(case.failure.lost) == 1
        for answer in case.affected
        if answer.recovery is Recovery.ALWAYS and answer.lost == answer.ready_before
    }
    if interrupted:
        yield from _wrapped(f"Down until replaced, if a single node is lost: {some_of(list(interrupted))}")


def _causes(cases: Sequence[Case], limit: int | None) -> Iterator[str]:
    """List each cause of one case, or for several cases each remedy, with the first that calls for it."""
    found: dict[object, tuple[str, Cause, list[str]]] = {}
    for case in cases:
        prefix = f"{case.name}: " if len(cases) > 1 else ""
        of_workloads = [(answer.name, answer.cause) for answer in case.affected if not answer.is_ignored]
        for name, cause in (*(("", cause) for cause in case.causes), *of_workloads):
            if cause:
                key = (cause.remedy or cause) if len(cases) > 1 else (cause, bool(name))
                first_prefix, first_cause, names = found.setdefault(key, (prefix, cause, []))
                names += [name] if name and (first_prefix, first_cause) == (prefix, cause) else []
    if found:
        yield "Why:"
    for prefix, cause, names in list(found.values())[:limit]:
        yield from _wrapped(f"{prefix}{some_of(names, 3) + ': ' if names else ''}{cause.reason}.", "  ")
        if cause.remedy:
            yield from _wrapped(f"Remedy: {cause.remedy}.", "    ")
    if limit is not None and len(found) > limit:
        yield f"  and {plural(len(found) - limit, 'more reason')}: add --all"


def _case(case: Case, *, is_complete: bool) -> Iterator[str]:
    outcomes = [phrases.writes(case), *([phrases.DRAINS[case.drain]] if case.drain else [])]
    yield from _wrapped(f"{case.name}: {'; '.join(outcomes)}")
    answers = case.affected if is_complete else case.affected[:_MAX_ROWS]
    rows = [
        (answer.name, phrases.lost(answer), phrases.settled(answer), phrases.recovery(answer))
        for answer in answers
    ]
    if rows:
        rows.insert(
            0,
            (
                "workload",
                "lost at once" if case.failure.lost else "to evict",
                "ready once settled",
                "recovers",
            ),
        )
    widths = [max(map(len, column)) for column in zip(*rows, strict=True)]
    for row in rows:
        yield "  " + "  ".join(cell.ljust(width) for cell, width in zip(row, widths, strict=True)).rstrip()
    if len(answers) < len(case.affected):
        yield f"  and {len(case.affected) - len(answers):,} more: add --all"
    yield from _causes([case], None if is_complete else 2 * _MAX_CAUSES)


def _order(order: BadOrder) -> Iterator[str]:
    steps = order.run.steps
    yield f"A bad order for {order.workload or 'the drain'} (-o FILE saves it for seatrial replay):"
    for number, step in enumerate(steps[:_MAX_STEPS], start=1):
        yield f"  {number:>2}. {describe_step(order.run.problem, step)}"
    if len(steps) > _MAX_STEPS:
        yield f"  and {plural(len(steps) - _MAX_STEPS, 'more step')}"


def _wrapped(text: str, indent: str = "") -> list[str]:
    return wrap(
        text,
        WIDTH,
        initial_indent=indent,
        subsequent_indent=f"{indent}  ",
        break_long_words=False,
        break_on_hyphens=False,
    )
