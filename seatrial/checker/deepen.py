"""Deepening: the bounds of a scenario widen step by step, the smallest space first, until the time is over.

From each space that was exhausted, one bound at a time is widened by one. Before the 1st, 2nd, 4th, 8th, … of
these searches come random runs further ahead: if one violates a property, what it needs is searched next.
"""

from collections.abc import Callable, Mapping
from contextlib import suppress
from functools import partial
from operator import le

from attrs import evolve

from seatrial.checker.case import Case, case_of
from seatrial.checker.report import Deepening, Report
from seatrial.checker.search.budget import (
    Budget,
    LimitReached,
    time_limit,
)
from seatrial.checker.search.engines import REFERENCE
from seatrial.checker.search.runs import states_of
from seatrial.checker.search.shrink import shrink
from seatrial.checker.search.simulation import Plan
from seatrial.checker.search.verdict import Limits, Verdict, Violation
from seatrial.checker.trace.file import make_trace
from seatrial.core.errors import WrongUsage

SECONDS = 60.0
"""So long it goes on where no limit is given. The first search is not cut short by that."""

GROWTH = 8.0
"""By so much a bound is taken to multiply the states until it was widened once; by half if it was 0."""

RARE = 4.0
"""A space counts this often for each fault but the first, and for a bound that brought nothing elsewhere."""

AHEAD = Plan(runs=500, steps=100)
"""The random runs that come at once."""

EXHAUSTED = frozenset({Verdict.HOLDS, Verdict.VACUOUS, Verdict.UNDETERMINED})

Values = Mapping[str, int | None]
Steps = tuple[int, ...]
"""How often each bound was widened."""

Found = tuple[Mapping[str, int], Violation]
"""How much of each bound a violation needs, and the violation."""


def deepen(
    search: Callable[[Mapping[str, object], Limits], Report], given: Mapping[str, object], limits: Limits
) -> Report:
    """Search with the given parameters, and then within wider and wider bounds, up to the first violation.

    Without one, the report is that of the search that told most. Ctrl-C ends it as the time does.
    """
    seconds = limits.seconds or SECONDS
    deadline, budget = time_limit(seconds), Budget(Limits(seconds=seconds))
    shown, runs = search(given, limits), 0
    if shown.result.verdict not in EXHAUSTED or (spaces := Spaces(shown)).smallest() is None:
        return shown
    with deadline, suppress(KeyboardInterrupt, LimitReached):
        while (steps := spaces.smallest()) is not None and budget.seconds_left:
            found = None
            if len(spaces.sizes).bit_count() == 1 and shown.result.engine != REFERENCE:
                found = run_ahead(shown.case, spaces.ahead(runs // AHEAD.runs), runs, limits.memory)
                steps = steps if found is None else spaces.needed(found[0])
                runs += AHEAD.runs
            report = search(spaces.values(steps), limits)
            if found is not None and report.result.verdict is Verdict.INCOMPLETE:
                report = _with(report, found[1], shown.case)
            if report.result.verdict is Verdict.INCOMPLETE:
                break
            if report.result.verdict not in EXHAUSTED:
                return evolve(report, deepened=spaces.summary(None, runs))
            spaces.add(steps, report)
            shown = max(shown, report, key=_telling)  # the first of equals
    return evolve(shown, deepened=spaces.summary(steps, runs))


class Spaces:
    """The spaces that were exhausted, and those in which one bound more is wider."""

    def __init__(self, first: Report) -> None:
        self.scenario, self.start = first.case.scenario, first.case.parameters
        names = {*map(_dashed, (bound.name for bound in first.case.system.bounds)), "in-flight", "copies"}
        self.bounds = {
            one: value
            for one in self.scenario.parameters
            if one.name in names and (value := self.start[one.name]) is not None
        }
        self.sizes: dict[Steps, int] = {}
        self._growth = [GROWTH if value else GROWTH / 2 for value in self.bounds.values()]
        self._clean: list[Steps] = []
        self._wider: dict[Steps, None] = {}
        self.add((0,) * len(self.bounds), first)

    def add(self, steps: Steps, report: Report) -> None:
        """Note that a space was exhausted: what was reached in it, or is 0, can be widened."""
        self.sizes[steps] = states = report.result.states
        self._wider.pop(steps, None)
        if report.result.verdict is not Verdict.UNDETERMINED:
            self._clean.append(steps)
        reached, values = set(map(_dashed, report.result.bounds_reached)), self.values(steps)
        for place, bound in enumerate(self.bounds):
            value, wider, before = values[bound.name], _changed(steps, place, 1), _changed(steps, place, -1)
            if before in self.sizes:
                self._growth[place] = states / self.sizes[before]
            can_show_more = (bound.name in reached or not value) and self.sizes.get(before) != states
            if can_show_more and bound.can_grow(value, values) and wider not in self.sizes:
                self._wider[wider] = None

    def smallest(self) -> Steps | None:
        """Return the space that comes next; None if no bound can be widened."""
        return min(filter(self._makes_sense, self._wider), key=self._cost, default=None)

    def values(self, steps: Steps) -> Values:
        """Return the parameters of a space."""
        wider = zip(self.bounds.items(), steps, strict=True)
        return {**self.start, **{bound.name: value + times for (bound, value), times in wider}}

    def ahead(self, turn: int) -> Values:
        """Return parameters that are all wider: by 1, later by 2, …; in every second turn with all faults."""
        steps = tuple(1 + turn // 2 if value else turn % 2 for value in self.bounds.values())
        return self.values(steps if self._makes_sense(steps) else (0,) * len(steps))

    def needed(self, needs: Mapping[str, int]) -> Steps:
        """Return the smallest space with as much of each bound as a run needs."""
        return tuple(max(0, needs.get(bound.name, 0) - value) for bound, value in self.bounds.items())

    def summary(self, following: Steps | None, runs: int) -> Deepening:
        """Return how far it is clean, and what comes next."""
        widest = [one for one in self._clean if sum(all(map(le, one, other)) for other in self._clean) == 1]
        clean = tuple(self.scenario.shown(self.values(one)) for one in widest)  # each is within itself only
        after = None if following is None else self.scenario.shown(self.values(following))
        return Deepening(clean, after, runs)

    def _cost(self, steps: Steps) -> float:
        """Estimate the number of states, by what the same widening brought elsewhere."""
        guesses = [
            self.sizes[before] * growth * (RARE if growth == 1 else 1)
            for place, growth in enumerate(self._growth)
            if (before := _changed(steps, place, -1)) in self.sizes
        ]
        new = sum(times for value, times in zip(self.bounds.values(), steps, strict=True) if not value)
        return max(guesses) * RARE ** max(0, new - 1)

    def _makes_sense(self, steps: Steps) -> bool:
        with suppress(WrongUsage):
            return bool(self.scenario.complete(self.values(steps)))
        return False


def run_ahead(case: Case, wider: Values, seed: int, memory: int | None) -> Found | None:
    """Run a case at random within wider bounds; return a violation, if there is one, shrunk."""
    from seatrial.checker.search.compiled.walks import walk  # noqa: PLC0415  # only where it is used

    ahead = Budget(Limits(memory=memory)).call(partial(case_of, case.scenario, case.name, wider, case.mutant))
    with ahead.confirming():
        walked = walk(ahead.system, case.checked, evolve(AHEAD, seed=seed), memory=memory)
        if walked.interrupted:
            raise KeyboardInterrupt
        if walked.violation is None:
            return None
        violated = next(one for one in case.checked if one.name == walked.violation.property)
        found = shrink(ahead.system, violated, walked.violation)
    states = states_of(ahead.system, found.actions)
    local_states = {local for state in states for local in state.locals}
    needs = {"in-flight": max(len(state.messages) for state in states)}
    for bound in ahead.system.bounds:
        measured = (bound.measure(local) for local in local_states if isinstance(local, bound.of))
        needs[_dashed(bound.name)] = max(measured, default=0)
    return needs, found


def _telling(report: Report) -> tuple[bool, int]:
    """Return whether everything holds, and how often a mutated rule was wrong."""
    return report.result.verdict is Verdict.HOLDS, report.tally.otherwise if report.tally else 0


def _with(report: Report, violation: Violation, earlier: Case) -> Report:
    """Return the report of a search that did not come so far as a violation, with that."""
    case, violated = report.case, (violation.property,)
    if not case.checked:  # time ran out before the model was built; the random run built a larger one
        case = case_of(earlier.scenario, case.name, case.parameters, case.mutant)
    result = evolve(report.result, verdict=Verdict.VIOLATED, violation=violation, violated=violated)
    trace = make_trace(case.name, case.parameters, case.mutant, case.system, violation)
    return evolve(report, case=case, result=result, trace=trace)


def _dashed(name: str) -> str:
    return name.replace("_", "-")  # as parameters are called


def _changed(steps: Steps, place: int, by: int) -> Steps:
    return (*steps[:place], steps[place] + by, *steps[place + 1 :])
