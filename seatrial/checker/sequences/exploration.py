"""Run the reference engine over the graph of settled states, merging them as far as the case allows."""

from collections.abc import Callable, Collection, Mapping, Sequence

from attrs import define, evolve, field, frozen

from seatrial.checker.case import Case
from seatrial.checker.check import SearchOptions
from seatrial.checker.search import reference
from seatrial.checker.search.budget import LimitReached
from seatrial.checker.search.stop import Stop, StopReason
from seatrial.checker.search.verdict import Limits, Result, Verdict
from seatrial.checker.sequences.answer import covered_events, first_outage
from seatrial.checker.sequences.graph import Graph, Rebuild, failure_model_of, other_starts
from seatrial.checker.sequences.watching import Watch
from seatrial.checker.view_property import ViewCheck
from seatrial.core.incidents import Merging
from seatrial.core.process import Event, Outcome, ProcessId
from seatrial.core.property import PropertyResult, Shape, always
from seatrial.core.system import Action, ActionKind, Branching, System
from seatrial.support.text import say

GRAPH = ProcessId("graph")

OUT_OF_BUDGET = Stop(StopReason.UNDECIDED, say("the budget for sequences of any length"))
TOO_MANY_STARTS = Stop(
    StopReason.UNDECIDED,
    say("the limit on the first placements of related workloads; --first-nodes chooses one"),
)


@frozen
class Exploration:
    """A search of a graph, which was complete for sequences of up to `covered` incidents.

    It `is_any_length` if longer sequences reach no new state. `unfinished` is the result of a second search
    from more initial states, if a limit stopped that.
    """

    graph: Graph
    result: Result
    covered: int
    unfinished: Result | None = None
    is_any_length: bool = False


class _NeedsFinerMerging(Exception):  # noqa: N818  # not an error
    """A property has read something that a search has merged. The argument is the merging that it needs."""


@define
class Explorer:
    """Searches the sequences of one case.

    Attributes:
        case: The case, with bounds that are large enough.
        goals: The built-in goals to check.
        categories: The categories of failures to include, or None for all.
        rebuild: Builds the case for another initial state.
        options: The user's limits, and the callback for progress.
        counts: The most incidents that a sequence may have of each `Incident.budget`.
        budget: For sequences of any length, the steps of the model for each part after which a search
            gives up. Such a search also ends with the length at which it finds an outage.
    """

    case: Case
    goals: Sequence[str]
    categories: Collection[str] | None
    rebuild: Rebuild
    options: SearchOptions
    counts: Mapping[str, int]
    budget: int | None
    _needed: Merging = field(init=False)
    """The coarsest merging with which the user's properties are known to have their true results."""

    def search(self, events: int) -> Exploration:
        """Search with the coarsest merging, and again whenever a property turns out to need a finer one."""
        self._needed = _first_merging(self.case, events)
        while True:
            # A mutant may read anything.
            merging = self._needed | Merging.NONE if self.case.mutant else self._needed
            try:
                if Merging.HISTORY in merging and events > 1:
                    return self._search_merged_first(merging, events)
                return self._search_all_starts(merging, events, self.budget)
            except _NeedsFinerMerging as finer:
                [self._needed] = finer.args

    def _search_all_starts(self, merging: Merging, events: int, budget: int | None) -> Exploration:
        """Search from one initial state of each symmetric class and, if that holds, from all initial states.

        The second search can be large. If a limit of the user's ends it before it finds anything new, the
        first is returned, with the second as `unfinished`.
        """
        has_more_starts = _has_symmetric_starts(self.case, events, merging)
        first = self._search(merging, events, budget, merges_starts=has_more_starts)
        if not has_more_starts or first.result.verdict is not Verdict.HOLDS:
            return first
        larger = self._search(merging, events, budget, merges_starts=False)
        is_stopped = _is_requested_stop(larger.result, larger.graph, self.options.limits)
        if is_stopped and _failed(larger.graph) <= _failed(first.graph):
            return evolve(first, unfinished=larger.result)
        return larger

    def _search_merged_first(self, merging: Merging, events: int) -> Exploration:
        """Search single events, then all with full merging, and then all without.

        Merging may hide a run, but invents none. So its findings count, and its passes do not.
        """
        has_more_starts = _has_symmetric_starts(self.case, 1, merging)
        single = self._search(merging, 1, None, merges_starts=has_more_starts)
        if single.result.verdict is not Verdict.HOLDS:
            return single
        merged = self._search(Merging.COARSE, events, self.budget, merges_starts=False)
        best = evolve(single, result=merged.result)
        if merged.result.verdict is Verdict.HOLDS:
            best = self._search_all_starts(merging, events, self.budget)
            if best.result.verdict in {Verdict.HOLDS, Verdict.VIOLATED}:
                return best
            if not best.covered:
                best = evolve(single, result=best.result)
        found = (*merged.graph.states, *merged.graph.interims)
        best.graph.interims += [state for state in found if state.failures]
        best.graph.states += [state for state in found if state.violation]
        return best

    def _search(
        self, merging: Merging, events: int, budget: int | None, *, merges_starts: bool
    ) -> Exploration:
        model = failure_model_of(self.case)
        parts = len(model.parts(self.case.system.initial_locals, self._needed))
        watch = Watch(self.case, model, self._needed, has_parts=parts > 1)
        needs_links = self.case.requirements or self.case.values[model.at_once]  # `final_key` omits them
        graph = Graph(
            watch.case,
            self.goals,
            merging,
            self.categories,
            horizon=None if needs_links else events,
            merges_starts=merges_starts,
            limits=self.counts,
        )

        def is_over(depth: int) -> bool:
            if watch.is_outdated or budget is None or not depth:
                return watch.is_outdated
            outage = first_outage(graph, self.goals)
            if outage is None and graph.steps > budget * parts:
                raise LimitReached(OUT_OF_BUDGET)
            return outage is not None and depth >= len(outage.run.incidents)

        graph.start()
        result = explore(graph, events, self.rebuild, self.options, is_over)
        if result.verdict is Verdict.HOLDS:
            if watch.is_outdated:
                raise _NeedsFinerMerging(watch.merging)
            outage = first_outage(graph, self.goals)
            may_survive_one = outage is None or len(outage.run.incidents) > 1
            if may_survive_one and not watch.is_separable():
                raise _NeedsFinerMerging(watch.merging | Merging.COMBINATIONS)
            if not graph.has_all_starts:
                result = evolve(result, verdict=Verdict.INCOMPLETE, stop=TOO_MANY_STARTS)
        if budget is None or result.verdict is not Verdict.HOLDS:
            return Exploration(graph, result, covered_events(graph, events, result.verdict))
        outage = first_outage(graph, self.goals)
        depth = max(len(state.run.incidents) for state in ([outage] if outage else graph.states))
        return Exploration(graph, result, max(1, depth), is_any_length=outage is None and depth < events)


def _first_merging(case: Case, events: int) -> Merging:
    """Return how far settled states may be merged before any property has read the view."""
    if not all(isinstance(prop.check, ViewCheck) for prop in case.requirements):
        return Merging.NONE
    if case.start is None or (events == 1 and failure_model_of(case).is_usual(case.system.initial_locals)):
        return Merging.COARSE
    return Merging.DETAILED


def _has_symmetric_starts(case: Case, events: int, merging: Merging) -> bool:
    """Return whether a merging needs more starts than the coarse one."""
    if case.start or merging is Merging.COARSE:
        return False
    coarse = other_starts(case, events, merging & Merging.COMBINATIONS)
    finer = other_starts(case, events, merging)
    return coarse is not None and (finer is None or any(start not in coarse for start in finer))


def _is_requested_stop(result: Result, graph: Graph, limits: Limits) -> bool:
    """Return whether a limit of the user's ended a search. No default limit may lead to a pass."""
    if result.stopped_by is None or result.interrupted:
        return False
    return bool(limits.requested(result.stop) or limits.reached(len(graph.states), 0))


def _failed(graph: Graph) -> set[str]:
    """Return the goals and properties that fail in some state."""
    goals = {goal for state in (*graph.states, *graph.interims) for goal in state.failures}
    return goals | {state.violation.property for state in graph.states if state.violation}


def explore(
    graph: Graph,
    events: int,
    rebuild: Rebuild,
    options: SearchOptions,
    is_over: Callable[[int], bool] = lambda _: False,
) -> Result:
    """Expand the graph breadth-first up to `events` incidents, or until a property is violated.

    The reference engine does this, on a system of one process whose local state is the index of a settled
    state. Index 0 stands for all initial states. `is_over` may leave a state of some depth unexpanded.
    """

    def react(_: ProcessId, index: int, target: Event) -> Outcome | None:
        if target is not None:
            return Outcome(target)
        depth = len(graph.states[index].run.incidents)
        is_violated = any(state.violation for state in graph.states)
        if depth == events or (index and not depth) or is_violated or is_over(depth):
            return None
        options.on_progress(graph.progress(index, events))
        if not index:
            graph.add_other_starts(events, rebuild)
        sources = [index] if index else graph.starts
        steps = [Action("start", ((GRAPH, source),)) for source in sources if graph.states[source].violation]
        if steps:
            return Branching(index, branches=tuple(steps))
        for source in sources:
            if source != index and (limit := options.limits.reached(len(graph.states), 0)):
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
    return reference.search(system, [is_safe], options.limits)
