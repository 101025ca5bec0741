"""Render inductive proofs, and comparisons of mutants with them, as text and JSON."""

from collections.abc import Iterable, Iterator

from seatrial.checker.proof.conformance import Nonconformance
from seatrial.checker.proof.induction import (
    ALWAYS,
    FIRST,
    MODEL,
    InductionResult,
    Obligation,
    ObligationResult,
)
from seatrial.checker.proof.mutant import MutantAnalysis
from seatrial.checker.trace.replay import describe_outcome
from seatrial.core.encoding import Json
from seatrial.core.lemma import AbstractStep, Conjunct, Induction
from seatrial.core.process import Receive
from seatrial.render import phrases
from seatrial.render.lines import Line, cited, coloured, format_pairs, paragraph
from seatrial.render.text.report import suggest_bounds
from seatrial.support.text import plural


def render_induction(result: InductionResult) -> str:
    """Return a proof's outcome, conclusions, invariant, assumptions and limits."""
    return "\n".join(_lines(result))


def step_after_proof(result: InductionResult) -> list[Line]:
    """Return the coloured lines that end the report of a proof."""
    step = "Next: the proof is about the steps above. This checks the Python model, within bounds:"
    command = f"    seatrial check {result.induction.scenario}"
    return coloured([*paragraph(step, "  "), command], "cyan")


def _lines(result: InductionResult) -> Iterator[str]:
    induction = result.induction
    yield f"{induction.name}: {'NOT PROVED' if result.unproved else 'PROVED'}"
    yield from paragraph(f"{induction.description} {induction.fault_model}", "  ", "  ")
    for obligation, status in result.unproved:
        yield from paragraph(_describe_unproved(obligation, status), "  ", "    ")
    yield from _section("Conclusions", (*induction.conclusions, *induction.preserved))
    yield from _section("Inductive invariant (true initially, preserved by every step)", induction.invariant)
    yield from _section("Steps", induction.steps)
    yield from _section("Assumptions", induction.axioms)
    for title, sentences in (
        ("Proved by Z3 for every size", _proved_for_every_size(result)),
        ("Checked only within bounds", _checked_within_bounds(result)),
        ("Argued in prose", _argued_in_prose(induction)),
    ):
        yield f"\n  {title}"
        for sentence in list(sentences) or ["Nothing."]:
            yield from paragraph(sentence, "    ", "      ")
    yield from ("", *paragraph(f"Not covered: {induction.limitations}", "  ", "    "))
    yield f"  {plural(result.obligations, 'Z3 query', 'Z3 queries')}, {result.seconds:.1f} s"


def _proved_for_every_size(result: InductionResult) -> Iterator[str]:
    if all(obligation.after == MODEL for obligation, _ in result.unproved):
        yield "Given the assumptions, the invariant and the conclusions hold in every run of these steps."
    failed = {obligation.name for obligation, _ in result.unproved}
    for assumption, lemmas in result.induction.lemmas.items():
        if assumption not in failed:
            names = ", ".join(lemma.name for lemma in lemmas)
            yield f"The model's own functions satisfy “{assumption}” ({names})."


def _checked_within_bounds(result: InductionResult) -> Iterator[str]:
    for refinement in result.refinements:
        yield (
            f"The model {result.induction.scenario} takes only these steps in all "
            f"{plural(refinement.reactions, 'reaction')} with {format_pairs(refinement.parameters)}."
        )
    yield f"The model (not checked by this command): {result.induction.conformance}."


def _argued_in_prose(induction: Induction) -> Iterator[str]:
    yield from induction.arguments
    for axiom in induction.axioms:
        if not induction.lemmas.get(axiom.name):
            yield f"{axiom.name} is assumed."


def _describe_unproved(obligation: Obligation, status: ObligationResult) -> str:
    if obligation.after == MODEL:
        return f"“{obligation.name}” is not established for the model: {obligation.reason}"
    outcome = "is not true" if status is ObligationResult.REFUTED else "is undecided (Z3 timed out)"
    when = {FIRST: "in the initial state", ALWAYS: "in every state"}.get(
        obligation.after, f"after {obligation.after}"
    )
    return f"{obligation.name} {outcome} {when}"


def _section(title: str, items: Iterable[Conjunct | AbstractStep]) -> Iterator[str]:
    yield f"\n  {title}"
    for item in items:
        cites = cited(item.cites) if isinstance(item, Conjunct) else ""
        yield from paragraph(f"{item.name}: {item.description}{cites}", "    ", "      ")


def induction_json(result: InductionResult) -> Json:
    """Return the result of an inductive proof as a JSON object."""
    induction = result.induction
    return {
        "name": induction.name,
        "sentence": induction.description,
        "outcome": "not proved" if result.unproved else "proved",
        "open": [
            {
                "after": obligation.after,
                "what": obligation.name,
                "answer": status.value,
                "reason": obligation.reason,
            }
            for obligation, status in result.unproved
        ],
        "every_size": list(_proved_for_every_size(result)),
        "within_bounds": list(_checked_within_bounds(result)),
        "in_prose": list(_argued_in_prose(induction)),
        "not_covered": induction.limitations,
        "questions": result.obligations,
        "seconds": round(result.seconds, 3),
    }


def render_analysis(analysis: MutantAnalysis) -> str:
    """Describe the mutant's first step that the proof does not allow, or the bounds searched for one."""
    return "\n".join(_analysis_lines(analysis))


def _analysis_lines(analysis: MutantAnalysis) -> Iterator[str]:
    mutant, deviation = analysis.mutant, analysis.deviation
    yield f"{mutant.name}: {'INCOMPLETE' if deviation is None else 'NOT PROVED'}"
    yield from paragraph(mutant.description + cited(mutant.cites), "  ", "  ")
    if deviation is None:
        for text in _describe_inconclusive(analysis):
            yield from ("", *paragraph(text, "  ", "  "))
        return
    yield from ("", *paragraph(_introduce_step(analysis), "  ", "  "))
    yield from paragraph(_describe_step(analysis, deviation), "    ", "      ")
    yield from paragraph(phrases.sentence(deviation.description), "  ", "  ")
    if deviation.is_undecided:
        yield "  Z3 could neither prove nor refute that condition for this step."
    if analysis.counterexample is not None:
        conjunct, step = analysis.counterexample.conjunct, analysis.counterexample.step
        yield from (
            "",
            *paragraph(
                f"This invariant depends on that condition: {conjunct.description} ({conjunct.name})",
                "  ",
                "  ",
            ),
        )
        yield "  Smallest counterexample to induction:"
        for line in analysis.counterexample.state_lines:
            yield from paragraph(line, "    ", "      ")
        yield f"  and then {step.template.format(**analysis.counterexample.arguments)}"


def _describe_inconclusive(analysis: MutantAnalysis) -> Iterator[str]:
    """Describe an inconclusive comparison, and how to extend it."""
    if analysis.run is not None:
        yield (
            f"The proof allows all {len(analysis.run.run)} steps of this run. Other runs of the "
            "mutant may contain a step that it does not allow."
        )
    if analysis.stopped_by:
        yield (
            f"The search stopped at {analysis.stopped_by}, before the mutant could be compared "
            "with the proof "
            f"within these bounds: {format_pairs(analysis.parameters)}."
        )
    if analysis.report is None:
        return
    yield f"No difference from the proof was found within these bounds: {format_pairs(analysis.parameters)}."
    yield (
        "The mutant differs from the correct protocol in "
        f"{plural(analysis.reactions, 'local transition')}, all of which the proof allows."
        if analysis.reactions
        else "The mutant behaves like the correct protocol within them."
    )
    trace, scenario = analysis.report.trace, analysis.report.case.scenario.name
    if trace is not None:
        yield (
            f"It violates {trace.property}, which the proof does not cover. With --property NAME, "
            "seatrial check looks for a violation of another property."
        )
    yield (
        f"This does not prove that there is no difference: {suggest_bounds(analysis.report)}. To search "
        f"further, run seatrial check {scenario} --mutant {analysis.mutant.name} with larger values."
    )


def _introduce_step(analysis: MutantAnalysis) -> str:
    if analysis.run is None:
        return "No run violated a proved property, but the proof does not allow this step:"
    run = analysis.run
    outcome = describe_outcome(run.trace.property, run.kind, run.trace.loop)
    steps = plural(len(run.run), "step")
    return f"This run {outcome} in {steps}. The proof does not allow step {analysis.step_number}:"


def _describe_step(analysis: MutantAnalysis, deviation: Nonconformance) -> str:
    """Describe the offending step of the trace or, without a trace, the offending event."""
    if analysis.run is not None and analysis.step_number is not None:
        return str(analysis.run.run[analysis.step_number - 1])
    process, event = deviation.reaction.process, deviation.reaction.event
    if isinstance(event, Receive):
        return f"{process} receives {event.message.payload} from {event.message.source}"
    return f"{type(event).__name__} at {process}"


def analysis_json(analysis: MutantAnalysis) -> Json:
    """Return the comparison of a mutant with a proof as a JSON object."""
    deviation, counterexample = analysis.deviation, analysis.counterexample
    broken = None if counterexample is None else counterexample.conjunct
    return {
        "mutant": analysis.mutant.name,
        "outcome": "incomplete" if deviation is None else "not proved",
        "parameters": dict(analysis.parameters),
        "step": analysis.step_number,
        "condition": None if deviation is None else str(deviation),
        "undecided": deviation is not None and deviation.is_undecided,
        "breaks": None if broken is None else broken.name,
        "state": None if counterexample is None else list(counterexample.state_lines),
        "reactions": analysis.reactions,
        "stopped_by": analysis.stopped_by,
    }
