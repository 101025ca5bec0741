"""The graph of settled states, which grows on demand. Its edges are incidents, each with the recovery."""

from collections.abc import Collection, Hashable, Sequence
from enum import Enum
from time import monotonic
from typing import Any, NamedTuple

from attrs import evolve, frozen

from seatrial.checker.case import Case, case_of
from seatrial.checker.fuzzing.execution import Violated
from seatrial.checker.scripting.run import Run
from seatrial.checker.search.inspection import Inspector
from seatrial.checker.search.verdict import Progress, ProgressCallback, Violation, ignore_progress
from seatrial.core.errors import WrongUsage
from seatrial.core.incidents import FailureModel, Incident
from seatrial.core.property import Property, Shape
from seatrial.core.system import Action, GlobalState


class Merging(Enum):
    """Which of the model's keys identifies a state, if any."""

    COARSE = "coarse"
    DETAILED = "detailed"
    NONE = "none"


@frozen
class Path:
    """A run from the start. `incidents` has each incident after the number of actions before it."""

    case: Case
    actions: tuple[Action, ...]
    incidents: tuple[tuple[int, Incident], ...]
    state: GlobalState

    @property
    def locals(self) -> tuple[Any, ...]:
        return self.state.locals

    @property
    def view(self) -> Any:
        view = self.case.scenario.description.cluster_view
        return view.of(self.case.system.processes, tuple(map(view.project, self.locals)))


@frozen
class Settled:
    """A settled state, with the first run that reached it.

    Attributes:
        unmet: The goal that it fails, with the actions that show that after `run`.
        violation: The property that it, or a step towards it, violates. Its actions follow `run` too.
    """

    run: Path
    unmet: Violation | None = None
    violation: Violation | None = None

    @property
    def outage(self) -> str | None:
        return None if self.unmet is None else self.unmet.message


class Edge(NamedTuple):
    """An incident with one of its outcomes. `actions` are recorded only if the graph does not branch."""

    source: int
    incident: Incident
    target: int
    actions: tuple[Action, ...]


class Graph:
    """The settled states of a case. The user's properties of one state are checked only in those.

    Args:
        case: A case with the parameters that its failure model asks for.
        goals: The goals to check.
        merging: When two states count as one.
        categories: The categories of failures to include, or None for all.
        branches: Whether an incident has every outcome, or only the default one.
    """

    def __init__(
        self,
        case: Case,
        goals: Sequence[str],
        merging: Merging,
        categories: Collection[str] | None = None,
        *,
        branches: bool = True,
    ) -> None:
        self.case = case
        self.states: list[Settled] = []
        self.edges: list[Edge] = []
        self.settled_properties = list(filter(needs_settling, case.checked))
        self.inspector = Inspector(self.settled_properties, raise_model_errors=True)
        self.witnesses: set[str] = set()
        self._started = monotonic()
        self._goals = goals
        self._merging = merging
        self._categories = categories
        self._branches = branches
        self._memo: set[Hashable] = set()
        self._targets: dict[Hashable, list[int]] = {}
        """The settled states that follow each state in which a choice was due, or that had settled."""

    def start(self) -> None:
        """Add the first state."""
        path = Path(self.case, (), (), self.case.system.initial())
        if self.case.start and self.case.start.violation:
            self._add(Settled(path, violation=self.case.start.violation))
            return
        try:
            run, model = self._open(path)
            model.settle()
            self._arrive(path, run, model, ())
        except Violated as error:
            self._add(Settled(path, violation=error.violation))

    def expand(self, source: int) -> list[Edge]:
        """Add and return the edges from a state, up to the first violation."""
        path = self.states[source].run
        run, model = self._open(path)
        edges: list[Edge] = []
        if self._branches:
            try:
                model.leave_mark()
            except Violated as error:
                return [
                    Edge(
                        source, model.incidents()[0], self._add(Settled(path, violation=error.violation)), ()
                    )
                ]
        start = run.length
        for incident in model.incidents():
            if self._categories is not None and incident.category not in self._categories:
                continue
            longer = evolve(path, incidents=(*path.incidents, (len(path.actions) + start, incident)))
            try:
                getattr(model, incident.verb)(*incident.arguments)
                if not self._branches:
                    model.settle()
                actions = () if self._branches else tuple(run.actions)
                targets = self._arrive(longer, run, model, [None] if self._branches else ())
            except Violated as error:
                edges.append(
                    Edge(source, incident, self._add(Settled(longer, violation=error.violation)), ())
                )
                break
            edges += [Edge(source, incident, target, actions) for target in targets]
            run.rewind(start)
        self.inspector.evaluated |= run.evaluated
        self.witnesses |= run.witnesses
        self.edges += edges
        return edges

    def progress(self, index: int, events: int) -> Progress:
        """Return the progress of a breadth-first search that is about to expand a state."""
        depth = len(self.states[index].run.incidents)
        waiting = sum(len(state.run.incidents) < events for state in self.states) - index
        return Progress(len(self.states), len(self.edges), depth, waiting, monotonic() - self._started)

    def _open(self, path: Path) -> tuple[Run, FailureModel]:
        """Begin a run where a path ends. Its memoized steps are freed with it."""
        system = evolve(self.case.system, initial_locals=path.locals, initial_messages=path.state.messages)
        checked = tuple(prop for prop in self.case.checked if prop not in self.settled_properties)
        run = Run(evolve(self.case, system=system, checked=checked))
        return run, failure_model_of(self.case)(run, self._memo)

    def _arrive(self, path: Path, run: Run, model: FailureModel, choices: Sequence[Hashable]) -> list[int]:
        """Return the settled states that follow from each choice, or this state if there is none."""
        key: Hashable = object()
        if self._merging is not Merging.NONE and None not in choices:
            key = model.key(choices, is_detailed=self._merging is Merging.DETAILED)
        if not choices and (violation := self._settled_violation(run)):
            return [self._add(Settled(path, violation=violation))]
        if key not in self._targets:
            start = run.length
            targets = [] if choices else [self._add(self._examine(path, run, model))]
            for choice in choices:
                targets += self._arrive(path, run, model, model.proceed(choice))
                run.rewind(start)
            self._targets[key] = list(dict.fromkeys(targets))
        return self._targets[key]

    def _settled_violation(self, run: Run) -> Violation | None:
        for observation in self.inspector.of_state(run.state) if self.settled_properties else ():
            if observation.is_violation:
                return Violation(observation.prop.name, observation.message, tuple(run.actions))
        return None

    def _examine(self, path: Path, run: Run, model: FailureModel) -> Settled:
        path = evolve(path, actions=(*path.actions, *run.actions), state=run.state)
        start = run.length
        unmet = model.unmet_goal(self._goals, is_detailed=bool(self.case.mutant or self.case.start))
        return Settled(path, None if unmet is None else Violation(*unmet, tuple(run.actions[start:])))

    def _add(self, state: Settled) -> int:
        self.states.append(state)
        return len(self.states) - 1


def needs_settling(prop: Property) -> bool:
    """Return whether a property is checked only in settled states."""
    return prop.source is not None and prop.shape is Shape.ALL


def failure_model_of(case: Case) -> type[FailureModel]:
    """Return a case's failure model. Raises WrongUsage if it has none."""
    model = case.scenario.failure_model()
    if model is None or case.is_outdated:
        raise WrongUsage(
            f"--events needs the current model of a whole cluster, and {case.name} is none; remove it"
        )
    return model


def graph_of(
    case: Case,
    events: int,
    categories: Collection[str] | None = None,
    given: Collection[str] = (),
    on_progress: ProgressCallback = ignore_progress,
) -> Graph:
    """Return the states within some incidents, with one outcome for each.

    The graph's `case` has larger bounds, except for the parameters that the user has `given`.
    """
    model = failure_model_of(case)
    changed = model.parameters_for(case.scenario.with_defaults(case.parameters), given, events)
    case = case_of(case.scenario, case.name, {**case.parameters, **changed}, case.mutant)
    graph = Graph(case, tuple(model.goals), Merging.DETAILED, categories, branches=False)
    graph.start()
    for index, state in enumerate(graph.states):  # the list grows
        if state.violation is None and len(state.run.incidents) < events:
            on_progress(graph.progress(index, events))
            graph.expand(index)
    return graph
