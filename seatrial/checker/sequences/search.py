"""Run the reference engine over the graph of settled states, and report what the system survives."""

from collections.abc import Callable, Collection, Mapping, Sequence
from contextlib import suppress
from typing import Any

from attrs import evolve, frozen

from seatrial.checker.case import Case, CaseSettings, build_case
from seatrial.checker.check import SearchOptions, assert_replays
from seatrial.checker.report import Report, SearchSummary
from seatrial.checker.search import reference
from seatrial.checker.search.budget import LimitReached, time_limit
from seatrial.checker.search.runs import states_of
from seatrial.checker.search.verdict import (
    Limits,
    ProgressCallback,
    Result,
    Verdict,
)
from seatrial.checker.sequences.answer import covered_events, reported_outage, survival_of
from seatrial.checker.sequences.graph import Graph, Rebuild, failure_model_of, needs_settling
from seatrial.checker.sequences.reading import fields_read
from seatrial.checker.sequences.traces import trace_of
from seatrial.checker.start import ReplayedStory, recorded_run, start_of
from seatrial.checker.view_property import ViewCheck
from seatrial.core.errors import WrongUsage, unknown_name
from seatrial.core.incidents import Merging
from seatrial.core.note import Note, NoteKind
from seatrial.core.process import Event, Outcome, ProcessId
from seatrial.core.property import PropertyResult, Shape, always
from seatrial.core.system import Action, ActionKind, Branching, System
from seatrial.support.collector import collecting_rarely
from seatrial.support.text import Identifier, say

MAX_EVENTS = 20

GRAPH = ProcessId("graph")


@frozen
class _Search:
    """A search of a graph, which was complete for sequences of up to `covered` incidents.

    `unfinished` is the result of a second search from more initial states, if a limit stopped that.
    """

    graph: Graph
    result: Result
    covered: int
    unfinished: Result | None = None


def check_sequences(
    settings: CaseSettings, options: SearchOptions, events: int, categories: Collection[str] | None = None
) -> Report:
    """Search every sequence of `events` incidents. A violation ends the search, but an outage does not.

    `categories` selects the failures.
    """
    limits, _, _, on_progress, never, _ = options
    deadline = time_limit(limits.seconds)
    given = settings.given
    if type(events) is not int or not 1 <= events <= MAX_EVENTS:
        raise WrongUsage(f"invalid --events: {events}; use an integer from 1 to {MAX_EVENTS}")
    story = None if settings.start_from is None else ReplayedStory.of(settings.start_from)
    if story is not None and (given or settings.mutant):  # its steps may then lead to other states
        story = evolve(story, is_checked=False)
    case = build_case(evolve(settings, property=None, start_from=story and story.without_steps()))
    model = failure_model_of(case)
    names = settings.selected_names()
    _check_names(case, names, never)
    goals = [goal for goal in _goal_names(case) if goal in (names or model.goals) and goal not in never]
    changed = model.parameters_for(case.values, given, events, is_new=story is None)
    selected = ",".join(name for name in names if name not in goals)
    searched = model.categories_for(given, categories)

    def rebuild(others: Mapping[str, Any]) -> Case:
        return build_case(
            evolve(
                settings, given={**given, **changed, **others}, property=selected or None, start_from=story
            )
        )

    case, room = _with_room(rebuild, _room_after(story, case, given))
    if case.witness is not None or case.liveness:
        raise WrongUsage(
            "--events checks neither a witness nor a liveness property; use a function of the cluster"
        )
    if case.start and case.start.violation:  # it may be a property that need not hold during the story
        at_each_step = [prop for prop in case.checked if not needs_settling(prop)]
        start = start_of(recorded_run(story), case.whole_system, at_each_step)
        case = evolve(case, system=start.rest(), start=start)

    def search(merging: Merging, length: int, *, merges_starts: bool) -> _Search:
        graph = Graph(case, goals, merging, searched, horizon=length, merges_starts=merges_starts)
        graph.start()
        result = explore(graph, length, rebuild, limits, on_progress)
        return _Search(graph, result, covered_events(graph, length, result.verdict))

    merging = merging_for(case, events)
    with deadline, case.checking_determinism(), collecting_rarely():
        if merging is Merging.NONE and events > 1:
            finished = _search_merged_first(search, case, events, limits)
        else:
            finished = _search_all_starts(search, case, events, merging, limits)
    _check_categories(finished, categories or ())
    report = _with_room_remark(_report(finished, events, goals, never), room)
    assert report.survival is not None
    lapses = (Note(NoteKind.LAPSE, text) for text in report.survival.lapses)
    report = evolve(report, case=report.case.with_notes(*lapses))
    unfinished = finished.unfinished
    if unfinished is not None:
        purpose = say("first placements that differ only in names")
        summary = SearchSummary(purpose, {}, unfinished, None, ())
        report = evolve(report, other_searches=(summary,), cut_short=unfinished.stop)
    if report.trace is not None and case.mutant:
        assert_replays(report.trace)
    return report


def _room_after(story: ReplayedStory | None, case: Case, given: Collection[str]) -> dict[str, Any]:
    """Return the capacities to raise after a story, so that the cluster has room to check its goals."""
    if story is None:
        return {}
    end = states_of(story.replayed.system, story.replayed.run)[-1]
    chosen = {*given, *case.fixed}
    return dict(failure_model_of(case).room_after(case.values, chosen, end.locals))


def _with_room(rebuild: Rebuild, room: Mapping[str, Any]) -> tuple[Case, Mapping[str, Any]]:
    """Build the case with the raised capacities in `room`, and return both.

    If the story cannot be replayed with them, return the unchanged case and an empty mapping.
    """
    if room:
        with suppress(WrongUsage):
            return rebuild(room), room
    return rebuild({}), {}


def _with_room_remark(report: Report, room: Mapping[str, Any]) -> Report:
    """Name the parameters that were raised, since the verdict depends on them."""
    if not room or report.survival is None:
        return report
    parameters = (parameter for parameter in report.case.scenario.parameters if parameter.name in room)
    raised = [Identifier(f"{parameter.option} {room[parameter.name]}") for parameter in parameters]
    remark = say("This assumes {}, so that there is room. Give that option to use your own.", raised)
    return evolve(report, survival=evolve(report.survival, remarks=(*report.survival.remarks, remark)))


def _check_categories(search: _Search, selected: Collection[str]) -> None:
    """Raise WrongUsage if a complete search has found no failure of a selected category."""
    tried = {edge.incident.category for edge in search.graph.edges if not edge.incident.is_repair}
    for category in selected:
        if category not in tried and search.result.verdict is Verdict.HOLDS:
            raise WrongUsage(
                f"this cluster has no failure of the category {category}; remove it from --categories, or "
                "add the option that docs/guides/failures.md#events names for it"
            )


def _search_all_starts(
    search: Callable[..., _Search], case: Case, events: int, merging: Merging, limits: Limits
) -> _Search:
    """Search from one initial state of each symmetric class and, if that holds, from all initial states.

    The second search can be large. If a limit of the user's ends it before it finds anything new, the first
    is returned, with the second as `unfinished`.
    """
    has_more_starts = _has_symmetric_starts(case, events, merging)
    first = search(merging, events, merges_starts=has_more_starts)
    if not has_more_starts or first.result.verdict is not Verdict.HOLDS:
        return first
    larger = search(merging, events, merges_starts=False)
    is_stopped = _is_requested_stop(larger.result, larger.graph, limits)
    if is_stopped and _failed(larger.graph) <= _failed(first.graph):
        return evolve(first, unfinished=larger.result)
    return larger


def _search_merged_first(search: Callable[..., _Search], case: Case, events: int, limits: Limits) -> _Search:
    """Search single events, then all with full merging, and then all without.

    Merging may hide a run, but invents none. So its findings count, and its passes do not.
    """
    single = search(Merging.NONE, 1, merges_starts=_has_symmetric_starts(case, 1, Merging.NONE))
    if single.result.verdict is not Verdict.HOLDS:
        return single
    merged = search(Merging.COARSE, events, merges_starts=False)
    best = evolve(single, result=merged.result)
    if merged.result.verdict is Verdict.HOLDS:
        best = _search_all_starts(search, case, events, Merging.NONE, limits)
        if best.result.verdict in {Verdict.HOLDS, Verdict.VIOLATED}:
            return best
        if not best.covered:
            best = evolve(single, result=best.result)
    found = (*merged.graph.states, *merged.graph.interims)
    best.graph.interims += [state for state in found if state.failures]
    best.graph.states += [state for state in found if state.violation]
    return best


def _has_symmetric_starts(case: Case, events: int, merging: Merging) -> bool:
    """Return whether a merging needs more starts than the coarse one."""
    if case.start or merging is Merging.COARSE:
        return False
    model = failure_model_of(case)
    coarse = list(model.other_starts(case.values, events, Merging.COARSE))
    return any(start not in coarse for start in model.other_starts(case.values, events, merging))


def _is_requested_stop(result: Result, graph: Graph, limits: Limits) -> bool:
    """Return whether a limit of the user's ended a search. No default limit may lead to a pass."""
    if result.stopped_by is None or result.interrupted:
        return False
    return bool(limits.requested(result.stop) or limits.reached(len(graph.states), 0))


def _failed(graph: Graph) -> set[str]:
    """Return the goals and properties that fail in some state."""
    goals = {goal for state in (*graph.states, *graph.interims) for goal in state.failures}
    return goals | {state.violation.property for state in graph.states if state.violation}


def _goal_names(case: Case) -> list[str]:
    model = failure_model_of(case)
    return [*model.goals, model.interim_goal.name]


def _check_names(case: Case, selected: Collection[str], never: Collection[str]) -> None:
    goals = _goal_names(case)
    for name in never:
        is_witness = any(prop.is_witness for prop in case.scenario.named(name))  # none is required here
        if name not in goals and name not in case.added and not is_witness:
            raise unknown_name("goal", name, goals, owner="a search with --events")
    for name in selected:
        if name in never:
            raise WrongUsage(f"{name} is both selected and left out; remove it from --never")
        if name not in goals and not case.scenario.named(name):
            known = [*goals, *(prop.name for prop in case.checked)]
            raise unknown_name("property", name, known, owner=case.name)


def merging_for(case: Case, events: int | None = None) -> Merging:
    """Return how far settled states may be merged without misleading a mutant, property or story."""
    if case.mutant:
        return Merging.NONE  # it may read what the keys leave out, such as a term
    model = failure_model_of(case)
    fields: set[str] = set()
    for prop in (prop for prop in case.checked if prop.source is not None):
        function = prop.check.function if isinstance(prop.check, ViewCheck) else None
        read = fields_read(function, model.detailed_fields) if needs_settling(prop) else None
        if read is None:
            return Merging.NONE
        fields |= read
    is_usual = case.start is None or (events == 1 and model.is_usual(case.system.initial_locals))
    return Merging.COARSE if is_usual and fields <= model.coarse_fields.keys() else Merging.DETAILED


def explore(
    graph: Graph, events: int, rebuild: Rebuild, limits: Limits, on_progress: ProgressCallback
) -> Result:
    """Expand the graph breadth-first up to `events` incidents, or until a property is violated.

    The reference engine does this, on a system of one process whose local state is the index of a settled
    state. Index 0 stands for all initial states.
    """

    def react(_: ProcessId, index: int, target: Event) -> Outcome | None:
        if target is not None:
            return Outcome(target)
        depth = len(graph.states[index].run.incidents)
        if depth == events or (index and not depth) or any(state.violation for state in graph.states):
            return None
        on_progress(graph.progress(index, events))
        if not index:
            graph.add_other_starts(events, rebuild)
        sources = [index] if index else graph.starts
        steps = [Action("start", ((GRAPH, source),)) for source in sources if graph.states[source].violation]
        if steps:
            return Branching(index, branches=tuple(steps))
        for source in sources:
            if source != index and (limit := limits.reached(len(graph.states), 0)):
                raise LimitReached(limit)  # the engine counts nothing until all starts are expanded
            targets = dict.fromkeys((edge.incident, edge.target) for edge in graph.expand(source))
            steps += [Action(incident.verb, ((GRAPH, target),)) for incident, target in targets]
        return Branching(index, branches=tuple(steps))

    @always(Shape.ONE, int, cites="")
    def is_safe(index: int) -> PropertyResult:
        """No property is violated on the way to a settled state."""
        violation = graph.states[index].violation
        return None if violation is None else violation.message

    incidents = ActionKind("incident", "a failure or a repair", (Action("incident", ((GRAPH, None),)),))
    system = System((GRAPH,), (0,), react, (incidents,), may_branch=True)
    return reference.search(system, [is_safe], limits)


def _report(search: _Search, events: int, goals: Sequence[str], never: Collection[str]) -> Report:
    graph = search.graph
    result = search.result
    covered = search.covered
    case = graph.case
    if result.verdict is Verdict.HOLDS and case.rule_monitor and case.rule_monitor.stop:
        result = evolve(result, verdict=Verdict.INCOMPLETE, stop=case.rule_monitor.stop)
        covered = min(covered, covered_events(graph, events, result.verdict))
    if result.verdict is Verdict.HOLDS and not graph.edges:
        raise WrongUsage("--events has no failure to try in this cluster; allow more kinds of failure")
    survival = survival_of(graph, events, goals, covered)
    failed = [goal for goal, status in survival.goals.items() if status == "violated"]
    primary_verdict = result.verdict
    result = evolve(
        result, evaluated=frozenset(graph.inspector.evaluated), witnesses=dict.fromkeys(graph.witnesses, "")
    )
    unexercised = tuple(name for name in case.added if name not in {*result.evaluated, *never})
    shown = next((state for state in graph.states if state.violation), None)
    shown = shown or reported_outage(graph, goals, covered)
    trace = None
    if shown is not None:
        violation, trace = trace_of(
            shown.run, shown.violation or shown.unmet, is_goal=shown.violation is None
        )
        violated = tuple(dict.fromkeys((violation.property, *failed)))
        result = evolve(result, verdict=Verdict.VIOLATED, violation=violation, violated=violated)
    elif primary_verdict is Verdict.HOLDS and unexercised:
        result = evolve(result, verdict=Verdict.VACUOUS)
    return Report(
        case,
        result,
        trace,
        rule_calls=case.rule_calls(),
        unexercised=unexercised,
        primary_verdict=primary_verdict,
        survival=survival,
    )
