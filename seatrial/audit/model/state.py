"""States, steps, and the effect of each step."""

from enum import StrEnum
from typing import NamedTuple

from seatrial.audit.model.problem import Phase, Problem
from seatrial.model.kubernetes.masks import NOWHERE, Mask, contains


class Place(NamedTuple):
    """The state of one replica: the phase and node of its current pod, and the node of its previous pod.

    Attributes:
        listed: Whether the drain found the pod on its node, and so has to evict it. A drain evicts no pod
            that arrives after the cordon.
        terminating: The node on which the previous pod is still terminating, or `NOWHERE`.
        nominated: The node on which the pod has preempted others and waits for them to end, or `NOWHERE`.
        generation: The number of earlier pods, capped at 2. It tells whether the current or the terminating
            pod is the replica's first. It stays 0 if the problem has no preemption and the first pod has no
            requests of its own.
    """

    phase: Phase
    node: int = NOWHERE
    listed: bool = False
    terminating: int = NOWHERE
    nominated: int = NOWHERE
    generation: int = 0


class State(NamedTuple):
    """A state of the model.

    Attributes:
        places: The state of each replica, in the order of `Problem.replicas`.
        stage: The current stage of the drain, as an index into `Problem.schedule`.
        tainted: The nodes of `Problem.racing` that have received the NoExecute taint.
    """

    places: tuple[Place, ...]
    stage: int = 0
    tainted: Mask = 0


class Verb(StrEnum):
    TAINT = "taint"
    CORDON = "cordon"
    EVICT = "evict"
    TERMINATE = "terminate"
    CREATE = "create"
    BIND = "bind"
    START = "start"
    FAIL = "fail"
    UNCORDON = "uncordon"
    PREEMPT = "preempt"
    WITHDRAW = "withdraw"
    """A pod gives up its nominated node, where preemption no longer helps it."""


class Step(NamedTuple):
    """One step of the model. `replica` and `node` are indexes, or `NOWHERE` if the verb needs none.

    `victims` holds the replicas that a preemption deletes, without pods that are already terminating.
    """

    verb: Verb
    replica: int = NOWHERE
    node: int = NOWHERE
    victims: tuple[int, ...] = ()


def initial_state(problem: Problem) -> State:
    """Return the state in which the lost nodes have been noticed, and nothing has been evicted."""
    return State(tuple(Place(replica.phase, replica.node) for replica in problem.replicas))


def successor(problem: Problem, state: State, step: Step) -> State:
    """Return the state after a step, which must be enabled."""
    places = state.places
    if step.verb is Verb.TAINT:
        return state._replace(tainted=state.tainted | 1 << step.node)
    if step.replica == NOWHERE:
        draining = problem.schedule[state.stage + 1].draining
        listed = (
            place._replace(listed=True) if contains(draining, place.node) and replica.is_drained else place
            for replica, place in zip(problem.replicas, places, strict=True)
        )
        return State(tuple(listed), state.stage + 1, state.tainted)
    changed = list(places)
    if step.verb is Verb.PREEMPT:
        # Pods of lower priority lose their nomination for this node.
        priority = problem.spec_of(step.replica).priority
        for index, place in enumerate(places):
            if place.nominated == step.node and problem.spec_of(index).priority < priority:
                changed[index] = place._replace(nominated=NOWHERE)
        for victim in step.victims:
            changed[victim] = _evicted(problem, victim, places[victim], lingers=True)
    changed[step.replica] = _next_place(problem, state, step)
    return State(tuple(changed), state.stage, state.tainted)


def _next_place(problem: Problem, state: State, step: Step) -> Place:
    place = state.places[step.replica]
    spec = problem.spec_of(step.replica)
    match step.verb:
        case Verb.EVICT:
            # On an unreachable node, the pod terminates for ever, and the tallies count it as fixed.
            lingers = spec.lingers and not contains(problem.down & ~problem.fenced, place.node)
            return _evicted(problem, step.replica, place, lingers=lingers)
        case Verb.TERMINATE:
            return place._replace(terminating=NOWHERE)
        case Verb.CREATE:
            return Place(Phase.PENDING, generation=place.generation)
        case Verb.BIND:
            phase = _phase_once_bound(problem, state, step)
            return Place(phase, step.node, terminating=place.terminating, generation=place.generation)
        case Verb.PREEMPT | Verb.WITHDRAW:
            return place._replace(nominated=step.node)
        case _:
            return place._replace(phase=Phase.READY if step.verb is Verb.START else Phase.UNREADY)


def _evicted(problem: Problem, index: int, place: Place, *, lingers: bool) -> Place:
    replica = problem.replicas[index]
    phase = Phase.GONE if replica.obstacle else Phase.MISSING if replica.is_stateful else Phase.PENDING
    is_counted = problem.has_preemption or replica.first_requests is not None
    return Place(
        phase,
        terminating=place.node if lingers else NOWHERE,
        generation=min(place.generation + is_counted, 2),
    )


def _phase_once_bound(problem: Problem, state: State, step: Step) -> Phase:
    spec = problem.spec_of(step.replica)
    if contains(problem.down, step.node) or spec.attached_claim:
        return Phase.STUCK
    # Until a pod has started, a drain may evict it despite its budget, and the budget deters preemption.
    is_timed = problem.has_preemption or contains(problem.schedule[state.stage].upcoming, step.node)
    if spec.gets_ready is None or (spec.budgets and is_timed):
        return Phase.STARTING
    return Phase.READY if spec.gets_ready else Phase.UNREADY
