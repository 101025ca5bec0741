"""The phases that check a system with a `FailureModel`, if the user has not chosen a mode.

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

from attrs import evolve

from seatrial.checker._finding import Sample, Samples, recovery_notes
from seatrial.checker._phases import first, readings, sampled
from seatrial.checker._phases.known import Known, stopped
from seatrial.checker._phases.question import Extent, Question
from seatrial.checker._phases.run import SearchRun
from seatrial.checker._phases.searches import Searches
from seatrial.checker.case import Case, CaseSettings, build_case, resolve_scenario
from seatrial.checker.check import assert_replays
from seatrial.checker.monitoring.deviation import most_deviating
from seatrial.checker.report import Report
from seatrial.checker.search._stop import Stop, StopReason
from seatrial.checker.search.engines import Engine
from seatrial.checker.search.verdict import Verdict
from seatrial.core._exposure import RUNS
from seatrial.core._note import Note
from seatrial.core.errors import WrongUsage
from seatrial.core.incidents import Division, FailureModel
from seatrial.core.parameter import without_events_parameters
from seatrial.core.scenario import Scenario
from seatrial.core.strategy import strategy_of
from seatrial.registry.catalogue import find_listed
from seatrial.stored.history import history_of
from seatrial.support.text import Identifier, say

UNCHANGED_SHARE = 0.1
"""The share of the budget of states for seatrial's own rules and properties, which have no shallow bug."""

LEVEL_STATES = 150_000
"""The most states that `finish_level` visits. They cover any three steps of the smaller default cluster."""


def can_choose(scenario: Scenario, given: Mapping[str, object]) -> bool:
    """Return whether ``check`` may itself choose between states, events and random runs for a scenario.

    That needs a listed scenario with a `FailureModel`, on its current model. A user's own scenario always
    gets a search of all states.
    """
    if scenario.failure_model() is None:
        return False
    return bool(find_listed(scenario.name)) and not history_of(scenario).is_outdated(given)


def _division(question: Question) -> Division:
    """Return how the scenario divides the user's parameters among the methods."""
    return _model(question).divide(question.given, is_new=question.settings.start_from is None)


def _model(question: Question) -> type[FailureModel]:
    model = resolve_scenario(question.settings.scenario).failure_model()
    assert model is not None
    return model


def _step_settings(question: Question) -> CaseSettings:
    """Return the user's settings without the parameters that only a search over events reads."""
    parameters = resolve_scenario(question.settings.scenario).parameters
    return evolve(question.settings, given=without_events_parameters(parameters, question.given))


def search_states(question: Question, known: Known) -> Known:
    """Search all states, up to the scenario's budget of states.

    This is skipped if the user's options ask about events, or give the search no chance to finish or find a
    violation.
    """
    settings = _step_settings(question)
    model = _model(question)
    names = [*settings.selected_names(), *(name.replace("_", "-") for name in question.never)]
    goals = {*model.goals, model.interim_goal.name}
    asks_for_events = question.categories is not None or not goals.isdisjoint(names)
    has_own_question = settings.mutant or settings.properties or settings.property or question.limits.deadlock
    # With the usual bounds, a search of the correct rules neither finishes nor finds anything.
    may_end = (
        has_own_question
        or question.never
        or not question.given.keys().isdisjoint(model.budgets)
        or settings.start_from is not None
        or question.engine != Engine()
        or not question.fair
    )
    is_skipped = asks_for_events or not may_end or (settings.given != question.given and not has_own_question)
    if is_skipped and _division(question).parameters == question.given:
        return known
    # This refuses an invalid value now, although an outage may end the check before any method uses it.
    case = build_case(evolve(settings, property=None))
    if is_skipped:
        return known
    run = SearchRun(settings.given, question.limits, is_first=True)
    if not case.is_outdated:  # the model of an early release's story has no events to take over
        budget = model.state_budget(case.values)
        share = 1 if has_own_question or case.mutant or case.added else UNCHANGED_SHARE
        report = known.searches.run_once(run.at_most(round(budget * share)))
        if report.trace or not report.result.violated:  # the budget may end just before the trace
            return known.with_report(report)
    return known.with_report(known.searches.run_once(run))


def search_events(question: Question, known: Known) -> Known:
    """Search sequences of failures and repairs.

    After a search of all states, this runs only if that search ran out of states, and events can express the
    user's question.
    """
    division = _division(question)
    scenario = resolve_scenario(question.settings.scenario)
    replaced = [
        item.option
        for item in scenario.parameters
        if division.parameters.get(item.name) != question.given.get(item.name)
    ]
    if question.engine.workers != 1:
        replaced.append("--workers")
    explored = None
    if known.has_report:
        report = known.report
        if not _may_continue(question, report) or not division.events or report.case.witness:
            return known
        explored = report.result
        never = [name for name in question.never if name in report.case.added]
        question = evolve(question, engine=Engine(), never=never)
    if division.events:  # otherwise the search refuses the user's parameters
        question = evolve(question, settings=evolve(question.settings, given=division.parameters))
    question = evolve(
        question,
        extent=Extent.ONE_SEARCH,
        first_limits=question.limits,
        engine=evolve(question.engine, workers=1),
        events=max(division.events, 1),
    )
    known = evolve(known, searches=Searches(question, known.searches.listener))
    known = readings.compare(question, first.search(question, known))
    return known.with_report(evolve(known.report, explored=explored, replaced_options=tuple(replaced)))


def _may_continue(question: Question, report: Report) -> bool:
    """Return whether the search of states has used up its budget, and another method can take over."""
    stop = report.result.stop
    is_out_of_states = stop is not None and stop.reason is StopReason.STATES
    return is_out_of_states and not (report.result.violated or question.limits.deadlock)


def sample(question: Question, known: Known) -> Known:
    """Make random runs, if the question has parts that the searches have not covered."""
    report = known.report
    only_sampled = list(_division(question).uncovered)
    if report.survival is None:
        is_due = _may_continue(question, report)
    else:
        has_own_code = question.categories is None and bool(report.case.mutant or report.case.added)
        is_due = report.result.verdict is Verdict.HOLDS and (has_own_code or bool(only_sampled))
    if not is_due:
        return known
    from seatrial.checker.fuzzing._escalation import escalate  # noqa: PLC0415  # slow to import
    from seatrial.checker.fuzzing._runs import split_selection  # noqa: PLC0415

    settings, goals, other_goals = split_selection(evolve(_step_settings(question), is_random=True))
    case = build_case(settings)
    if exposure := strategy_of(case.scenario).exposures().get(case.mutant or ""):
        # A built-in mutant gets the faults that expose it, unless the user's parameters rule them out.
        with suppress(WrongUsage):
            case = build_case(evolve(settings, given={**exposure.parameters, **settings.given}))
            only_sampled += [name for name in exposure.parameters if name not in question.given]
    has_goals = bool(goals) or not settings.property  # only a recovery judges them
    never = [*question.never, *other_goals]
    samples, notes = _run_at_random(case, only_sampled, never, has_recoveries=has_goals)
    if not samples.finding and not samples.stop and (further := escalate(case, never)):
        samples = evolve(further, searches=(*samples.searches, *further.searches))
    report = evolve(report, rule_calls=most_deviating(report.rule_calls, case.rule_calls()))
    return sampled.with_samples(question, evolve(known, report=report, samples=samples).with_notes(*notes))


def finish_level(question: Question, known: Known) -> Known:
    """Before the user's code passes, visit every state at the depth where the search of states stopped.

    That search tries faults last, so its budget ends before most combinations of them. This one comes after
    the other phases because they find most bugs sooner.
    """
    from seatrial.checker.fuzzing._escalation import has_users_code  # noqa: PLC0415  # slow to import

    report = known.report
    explored = report.explored
    if explored is None or explored.states >= LEVEL_STATES:
        return known
    if report.result.verdict is not Verdict.HOLDS or not has_users_code(report.case):
        return known
    run = SearchRun(
        _step_settings(question).given, evolve(question.limits, depth=explored.depth), is_first=True
    )
    found = Searches(question, known.searches.listener).run_once(run.at_most(LEVEL_STATES))
    result = found.result
    if result.violated:
        return known.with_report(found)
    if result.interrupted:
        raise KeyboardInterrupt
    known = known.with_report(evolve(report, explored=result))
    if limit := question.limits.requested(result.stop) or question.limits.reached(
        result.states, result.depth
    ):
        return known.with_report(evolve(known.report, cut_short=limit))
    return known


def require_enough_events(question: Question, known: Known) -> Known:
    """Make a pass incomplete if the user allows more failures in a row than the sequences had.

    Random runs cannot make up for that, because they accept an outage that ends with its repair.
    """
    report = known.report
    exceeded = _division(question).exceeded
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
) -> tuple[Samples, list[Note]]:
    """Make the random runs, and return them with the notes on their recoveries.

    `only_sampled` has the parameters that the report must name beside them.
    """
    from seatrial.checker.fuzzing._runs import failure_of, run_at_random  # noqa: PLC0415  # slow to import
    from seatrial.checker.fuzzing.plan import Plan  # noqa: PLC0415

    plan = Plan(runs=RUNS, recovery_steps=case.scenario.recovery_steps if has_recoveries else 0)
    simulation = run_at_random(case, plan, never=never)
    recovery = simulation.recovery
    finding = failure_of(case, simulation)
    if simulation.unmet and recovery:
        unmet = recovery.shrink(simulation.unmet)
        finding = evolve(unmet, case=recovery.case_of(unmet), trace=recovery.trace_of(unmet))
    if finding and finding.trace:
        if case.mutant:
            assert_replays(finding.trace)
        finding = evolve(finding, is_decisive=finding.is_violation)
    recoveries = len(range(0, simulation.runs, recovery.interval)) if recovery else 0
    counts = Sample(
        {name: case.values[name] for name in only_sampled}, simulation.runs, simulation.steps, recoveries
    )
    notes = recovery_notes(recovery.run.beyond_bounds) if recovery else []
    return Samples((counts,), finding, simulation.stop, has_added=True), notes
