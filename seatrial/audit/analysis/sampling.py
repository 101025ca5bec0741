"""Run single orders of a problem that is too large to search, aiming at outcomes not yet seen.

The runs need to find the best and the worst outcomes, so each run follows a `Plan`. To show that a
workload can recover, the plan binds its pods first. To show that it can fail, the plan binds one of its pods
last, and lets the other pods fill the nodes that this pod needs.

A plan only chooses among enabled steps, so every run is a valid run of the model. A run shows that an outcome
is possible, but never that another one is impossible.
"""

from collections.abc import Collection, Iterable
from itertools import islice
from random import Random

from attrs import evolve, frozen

from seatrial.audit.analysis.outcomes import Outcomes
from seatrial.audit.model.problem import Phase, Problem
from seatrial.audit.model.rules import Rules
from seatrial.audit.model.state import Step, Verb
from seatrial.model.kubernetes.masks import NOWHERE, Mask, nodes_in


@frozen
class Plan:
    """The preferences by which one sampled run chooses among the enabled steps.

    Attributes:
        first: Replicas to bind before the others.
        last: Replicas to bind when no others can be.
        victim: A replica to crowd out: the others prefer its feasible nodes. It is not a preemption victim.
        is_hasty: Whether the drain moves on without waiting for the cluster to settle, and the scheduler
            places other pods while victims are still terminating.
        is_interleaved: Whether a pod is replaced before the next is evicted.
        races: Whether lost nodes are tainted in the zones where evictions then stop.
        targets: Replicas to preempt, if the scheduler has a choice.
    """

    first: Collection[int] = ()
    last: Collection[int] = ()
    victim: int | None = None
    is_hasty: bool = False
    is_interleaved: bool = False
    races: bool = False
    targets: Collection[int] = ()


def steer(problem: Problem, random: Random, number: int, up: Collection[int], down: Collection[int]) -> Plan:
    """Return a random plan that favours some workloads in `up`, or hinders some in `down`.

    Both hold indexes of workloads. `number` counts the runs so far. It alternates between the two aims, and
    varies how many workloads are chosen.
    """
    replicas: dict[int, list[int]] = {}
    for index, replica in enumerate(problem.replicas):
        replicas.setdefault(replica.workload, []).append(index)
    plan = Plan(
        is_hasty=random.random() < 0.5, is_interleaved=random.random() < 0.5, races=random.random() < 0.5
    )
    if not down or (up and number % 2):
        favoured = _some(random, up, number // 2)
        return evolve(plan, first={index for workload in favoured for index in replicas[workload]})
    opposed = _some(random, down, number // 2)
    placeable = [
        [index for index in replicas[workload] if not problem.replicas[index].obstacle]
        for workload in opposed
    ]
    last = [random.choice(indexes) for indexes in placeable if indexes]
    others = {index for indexes in placeable for index in indexes} - {*last}
    victim = max(last, key=lambda index: problem.spec_of(index).requests, default=None)
    if problem.has_preemption and random.random() < 0.6:
        return _crowding(problem, random, evolve(plan, targets={*last, *others}))
    # Sometimes delay the whole workload. The odds affect only how soon an outcome is found.
    if len(opposed) == 1 and random.random() < 0.3:
        return evolve(plan, last={*last, *others}, victim=victim)
    return evolve(plan, first=others, last=set(last), victim=victim)


def _crowding(problem: Problem, random: Random, plan: Plan) -> Plan:
    """Return a plan that binds the preemptors last, so that other pods take the free room before them."""
    lowest = min(problem.spec_of(index).priority for index in plan.targets or range(len(problem.replicas)))
    specs = map(problem.spec_of, range(len(problem.replicas)))
    late = [index for index, spec in enumerate(specs) if spec.preempts and spec.priority > lowest]
    return evolve(plan, last=set(late), victim=random.choice([None, *late[:1], *late[-1:]]))


def _some(random: Random, workloads: Collection[int], round_number: int) -> list[int]:
    """Choose workloads at random: all of them, a quarter or one, in turn as `round_number` increases."""
    count = (len(workloads), len(workloads) // 4, 1)[round_number % 3]
    return random.sample(sorted(workloads), min(max(count, 1), len(workloads)))


class Sampler:
    """Performs one run of a problem according to a plan."""

    def __init__(self, problem: Problem, plan: Plan, random: Random) -> None:
        self._rules = Rules(problem)
        self._plan = plan
        self._random = random
        self._steps: list[Step] = []
        self._preemptors: set[int] = set()
        self._ties = random.sample(range(len(problem.replicas)), len(problem.replicas))
        order = sorted(self._ties, key=lambda index: index not in plan.first)
        if problem.has_preemption and not (plan.first or plan.last):  # as in the scheduler's queue
            order.sort(key=lambda index: -problem.spec_of(index).priority)
        # Pods with unknown constraints come last, so that no other placement depends on them.
        optional = [index for index in order if problem.spec_of(index).is_optional]
        self._order = order
        self._deferred = [{*optional, *plan.last}, set(optional), set[int]()]

    def run(self, seen: Outcomes) -> None:
        """Take steps until the run ends, and add the settled states on the way to `seen`."""
        rules = self._rules
        while self._plan.races and (taints := self._node_steps(Verb.TAINT)):
            occupied = {place.node for place in rules.state.places}
            self._take(self._random.choice([step for step in taints if step.node in occupied] or taints))
        while True:
            for step in self._node_steps(Verb.CORDON, Verb.UNCORDON):
                self._take(step)
            is_last = rules.state.stage == rules.problem.last_stage
            if not self._plan.is_interleaved:
                self._advance_all(deferred=range(len(self._order)))
            # Bind in three rounds, each of which holds back fewer replicas. A hasty drain may leave early.
            # The state is then not known to be settled, and is not recorded.
            for earlier, deferred in zip([None, *self._deferred], self._deferred, strict=False):
                if self._plan.is_hasty and not is_last and not rules.is_draining:
                    break
                if deferred != earlier:
                    self._advance_all(deferred)
            else:
                seen.add_run(rules, self._steps)
                if not self._node_steps(Verb.CORDON, Verb.UNCORDON):
                    return

    def _node_steps(self, *verbs: Verb) -> list[Step]:
        return [step for step in self._rules.node_steps() if step.verb in verbs]

    def _advance_all(self, deferred: Collection[int]) -> None:
        """Take steps until none is left, except for binding the `deferred` replicas."""
        count = -1
        while count < len(self._steps):
            count = len(self._steps)
            for index in self._unsettled():
                while step := self._next_step(index, may_bind=index not in deferred):
                    self._take(step)

    def _unsettled(self) -> list[int]:
        """Return the replicas that may have a step, in their order. In a large problem most have none."""
        places = self._rules.state.places
        absent = self._rules.stage.absent
        return [
            index
            for index in self._order
            if (place := places[index]).phase is not Phase.READY
            or place.listed
            or place.terminating != NOWHERE
            or absent >> place.node & 1
        ]

    def _next_step(self, index: int, *, may_bind: bool) -> Step | None:
        rules = self._rules
        if steps := list(rules.pod_steps(index)):
            return self._random.choice(steps)
        if not may_bind or rules.state.places[index].phase is not Phase.PENDING:
            return None
        if feasible := rules.feasible(index):
            return Step(Verb.BIND, index, self._choose(index, feasible))
        if not (rules.preemption and rules.may_preempt(index)):
            return None
        steps = rules.preemption.best_steps(rules.state, index, self._ties)
        aimed = [step for step in steps if any(victim in self._plan.targets for victim in step.victims)]
        return self._random.choice(aimed or steps) if steps else None

    def _choose(self, index: int, feasible: Mask) -> int:
        """Return a feasible node for a replica: one that crowds out `Plan.victim`, or else a random one."""
        rules = self._rules
        plan = self._plan
        if plan.victim is not None and index not in plan.first:
            wanted = rules.scheduler.feasible(rules.problem.spec_of(plan.victim), rules.state.stage)
            if feasible & wanted:
                # Compare only a few nodes, so that a step stays cheap in a large cluster.
                return self._fullest(index, islice(nodes_in(feasible & wanted), 8))
        return next(islice(nodes_in(feasible), self._random.randrange(feasible.bit_count()), None))

    def _fullest(self, index: int, nodes: Iterable[int]) -> int:
        """Return the node where a replica's requests best match the amount that shuts out `Plan.victim`."""
        rules = self._rules
        assert self._plan.victim is not None
        taken = dict(rules.problem.spec_of(index).requests)
        victim = rules.problem.spec_of(self._plan.victim)

        def gain(node: int) -> float:
            shares = [
                taken.get(resource, 0) / (rules.scheduler.free(node, resource) - amount + 1)
                for resource, amount in victim.requests
            ]
            return min(max(shares), 1 / max(shares)) if max(shares) else 0

        return max(nodes, key=gain)

    def _take(self, step: Step) -> None:
        self._rules.take(step)
        self._steps.append(step)
        if step.verb is Verb.PREEMPT:
            # While a preemptor waits, its victims can get in its way again, for ever. So it waits only once.
            is_prompt = not self._plan.is_hasty or step.replica in self._preemptors
            self._preemptors.add(step.replica)
            for victim in step.victims if is_prompt else ():
                self._take(Step(Verb.TERMINATE, victim))
