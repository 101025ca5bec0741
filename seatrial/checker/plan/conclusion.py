"""Build the report of a check from the results of all its stages."""

from collections.abc import Iterator

from attrs import evolve

from seatrial.checker.case import Case
from seatrial.checker.finding import RANDOM_RUNS, Finding, Samples
from seatrial.checker.monitoring.deviation import most_deviating
from seatrial.checker.plan.cluster import missing_events
from seatrial.checker.plan.deepening import EXHAUSTED
from seatrial.checker.plan.question import Question
from seatrial.checker.plan.results import Results, has_passed
from seatrial.checker.report import Report
from seatrial.checker.search.stop import CTRL_C, Stop
from seatrial.checker.search.verdict import Result, Verdict
from seatrial.core.errors import WrongUsage
from seatrial.core.note import Note, NoteKind
from seatrial.support.text import Identifier, listed, say


def conclude(results: Results) -> Report:
    """Return the final report. A violation wins over a stall, and both win over a limit."""
    question = results.question
    main = results.main
    samples = results.sampling.samples(main.case.name) if results.sampling else None
    if results.found or main.result.violated:
        report = _failure(results, results.found or main)
    elif samples and samples.finding:
        found = results.after_main(_report_of(samples.finding), keeps_bounds=samples.finding.is_decisive)
        report = _failure(results, evolve(found, samples=samples))
    else:
        report = _without_failure(results, samples)
    if has_passed(report) and not report.case.witness and (uncalled := report.case.uncalled_overrides()):
        result = evolve(report.result, verdict=Verdict.VACUOUS)
        report = evolve(report, result=result, primary_verdict=Verdict.VACUOUS, uncalled_overrides=uncalled)
    if question.settings.property is None:
        _refuse_violated_exemptions(question, report)
    if (
        report.case.mutant is None
        or report.case.witness
        or (question.is_about_events and not question.events)
    ):
        return report
    return evolve(report, case=report.case.with_notes(*_advice(question, report)))


def _failure(results: Results, report: Report) -> Report:
    result = evolve(report.result, is_interrupted_later=results.is_interrupted)
    if result.verdict is Verdict.INCOMPLETE and not result.interrupted and not report.case.witness:
        result = evolve(result, verdict=Verdict.VIOLATED)  # only its trace is missing
    return evolve(report, result=result)


def _report_of(finding: Finding) -> Report:
    """Return the report of a violation or a stall that a random run has found."""
    assert finding.case is not None
    violation = finding.violation
    steps = len(violation.actions)
    violated = (violation.property,)
    result = Result(
        Verdict.VIOLATED, RANDOM_RUNS, steps + 1, steps, steps, 0.0, violation=violation, violated=violated
    )
    return Report(finding.case, result, finding.trace)


def _without_failure(results: Results, samples: Samples | None) -> Report:
    """Return the report of the main search with all else that was tried. A limit makes it incomplete."""
    question = results.question
    main = results.main
    notes = [*results.notes]
    for name, case in results.related.items():
        related = results.sampling and results.sampling.samples(name)
        notes += [case.survival_note(related.runs if related else 0)] if case else []
    if results.sampling:
        notes += results.sampling.notes()
    smaller = [results.smaller] if results.smaller and main.result.stop else []
    is_exhausted = main.result.verdict in EXHAUSTED and not (main.result.method or main.survival)
    report = evolve(
        main,
        case=main.case.with_notes(*dict.fromkeys(notes)),
        rule_calls=most_deviating(
            main.rule_calls, results.rule_calls, samples.rule_calls if samples else None
        ),
        other_searches=(*smaller, *results.others),
        skipped_searches=tuple(results.skipped),
        samples=samples,
        can_deepen=is_exhausted and not question.deepen and question.settings.start_from is None,
    )
    limit = results.stop or results.capped or main.cut_short
    if limit and results.is_main_unfinished:  # the limit has ended the check before that search could go on
        return evolve(report, result=evolve(main.result, stop=limit), own_result=main.result)
    if results.is_interrupted:
        return report if main.result.interrupted else _stopped(report, CTRL_C)
    if not has_passed(report):
        return report
    if limit:
        is_requested = limit is not results.stop or results.resources.limits.requested(limit)
        return _stopped(evolve(report, cut_short=limit if is_requested else None), limit)
    shortfall = missing_events(question, report)
    return _stopped(report, shortfall) if shortfall else report


def _stopped(report: Report, stop: Stop) -> Report:
    """Return the report of a search without a violation as INCOMPLETE, because a stage has not ended."""
    result = evolve(report.result, verdict=Verdict.INCOMPLETE, stop=stop)
    return evolve(report, result=result, primary_verdict=Verdict.INCOMPLETE, own_result=report.result)


def _refuse_violated_exemptions(question: Question, report: Report) -> None:
    """Raise WrongUsage if ``never`` names a violated property, which the user has tried to switch off."""
    for name in question.never:
        for prop in report.case.scenario.named(name):
            if prop in report.case.checked and not prop.is_witness and prop.name in report.result.violated:
                raise WrongUsage(
                    f"never does not switch off the property {prop.name}; it only allows something not to "
                    "occur. Remove it, and select the properties to check with --property NAME,NAME"
                )


def _advice(question: Question, report: Report) -> Iterator[Note]:
    """Yield notes on how to repeat a mutant's violation in another scenario, or why it may have survived."""
    settings = question.settings
    if has_passed(report):
        yield from why_it_survived(question, report.case)
    elif report.result.violation and not settings.properties:  # the command would leave those out
        from seatrial.checker.reproduction import how_to_repeat  # noqa: PLC0415  # slow to import

        yield from how_to_repeat("check", report.case, question.given, [("--property", settings.property)])


def why_it_survived(question: Question, case: Case) -> Iterator[Note]:
    """Yield notes on why a mutant may have passed: a fault or a feature was left out."""
    off = [
        Identifier(parameter.shown_name)
        for parameter in case.parameters_at_zero()
        if parameter.name in question.given
        if parameter.is_fault or parameter.wide != 0 or parameter.default_value(case.values) != 0
    ]
    if off:
        yield Note(NoteKind.SURVIVOR, say("Your options turn off {}, which may hide a bug.", listed(off)))
    is_followed = question.settings.related or question.settings.asked
    if case.mutant and not is_followed and not case.scenario.find_mutation_test(case.mutant):
        notes = case.scenario.report_notes(evolve(case.context, is_survivor=True))
        yield from (note for note in notes if note.kind is NoteKind.SURVIVOR)
