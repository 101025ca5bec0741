"""The record behind every report of ``check`` and ``simulate``, and its layout."""

import re
from collections.abc import Iterator, Sequence

from attrs import evolve, frozen

from seatrial.checker.case import Case
from seatrial.core._caveat import Caveat, CaveatKind
from seatrial.core._suggestion import Promise, Suggestion, suggest_command, suggestions_in
from seatrial.core.encoding import Json
from seatrial.render.language import localize
from seatrial.render.lines import HAN, Line, coloured, paragraph
from seatrial.support.former import call_override
from seatrial.support.text import Identifier, Text, say

LABEL_WIDTH = 13

NOT_CHECKED = say("Not checked")

LABELS = {
    CaveatKind.ASSUMPTION: say("Assumed"),
    CaveatKind.INAPPLICABLE: say("Impossible"),
    CaveatKind.SCOPE: NOT_CHECKED,
    CaveatKind.LIVENESS: NOT_CHECKED,
    CaveatKind.BOUNDS: NOT_CHECKED,
    CaveatKind.OTHER_BUGS: NOT_CHECKED,
    CaveatKind.OTHER_RUNS: NOT_CHECKED,
    CaveatKind.UNFINISHED: NOT_CHECKED,
    CaveatKind.SKIPPED_SEARCHES: NOT_CHECKED,
    CaveatKind.PROPERTIES: NOT_CHECKED,
    CaveatKind.ACTIONS: NOT_CHECKED,
    CaveatKind.WITNESSES: NOT_CHECKED,
    CaveatKind.MESSAGES: NOT_CHECKED,
    CaveatKind.METHOD: None,
    CaveatKind.FAIRNESS: None,
    CaveatKind.COLLISION: None,
    CaveatKind.SET_ORDERS: None,
    CaveatKind.RECOVERY: None,
}
"""The row of each kind of caveat. Those without one stand alone, below the rows."""


@frozen(kw_only=True)
class Answer:
    """The content of a report, apart from its layout. Terminals, pipes, failed tests and JSON all show it.

    Attributes:
        headline: The verdict line.
        colour: Green for a complete pass, red for a failure, and otherwise yellow.
        findings: What the verdict means, and its cause. An `Identifier` among them is a command.
        model: What was modelled, if the scenario describes it.
        checked: What was searched.
        caveats: What was assumed or left out.
        seconds: The time of all searches.
        next_step: What to try next.
        scope_lines: The model and the caveats about it, as the labelled lines of a pipe.
        scope_caveats: The caveats that those lines state in full, and that a pipe therefore omits.
    """

    headline: str
    colour: str
    findings: Sequence[str]
    model: str | None
    checked: Sequence[str]
    caveats: Sequence[Caveat]
    seconds: float
    next_step: str | None
    scope_lines: Sequence[str] = ()
    scope_caveats: Sequence[Caveat] = ()

    @property
    def suggestions(self) -> list[Suggestion]:
        """The options and commands that the report advises, each with what it promises."""
        remedies = (caveat.remedy for caveat in self.caveats)
        sentences = (*self.findings, *remedies, *self.scope_lines, self.next_step)
        return list(dict.fromkeys(found for sentence in sentences for found in suggestions_in(sentence)))

    def as_json(self) -> Json:
        """Return ``answer`` of the JSON report."""
        return {
            "headline": self.headline,
            "findings": list(self.findings),
            "model": self.model,
            "checked": list(self.checked),
            "caveats": [
                {"kind": caveat.kind.value, "text": caveat.text, "remedy": caveat.remedy}
                for caveat in self.caveats
            ],
            "next": self.next_step,
            "suggestions": [suggestion.as_json() for suggestion in self.suggestions],
        }


def brief(line: str) -> str:
    """Return a line's short form, which a scenario can supply with ``say(…, brief=…)``, or else the line."""
    return str(line.named.get("brief", line)) if isinstance(line, Text) else line


def model_of(case: Case) -> str | None:
    """Return the scenario's description of its model, if it has one."""
    lines = case.scenario.describe_scope(case.parameters)
    return brief(lines[0]) if lines else None


def scope_caveats_of(case: Case) -> list[Caveat]:
    """Return a caveat for each thing that the scenario says its model omits."""
    omissions = call_override(case.scenario.describe_scope, case.parameters, added=case.mutant)[1:]
    caveats: list[Caveat] = []
    for line in omissions:
        if isinstance(line, Identifier) and caveats:
            caveats.append(Caveat(CaveatKind.SCOPE, caveats.pop().text, remedy=suggest_command(line)))
        else:
            caveats.append(Caveat(CaveatKind.SCOPE, brief(line)))
    if case.start and case.scenario.failure_model() and not case.is_outdated:
        # The check of a fresh cluster passes even if the story has weakened it. No whole command is given,
        # because the story may exist only in the user's program.
        text = say(
            "availability after the starting trace; to check it, use check --events 1 with your "
            "--start-from, mutant and cluster options"
        )
        caveats.append(Caveat(CaveatKind.SCOPE, text))
    return caveats


def scope_lines_of(case: Case, *, is_answered: bool) -> Sequence[str]:
    """Return the scenario's line on its model and, unless `is_answered`, its lines on what is not checked.

    A report `is_answered` if those omissions no longer matter, as when it has a counterexample.
    """
    lines = call_override(case.scenario.describe_scope, case.parameters, added=case.mutant)
    return lines[:1] if is_answered else lines


def liveness_caveat(case: Case) -> Caveat:
    text = say("liveness, that is, whether anything must eventually happen")
    command = None if case.mutant else case.scenario.liveness_command()
    if command is None:
        return Caveat(CaveatKind.LIVENESS, text)
    return Caveat(
        CaveatKind.LIVENESS, say("{}. For that, run:", text), suggest_command(command, Promise.SUCCESS)
    )


def lay_out(answer: Answer, exhibits: Sequence[str], statistics: Sequence[str], language: str) -> list[Line]:
    """Return the lines of a report, each with its colour.

    The `exhibits`, such as a trace, and the `statistics` are already wrapped and translated. Without
    statistics, the result is the short form for a terminal.
    """
    lines = coloured(paragraph(answer.headline, "", "  ", language=language), answer.colour)
    for finding in answer.findings:
        lines += coloured(sentence_lines(finding, language))
    lines += coloured([*exhibits, ""])
    if statistics and answer.scope_lines:
        # Programs read these labelled lines, so a pipe has them in place of the rows that say the same.
        others = [caveat for caveat in answer.caveats if caveat not in answer.scope_caveats]
        for text in answer.scope_lines:
            lines += coloured(sentence_lines(text, language))
        lines.append(("", None))
        lines += _rows(evolve(answer, model=None, caveats=others), language)
    else:
        lines += _rows(answer, language)
    for caveat in answer.caveats:
        if LABELS[caveat.kind] is None:
            lines += coloured(sentence_lines(caveat.text, language), "yellow")
    if statistics:
        lines += coloured(["", localize(say("Statistics:"), language), *statistics])
    if answer.next_step:
        lines += coloured(sentence_lines(say("next: {}", answer.next_step), language), "cyan")
    if not statistics:
        lines += coloured(sentence_lines(say("--verbose shows the full report"), language))
    return lines


def as_text(lines: Sequence[Line]) -> str:
    return "\n".join(line for line, _ in lines)


def sentence_lines(text: str, language: str) -> list[str]:
    """Wrap an indented sentence. A command is not wrapped, so that it can be copied."""
    return [f"    {text}"] if isinstance(text, Identifier) else paragraph(text, "  ", language=language)


def _rows(answer: Answer, language: str) -> Iterator[Line]:
    if answer.model:
        yield from _row(say("Model"), [answer.model], None, language)
    yield from _row(say("Checked"), answer.checked, None, language)
    for label in dict.fromkeys(filter(None, LABELS.values())):
        items = []
        for caveat in answer.caveats:
            if LABELS[caveat.kind] is label:
                items.append(caveat.text)
                if isinstance(caveat.remedy, Identifier):
                    items.append(caveat.remedy)
        yield from _row(label, items, "yellow" if label is NOT_CHECKED else None, language)
    yield from _row(say("Time"), [say("{} s", f"{answer.seconds:.2f}")], None, language)


def _row(label: str, items: Sequence[str], colour: str | None, language: str) -> Iterator[Line]:
    """Yield a label with its items. Each begins a line, and its continuation is indented further."""
    margin = " " * (2 + LABEL_WIDTH)
    label = localize(label, language)
    wide_characters = len(re.findall(HAN, label))
    start = f"  {label.ljust(LABEL_WIDTH - wide_characters)}"
    for item in items:
        if isinstance(item, Identifier):
            yield f"{start}  {item}", colour
        else:
            yield from coloured(paragraph(item, start, f"{margin}  ", language=language), colour)
        start = margin
