"""Iterative deepening: repeat a search with growing bounds until it finds a violation or time runs out.

Each search raises one bound of an exhausted state space by one, smallest estimated space first. Before the
1st, 2nd, 4th, 8th, … of these searches, random runs look ahead with larger bounds. If one finds a
violation, the next search uses the bounds that it needs.
"""

from collections.abc import Mapping
from contextlib import suppress
from functools import partial
from operator import le

from attrs import evolve

from seatrial.checker._raised_bounds import raised_bounds, same_size_system
from seatrial.checker.case import Case, case_of
from seatrial.checker.further import Search
from seatrial.checker.fuzzing.plan import Plan
from seatrial.checker.fuzzing.shrink import shrink
from seatrial.checker.fuzzing.walks import walk
from seatrial.checker.report import Deepening, Report
from seatrial.checker.search.budget import (
    Budget,
    LimitReached,
    time_limit,
)
from seatrial.checker.search.engines import REFERENCE
from seatrial.checker.search.runs import states_of
from seatrial.checker.search.verdict import Limits, Verdict, Violation
from seatrial.core._argument import Argument
from seatrial.core.errors import WrongUsage
from seatrial.support.shrinking import keeping_failure
from seatrial.support.text import say

DEFAULT_SECONDS = 60.0
"""The default time limit. It does not apply to the first search."""

REFINING_SECONDS = 20.0
"""The time for requested deepening once a further search of the engine has found a violation."""

REFINING_STATES = 400_000
REFINING_RUNS = 100
"""After a violation, default deepening makes one look-ahead of so many runs, and one search."""

ASSUMED_GROWTH = 8.0
"""Assumed growth in states from raising a bound, until measured. Halved for bounds that start at 0.

This and `COST_PENALTY` are rough estimates. They only decide which bounds are tried next.
"""

COST_PENALTY = 4.0
"""Cost factor for each added fault after the first, and for a bound that added no states last time."""

LOOKAHEAD = Plan(runs=500, steps=100)
"""One batch of random look-ahead runs."""

NOTHING_GROWS = say(
    "There is nothing to deepen: no integer parameter adds a fault, or raises a limit that was reached."
)

EXHAUSTED = frozenset({Verdict.HOLDS, Verdict.VACUOUS, Verdict.UNDETERMINED})

Values = Mapping[str, int | None]
Increments = tuple[int, ...]
"""The amount added to each bound. Identifies a state space."""

LookaheadResult = tuple[Mapping[str, int], Violation]
"""The bounds that a violation needs, and the violation."""


def deepen_after(
    all_searches: Search,
    search: Search,
    given: Mapping[str, object],
    limits: Limits,
    *,
    is_requested: bool = False,
) -> Report:
    """Run a scenario's searches, including the further ones, and then deepen.

    If both find a violation, deepening's trace is reported. A command has that id with or without further
    searches, and it may have been cited.
    """
    with time_limit(limits.seconds):
        report = deepen(search, given, limits, first_search=all_searches, is_requested=is_requested)
        if report.trace is None or not report.other_searches or report.deepened or report.result.interrupted:
            return report
        if report.other_searches[0].result.stopped_by:  # the first search, which deepening cannot pass
            return report
        if not is_requested:
            return _refine(report, search, search(given, limits), limits)
        seconds = limits.seconds if report.result.method else REFINING_SECONDS
        deepened = deepen(search, given, evolve(limits, seconds=seconds))
    return deepened if deepened.result.verdict is report.result.verdict else report


def _refine(found: Report, search: Search, first: Report, limits: Limits) -> Report:
    """Take the first step of `deepen`. Return the violation that it finds, or else the one at hand."""
    frontier = Frontier(first)
    increments = frontier.smallest()
    if increments is None:
        return found
    with suppress(KeyboardInterrupt, LimitReached):
        runs = 0 if first.result.engine == REFERENCE else REFINING_RUNS
        if runs and (
            ahead := run_lookahead(first.case, frontier.lookahead_values(0), 0, limits.memory, runs)
        ):
            increments = frontier.needed(ahead[0])
        states = min(limits.states or REFINING_STATES, REFINING_STATES)
        report = search(frontier.values(increments), evolve(limits, states=states))
        if report.result.verdict is found.result.verdict and not report.result.stopped_by:
            return evolve(report, deepened=frontier.summary(None, runs))
    return found


def deepen(
    search: Search,
    given: Mapping[str, object],
    limits: Limits,
    *,
    first_search: Search | None = None,
    is_requested: bool = False,
) -> Report:
    """Search with the given parameters, then with growing bounds, and report the first violation.

    If there is none when time runs out or Ctrl-C is pressed, return the most informative report.
    `first_search` replaces `search` for the given parameters. If deepening `is_requested`, parameters that
    are not named after their bounds grow too, and the report says if none can.
    """
    seconds = limits.seconds or DEFAULT_SECONDS
    deadline, budget = time_limit(seconds), Budget(Limits(seconds=seconds))
    first = (first_search or search)(given, limits)
    best = first
    runs = 0
    if best.result.verdict not in EXHAUSTED:
        return best
    frontier = Frontier(best, tries_parameters=is_requested)
    if frontier.smallest() is None:
        warnings = (*best.case.warnings, NOTHING_GROWS)
        return evolve(best, case=evolve(best.case, warnings=warnings)) if is_requested else best
    with deadline, suppress(KeyboardInterrupt, LimitReached), keeping_failure() as shrinking:
        while (increments := frontier.smallest()) is not None and budget.seconds_left:
            found = None
            is_power_of_two = len(frontier.sizes).bit_count() == 1
            if is_power_of_two and best.result.engine != REFERENCE and frontier.has_only_named_bounds:
                found = run_lookahead(
                    best.case, frontier.lookahead_values(runs // LOOKAHEAD.runs), runs, limits.memory
                )
                increments = increments if found is None else frontier.needed(found[0])
                runs += LOOKAHEAD.runs
            if shrinking.is_interrupted:  # only build the report
                limits = evolve(limits, states=1)
            report = search(frontier.values(increments), limits)
            if shrinking.is_interrupted:
                result = evolve(report.result, stopped_by="Ctrl-C", interrupted=True)
                report = evolve(report, result=result)
            if found is not None and report.result.verdict is Verdict.INCOMPLETE:
                report = _attach_violation(report, found[1], best.case)
            if report.result.verdict is Verdict.INCOMPLETE:
                break
            if report.result.verdict not in EXHAUSTED:
                return evolve(report, deepened=frontier.summary(None, runs))
            frontier.add(increments, report)
            best = max(best, report, key=_informativeness)  # ties keep the earlier report
    return evolve(
        best,
        deepened=frontier.summary(increments, runs),
        case=evolve(best.case, warnings=first.case.warnings),
        samples=first.samples,
        other_searches=first.other_searches,
        cut_short_by=first.cut_short_by,
    )


class Frontier:
    """Tracks the exhausted state spaces and chooses the next bounds to search."""

    def __init__(self, first: Report, *, tries_parameters: bool = False) -> None:
        self.scenario, self.start = first.case.scenario, first.case.parameters
        names = {*map(_dashed, (bound.name for bound in first.case.system.bounds)), "in-flight", "copies"}
        self._case = first.case
        self._tries_parameters = tries_parameters
        self._bounds_of = {name: {name} for name in names}
        for parameter in self.scenario.parameters:
            if tries_parameters and parameter.name not in names:
                self._bounds_of[parameter.name] = set(map(_dashed, raised_bounds(first.case, parameter)))
        self.bounds = {
            parameter: value
            for parameter in self.scenario.parameters
            if self._bounds_of.get(parameter.name) and (value := self.start.get(parameter.name)) is not None
        }
        # Otherwise a random run does not show which values of the parameters it needs.
        self.has_only_named_bounds = all(parameter.name in names for parameter in self.bounds)
        self.sizes: dict[Increments, int] = {}
        self._growth = [ASSUMED_GROWTH if value else ASSUMED_GROWTH / 2 for value in self.bounds.values()]
        self._violation_free: list[Increments] = []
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
            if self._tries_parameters and isinstance(bound, Argument):
                # One step may exceed a limit by more than one, as a broadcast does.
                is_useful = may_add_states or is_reached
                may_add_states = is_useful and same_size_system(self._case, self.values(wider)) is not None
            if may_add_states and bound.can_grow(value, values) and wider not in self.sizes:
                self._queue[wider] = None

    def smallest(self) -> Increments | None:
        """Return the cheapest queued space, or None if no bound can be raised."""
        return min(filter(self._is_valid, self._queue), key=self._cost, default=None)

    def values(self, increments: Increments) -> Values:
        """Return the parameters of a space."""
        wider = zip(self.bounds.items(), increments, strict=True)
        return {**self.start, **{bound.name: value + increment for (bound, value), increment in wider}}

    def lookahead_values(self, turn: int) -> Values:
        """Return look-ahead parameters. Bounds grow every two turns, and odd turns enable all faults."""
        increments = tuple(1 + turn // 2 if value else turn % 2 for value in self.bounds.values())
        wider = self.values(increments)
        is_python_model = any(isinstance(parameter, Argument) for parameter in self.bounds)
        if is_python_model and same_size_system(self._case, wider) is None:
            return self.start
        return wider if self._is_valid(increments) else self.start

    def needed(self, needs: Mapping[str, int]) -> Increments:
        """Return the smallest space whose bounds are at least `needs`."""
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
        with suppress(WrongUsage):
            return bool(self.scenario.complete(self.values(increments)))
        return False


def run_lookahead(
    case: Case, wider: Values, seed: int, memory: int | None, runs: int | None = None
) -> LookaheadResult | None:
    """Simulate a case with larger bounds, and return a shrunk violation if one is found."""
    wider_case = Budget(Limits(memory=memory)).call(
        partial(case_of, case.scenario, case.name, wider, case.mutant)
    )
    with wider_case.checking_determinism():
        simulation = walk(
            wider_case.system,
            case.checked,
            evolve(LOOKAHEAD, seed=seed, runs=runs or LOOKAHEAD.runs),
            memory=memory,
        )
        if simulation.interrupted:
            raise KeyboardInterrupt
        if simulation.violation is None:
            return None
        violated = next(prop for prop in case.checked if prop.name == simulation.violation.property)
        shrunk = shrink(wider_case.system, violated, simulation.violation)
    states = states_of(wider_case.system, shrunk.actions)
    local_states = {local for state in states for local in state.locals}
    needs = {"in-flight": max(len(state.messages) for state in states)}
    for bound in wider_case.system.bounds:
        measured = (bound.measure(local) for local in local_states if isinstance(local, bound.of))
        needs[_dashed(bound.name)] = max(measured, default=0)
    return needs, shrunk


def _informativeness(report: Report) -> tuple[bool, int]:
    """Rank a report: first by whether it holds, then by how often the mutated rule differed."""
    return report.result.verdict is Verdict.HOLDS, report.rule_calls.deviations if report.rule_calls else 0


def _attach_violation(report: Report, violation: Violation, earlier: Case) -> Report:
    """Attach a violation found by a random run to the report of an incomplete search."""
    case, violated = report.case, (violation.property,)
    if not case.checked:  # time ran out before the model was built; the random run built a larger one
        case = case_of(earlier.scenario, case.name, case.chosen_parameters, case.mutant)
        case = evolve(case, scenario=earlier.scenario, checked=earlier.checked)  # with any added properties
    result = evolve(report.result, verdict=Verdict.VIOLATED, violation=violation, violated=violated)
    trace = case.trace_of(violation)
    return evolve(report, case=case, result=result, trace=trace, rule_calls=case.rule_calls())


def _dashed(name: str) -> str:
    return name.replace("_", "-")  # parameter names use hyphens


def _adjusted(increments: Increments, index: int, by: int) -> Increments:
    return (*increments[:index], increments[index] + by, *increments[index + 1 :])
