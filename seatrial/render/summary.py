"""Render the summary of a trace as text or Markdown, in any supported language."""

from collections.abc import Iterator, Sequence
from functools import partial
from itertools import chain, groupby

from seatrial.checker.trace.file import SCRIPTED
from seatrial.core.property import PropertyKind
from seatrial.render import phrases
from seatrial.render.language import ENGLISH
from seatrial.render.lines import paragraph
from seatrial.render.markdown import escaped
from seatrial.render.narration.summary import KeptStep, Phase, Summary
from seatrial.support.text import Identifier, Text, as_typed, joined, say


def summary_text(summary: Summary, language: str = ENGLISH) -> str:
    """Return a summary as text: the outcome, each phase with its steps and states, and what was omitted."""
    wrapped = partial(paragraph, language=language)
    lines = [*chain(*(wrapped(line, "") for line in _headings(summary))), *wrapped(caption(summary), "")]
    width = len(str(summary.length))
    for phase in summary.phases:
        if summary.is_folded:
            lines += [""] if phase is summary.phases[0] else []
            lines += wrapped(_numbered_heading(phase), "", "    ")
            lines += chain(*(wrapped(note, "      ") for note in _folded_notes(summary, phase)))
            continue
        lines += ["", *wrapped(heading(phase), "", "    ")]
        for step in phase.steps:
            lines += wrapped(step.text, f"    {step.number:{width}}. ", " " * (width + 8))
            for note in _step_notes(step):
                lines += wrapped(note, " " * (width + 8))
        for state in _states(summary, phase):
            lines += wrapped(state, "    | ", "    |   ")
    lines.append("")
    for note in notes(summary):
        lines += wrapped(note, "", "")
    return "\n".join(lines)


def summary_markdown(summary: Summary, language: str = ENGLISH) -> str:
    """Return a summary as CommonMark, with a section for each phase."""
    inline = partial(escaped, language=language)
    lines = [f"# {inline(caption(summary))}", *chain(*(("", inline(line)) for line in _headings(summary)))]
    for phase in summary.phases:
        if summary.is_folded:
            items = [f"- {inline(note)}" for note in _folded_notes(summary, phase)]
            lines += ["", f"## {inline(_numbered_heading(phase))}", *([""] if items else []), *items]
            continue
        lines += ["", f"## {inline(heading(phase))}", ""]
        for step in phase.steps:
            # Markdown would renumber an ordered list, which has gaps here.
            lines.append(f"- **{step.number}.** {inline(step.text)}")
            lines += (f"  - {inline(note)}" for note in _step_notes(step))
        lines += [""] if phase.steps else []
        lines += (f"> - {inline(state)}" for state in _states(summary, phase))
    for note in notes(summary):
        lines += ["", inline(note)]
    return "\n".join(lines)


def _headings(summary: Summary) -> Iterator[Text]:
    if summary.title and summary.property != SCRIPTED:
        yield as_typed(summary.title)
    yield outcome(summary)
    yield from map(Text, filter(None, (summary.explanation, summary.initial_faults)))


def outcome(summary: Summary) -> Text:
    """Return the trace's message, labelled with its kind and property."""
    name, message = Identifier(summary.property), Text(summary.headline or summary.message)
    if summary.property == SCRIPTED:
        return as_typed(summary.title) if summary.title else Text(phrases.sentence(message))
    if not summary.reproduces:
        return say("originally recorded: {}", message)
    if summary.property_kind is None:
        return say("Deadlock: {}.", message)
    if summary.property_kind is PropertyKind.SOMETIMES:
        return say("Reached ({}): {}.", name, message)
    if summary.property_kind is PropertyKind.LIVENESS and summary.loop is None:
        return say("Undetermined ({}): {}.", name, message)
    return say("Counterexample ({}): {}.", name, message)


def caption(summary: Summary) -> Text:
    """Return the trace id and the number of kept steps."""
    return say("Summary of trace {}, steps kept: {} of {}", summary.id, len(summary.kept), summary.length)


def heading(phase: Phase) -> str:
    """Return the label, if any, and the title of a phase."""
    if not phase.label:
        return phase.title
    return say(
        "({}) repeats forever: {}" if phase.repeats else "({}) {}", Identifier(phase.label), phase.title
    )


def notes(summary: Summary, *, lists_steps: bool = True) -> Iterator[str]:
    """Yield sentences on how a loop continues, which steps are omitted, and which run the states are from."""
    yield from _loop_notes(summary)
    if not summary.reproduces:
        yield phrases.current_outcome(summary.property, summary.property_kind, summary.stale_reason)
    if summary.omitted:
        if summary.omitted[-1] == summary.length and summary.loop is None:
            yield say("The trace continues after this outcome.")
        yield say("Omitted steps: {}.", number_ranges(summary.omitted))
        yield say("Replayed alone, the kept steps have the same outcome. The states shown are from that run.")
    elif not summary.is_verified:
        yield say("All steps are kept, because a shorter run cannot be verified.")
    elif summary.length and summary.property != SCRIPTED and not summary.is_folded:
        yield say("No step is omitted.")
    if summary.is_folded and lists_steps:
        yield say("Routine steps are not shown.")
    if summary.exceeded:
        yield say("That run exceeds the bound on {}.", summary.exceeded)
    if summary.is_verified and not summary.is_minimal:
        yield say("The trace is too long to test every step, so some kept steps may be unnecessary.")


def number_ranges(numbers: Sequence[int]) -> Text:
    """Format ascending numbers, abbreviating three or more in a row: ``1, 2, 5-9``."""
    parts = list[str]()
    for _, group in groupby(enumerate(numbers), key=lambda pair: pair[1] - pair[0]):
        row = [str(number) for _, number in group]
        parts += [f"{row[0]}-{row[-1]}"] if len(row) > 2 else row
    return joined(", ", parts)


def _loop_notes(summary: Summary) -> Iterator[Text]:
    if summary.loop == summary.length and summary.cause:
        yield say("The system stops here: {}.", summary.cause)
    elif summary.loop == summary.length:
        yield say("The system stops here: no fairness assumption requires another step.")
    elif summary.loop is not None:
        loop = number_ranges(range(summary.loop + 1, summary.length + 1))
        yield say("Steps that repeat forever: {}.", loop)
        if summary.cause:
            yield say("In all of them, {}.", summary.cause)
        if summary.returns:
            yield say("Each repetition ends in the same state but for {}.", Text(summary.returns))


def _numbered_heading(phase: Phase) -> str:
    numbers = phase.numbers
    return phrases.with_steps(heading(phase), numbers[0], numbers[-1]) if numbers else heading(phase)


def _folded_notes(summary: Summary, phase: Phase) -> Iterator[str]:
    """Yield a phase's further events and its bug, and after the last the processes that the outcome names."""
    yield from phase.details
    for step in phase.steps:
        yield from _step_notes(step)
    if phase is summary.phases[-1]:
        for process, state in zip(summary.processes, phase.states, strict=True):
            if process.id in summary.named:
                yield say("in the end, {}: {}", Identifier(process.name), state.summary)


def _step_notes(step: KeptStep) -> Iterator[str]:
    if step.is_faulty:
        yield say("the correct protocol diverges here")
    yield from map(phrases.describe_deviation, step.deviations)


def _states(summary: Summary, phase: Phase) -> Iterator[Text]:
    """Describe each process at the end of a phase; a background process only if it acts or is alone."""
    actors = {actor for step in phase.steps for actor in step.actors}
    has_foreground = not all(process.background for process in summary.processes)
    for process, state in zip(summary.processes, phase.states, strict=True):
        if not (process.background and has_foreground) or process.id in actors:
            yield say("{}: {}", process.name, state.summary)
    yield from phrases.partitions(summary.processes, phase.cuts)
