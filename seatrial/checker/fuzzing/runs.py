"""Random runs of a case. ``simulate`` and every stage of a check that makes them call these functions."""

from collections.abc import Collection, Sequence
from typing import Any

from attrs import evolve

from seatrial.checker.case import Case, CaseSettings
from seatrial.checker.finding import Finding, FindingKind
from seatrial.checker.fuzzing.plan import Plan, Simulation, disabled_kinds
from seatrial.checker.fuzzing.recovery_check import recovery_check
from seatrial.checker.fuzzing.shrink import shrink
from seatrial.checker.fuzzing.walks import walk
from seatrial.checker.search.verdict import Violation
from seatrial.core.property import Property


def split_selection(settings: CaseSettings) -> tuple[CaseSettings, set[str], set[str]]:
    """Separate the goals of a recovery from the properties that the user has selected.

    Returns the settings without those goals, the selected goals, and the goals that the selection leaves out.
    """
    if settings.property is None:
        return settings, set(), set()
    names = settings.selected_names()
    goals = {goal.name for goal in settings.scenario.settled_goals()}
    if selected := goals.intersection(names):
        settings = evolve(settings, property=",".join(name for name in names if name not in goals) or None)
    return settings, selected, goals - selected


def run_at_random(
    case: Case, plan: Plan, memory: int | None = None, never: Collection[str] = ()
) -> Simulation:
    """Make the runs of a plan, and shrink the violation that ends them, if any. Ctrl-C propagates."""
    with case.checking_determinism():
        simulation = walk_case(case, plan, never, memory=memory)
        if simulation.interrupted:
            raise KeyboardInterrupt
        if simulation.violation is None:
            return simulation
        return evolve(simulation, violation=shrunk(case, simulation.violation))


def failure_of(case: Case, simulation: Simulation) -> Finding | None:
    """Return the failure that has ended the runs of a case. Unless it is in a recovery, it has a trace."""
    violation = simulation.violation
    if violation is None:
        return simulation.unmet and evolve(simulation.unmet, case=case)
    return Finding(FindingKind.VIOLATION, violation, case=case, trace=case.trace_of(violation))


def walk_case(case: Case, plan: Plan, never: Collection[str] = (), **options: Any) -> Simulation:
    """Make the runs of a plan, with the scenario's recovery check unless the plan has no steps for it.

    The recovery leaves out the goals in `never`. The `options` are those of `walk`.
    """
    recovery = recovery_check(case, plan.recovery_steps, never, disabled_kinds(plan.weights))
    return walk(case.system, case.checked, plan, recovery=recovery, **options)


def shrunk(case: Case, violation: Violation, others: Sequence[Property] = ()) -> Violation:
    """Return a run that violates the same property or one of the `others`, and has no needless step."""
    violated = next(prop for prop in case.checked if prop.name == violation.property)
    return shrink(case.system, violated, violation, others)
