"""Check liveness on random graphs, and compare with a brute-force checker that tries every set of states."""

from collections.abc import Sequence
from typing import Any

import numpy as np
import pytest
from attrs import frozen
from engine_oracles import EdgeListGraph, Step, distance_to_nearest, lasso_error, naive_liveness_status
from hypothesis import event, find, given, settings
from hypothesis import strategies as st

from seatrial.checker.search.graph import Array, Graph
from seatrial.checker.search.liveness.decision import decide
from seatrial.checker.search.liveness.fairness import Grouping
from seatrial.core.liveness import Fairness, LivenessProperty, TemporalOperator

pytestmark = pytest.mark.slow

ACTIONS = "abcd"


@frozen
class FakeMessage:
    """A message. Messages with the same name are in the same class and on the same link."""

    name: str
    copy: str

    source = destination = payload = None


@frozen
class FakeAction:
    """An action of a generated graph. It has a message if it shares a fairness unit with another action."""

    kind: str
    message: FakeMessage | None
    parts: tuple[tuple[str, str], ...] = ()
    starts: bool = False

    def __str__(self) -> str:
        return self.kind

    unit: str | None = None


@frozen
class FakeSystem:
    """A placeholder for the system of a generated graph."""


@frozen
class GraphCase:
    """A graph, a liveness property and its fairness assumptions.

    If `shares_unit` is set, actions a and b form one fairness unit, which the brute-force checker calls a.
    """

    graph: EdgeListGraph
    shares_unit: bool
    when: str
    goal: frozenset[int]
    trigger: frozenset[int]
    weak: frozenset[str]
    strong: frozenset[str]

    def unit(self, action: str) -> str:
        """Return the name of an action's fairness unit."""
        return "a" if self.shares_unit and action == "b" else action

    def simple_graph(self) -> EdgeListGraph:
        """Return the graph for the brute-force checker, with steps labelled by fairness unit."""
        steps = {(source, self.unit(action), target) for source, action, target in self.graph.steps}
        forbidden = {(state, self.unit(action)) for state, action in self.graph.forbidden}
        return EdgeListGraph(self.graph.size, tuple(sorted(steps)), tuple(sorted(forbidden)))

    def actions(self) -> list[FakeAction]:
        """Return the actions of the graph, each once."""
        return [
            FakeAction(
                self.unit(action), FakeMessage("a", action) if self.shares_unit and action in "ab" else None
            )
            for action in ACTIONS
        ]


def graph_of(case: GraphCase) -> Graph:
    """Convert a case to the array representation that the real checker uses."""
    simple = case.graph
    steps = sorted(simple.steps, key=lambda step: step[0])
    counts = np.bincount([source for source, _, _ in steps], minlength=simple.size)
    levels = np.zeros(simple.size, np.int32)
    reached = frozenset([0])
    while (
        expanded := reached | {target for source, _, target in simple.steps if source in reached}
    ) != reached:
        levels[sorted(expanded - reached)] = levels.max() + 1
        reached = expanded

    def evaluate(_: LivenessProperty, goal: Any) -> Array:
        return np.array([goal(state) is None for state in range(simple.size)])

    return Graph(
        system=FakeSystem(),  # type: ignore[arg-type]  # never used
        starts=np.concatenate([[0], np.cumsum(counts)]).astype(np.int64),
        targets=np.array([target for _, _, target in steps], np.int32),
        labels=np.array([ACTIONS.index(action) for _, action, _ in steps], np.int32),
        levels=levels,
        pruned=np.array(
            [(state, ACTIONS.index(action)) for state, action in simple.forbidden], np.int64
        ).reshape(-1, 2),
        actions=case.actions(),  # type: ignore[arg-type]  # a stub
        evaluate=evaluate,
    )


def liveness_of(case: GraphCase) -> LivenessProperty:
    return LivenessProperty(
        "drawn",
        "The generated goal is reached.",
        "",
        TemporalOperator(case.when),
        object,
        Fairness("drawn", weak=tuple(case.weak), strong=tuple(case.strong)),
        unmet_goal=lambda state: None if state in case.goal else "the goal is false",  # type: ignore[comparison-overlap]  # a stub
        trigger=lambda state: "it is triggered" if state in case.trigger else None,  # type: ignore[comparison-overlap]  # a stub
    )


def decode_steps(indices: Sequence[int], graph: Graph, case: GraphCase) -> list[Step]:
    """Convert step indices to the brute-force checker's (source, unit, target) triples."""
    sources = graph.sources()
    return [(int(sources[i]), case.unit(ACTIONS[graph.labels[i]]), int(graph.targets[i])) for i in indices]


@st.composite
def graph_cases(draw: st.DrawFn) -> GraphCase:
    """Generate a graph whose states are all reachable, a liveness property and fairness assumptions."""
    size = draw(st.integers(1, 6))
    states = st.integers(0, size - 1)
    actions = st.sampled_from(ACTIONS)
    tree = {(draw(st.integers(0, target - 1)), draw(actions), target) for target in range(1, size)}
    steps = draw(st.sets(st.tuples(states, actions, states), max_size=10)) | tree
    # As in a real system, an action has at most one successor per state.
    targets = {(source, action): target for source, action, target in sorted(steps - tree)}
    targets |= {(source, action): target for source, action, target in tree}
    draft = EdgeListGraph(
        size, tuple((source, action, target) for (source, action), target in targets.items())
    )
    size = max(draft.reachable([0], frozenset(range(size)))) + 1
    reachable = draft.reachable([0], frozenset(range(size)))
    index_of = {state: index for index, state in enumerate(sorted(reachable))}
    renumbered = tuple(
        (index_of[s], action, index_of[target]) for s, action, target in draft.steps if s in reachable
    )
    states = st.integers(0, len(reachable) - 1)
    forbidden = draw(st.sets(st.tuples(states, actions), max_size=3))
    taken = {(source, action) for source, action, _ in renumbered}
    strong = draw(st.frozensets(actions))
    return GraphCase(
        EdgeListGraph(len(reachable), renumbered, tuple(sorted(forbidden - taken))),
        draw(st.booleans()),
        draw(st.sampled_from([when.value for when in TemporalOperator])),
        goal=draw(st.frozensets(states)),
        trigger=draw(st.frozensets(states, min_size=1)),
        weak=draw(st.frozensets(actions)) - strong,
        strong=strong,
    )


def expected_status(case: GraphCase) -> str:
    """Return the property's status according to the brute-force checker."""
    return naive_liveness_status(
        case.simple_graph(), case.when, case.goal, case.trigger, case.weak, case.strong
    )


@settings(max_examples=10 * settings().max_examples)
@given(graph_cases())
def test_agrees_with_brute_force(case: GraphCase) -> None:
    event(f"{case.when}: {expected_status(case)}")
    assert_agrees(case)


def assert_agrees(case: GraphCase) -> None:
    """Assert that the real checker gives the expected status and a valid counterexample."""
    graph, prop, simple = graph_of(case), liveness_of(case), case.simple_graph()
    problem = (simple, case.when, case.goal, case.trigger, case.weak, case.strong)
    result = decide(graph, prop, Grouping.CLASSES if case.shares_unit else Grouping.ACTIONS)
    assert expected_status(case) == result.status
    if result.loop is not None:
        run = decode_steps(result.run, graph, case)
        stem, loop = run[: result.loop], run[result.loop :]
        assert lasso_error(*problem, stem, loop) is None
    elif result.status == "undetermined":
        at_bound = frozenset(state for state, action in simple.forbidden if action in case.weak | case.strong)
        undecided = frozenset(range(simple.size)) - (case.goal if case.when == "eventually" else frozenset())
        run = decode_steps(result.run, graph, case)
        states = [0, *(target for _, _, target in run)]
        assert [source for source, _, _ in run] == states[:-1]
        assert set(states) <= undecided
        assert states[-1] in at_bound
        assert len(run) == distance_to_nearest(simple, at_bound, undecided)
    else:
        assert result.status == "holds"


each_status = pytest.mark.parametrize("status", ["holds", "violated", "undetermined"])
each_kind = pytest.mark.parametrize("when", [when.value for when in TemporalOperator])


@each_status
@each_kind
def test_agrees_on_one_state(when: str, status: str) -> None:
    """Every kind of property can have every status in a graph with a single state."""
    is_bounded = status == "undetermined"
    case = GraphCase(
        EdgeListGraph(1, (), ((0, "a"),) * is_bounded),
        shares_unit=False,
        when=when,
        goal=frozenset([0] * (status == "holds")),
        trigger=frozenset([0]),
        weak=frozenset("a" * is_bounded),
        strong=frozenset(),
    )
    assert status == expected_status(case)
    assert_agrees(case)


@pytest.mark.deep
@each_status
@each_kind
def test_strategy_generates_every_kind_and_status(when: str, status: str) -> None:
    find(graph_cases(), lambda case: (case.when, expected_status(case)) == (when, status))
