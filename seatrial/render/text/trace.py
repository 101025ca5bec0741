"""Render a trace as text: the violation, the steps, and where the correct protocol diverges."""

import re
from collections.abc import Collection, Iterable, Iterator
from functools import partial
from itertools import groupby

from attrs import evolve

from seatrial.checker.changes import FieldChange
from seatrial.checker.description.describer import Describer
from seatrial.checker.description.views import NONE
from seatrial.checker.trace.file import SCRIPTED, Trace
from seatrial.checker.trace.replay import kind_of
from seatrial.checker.trace.step import Step
from seatrial.core.scenario import Scenario
from seatrial.registry.catalogue import find_mutant
from seatrial.render import phrases
from seatrial.render.language import ENGLISH, localize
from seatrial.render.lines import paragraph
from seatrial.render.narration.narrative import Divergence, Narrative
from seatrial.render.text.chapters import chapter_lines
from seatrial.support.text import Identifier, Text, as_typed, joined, say

_MEMBER = re.compile(r"\[([^]]*)\]")
"""Matches a subscript in a field path, such as ``[s2]`` in ``members[s2].is_up``."""


def render_trace(
    trace: Trace,
    scenario: Scenario,
    narrative: Narrative | None = None,
    language: str = ENGLISH,
    *,
    verbose: bool = False,
) -> str:
    """Return a trace as text: a summary, then each step with the fields that it changed.

    A `narrative` adds the violations and mutated rule results at each step, and a comparison with the
    correct protocol. If it has chapters, they replace the steps, unless `verbose`.
    """
    return "\n".join(trace_lines(trace, scenario, narrative, language=language, verbose=verbose))


def trace_lines(
    trace: Trace,
    scenario: Scenario,
    narrative: Narrative | None = None,
    *,
    show_mutant: bool = True,
    language: str = ENGLISH,
    verbose: bool = False,
) -> Iterator[str]:
    """Yield the lines of `render_trace`. `show_mutant` includes the description of the mutant's bug."""
    wrap = partial(paragraph, language=language)
    prop = next((prop for prop in scenario.all_properties if prop.name == trace.property), None)
    kind = kind_of(scenario, trace.property)
    stale_note = None if narrative is None else phrases.stale_notice(narrative)
    if stale_note is not None:
        trace = evolve(trace, loop=None)  # the cycle no longer reproduces
    heading = phrases.message_label(kind, trace.loop, reproduces=stale_note is None)
    # A message read from a file has lost its template, which the replayed one has.
    finding = narrative.headline if narrative and narrative.message == trace.finding else trace.finding
    if trace.title:
        yield from wrap(as_typed(trace.title), "", "  ")
    if not (trace.title and trace.property == SCRIPTED):
        yield from wrap(
            phrases.sentence(finding, language)
            if trace.property == SCRIPTED
            else say("{}: {}.", heading, finding),
            "",
            "  ",
        )
    if stale_note is not None:
        yield from wrap(stale_note, "", "  ")
    for note in filter(None, (narrative.explanation, narrative.initial_faults) if narrative else ()):
        yield from wrap(note, "  ")
    text, cites = ("", "") if prop is None else (prop.description, prop.cites)
    summary = phrases.describe_property(
        trace.property, text, cites, kind, trace.loop, reproduces=stale_note is None
    )
    yield from wrap(summary, "  ")
    if trace.mutant is not None and show_mutant:
        mutant = find_mutant(scenario, trace.mutant)[0]
        # An inherited docstring describes the correct protocol, not the bug.
        bug = mutant.description if mutant.protocol.__doc__ else ""
        summary = phrases.describe_mutant(mutant.name, mutant.rule, bug, mutant.cites, *mutant.other_rules)
        yield from wrap(summary, "  ")
    yield ""
    if narrative is not None and narrative.timeline:
        yield from (f"  {line}".rstrip() for line in (*narrative.timeline, ""))
    if narrative is not None and narrative.chapters and not verbose:
        yield from chapter_lines(narrative, language)
        return
    exact = trace.steps if narrative is None else narrative.exact_steps
    steps = tuple(map(Describer(scenario).step, exact))
    hidden = () if verbose else scenario.description.hidden_fields
    yield from step_listing(evolve(trace, steps=steps), narrative, language, hidden)
    if narrative is not None and narrative.divergence is not None:
        yield ""
        yield from _divergence_lines(narrative, narrative.divergence, language)


def step_listing(
    trace: Trace, narrative: Narrative | None = None, language: str = ENGLISH, hidden: Collection[str] = ()
) -> Iterator[str]:
    """Yield the trace id, then each step with its changes, except those of the `hidden` fields."""
    wrap, count = partial(paragraph, language=language), len(trace.steps)
    length = phrases.describe_length(count)
    yield localize(
        say("Trace {}, {}:" if count else "Trace {}, {} (the initial state)", trace.id, length), language
    )
    for number, step in enumerate(trace.steps, start=1):
        yield from _captions(trace, number, language)
        yield ""
        yield from wrap(step.sentence, f"{number:3}. ", "     ")
        notes = () if narrative is None else phrases.step_annotations(narrative.moments[number])
        for text in (*_effects(step, hidden), *notes):
            yield from wrap(text, "       ", "         ")
        if trace.loop == number < count:
            yield ""
            yield from wrap(say("the following steps repeat forever"), "  ↻ ", "    ")
    yield from _captions(trace, count + 1, language)
    loop_note = phrases.describe_loop(trace.loop, count, trace.returns, narrative.cause if narrative else "")
    if loop_note is not None:
        yield ""
        yield from wrap(loop_note, "  ↻ ", "    ")
    if narrative is not None:
        for text in phrases.describe_prevented(narrative):
            yield from wrap(text, "    ", "      ")


def _captions(trace: Trace, number: int, language: str) -> Iterator[str]:
    for caption in phrases.captions_before(trace.captions, number):
        yield ""
        yield from paragraph(caption, "== ", "   ", language=language)


def _divergence_lines(narrative: Narrative, divergence: Divergence, language: str) -> Iterator[str]:
    """Describe where the correct protocol diverges from the trace, and how it continues."""
    heading = phrases.sentence(phrases.describe_divergence(narrative) or "", language).rstrip(".。")
    yield from paragraph(say("{}:" if divergence.differences else "{}.", heading), "", language=language)
    for difference in divergence.differences:
        yield from paragraph(phrases.describe_difference(difference), "  ", language=language)
    continuation = phrases.describe_correct_run(narrative)
    if continuation is not None:
        yield from paragraph(phrases.sentence(continuation, language), "  ")


def _effects(step: Step, hidden: Collection[str]) -> Iterator[str]:
    shown = (change for change in step.changes if not _is_hidden(change, hidden))
    for process, differences in groupby(shown, key=lambda change: change.process):
        name = process if isinstance(process, Text) else Identifier(process)
        yield say("{}: {}", name, format_changes(differences))
    for message in step.sent:
        yield say("sent: {}", message)
    if not step.changes and not step.sent:
        yield say("no process changes, and no new message is sent")


def _is_hidden(change: FieldChange, hidden: Collection[str]) -> bool:
    """Return whether a change is that of a hidden field, or of an item in one."""
    return split_field_path(change)[1] in hidden or change.field.partition("[")[0] in hidden


def format_changes(changes: Iterable[FieldChange]) -> str:
    """Format the changes of one process on one line."""
    return joined("; ", map(_format_change, changes))


def _format_change(change: FieldChange) -> str:
    """Format a changed field as ``name before → after``. A path that is an `Identifier` is not shortened."""
    owner, name = split_field_path(change)
    if isinstance(change.field, Identifier):
        owner, name = "", change.field
    if name and change.before == NONE and not isinstance(change.before, Identifier):
        return say("{}{} none → {}", owner, name, change.after)  # in Chinese, it needs a colon
    values = say("{} → {}", change.before, change.after)
    return say("{}{} {}", owner, name, values) if owner or name else values


def split_field_path(change: FieldChange) -> tuple[str, str]:
    """Split a field path into its subscripts and its last component.

    ``members[s2].is_up`` gives ``("s2 ", "is_up")``. A change of the whole local state gives ``("", "")``.
    """
    members = "".join(f"{name} " for name in _MEMBER.findall(change.field))
    return members, _MEMBER.sub("", change.field.rpartition(".")[2])
