"""Render a trace as text: the violation, the steps, and where the correct protocol diverges."""

import re
from collections.abc import Iterator
from itertools import groupby

from attrs import evolve

from seatrial.checker.render import phrases
from seatrial.checker.render.text.lines import paragraph
from seatrial.checker.trace.file import Trace
from seatrial.checker.trace.narrative import Divergence, Moment, Narrative
from seatrial.checker.trace.step import FieldChange, Step
from seatrial.core.catalogue import find_mutant
from seatrial.core.plural import plural
from seatrial.core.scenario import Scenario

_MEMBER = re.compile(r"\[([^]]*)\]")
"""Matches a subscript in a field path, such as ``[s2]`` in ``members[s2].is_up``."""


def render_trace(trace: Trace, scenario: Scenario, narrative: Narrative | None = None) -> str:
    """Return a trace as text: a summary, then each step with the fields that it changed.

    A `narrative` adds the violations and mutated rule results at each step, and a comparison with the
    correct protocol.
    """
    return "\n".join(trace_lines(trace, scenario, narrative))


def trace_lines(
    trace: Trace, scenario: Scenario, narrative: Narrative | None = None, *, show_mutant: bool = True
) -> Iterator[str]:
    """Yield the lines of `render_trace`. `show_mutant` includes the description of the mutant's bug."""
    prop = next((prop for prop in scenario.all_properties if prop.name == trace.property), None)
    kind = scenario.kind_of(trace.property)
    stale_note = None if narrative is None else phrases.stale_notice(narrative)
    if stale_note is not None:
        trace = evolve(trace, loop=None)  # the cycle no longer reproduces
    heading = phrases.message_label(kind, trace.loop, reproduces=stale_note is None)
    yield from paragraph(f"{heading}: {trace.finding}.", "", "  ")
    if stale_note is not None:
        yield from paragraph(stale_note, "", "  ")
    if narrative is not None and narrative.explanation:
        yield from paragraph(narrative.explanation, "  ")
    text, cites = ("", "") if prop is None else (prop.description, prop.cites)
    summary = phrases.describe_property(
        trace.property, text, cites, kind, trace.loop, reproduces=stale_note is None
    )
    yield from paragraph(summary, "  ")
    if trace.mutant is not None and show_mutant:
        mutant = find_mutant(scenario, trace.mutant)[0]
        # An inherited docstring describes the correct protocol, not the bug.
        bug = mutant.description if mutant.protocol.__doc__ else ""
        yield from paragraph(phrases.describe_mutant(mutant.name, mutant.rule, bug, mutant.cites), "  ")
    yield ""
    if narrative is not None and narrative.timeline:
        yield from (f"  {line}".rstrip() for line in (*narrative.timeline, ""))
    yield from step_listing(trace, narrative)
    if narrative is not None and narrative.divergence is not None:
        yield ""
        yield from _divergence_lines(narrative, narrative.divergence)


def step_listing(trace: Trace, narrative: Narrative | None = None) -> Iterator[str]:
    """Yield the trace id, then each step with its changes."""
    count = len(trace.steps)
    yield f"Trace {trace.id}, {plural(count, 'step')}{':' if count else ' (the initial state)'}"
    for number, step in enumerate(trace.steps, start=1):
        yield ""
        yield from paragraph(f"{number:3}. {step.sentence}", "", "     ")
        yield from _step_lines(step)
        if narrative is not None:
            yield from _annotation_lines(narrative.moments[number])
        if trace.loop == number < count:
            yield ""
            yield from paragraph("↻ the following steps repeat forever", "  ", "    ")
    loop_note = phrases.describe_loop(trace.loop, count, trace.returns)
    if loop_note is not None:
        yield ""
        yield from paragraph(f"↻ {loop_note}", "  ", "    ")
        for text in phrases.describe_prevented(narrative) if narrative is not None else ():
            yield from paragraph(text, "    ", "      ")


def _annotation_lines(moment: Moment) -> Iterator[str]:
    """Annotate a step with wrong rule results, broken proof conditions and violated properties."""
    for text in (
        *map(phrases.describe_deviation, moment.deviations),
        *filter(None, [moment.nonconformance]),
    ):
        yield from paragraph(text, "       ", "         ")
    for status in phrases.new_violations(moment):
        yield from paragraph(phrases.violated_here(status), "       ", "         ")


def _divergence_lines(narrative: Narrative, divergence: Divergence) -> Iterator[str]:
    """Describe where the correct protocol diverges from the trace, and how it continues."""
    end = ":" if divergence.differences else "."
    yield from paragraph(
        f"{phrases.sentence(phrases.describe_divergence(narrative) or '').rstrip('.')}{end}", ""
    )
    for difference in divergence.differences:
        yield from paragraph(phrases.describe_difference(difference), "  ")
    continuation = phrases.describe_correct_run(narrative)
    if continuation is not None:
        yield from paragraph(phrases.sentence(continuation), "  ")


def _step_lines(step: Step) -> Iterator[str]:
    for process, differences in groupby(step.changes, key=lambda change: change.process):
        text = "; ".join(_format_change(change) for change in differences)
        yield from paragraph(f"{process}: {text}", "       ", "         ")
    for message in step.sent:
        yield from paragraph(f"sent: {message}", "       ", "         ")
    if not step.changes and not step.sent:
        yield "       no process changes, and no new message is sent"


def _format_change(change: FieldChange) -> str:
    """Format a changed field as ``name before → after``."""
    owner, name = split_field_path(change)
    return f"{owner}{name} {change.before} → {change.after}".lstrip()


def split_field_path(change: FieldChange) -> tuple[str, str]:
    """Split a field path into its subscripts and its last component.

    ``members[s2].is_up`` gives ``("s2 ", "is_up")``. A change of the whole local state gives ``("", "")``.
    """
    members = "".join(f"{name} " for name in _MEMBER.findall(change.field))
    return members, _MEMBER.sub("", change.field.rpartition(".")[2])
