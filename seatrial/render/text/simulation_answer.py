"""Build the `Answer` of a simulation."""

from collections.abc import Iterator

from seatrial.checker.finding import FindingKind
from seatrial.checker.fuzzing.recovery import is_due
from seatrial.checker.fuzzing.simulation_report import SimulationReport
from seatrial.checker.fuzzing.widening import faults_never_taken
from seatrial.checker.search.verdict import Verdict
from seatrial.core.note import Note, NoteKind, Output
from seatrial.render.lines import names_of
from seatrial.render.phrases import describe_length
from seatrial.render.text.answer import (
    RANDOM_RUNS,
    Answer,
    Row,
    liveness_caveat,
    never_occurred,
    replay_command,
    story_caveat,
)
from seatrial.render.text.extra_searches import main_bounds
from seatrial.render.text.next_step import after_simulation
from seatrial.render.text.report import (
    CALL_OVERRIDE,
    REPEAT,
    describe_uncalled,
    few_properties,
    subject_of,
    suggest_never,
)
from seatrial.render.text.survivor import describe_mutant_settings, describe_survivor
from seatrial.support.text import Glossed, Identifier, listed, say


def answer_of(report: SimulationReport) -> Answer:
    """Build the `Answer` of a simulation."""
    step: str | None
    if report.uncalled_overrides:
        step = CALL_OVERRIDE
    elif report.verdict is Verdict.VACUOUS:
        step = say(
            "run seatrial check to see which bounds may be too small; {}", suggest_never(report.unexercised)
        )
    elif has_failed(report):
        step = None if report.trace else REPEAT
    else:
        step = after_simulation(report)
    return Answer(
        headline=say("{}: {}", subject_of(report.case), _verdict(report)),
        colour="red" if report.verdict is Verdict.VIOLATED else "yellow",
        notes=[*_notes(report)],
        coverage=[*_tried(report)],
        seconds=report.total_seconds or report.simulation.seconds,
        next_step=step,
        replay=replay_command(report.trace, report.trace.id) if report.trace else None,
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
        for text in filter(
            None, [describe_survivor(report.rule_calls), describe_mutant_settings(report.case)]
        ):
            yield Note(NoteKind.SURVIVOR, text)
    yield from _caveats(report)


def checks_availability(report: SimulationReport) -> bool:
    recovery = report.simulation.recovery
    return recovery is not None and recovery.procedure.settle is not None


def _failure_caveats(report: SimulationReport) -> Iterator[Note]:
    yield Note(NoteKind.OTHER_BUGS, say("other bugs, because the runs stop at the first"))
    if report.shortened:
        is_shortest = report.shortened.stopped_by is None
        yield Note(
            NoteKind.METHOD,
            _describe_shrinking(report),
            outputs=Output.DETAIL if is_shortest else Output.REPORT,
        )


def _other_runs(report: SimulationReport) -> str:
    if report.simulation.runs:
        return say("other runs, so a bug may remain")
    if any(search.depth for search in report.macro_searches):
        return say("the runs that this search leaves out, so a bug may remain")
    return say("all runs, because the search stopped at its first step")


def _caveats(report: SimulationReport) -> Iterator[Note]:
    if not checks_availability(report):
        yield from story_caveat(report.case)
    if report.case.scenario.failure_model():
        outages = say("outages that end with the repair (check --events N finds those of up to N failures)")
        yield Note(NoteKind.SCOPE, outages)
    if off := faults_never_taken(report.case, report.plan.weights):
        yield Note(NoteKind.ACTIONS, say("the faults that were off ({})", names_of(off)))
    actions = _untaken_actions(report)
    yield from never_occurred(NoteKind.ACTIONS, [*actions.values()])
    missed = missed_witnesses(report) if report.simulation.runs else ()  # a search ignores witnesses
    others = dict.fromkeys(name for name in (*report.unexercised, *missed) if name not in actions)
    yield from never_occurred(NoteKind.WITNESSES, [*map(Identifier, others)])
    yield from [*_recoveries(report)] or [liveness_caveat(report.case)]


def has_failed(report: SimulationReport) -> bool:
    return report.trace is not None or report.simulation.unmet is not None


def more_runs(count: int) -> str:
    return say("{} more run" if count == 1 else "{} more runs", f"{count:,}")


def _tried(report: SimulationReport) -> Iterator[Row]:
    if count := report.simulation.runs:
        runs = say(
            "{} of up to {} (seed {})", f"{count:,}", describe_length(report.plan.steps), report.plan.seed
        )
        bounds = main_bounds(report.case, report.case.shown_parameters)
        yield RANDOM_RUNS, say("{}, with {}", runs, bounds) if bounds else runs
    if report.wide is not None:
        wide = report.wide.simulation
        yield RANDOM_RUNS, _until_limit(say("{} with larger bounds", more_runs(wide.runs)), wide.stopped_by)
    if report.macro_searches:
        limits = (search.stopped_by for search in report.macro_searches if search.stopped_by)
        yield (
            say("Searched"),
            _until_limit(say("runs in which most messages arrive at once"), next(limits, None)),
        )


def _until_limit(attempt: str, limit: str | None) -> str:
    return say("{}{}", attempt, say(" (stopped at {})", limit)) if limit else attempt


def missed_witnesses(report: SimulationReport) -> list[str]:
    wide = report.wide.simulation.witnesses if report.wide else {}
    return [name for name, count in report.simulation.witnesses.items() if not count and not wide.get(name)]


def _recoveries(report: SimulationReport) -> Iterator[Note]:
    """Describe the liveness properties and recovery goals of a simulation in which no run failed."""
    simulation = report.simulation
    recovery = report.case.recovery() if report.plan.recovery_steps and simulation.runs else None
    own = simulation.recovery.statistics() if simulation.recovery else {}
    goals = [prop.name for prop in report.case.liveness if prop.name not in report.untriggered]
    goals = [*dict.fromkeys([*goals, *own.get("met", recovery.goals if recovery else ())])]
    if goals and not (report.plan.recovery_steps and simulation.runs):
        reason = say("see --recovery-steps" if simulation.runs else "there was no random run")
        yield Note(NoteKind.LIVENESS, say("the liveness of {} ({})", few_properties(goals), reason))
    elif goals:
        checks = sum(is_due(run, report.case.liveness, recovery) for run in range(simulation.runs))
        met = f"{checks - simulation.inconclusive:,}"
        status = say("{} of {} recoveries met the goals, which is not a proof", met, f"{checks:,}")
        status = say("{}, and the others were inconclusive", status) if simulation.inconclusive else status
        yield Note(NoteKind.RECOVERY, status, outputs=Output.BRIEF)
        yield Note(NoteKind.RECOVERY, say("{}: {}", status, names_of(goals)), outputs=Output.DETAIL)
        if any(prop.trigger is not None and prop.name in goals for prop in report.case.liveness):
            text = say("A property also counts as met in a run in which its condition did not occur.")
            yield Note(NoteKind.RECOVERY, text)
    if report.untriggered:
        yield Note(
            NoteKind.PROPERTIES, say("{} (its condition never occurred)", names_of(report.untriggered))
        )
    if unchecked := own.get("never_owed"):
        yield Note(NoteKind.PROPERTIES, say("{} (no recovery called for it)", few_properties(unchecked)))
    if violated := own.get("violated_beyond_bounds"):
        text = say("violated only in recoveries beyond the bounds: {}", names_of(violated))
        yield Note(NoteKind.RECOVERY, text)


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
            where = say("a search in which most messages arrive at once")
        elif report.wide is not None:
            where = say("run {} with larger bounds", report.wide.simulation.failed_run)
        return say("VIOLATED: {}, in {}.", Glossed(report.trace.property), where)
    if report.uncalled_overrides:
        return say("VACUOUS. {}", describe_uncalled(report.uncalled_overrides))
    if report.verdict is Verdict.VACUOUS:
        missing = listed(map(Identifier, report.unexercised))
        return say("VACUOUS. No run violated a property, but this never occurred: {}.", missing)
    last = report.wide.simulation if report.wide and report.interrupted else report.simulation
    return say(
        "INCOMPLETE{}. No run violated a property, but random runs are not exhaustive.",
        say(" ({})", last.stopped_by) if last.stopped_by else "",
    )


def _untaken_actions(report: SimulationReport) -> dict[str, str]:
    """Describe each required action that no run took. A cluster's names, such as ``end``, say little."""
    is_cluster = report.case.scenario.failure_model() is not None
    kinds = [kind for kind in report.case.system.kinds if kind.name in report.unexercised]
    return {kind.name: kind.description if is_cluster else Identifier(kind.name) for kind in kinds}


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
