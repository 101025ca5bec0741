"""Find the fair strongly connected components (SCCs) of a state graph.

Every infinite run eventually stays in one SCC. An SCC is fair if a run that takes all of its transitions
infinitely often is fair. The maximal fair SCCs are found as for Streett conditions (Emerson and Lei, 1987):

- If a weakly fair action is enabled throughout an SCC but never taken in it, discard the SCC.
- If a strongly fair action is enabled in an SCC but never taken in it, remove the states that enable it and
  decompose the rest again.

Staying in one state forever is also a run, which is fair if that state enables no fair action. All SCCs are
processed together with array operations.
"""

from collections.abc import Hashable
from enum import Enum

import numpy as np
from attrs import frozen

from seatrial.checker.search.compiled.arrays import mask_of, sorted_distinct
from seatrial.checker.search.graph import Array, Graph
from seatrial.checker.search.liveness.components import components
from seatrial.checker.search.liveness.validation import is_obligation, is_strongly_fair
from seatrial.core.liveness import Fairness
from seatrial.core.system import Action

NO_UNIT = -1


class Grouping(Enum):
    """How actions are grouped into fairness units."""

    ACTIONS = "actions"
    """One unit per action. With a quotient, actions are identified as in the representative states."""
    CLASSES = "classes"
    """Like `ACTIONS`, but messages of one class on one link share a unit; see `unit_key`."""
    NO_MESSAGES = "no messages"
    """Like `ACTIONS`, but actions on messages have no fairness."""


@frozen(eq=False)
class Units:
    """Groups of actions that share a fairness obligation, which taking any one of them satisfies.

    `of_action` maps each action to its unit or `NO_UNIT`. `strong` marks the strongly fair units; the others
    are weakly fair. `are_actions` is true if every unit is a single action.
    """

    of_action: Array
    strong: Array
    are_actions: bool

    @property
    def size(self) -> int:
        return len(self.strong)


def units_of(graph: Graph, fairness: Fairness, granularity: Grouping = Grouping.ACTIONS) -> Units:
    """Group the actions of a graph into fairness units."""
    indices: dict[Hashable, int] = {}
    strong: list[bool] = []
    of_action = np.full(max(1, len(graph.actions)), NO_UNIT, np.int32)
    for index, action in enumerate(graph.actions):
        if is_obligation(fairness, action) and not (
            granularity is Grouping.NO_MESSAGES and action.message is not None
        ):
            key = (
                unit_key(action)
                if granularity is Grouping.CLASSES
                else (action if action.unit is None else action.unit)
            )
            if key not in indices:
                indices[key] = len(strong)
                strong.append(is_strongly_fair(fairness, action))
            of_action[index] = indices[key]
    are_actions = int(np.count_nonzero(of_action != NO_UNIT)) == len(strong)
    return Units(of_action, np.array(strong, bool), are_actions)


def unit_key(action: Action) -> Hashable:
    """Return the key of an action's fairness unit under `Grouping.CLASSES`.

    Actions of one kind share a key if their messages have the same class, source and destination. With a
    quotient, a message's counters grow with each loop iteration, so its value cannot identify it.
    """
    message = action.message
    if message is None:
        return (action.kind, action.parts if action.unit is None else action.unit)
    return (action.kind, message.source, message.destination, type(message.payload))


def classes_are_fair(graph: Graph, fairness: Fairness) -> bool:
    """Return whether fairness to every message implies fairness to every message class.

    It does if exactly one action kind on messages is fair, strongly so, and no other kind consumes messages
    in a cycle. Suppose that a class is eventually never consumed. Its messages then stay in flight, and since
    the state space is finite, eventually none is added. If the class is enabled infinitely often, so is one
    of its messages, which the run starves. (If another kind could consume them, the class could be enabled
    forever while each message is enabled only briefly.)
    """
    on_messages = [
        action for action in graph.actions if action.message is not None and is_obligation(fairness, action)
    ]
    fair_kinds = {action.kind for action in on_messages}
    if not fair_kinds:
        return True
    if (
        len(fair_kinds) > 1
        or not fair_kinds <= set(fairness.strong)
        or not all(action.consumes for action in on_messages)
    ):
        return False
    consumes_unfairly = np.array(
        [
            action.message is not None and action.consumes and action.kind not in fair_kinds
            for action in graph.actions
        ]
    )
    sources = graph.sources()
    component = components(graph.size, sources, graph.targets)
    is_in_cycle = component[sources] == component[graph.targets]
    return not bool((consumes_unfairly[graph.labels] & is_in_cycle).any())


def find_fair_components(
    graph: Graph, units: Units, region: Array, *, pruned: Array, visit: Array | None = None
) -> Array:
    """Return each state's maximal fair SCC within the mask `region`, as an index or -1.

    `pruned` lists (state, unit) pairs that a bound removed; they still count as enabled. If the mask `visit`
    is given, an SCC must also contain one of its states.
    """
    sources = graph.sources()
    unit = units.of_action[graph.labels]
    enabled = _enabled(units, sources, unit, region, pruned)
    steps = np.flatnonzero(region[sources] & region[graph.targets])
    fair_component = np.full(graph.size, -1, np.int32)
    undecided = region.copy()
    count = 0
    while undecided.any():
        component = components(graph.size, sources[steps], graph.targets[steps])
        steps = steps[component[sources[steps]] == component[graph.targets[steps]]]
        taken = steps[unit[steps] != NO_UNIT]
        sizes = np.bincount(component[undecided], minlength=graph.size)
        bad = undecided & _unfair(units, component, sizes, enabled, _Pairs(sources[taken], unit[taken]))
        if visit is not None:
            is_visited = mask_of(graph.size, component[visit & undecided])
            bad |= undecided & ~is_visited[component]
        # An SCC that lost no state is fair. The others are decomposed again.
        has_shrunk = mask_of(graph.size, component[bad])
        accepted = undecided & ~has_shrunk[component]
        if accepted.any():
            _, indices = np.unique(component[accepted], return_inverse=True)
            fair_component[accepted] = count + indices
            count += int(indices.max()) + 1
        undecided &= ~accepted & ~bad
        steps = steps[undecided[sources[steps]] & undecided[graph.targets[steps]]]
        enabled = enabled.where(undecided[enabled.states])
    return fair_component


@frozen(eq=False)
class _Pairs:
    """Pairs of a state and a unit, as two arrays."""

    states: Array
    units: Array

    def where(self, mask: Array) -> "_Pairs":
        return _Pairs(self.states[mask], self.units[mask])

    def keys(self, component: Array, units: Units) -> Array:
        """Return, for each pair, one int64 that identifies its state's SCC together with its unit."""
        return component[self.states].astype(np.int64) * units.size + self.units


def _enabled(units: Units, sources: Array, unit: Array, region: Array, pruned: Array) -> _Pairs:
    """Return the distinct (state, unit) pairs enabled in a region."""
    fair = (unit != NO_UNIT) & region[sources]
    extra = pruned[region[pruned[:, 0]]].astype(np.int32)
    pairs = _Pairs(np.concatenate([sources[fair], extra[:, 0]]), np.concatenate([unit[fair], extra[:, 1]]))
    if units.are_actions:
        return pairs  # single-action units cannot produce duplicates
    keys = sorted_distinct(pairs.states.astype(np.int64) * units.size + pairs.units)
    return _Pairs((keys // units.size).astype(np.int32), (keys % units.size).astype(np.int32))


def _unfair(units: Units, component: Array, sizes: Array, enabled: _Pairs, taken: _Pairs) -> Array:
    """Return a mask of the states that no fair run within their SCC can visit infinitely often."""
    bad = np.zeros(len(component), bool)
    if units.are_actions:
        # Fast path: most SCCs are one state, which is fair only if all its fair actions are self-loops.
        is_singleton = sizes[component] == 1
        count = np.bincount(enabled.states, minlength=len(component))
        self_loops = np.bincount(taken.states, minlength=len(component))
        bad = is_singleton & (count > self_loops)
        enabled = enabled.where(~is_singleton[enabled.states])
        taken = taken.where(~is_singleton[taken.states])
    if not len(enabled.states):
        return bad
    key = enabled.keys(component, units)
    taken_keys = np.append(sorted_distinct(taken.keys(component, units)), -1)
    is_starved = taken_keys[np.searchsorted(taken_keys[:-1], key)] != key
    is_strong = units.strong[enabled.units]
    bad[enabled.states[is_starved & is_strong]] = True
    # Weak fairness applies only if the unit is enabled in every state of the SCC.
    weak = np.sort(key[is_starved & ~is_strong])
    keys = sorted_distinct(weak)
    counts = np.searchsorted(weak, keys, side="right") - np.searchsorted(weak, keys)
    owners = keys // units.size
    is_bad = mask_of(len(component), owners[counts == sizes[owners]])
    return bad | is_bad[component]
