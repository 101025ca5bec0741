"""The sampled searches that follow the examples of a `Fuzz` test.

Hypothesis does not store their failures. Their seeds and sizes therefore do not depend on the examples, so
that the next run of the test finds the same failure.
"""

from collections.abc import Iterable, Iterator
from contextlib import suppress
from itertools import chain
from pathlib import Path

from attrs import evolve

from seatrial.checker.case import build_case, try_related
from seatrial.checker.fuzzing._escalation import escalate, has_users_code
from seatrial.checker.fuzzing._faulty_runs import BUILT_IN_RUNS, MIN_RUNS, RUNS, sample_faults
from seatrial.checker.fuzzing._sampling import sample
from seatrial.checker.fuzzing.execution import Violated
from seatrial.checker.fuzzing.plan import disabled_kinds
from seatrial.checker.fuzzing.state_machine import NotRecovered
from seatrial.checker.search._stop import CTRL_C
from seatrial.checker.search.verdict import Limits
from seatrial.checker.start import given_parameters
from seatrial.core._note import Note, NoteKind, Output
from seatrial.core.strategy import strategy_of
from seatrial.testing.counterexample import explain_finding
from seatrial.testing.coverage import Coverage
from seatrial.testing.models import Model, Models
from seatrial.testing.sizes import InvalidCombination, Size, weight

ESCALATION_SHARE = 0.4
"""The effort with which a default test spends the fault budgets, as a share of that of a check."""

MAX_SIZES = 4
"""The budgets are spent at each of up to this many sizes. Of more, the smallest and the largest are used."""


def run_sampled_searches(models: Models, coverage: Coverage, effort: float) -> None:
    """Make the sampled runs of a test, and raise if one violates a property or stalls."""
    __tracebackhide__ = True
    fuzz = models.fuzz
    if not coverage.sizes:
        return
    model = models.select(max(coverage.sizes, key=weight))
    if strategy_of(models.sizes.scenario).sampled_groups({}):
        sizes = reversed(models.sizes.with_largest_budgets())
        largest = next(_valid_models(models, sizes), model)
        _sample_faults(models, largest, coverage, effort)
        if not (coverage.samples and (coverage.samples.finding or coverage.samples.stop)):
            _sample_sizes(models, largest, coverage, effort)
    elif has_users_code(model.case) and model.case.scenario.failure_model():
        _spend_budgets(models, model, coverage, effort * ESCALATION_SHARE)
    finding = coverage.samples.finding if coverage.samples else None
    if finding is not None:
        is_stall = finding.is_stall or (not finding.is_unsafe and model.recovery)
        failure = NotRecovered(finding) if is_stall else Violated(finding.violation)
        explain_finding(failure, finding, Path(fuzz.traces))
        coverage.add_failure(failure)
        raise failure
    if coverage.samples and coverage.samples.stop == CTRL_C:
        raise KeyboardInterrupt


def _valid_models(models: Models, sizes: Iterable[Size]) -> Iterator[Model]:
    """Yield the model of each size whose values do not contradict each other."""
    for size in sizes:
        with suppress(InvalidCombination):
            yield models.select(size)


def _spend_budgets(models: Models, tried: Model, coverage: Coverage, effort: float) -> None:
    """Spend a cluster's fault budgets at several sizes, up to a finding. `tried` is a fallback.

    The largest size is not enough, because a budget may suffice to lose all workers only of a small cluster.
    """
    fuzz = models.fuzz
    goals = [goal.name for goal in tried.case.scenario.settled_goals()]
    never = fuzz.never if tried.recovery else goals
    sizes = models.sizes.with_largest_budgets()
    if len(sizes) <= MAX_SIZES:
        chosen = list(_valid_models(models, sizes)) or [tried]
    else:
        chosen = [next(_valid_models(models, order), tried) for order in (sizes, reversed(sizes))]
    for model in chosen:
        samples = escalate(model.case, never, disabled_kinds(fuzz.weights), effort)
        if samples is None:
            continue
        coverage.add_samples(samples)
        if samples.finding or samples.stop:
            break


def _sample_faults(models: Models, model: Model, coverage: Coverage, effort: float) -> None:
    """Make runs with the faults that the test has not set."""
    case = model.case
    runs = max(round(RUNS * effort), MIN_RUNS) if has_users_code(case) else BUILT_IN_RUNS
    disabled = disabled_kinds(models.fuzz.weights)
    given = {*models.sizes.given(model.size), *given_parameters(models.sizes.settings.start_from)}
    samples = sample_faults(case, given, runs, Limits(), disabled)
    if samples.faulty:
        coverage.add_samples(samples)


def _sample_sizes(models: Models, model: Model, coverage: Coverage, effort: float) -> None:
    """Sample other sizes of the test's scenario and of those that its mutant selects, up to a finding."""
    fuzz = models.fuzz
    given = models.sizes.given(model.size)
    related = try_related(
        models.sizes.settings,
        lambda settings: build_case(evolve(settings, given=given, is_random=False)),
        lambda note: coverage.notes.append(Note(NoteKind.WARNING, note.text, outputs=Output.WARNING)),
    )
    for case in chain([model.case], related):
        samples = sample(
            case,
            given,
            never=fuzz.never,
            disabled=disabled_kinds(fuzz.weights),
            effort=effort,
            recovers=fuzz.recovery_steps != 0,
        )
        if samples is None:
            continue
        coverage.add_samples(samples)
        coverage.sampled_scenarios.append(case.name)
        if samples.finding or samples.stop:
            break
