"""Model the scheduler's preemption, following ``SelectVictimsOnNode`` and ``pickOneNodeForPreemption``.

A pod that fits on no node may delete pods of lower priority, its *victims*, from one node. It is then
*nominated* for that node. It stays pending while the victims terminate, and its room is reserved against pods
of the same or a lower priority.

To choose the victims on a node, the scheduler removes all pods of lower priority and then puts them back one
by one. It starts with the pods whose deletion would violate a disruption budget, and continues in order of
importance: higher priority first, and then earlier start. Each pod that cannot be put back is a victim.
Finally, the scheduler picks the node whose victims rank lowest (see `_Choice`).

For example, a node with 4 CPUs runs pod A (priority 1) and pod B (priority 2), which request 2 CPUs each. A
pod of priority 3 needs 2 CPUs. B is put back first and fits. A no longer fits, so it is the only victim.

Equally important pods may be put back in any order. An exhaustive search must not miss an outcome, so
`Preemption.all_steps` returns the choices for all such orders, or else raises `TooManyTiesError`. A sampled
run needs only one order, and uses `Preemption.best_steps`.
"""

from collections import defaultdict
from collections.abc import Iterable, Iterator, Sequence
from itertools import chain, groupby, product
from math import prod
from typing import NamedTuple, TypeAlias, TypeVar

from seatrial.audit.model.problem import JUST_STARTED, Phase, Problem, Requests, Spec
from seatrial.audit.model.scheduler import Scheduler
from seatrial.audit.model.state import Place, State, Step, Verb
from seatrial.model.kubernetes.masks import NOWHERE, Mask, contains, mask_of, nodes_in

SHORTLIST = 100
"""The minimum number of candidate nodes that the scheduler compares. If there are more, it takes a sample."""

_MAX_ORDERS = 2048
"""The maximum number of combinations, such as orders of equally important pods, in `_limited_product`."""

_PRIORITY_OFFSET = 2**31
"""Added to each victim's priority, so that more victims never have a smaller sum."""

_T = TypeVar("_T")


class TooManyTiesError(Exception):
    """A node has too many equally important pods to list every choice of victims."""


class _Occupant(NamedTuple):
    """A pod on a node that may be preempted. Sorting puts the most important pod first."""

    minus_priority: int
    started: int
    replica: int
    is_terminating: bool
    requests: Requests


class _Choice(NamedTuple):
    """The victims that the scheduler would choose on one node.

    Attributes:
        rank: The cost of the choice. The scheduler prefers the lowest. It compares, in order, the number of
            victims that violate a budget, the highest priority of a victim, the sum of the priorities, the
            number of victims, and the start time of the most important victim, where later is better.
        victims: The indexes of the replicas to delete. Pods that are already terminating are left out.
    """

    rank: tuple[int, ...]
    victims: tuple[int, ...]


_Allowances: TypeAlias = Sequence[int]
"""The disruptions that each budget allows, as the scheduler sees them."""


class Preemption:
    """Computes the preemption steps of pending pods.

    It keeps an index of the preemptible pods and the nominated pods on each node, which `move` updates.
    `healthy` holds the number of ready pods of each disruption budget. It is shared with `Rules`, which keeps
    it up to date. In the methods, `index` is the index of a replica in the problem.
    """

    def __init__(self, problem: Problem, state: State, scheduler: Scheduler, healthy: Sequence[int]) -> None:
        self._problem = problem
        self._scheduler = scheduler
        self._healthy = healthy
        self._specs = [problem.specs[replica.spec] for replica in problem.replicas]
        self._occupants: defaultdict[int, set[_Occupant]] = defaultdict(set)
        self._nominees: defaultdict[int, set[int]] = defaultdict(set)
        self._memo: defaultdict[int, dict[tuple[Requests, int], _Choice | None]] = defaultdict(dict)
        self._memoized_nodes: defaultdict[int, set[int]] = defaultdict(set)
        self.orders_tried = 0
        self._counted_in: defaultdict[int, list[int]] = defaultdict(list)
        for index, place in enumerate(state.places):
            self._add(index, place)
            for tally in self._specs[index].counted_in:
                self._counted_in[tally].append(index)

    def _add(self, index: int, place: Place) -> None:
        for node, occupant in self._pods(index, place):
            self._occupants[node].add(occupant)
        if place.nominated != NOWHERE:
            self._nominees[place.nominated].add(index)

    def move(self, index: int, before: Place, after: Place) -> None:
        """Update the indexes after a replica has changed its place, and drop the outdated cached choices."""
        for node, occupant in self._pods(index, before):
            self._occupants[node].remove(occupant)
        self._nominees[before.nominated].discard(index)
        self._add(index, after)
        changed = {
            node for place in (before, after) for node in (place.node, place.terminating, place.nominated)
        }
        # The move may change how many disruptions a budget allows, and so the choice of victims on other
        # nodes that have pods of that budget.
        for budget in self._specs[index].budgets:
            changed |= self._memoized_nodes.pop(budget, set())
        for node in changed:
            self._memo.pop(node, None)

    def unreserved(self, state: State, index: int, nodes: Mask) -> Mask:
        """Return `nodes` without those on which a pod no longer fits once the nominated pods are counted.

        If the pod's own nominated node remains, return only that node, because the scheduler tries it first.
        """
        for node, nominees in self._nominees.items():
            if nominees and contains(nodes, node) and not self._fits(state, index, node, ()):
                nodes ^= 1 << node
        own = state.places[index].nominated
        return 1 << own if contains(nodes, own) else nodes

    def awaits_victims(self, state: State, index: int) -> bool:
        """Return whether a pod waits for pods to end on its nominated node, instead of preempting again."""
        node = state.places[index].nominated
        return contains(self._reachable(state, index), node) and any(
            occupant.is_terminating for occupant in self._lower(index, node)
        )

    def steps(self, state: State, index: int) -> list[Step]:
        """Return a list with one preemption or withdrawal for a pod, or an empty list if it has neither."""
        return self.best_steps(state, index, range(len(self._specs)))[:1]

    def best_steps(self, state: State, index: int, ties: Sequence[int]) -> list[Step]:
        """Return a preemption step for each node whose victims have the lowest rank.

        If preemption helps on no node, return the withdrawal of the pod's nomination, if it has one.

        `ties` gives each replica a number that orders equally important pods. It must be the same in every
        call, because the choices are cached without it.
        """
        spec = self._specs[index]
        allowances = self._allowances(self._healthy)
        admitting = self._scheduler.admitting(spec, state.stage)
        key = (spec.requests, spec.priority)
        related = self._related_nodes(state, index)
        choices: dict[int, _Choice] = {}
        for node in nodes_in(self._reachable(state, index) & (admitting | related)):
            # On a plain node only resources matter, so pods with equal requests and priority can share a
            # cached choice.
            is_plain = not contains(related, node)
            if is_plain and key in self._memo[node]:
                choice = self._memo[node][key]
            else:
                lower = sorted(self._lower(index, node), key=lambda pod: (*pod[:2], ties[pod.replica]))
                choice = self._choose(state, index, node, lower, allowances, is_plain=is_plain)
                if is_plain:
                    self._memo[node][key] = choice
                    for pod in lower:
                        for budget in self._specs[pod.replica].budgets:
                            self._memoized_nodes[budget].add(node)
            if choice:
                choices[node] = choice
        best = min((choice.rank for choice in choices.values()), default=None)
        steps = [
            Step(Verb.PREEMPT, index, node, choice.victims)
            for node, choice in choices.items()
            if choice.rank == best
        ]
        return steps or self._withdrawal(state, index)

    def all_steps(self, state: State, index: int) -> list[Step]:
        """Return every preemption that the scheduler could choose for a pod, however ties are broken.

        If there is none, return the withdrawal of the pod's nomination, if it has one.

        Raises:
            TooManyTiesError: If there are too many combinations to try.
        """
        steps: dict[Step, None] = {}
        for allowances in self._possible_allowances():
            choices = {
                node: found
                for node in nodes_in(self._reachable(state, index))
                if (found := self._choices(state, index, node, allowances))
            }
            # A choice can win if it is no worse than the worst choice on each node that it is compared with.
            # With more than SHORTLIST nodes, the scheduler's sample may hold only the worst ones.
            worst = sorted(max(found).rank for found in choices.values())
            for node, found in choices.items():
                limit = worst[max(len(worst) - SHORTLIST, 0)]
                steps |= {
                    Step(Verb.PREEMPT, index, node, victims): None for rank, victims in found if rank <= limit
                }
        return list(steps) or self._withdrawal(state, index)

    def allows(self, state: State, step: Step) -> bool:
        """Return whether a preemption or a withdrawal in a trace is valid in a state.

        The victims of a preemption must make room for the pod, but need not be the scheduler's best choice.
        """
        if step.verb is Verb.WITHDRAW:
            return step in self.steps(state, step.replica)
        if not contains(self._reachable(state, step.replica), step.node):
            return False
        lower = self._lower(step.replica, step.node)
        victims = [pod for pod in lower if not pod.is_terminating and pod.replica in step.victims]
        ending = [pod for pod in lower if pod.is_terminating]
        return len(victims) == len(step.victims) and self._fits(
            state, step.replica, step.node, victims + ending
        )

    def _pods(self, index: int, place: Place) -> Iterator[tuple[int, _Occupant]]:
        """Yield ``(node, occupant)`` for the current and the terminating pod of a preemptible replica."""
        spec = self._specs[index]
        problem = self._problem
        for node, generation in ((place.node, 0), (place.terminating, 1)):
            if spec.is_exposed and node != NOWHERE:
                is_first = place.generation == generation
                started = problem.replicas[index].started if is_first else JUST_STARTED
                requests = problem.requests_of(index, is_first=is_first)
                yield node, _Occupant(-spec.priority, started, index, bool(generation), requests)

    def _lower(self, index: int, node: int) -> list[_Occupant]:
        """Return the preemptible pods on a node that have a lower priority than a replica."""
        limit = -self._specs[index].priority
        return [occupant for occupant in self._occupants[node] if occupant.minus_priority > limit]

    def _reachable(self, state: State, index: int) -> Mask:
        """Return the nodes that a pod could use if other pods left."""
        spec = self._specs[index]
        stage = self._problem.schedule[state.stage]
        closed = stage.absent | self._problem.down | (0 if spec.tolerates_cordon else stage.cordoned)
        return spec.candidates & ~closed & self._scheduler.attracting(spec)

    def _related_nodes(self, state: State, index: int) -> Mask:
        """Return the nodes on which the choice of victims for a pod depends on more than resources.

        These are the pod's nominated node, and the nodes of the replicas that its affinity, anti-affinity or
        topology spread counts.
        """
        counted = {other for tally in self._specs[index].reads for other in self._counted_in[tally]}
        places = [state.places[other] for other in counted]
        nodes = {node for place in places for node in (place.node, place.terminating, place.nominated)}
        return mask_of((nodes | {state.places[index].nominated}) - {NOWHERE})

    def _withdrawal(self, state: State, index: int) -> list[Step]:
        return [] if state.places[index].nominated == NOWHERE else [Step(Verb.WITHDRAW, index)]

    def _allowances(self, healthy: Sequence[int]) -> list[int]:
        return [
            0 if budget.is_broken else max(count - budget.desired, 0)
            for budget, count in zip(self._problem.budgets, healthy, strict=True)
        ]

    def _possible_allowances(self) -> Iterable[_Allowances]:
        """Return every combination of allowed disruptions that the scheduler may see in the budgets.

        The status of a budget may be stale, and still count terminating pods as ready. An uncertain budget
        may also allow no disruption at all.
        """
        current = self._allowances(self._healthy)
        healthy = list(self._healthy)
        for occupant in chain.from_iterable(self._occupants.values()):
            for budget in self._specs[occupant.replica].budgets:
                healthy[budget] += occupant.is_terminating
        options = (
            {allowed, 0 if budget.is_uncertain else allowed, stale}
            for budget, allowed, stale in zip(
                self._problem.budgets, current, self._allowances(healthy), strict=True
            )
        )
        return _limited_product([sorted(values) for values in options])

    def _choices(self, state: State, index: int, node: int, allowances: _Allowances) -> list[_Choice]:
        """Return the choices on a node for every order of its equally important pods."""
        lower = sorted(self._lower(index, node))
        if not lower or not self._fits(state, index, node, lower):
            return []
        tied = [self._orders(list(pods)) for _, pods in groupby(lower, key=lambda pod: pod[:2])]
        orders = [list(chain(*order)) for order in _limited_product(tied)]
        self.orders_tried += len(orders)
        found = {self._choose(state, index, node, order, allowances, is_plain=False) for order in orders}
        return sorted(filter(None, found))

    def _orders(self, pods: list[_Occupant]) -> list[tuple[_Occupant, ...]]:
        """Return enough orders of equally important pods to produce every possible choice of victims.

        Not every permutation is needed. An order gives the same victims if the pods that are put back are
        moved to the front, and those that a budget protects to the back. It is therefore enough to sort each
        pod into one of two ranks, or one of four if it has a budget.
        """
        budgets = [len(self._specs[pod.replica].budgets) for pod in pods]
        if len(pods) <= 3 or max(budgets) > 1:
            rankings = _limited_product([range(len(pods))] * len(pods))  # all orders
        else:
            rankings = _limited_product([range(4) if count else range(2) for count in budgets])
        return list(
            dict.fromkeys(
                tuple(pod for _, pod in sorted(zip(ranks, pods, strict=True))) for ranks in rankings
            )
        )

    def _choose(
        self,
        state: State,
        index: int,
        node: int,
        lower: list[_Occupant],
        allowances: _Allowances,
        *,
        is_plain: bool,
    ) -> _Choice | None:
        """Return the victims that make room for a pod on one node, or None if preemption does not help.

        All pods in `lower` are removed and then put back in order, starting with those that a budget
        protects. The pods that no longer fit are the victims. If `is_plain` is true, only resources are
        checked.
        """
        if not lower or self._lacks_attachments(index, node):
            return None
        slack = self._slack(index, node, lower)
        if min(slack.values()) < 0 or not (is_plain or self._admits(state, index, node, lower)):
            return None
        protected = self._protected(lower, allowances)
        victims = list[_Occupant]()
        removed = set(lower)
        for pod in sorted(lower, key=lambda pod: pod not in protected) if protected else lower:
            if all(slack.get(resource, amount) >= amount for resource, amount in pod.requests) and (
                is_plain or self._admits(state, index, node, removed - {pod})
            ):
                removed.remove(pod)
                for resource, amount in pod.requests:
                    if resource in slack:
                        slack[resource] -= amount
            else:
                victims.append(pod)
        if not victims:
            return None
        top = min(victims)
        rank = (
            len(protected.intersection(victims)),
            -top.minus_priority,
            sum(_PRIORITY_OFFSET - pod.minus_priority for pod in victims),
            len(victims),
            -top.started,
        )
        return _Choice(rank, tuple(sorted(pod.replica for pod in victims if not pod.is_terminating)))

    def _lacks_attachments(self, index: int, node: int) -> bool:
        """Return whether a node is short of volume attachments for a pod. Preemption cannot free those."""
        attachments = self._problem.nodes.attachments
        return bool(attachments) and any(
            left < 0 for resource, left in self._slack(index, node, ()).items() if resource in attachments
        )

    def _protected(self, pods: Iterable[_Occupant], allowances: _Allowances) -> set[_Occupant]:
        """Return the pods whose deletion would exceed a budget, if all were deleted in this order."""
        used = defaultdict[int, int](int)
        protected = set[_Occupant]()
        for pod in pods:
            for budget in self._specs[pod.replica].budgets:
                used[budget] += 1
                if used[budget] > allowances[budget] and self._problem.budgets[budget].deters_preemption:
                    protected.add(pod)
        return protected

    def _fits(self, state: State, index: int, node: int, removed: Sequence[_Occupant]) -> bool:
        return min(self._slack(index, node, removed).values()) >= 0 and self._admits(
            state, index, node, removed
        )

    def _reserving(self, index: int, node: int) -> list[Spec]:
        """Return the specs of the other pods nominated for a node that have at least this pod's priority."""
        others = (self._specs[other] for other in self._nominees.get(node, ()) if other != index)
        return [other for other in others if other.priority >= self._specs[index].priority]

    def _slack(self, index: int, node: int, removed: Iterable[_Occupant]) -> dict[int, int]:
        """Return how much of each requested resource is left on a node after a pod is placed there.

        The `removed` pods give their resources back, and the pods of `_reserving` take theirs. A negative
        amount means that the pod does not fit.
        """
        slack = {
            resource: self._scheduler.free(node, resource) - amount
            for resource, amount in self._specs[index].requests
        }
        changes = [(pod.requests, 1) for pod in removed] + [
            (other.requests, -1) for other in self._reserving(index, node)
        ]
        for requests, sign in changes:
            for resource, amount in requests:
                if resource in slack:
                    slack[resource] += sign * amount
        return slack

    def _admits(self, state: State, index: int, node: int, removed: Iterable[_Occupant]) -> bool:
        """Return whether a pod passes every filter except resources on a node, without the `removed` pods.

        The filters must pass both with and without the pods that are nominated for the node.
        """
        spec = self._specs[index]
        ready = Place(Phase.READY, node)
        terminating = Place(Phase.PENDING, terminating=node)
        changes = (
            [(self._specs[pod.replica], terminating if pod.is_terminating else ready, -1) for pod in removed]
            if spec.reads
            else []
        )
        added = [(other, ready, 1) for other in self._reserving(index, node)] if spec.reads else []
        return contains(self._scheduler.admitting(spec, state.stage, changes), node) and (
            not added or contains(self._scheduler.admitting(spec, state.stage, changes + added), node)
        )


def _limited_product(options: Sequence[Sequence[_T]]) -> Iterable[tuple[_T, ...]]:
    """Return the Cartesian product of `options`, or raise `TooManyTiesError` if it exceeds `_MAX_ORDERS`."""
    if prod(map(len, options)) > _MAX_ORDERS:
        raise TooManyTiesError
    return product(*options)
