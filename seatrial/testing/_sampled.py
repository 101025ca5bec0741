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
from seatrial.checker.fuzzing.execution import Violated
from seatrial.checker.fuzzing.plan import disabled_kinds
from seatrial.checker.fuzzing.sampling import Sampling, series_of
from seatrial.checker.fuzzing.series import Subject
from seatrial.checker.fuzzing.state_machine import NotRecovered
from seatrial.checker.search.stop import CTRL_C
from seatrial.checker.start import given_parameters
from seatrial.core.note import Note, NoteKind, Output
from seatrial.core.strategy import Generator, strategy_of
from seatrial.testing.counterexample import explain_finding
from seatrial.testing.coverage import Coverage
from seatrial.testing.models import Model, Models
from seatrial.testing.sizes import InvalidCombination, Size, weight

ESCALATION_SHARE = 0.4
"""The effort with which a default test spends the fault budgets, as a share of that of a check."""

MIN_FAULTY_SHARE = 1 / 3
BUILT_IN_FAULTY_SHARE = 1 / 30
"""The same for the walks with faults: the least for the user's code, and that for seatrial's own."""

MAX_SIZES = 4
"""The budgets are spent at each of up to this many sizes. Of more, the smallest and the largest are used."""


def run_sampled_searches(models: Models, coverage: Coverage, effort: float) -> None:
    """Make the sampled runs of a test, and raise if one violates a property or stalls."""
    __tracebackhide__ = True
    if not coverage.sizes:
        return
    tried = models.select(max(coverage.sizes, key=weight))
    strategy = strategy_of(models.sizes.scenario)
    sampling = Sampling()
    if strategy.offers(Generator.STORIES):
        _sample_sizes(sampling, models, tried, coverage, effort)
    elif strategy.offers(Generator.INCIDENTS) and tried.case.has_users_code:
        _spend_budgets(sampling, models, tried, effort * ESCALATION_SHARE)
    coverage.samples = sampling.samples()
    sampled = (series.subject.case.name for series in sampling.series if series.counts.runs)
    coverage.sampled_scenarios += dict.fromkeys(sampled)
    if finding := sampling.finding:
        is_stall = finding.is_stall or (not finding.is_unsafe and tried.recovery)
        failure = NotRecovered(finding) if is_stall else Violated(finding.violation)
        explain_finding(failure, finding, Path(models.fuzz.traces))
        coverage.add_failure(failure)
        raise failure
    if sampling.stop == CTRL_C:
        raise KeyboardInterrupt


def _valid_models(models: Models, sizes: Iterable[Size]) -> Iterator[Model]:
    """Yield the model of each size whose values do not contradict each other."""
    for size in sizes:
        with suppress(InvalidCombination):
            yield models.select(size)


def _spend_budgets(sampling: Sampling, models: Models, tried: Model, effort: float) -> None:
    """Spend a cluster's fault budgets at several sizes, up to a finding. `tried` is a fallback.

    The largest size is not enough, because a budget may suffice to lose all workers only of a small cluster.
    """
    fuzz = models.fuzz
    never = fuzz.never if tried.recovery else [goal.name for goal in tried.case.scenario.settled_goals()]
    sizes = models.sizes.with_largest_budgets()
    if len(sizes) <= MAX_SIZES:
        chosen = list(_valid_models(models, sizes)) or [tried]
    else:
        chosen = [next(_valid_models(models, order), tried) for order in (sizes, reversed(sizes))]
    for model in chosen:
        subject = Subject(model.case, {}, never, disabled_kinds(fuzz.weights))
        if not sampling.finding:
            sampling.run(series_of(subject, Generator.INCIDENTS), effort)


def _sample_sizes(
    sampling: Sampling, models: Models, tried: Model, coverage: Coverage, effort: float
) -> None:
    """Add the faults that the test has not set, and then try other sizes and the mutant's other scenarios."""
    fuzz = models.fuzz
    sizes = models.sizes
    model = next(_valid_models(models, reversed(sizes.with_largest_budgets())), tried)
    given = sizes.given(model.size)
    subject = Subject(model.case, given, fuzz.never, disabled_kinds(fuzz.weights), fuzz.recovery_steps != 0)
    kept = dict.fromkeys({*given, *given_parameters(sizes.settings.start_from)})
    share = max(effort, MIN_FAULTY_SHARE) if model.case.has_users_code else BUILT_IN_FAULTY_SHARE
    sampling.run(series_of(evolve(subject, given=kept), Generator.FAULTY_WALKS), share)
    related = try_related(
        sizes.settings,
        lambda settings: build_case(evolve(settings, given=given, is_random=False)),
        lambda note: coverage.notes.append(Note(NoteKind.WARNING, note.text, outputs=Output.WARNING)),
    )
    for case in chain([model.case], related):
        sampling.run(series_of(evolve(subject, case=case), Generator.STORIES), effort)
        if sampling.finding or sampling.stop:
            break
