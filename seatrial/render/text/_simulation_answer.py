"""Build the `Answer` of a simulation."""

from collections.abc import Iterator

from seatrial.checker._finding import FindingKind
from seatrial.checker.fuzzing.recovery import is_due
from seatrial.checker.fuzzing.simulate import SimulationReport
from seatrial.checker.fuzzing.widening import faults_never_taken
from seatrial.checker.search.verdict import Verdict
from seatrial.core._note import Note, NoteKind
from seatrial.render.lines import names_of
from seatrial.render.phrases import describe_length
from seatrial.render.text._answer import Answer, liveness_caveat, story_caveat
from seatrial.render.text.further import format_bounds, labelled
from seatrial.render.text.next_step import after_simulation
from seatrial.render.text.report import subject_of, suggest_never
from seatrial.render.text.survivor import describe_exposure, describe_survivor
from seatrial.support.text import Glossed, Identifier, joined, listed, say


def answer_of(report: SimulationReport, *, is_saved: bool = False) -> Answer:
    """Build the `Answer` for a simulation's report. If `is_saved`, it does not suggest saving the trace."""
    step: str | None
    if report.verdict is Verdict.VACUOUS:
        step = say(
            "run seatrial check to see which bounds may be too small; {}", suggest_never(report.unexercised)
        )
    else:
        step = after_simulation(report, is_saved=is_saved)
    return Answer(
        headline=say("{}: {}", subject_of(report.case), _verdict(report)),
        colour="red" if report.verdict is Verdict.VIOLATED else "yellow",
        notes=[*_notes(report)],
        checked=[*_tried(report)],
        seconds=report.total_seconds or report.simulation.seconds,
        next_step=step,
    )


def _notes(report: SimulationReport) -> Iterator[Note]:
    unmet = report.simulation.unmet
    if unmet and unmet.kind is FindingKind.STALL and not checks_availability(report):
        yield Note(NoteKind.REMARK, say("This protocol can stop making progress."))
    omitted = {NoteKind.CONCLUSION}
    if has_failed(report) or checks_availability(report):
        omitted.add(NoteKind.SCOPE)
    if not has_failed(report):
        yield Note(NoteKind.OTHER_RUNS, _other_runs(report))
    yield from (note for note in report.case.all_notes() if note.kind not in omitted)
    if has_failed(report):
        yield from _failure_caveats(report)
        return
    if report.rule_calls:
        for text in filter(None, [describe_survivor(report.rule_calls), describe_exposure(report.case)]):
            yield Note(NoteKind.SURVIVOR, text)
    yield from _caveats(report)


def checks_availability(report: SimulationReport) -> bool:
    recovery = report.simulation.recovery
    return recovery is not None and recovery.procedure.settle is not None


def _failure_caveats(report: SimulationReport) -> Iterator[Note]:
    yield Note(NoteKind.OTHER_BUGS, say("whether there are other bugs, because the runs stop at the first"))
    if report.shortened:
        yield Note(NoteKind.METHOD, _describe_shrinking(report))


def _other_runs(report: SimulationReport) -> str:
    if report.simulation.runs:
        return say("the runs that chance did not choose, so a bug may remain")
    if any(search.depth for search in report.macro_searches):
        return say("the runs that this search leaves out, so a bug may remain")
    return say("all runs, because the search stopped at its first step")


def _caveats(report: SimulationReport) -> Iterator[Note]:
    if not checks_availability(report):
        yield from story_caveat(report.case)
    if report.case.scenario.failure_model():
        outages = say("outages that end with the repair; check --events N finds those of up to N failures")
        yield Note(NoteKind.SCOPE, outages)
    if off := faults_never_taken(report.case, report.plan.weights):
        yield Note(NoteKind.ACTIONS, say("these faults, which were off: {}", names_of(off)))
    if untaken := _untaken_cluster_actions(report):
        descriptions = joined(", ", untaken.values())
        yield Note(NoteKind.ACTIONS, say("these actions, which never occurred: {}", descriptions))
    if report.simulation.runs and (missed := missed_witnesses(report)):  # a search ignores witnesses
        yield Note(NoteKind.WITNESSES, say("these situations, which no run reached: {}", names_of(missed)))
    recoveries = [Note(NoteKind.RECOVERY, line) for line in _recoveries(report)]
    yield from recoveries or [liveness_caveat(report.case)]


def has_failed(report: SimulationReport) -> bool:
    return report.trace is not None or report.simulation.unmet is not None


def more_runs(count: int) -> str:
    return say("{} more run" if count == 1 else "{} more runs", f"{count:,}")


def _tried(report: SimulationReport) -> Iterator[str]:
    if count := report.simulation.runs:
        runs = say("{} random run" if count == 1 else "{} random runs", f"{count:,}")
        runs = say("{} of up to {} (seed {})", runs, describe_length(report.plan.steps), report.plan.seed)
        bounds = labelled(report.case, report.case.shown_parameters)
        yield say("{}, with {}", runs, format_bounds(bounds)) if bounds else runs
    if report.wide is not None:
        wide = report.wide.simulation
        yield _until_limit(say("{} with larger bounds", more_runs(wide.runs)), wide.stopped_by)
    if report.macro_searches:
        limits = (search.stopped_by for search in report.macro_searches if search.stopped_by)
        yield _until_limit(say("a search in which most messages arrive at once"), next(limits, None))


def _until_limit(attempt: str, limit: str | None) -> str:
    return say("{}{}", attempt, say(" (stopped at {})", limit)) if limit else attempt


def missed_witnesses(report: SimulationReport) -> list[str]:
    wide = report.wide.simulation.witnesses if report.wide else {}
    return [name for name, count in report.simulation.witnesses.items() if not count and not wide.get(name)]


def _recoveries(report: SimulationReport) -> Iterator[str]:
    """Describe the liveness properties and recovery goals of a simulation in which no run failed."""
    simulation = report.simulation
    recovery = report.case.recovery() if report.plan.recovery_steps and simulation.runs else None
    own = simulation.recovery.statistics() if simulation.recovery else {}
    goals = [prop.name for prop in report.case.liveness if prop.name not in report.untriggered]
    goals += own.get("met", recovery.goals if recovery else ())
    if goals:
        if not report.plan.recovery_steps:
            status = say("not checked (liveness properties are about infinite runs; see --recovery-steps)")
        elif not simulation.runs:
            status = say("not checked (there was no random run)")
        else:
            checks = sum(is_due(run, report.case.liveness, recovery) for run in range(simulation.runs))
            met = checks - simulation.inconclusive
            status = say(
                "met after {} of {} recoveries (bounded evidence, not a proof)", f"{met:,}", f"{checks:,}"
            )
            status = (
                say("{}, and the others were inconclusive", status) if simulation.inconclusive else status
            )
        yield say("{}: {}", status, names_of(dict.fromkeys(goals)))
        has_condition = any(prop.trigger is not None and prop.name in goals for prop in report.case.liveness)
        if has_condition and report.plan.recovery_steps and simulation.runs:
            yield say("A property also counts as met in a run in which its condition did not occur.")
    if report.untriggered:
        yield say("not checked: {}", say("{} (its condition never occurred)", names_of(report.untriggered)))
    if unchecked := own.get("never_owed"):
        yield say("recovery goals that were never checked: {}", names_of(unchecked))
    if violated := own.get("violated_beyond_bounds"):
        yield say("violated only in recoveries beyond the bounds: {}", names_of(violated))


def _verdict(report: SimulationReport) -> str:
    unmet = report.simulation.unmet
    run = report.simulation.failed_run
    if unmet is not None and report.verdict is Verdict.VIOLATED:
        return say("VIOLATED: {} (in the recovery after run {}).", unmet, run)
    if unmet is not None:
        return say("INCOMPLETE. In run {}, {}.", run, unmet)
    if report.trace is not None:
        where = say("a short search after the runs") if run is None else say("run {}", run)
        if report.found_by_macro_steps:
            where = say("the macro-step search")
        elif report.wide is not None:
            where = say("run {} with wide bounds", report.wide.simulation.failed_run)
        return say("VIOLATED: {}, in {}.", Glossed(report.trace.property), where)
    missing = listed(map(Identifier, report.unexercised))
    if report.verdict is Verdict.VACUOUS:
        return say("VACUOUS. No run violated a property, but this never occurred: {}.", missing)
    last = report.wide.simulation if report.wide and report.interrupted else report.simulation
    return say(
        "INCOMPLETE{}. No run violated a property, but random runs are not exhaustive.{}",
        say(" ({})", last.stopped_by) if last.stopped_by else "",
        say(" Never occurred: {}.", _briefly_unexercised(report)) if missing else "",
    )


def _briefly_unexercised(report: SimulationReport) -> str:
    actions = _untaken_cluster_actions(report)
    items: list[str] = [Identifier(name) for name in report.unexercised if name not in actions]
    if actions:
        items.append(say("{} kind of step" if len(actions) == 1 else "{} kinds of step", len(actions)))
    return listed(items)


def _untaken_cluster_actions(report: SimulationReport) -> dict[str, str]:
    """Describe, by name, each action that a whole cluster never took. A name such as ``end`` says little."""
    if report.case.scenario.failure_model() is None:
        return {}
    kinds = report.case.system.kinds
    return {kind.name: kind.description for kind in kinds if kind.name in report.unexercised}


def _describe_shrinking(report: SimulationReport) -> str:
    """Describe how far the failing run was shrunk, and whether the result is minimal."""
    shortened = report.shortened
    assert shortened is not None
    assert report.trace is not None
    text = say("the run failed after {}; shrunk to {}", describe_length(shortened.found), shortened.shrunk)
    if shortened.stopped_by is not None:
        reason = say("the search for a shorter run stopped at {}", shortened.stopped_by)
        return say("{}, which may not be the shortest: {}", text, reason)
    if len(report.trace.actions) < shortened.shrunk:
        return say("{}; a search found {}, the shortest within the bounds", text, len(report.trace.actions))
    return say("{}, which a search proved the shortest within the bounds", text)
