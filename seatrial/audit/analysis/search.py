"""Search all orders of a problem with the reference engine, skipping those that add no outcome.

A plain search would visit many states that differ only in names. Two reductions avoid that:

- Symmetry. States that differ only by a swap of interchangeable replicas or nodes have the same key, and only
  one of them is expanded. For example, binding a pod to any of 50 identical empty nodes is one step.
- Partial order. If an enabled eviction can disable no other step, it is taken at once, and no other step is
  tried in that state.

Neither reduction loses an outcome, that is, a combination of a stage of the drain and the numbers of ready
pods in a settled state.
"""

from collections import defaultdict
from collections.abc import Callable, Hashable, Iterator, Sequence
from typing import Any

from attrs import evolve

from seatrial.audit.model.preemption import TooManyTiesError
from seatrial.audit.model.problem import Phase, Problem
from seatrial.audit.model.rules import Rules
from seatrial.audit.model.state import State, Step, Verb, initial_state, successor
from seatrial.checker.search.reference import search
from seatrial.checker.search.verdict import Limits, Verdict
from seatrial.core.process import Outcome, ProcessId
from seatrial.core.system import Action, ActionKind, Branching, System
from seatrial.model.kubernetes.masks import NOWHERE, Mask, contains, nodes_in

_ORDERS_PER_STATE = 4
"""Trying this many orders of victims takes about as long as one state, and counts towards the limit."""

_CLUSTER = ProcessId("cluster")
_EXPAND = ActionKind("step", "any step of the model", (Action("step", ((_CLUSTER, None),)),))


class Visit:
    """A state of the search, with a link to the visit from which it was first reached.

    Visits of symmetric states compare equal. The attributes below are valid only during the `on_visit`
    callback of `explore`.

    Attributes:
        rules: The rules, positioned at this state.
        waiting: The feasible nodes of the pending pods, by the index of their spec.
        is_busy: Whether some step other than a binding is still required to happen.
    """

    __slots__ = ("_hash", "contents", "is_busy", "key", "parent", "rules", "state", "step", "waiting")

    rules: Rules
    waiting: dict[int, Mask]
    is_busy: bool

    def __init__(self, symmetry: "Symmetry", state: State, parent: "Visit | None", step: Step | None) -> None:
        self.state = state
        self.parent = parent
        self.step = step
        self.key, self.contents = symmetry.canonical(state)
        self._hash = hash(self.key)

    def __hash__(self) -> int:
        return self._hash

    def __eq__(self, other: object) -> bool:
        return isinstance(other, Visit) and self.key == other.key

    def path(self) -> list[Step]:
        steps = []
        visit = self
        while visit.parent is not None and visit.step is not None:
            steps.append(visit.step)
            visit = visit.parent
        return steps[::-1]


class Symmetry:
    """Identifies states that differ only by a swap of interchangeable replicas or nodes.

    `node_classes` has a number for each node. Nodes with equal numbers are interchangeable.
    """

    def __init__(self, problem: Problem, node_classes: Sequence[int]) -> None:
        self.node_classes = node_classes
        self._has_preemption = problem.has_preemption
        ordered = {earlier for replica in problem.replicas for earlier in replica.after}
        classes: dict[Hashable, int] = {}
        self.replica_classes = [
            classes.setdefault(
                index
                if index in ordered
                or replica.after
                or (replica.is_stateful and problem.spec_of(index).lingers)
                else evolve(replica, name="", phase=Phase.READY, node=NOWHERE),
                len(classes),
            )
            for index, replica in enumerate(problem.replicas)
        ]

    def canonical(self, state: State) -> tuple[Hashable, dict[int, Hashable]]:
        """Return a key that symmetric states share, and a description of each node that is not empty."""
        pods: dict[int, list[tuple[Any, ...]]] = defaultdict(list)
        for replica_class, place in zip(self.replica_classes, state.places, strict=True):
            # With preemption no two nodes are interchangeable, so the key may name them.
            details = place if self._has_preemption else (place.phase, place.listed, place.generation)
            pods[place.node].append((replica_class, *details))
            if place.terminating != NOWHERE and not self._has_preemption:
                pods[place.terminating].append((replica_class, Phase.TERMINATING, False, place.generation))
        for node in nodes_in(state.tainted):
            pods[node].append((NOWHERE, Verb.TAINT, False))
        contents: dict[int, Any] = {
            node: (NOWHERE if node == NOWHERE else self.node_classes[node], *sorted(placed))
            for node, placed in pods.items()
        }
        return (state.stage, *sorted(contents.values())), contents

    def distinct(self, visit: Visit, nodes: Mask) -> Iterator[int]:
        """Yield one node from each subset of `nodes` that has the same class and the same pods in a state."""
        seen = set[Hashable]()
        for node in nodes_in(nodes):
            description = visit.contents.get(node, self.node_classes[node])
            if description not in seen:
                seen.add(description)
                yield node


def explore(
    problem: Problem, node_classes: Sequence[int], on_visit: Callable[[Visit], None], max_states: int
) -> bool:
    """Search a problem, and call `on_visit` for enough states to include every outcome.

    Return True if the search was complete. Return False if it exceeded `max_states`, or if there were too
    many orders of preemption victims to try.
    """
    symmetry = Symmetry(problem, node_classes)
    independent = _independent_evictions(problem)
    is_complete = True
    orders = 0

    def react(_: ProcessId, visit: Visit, step: Step | None) -> Outcome | None:
        nonlocal is_complete, orders
        if not is_complete:
            return None
        if step is not None:
            return Outcome(Visit(symmetry, successor(problem, visit.state, step), visit, step))
        try:
            steps = _expand(problem, visit, symmetry)
        except TooManyTiesError:
            is_complete = False
            return None
        orders += visit.rules.preemption.orders_tried if visit.rules.preemption else 0
        is_complete = orders <= _ORDERS_PER_STATE * max_states
        on_visit(visit)
        # The search keeps every visit, so release the parts that only the expansion needs.
        del visit.rules, visit.waiting, visit.contents
        first = [step for step in steps if step.verb is Verb.EVICT and step.replica in independent][:1]
        return Branching(
            visit, branches=tuple(Action("step", ((_CLUSTER, step),)) for step in first or steps)
        )

    start = Visit(symmetry, initial_state(problem), None, None)
    result = search(
        System((_CLUSTER,), (start,), react, (_EXPAND,), may_branch=True), (), Limits(states=max_states)
    )
    if result.interrupted:
        raise KeyboardInterrupt
    return is_complete and result.verdict is Verdict.HOLDS


def _expand(problem: Problem, visit: Visit, symmetry: Symmetry) -> list[Step]:
    """Set `rules`, `waiting` and `is_busy` on a visit, and return its steps without symmetric duplicates."""
    rules = visit.rules = Rules(problem, visit.state)
    occupied = {place.node for place in visit.state.places}
    steps = [step for step in rules.node_steps() if step.verb is not Verb.TAINT or step.node in occupied]
    bindings: list[Step] = []
    visit.waiting = {}
    seen = set[Hashable]()
    for index, place in enumerate(visit.state.places):
        description = (
            symmetry.replica_classes[index],
            place._replace(node=NOWHERE),
            visit.contents[place.node],
        )
        if description in seen:
            continue
        seen.add(description)
        steps += rules.pod_steps(index)
        if place.phase is Phase.PENDING:
            feasible = rules.feasible(index)
            spec = problem.replicas[index].spec
            visit.waiting[spec] = visit.waiting.get(spec, 0) | feasible
            if rules.preemption and not feasible and rules.may_preempt(index):
                steps += rules.preemption.all_steps(visit.state, index)
            bindings += (Step(Verb.BIND, index, node) for node in symmetry.distinct(visit, feasible))
    visit.is_busy = any(map(rules.must_happen, steps))
    return steps + bindings


def _independent_evictions(problem: Problem) -> set[int]:
    """Return the replicas whose eviction disables no step, and so need not be tried at every point."""
    reused = problem.batch or problem.fenced or any(spec.tolerates_cordon for spec in problem.specs)
    if problem.has_preemption and reused:  # the room that an eviction frees can make a preemption needless
        return set()
    ordered = {earlier for replica in problem.replicas for earlier in replica.after}
    spread = {number for number, tally in enumerate(problem.tallies) if not tally.counts_terminating}
    return {
        index
        for index, replica in enumerate(problem.replicas)
        if not (spec := problem.specs[replica.spec]).budgets
        and index not in ordered
        and spread.isdisjoint(spec.counted_in)
        and not (problem.has_preemption and spec.counted_in)
    }


def interchangeable_nodes(problem: Problem) -> list[int]:
    """Return a class number for each node. Nodes with equal numbers are interchangeable in a search."""
    if problem.has_preemption:
        return list(range(len(problem.nodes.names)))
    demand: dict[int, int] = defaultdict(int)
    for replica in problem.replicas:
        for resource, amount in problem.specs[replica.spec].requests:
            demand[resource] += amount
    origins = {replica.node for replica in problem.replicas}
    usable = 0
    for spec in problem.specs:
        usable |= spec.candidates
    masks = distinguishing_masks(problem)
    classes: dict[Hashable, int] = {}

    def description(node: int) -> Hashable:
        if node in origins and contains(usable, node):
            return node
        free = problem.nodes.free[node]
        # Free resources beyond the total demand make no difference, so capping them merges more nodes.
        room = [min(free[resource], amount) for resource, amount in demand.items() if contains(usable, node)]
        return *(contains(mask, node) for mask in masks), *room

    return [classes.setdefault(description(node), len(classes)) for node in range(len(problem.nodes.names))]


def distinguishing_masks(problem: Problem) -> list[Mask]:
    """Return the sets of nodes that the failure and the constraints distinguish.

    Two nodes that belong to exactly the same sets differ only in their free resources.
    """
    masks = [
        *(1 << node for node in (*problem.drain, *problem.surge)),
        problem.down,
        problem.fenced,
        *problem.racing,
    ]
    for spec in problem.specs:
        masks += (spec.candidates, *(spread.counted for spread in spec.spreads))
    for tally in problem.tallies:
        if tally.topology.is_per_node:
            by_count: dict[int, Mask] = defaultdict(int)
            for node, count in tally.fixed:
                by_count[1 if tally.counts_terminating else count] |= 1 << node
            masks += (tally.topology.labelled, *(by_count[count] for count in sorted(by_count)))
        else:
            masks += tally.topology.members.values()
    return list(dict.fromkeys(masks))
