"""The phases that check a system with a `FailureModel`, if the user has chosen neither a mode nor a limit.

Such a system, like a whole cluster, has far too many states to visit. Three methods cover different parts of
it, and the options decide which of them are needed:

1. A search of all states gets a small budget. It finds shallow bugs with their shortest traces. If it
   finds one, or finishes, its verdict is final.
2. A search over sequences of events covers every failure, but lets the system settle after each.
3. Random runs try the faults that are not events, and failures that strike during a recovery.

For example, ``--zones 3`` only describes the system, and gets the second. ``--cuts 0`` is also a bound of
the first, so it gets the first two. ``--restores 1`` and a mutant get all three.

Only the second method can give HOLDS after the first has run out of states. Without it, the check is
INCOMPLETE.
"""

from collections.abc import Collection, Mapping
from contextlib import suppress

from attrs import evolve, frozen

from seatrial.checker._finding import Finding, FindingKind, Sample, Samples
from seatrial.checker._phases import first, readings, sampled
from seatrial.checker._phases.known import Known, stopped
from seatrial.checker._phases.question import Extent, Question
from seatrial.checker._phases.run import Run
from seatrial.checker._phases.searches import Searches
from seatrial.checker.case import Case, build_case, resolve_scenario
from seatrial.checker.check import assert_replays
from seatrial.checker.report import Report
from seatrial.checker.search._stop import Stop, StopReason
from seatrial.checker.search.engines import Engine
from seatrial.checker.search.verdict import Verdict
from seatrial.core.errors import WrongUsage
from seatrial.core.incidents import Division, FailureModel
from seatrial.core.lists import read_names
from seatrial.core.parameter import EventsParameter
from seatrial.core.scenario import Scenario
from seatrial.registry.catalogue import find_listed
from seatrial.support.text import Identifier, say

UNCHANGED_SHARE = 0.1
"""The share of the budget of states for seatrial's own rules and properties, which have no shallow bug."""

RUNS = 100
"""The random runs. They are the first ones of ``seatrial simulate``, which therefore repeats a finding."""


def can_choose(scenario: Scenario, given: Mapping[str, object]) -> bool:
    """Return whether these phases apply to a scenario. That of a user keeps its search of all states."""
    if not hasattr(scenario.failure_model(), "divide"):  # a model of an earlier release may lack it
        return False
    return bool(find_listed(scenario.name)) and not scenario.is_outdated(given)


@frozen
class _Modes:
    """What a question needs.

    Attributes:
        model: The failure model of the scenario.
        division: How the scenario divides the user's parameters among the methods.
        searches_states: Whether the first method runs.
        goals: The names that only a search over events knows.
        step_parameters: The user's parameters, without those that only concern events.
    """

    model: type[FailureModel]
    division: Division
    searches_states: bool
    goals: frozenset[str]
    step_parameters: Mapping[str, object]


def _modes_of(question: Question) -> _Modes:
    settings = question.settings
    scenario = resolve_scenario(settings.scenario)
    model = scenario.failure_model()
    assert model is not None
    goals = frozenset({*model.goals, model.interim_goal.name})
    names = [*_selected(question), *question.never]
    events_only = {item.name for item in scenario.parameters if isinstance(item, EventsParameter)}
    step_parameters = {name: value for name, value in question.given.items() if name not in events_only}
    asks_for_events = (
        question.categories is not None
        or step_parameters != question.given
        or any(name.replace("_", "-") in goals for name in names)
    )
    # With the usual bounds, a search of the correct rules neither finishes nor finds anything.
    may_end = (
        not question.given.keys().isdisjoint(model.budgets)
        or bool(names or settings.mutant or settings.properties or question.limits.deadlock)
        or settings.start_from is not None
        or question.engine != Engine()
        or not question.fair
    )
    division = model.divide(question.given, is_new=settings.start_from is None)
    return _Modes(model, division, may_end and not asks_for_events, goals, step_parameters)


def _selected(question: Question) -> list[str]:
    return read_names(question.settings.property) if question.settings.property else []


def search_states(question: Question, known: Known) -> Known:
    """Search all states within the scenario's budget."""
    modes = _modes_of(question)
    if not modes.searches_states and modes.division.parameters == question.given:
        return known
    # This refuses an invalid value now, although an outage may end the check before any method uses it.
    case = build_case(evolve(question.settings, given=modes.step_parameters, property=None))
    if not modes.searches_states:
        return known
    run = Run(question.given, question.limits, is_first=True)
    if case.scenario.is_outdated(case.parameters):  # a story of an early release, whose model has no events
        return known.with_report(known.searches.run_once(run))
    budget = modes.model.state_budget(case.scenario.with_defaults(case.parameters))
    if not (case.mutant or case.added or question.settings.property or question.limits.deadlock):
        budget = round(budget * UNCHANGED_SHARE)
    report = known.searches.run_once(run.at_most(budget))
    if report.result.violated and report.trace is None:  # the budget has ended just before the trace
        report = known.searches.run_once(run)
    return known.with_report(report)


def search_events(question: Question, known: Known) -> Known:
    """Search sequences of events, unless the search of states has an answer or they cannot give one."""
    modes = _modes_of(question)
    events = modes.division.events
    has_workers = question.engine.workers != 1
    explored = known.report if known.has_report else None
    if explored is not None:
        case = explored.case
        if not _is_out_of_states(explored) or not events or case.witness or question.limits.deadlock:
            return known
        never = [name for name in question.never if name in case.added]
        question = evolve(question, engine=Engine(), never=never)
    scenario = resolve_scenario(question.settings.scenario)
    replaced = [
        item.option
        for item in scenario.parameters
        if item.name in question.given
        and modes.division.parameters.get(item.name) != question.given[item.name]
    ]
    if has_workers:
        replaced.append("--workers")
    parameters = modes.division.parameters if events else question.given  # without events, this is refused
    question = evolve(
        question,
        settings=evolve(question.settings, given=parameters),
        extent=Extent.ONE_SEARCH,
        first_limits=question.limits,
        engine=evolve(question.engine, workers=1),
        events=max(events, 1),
    )
    known = evolve(known, searches=Searches(question, known.searches.listener))
    known = readings.compare(question, first.search(question, known))
    report = evolve(
        known.report, explored=explored.result if explored else None, replaced_options=tuple(replaced)
    )
    return known.with_report(report)


def _is_out_of_states(report: Report) -> bool:
    stop = report.result.stop
    return stop is not None and stop.reason is StopReason.STATES and not report.result.violated


def sample(question: Question, known: Known) -> Known:
    """Make random runs, if the question has parts that the searches have not covered."""
    modes = _modes_of(question)
    report = known.report
    if report.survival is None:
        is_due = _is_out_of_states(report) and not question.limits.deadlock
    else:
        has_own_code = question.categories is None and bool(report.case.mutant or report.case.added)
        is_due = report.result.verdict is Verdict.HOLDS and (has_own_code or bool(modes.division.uncovered))
    if not is_due:
        return known
    from seatrial.checker.fuzzing.widening import most_deviating  # noqa: PLC0415  # slow to import

    names = [name.replace("_", "-") for name in _selected(question)]
    goals = modes.goals.intersection(names)
    others = ",".join(name for name in _selected(question) if name.replace("_", "-") not in goals)
    settings = evolve(question.settings, given=modes.step_parameters, property=others or None, is_random=True)
    case = build_case(settings)
    only_sampled = list(modes.division.uncovered)
    if exposure := case.scenario.exposures().get(case.mutant or ""):
        # A built-in mutant gets the faults that expose it, unless the user's parameters rule them out.
        with suppress(WrongUsage):
            case = build_case(evolve(settings, given={**exposure.parameters, **modes.step_parameters}))
            only_sampled += [name for name in exposure.parameters if name not in question.given]
    # Only a recovery judges goals. It must leave out those that the user's selection leaves out.
    unselected = [goal.name for goal in case.scenario.settled_goals() if names and goal.name not in goals]
    never = [*question.never, *unselected]
    samples = _run_at_random(case, only_sampled, never, has_recoveries=bool(goals) or not names)
    report = evolve(report, rule_calls=most_deviating(report.rule_calls, case.rule_calls()))
    return sampled.with_samples(question, evolve(known, report=report, samples=samples))


def require_enough_events(question: Question, known: Known) -> Known:
    """Make a pass incomplete if the user allows more failures in a row than the sequences had.

    Random runs cannot make up for that, because they accept an outage that ends with its repair.
    """
    report = known.report
    exceeded = _modes_of(question).division.exceeded
    if report.survival is None or report.result.verdict is not Verdict.HOLDS or not exceeded:
        return known
    parameters = report.case.scenario.parameters
    options = Identifier(" + ".join(item.option for item in parameters if item.name in exceeded))
    reason = say(
        "{} allows more events in a row than the {} that were searched", options, report.survival.events
    )
    return known.with_report(stopped(report, Stop(StopReason.UNDECIDED, reason)))


def _run_at_random(
    case: Case, only_sampled: Collection[str], never: Collection[str], *, has_recoveries: bool
) -> Samples:
    """Make the random runs. `only_sampled` has the parameters that the report must name beside them."""
    from seatrial.checker.fuzzing._runs import run_at_random  # noqa: PLC0415  # slow to import
    from seatrial.checker.fuzzing.plan import Plan  # noqa: PLC0415

    plan = Plan(runs=RUNS, recovery_steps=case.scenario.recovery_steps if has_recoveries else 0)
    simulation = run_at_random(case, plan, never=never)
    recovery = simulation.recovery
    finding = None
    if simulation.violation is not None:
        trace = case.trace_of(simulation.violation)
        finding = Finding(FindingKind.VIOLATION, simulation.violation, case=case, trace=trace)
    elif simulation.unmet is not None and recovery is not None:
        unmet = recovery.shrink(simulation.unmet)
        finding = evolve(unmet, case=recovery.case_of(unmet), trace=recovery.trace_of(unmet))
    if finding and finding.trace:
        if case.mutant:
            assert_replays(finding.trace)
        finding = evolve(finding, is_verdict=finding.is_violation)
    recoveries = len(range(0, simulation.runs, recovery.interval)) if recovery else 0
    values = case.scenario.with_defaults(case.parameters)
    counts = Sample(
        {name: values[name] for name in only_sampled}, simulation.runs, simulation.steps, recoveries
    )
    return Samples((counts,), finding, simulation.stop)
