"""The phase that fails a user's mutant if it violates no property, but stops making progress.

A protocol that does nothing is safe, so a search for violations passes it. A few seeded random runs, each
followed by the scenario's recovery check, reveal that.

This serves the scenarios that have `progress_checks` but no sampled searches, such as a user's own.
"""

from collections.abc import Collection
from collections.abc import Set as AbstractSet
from contextlib import suppress

from attrs import evolve

from seatrial.checker._finding import Samples
from seatrial.checker._phases.known import Known, is_open
from seatrial.checker._phases.question import Question
from seatrial.checker._phases.sampled import with_samples
from seatrial.checker.case import Case, build_case
from seatrial.core.errors import WrongUsage
from seatrial.registry.modules import is_reference

RUNS = 30
RECOVERY_STEPS = 2_000


def check_early(question: Question, known: Known) -> Known:
    """Check for progress now, if deepening will leave no time for it."""
    return _check(question, known) if question.fills_time_limit else known


def check(question: Question, known: Known) -> Known:
    """Check for progress, unless `check_early` has done so."""
    return known if question.fills_time_limit else _check(question, known)


def _check(question: Question, known: Known) -> Known:
    """Add the first run in which a user's mutant stalls or is unsafe, unless the correct rules fail too."""
    report = known.report
    case = report.case
    scenario = case.scenario
    is_users_mutant = is_reference(case.mutant)
    if not is_users_mutant or not is_open(report) or case.has_own_bounds or scenario.sampled_groups({}):
        return known

    assert case.origin is not None
    names = {prop.name for prop in case.checked}.difference(case.added)
    for parameters in scenario.progress_checks(scenario.complete(question.given)):
        # The mutant may be unusable with these parameters, which the user did not set.
        with suppress(WrongUsage):
            given = {**parameters, **question.given}
            wider = build_case(evolve(case.origin, given=given, property=None, properties=()))
            samples = _sample_mutant(wider, names, question.never)
            if samples.finding or samples.stop:
                return with_samples(question, evolve(known, samples=samples))
    return known


def _sample_mutant(case: Case, names: AbstractSet[str], never: Collection[str]) -> Samples:
    """Make runs that check the named properties, and return a failure that the correct rules do not have.

    A scenario's own property may rely on its usual bounds. If the correct rules violate it, it is left out.
    """
    samples = _sample(case, names, never)
    control = _sample(case.rebuilt({}, mutant=None), names, never) if samples.finding else Samples()
    if control.finding is None:
        return samples
    if control.finding.property in names:
        return _sample_mutant(case, names - {control.finding.property}, never)
    return Samples()


def _sample(case: Case, names: AbstractSet[str], never: Collection[str]) -> Samples:
    """Make the first runs of ``seatrial simulate``."""
    from seatrial.checker.fuzzing._runs import failure_of, run_at_random  # noqa: PLC0415  # slow to import
    from seatrial.checker.fuzzing.plan import Plan  # noqa: PLC0415

    if case.recovery() is None:
        return Samples()
    case = evolve(case, checked=tuple(prop for prop in case.checked if prop.name in names))
    simulation = run_at_random(case, Plan(runs=RUNS, recovery_steps=RECOVERY_STEPS), never=never)
    return Samples(finding=failure_of(case, simulation), stop=simulation.stop)
