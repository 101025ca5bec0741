"""What fairness demands of a run, and the parts of a graph in which a run can meet that for ever.

A run stays, from some time on, in a set of states that it visits again and again; between any two of
them there is a way. So every fair run ends in a strongly connected part, and a part is *fair* if the
run that takes every step inside it again and again is. `fair_parts` looks for the largest such parts, as
is known for Streett conditions (Emerson and Lei, 1987): split a region into strongly connected parts. A
part that owes a weak action everywhere, and never takes it inside, is no home for a fair run, nor is
any smaller one within. In a part that owes a strong action somewhere, and never takes it inside, a fair
run can at most stay away from where it is enabled: those states go, and what is left is split anew.

Nothing need ever happen: to stay in one state for ever is a run, too, fair if no owed action is
enabled there. All of it is done on arrays, for all parts at once.
"""

from collections.abc import Hashable
from enum import Enum

import numpy as np
from attrs import frozen

from seatrial.checker.search.liveness.graph import Array, Graph, components
from seatrial.checker.search.liveness.judge import is_owed
from seatrial.core.liveness import Fairness
from seatrial.core.system import Action

NOT_FAIR = -1


class Owed(Enum):
    """What fairness is owed to: the units of `Units`."""

    ACTIONS = "actions"
    """Each action for itself; under a quotient, by its name in the states that stand for others."""
    CLASSES = "classes"
    """The same, but messages of one class on one link together: see `unit_key`."""
    NO_MESSAGES = "no messages"
    """Each action that is about no message."""


@frozen(eq=False)
class Units:
    """For each action of a graph the unit that it belongs to, or -1; and what each unit is owed.

    `strong` (bool) tells of each unit whether it is owed strong fairness, else it is owed weak.
    `are_actions` says that each unit is one action.
    """

    of_action: Array
    strong: Array
    are_actions: bool

    @property
    def size(self) -> int:
        return len(self.strong)


def units_of(graph: Graph, fairness: Fairness, to: Owed = Owed.ACTIONS) -> Units:
    """Return the units of a graph under a fairness."""
    numbers: dict[Hashable, int] = {}
    strong: list[bool] = []
    of_action = np.full(max(1, len(graph.actions)), NOT_FAIR, np.int32)
    for number, action in enumerate(graph.actions):
        if is_owed(fairness, action) and not (to is Owed.NO_MESSAGES and action.message is not None):
            key = unit_key(action) if to is Owed.CLASSES else (action if action.unit is None else action.unit)
            if key not in numbers:
                numbers[key] = len(strong)
                strong.append(action.kind in fairness.strong)
            of_action[number] = numbers[key]
    are_actions = int(np.count_nonzero(of_action != NOT_FAIR)) == len(strong)
    return Units(of_action, np.array(strong, bool), are_actions)


def unit_key(action: Action) -> Hashable:
    """Return what tells the unit of an action from others.

    Under a quotient an action goes by other names from one turn of a loop to the next, as its message has
    a higher number. So there the messages of one class on one link, in one direction, are a unit.
    """
    message = action.message
    if message is None:
        return (action.kind, action.parts if action.unit is None else action.unit)
    return (action.kind, message.source, message.destination, type(message.payload))


def classes_are_fair(graph: Graph, fairness: Fairness) -> bool:
    """Return whether a run that is fair to each message is so to each class, taken together.

    It is if messages are owed strong fairness in one kind of action only, and nothing else takes messages
    out of the network again and again. For if the messages of a class are never taken from some time on, they
    stay, and as the space is finite there are no new ones from some time on. If then the class is enabled
    again and again, so is one of them, and the run puts it off. (A class that loses its messages to something
    else can be enabled for ever, while each message is so for a moment only.)
    """
    about = [action for action in graph.actions if action.message is not None and is_owed(fairness, action)]
    owed = {action.kind for action in about}
    if not owed:
        return True
    if len(owed) > 1 or not owed <= set(fairness.strong) or not all(action.consumes for action in about):
        return False
    takes = np.array(
        [one.message is not None and one.consumes and one.kind not in owed for one in graph.actions]
    )
    sources = graph.sources()
    part = components(graph.size, sources, graph.targets)
    goes_on = part[sources] == part[graph.targets]
    return not bool((takes[graph.labels] & goes_on).any())


def fair_parts(
    graph: Graph, units: Units, region: Array, *, owed: Array, visit: Array | None = None
) -> Array:
    """Return for each state the number of the largest fair part within a region that it is in, or -1.

    `region` (bool) is by state. `owed` are further pairs (state, unit) that count as enabled: what only a
    bound forbids. With `visit` (bool, by state), a part must also have one of these states.
    """
    sources = graph.sources()
    unit = units.of_action[graph.labels]
    enabled = _enabled(units, sources, unit, region, owed)
    steps = np.flatnonzero(region[sources] & region[graph.targets])
    part_of = np.full(graph.size, -1, np.int32)
    open_states = region.copy()
    found = 0
    while open_states.any():
        component = components(graph.size, sources[steps], graph.targets[steps])
        steps = steps[component[sources[steps]] == component[graph.targets[steps]]]
        taken = steps[unit[steps] != NOT_FAIR]
        sizes = np.bincount(component[open_states], minlength=graph.size)
        bad = open_states & _unfair(units, component, sizes, enabled, _Pairs(sources[taken], unit[taken]))
        if visit is not None:
            has_one = np.zeros(graph.size, bool)
            has_one[component[visit & open_states]] = True
            bad |= open_states & ~has_one[component]
        # A part that loses nothing is fair; one that lost states is looked at again.
        is_touched = np.zeros(graph.size, bool)
        is_touched[component[bad]] = True
        settled = open_states & ~is_touched[component]
        if settled.any():
            _, numbers = np.unique(component[settled], return_inverse=True)
            part_of[settled] = found + numbers
            found += int(numbers.max()) + 1
        open_states &= ~settled & ~bad
        steps = steps[open_states[sources[steps]] & open_states[graph.targets[steps]]]
        enabled = enabled.where(open_states[enabled.states])
    return part_of


@frozen(eq=False)
class _Pairs:
    """Pairs of a state and a unit, as two arrays."""

    states: Array
    units: Array

    def where(self, mask: Array) -> "_Pairs":
        return _Pairs(self.states[mask], self.units[mask])

    def keys(self, component: Array, units: Units) -> Array:
        """Return one number for each pair of a component and a unit (int64)."""
        return component[self.states].astype(np.int64) * units.size + self.units


def _enabled(units: Units, sources: Array, unit: Array, region: Array, owed: Array) -> _Pairs:
    """Return the pairs (state, unit), each once, of what is enabled in a region."""
    fair = (unit != NOT_FAIR) & region[sources]
    more = owed[region[owed[:, 0]]].astype(np.int32)
    pairs = _Pairs(np.concatenate([sources[fair], more[:, 0]]), np.concatenate([unit[fair], more[:, 1]]))
    if units.are_actions:
        return pairs  # an action is enabled in a state or not: there is nothing twice
    keys = _distinct(pairs.states.astype(np.int64) * units.size + pairs.units)
    return _Pairs((keys // units.size).astype(np.int32), (keys % units.size).astype(np.int32))


def _unfair(units: Units, component: Array, sizes: Array, enabled: _Pairs, taken: _Pairs) -> Array:
    """Return which states no fair run can visit for ever within their components (bool)."""
    bad = np.zeros(len(component), bool)
    if units.are_actions:
        # Most components are one state: what is enabled there, and does not lead back to it, is put off.
        alone = sizes[component] == 1
        count = np.bincount(enabled.states, minlength=len(component))
        back = np.bincount(taken.states, minlength=len(component))
        bad = alone & (count > back)
        enabled, taken = enabled.where(~alone[enabled.states]), taken.where(~alone[taken.states])
    if not len(enabled.states):
        return bad
    key = enabled.keys(component, units)
    among = np.append(_distinct(taken.keys(component, units)), -1)
    is_put_off = among[np.searchsorted(among[:-1], key)] != key
    is_strong = units.strong[enabled.units]
    bad[enabled.states[is_put_off & is_strong]] = True
    # A weak action is owed where it is enabled in as many states as the component has.
    weak = np.sort(key[is_put_off & ~is_strong])
    keys = _distinct(weak)
    counts = np.searchsorted(weak, keys, side="right") - np.searchsorted(weak, keys)
    is_bad = np.zeros(len(component), bool)
    is_bad[keys[counts == sizes[keys // units.size]] // units.size] = True
    return bad | is_bad[component]


def _distinct(keys: Array) -> Array:
    """Return keys in order, each once. (numpy's own `unique` takes ten times as long on many.)"""
    keys = np.sort(keys)
    return keys[np.concatenate([[True], keys[1:] != keys[:-1]])] if len(keys) else keys
