"""Render a trace as a Mermaid sequence diagram.

A message is an arrow at the step that delivers it. Lost messages end in a cross, and duplicates are dotted.
State changes, faults, rule deviations and violations are notes. A lasso's cycle is a ``loop`` block.
"""

import re
from bisect import bisect_left
from collections.abc import Iterator, Mapping, Sequence

from seatrial.render import phrases
from seatrial.render.language import ENGLISH, localize
from seatrial.render.narration.narrative import Flight, Moment, Narrative
from seatrial.render.text.trace import format_changes
from seatrial.support.printable import printable
from seatrial.support.text import say

MAX_CHARACTERS = 49_990
"""Mermaid's default ``maxTextSize`` is 50,000, which must also hold the final line break."""

RESERVED_WORDS = {
    *("accdescr", "acctitle", "activate", "actor", "alt", "and", "as", "autonumber", "box", "break"),
    *("create", "critical", "deactivate", "destroy", "details", "else", "end", "left", "link", "links"),
    *("loop", "note", "off", "opt", "option", "over", "par", "par_over", "participant", "properties"),
    *("rect", "right", "sequencediagram", "title"),
}
"""Reserved words, which cannot be participant ids."""

ENTITIES = {"<": "#lt;", ">": "#gt;", **{char: f"#{ord(char)};" for char in "#;%$&`"}}
"""The characters of tags, entities, statement separators, directives, mathematics and code fences."""


def trace_mermaid(narrative: Narrative, language: str = ENGLISH, reserved: int = 0) -> str:
    """Return a narrative as a sequence diagram, without its first steps if Mermaid could not draw all.

    It leaves room for a comment of `reserved` characters, unless that would leave too little for the diagram.
    """
    ids = _ids(narrative)
    full_span = _span(list(ids.values()))
    room = MAX_CHARACTERS - reserved if reserved < 0.9 * MAX_CHARACTERS else MAX_CHARACTERS
    steps, size = dict[int, list[str]](), 0
    for moment in reversed(narrative.steps()):
        steps[moment.number - 1] = lines = list(_step(narrative, moment, ids, full_span, language))
        size += sum(map(len, lines))
        if size > room:
            break  # no earlier step can fit

    def diagram(omitted: int) -> str:
        return printable("\n".join(_lines(narrative, steps, omitted, language)))

    def fits(omitted: int) -> bool:
        return len(diagram(omitted).encode("utf-16-le")) // 2 <= room  # as JavaScript counts

    first = min(steps, default=0)
    return diagram(first if fits(first) else bisect_left(range(first + len(steps)), 1, first, key=fits))


def _lines(
    narrative: Narrative, steps: Mapping[int, Sequence[str]], omitted: int, language: str
) -> Iterator[str]:
    """Yield the lines of a diagram. `steps` has the statements of all but the `omitted` steps, by index."""
    ids = _ids(narrative)
    yield "sequenceDiagram"
    yield f"    title {escaped(phrases.title(narrative), language)}"
    for process, identifier in ids.items():
        yield f"    participant {identifier} as {escaped(narrative.name(process))}"
    indent, full_span = "    ", _span(list(ids.values()))
    for ends, cut in zip(narrative.moments[0].cuts, phrases.initial_partitions(narrative), strict=True):
        over = _span([ids[process] for process in ids if process in ends]) or full_span
        yield f"{indent}Note over {over}: {escaped(cut, language)}"
    notice = phrases.stale_notice(narrative)
    if notice is not None:
        yield f"    Note over {full_span}: {escaped(notice, language)}"
    if omitted:
        gap = say("Steps 1 to {} are left out, because Mermaid limits the size of a diagram", omitted)
        yield f"    Note over {full_span}: {escaped(gap, language)}"
    for index in range(omitted, len(narrative.steps())):
        if narrative.loop is not None and index == max(narrative.loop, omitted):
            yield f"{indent}loop {localize(say('forever'), language)}"
            indent = "        "
        yield from (f"{indent}{line}" for line in steps[index])
    if len(indent) > 4:  # a loop block is open
        yield "    end"
    loop_text = phrases.describe_ending(narrative)
    if loop_text is not None:
        yield f"    Note over {full_span}: {escaped(loop_text, language)}"


def _step(
    narrative: Narrative, moment: Moment, ids: dict[str, str], full_span: str, language: str
) -> Iterator[str]:
    """Yield an arrow or a note for a step, followed by notes for its effects."""
    arrow = _arrow(narrative, moment, ids, language)
    actors = [ids[process] for process in moment.actors if process in ids]
    if arrow is not None:
        yield arrow
    else:
        description = escaped(moment.description, language)
        yield f"Note over {_span(actors) or full_span}: {moment.number}. {description}"
    before = narrative.moments[moment.number - 1]
    for state in moment.states:
        if state.process in ids and (
            state.shows_changes or state.summary != before.state(state.process).summary
        ):
            note = format_changes(state.changes) if state.shows_changes else state.summary
            yield f"Note over {ids[state.process]}: {escaped(note, language)}"
    for deviation in moment.deviations:
        where = ids.get(deviation.process, full_span)
        note = phrases.sentence(phrases.describe_deviation(deviation), language)
        yield f"Note over {where}: {escaped(note)}"
    for status in phrases.new_violations(moment):
        yield f"Note over {full_span}: {escaped(phrases.sentence(phrases.violated_here(status), language))}"


def _arrow(narrative: Narrative, moment: Moment, ids: dict[str, str], language: str) -> str | None:
    """Return the arrow for a step's message, or None unless it travels between two participants."""
    identifier = moment.received or moment.lost or moment.read or moment.duplicated
    if identifier is None:
        return None
    flight = narrative.flight(identifier)
    if flight.source not in ids or flight.destination not in ids:
        return None
    text = f"{moment.number}. {localize(say('{} ({})', flight.label, _remark(moment, flight)), language)}"
    return f"{ids[flight.source]}{_arrow_style(moment, flight)}{ids[flight.destination]}: {escaped(text)}"


def _arrow_style(moment: Moment, flight: Flight) -> str:
    if moment.lost is not None:
        return "-x"
    is_copy = flight.copy_of is not None or moment.received is None
    return "-->>" if is_copy else "->>"


def _remark(moment: Moment, flight: Flight) -> str:
    """Say when the message was sent, and whether it was lost or duplicated."""
    sent = say("sent in {}", flight.sent_after) if flight.sent_after else say("sent before")
    if moment.lost is not None:
        return say("lost, {}", sent)
    if moment.received is None:
        return say("read, still in flight, {}" if moment.read is not None else "duplicated, {}", sent)
    return say("a duplicate, {}", sent) if flight.copy_of is not None else sent


def _ids(narrative: Narrative) -> dict[str, str]:
    """Map processes to participant ids. Background processes are omitted unless there are no others."""
    visible = [info.id for info in narrative.processes if not info.background] or [
        info.id for info in narrative.processes
    ]
    return {
        process: process if _is_plain(process) else f"p{index}"
        for index, process in enumerate(visible, start=1)
    }


def _is_plain(process: str) -> bool:
    return re.fullmatch(r"[A-Za-z_]\w*", process, re.ASCII) is not None and not (
        process.lower() in RESERVED_WORDS or re.fullmatch(r"p\d+", process)
    )


def _span(participants: list[str]) -> str:
    """Return the span of a note: one participant, or the first and the last."""
    return ",".join(dict.fromkeys((participants[0], participants[-1]))) if participants else ""


def escaped(text: str, language: str = ENGLISH) -> str:
    """Translate a text, join its lines, and escape whatever Mermaid would interpret."""
    line = " ".join(localize(text, language).split())
    line = "".join(ENTITIES.get(char, char) for char in line)
    # Mermaid reads a leading "wrap:" as an option, and "style…:#…;" as CSS, whose semicolon it removes.
    line = re.sub(r"(?i)^(:?(?:no)?wrap):", r"\1#58;", line)
    return re.sub(r":(?=\S*#)", "#58;", line)
