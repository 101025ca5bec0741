"""Render claims as Markdown, for a class handout or for display in a terminal."""

import re
from collections.abc import Iterator, Sequence
from typing import ClassVar

from rich.console import Console, ConsoleOptions, RenderResult
from rich.markdown import Markdown, TableElement
from rich.table import Table

from seatrial.article.claim import Count, ValueTable
from seatrial.article.claims import SECTIONS
from seatrial.article.evaluation import ClaimResult
from seatrial.article.render.formatter import GROUPS, MARKS, Formatter
from seatrial.checker.trace.file import Trace
from seatrial.render.lines import HAN, WIDTH, render_rich, terminal_width, wrap_chinese

LABEL = re.compile("^([^:：]+)([:：])")

INTRODUCTION = (
    "The article [Kubernetes 的架構與組件](https://ithelp.ithome.com.tw/articles/10345505) (in Chinese, "
    "iThome 2024) explains Kubernetes and Raft to beginners. This page paraphrases its claims and "
    "tests each one by an exhaustive search of a small cluster, a proof for any number of members, a "
    "calculation, or simulated elections. Verdicts are computed from the evidence: ✓ supports a claim "
    "and ✗ contradicts it. Search results are valid only within their bounds."
)


def claims_page(results: Sequence[ClaimResult], formatter: Formatter) -> str:
    """Return an overview of all claims, followed by their details grouped by section."""
    lines = [
        f"# {formatter('Fact-checking the article')}\n\n{formatter(INTRODUCTION)}\n",
        overview(results, formatter),
    ]
    by_id = {result.claim.id: result for result in results}
    for title, claims in SECTIONS.items():
        section = [by_id[claim.id] for claim in claims if claim.id in by_id]
        if section:
            lines.append(f"## {formatter(title)}\n")
        for result in section:
            command = formatter.command("claims", result.claim.id)
            lines.append(f"### {result.claim.id}\n\n{claim_page(result, formatter)}\n`{command}`\n")
    return "\n".join(lines)


def overview(results: Sequence[ClaimResult], formatter: Formatter) -> str:
    """Return each claim's statement, verdict and reason."""
    lines = [f"**{formatter.counts(results)}**\n"]
    for result in results:
        name, verdict = f"[{result.claim.id}](#{result.claim.id})", f"**{formatter.verdict(result)}**"
        lines.append(
            f"- {formatter('{} ({}): {}', name, verdict, result.claim.statement)}\\\n  "
            f"{formatter.reason(result)}"
        )
    return "\n".join([*lines, ""])


def claim_page(result: ClaimResult, formatter: Formatter) -> str:
    """Return one claim in detail, with its reason, correction, evidence and trace."""
    return "\n".join(_claim_lines(result, formatter)).rstrip("\n") + "\n"


class _FoldingTable(TableElement):
    """A table that breaks a long word, such as a Chinese sentence, instead of cutting it short."""

    def __rich_console__(self, console: Console, options: ConsoleOptions) -> RenderResult:
        for table in super().__rich_console__(console, options):
            if isinstance(table, Table):
                for column in table.columns:
                    column.overflow = "fold"
            yield table


class _Markdown(Markdown):
    elements: ClassVar = {**Markdown.elements, "table_open": _FoldingTable}


def on_screen(page: str) -> str:
    """Render Markdown for a terminal."""
    width = min(terminal_width() or WIDTH, WIDTH)
    return "\n".join(
        render_rich(_Markdown("\n".join(_wrap_chinese(line, width) for line in page.splitlines())), width)
    )


def _wrap_chinese(line: str, width: int) -> str:
    """Insert hard breaks into a line of Chinese Markdown, because Rich wraps only at spaces."""
    if line.startswith(("|", "#")) or not re.search(HAN, line):
        return line
    prefix = re.match(r" *(?:> |- |\d+\. )?", line)
    assert prefix is not None, "the pattern matches the empty string"
    indent = prefix[0] if prefix[0] == "> " else " " * len(prefix[0])
    # Rich indents list items by up to four columns.
    return prefix[0] + f"\\\n{indent}".join(wrap_chinese(line[prefix.end() :], width - 4))


def _claim_lines(result: ClaimResult, formatter: Formatter) -> Iterator[str]:
    claim = result.claim
    verdict = formatter.verdict(result)
    if result.mutant is not None:
        verdict = formatter("{}, with the mutant {}", verdict, result.mutant.__qualname__)
    yield f"> {formatter(claim.statement)}\n"
    # Keep the full stop outside the asterisks: Markdown ignores ** between punctuation and Chinese text.
    yield formatter("**{}**. {}", f"{verdict[0].upper()}{verdict[1:]}", formatter.reason(result)) + "\n"
    correction = formatter.correction(result)
    if correction:
        yield LABEL.sub(r"**\1**\2", correction) + "\n"
    if claim.quoted:
        yield LABEL.sub(r"**\1**\2", formatter.quoted(claim.quoted)) + "\n"
    groups = result.as_said, result.under_condition, result.as_corrected
    for title, group in zip(GROUPS, groups, strict=True):
        if group:
            yield formatter("{}:", title) + "\n"
            for item in group:
                text = formatter("{} ({})", formatter.outcome(item), f"*{formatter.evidence(item)}*")
                yield f"- {MARKS[item.supports_claim]} {text}"
            yield ""
    for item in result.evidence_results:
        if isinstance(item.evidence, Count) and item.evidence.table is not None:
            yield from table_lines(item.evidence.table, item.mutant, formatter)
    if result.trace is not None:
        yield from trace_lines(result.trace, formatter)


def trace_lines(trace: Trace, formatter: Formatter) -> Iterator[str]:
    """Yield a trace as a numbered Markdown list."""
    steps = formatter.steps(len(trace.steps)) if trace.steps else formatter("0 steps (the initial state)")
    yield formatter("Trace {}, {}: {}.", trace.id, steps, trace.finding) + "\n"
    for number, step in enumerate(trace.steps, start=1):
        yield f"{number}. {formatter(step.sentence)}"
        if trace.loop == number < len(trace.steps):
            yield f"\n    ↻ {formatter('the following steps repeat forever')}\n"
    if trace.steps:
        yield ""


def table_lines(table: ValueTable, mutant: type | None, formatter: Formatter) -> Iterator[str]:
    """Yield a Markdown table, computed with the mutant if one is given."""
    yield formatter("{}:", formatter(table.title).rstrip(".。")) + "\n"
    columns = formatter.columns(table.columns)
    yield "| " + " | ".join(columns) + " |"
    yield "|" + "---|" * len(columns)
    for row in table.rows(mutant):
        yield "| " + " | ".join(cell(row).replace("|", "\\|") for cell in columns.values()) + " |"
    yield ""
