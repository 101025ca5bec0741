"""Run the reference engine over the graph of settled states, and report what the system survives."""

from collections.abc import Collection, Iterable, Mapping, Sequence
from functools import partial
from typing import Any

from attrs import evolve

from seatrial.checker.added import AddedProperty
from seatrial.checker.case import Case, make_case
from seatrial.checker.check import assert_replays
from seatrial.checker.report import Report
from seatrial.checker.search import reference
from seatrial.checker.search.budget import time_limit
from seatrial.checker.search.checkpoint import CheckpointOpener
from seatrial.checker.search.engines import Engine
from seatrial.checker.search.runs import states_of
from seatrial.checker.search.verdict import (
    Limits,
    ProgressCallback,
    Result,
    Verdict,
    Violation,
    ignore_progress,
)
from seatrial.checker.sequences.graph import Graph, Merging, Settled, failure_model_of, needs_settling
from seatrial.checker.start import recorded_run, start_of
from seatrial.checker.survival import Survival
from seatrial.checker.trace.file import Caption, Trace
from seatrial.core.errors import WrongUsage, unknown_name
from seatrial.core.process import Event, Outcome, ProcessId
from seatrial.core.property import PropertyResult, Shape, always
from seatrial.core.scenario import Scenario
from seatrial.core.system import Action, ActionKind, Branching, System
from seatrial.support.text import say

MAX_EVENTS = 20

GRAPH = ProcessId("graph")


def check_sequences(
    scenario: Scenario | str,
    given: Mapping[str, object] | None = None,
    *,
    events: int,
    categories: Collection[str] | None = None,
    mutant: type | str | None = None,
    property: str | None = None,  # noqa: A002  # matches --property
    limits: Limits = Limits(),
    engine: Engine = Engine(),
    fair: bool = True,
    on_progress: ProgressCallback = ignore_progress,
    never: Collection[str] = (),
    coverage: bool = False,
    open_checkpoint: CheckpointOpener | None = None,
    properties: Iterable[AddedProperty] = (),
    start_from: Any = None,
) -> Report:
    """Search every sequence of `events` incidents. A violation ends the search, but an outage does not.

    `categories` selects the failures. The other arguments are those of `seatrial.checker.check.check`.
    """
    _check_options(engine, limits, fair=fair, has_checkpoint=open_checkpoint is not None)
    deadline = time_limit(limits.seconds)
    given = given or {}
    build = partial(make_case, scenario, count_calls=coverage, properties=properties, start_from=start_from)
    if type(events) is not int or not 1 <= events <= MAX_EVENTS:
        raise WrongUsage(f"invalid --events: {events}; use an integer from 1 to {MAX_EVENTS}")
    case = build(given, mutant)
    model = failure_model_of(case)
    names = [] if property is None else property.replace("_", "-").split(",")
    _check_names(case, names, never)
    goals = [goal for goal in model.goals if goal not in never and (goal in names or not names)]
    values = case.scenario.with_defaults(case.parameters)
    changed = model.parameters_for(values, given, events, is_new=case.start is None)
    selected = ",".join(name for name in names if name not in model.goals)
    case = build({**given, **changed}, mutant, selected or None)
    if case.witness is not None or case.liveness:
        raise WrongUsage(
            "--events checks neither a witness nor a liveness property; use a function of the cluster"
        )
    if case.start and case.start.violation:  # it may be a property that need not hold during the story
        at_each_step = [prop for prop in case.checked if not needs_settling(prop)]
        start = start_of(recorded_run(start_from), case.whole_system, at_each_step)
        case = evolve(case, system=start.rest(), start=start)
    graph = Graph(case, goals, _merging_for(case), categories)
    with deadline, case.checking_determinism():
        graph.start()
        result = explore(graph, events, limits, on_progress)
    if result.verdict is Verdict.HOLDS and case.rule_monitor and case.rule_monitor.stopped_by:
        result = evolve(result, verdict=Verdict.INCOMPLETE, stopped_by=case.rule_monitor.stopped_by)
    if result.verdict is Verdict.HOLDS and not graph.edges:
        raise WrongUsage("--events has no failure to try in this cluster; allow more kinds of failure")
    report = _report(graph, events, goals, result, never)
    if report.trace is not None and case.mutant:
        assert_replays(report.trace)
    return report


def _check_names(case: Case, selected: Collection[str], never: Collection[str]) -> None:
    goals = failure_model_of(case).goals
    for name in never:
        if name not in goals and name not in case.added:
            raise unknown_name("goal", name, goals, owner="a search with --events")
    for name in selected:
        if name in never:
            raise WrongUsage(f"{name} is both selected and left out; remove it from --never")
        if name not in goals and not case.scenario.named(name):
            known = [*goals, *(prop.name for prop in case.checked)]
            raise unknown_name("property", name, known, owner=case.name)


def _merging_for(case: Case) -> Merging:
    if case.mutant or case.added:
        return Merging.NONE  # the user's code may read what the keys leave out, such as a term
    return Merging.COARSE if case.start is None else Merging.DETAILED


def _check_options(engine: Engine, limits: Limits, *, fair: bool, has_checkpoint: bool) -> None:
    """Raise WrongUsage for an option that a search over failures would ignore."""
    options = {
        "--workers": engine.workers != 1,
        "--symmetry": engine.symmetric,
        "--cluster": engine.cluster is not None,
        "--deadlock": limits.deadlock,
        "--max-depth": limits.depth is not None,
        "--no-fairness": not fair,
        "--checkpoint": has_checkpoint,
    }
    for option, is_given in options.items():
        if is_given:
            raise WrongUsage(f"{option} has no effect with --events; remove it")


def explore(graph: Graph, events: int, limits: Limits, on_progress: ProgressCallback) -> Result:
    """Search a system of one process, whose local state is the index of a settled state."""

    def react(_: ProcessId, index: int, target: Event) -> Outcome | None:
        if target is not None:
            return Outcome(target)
        depth = len(graph.states[index].run.incidents)
        if depth == events or any(state.violation for state in graph.states):
            return None
        on_progress(graph.progress(index, events))
        steps = (Action(edge.incident.verb, ((GRAPH, edge.target),)) for edge in graph.expand(index))
        return Branching(index, branches=tuple(steps))

    @always(Shape.ONE, int, cites="")
    def is_safe(index: int) -> PropertyResult:
        """No property is violated on the way to a settled state."""
        violation = graph.states[index].violation
        return None if violation is None else violation.message

    incidents = ActionKind("incident", "a failure or a repair", (Action("incident", ((GRAPH, None),)),))
    system = System((GRAPH,), (0,), react, (incidents,), may_branch=True)
    return reference.search(system, [is_safe], limits)


def _report(
    graph: Graph, events: int, goals: Sequence[str], result: Result, never: Collection[str]
) -> Report:
    case = graph.case
    unsafe = next((state for state in graph.states if state.violation), None)
    outages = [state for state in graph.states if state.unmet]
    failed = dict.fromkeys(state.unmet.property for state in outages if state.unmet)
    is_complete = result.verdict is Verdict.HOLDS
    if not is_complete:
        events = max(0, len(graph.states[-1].run.incidents) - 1)
    statuses = dict.fromkeys(failure_model_of(case).goals, "unchecked")
    if is_complete and not failed:  # otherwise, one goal's failure hides the others
        statuses |= dict.fromkeys(goals, "holds")
    has_all_goals = len(goals) == len(statuses)
    survival = Survival(
        events,
        _tolerated(graph, events) if has_all_goals else {},
        tuple(incident.text for _, incident in outages[0].run.incidents) if outages else None,
        outages[0].outage if outages else None,
        statuses | dict.fromkeys(failed, "violated"),
    )
    primary_verdict = result.verdict
    result = evolve(
        result, evaluated=frozenset(graph.inspector.evaluated), witnesses=dict.fromkeys(graph.witnesses, "")
    )
    unexercised = tuple(name for name in case.added if name not in {*result.evaluated, *never})
    shown = unsafe or next(iter(outages), None)
    trace = None
    if shown is not None:
        violation, trace = _counterexample(graph, shown)
        violated = tuple(dict.fromkeys((violation.property, *failed)))
        result = evolve(result, verdict=Verdict.VIOLATED, violation=violation, violated=violated)
    elif is_complete and unexercised:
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


def _tolerated(graph: Graph, events: int) -> dict[str, int]:
    """Follow the failures of each category alone, until one leads to an outage."""
    failures = [edge for edge in graph.edges if edge.incident.is_counted and not edge.incident.is_repair]
    tolerated = dict.fromkeys((edge.incident.category for edge in failures), 0)
    for category in tolerated if graph.states[0].unmet is None else ():
        own = [edge for edge in failures if edge.incident.category == category]
        reached = {0}
        for count in range(1, events + 1):
            reached = {edge.target for edge in own if edge.source in reached}
            if not reached or any(
                graph.states[index].unmet or graph.states[index].violation for index in reached
            ):
                break
            tolerated[category] = count
    return tolerated


def _counterexample(graph: Graph, state: Settled) -> tuple[Violation, Trace]:
    """Return a state's failure and its trace."""
    case = graph.case
    ending = state.violation or state.unmet
    assert ending is not None
    violation = evolve(ending, actions=(*state.run.actions, *ending.actions))
    settled = {prop.name for prop in graph.settled_properties}
    trace = case.trace_of(violation)
    offset = len(trace.actions) - len(violation.actions)
    captions = [Caption(offset, str(say("the cluster settles")))]
    captions += [Caption(offset + start, str(incident.text)) for start, incident in state.run.incidents]
    return violation, evolve(
        trace,
        captions=(*trace.captions, *captions),
        settled=state.violation is None or ending.property in settled,
        unbounded=any(map(case.system.exceeded, states_of(case.system, violation.actions))),
    )
