"""Wording shared by all trace renderers."""

import re
from collections.abc import Iterable, Iterator

from seatrial.checker.description.views import NONE, ProcessView
from seatrial.checker.monitoring.deviation import Deviation
from seatrial.checker.search.verdict import DEADLOCK
from seatrial.checker.trace.file import Caption
from seatrial.checker.trace.replay import describe_no_violation, describe_outcome
from seatrial.core.property import PropertyKind
from seatrial.render.language import ENGLISH, localize
from seatrial.render.lines import HAN
from seatrial.render.narration.narrative import Difference, Moment, Narrative, PropertyStatus
from seatrial.support.text import Identifier, Text, as_typed, joined, say


def initial_partitions(narrative: Narrative) -> Iterator[Text]:
    """Describe each link that is partitioned in the initial state."""
    return partitions(narrative.processes, narrative.moments[0].cuts)


def partitions(processes: Iterable[ProcessView], cuts: Iterable[tuple[str, ...]]) -> Iterator[Text]:
    """Describe partitioned links and isolated processes."""
    names = {process.id: process.name for process in processes}
    for ends in cuts:
        template = "{} and {} cannot reach each other" if len(ends) > 1 else "{} cannot reach anybody"
        yield say(template, *(names.get(end, end) for end in ends))


def new_violations(moment: Moment) -> Iterator[PropertyStatus]:
    """Yield the safety properties first violated at this step."""
    for status in moment.statuses:
        if status.kind in {PropertyKind.ALWAYS, PropertyKind.STEP} and status.since == moment.number:
            yield status


def violated_here(status: PropertyStatus) -> str:
    """Describe a violation at the step that causes it."""
    return say("{} is violated here: {}", status.property, status.message)


def describe_deviation(deviation: Deviation) -> str:
    """Compare the results of the mutated and the correct rule."""
    return say(
        "the mutated rule {} returned {}; the correct rule returns {}",
        deviation.call,
        deviation.mutated,
        deviation.correct,
    )


def step_annotations(moment: Moment) -> Iterator[str]:
    """Annotate a step with wrong rule results, broken proof conditions and violated properties."""
    yield from map(describe_deviation, moment.deviations)
    if moment.nonconformance:
        yield moment.nonconformance
    yield from map(violated_here, new_violations(moment))


def describe_difference(difference: Difference) -> str:
    """Compare a field's value in the correct and the mutated run."""
    # "elected in terms: none", but "role candidate"
    value = say("{}: {}" if difference.correct == NONE else "{} {}", difference.subject, difference.correct)
    return say("{}: {} (with the mutant: {})", Identifier(difference.process), value, difference.mutated)


def describe_divergence(narrative: Narrative) -> str | None:
    """Describe where the correct protocol diverges from the run, or return None."""
    divergence = narrative.divergence
    if divergence is None:
        return None
    if not divergence.moments:
        return say("the correct protocol cannot take step {}: {}", divergence.at, divergence.reason)
    if not divergence.at:
        return say("the correct protocol diverges in the initial state")
    return say("the correct protocol diverges at step {}", divergence.at)


def describe_correct_run(narrative: Narrative) -> str | None:
    """Describe how far the correct protocol follows the run after diverging, or return None."""
    divergence = narrative.divergence
    if divergence is None or not divergence.moments:
        return None
    if divergence.stopped_at is not None:
        return say("it cannot take step {}: {}", divergence.stopped_at, divergence.reason)
    last = divergence.at + len(divergence.moments) - 1
    text = say("this is the last step" if divergence.at == last else "it takes the remaining steps, too")
    status = divergence.moments[-1].status_of(narrative.property)
    if status is None or status.kind not in {PropertyKind.ALWAYS, PropertyKind.STEP}:  # liveness needs a loop
        return text
    return say(
        "{}, and without the bug {} holds" if status.holds else "{}, and {} is violated as well",
        text,
        narrative.property,
    )


def describe_ending(narrative: Narrative) -> Text | None:
    """Describe how a lasso continues and why it misses its goal, or return None for a finite run."""
    return describe_loop(narrative.loop, len(narrative.steps()), narrative.returns, narrative.cause)


def describe_loop(loop: int | None, steps: int, shift: str | None, cause: str = "") -> Text | None:
    """Describe how a lasso continues after its last step, or return None for a finite run."""
    if loop is None:
        return None
    if cause and loop == steps:
        return say("the system stops here: {}", cause)
    if cause:
        return joined("; ", (describe_loop(loop, steps, shift), cause))
    if loop == steps:
        return say("the system stops here: no fairness assumption requires another step")
    where, exception = "after step {}" if loop else "at the start", " but for {}" if shift else ""
    template = f"the state is the same as {where}{exception}: this repeats forever"
    return say(template, *([loop] if loop else []), *([Text(shift)] if shift else []))


def describe_prevented(narrative: Narrative) -> Iterator[str]:
    """Describe the actions that the mutated rule disables in a loop, or in a settled state."""
    if not narrative.prevented:
        return
    first, *more = dict.fromkeys(action.description for action in narrative.prevented)
    actions = say("{} ({} more: {})", first, len(more), joined("; ", more)) if more else first
    yield say("the correct rule would enable: {}", actions)
    yield from dict.fromkeys(
        describe_deviation(deviation) for action in narrative.prevented for deviation in action.deviations
    )


def message_label(kind: PropertyKind | None, loop: int | None, *, reproduces: bool = True) -> str:
    """Return the label that precedes a trace's message."""
    if not reproduces:
        return say("Originally recorded")
    if kind is PropertyKind.SOMETIMES:
        return say("Reached")
    return say("Undetermined" if kind is PropertyKind.LIVENESS and loop is None else "Counterexample")


def trace_message(message: str, *, reproduces: bool) -> str:
    """Return a trace's message, marked as historical if it no longer reproduces."""
    return message if reproduces else say("originally recorded: {}", Text(message))


def title(narrative: Narrative) -> str:
    """Return a trace's id, and its title or else its message."""
    message = trace_message(narrative.headline or narrative.message, reproduces=narrative.reproduces)
    return say("{}: {}", narrative.id, as_typed(narrative.title) if narrative.title else message)


def captions_before(captions: Iterable[Caption], number: int) -> Iterator[Text]:
    """Yield the captions of the phases that begin with a step."""
    return (as_typed(caption.text) for caption in captions if caption.start == number - 1)


def describe_property(
    name: str, description: str, cites: str, kind: PropertyKind | None, loop: int | None, *, reproduces: bool
) -> str:
    """Describe the property and its source, with the outcome if the trace still reproduces it."""
    outcome = (
        describe_outcome(name, kind, loop)
        if reproduces
        else say("it is about a {}" if name == DEADLOCK else "it is about {}", name)
    )
    return with_source(say("{}: “{}”", outcome, description), cites) if description else outcome


def describe_mutant(mutant: str, rule: str, description: str, cites: str, *other_rules: str) -> str:
    """Describe a mutant: the rules that it overrides, and its bug if documented."""
    text = say(
        "the mutant {} overrides the rules {}" if other_rules else "the mutant {} overrides the rule {}",
        Identifier(mutant),
        [Identifier(name) for name in (rule, *other_rules)],
    )
    return with_source(say("{}: {}", text, description) if description else text, cites)


def describe_length(steps: int) -> str:
    """Return a number of steps."""
    return say("{} step" if steps == 1 else "{} steps", f"{steps:,}")


def with_steps(text: str, first: int, last: int) -> str:
    """Append a range of step numbers."""
    return say("{} (step {})", text, first) if first == last else say("{} (steps {}-{})", text, first, last)


def stale_notice(narrative: Narrative) -> str | None:
    """Return a notice if the trace no longer reproduces its outcome, or None."""
    if narrative.reproduces:
        return None
    return current_outcome(narrative.property, narrative.property_kind, narrative.stale_reason)


def current_outcome(name: str, kind: PropertyKind | None, reason: str | None) -> str:
    """Describe the outcome on the current model, for a trace that no longer reproduces."""
    return say("With the current model, {}.", describe_no_violation(name, kind) if reason is None else reason)


def sentence(text: str, language: str = ENGLISH) -> str:
    """Translate a text, add a full stop, and capitalize it unless it starts with an identifier."""
    english, text = text, localize(text, language)
    if not text.strip():
        return text
    if text != english and re.search(HAN, text):
        return text if text.endswith(("。", "！", "？", "。」")) else f"{text}。"  # noqa: RUF001  # Chinese marks
    first = text.split(maxsplit=1)[0]
    capital = text[0].upper() if first.rstrip(",:").isalpha() else text[0]
    return f"{capital}{text[1:]}{'' if text.endswith(('.', '!', '?', '”')) else '.'}"


def with_source(text: str, source: str) -> str:
    """Append a citation in parentheses, if there is one."""
    return say("{} ({})", text, translatable_source(source)) if source else text


def translatable_source(source: str) -> str:
    """Return a citation in which the kinds of works can be translated, but not their titles or sections."""
    first, separator, rest = source.partition("; ")
    if separator:
        return say("{}; {}", translatable_source(first), translatable_source(rest))
    match = re.search(r"(\w+)( paper(?= §|, Fig)|'s dissertation| documentation(?=,))", source)
    if match is None:
        # A longer phrase may have a translation as a whole. A single word is too likely to be a name.
        return source if source.count(" ") > 3 else Identifier(source)
    author = Identifier(match[1])
    works = (say("{} paper", author), say("{}'s dissertation", author), say("{} documentation", author))
    work = next(work for work in works if work == match[0])
    return say(
        "{}{}{}", Identifier(source[: match.start()]), work, translatable_source(source[match.end() :])
    )
