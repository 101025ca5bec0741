"""Wording shared by all trace renderers."""

from collections.abc import Iterator

from seatrial.checker.mutation.deviation import Deviation
from seatrial.checker.search.verdict import DEADLOCK
from seatrial.checker.trace.narrative import NONE, Difference, Moment, Narrative, PropertyStatus
from seatrial.checker.trace.replay import describe_no_violation, describe_outcome
from seatrial.core.property import PropertyKind
from seatrial.core.text import Text, say


def initial_partitions(narrative: Narrative) -> Iterator[Text]:
    """Describe each link that is partitioned in the initial state."""
    for ends in narrative.moments[0].cuts:
        template = "{} and {} cannot reach each other" if len(ends) > 1 else "{} cannot reach anybody"
        yield say(template, *map(narrative.name, ends))


def new_violations(moment: Moment) -> Iterator[PropertyStatus]:
    """Yield the safety properties first violated at this step."""
    for status in moment.statuses:
        if status.kind in {PropertyKind.ALWAYS, PropertyKind.STEP} and status.since == moment.number:
            yield status


def violated_here(status: PropertyStatus) -> str:
    """Describe a violation at the step that causes it."""
    return f"{status.property} is violated here: {status.message}"


def describe_deviation(deviation: Deviation) -> str:
    """Compare the results of the mutated and the correct rule."""
    returned = f"returned {deviation.mutated}; the correct rule returns {deviation.correct}"
    return f"the mutated rule {deviation.call} {returned}"


def describe_difference(difference: Difference) -> str:
    """Compare a field's value in the correct and the mutated run."""
    colon = ":" if difference.correct == NONE else ""  # "elected in terms: none", but "role candidate"
    field = f"{difference.process}: {difference.subject}{colon}"
    return f"{field} {difference.correct} (with the mutant: {difference.mutated})"


def describe_divergence(narrative: Narrative) -> str | None:
    """Describe where the correct protocol diverges from the run, or return None."""
    divergence = narrative.divergence
    if divergence is None:
        return None
    if not divergence.moments:
        return f"the correct protocol cannot take step {divergence.at}: {divergence.reason}"
    where = f"at step {divergence.at}" if divergence.at else "in the initial state"
    return f"the correct protocol diverges {where}"


def describe_correct_run(narrative: Narrative) -> str | None:
    """Describe how far the correct protocol follows the run after diverging, or return None."""
    divergence = narrative.divergence
    if divergence is None or not divergence.moments:
        return None
    if divergence.stopped_at is not None:
        return f"it cannot take step {divergence.stopped_at}: {divergence.reason}"
    last = divergence.at + len(divergence.moments) - 1
    text = "this is the last step" if divergence.at == last else "it takes the remaining steps, too"
    status = divergence.moments[-1].status_of(narrative.property)
    if status is None or status.kind not in {PropertyKind.ALWAYS, PropertyKind.STEP}:  # liveness needs a loop
        return text
    return f"{text}, and {narrative.property} {'holds' if status.holds else 'is violated as well'}"


def describe_loop(loop: int | None, steps: int, shift: str | None) -> Text | None:
    """Describe how a lasso continues after its last step, or return None for a finite run."""
    if loop is None:
        return None
    if loop == steps:
        return say("the system stops here: no fairness assumption requires another step")
    where, exception = "after step {}" if loop else "at the start", " but for {}" if shift else ""
    template = f"the state is the same as {where}{exception}: this repeats forever"
    return say(template, *([loop] if loop else []), *([Text(shift)] if shift else []))


def describe_prevented(narrative: Narrative) -> Iterator[str]:
    """Describe the actions that the mutated rule disables in a loop."""
    if not narrative.prevented:
        return
    first, *more = dict.fromkeys(action.description for action in narrative.prevented)
    others = f" ({len(more)} more: {'; '.join(more)})" if more else ""
    yield f"the correct rule would enable: {first}{others}"
    yield from dict.fromkeys(
        describe_deviation(deviation) for action in narrative.prevented for deviation in action.deviations
    )


def message_label(kind: PropertyKind | None, loop: int | None, *, reproduces: bool = True) -> str:
    """Return the label that precedes a trace's message."""
    if not reproduces:
        return "Originally recorded"
    if kind is PropertyKind.SOMETIMES:
        return "Reached"
    return "Undetermined" if kind is PropertyKind.LIVENESS and loop is None else "Counterexample"


def trace_message(message: str, *, reproduces: bool) -> str:
    """Return a trace's message, marked as historical if it no longer reproduces."""
    return message if reproduces else say("originally recorded: {}", Text(message))


def title(narrative: Narrative) -> str:
    """Return a trace's id and message."""
    return f"{narrative.id}: {trace_message(narrative.message, reproduces=narrative.reproduces)}"


def describe_property(
    name: str, description: str, cites: str, kind: PropertyKind | None, loop: int | None, *, reproduces: bool
) -> str:
    """Describe the property and its source, with the outcome if the trace still reproduces it."""
    outcome = (
        describe_outcome(name, kind, loop)
        if reproduces
        else f"it is about {'a ' if name == DEADLOCK else ''}{name}"
    )
    return f"{outcome}: “{description}”{cited(cites)}" if description else outcome


def describe_mutant(mutant: str, rule: str, description: str, cites: str) -> str:
    """Describe a mutant: the rule that it overrides, and its bug if documented."""
    suffix = f": {description}" if description else ""
    return f"the mutant {mutant} overrides the rule {rule}{suffix}{cited(cites)}"


def stale_notice(narrative: Narrative) -> str | None:
    """Return a notice if the trace no longer reproduces its outcome, or None."""
    if narrative.reproduces:
        return None
    return current_outcome(narrative.property, narrative.property_kind, narrative.stale_reason)


def current_outcome(name: str, kind: PropertyKind | None, reason: str | None) -> str:
    """Describe the outcome on the current model, for a trace that no longer reproduces."""
    return say("With the current model, {}.", describe_no_violation(name, kind) if reason is None else reason)


def sentence(text: str) -> str:
    """Add a full stop, and capitalize the text unless it starts with an identifier."""
    first = text.split(maxsplit=1)[0]
    capital = text[0].upper() if first.rstrip(",:").isalpha() else text[0]
    return f"{capital}{text[1:]}{'' if text.endswith(('.', '!', '?', '”')) else '.'}"


def cited(source: str) -> str:
    """Return a citation in parentheses, or an empty string."""
    return f" ({source})" if source else ""
