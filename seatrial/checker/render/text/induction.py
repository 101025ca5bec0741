"""Render inductive proofs, and comparisons of mutants with them, as text and JSON."""

from collections.abc import Iterable, Iterator

from seatrial.checker.proof.conformance import Nonconformance
from seatrial.checker.proof.induction import ALWAYS, FIRST, InductionResult, Obligation, ObligationResult
from seatrial.checker.proof.mutant import MutantAnalysis
from seatrial.checker.render import phrases
from seatrial.checker.render.text.lines import pairs, paragraph
from seatrial.checker.render.text.report import suggest_bounds
from seatrial.checker.trace.replay import shows
from seatrial.core.encoding import Json
from seatrial.core.lemma import AbstractStep, Conjunct
from seatrial.core.plural import plural
from seatrial.core.process import Receive


def render_induction(result: InductionResult) -> str:
    """Return a proof's outcome, conclusions, invariant, assumptions and limits."""
    return "\n".join(_lines(result))


def _lines(result: InductionResult) -> Iterator[str]:
    induction = result.induction
    yield f"{induction.name}: {'NOT PROVED' if result.open else 'PROVED'}"
    yield from paragraph(f"{induction.description} {induction.fault_model}", "  ", "  ")
    for obligation, answer in result.open:
        yield from paragraph(_describe_unproved(obligation, answer), "  ", "    ")
    yield from _section("Conclusions", (*induction.conclusions, *induction.preserved))
    yield from _section("Inductive invariant (true initially, preserved by every step)", induction.invariant)
    yield from _section("Steps", induction.steps)
    yield from _section("Assumptions", induction.axioms)
    yield from ("", *paragraph(f"Not covered: {induction.limitations}", "  ", "    "))
    yield from paragraph(f"The model: {induction.conformance}.", "  ", "    ")
    yield f"  {plural(result.obligations, 'Z3 query', 'Z3 queries')}, {result.seconds:.1f} s"


def _describe_unproved(obligation: Obligation, answer: ObligationResult) -> str:
    outcome = "is not true" if answer is ObligationResult.REFUTED else "is undecided (Z3 timed out)"
    when = {FIRST: "in the initial state", ALWAYS: "in every state"}.get(
        obligation.after, f"after {obligation.after}"
    )
    return f"{obligation.name} {outcome} {when}"


def _section(title: str, items: Iterable[Conjunct | AbstractStep]) -> Iterator[str]:
    yield f"\n  {title}"
    for item in items:
        cites = f" ({item.cites})" if isinstance(item, Conjunct) and item.cites else ""
        yield from paragraph(f"{item.name}: {item.description}{cites}", "    ", "      ")


def induction_json(result: InductionResult) -> Json:
    """Return the result of an inductive proof as a JSON object."""
    induction = result.induction
    return {
        "name": induction.name,
        "sentence": induction.description,
        "outcome": "not proved" if result.open else "proved",
        "open": [
            {"after": obligation.after, "what": obligation.name, "answer": answer.value}
            for obligation, answer in result.open
        ],
        "questions": result.obligations,
        "seconds": round(result.seconds, 3),
    }


def render_analysis(comparison: MutantAnalysis) -> str:
    """Describe the mutant's first step that the proof does not allow, or the bounds searched for one."""
    return "\n".join(_comparison_lines(comparison))


def _comparison_lines(comparison: MutantAnalysis) -> Iterator[str]:
    mutant, departure = comparison.mutant, comparison.deviation
    yield f"{mutant.name}: {'INCOMPLETE' if departure is None else 'NOT PROVED'}"
    yield from paragraph(f"{mutant.description}{f' ({mutant.cites})' if mutant.cites else ''}", "  ", "  ")
    if departure is None:
        for text in _undecided(comparison):
            yield from ("", *paragraph(text, "  ", "  "))
        return
    yield from ("", *paragraph(_introduce_step(comparison), "  ", "  "))
    yield from paragraph(_event(comparison, departure), "    ", "      ")
    yield from paragraph(phrases.sentence(departure.description), "  ", "  ")
    if comparison.counterexample is not None:
        part, step = comparison.counterexample.conjunct, comparison.counterexample.step
        yield from (
            "",
            *paragraph(
                f"This invariant depends on that condition: {part.description} ({part.name})", "  ", "  "
            ),
        )
        yield "  Smallest counterexample to induction:"
        for line in comparison.counterexample.state_lines:
            yield from paragraph(line, "    ", "      ")
        yield f"  and then {step.template.format(**comparison.counterexample.arguments)}"


def _undecided(comparison: MutantAnalysis) -> Iterator[str]:
    """Describe an inconclusive comparison, and how to extend it."""
    if comparison.run is not None:
        yield (
            f"The proof allows all {len(comparison.run.run)} steps of this run. Other runs of the "
            "mutant may contain a step that it does not allow."
        )
    if comparison.stopped_by:
        yield (
            f"The search stopped at {comparison.stopped_by}, before the mutant could be compared "
            "with the proof "
            f"within these bounds: {pairs(comparison.parameters)}."
        )
    if comparison.report is None:
        return
    yield f"No difference from the proof was found within these bounds: {pairs(comparison.parameters)}."
    yield (
        "The mutant differs from the correct protocol in "
        f"{plural(comparison.reactions, 'local transition')}, all of which the proof allows."
        if comparison.reactions
        else "The mutant behaves like the correct protocol within them."
    )
    trace, scenario = comparison.report.trace, comparison.report.case.scenario.name
    if trace is not None:
        yield (
            f"It violates {trace.property}, which the proof does not cover. With --property NAME, "
            "seatrial check looks for a violation of another property."
        )
    yield (
        f"This does not prove that there is no difference: {suggest_bounds(comparison.report)}. To search "
        f"further, run seatrial check {scenario} --mutant {comparison.mutant.name} with larger values."
    )


def _introduce_step(comparison: MutantAnalysis) -> str:
    if comparison.run is None:
        return "No run violated a proved property, but the proof does not allow this step:"
    run = comparison.run
    outcome = shows(run.trace.property, run.kind, run.trace.loop)
    steps = plural(len(run.run), "step")
    return f"This run {outcome} in {steps}. The proof does not allow step {comparison.step_number}:"


def _event(comparison: MutantAnalysis, departure: Nonconformance) -> str:
    """Describe the offending step of the trace or, without a trace, the offending event."""
    if comparison.run is not None and comparison.step_number is not None:
        return str(comparison.run.run[comparison.step_number - 1])
    process, event = departure.reaction.process, departure.reaction.event
    if isinstance(event, Receive):
        return f"{process} receives {event.message.payload} from {event.message.source}"
    return f"{type(event).__name__} at {process}"


def analysis_json(comparison: MutantAnalysis) -> Json:
    """Return the comparison of a mutant with a proof as a JSON object."""
    departure, broken = comparison.deviation, comparison.counterexample
    return {
        "mutant": comparison.mutant.name,
        "outcome": "incomplete" if departure is None else "not proved",
        "parameters": dict(comparison.parameters),
        "step": comparison.step_number,
        "condition": None if departure is None else str(departure),
        "breaks": None if broken is None else broken.conjunct.name,
        "state": None if broken is None else list(broken.state_lines),
        "reactions": comparison.reactions,
        "stopped_by": comparison.stopped_by,
    }
