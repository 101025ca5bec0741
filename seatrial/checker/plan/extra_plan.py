"""Choose the extra searches that agree with the user's settings, and their limits."""

from collections.abc import Iterator, Mapping, Sequence
from math import inf
from typing import Any

from attrs import evolve, frozen

from seatrial.checker.case import Case
from seatrial.checker.plan.question import valid_values
from seatrial.checker.plan.search_run import SearchRun
from seatrial.checker.report import Report
from seatrial.core.parameter import Parameter, is_lower
from seatrial.core.scenario import ExtraSearch
from seatrial.core.strategy import strategy_of
from seatrial.support.text import say

MAX_STATES = 50_000
"""The limit on an extra search with parameters of the user's, since its size is then unknown."""

MAX_REFERENCE_STATES = 10_000
"""The limit on an extra search with the reference engine, which is about a hundred times slower."""

MAX_REDUCED_STATES = 30_000
"""The limit on an extra search with a reduction, whose states each take about a millisecond."""


@frozen
class Job:
    """An extra search with the user's parameters.

    Attributes:
        given: The parameters to pass.
        values: All parameters.
        omits_added: Whether the user's properties are left out.
        is_optional: Whether it is skipped if an earlier search `covers` it.
        is_only_cover: Whether the engine's own extra searches do not run, so that it must do this one if
            the reduction cannot.
    """

    search: ExtraSearch
    given: Mapping[str, object]
    values: Mapping[str, Any]
    max_states: int | None
    omits_added: bool
    is_optional: bool
    is_only_cover: bool

    @property
    def purpose(self) -> str:
        purpose = self.search.purpose
        return say("{}, without your properties", purpose) if self.omits_added else purpose

    def run(self, base: SearchRun) -> SearchRun:
        """Return the search, which has the model, the engine and the limits of `base`."""
        properties = () if self.omits_added else base.settings.properties
        run = base.with_settings(given=self.given, properties=properties)
        return evolve(run, reduction=self.search.reduction).at_most(self.max_states)

    def widened(self, bounds: Mapping[str, int | None] | None = None) -> "Job":
        """Return the job with the bounds that its reduction has really searched, or else will search."""
        if bounds is None:
            bounds = self.search.reduction.bounds if self.search.reduction else {}
        return evolve(self, values={name: bounds.get(name, value) for name, value in self.values.items()})

    def without_added(self, case: Case) -> list["Job"]:
        """Return the jobs that replace this one if reductions cannot check the user's properties.

        A job of the engine is kept. A job with a reduction omits those properties, or is dropped if the user
        has selected one of them.
        """
        if self.search.reduction is None:
            return [self]
        return [] if _is_about_added(case) else [evolve(self, omits_added=True)]

    def replaces(self, other: "Job", case: Case) -> bool:
        """Return whether another search is skipped once this one has finished."""
        return (other.is_optional or self.search.reduction is not None) and self.covers(other, case)

    def covers(self, other: "Job", case: Case) -> bool:
        """Return whether finishing this search makes another needless."""
        if self.omits_added and not other.omits_added:
            return False
        reduction = self.search.reduction
        is_narrower = reduction is None or reduction.is_restricted
        if is_narrower and reduction != other.search.reduction:
            return False
        return _includes(case, self.values, case.scenario.with_defaults(other.values))


def plan_jobs(first: Report, given: Mapping[str, object], *, is_slow: bool) -> tuple[list[Job], list[str]]:
    """Return the extra searches in order, and the purposes of those that the settings rule out.

    Those with a reduction come first, because they usually contain those of the engine. A model `is_slow` if
    it needs the reference engine.
    """
    case = first.case
    scenario = case.scenario
    offered: Sequence[ExtraSearch] = (
        strategy_of(scenario).reduced_searches(case.parameters) if "in-flight" not in given else ()
    )
    reduced = [search for search in offered if search.reduction and not search.reduction.is_main]
    declared = scenario.extra_searches(scenario)
    if first.result.method is not None:
        reduced = [search for search in reduced if not _includes(case, case.parameters, search.parameters)]
        declared = ()
    uncapped = [search for search in (*reduced, *declared) if not search.capped]
    jobs = [*_jobs(first, (*reduced, *declared), given), *_with_fewer_faults(first, uncapped, given)]
    if is_slow:
        jobs = [job if job.search.reduction else evolve(job, max_states=MAX_REFERENCE_STATES) for job in jobs]
    offered = reduced if any(job.search.reduction for job in jobs) else declared or reduced
    purposes = dict.fromkeys(search.purpose for search in offered)
    return jobs, [purpose for purpose in purposes if all(job.search.purpose != purpose for job in jobs)]


def _includes(case: Case, larger: Mapping[str, Any], smaller: Mapping[str, Any]) -> bool:
    """Return whether some parameter values differ from others only by higher bounds."""
    bounds = {"in-flight", "copies", *(bound.name for bound in case.system.bounds)}
    larger = case.scenario.with_defaults(larger)
    for name, value in smaller.items():
        limit = inf if larger[name] is None else larger[name]
        if larger[name] != value and (name not in bounds or value is None or limit < value):
            return False
    return True


def _with_fewer_faults(
    first: Report, declared: Sequence[ExtraSearch], given: Mapping[str, object]
) -> Iterator[Job]:
    """Yield optional jobs that keep an extra search's own fault budgets, if the user's include them.

    Their runs are among those that the user has asked about, and their state spaces are small enough to
    exhaust.
    """
    scenario = first.case.scenario
    values = first.case.values
    faults = [item.name for item in scenario.parameters if item.is_fault and item.name in given]
    if not faults:
        return
    for search in declared:
        own = scenario.with_defaults(search.parameters)
        included = {
            name
            for name in faults
            if own[name] is not None and (values[name] is None or own[name] <= values[name])
        }
        rest = {name: value for name, value in given.items() if name not in included}
        yield from (evolve(job, is_optional=True) for job in _jobs(first, [search], rest) if included)


def _jobs(first: Report, searches: Sequence[ExtraSearch], given: Mapping[str, object]) -> Iterator[Job]:
    case = first.case
    scenario = case.scenario
    values = case.values
    sizes = {item.name for item in scenario.parameters if item.wide != 0}
    for search in searches:
        # An added property may rightly assume the size of the cluster, and the faults that are off.
        omits_added = bool(case.added and _changed_settings(search, case))
        capped = search.capped | (sizes.intersection(search.parameters) - search.flexible)
        own = {name: search.parameters[name] for name in capped}
        passed = {**search.parameters, **given}
        passed |= {name: value for name, value in own.items() if is_lower(value, values[name])}
        is_ruled_out = omits_added and _is_about_added(case)
        if not is_ruled_out and _is_allowed(evolve(search, capped=capped), case, given, passed):
            limit = _max_states(first, search, given)
            is_optional = search.reduction is not None
            is_only_cover = first.result.method is not None
            yield Job(
                search, passed, scenario.complete(passed), limit, omits_added, is_optional, is_only_cover
            )


def _is_about_added(case: Case) -> bool:
    """Return whether the user has selected one of their own properties."""
    return bool(case.added) and any(prop not in case.checked for prop in case.scenario.properties)


def _max_states(first: Report, search: ExtraSearch, given: Mapping[str, object]) -> int | None:
    """Return the limit on states for an extra search, or None for no limit.

    With the default parameters, its cost is known, so its own limit applies.
    """
    if search.reduction is not None:
        return min(search.max_states or MAX_REDUCED_STATES, MAX_REDUCED_STATES)
    scenario = first.case.scenario
    defaults = scenario.with_defaults(scenario.complete({}))
    return (
        search.max_states if all(first.case.values[name] == defaults[name] for name in given) else MAX_STATES
    )


def _is_allowed(
    search: ExtraSearch, case: Case, given: Mapping[str, object], passed: Mapping[str, object]
) -> bool:
    """Return whether a search agrees with the parameters that the user has set."""
    scenario = case.scenario
    essential = search.parameters.keys() - search.flexible - search.capped
    if any(search.parameters[name] != case.values[name] for name in given if name in essential):
        return False
    return valid_values(scenario, passed) not in (None, case.parameters)


def _changed_settings(search: ExtraSearch, case: Case) -> list[Parameter]:
    """Return the parameters by which a search adds a fault or changes the cluster."""
    values = case.values
    lifted = search.reduction.bounds if search.reduction else {}
    changed = []
    for parameter in case.scenario.parameters:
        value = search.parameters.get(parameter.name, values[parameter.name])
        is_harmless = parameter.name in lifted or (parameter.is_fault and value == 0)
        if value != values[parameter.name] and parameter.wide == 0 and not is_harmless:
            changed.append(parameter)
    return changed
