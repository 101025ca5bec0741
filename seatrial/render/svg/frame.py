"""The parts that every figure has: the heading, the notes on a step, the legend and the caption."""

import re
from collections.abc import Iterator
from typing import Any

from seatrial.checker.trace.file import SCRIPTED
from seatrial.checker.trace.replay import describe_outcome
from seatrial.core.property import PropertyKind
from seatrial.render import phrases
from seatrial.render.language import localize
from seatrial.render.narration.narrative import Moment, Narrative
from seatrial.render.outage import is_outage, what_happened
from seatrial.render.pictures.blocks import (
    SMALL,
    TITLE,
    Block,
    Legend,
    draw_legend,
    markup,
    stack,
    text,
)
from seatrial.render.pictures.diagram import SYMBOL_WIDTHS, violating_step
from seatrial.render.templating import environment
from seatrial.support.text import Identifier, as_typed, clauses, say

MIN_WIDTH = 560
"""The width available to the heading and the caption of a narrow figure."""


def macros() -> Any:
    """Return the macros that draw diagrams, here and on HTML pages."""
    return environment().get_template("diagram.svg.jinja").module


def symbol(name: str) -> Block:
    """Draw a symbol of the legend."""
    return markup(macros().symbol(name), SYMBOL_WIDTHS[name], 12)


def violation_note(narrative: Narrative) -> str | None:
    """Return the remark on the violating step, if the trace has one."""
    if violating_step(narrative) is None:
        return None
    return describe_outcome(narrative.property, narrative.property_kind, narrative.loop)


def step_notes(narrative: Narrative, moment: Moment) -> Iterator[tuple[str, str]]:
    """Yield the text and the style of each remark on a step: deviations, the violation and the loop."""
    last = narrative.moments[-1].number
    for caption in phrases.captions_before(narrative.captions, moment.number):
        yield say("phase: {}", caption), "bold"
    for deviation in moment.deviations:
        yield phrases.describe_deviation(deviation), "bad"
    if moment.number == violating_step(narrative):
        yield violation_note(narrative) or "", "bad bold"
    if moment.number == narrative.loop != last:
        yield say("the following steps repeat forever"), "repeats bold"
    if moment.number == last and narrative.loop is not None:
        yield phrases.describe_ending(narrative) or "", "repeats bold"
        yield from ((note, "bad") for note in phrases.describe_prevented(narrative))


def _reasons(narrative: Narrative) -> Iterator[str]:
    """Yield the mutant's bug, the initial faults, and the explanation that goes with a `Picture`."""
    if narrative.bug and narrative.reproduces:
        yield say("The bug: {}", narrative.bug)
    if narrative.initial_faults:
        yield narrative.initial_faults
    if narrative.explanation and narrative.moments[0].picture is not None:
        yield say("Why: {}", narrative.explanation)


def draw_frame(narrative: Narrative, body: Block, legend: Legend, extent: str, language: str) -> Block:
    """Put the heading above the body of a figure, and the legend and the caption below it.

    `extent` is the caption's text on the steps shown, such as "steps 3 to 5 of 9".
    """
    width = max(body.width, MIN_WIDTH)
    message = phrases.trace_message(narrative.headline, reproduces=narrative.reproduces)
    is_example = narrative.property == SCRIPTED or narrative.property_kind is PropertyKind.SOMETIMES
    is_violation = narrative.reproduces and not is_example
    if is_violation and is_outage(narrative.captions):
        message = what_happened(narrative.captions, message)
    elif is_violation:
        message = say("{}: {}", phrases.message_label(narrative.property_kind, narrative.loop), message)
    finding = phrases.sentence(message, language)
    heading = text(finding, width, TITLE, "bold")
    if narrative.title:
        outcome = Block() if narrative.property == SCRIPTED else text(finding, width)
        heading = stack((text(localize(as_typed(narrative.title), language), width, TITLE, "bold"), outcome))
    notice = text(localize(phrases.stale_notice(narrative) or "", language), width)
    subject: str = Identifier(re.sub(r"^seatrial\.[\w.]+:", "", narrative.scenario))
    if narrative.mutant is not None:
        subject = say("{} with the mutant {}", subject, Identifier(narrative.mutant))
    caption = localize(say("{}: {}", narrative.id, clauses(subject, extent)), language)
    parts = (
        stack((heading, notice)).grouped("heading"),
        stack(text(phrases.sentence(reason, language), width) for reason in _reasons(narrative)).grouped(
            "why"
        ),
        body,
        draw_legend(legend, width),
        text(caption, width, SMALL, "quiet").grouped("caption"),
    )
    return stack(parts, 10)
