"""An induction as text and as JSON: what is proved, from what, and what is not covered."""

from collections.abc import Iterable, Iterator

from seatrial.checker.proof.conformance import Departure
from seatrial.checker.proof.induction import ALWAYS, FIRST, Answer, Proved, Question
from seatrial.checker.proof.mutant import Judged
from seatrial.checker.render import phrases
from seatrial.checker.render.text.lines import counted, pairs, paragraph
from seatrial.checker.render.text.report import wider
from seatrial.checker.trace.replay import shows
from seatrial.core.encoding import Json
from seatrial.core.lemma import Part, Step
from seatrial.core.process import Receive


def render_induction(proved: Proved) -> str:
    """Return what is proved, the argument in sentences, and what is left open."""
    return "\n".join(_lines(proved))


def _lines(proved: Proved) -> Iterator[str]:
    induction = proved.induction
    yield f"{induction.name}: {'NOT PROVED' if proved.open else 'PROVED'}"
    yield from paragraph(f"{induction.sentence} {induction.allows}", "  ", "  ")
    for question, answer in proved.open:
        yield from paragraph(_open(question, answer), "  ", "    ")
    yield from _listed("What is proved", (*induction.conclusions, *induction.preserved))
    yield from _listed("Why: this holds in the first state, and each step keeps it", induction.invariant)
    yield from _listed("The steps", induction.steps)
    yield from _listed("Taken for granted", induction.axioms)
    yield from ("", *paragraph(f"Not covered: {induction.lacks}", "  ", "    "))
    yield from paragraph(f"The model: {induction.tie}.", "  ", "    ")
    yield f"  {counted(proved.questions, 'question')} to Z3, {proved.seconds:.1f} s"


def _open(question: Question, answer: Answer) -> str:
    why = "is not true" if answer is Answer.REFUTED else "is open: Z3 found no answer in time"
    when = {FIRST: "in the first state", ALWAYS: "in every state"}.get(
        question.after, f"after {question.after}"
    )
    return f"{question.what} {why} {when}"


def _listed(title: str, things: Iterable[Part | Step]) -> Iterator[str]:
    yield f"\n  {title}"
    for one in things:
        cites = f" ({one.cites})" if isinstance(one, Part) and one.cites else ""
        yield from paragraph(f"{one.name}: {one.sentence}{cites}", "    ", "      ")


def induction_json(proved: Proved) -> Json:
    """Return what became of an induction as a JSON object."""
    induction = proved.induction
    return {
        "name": induction.name,
        "sentence": induction.sentence,
        "outcome": "not proved" if proved.open else "proved",
        "open": [
            {"after": question.after, "what": question.what, "answer": answer.value}
            for question, answer in proved.open
        ],
        "questions": proved.questions,
        "seconds": round(proved.seconds, 3),
    }


def render_judged(judged: Judged) -> str:
    """Return where a mutant departs from the proof, and what that breaks; or where no departure was found."""
    return "\n".join(_judged_lines(judged))


def _judged_lines(judged: Judged) -> Iterator[str]:
    mutant, departure = judged.mutant, judged.departure
    yield f"{mutant.name}: {'INCOMPLETE' if departure is None else 'NOT PROVED'}"
    yield from paragraph(f"{mutant.sentence}{f' ({mutant.cites})' if mutant.cites else ''}", "  ", "  ")
    if departure is None:
        for text in _undecided(judged):
            yield from ("", *paragraph(text, "  ", "  "))
        return
    yield from ("", *paragraph(_where(judged), "  ", "  "))
    yield from paragraph(_event(judged, departure), "    ", "      ")
    yield from paragraph(phrases.sentence(departure.told), "  ", "  ")
    if judged.broken is not None:
        part, step = judged.broken.part, judged.broken.step
        yield from (
            "",
            *paragraph(f"Without that, this would not be kept: {part.sentence} ({part.name})", "  ", "  "),
        )
        yield "  The smallest state that shows it:"
        for line in judged.broken.told:
            yield from paragraph(line, "    ", "      ")
        yield f"  and then {step.told.format(**judged.broken.given)}"


def _undecided(judged: Judged) -> Iterator[str]:
    """Yield what was looked at, that this is no proof, and how to look further."""
    if judged.run is not None:
        yield (
            f"Each of the {len(judged.run.run)} steps of this run is a step of the proof. Other runs of the "
            "mutant may have a step that is not."
        )
    if judged.stopped_by:
        yield (
            f"The search stopped at {judged.stopped_by}, before the mutant could be compared with the proof "
            f"within these bounds: {pairs(judged.parameters)}."
        )
    if judged.report is None:
        return
    yield f"No difference from the proof was found within these bounds: {pairs(judged.parameters)}."
    yield (
        "There, it does something else than the correct protocol in "
        f"{counted(judged.reactions, 'reaction')}, and each is a step of the proof."
        if judged.reactions
        else "There, it does the same as the correct protocol."
    )
    trace, scenario = judged.report.trace, judged.report.case.scenario.name
    if trace is not None:
        yield (
            f"It violates {trace.property}, which is not among what was proved. With --property NAME, "
            "seatrial check looks for a violation of another property."
        )
    yield (
        f"This does not prove that there is no difference: {wider(judged.report)}. To search "
        f"with them: seatrial check {scenario} --mutant {judged.mutant.name}, and larger values of these "
        "options."
    )


def _where(judged: Judged) -> str:
    if judged.run is None:
        return "No run was found that violates what was proved, but this is no step of the proof:"
    run = judged.run
    seen = shows(run.trace.property, run.kind, run.trace.loop)
    return f"This run {seen} in {counted(len(run.run), 'step')}. It leaves the proof at step {judged.at}:"


def _event(judged: Judged, departure: Departure) -> str:
    """Return who did what: the step of the run, or else the event."""
    if judged.run is not None and judged.at is not None:
        return str(judged.run.run[judged.at - 1])
    process, event = departure.reaction.process, departure.reaction.event
    if isinstance(event, Receive):
        return f"{process} receives {event.message.payload} from {event.message.source}"
    return f"{type(event).__name__} at {process}"


def judged_json(judged: Judged) -> Json:
    """Return what became of a proof with a mutant as a JSON object."""
    departure, broken = judged.departure, judged.broken
    return {
        "mutant": judged.mutant.name,
        "outcome": "incomplete" if departure is None else "not proved",
        "parameters": dict(judged.parameters),
        "step": judged.at,
        "condition": None if departure is None else str(departure),
        "breaks": None if broken is None else broken.part.name,
        "state": None if broken is None else list(broken.told),
        "reactions": judged.reactions,
        "stopped_by": judged.stopped_by,
    }
