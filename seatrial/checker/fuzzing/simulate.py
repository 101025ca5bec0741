"""Run a random simulation and build its report. Used by ``seatrial simulate``.

A failing run is shrunk, and a breadth-first search up to its length then either finds a shorter run or proves
that there is none. On request, macro-step searches follow the runs. If these find nothing, further runs have
wide bounds; see `widening`.
"""

from collections.abc import Callable, Collection, Mapping
from contextlib import closing, nullcontext
from functools import cache, partial
from math import ceil
from pkgutil import resolve_name
from typing import Any

from attrs import evolve, frozen

from seatrial.checker.case import Case, CaseSettings, build_case, unbuilt_case
from seatrial.checker.check import assert_replays, check_never, confirm_vacuity, find_unexercised
from seatrial.checker.finding import FindingKind
from seatrial.checker.fuzzing.plan import (
    MacroStepResult,
    Plan,
    Simulation,
    check_has_liveness,
    check_weights,
    disabled_kinds,
)
from seatrial.checker.fuzzing.recovery import untriggered
from seatrial.checker.fuzzing.runs import shrunk, split_selection, walk_case
from seatrial.checker.fuzzing.walks import walk
from seatrial.checker.fuzzing.widening import fault_values, faults_off, wide_values
from seatrial.checker.monitoring.deviation import RuleCalls, most_deviating
from seatrial.checker.search.budget import (
    Budget,
    LimitReached,
    time_limit,
)
from seatrial.checker.search.checkpoint import Checkpoint, CheckpointOpener
from seatrial.checker.search.engines import Engine
from seatrial.checker.search.stop import CTRL_C
from seatrial.checker.search.verdict import (
    INTERRUPTED,
    LIVENESS_VIOLATED,
    Limits,
    ProgressCallback,
    Verdict,
    Violation,
    ignore_progress,
)
from seatrial.checker.start import given_parameters
from seatrial.checker.trace.file import Trace
from seatrial.core.encoding import Json
from seatrial.core.errors import WrongUsage
from seatrial.core.rule import probe_of
from seatrial.core.scenario import Scenario
from seatrial.registry.components import COMPONENTS
from seatrial.support.shrinking import begin_attempt, keeping_failure, until_interrupted
from seatrial.support.text import without_templates

MACRO_STEP_LIMITS = Limits(states=10_000)
"""Limits for each macro-step search when no time limit is given."""

CONFIRM = Limits(states=3_000_000, seconds=5)
"""Limits for the search for a shorter trace. A violation is already known, so it gets only a few seconds."""

WIDE_SHARE = 0.25
"""The runs with wide bounds, as a share of the planned runs and of the time limit."""


@frozen
class WideRuns:
    """The runs in which the size bounds that the user did not set had wide values."""

    case: Case
    simulation: Simulation

    def as_json(self) -> Json:
        """Return the parameters and the counts as a JSON object."""
        return {
            "parameters": self.case.shown_parameters,
            "runs": self.simulation.runs,
            "steps": self.simulation.steps,
            "stopped_by": self.simulation.stopped_by,
            "witnesses": dict(self.simulation.witnesses),
            "failed_run": self.simulation.failed_run,
        }


@frozen
class ShrinkResult:
    """The length of a failing run before (`found`) and after (`shrunk`) shrinking.

    `stopped_by` is the limit that ended the search for a shorter run, or None if that search finished.
    """

    found: int
    shrunk: int
    stopped_by: str | None = None

    @property
    def shortest(self) -> bool:
        """Whether a search has shown that no run is shorter than the trace."""
        return self.stopped_by is None


@frozen
class SimulationReport:
    """The outcome of a simulation.

    `unexercised` lists the required witnesses, properties and action kinds that occurred in no run. The
    verdict is "vacuous" only if `seatrial.checker.check.confirm_vacuity` rules out chance. `case` and
    `simulation` describe the first runs, even if the trace comes from the `wide` ones. `uncalled_overrides`
    is as in a `Report`.
    """

    case: Case
    plan: Plan
    simulation: Simulation
    shortened: ShrinkResult | None
    trace: Trace | None
    macro_searches: tuple[MacroStepResult, ...] = ()
    unexercised: tuple[str, ...] = ()
    is_vacuous: bool = False
    wide: WideRuns | None = None
    total_seconds: float | None = None
    related_calls: tuple[RuleCalls | None, ...] = ()
    uncalled_overrides: tuple[str, ...] = ()

    @property
    def rule_calls(self) -> RuleCalls | None:
        """The calls of the mutated rule, if there is one, in the runs in which it differed most."""
        return most_deviating(
            self.case.rule_calls(), self.wide.case.rule_calls() if self.wide else None, *self.related_calls
        )

    @property
    def verdict(self) -> Verdict:
        if _is_violated(self.simulation, self.trace):
            return Verdict.VIOLATED
        return Verdict.VACUOUS if self.is_vacuous or self.uncalled_overrides else Verdict.INCOMPLETE

    @property
    def untriggered(self) -> list[str]:
        """The liveness properties that no recovery has checked, because their condition never occurred."""
        if not self.plan.recovery_steps or not self.simulation.runs or self.verdict is Verdict.VIOLATED:
            return []
        return untriggered(self.case.liveness, self.simulation.evaluated)

    @property
    def found_by_macro_steps(self) -> bool:
        """Whether a macro-step search found the violation."""
        return any(search.violation is not None for search in self.macro_searches)

    @property
    def default_weights(self) -> Mapping[str, float]:
        """The weights of every second plain random walk, for action kinds without an explicit weight.

        They are reported for every strategy, although `Strategy.FAILURES` makes no such walks.
        """
        weights = self.simulation.odd_weights
        return {kind: weight for kind, weight in weights.items() if kind not in self.plan.weights}

    @property
    def interrupted(self) -> bool:
        if self.wide is not None and self.wide.simulation.interrupted:
            return True
        return self.simulation.interrupted or any(search.interrupted for search in self.macro_searches)

    @property
    def exit_code(self) -> int:
        if self.interrupted:
            return INTERRUPTED
        is_lasso = self.trace is not None and self.trace.loop is not None
        return LIVENESS_VIOLATED if is_lasso or _has_stalled(self.simulation) else self.verdict.exit_code

    def as_json(self) -> Json:
        """Return the report as one JSON object."""
        simulation, shortened = self.simulation, self.shortened
        calls = self.rule_calls
        failure = self.trace or simulation.unmet
        failed = () if failure is None else (str(failure.property),)
        report = {
            "verdict": self.verdict.value,
            "scenario": self.case.name,
            "parameters": self.case.shown_parameters,
            "mutant": self.case.mutant,
            "engine": "simulation",
            "strategy": self.plan.strategy.value,
            "weights": dict(self.plan.weights),
            "every_other_run": dict(self.default_weights),
            "seed": self.plan.seed,
            "runs": simulation.runs,
            "steps": simulation.steps,
            "seconds": round(simulation.seconds, 3),
            "stopped_by": simulation.stopped_by,
            "kinds": dict(simulation.kinds),
            "witnesses": dict(simulation.witnesses),
            "remarks": self.case.remarks(),
            "never_occurred": [*self.unexercised, *self.uncalled_overrides],
            "calm": [
                {
                    "late": search.late,
                    "states": search.states,
                    "depth": search.depth,
                    "stopped_by": search.stopped_by,
                }
                for search in self.macro_searches
            ],
            "unmet": None
            if simulation.unmet is None
            else {
                "property": simulation.unmet.property,
                "message": simulation.unmet.violation.message,
                "fair_steps": simulation.unmet.recovery_steps,
                "steps": list(map(str, simulation.unmet.violation.actions)),
            },
            "inconclusive_recoveries": simulation.inconclusive,
            "untriggered": self.untriggered,
            "recovery_goals": simulation.recovery.statistics(failed) if simulation.recovery else None,
            "failed_run": simulation.failed_run,
            "found_steps": shortened and shortened.found,
            "shrunk_steps": shortened and shortened.shrunk,
            "shortest": shortened and shortened.shortest,
            "wide": self.wide.as_json() if self.wide else None,
            "faults_off": faults_off(self.case),
            "mutant_rule": calls.as_json() if calls else None,
            "trace": self.trace.as_json() if self.trace else None,
            "answer": resolve_name(COMPONENTS["simulation answer"])(self).as_json(),
        }
        return without_templates(report)


def simulate(
    scenario: Scenario | str,
    given: Mapping[str, object],
    plan: Plan,
    *,
    property: str | None = None,  # noqa: A002  # matches --property
    on_progress: ProgressCallback = ignore_progress,
    never: Collection[str] = (),
    open_checkpoint: CheckpointOpener | None = None,
    memory: int | None = None,
    default_recovery: bool = False,
    **more: Any,
) -> SimulationReport:
    """Run a scenario at random according to `plan`, and shrink any failing run.

    `memory` is a limit in bytes, or None for the default. The other arguments and the exceptions are those
    of `seatrial.checker.check.check`. `default_recovery` takes the length of recoveries from the scenario.
    """
    deadline, budget = time_limit(plan.seconds), Budget(Limits(seconds=plan.seconds, memory=memory))
    settings = CaseSettings(scenario, given, property=property, is_random=True, **more)
    settings, selected_goals, other_goals = split_selection(settings)
    try:
        case = budget.call(partial(build_case, settings))
    except LimitReached as error:
        simulation = Simulation(0, 0, 0.0, {}, {}, stop=error.stop.while_building())
        return SimulationReport(unbuilt_case(settings), plan, simulation, None, None)
    if default_recovery or (selected_goals and not plan.recovery_steps):
        plan = evolve(plan, recovery_steps=case.scenario.recovery_steps)
    _check_property(case, plan, property)
    check_never(case, never)
    _check_goals(case, selected_goals, never)
    check_weights(case.system, plan.weights, case.name)
    never = {*never, *disabled_kinds(plan.weights), *other_goals}
    shortened, trace = None, None
    identity: dict[str, Json] = {
        "scenario": case.name,
        "mutant": case.mutant,
        "property": property,
        "steps": plan.steps,
        "seed": plan.seed,
        "strategy": plan.strategy.value,
        "weights": {**plan.weights},
        "recovery steps": plan.recovery_steps,
        **case.settings(),
    }
    wide: WideRuns | None = None

    @cache
    def run_wide() -> WideRuns | None:
        chosen = {*given, *given_parameters(settings.start_from)}
        return _walk_widened(case, chosen, plan, on_progress, budget, never=never) if plan.runs else None

    with (
        deadline,
        case.checking_determinism(),
        keeping_failure() as shrinking,
        nullcontext() if open_checkpoint is None else closing(open_checkpoint(identity)) as checkpoint,
    ):
        simulation, searches = _explore(
            case, plan, on_progress, checkpoint, budget, run_wide=run_wide, never=never
        )
        found = searches[-1].violation if searches and searches[-1].violation else simulation.violation
        found = (case.start.violation if case.start else None) or found
        missing: tuple[str, ...] = ()
        unexercised = _unexercised(case, simulation, never) if simulation.runs else ()
        if (
            found is None
            and simulation.unmet is None
            and not simulation.interrupted
            and not any(search.interrupted for search in searches)
        ):
            missing, found = confirm_vacuity(case, unexercised, never) if simulation.runs else ((), None)
            wide = run_wide() if found is None else None
        if wide is not None:
            still_unexercised = _unexercised(case, wide.simulation, never)
            unexercised = tuple(name for name in unexercised if name in still_unexercised)
            missing = tuple(name for name in missing if name in still_unexercised)
            found = wide.simulation.violation
            simulation = _with_recoveries_of(wide.simulation, simulation)
        case = case.with_notes(*case.review(found))
        if found is not None:
            failed = case if wide is None else wide.case
            violation, shortened = _shorten(failed, found, memory) if found.loop is None else (found, None)
            trace = failed.trace_of(violation)
        else:
            simulation, trace = _shorten_recovery(simulation)
        if checkpoint is not None:
            is_violated = _is_violated(simulation, trace)
            checkpoint.record_verdict("violated" if is_violated else "incomplete")
    if shrinking.is_interrupted:
        simulation = evolve(simulation, stop=CTRL_C)
    if trace is not None and settings.mutant is not None:
        assert_replays(trace)
    return SimulationReport(
        case,
        plan,
        simulation,
        shortened,
        trace,
        searches,
        missing or unexercised,
        bool(missing),
        wide,
    )


def _check_property(case: Case, plan: Plan, name: str | None) -> None:
    """Raise WrongUsage if the plan cannot check the selected property."""
    if plan.recovery_steps:
        check_has_liveness(case, "--recovery-steps")
    elif case.liveness and name is not None:
        remedy = "add --recovery-steps" if plan.runs else "replace --strategy with --recovery-steps"
        raise WrongUsage(
            f"{name} is a liveness property, which finite runs cannot violate; use seatrial check, "
            f"or {remedy}"
        )
    if case.witness is not None:
        raise WrongUsage(
            f"{name} is a witness, and simulate only counts the runs that reach it; "
            "use seatrial check to see such a run"
        )


def _check_goals(case: Case, goals: Collection[str], never: Collection[str]) -> None:
    """Raise WrongUsage if no recovery would judge a selected goal."""
    recovery = case.recovery() if goals else None
    for name in goals:
        if recovery is not None and (name in never or name not in recovery.goals):
            raise WrongUsage(
                f"{name} would not be checked; remove it from --never, and allow the operation that it judges"
            )


def _unexercised(case: Case, simulation: Simulation, never: Collection[str]) -> tuple[str, ...]:
    reached = {name for name, runs in simulation.witnesses.items() if runs}
    return find_unexercised(
        case, never, reached=reached, evaluated=simulation.evaluated, taken=simulation.kinds
    )


def _walk_widened(
    case: Case,
    given: Collection[str],
    plan: Plan,
    on_progress: ProgressCallback,
    budget: Budget,
    *,
    never: Collection[str],
) -> WideRuns | None:
    """Make runs with wide bounds and, unless they fail, with the faults that are off by default too.

    The faults get runs of their own, because they make a bug that needs none rarer.
    """
    values = wide_values(case, given)
    faults = fault_values(case, given)
    if values and faults and plan.seconds:  # the two series share their part of the time
        plan = evolve(plan, seconds=plan.seconds / 2)
    wide = _walk_wide(partial(case.rebuilt, values), plan, on_progress, budget, never) if values else None
    if not faults or (wide and (wide.simulation.failed_run is not None or wide.simulation.interrupted)):
        return wide
    faulty = _walk_wide(partial(case.rebuilt, {**values, **faults}), plan, on_progress, budget, never)
    if wide is None or faulty is None or faulty.simulation.failed_run is not None:
        return faulty or wide
    return WideRuns(faulty.case, _both(wide.simulation, faulty.simulation))


def _both(first: Simulation, second: Simulation) -> Simulation:
    """Add the counts of two series of runs that have passed."""
    return evolve(
        _with_recoveries_of(first, second),
        runs=first.runs + second.runs,
        steps=first.steps + second.steps,
        kinds={name: count + first.kinds.get(name, 0) for name, count in second.kinds.items()},
        witnesses={name: count + first.witnesses.get(name, 0) for name, count in second.witnesses.items()},
        evaluated=first.evaluated | second.evaluated,
    )


def _walk_wide(
    build: Callable[[], Case],
    plan: Plan,
    on_progress: ProgressCallback,
    budget: Budget,
    never: Collection[str],
) -> WideRuns | None:
    """Perform the wide runs. Return None if a limit prevents building the model."""
    try:
        case = budget.call(build)
    except LimitReached:
        return None
    seconds = None if plan.seconds is None else plan.seconds * WIDE_SHARE
    plan = evolve(plan, runs=ceil(plan.runs * WIDE_SHARE), seconds=seconds)
    # The length of a fair schedule suits the first bounds, so liveness properties are left out.
    with case.checking_determinism():
        return WideRuns(case, walk_case(case, plan, never, on_progress=on_progress, memory=budget.memory))


def _explore(
    case: Case,
    plan: Plan,
    on_progress: ProgressCallback,
    checkpoint: Checkpoint | None,
    budget: Budget,
    *,
    run_wide: Callable[[], WideRuns | None],
    never: Collection[str],
) -> tuple[Simulation, tuple[MacroStepResult, ...]]:
    """Run the random walks, then the macro-step searches.

    With a time limit, the searches start after a third of it, and the walks resume if they finish early.
    Either could use up the time, so the wide runs then come before the searches. `run_wide` runs only once.
    """
    memory = budget.memory
    if checkpoint is not None and checkpoint.resume_point:
        probe_of(case.mutant).has_run = True  # the stored runs may have called it
    searches: tuple[MacroStepResult, ...] | None = None

    def after_batch(witnesses: Mapping[str, int]) -> bool:
        nonlocal searches
        if plan.seconds is None or budget.seconds_left > plan.seconds * 2 / 3:
            return False
        if any(witnesses.get(prop.name) for prop in case.secondary):
            return True  # leave time for the second walk below
        if (wide := run_wide()) and (wide.simulation.failed_run is not None or wide.simulation.interrupted):
            searches = ()
            return True
        if searches is None:
            searches = _run_macro_searches(case, plan, budget, on_progress)
        return any(search.violation or search.interrupted for search in searches)

    simulation = walk_case(
        case.without_secondary(),
        plan,
        never,
        on_progress=on_progress,
        checkpoint=checkpoint,
        memory=memory,
        after_batch=after_batch,
        liveness=case.liveness,
    )
    # Secondary properties did not stop the first pass. If nothing else failed, rerun to get their trace.
    secondary = [prop for prop in case.secondary if simulation.witnesses.get(prop.name)]
    if secondary and simulation.failed_run is None and not simulation.interrupted:
        simulation = walk(case.system, case.checked, plan, on_progress, memory=memory, liveness=case.liveness)
    witnesses = {
        name: runs
        for name, runs in simulation.witnesses.items()
        if name not in case.scenario.independent_properties
    }
    if searches is None and simulation.failed_run is None and not simulation.interrupted:
        wide = None if plan.seconds is None or plan.late is None else run_wide()
        if wide is None or not wide.simulation.interrupted:
            searches = _run_macro_searches(case, plan, budget, on_progress)
    return evolve(simulation, witnesses=witnesses), searches or ()


def _run_macro_searches(
    case: Case, plan: Plan, budget: Budget, on_progress: ProgressCallback
) -> tuple[MacroStepResult, ...]:
    """Run macro-step searches with 0, 1, … delayed messages, until a violation or the time limit."""
    has_messages = any(kind.for_message for kind in case.system.kinds)
    if plan.late is None or (plan.runs and not has_messages):
        return ()
    max_late = plan.late if has_messages else 0
    # Imported late because the kernels are slow to load.
    from seatrial.checker.fuzzing.macro_search import search_macro_steps  # noqa: PLC0415
    from seatrial.checker.search.compiled.kernels import is_cached  # noqa: PLC0415

    searches: list[MacroStepResult] = []
    if not is_cached("expand_macro_steps"):
        search_macro_steps(case.system, (), 0, Limits(states=1))
    for late in range(max_late + 1):
        if not budget.seconds_left:
            break
        share = budget.seconds_left / (1 if late == max_late else 2)
        limits = evolve(
            MACRO_STEP_LIMITS if plan.seconds is None else Limits(seconds=share), memory=budget.memory
        )
        abstraction = case.scenario.description.projection
        searches.append(
            search_macro_steps(
                case.system,
                case.without_secondary().checked,
                late,
                limits,
                on_progress=on_progress,
                look=abstraction,
            )
        )
        if searches[-1].violation is not None or searches[-1].interrupted:
            break
    return tuple(searches)


def _with_recoveries_of(wide: Simulation, first: Simulation) -> Simulation:
    """Return the first runs with the results of the wide runs' recovery checks."""
    if wide.unmet is not None:
        return evolve(first, unmet=wide.unmet, failed_run=first.runs + wide.runs - 1, recovery=wide.recovery)
    if first.recovery is not None and wide.recovery is not None:
        first.recovery.add(wide.recovery.statistics())
    return first


def _has_stalled(simulation: Simulation) -> bool:
    """Return whether a recovery has given up on a goal in `Procedure.statements`."""
    unmet = simulation.unmet
    goals = simulation.recovery.procedure.statements if simulation.recovery else {}
    return unmet is not None and unmet.kind is FindingKind.STALL and unmet.property in goals


def _is_violated(simulation: Simulation, trace: Trace | None) -> bool:
    if _has_stalled(simulation):
        return True
    return trace is not None or (simulation.unmet is not None and simulation.unmet.is_violation)


def _shorten_recovery(simulation: Simulation) -> tuple[Simulation, Trace | None]:
    """Shrink a failed recovery, if there is one. Also return its trace, if it can have one."""
    unmet = simulation.unmet
    if simulation.recovery is None or unmet is None or unmet.kind is FindingKind.LIVENESS:
        return simulation, None
    unmet = simulation.recovery.shrink(unmet)
    return evolve(simulation, unmet=unmet), simulation.recovery.trace_of(unmet)


def _shorten(case: Case, violation: Violation, memory: int | None) -> tuple[Violation, ShrinkResult]:
    """Shrink a run, and then search briefly for a shorter one that violates the same property."""
    violated = [prop for prop in case.checked if prop.name == violation.property]
    shorter = shrunk(case, violation)
    lengths = len(violation.actions), len(shorter.actions)
    if not shorter.actions:
        return shorter, ShrinkResult(*lengths)
    stopped_by: str | None = CTRL_C.text
    with until_interrupted():
        begin_attempt(len(shorter.actions))
        # Unless a limit stops it, this search finds the shrunk run or a shorter one.
        result = Engine().search(
            case.system, violated, evolve(CONFIRM, depth=len(shorter.actions), memory=memory)
        )
        if result.interrupted:
            raise KeyboardInterrupt
        if result.violation is not None:
            return result.violation, ShrinkResult(*lengths)
        assert result.stopped_by is not None, "a complete search to this depth must find the violation"
        stopped_by = result.stopped_by
    return shorter, ShrinkResult(*lengths, stopped_by)
