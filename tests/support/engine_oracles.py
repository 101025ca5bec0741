"""Test oracles for the search engines: result comparison, a naive search and a naive liveness checker.

The naive search calls the model's functions directly, with no ordering, paths or memoization. A state is two
sets: (process, local state) pairs and (message, number of copies in flight) pairs.

The naive liveness checker handles only tiny graphs. Every infinite run eventually stays within one strongly
connected set of states, so the checker tries every subset. It evaluates fairness on all transitions inside
the subset, because taking more transitions never violates a fairness condition.
"""

from collections import Counter
from collections.abc import Callable, Iterable, Iterator, Sequence
from itertools import combinations
from typing import Any

from attrs import asdict, frozen

from seatrial.checker.search.verdict import Result
from seatrial.core.process import Local, Message, ProcessId
from seatrial.core.property import Property
from seatrial.core.system import Action, System
from seatrial.registry.catalogue import find_mutant, find_scenario


def comparable(result: Result) -> dict[str, Any]:
    """Return the fields of a result that do not depend on the engine."""
    engine_specific = {"engine", "workers", "seconds", "collision_probability", "stands_for"}
    values = asdict(result, recurse=False, filter=lambda field, _: field.name not in engine_specific)
    return {**values, "witnesses": sorted(result.witnesses)}


def build_from_catalogue(
    name: str, mutant: str | None = None, **overrides: int | None
) -> tuple[System, tuple[Property, ...]]:
    """Build a system from the catalogue and return it with its properties."""
    scenario = find_scenario(name)
    found, mutant_parameters = find_mutant(scenario, mutant) if mutant else (None, {})
    parameters = scenario.complete(
        {**mutant_parameters, **{k.replace("_", "-"): v for k, v in overrides.items()}}
    )
    return scenario.build(parameters, found.protocol if found else None), tuple(scenario.properties)


# Naive search


State = tuple[frozenset[tuple[ProcessId, Local]], frozenset[tuple[Message, int]]]
IsBad = Callable[[dict[ProcessId, Local]], bool]


def initial_naive_state(system: System) -> State:
    """Return the initial state."""
    return frozenset(zip(system.processes, system.initial_locals, strict=True)), frozenset()


def naive_successors(system: System, state: State) -> Iterator[State]:
    """Yield one successor for each action that is enabled and within the bounds."""
    local_states, in_flight = dict(state[0]), dict(state[1])
    for kind in system.kinds:
        make_action = kind.for_message
        message_actions = () if make_action is None else (make_action(message) for message in in_flight)
        for action in (*kind.static, *message_actions):
            after = None if action is None else apply_action(system, local_states, in_flight, action)
            if after is not None:
                yield after


def apply_action(
    system: System, local_states: dict[ProcessId, Local], in_flight: dict[Message, int], action: Action
) -> State | None:
    """Return the state after an action, or None if it is disabled or exceeds a bound."""
    changed: dict[ProcessId, Local] = {}
    sent: list[Message] = []
    for process, event in action.parts:
        outcome = system.react(process, changed.get(process, local_states[process]), event)
        if outcome is None:
            return None
        local = changed[process] = outcome.local
        if any(isinstance(local, bound.of) and bound.measure(local) > bound.limit for bound in system.bounds):
            return None
        sent += outcome.sends
    copies = Counter(in_flight)
    if action.message is not None and action.consumes:
        copies[action.message] -= 1
    copies.update(sent)
    remaining = {
        message: count if system.network.bag else 1 for message, count in copies.items() if count > 0
    }
    capacity, max_copies = system.network.capacity, system.network.copies
    if capacity is not None and sum(remaining.values()) > capacity:
        return None
    if (
        system.network.bag
        and max_copies is not None
        and any(count > max_copies for count in remaining.values())
    ):
        return None
    return frozenset((local_states | changed).items()), frozenset(remaining.items())


def count_state_space(system: System) -> tuple[int, int]:
    """Return the number of reachable states and transitions."""
    frontier = {initial_naive_state(system)}
    visited = set(frontier)
    transitions = 0
    while frontier:
        successors = list(naive_successors(system, frontier.pop()))
        transitions += len(successors)
        frontier |= set(successors) - visited
        visited |= set(successors)
    return len(visited), transitions


def shortest_violation_depth(system: System, is_bad: IsBad) -> int | None:
    """Return the depth of the nearest bad state, or None if there is none."""
    visited: set[State] = set()
    level = {initial_naive_state(system)}
    for depth in range(1000):
        if any(is_bad(dict(state[0])) for state in level):
            return depth
        visited |= level
        level = {after for state in level for after in naive_successors(system, state)} - visited
        if not level:
            break
    return None


# Naive liveness checker


Step = tuple[int, str, int]
"""A transition: source state, action, target state."""


@frozen
class EdgeListGraph:
    """A graph as an edge list, with initial state 0.

    `forbidden` lists the (state, action) pairs that are disabled only by a bound.
    """

    size: int
    steps: tuple[Step, ...]
    forbidden: tuple[tuple[int, str], ...] = ()

    def reachable(self, start: Iterable[int], allowed: frozenset[int]) -> frozenset[int]:
        found = frozenset(start) & allowed
        while True:
            expanded = found | {
                target for state, _, target in self.steps if state in found and target in allowed
            }
            if expanded == found:
                return found
            found = expanded

    def enabled(self, state: int) -> set[str]:
        bounded = {action for at, action in self.forbidden if at == state}
        return {action for source, action, _ in self.steps if source == state} | bounded

    def is_fair(
        self,
        states: Sequence[int],
        taken: set[str],
        weak: frozenset[str],
        strong: frozenset[str],
    ) -> bool:
        """Return whether a run is fair if it visits these states and takes these actions infinitely often."""
        for action in weak | strong:
            enabled_in = [action in self.enabled(state) for state in states]
            is_required = any(enabled_in) if action in strong else all(enabled_in)
            if is_required and action not in taken:
                return False
        return True


def fair_components(
    graph: EdgeListGraph, weak: frozenset[str], strong: frozenset[str]
) -> list[frozenset[int]]:
    """Return every set of states that a fair run can stay in forever while visiting all of them."""
    found = []
    for count in range(1, graph.size + 1):
        for subset in map(frozenset, combinations(range(graph.size), count)):
            is_connected = all(subset <= graph.reachable([state], subset) for state in subset)
            taken = {action for source, action, target in graph.steps if {source, target} <= subset}
            if is_connected and graph.is_fair(sorted(subset), taken, weak, strong):
                found.append(subset)
    return found


def is_violated(  # noqa: PLR0917  # the graph, the property and the fairness
    graph: EdgeListGraph,
    when: str,
    goal: frozenset[int],
    trigger: frozenset[int],
    weak: frozenset[str],
    strong: frozenset[str],
) -> bool:
    """Return whether some fair run violates a liveness property."""
    all_states = frozenset(range(graph.size))
    non_goal = all_states - goal
    reached = graph.reachable([0], all_states)
    for cycle in fair_components(graph, weak, strong):
        match when:
            case "eventually":
                violates = bool(cycle & graph.reachable([0], non_goal)) and cycle <= non_goal
            case "always eventually":
                violates = bool(cycle & reached) and cycle <= non_goal
            case "leads to":
                pending = graph.reachable(trigger & non_goal & reached, non_goal)
                violates = bool(cycle & pending) and cycle <= non_goal
            case "eventually always":
                violates = bool(cycle & reached) and not cycle <= goal
        if violates:
            return True
    return False


def with_sink_state(graph: EdgeListGraph, fair_actions: frozenset[str]) -> EdgeListGraph:
    """Add a sink state, and route every fair action that a bound forbids to it.

    The sink represents the unknown behaviour beyond the bounds.
    """
    sink = graph.size
    steps = tuple((state, action, sink) for state, action in graph.forbidden if action in fair_actions)
    remaining = tuple((state, action) for state, action in graph.forbidden if action not in fair_actions)
    return EdgeListGraph(sink + 1, graph.steps + steps, remaining)


def naive_liveness_status(  # noqa: PLR0917  # as above
    graph: EdgeListGraph,
    when: str,
    goal: frozenset[int],
    trigger: frozenset[int],
    weak: frozenset[str],
    strong: frozenset[str],
) -> str:
    """Return a property's status. It is undetermined if it depends on what happens beyond the bounds."""
    extended = with_sink_state(graph, weak | strong)
    if is_violated(extended, when, goal | {graph.size}, trigger, weak, strong):
        return "violated"
    if is_violated(extended, when, goal, trigger | {graph.size}, weak, strong):
        return "undetermined"
    return "holds"


def distance_to_nearest(graph: EdgeListGraph, targets: frozenset[int], allowed: frozenset[int]) -> int | None:
    """Return the distance to the nearest target through allowed states, or None if there is no path."""
    level, visited, steps = frozenset([0]) & allowed, frozenset[int](), 0
    while level and not level & targets:
        visited |= level
        level = (
            frozenset(target for source, _, target in graph.steps if source in level and target in allowed)
            - visited
        )
        steps += 1
    return steps if level else None


def lasso_error(  # noqa: PLR0917  # the graph, the property, the fairness and the lasso
    graph: EdgeListGraph,
    when: str,
    goal: frozenset[int],
    trigger: frozenset[int],
    weak: frozenset[str],
    strong: frozenset[str],
    stem: Sequence[Step],
    loop: Sequence[Step],
) -> str | None:
    """Return why a lasso is not a counterexample to a liveness property, or None if it is one."""
    current, states = 0, [0]
    for step in (*stem, *loop):
        if step not in graph.steps or step[0] != current:
            return f"{step} is not a transition from {current}"
        current = step[2]
        states.append(current)
    on_loop = states[len(stem) :]
    if on_loop[0] != on_loop[-1]:
        return "the loop does not close"
    taken = {action for _, action, _ in loop}
    if not graph.is_fair(on_loop, taken, weak, strong):
        return "it is not fair"
    match when:
        case "eventually":
            holds = bool(goal & set(states))
        case "always eventually":
            holds = bool(goal & set(on_loop))
        case "leads to":
            last = max((n for n, state in enumerate(states) if state in goal), default=-1)
            holds = bool(goal & set(on_loop)) or not trigger & set(states[last + 1 :])
        case "eventually always":
            holds = set(on_loop) <= goal
    return "the property holds" if holds else None
