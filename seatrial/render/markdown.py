"""Render a trace as Markdown: a summary, a sequence diagram, the mutated rule and the steps."""

import re
from collections.abc import Iterator
from typing import Any

from attrs import evolve

from seatrial.checker.description.describer import Describer
from seatrial.checker.trace.file import SCRIPTED
from seatrial.checker.trace.replay import Replay
from seatrial.checker.trace.step import Step
from seatrial.render import phrases
from seatrial.render.language import ENGLISH, localize
from seatrial.render.lines import cited, format_pairs
from seatrial.render.mermaid import trace_mermaid
from seatrial.render.narration.narrative import Moment, Narrative
from seatrial.render.text.trace import format_changes
from seatrial.support.printable import printable
from seatrial.support.text import Identifier, joined, say

_SHORTCUTS = re.compile(r"(?<![A-Za-z0-9])((?:@\w[\w/-]*|:[\w+-]+:)+)", re.ASCII)
"""Mentions and emoji codes. Hosts expand them after parsing, except in code, so a backslash has no effect."""


def trace_markdown(narrative: Narrative, replayed: Replay, language: str = ENGLISH) -> str:
    """Return a trace as CommonMark, with the diagram in a Mermaid code block."""
    sections = (
        _head(narrative, language),
        _rule(narrative, language),
        _steps(narrative, replayed, language),
        _end(narrative, language),
    )
    return printable("\n".join(line for section in sections for line in section))


def _head(narrative: Narrative, language: str) -> Iterator[str]:
    yield f"# {escaped(phrases.title(narrative), language)}"
    yield ""
    for text in _summary(narrative):
        yield f"- {escaped(phrases.sentence(text, language))}"
    facts = [say("Scenario {}: {}", code(narrative.scenario), escaped(narrative.scenario_summary, language))]
    if narrative.parameters:
        facts.append(say("Parameters: {}.", escaped(format_pairs(narrative.parameters))))
    yield from (f"- {localize(fact, language)}" for fact in facts)
    # The command is appended afterwards, because translation adjusts spaces.
    yield f"- {localize(say('To reproduce it:'), language)} {code(narrative.command)}"
    yield ""
    yield from fenced(trace_mermaid(narrative, language), "mermaid")
    if narrative.timeline:
        yield ""
        yield from fenced("\n".join(narrative.timeline), "text")


def _rule(narrative: Narrative, language: str) -> Iterator[str]:
    if not (narrative.mutated_source and narrative.correct_source):
        return
    yield ""
    rules = [Identifier(name) for name in (narrative.rule or "", *narrative.other_rules)]
    heading = say("The rules {}" if narrative.other_rules else "The rule {}", rules)
    yield f"## {escaped(heading, language)}"
    yield ""
    correct = localize(say("Correct:"), language)
    if narrative.rule_description:
        text = phrases.sentence(narrative.rule_description, language) + cited(narrative.rule_cites)
        yield f"{escaped(text)} {correct}"
    else:
        yield correct
    yield ""
    yield from fenced("\n".join(narrative.correct_source), "python")
    yield ""
    yield localize(say("Mutated:"), language)
    yield ""
    yield from fenced("\n".join(narrative.mutated_source), "python")


def _steps(narrative: Narrative, replayed: Replay, language: str) -> Iterator[str]:
    yield ""
    yield f"## {localize(say('Steps'), language)}"
    yield ""
    if not narrative.steps():
        yield localize(say("There are no steps: this occurs in the initial state."), language)
    steps = map(Describer(replayed.scenario).step, replayed.trace.steps)
    for moment, step in zip(narrative.steps(), steps, strict=True):
        number = f"{moment.number}. "
        yield from _captions(narrative, moment.number, language)
        yield f"{number}{escaped(moment.description, language)}"
        # Nested items must be indented by the width of the list marker.
        for line in _step(narrative, moment, step):
            yield f"{' ' * len(number)}- {escaped(line, language)}"
    yield from _captions(narrative, len(narrative.moments), language)


def _captions(narrative: Narrative, number: int, language: str) -> Iterator[str]:
    for caption in phrases.captions_before(narrative.captions, number):
        yield from ("", f"### {escaped(caption, language)}", "")


def _summary(narrative: Narrative) -> Iterator[str]:
    """Yield the bullet points under the title."""
    notice = phrases.stale_notice(narrative)
    if notice is not None:
        yield notice
    if narrative.title and narrative.property != SCRIPTED:
        yield phrases.trace_message(narrative.headline, reproduces=narrative.reproduces)
    if narrative.explanation:
        yield narrative.explanation
    if narrative.initial_faults:
        yield narrative.initial_faults
    yield phrases.describe_property(
        narrative.property,
        narrative.property_description,
        narrative.property_cites,
        narrative.property_kind,
        narrative.loop,
        reproduces=narrative.reproduces,
    )
    if narrative.mutant is not None:
        yield phrases.describe_mutant(
            narrative.mutant,
            narrative.rule or "",
            narrative.bug or "",
            narrative.bug_cites,
            *narrative.other_rules,
        )


def _step(narrative: Narrative, moment: Moment, step: Step) -> Iterator[str]:
    """Yield the effects of a step."""
    before = narrative.moments[moment.number - 1]
    hidden = {process.id for process in narrative.processes if process.background} - set(moment.actors)
    for state in moment.states:
        if state.process in hidden:
            continue
        name = Identifier(narrative.name(state.process))
        if state.shows_changes:
            yield say("{}: {}", name, format_changes(state.changes))
        elif state.summary != before.state(state.process).summary:
            yield say("{}: {}", name, state.summary)
        elif state.changed:
            changed = [
                say("{field} {value}", field=item.name, value=item.value)
                for item in state.fields
                if item.changed
            ]
            yield say("{}: {}", name, joined(", ", changed))
    yield from (say("sent: {}", message) for message in step.sent)
    yield from phrases.step_annotations(moment)
    if narrative.loop == moment.number < len(narrative.steps()):
        yield say("the following steps repeat forever")


def _end(narrative: Narrative, language: str) -> Iterator[str]:
    loop_text = phrases.describe_ending(narrative)
    if loop_text is not None:
        yield ""
        yield escaped(phrases.sentence(loop_text, language))
    prevented = [f"- {escaped(text, language)}" for text in phrases.describe_prevented(narrative)]
    yield from ("", *prevented) if prevented else ()
    divergence = phrases.describe_divergence(narrative)
    if divergence is None or narrative.divergence is None:
        return
    yield ""
    yield f"## {localize(say('With the correct rule'), language)}"
    yield ""
    yield escaped(phrases.sentence(divergence, language))
    if narrative.divergence.differences:
        yield ""
        for difference in narrative.divergence.differences:
            named = evolve(difference, process=narrative.name(difference.process))
            yield f"- {escaped(phrases.describe_difference(named), language)}"
    continuation = phrases.describe_correct_run(narrative)
    if continuation is not None:
        yield ""
        yield escaped(phrases.sentence(continuation, language))


def escaped(text: str, language: str = ENGLISH) -> str:
    """Translate text, and escape it so that Markdown displays it literally, on one line."""
    pieces = _SHORTCUTS.split(printable(" ".join(localize(text, language).split())))
    plain = "".join(
        code(piece) if index % 2 else re.sub(r"([\\`*_\[\]<>#&|~$])", r"\\\1", piece)
        for index, piece in enumerate(pieces)
    )
    return re.sub(r"^([-+=]|\d+[.)])", _escape_block_marker, plain)


def code(text: str) -> str:
    """Return a code span, delimited by more backticks than the text contains in a row."""
    text = text.replace("\n", " ")  # the next line could start another block
    longest = max(map(len, re.findall(r"`+", text)), default=0)
    fence, padding = "`" * (longest + 1), " " if text[:1] == "`" or text[-1:] == "`" else ""
    return f"{fence}{padding}{printable(text)}{padding}{fence}"


def fenced(text: str, language: str) -> Iterator[str]:
    """Yield a block of code."""
    fence = "`" * max(3, 1 + max(map(len, re.findall(r"`+", text)), default=0))
    yield f"{fence}{language}"
    yield from printable(text).splitlines()
    yield fence


def _escape_block_marker(match: Any) -> str:
    """Escape a leading marker that would start a list or underline a heading."""
    return f"{match[0][:-1]}\\{match[0][-1]}"
