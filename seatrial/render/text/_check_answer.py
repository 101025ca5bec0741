"""Build the `Answer` of a check."""

from collections.abc import Iterator, Mapping, Sequence

from attrs import evolve

from seatrial.checker._finding import RANDOM_RUNS
from seatrial.checker.report import Report
from seatrial.checker.search._orders import describe_sampled_orders
from seatrial.checker.search.verdict import Verdict
from seatrial.core._note import STRICT_CODES, STRICT_HINT, Note, NoteKind, Output
from seatrial.core._suggestion import suggest_options
from seatrial.render.lines import format_parameters, names_of
from seatrial.render.text import report as sentences
from seatrial.render.text._answer import Answer, liveness_caveat, story_caveat
from seatrial.render.text.further import (
    NETWORK_PARAMETERS,
    all_searches,
    bounds_in_words,
    count_unfinished,
    doubt_line,
    first_search,
    format_bounds,
    highest_bounds,
    labelled,
    method_lines,
    real_bounds,
)
from seatrial.render.text.next_step import after_check, only_sampled, restored_defaults
from seatrial.render.text.survival import code_caveats, survival_notes, unfinished_lines
from seatrial.support.text import Identifier, clauses, joined, listed, say

MAX_NAMES = 3
"""More properties than this are counted instead of named."""


def answer_of(report: Report, *, is_saved: bool = False) -> Answer:
    """Build the `Answer` for a check's report. If `is_saved`, it does not suggest saving the trace."""
    notes = list(_notes(report))
    return Answer(
        headline=sentences.headline(report),
        colour=_colour(report, notes),
        notes=notes,
        checked=[
            _main_search(report),
            *_explored(report),
            *_other_searches(report),
            *_sampled_searches(report),
        ],
        briefly_checked=[_size(report), *_sampled_searches(report)] if _has_other_models(report) else (),
        seconds=report.total_seconds or report.result.seconds,
        next_step=_next_step(report, is_saved=is_saved),
    )


def _notes(report: Report) -> Iterator[Note]:
    """Yield all notes of a report. Each output shows those of one kind in this order."""
    case = report.case
    result = report.result
    context = evolve(case.context, has_moved=result.transitions > 0)
    if report.survival:  # events replace the budgets of faults
        faults = {parameter.name: 0 for parameter in case.scenario.parameters if parameter.is_fault}
        context = evolve(context, parameters={**case.parameters, **faults})
    own = [*case.all_notes(context)]
    yield from _first_notes(report)
    for note in own:
        if note.kind is NoteKind.MODEL and note.outputs & Output.REPORT and _has_other_models(report):
            yield evolve(note, text=say("{} (in the first search)", note.text))
        elif _applies(note, report):
            yield note
    if report.survival:
        yield from survival_notes(report, report.survival)
    yield from _coverage_warnings(report)
    if result.verdict is Verdict.VACUOUS:
        yield Note(
            NoteKind.REMARK, say("This is not a pass: too little has happened to test the properties.")
        )
    if result.verdict in {Verdict.HOLDS, Verdict.VACUOUS} and not case.mutant and not case.start:
        yield from (note for note in own if note.kind is NoteKind.CONCLUSION)
    for text in (*sentences.rule_notes(report), *sentences.growth_lines(report)):
        yield Note(NoteKind.REMARK, text)
    yield from _omissions(report)
    yield from _method_caveats(report)


def _first_notes(report: Report) -> Iterator[Note]:
    """Yield what a sampled run has found, and the answers to the scenario's separate questions."""
    if (finding := report.finding) and finding.is_stall:
        yield Note(NoteKind.REMARK, finding.sentence)
    if answers := sentences.separate_answers(report):
        yield Note(NoteKind.REMARK, answers)


def _has_other_models(report: Report) -> bool:
    return bool(report.other_searches and not report.trace and not report.survival)


def _applies(note: Note, report: Report) -> bool:
    """Return whether a note of the case has its place before those of the search."""
    if note.kind is NoteKind.SCOPE:  # a counterexample makes it needless, and events have their own
        return report.trace is None and report.survival is None
    return note.kind is not NoteKind.CONCLUSION


def _colour(report: Report, notes: Sequence[Note]) -> str:
    """Return green for a complete pass, red for a failure, and otherwise yellow."""
    if report.verdict in {"vacuous", "incomplete", "undetermined"}:
        return "yellow"
    if report.exit_code:
        return "red"
    return "yellow" if report.case.mutant or any(note.kind in STRICT_CODES for note in notes) else "green"


def _coverage_warnings(report: Report) -> Iterator[Note]:
    if report.exit_code == 0 and any(note.kind is NoteKind.LAPSE for note in report.case.notes):
        yield Note(NoteKind.REMARK, STRICT_HINT)
    if not report.case.scenario.has_property:  # a report has it in its headline
        yield Note(NoteKind.NO_PROPERTY, sentences.NO_PROPERTY, outputs=Output.WARNING)
    if options := only_sampled(report):
        text = say(
            "The verdict does not cover {}, which events cannot use. Random runs have tried it.", options
        )
        yield Note(NoteKind.REMARK, text)
        yield Note(NoteKind.WARNING, text, outputs=Output.WARNING)


def _properties(names: Sequence[str]) -> str:
    return names_of(names) if len(names) <= MAX_NAMES else say("{} properties", len(names))


def _size(report: Report) -> str:
    count = report.result.states
    size = say("{} state" if count == 1 else "{} states", f"{count:,}")
    if holding := _properties(sentences.with_status(report, "holds")):
        size = say("{properties} in {states}", properties=holding, states=size)
    if report.survival:
        return say("{}, with sequences of events up to length {}", size, report.survival.events)
    return size


def _main_search(report: Report) -> str:
    size = _size(report)
    if report.survival:
        return size
    bounds = format_bounds(bounds_in_words(report.case, first_search(report)))
    if report.case.scenario.failure_model():  # it has dozens of parameters, so omit those left unset
        bounds = format_parameters(report.case.scenario, report.case.parameters)
    return say("{}, with {}", size, bounds) if bounds else size


def _explored(report: Report) -> Iterator[str]:
    if report.explored is not None:
        yield say("not exhaustive: the first {} states of all interleavings", f"{report.explored.states:,}")


def _other_searches(report: Report) -> Iterator[str]:
    if report.trace is not None:
        return
    finished = [search for search in report.other_searches if not search.result.stopped_by]
    if finished:
        count = say("{} further search" if len(finished) == 1 else "{} further searches", len(finished))
        yield _with_extremes(count, report, [real_bounds(report.case, search) for search in finished])
    if report.deepened and any(bounds != report.case.shown_parameters for bounds in report.deepened.clean):
        yield _with_extremes(say("searches with growing bounds"), report, report.deepened.clean)


def _sampled_searches(report: Report) -> Iterator[str]:
    samples = report.samples
    if samples is None or not samples.runs or report.trace is not None:
        return
    runs = say("{} run" if samples.runs == 1 else "{} runs", f"{samples.runs:,}")
    text = say("sampled, not exhaustive: {} ({} with a recovery)", runs, samples.recoveries)
    if options := only_sampled(report):
        text = say("{}, with {}", text, options)
    sizes = [search.group["servers"] for search in samples.searches if "servers" in search.group]
    yield clauses(text, say("with up to {} servers", max(sizes)) if sizes else None)
    if samples.faulty:
        faults = listed(map(Identifier, samples.faulty.group))
        yield say("{} of those runs kept your size and bounds, and added {}", samples.faulty.runs, faults)


def _with_extremes(subject: str, report: Report, searches: Sequence[Mapping[str, int | str | None]]) -> str:
    """Return `subject`, with the highest value of each bound that `searches` raise above the first's."""
    highest = highest_bounds(real_bounds(report.case, first_search(report)), searches)
    network = ""
    if all(highest.get(name, 0) is None for name in NETWORK_PARAMETERS):
        highest = {name: value for name, value in highest.items() if name not in NETWORK_PARAMETERS}
        network = say("{} {}", say("network faults"), say("any"))
    extremes = clauses(format_bounds(labelled(report.case, highest)), network)
    if not extremes:
        return subject
    return say("{}, reaching {}, but not all bounds at once", subject, extremes)


def _omissions(report: Report) -> Iterator[Note]:
    if report.trace is None and report.finding is None:
        yield from _unsearched(report)
        if report.result.verdict is not Verdict.INCOMPLETE:  # otherwise they may still occur
            for note in _unexercised(report):
                # The statistics of a pipe list these, but do not say which are impossible.
                is_listed = note.kind is not NoteKind.INAPPLICABLE
                yield evolve(note, outputs=Output.TERMINAL | Output.JSON) if is_listed else note
    elif report.case.witness is None and (report.survival is None or report.survival.violation):
        text = say("whether there are other bugs, because the search stops at the first")
        yield Note(NoteKind.OTHER_BUGS, text)


def _unsearched(report: Report) -> Iterator[Note]:
    if report.survival is None:
        yield from story_caveat(report.case)
        if not report.result.liveness:
            yield liveness_caveat(report.case)
        yield Note(NoteKind.BOUNDS, say("runs beyond these bounds"))
    if count := count_unfinished(report):
        text = say(
            "the rest of {} UNFINISHED search" if count == 1 else "the rest of {} UNFINISHED searches", count
        )
        yield Note(NoteKind.UNFINISHED, text)
    if count := sum(search.omits_added and not search.result.stopped_by for search in report.other_searches):
        yield Note(NoteKind.PROPERTIES, say("your properties in {} of the further searches", count))
    if report.samples and report.samples.stopped_by:
        yield Note(NoteKind.UNFINISHED, say("the sampled runs that a limit has prevented"))
    if report.samples and report.case.added and not report.samples.has_added:
        yield Note(NoteKind.PROPERTIES, say("your properties in the sampled runs"))
    if report.skipped_searches:
        yield Note(NoteKind.SKIPPED_SEARCHES, say("searches that your settings rule out"))
    if untriggered := report.result.untriggered:
        text = say("{} (its condition never occurred)", names_of(untriggered))
        yield Note(NoteKind.PROPERTIES, text)


def _unexercised(report: Report) -> Iterator[Note]:
    case = report.case
    impossible = case.scenario.impossible(case.parameters)
    unchecked = sentences.with_status(report, "unchecked")
    if names := [name for name in unchecked if name not in impossible]:
        yield Note(NoteKind.PROPERTIES, _properties(names))
    actions = sentences.untaken_actions(report)
    witnesses = sentences.unreached_witnesses(report) if report.result.verdict is Verdict.HOLDS else ()
    if names := [name for name in (*unchecked, *witnesses, *actions) if name in impossible]:
        yield Note(NoteKind.INAPPLICABLE, say("at this size: {}", names_of(names)))
    if names := [name for name in actions if name not in impossible]:
        yield Note(NoteKind.ACTIONS, say("these actions, which never occurred: {}", names_of(names)))
    if names := [name for name in witnesses if name not in impossible]:
        yield Note(NoteKind.WITNESSES, say("these situations, which no run reached: {}", names_of(names)))
    if missed := case.scenario.never_received(case.system):
        yield Note(NoteKind.MESSAGES, say("the handling of {} (never received)", names_of(missed)))


def _method_caveats(report: Report) -> Iterator[Note]:
    lines = [*method_lines(report)]
    if report.trace is None:
        lines += [doubt_line(search.result) for search in report.other_searches if search.result.doubt]
    elif report.result.engine == RANDOM_RUNS and report.case.witness:
        lines.append(say("A sampled run has reached this witness, so a shorter trace may exist."))
    elif report.result.engine == RANDOM_RUNS:
        lines.append(say("A sampled run found this violation, so a shorter trace may exist."))
    elif report.deepened and report.result.stopped_by:
        lines.append(
            say("found by a random run; {} ended the search for a shorter one", report.result.stopped_by)
        )
    if report.survival:
        lines += [*unfinished_lines(report, report.survival), *code_caveats(report)]
    for line in dict.fromkeys(lines):
        yield Note(NoteKind.METHOD, line)
    sampled = {line for search in all_searches(report) for line in search.result.sampled_orders}
    if sampled and report.trace is None:
        yield Note(NoteKind.SET_ORDERS, describe_sampled_orders(sorted(sampled)))
    if report.result.collision_probability >= sentences.NEGLIGIBLE_PROBABILITY:
        yield Note(NoteKind.COLLISION, sentences.describe_collision(report.result))
    for line in sentences.fairness_lines(report):
        yield Note(NoteKind.FAIRNESS, line)


def _next_step(report: Report, *, is_saved: bool) -> str | None:
    if report.finding and report.trace is None:
        return None
    if report.result.verdict is not Verdict.VACUOUS:
        return after_check(report, is_saved=is_saved)
    advice: list[str] = []
    if report.survival is None and (options := " ".join(restored_defaults(report.case))):
        advice.append(say("try a larger model with {}", suggest_options(options)))
    if not report.case.mutant:  # the findings about a mutant suggest bounds
        advice.append(sentences.suggest_bounds(report))
    return joined("; ", [*advice, sentences.suggest_never(report.unexercised)])
