"""The graph of settled states, which grows on demand. Its edges are incidents, each with the recovery."""

from collections import Counter
from collections.abc import Callable, Collection, Hashable, Iterator, Mapping, Sequence
from itertools import chain, islice, repeat
from time import monotonic
from types import MappingProxyType
from typing import Any, NamedTuple

from attrs import evolve, field, frozen

from seatrial.checker.case import Case
from seatrial.checker.fuzzing.execution import Violated
from seatrial.checker.search.verdict import Progress, ProgressCallback, Violation, ignore_progress
from seatrial.checker.stepping.run import Run
from seatrial.core.errors import WrongUsage
from seatrial.core.incidents import FailureModel, Incident, Merging
from seatrial.core.system import Action, GlobalState
from seatrial.registry.catalogue import scenarios

Rebuild = Callable[[Mapping[str, Any]], Case]
"""Returns a case with some other parameters."""

Parts = Sequence[Hashable]
"""Some of the `FailureModel.parts`."""


@frozen
class Path:
    """A run from the initial state to `state`. `incidents` has each incident with its step's index."""

    case: Case
    actions: tuple[Action, ...]
    incidents: tuple[tuple[int, Incident], ...]
    state: GlobalState

    @classmethod
    def empty(cls, case: Case) -> "Path":
        """Return the run without actions. The user's properties do not see a cluster that is booting."""
        state = case.system.initial()
        if case.start is None:
            state = evolve(state, locals=failure_model_of(case).hidden(state.locals))
        return cls(case, (), (), state)

    @property
    def locals(self) -> tuple[Any, ...]:
        return self.state.locals

    @property
    def view(self) -> Any:
        view = self.case.scenario.description.cluster_view
        return view.of(self.case.system.processes, tuple(map(view.project, self.locals)))


@frozen(eq=False)
class Settled:
    """A settled state, or one right after an incident, with the first run that reached it.

    Attributes:
        unmet: The first selected goal that it fails, with the actions that show that after `run`.
        violation: The property that it, or a step towards it, violates. Its actions follow `run` too.
        failures: Like `unmet`, for every goal that it fails, even if that is not selected.
        health: The model's summary of it. None if a step on the way has violated a property.
        parts: The parts of the system that were first seen like this here, and so are expanded from here.
    """

    run: Path
    unmet: Violation | None = None
    violation: Violation | None = None
    failures: Mapping[str, Violation] = field(factory=dict)
    health: Hashable = None
    parts: Sequence[Hashable] = ()

    @property
    def outage(self) -> str | None:
        return None if self.unmet is None else self.unmet.message


class Edge(NamedTuple):
    """An incident that leads from one settled state to another, by their indexes in `Graph.states`.

    `interim` is the state right after the incident. It is recorded only if the graph `branches`. The target
    is the outcome for one `part` of the system; its other parts may stem from another run.
    """

    source: int
    incident: Incident
    target: int
    interim: Settled | None
    part: Hashable = None


class Arrival(NamedTuple):
    """The settled state that a part reaches, and the state right after the incident on the way to it."""

    target: int
    interim: Settled | None
    part: Hashable


class Graph:
    """The settled states of a case, and the incidents that lead from one to another.

    Args:
        case: A case with the parameters that its failure model asks for.
        goals: The goals to check.
        merging: When two states count as one.
        categories: The categories of failures to include, or None for all.
        branches: Whether an incident has every outcome, or only the default one.
        horizon: The most incidents in a sequence, if that is known. It lets more of the last states merge.
        merges_starts: Whether one start stands for all that differ from it only in names.
        limits: The most incidents that a sequence may have of each `Incident.budget`.
    """

    def __init__(
        self,
        case: Case,
        goals: Sequence[str],
        merging: Merging,
        categories: Collection[str] | None = None,
        *,
        branches: bool = True,
        horizon: int | None = None,
        merges_starts: bool = False,
        limits: Mapping[str, int] = MappingProxyType({}),
    ) -> None:
        self.case = case
        self.states: list[Settled] = []
        self.edges: list[Edge] = []
        self.starts = [0]
        """The states before the first incident."""
        self.has_all_starts = True
        self.parts = failure_model_of(case).parts(case.system.initial_locals, merging)
        self.interims: list[Settled] = []
        self.skipped_categories: set[str] = set()
        """The categories of the failures that were possible, but not selected."""
        self.symmetry_classes: dict[Incident, Hashable] = {}
        """The class of each first incident, if starts are merged regardless of names."""
        self.evaluated: set[str] = set()
        self.witnesses: set[str] = set()
        self.steps = 0
        """The steps of the model that the incidents have taken, as a measure of work."""
        self._limits = limits
        self._started = monotonic()
        self._goals = goals
        self._merging = merging
        self._start_merging = merging & Merging.COMBINATIONS if merges_starts else merging
        self._categories = categories
        self._branches = branches
        self._horizon = horizon
        self._run: Run | None = None
        self._memo: set[Hashable] = set()
        self._arrivals: dict[Hashable, list[Arrival]] = {}
        """The settled states that follow each state in which a choice was due, or that had settled."""
        self._final_arrivals: dict[Hashable, list[Arrival]] = {}

    def start(self) -> None:
        """Add the first state, with the default for every choice."""
        path = Path.empty(self.case)
        if self.case.start and self.case.start.violation:
            self._add(Settled(path, violation=self.case.start.violation))
            return
        try:
            run, model = self._open(path)
            model.begin()
            self._arrive(path, run, model, (), self.parts)
            self.evaluated |= run.evaluated
        except Violated as error:
            self._add(Settled(path, violation=error.violation))

    def add_other_starts(self, events: int, rebuild: Rebuild) -> None:
        """Add the other first states, unless the case continues a story."""
        if self.case.start:
            return
        others = other_starts(self.case, events, self._start_merging)
        self.has_all_starts = others is not None
        for path in map(Path.empty, chain([self.case], map(rebuild, others or ()))):
            try:
                run, model = self._open(path)
                self._arrive(path, run, model, model.begin(), self.parts)
            except Violated as error:
                self._add(Settled(path, violation=error.violation))
        self.starts = list(range(len(self.states)))

    def restarted_at(self, index: int) -> "Graph":
        """Return a new graph of the same case that has only ``self.states[index]``, and no edges."""
        graph = Graph(self.case, self._goals, self._merging, self._categories)
        graph.states.append(self.states[index])
        return graph

    def expand(self, source: int, only: Incident | None = None) -> list[Edge]:
        """Add and return the edges from a state, up to the first step that violates a property."""
        path = self.states[source].run
        run, model = self._open(path)
        # A fault that is never repaired would end a series of faults.
        needs_repairs = self.case.values[model.at_once] is not None
        spent = {budget for budget, count in self._used(path) if count >= self._limits[budget]}
        incidents = []
        for incident in model.incidents():
            if self._categories is not None and incident.category not in self._categories:
                if not incident.is_repair:
                    self.skipped_categories.add(incident.category)
                if not (incident.is_repair and needs_repairs):
                    continue
            if only in {None, incident} and incident.budget not in spent:
                incidents.append(incident)
        steps = run.actions_taken
        edges = list(self._edges(source, run, model, incidents)) if incidents else []
        self.steps += run.actions_taken - steps
        self.evaluated |= run.evaluated
        self.witnesses |= run.witnesses
        self.edges += edges
        return edges

    def _used(self, path: Path) -> tuple[tuple[str, int], ...]:
        """Return the number of a path's incidents for each budget that has a limit."""
        counts = Counter(incident.budget for _, incident in path.incidents)
        return tuple((budget, counts[budget]) for budget in self._limits)

    def _edges(
        self, source: int, run: Run, model: FailureModel, incidents: Sequence[Incident]
    ) -> Iterator[Edge]:
        path, parts = self.states[source].run, self.states[source].parts
        longer = path
        incident = incidents[0]
        try:
            if self._branches and not self.case.requirements:  # the user's properties would see the mark
                model.leave_mark()
            marked = run.length
            preludes = model.preludes(incidents) if self._branches and not self.case.start else {}
            for prelude, affected in {None: incidents, **preludes}.items():
                run.rewind(marked)
                longer = path
                if prelude is not None:
                    model.proceed(prelude)
                start = run.length
                for incident in affected:
                    longer = evolve(path, incidents=(*path.incidents, (len(path.actions) + start, incident)))
                    for arrival in self._strike(longer, run, model, incident, parts):
                        yield Edge(source, incident, *arrival)
                    run.rewind(start)
        except Violated as error:
            yield Edge(source, incident, self._add(Settled(longer, violation=error.violation)), None)

    def _strike(
        self, path: Path, run: Run, model: FailureModel, incident: Incident, parts: Parts
    ) -> list[Arrival]:
        getattr(model, incident.verb)(*incident.arguments)
        if Merging.HOSTS not in self._start_merging and len(path.incidents) == 1 and not self.case.start:
            self.symmetry_classes[incident] = incident.verb, model.symmetry_class()
        if not self._branches:
            model.settle()
        return self._arrive(path, run, model, [None] if self._branches else (), parts)

    def progress(self, index: int, events: int) -> Progress:
        """Return the progress of a breadth-first search that is about to expand a state."""
        depth = len(self.states[index].run.incidents)
        waiting = sum(len(state.run.incidents) < events for state in self.states) - index
        return Progress(len(self.states), len(self.edges), depth, waiting, monotonic() - self._started)

    def _open(self, path: Path) -> tuple[Run, FailureModel]:
        """Begin a run where a path ends. It inherits the memoized steps of the last one."""
        system = evolve(self.case.system, initial_locals=path.locals, initial_messages=path.state.messages)
        case = evolve(self.case, system=system)
        self._run = Run(case) if self._run is None or self._run.is_full else self._run.continued_at(case)
        return self._run, failure_model_of(self.case)(self._run, self._memo)

    def _arrive(
        self, path: Path, run: Run, model: FailureModel, choices: Sequence[Hashable], parts: Parts
    ) -> list[Arrival]:
        """Follow each of the pending `choices` until the system settles, and return the states reached.

        Without choices, the current state is settled already. Results are memoized by each part's merging
        key, and the search goes on only for the `parts` whose key is new.
        """
        keys = {part: self._key(path, model, choices, part) for part in parts}
        if new := [part for part in parts if keys[part] not in self._arrivals]:
            arrivals = self._branch_unless_final(path, run, model, choices, new)
            for part in new:
                self._arrivals[keys[part]] = [arrival for arrival in arrivals if arrival.part == part]
        return [arrival for key in keys.values() for arrival in self._arrivals[key]]

    def _branch_unless_final(
        self, path: Path, run: Run, model: FailureModel, choices: Sequence[Hashable], parts: Parts
    ) -> list[Arrival]:
        """Like `_branch`, but after the last incident, reuse the result for an equal `final_key`."""
        if self._merging is not Merging.COARSE or self._horizon is None or None in choices:
            return self._branch(path, run, model, choices, parts)
        keys = {part: (model.final_key(choices, part), part) for part in parts}
        is_last = len(path.incidents) == self._horizon
        known = [part for part in parts if is_last and keys[part] in self._final_arrivals]
        new = [part for part in parts if part not in known]
        arrivals = self._branch(path, run, model, choices, new) if new else []
        for part in new:
            self._final_arrivals.setdefault(keys[part], [item for item in arrivals if item.part == part])
        return arrivals + [arrival for part in known for arrival in self._final_arrivals[keys[part]]]

    def _branch(
        self, path: Path, run: Run, model: FailureModel, choices: Sequence[Hashable], parts: Parts
    ) -> list[Arrival]:
        if not choices:
            target = self._add(evolve(self._examine(path, run, model), parts=parts))
            return [Arrival(target, None, part) for part in parts]
        start = run.length
        interim = self._examine_interim(path, run, model) if model.is_interim(choices) else None
        affected = [part for part in parts if model.affects(choices, part)]
        arrivals: list[Arrival] = []
        for choice, followed in zip(choices, chain([parts], repeat(affected)), strict=False):
            model.focus(followed)
            following = self._arrive(path, run, model, model.proceed(choice), followed)
            arrivals += [arrival._replace(interim=interim or arrival.interim) for arrival in following]
            run.rewind(start)
        return list(dict.fromkeys(arrivals))

    def _key(self, path: Path, model: FailureModel, choices: Sequence[Hashable], part: Hashable) -> Hashable:
        has_history = Merging.HISTORY in self._merging
        if None in choices or (has_history and path.incidents):
            return object()
        key = model.key(choices, self._merging, part), self._used(path), part
        # Even without merging, a start needs a key, since `add_other_starts` repeats the first one.
        return (key, path.locals) if has_history else key

    def _examine(self, path: Path, run: Run, model: FailureModel) -> Settled:
        state = self._observe(path, run, model)
        start = run.length
        is_detailed = bool(self.case.mutant or (self.case.start and Merging.HOSTS in self._merging))
        failures = {
            goal: Violation(goal, reason, tuple(run.actions[start:]))
            for goal, reason in model.unmet_goals(is_detailed=is_detailed)
        }
        return self._judge(evolve(state, failures={**failures, **state.failures}))

    def _examine_interim(self, path: Path, run: Run, model: FailureModel) -> Settled:
        interim = self._judge(self._observe(path, run, model))
        self.interims.append(interim)
        return interim

    def _observe(self, path: Path, run: Run, model: FailureModel) -> Settled:
        path = evolve(path, actions=(*path.actions, *run.actions), state=run.state)
        health = model.health()
        goal = model.interim_goal.name
        reason = model.interruption(health)
        return Settled(path, failures={goal: Violation(goal, reason, ())} if reason else {}, health=health)

    def _judge(self, state: Settled) -> Settled:
        unmet = (failure for goal, failure in state.failures.items() if goal in self._goals)
        return evolve(state, unmet=next(unmet, None))

    def _add(self, state: Settled) -> int:
        self.states.append(state)
        return len(self.states) - 1


def failure_model_of(case: Case) -> type[FailureModel]:
    """Return a case's failure model. Raises WrongUsage if it has none."""
    model = case.scenario.failure_model()
    if model is None:
        clusters = " or ".join(scenario.name for scenario in scenarios() if scenario.failure_model())
        raise WrongUsage(
            f"a search of events needs a full model of a cluster; use {clusters}, or remove that option"
        )
    if case.is_outdated:
        raise WrongUsage(f"--events needs the current revision of the model; check {case.name} without it")
    return model


def other_starts(case: Case, events: int, merging: Merging) -> list[dict[str, Any]] | None:
    """Return the changes of parameters that give the other first states, or None if there are too many."""
    model = failure_model_of(case)
    limit = model.max_starts(case.values)
    starts = list(islice(model.other_starts(case.values, events, merging), limit))
    return None if len(starts) == limit else starts


def graph_of(
    case: Case,
    events: int,
    categories: Collection[str] | None = None,
    given: Collection[str] = (),
    on_progress: ProgressCallback = ignore_progress,
) -> Graph:
    """Build the graph of the settled states within `events` incidents, with one outcome for each incident.

    The graph's `case` has larger bounds, except for the parameters that the user has `given`.
    """
    model = failure_model_of(case)
    changed = model.parameters_for(case.values, given, events)
    case = case.rebuilt(changed, start_from=None, is_scripted=True)
    graph = Graph(
        case, tuple(model.goals), Merging.DETAILED | Merging.COMBINATIONS, categories, branches=False
    )
    graph.start()
    for index, state in enumerate(graph.states):  # the list grows
        if state.violation is None and len(state.run.incidents) < events:
            on_progress(graph.progress(index, events))
            graph.expand(index)
    return graph
