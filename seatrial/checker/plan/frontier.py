"""Choose the bounds of the next search of iterative deepening."""

from collections.abc import Collection, Mapping
from operator import le

from seatrial.checker.case import Case
from seatrial.checker.plan.question import valid_values
from seatrial.checker.report import Deepening, Report
from seatrial.checker.search.verdict import Verdict
from seatrial.core.argument import Argument
from seatrial.core.errors import ModelError
from seatrial.core.faults import FAULT_COUNTERS, Environment
from seatrial.core.parameter import Parameter
from seatrial.core.system import System

ASSUMED_GROWTH = 8.0
"""Assumed growth in states from raising a bound, until measured. Halved for bounds that start at 0.

This and `COST_PENALTY` are rough estimates. They only decide which bounds are tried next.
"""

COST_PENALTY = 4.0
"""Cost factor for each added fault after the first, and for a bound that added no states last time."""

Values = Mapping[str, int | None]
Increments = tuple[int, ...]
"""The amount added to each bound. Identifies a state space."""


class Frontier:
    """Tracks the exhausted state spaces and chooses the next bounds to search.

    The parameters that are named after a bound grow, and so do those that raise a fault budget. With
    `tries_parameters`, any other grows too if it raises a bound. Those that are `kept` never do.
    """

    def __init__(self, first: Report, *, tries_parameters: bool = False, kept: Collection[str] = ()) -> None:
        self.scenario, self.start = first.case.scenario, first.case.parameters
        names = {*map(_dashed, (bound.name for bound in first.case.system.bounds)), "in-flight", "copies"}
        self._case = first.case
        self._tries_parameters = tries_parameters
        self._named = names
        self._bounds_of = {name: {name} for name in names.difference(kept)}
        for parameter in self.scenario.parameters:
            if parameter.name not in {*names, *kept}:
                raised = set(map(_dashed, raised_bounds(first.case, parameter)))
                self._bounds_of[parameter.name] = raised if tries_parameters else raised & FAULT_COUNTERS
        self.bounds = {
            parameter: value
            for parameter in self.scenario.parameters
            if self._bounds_of.get(parameter.name) and (value := self.start.get(parameter.name)) is not None
        }
        self.is_python_model = any(isinstance(parameter, Argument) for parameter in self.bounds)
        # Otherwise a random run does not show which values of the parameters it needs.
        self.can_look_ahead = not tries_parameters or all(item.name in names for item in self.bounds)
        self.sizes: dict[Increments, int] = {}
        self._growth = [ASSUMED_GROWTH if value else ASSUMED_GROWTH / 2 for value in self.bounds.values()]
        self._violation_free: list[Increments] = []
        self._excluded: list[Increments] = []
        self._queue: dict[Increments, None] = {}
        self.add((0,) * len(self.bounds), first)

    def add(self, increments: Increments, report: Report) -> None:
        """Record an exhausted space, and queue a larger one for each bound that was reached or is 0."""
        self.sizes[increments] = states = report.result.states
        self._queue.pop(increments, None)
        if report.result.verdict is not Verdict.UNDETERMINED:
            self._violation_free.append(increments)
        reached, values = set(map(_dashed, report.result.bounds_reached)), self.values(increments)
        for index, bound in enumerate(self.bounds):
            value, wider, narrower = (
                values[bound.name],
                _adjusted(increments, index, 1),
                _adjusted(increments, index, -1),
            )
            if narrower in self.sizes:
                self._growth[index] = states / self.sizes[narrower]
            is_reached = not reached.isdisjoint(self._bounds_of[bound.name])
            may_add_states = (is_reached or not value) and self.sizes.get(narrower) != states
            if isinstance(bound, Argument) and (self._tries_parameters or bound.name not in self._named):
                # One step may exceed a limit by more than one, as a broadcast does.
                is_useful = may_add_states or is_reached
                may_add_states = is_useful and same_size_system(self._case, self.values(wider)) is not None
            if may_add_states and bound.can_grow(value, values) and wider not in self.sizes:
                self._queue[wider] = None

    def is_named(self, increments: Increments) -> bool:
        """Return whether a space raises only parameters that are named after a bound of the first search."""
        raised = zip(self.bounds, increments, strict=True)
        return all(bound.name in self._named for bound, increment in raised if increment)

    def exclude(self, increments: Increments) -> None:
        """Give up a space and all larger ones, and with them the random runs, which would enter them."""
        self._excluded.append(increments)
        self.can_look_ahead = False

    def smallest(self) -> Increments | None:
        """Return the cheapest queued space, or None if no bound can be raised."""
        return min(filter(self._is_valid, self._queue), key=self._cost, default=None)

    def values(self, increments: Increments) -> Values:
        """Return the parameters of a space."""
        wider = zip(self.bounds.items(), increments, strict=True)
        return {**self.start, **{bound.name: value + increment for (bound, value), increment in wider}}

    def lookahead_values(self, turn: int) -> Values:
        """Return look-ahead parameters. Bounds grow every two turns, and odd turns enable all faults."""
        increments = tuple(
            (1 + turn // 2 if value else turn % 2) if bound.name in self._named else 0
            for bound, value in self.bounds.items()
        )
        wider = self.values(increments)
        if self.is_python_model and same_size_system(self._case, wider) is None:
            return self.start
        return wider if self._is_valid(increments) else self.start

    def needed(self, needs: Mapping[str, int]) -> Increments:
        """Return the increments of the smallest state space whose bounds are at least `needs`."""
        return tuple(max(0, needs.get(bound.name, 0) - value) for bound, value in self.bounds.items())

    def summary(self, following: Increments | None, runs: int) -> Deepening:
        """Summarize the largest bounds without a violation, and the next bounds to search."""
        maximal = [
            space
            for space in self._violation_free
            if sum(all(map(le, space, other)) for other in self._violation_free) == 1
        ]
        clean = tuple(self.scenario.display_values(self.values(space)) for space in maximal)
        after = None if following is None else self.scenario.display_values(self.values(following))
        return Deepening(clean, after, runs)

    def _cost(self, increments: Increments) -> float:
        """Estimate the size of a space from the growth last measured for each bound."""
        estimates = [
            self.sizes[before] * growth * (COST_PENALTY if growth == 1 else 1)
            for index, growth in enumerate(self._growth)
            if (before := _adjusted(increments, index, -1)) in self.sizes
        ]
        added_faults = sum(
            increment for value, increment in zip(self.bounds.values(), increments, strict=True) if not value
        )
        return max(estimates) * COST_PENALTY ** max(0, added_faults - 1)

    def _is_valid(self, increments: Increments) -> bool:
        if any(all(map(le, space, increments)) for space in self._excluded):
            return False
        return valid_values(self.scenario, self.values(increments)) is not None


def raised_bounds(case: Case, parameter: Parameter) -> set[str]:
    """Return the bounds that a Python model raises if it is built with a larger value of a parameter.

    A size, which changes the processes, has none.
    """
    value = case.parameters.get(parameter.name)
    if not isinstance(parameter, Argument) or value is None or not parameter.can_grow(value, case.parameters):
        return set()
    wider = same_size_system(case, {parameter.name: value + 1})
    if wider is None:
        return set()
    before = _limits(case.system)
    return {name for name, limit in _limits(wider).items() if limit > before.get(name, 0)}


def same_size_system(case: Case, values: Mapping[str, object]) -> System | None:
    """Build a model with other values. Return None if it refuses them, or if they change its size."""
    try:
        wider = case.rebuilt(values)
    except (Exception, ModelError):  # noqa: BLE001  # the user's code gets values that nobody has asked for
        return None
    if wider.scenario.ignored_declarations(wider.whole_system):  # such as a fault that cannot occur
        return None
    return wider.system if _size(wider.system) == _size(case.system) else None


def _size(system: System) -> int:
    """Count the processes, without the environment, which the first fault adds."""
    return sum(not isinstance(local, Environment) for local in system.initial_locals)


def _limits(system: System) -> dict[str, int]:
    """Return the limit of each bound. A fault whose budget is 0 may have no bound."""
    limits = {bound.name: bound.limit for bound in system.bounds}
    return limits | {"in-flight": system.network.capacity or 0, "copies": system.network.copies or 0}


def _dashed(name: str) -> str:
    return name.replace("_", "-")  # parameter names use hyphens


def _adjusted(increments: Increments, index: int, by: int) -> Increments:
    return (*increments[:index], increments[index] + by, *increments[index + 1 :])
