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
from seatrial.checker.fuzzing._sampling import sample
from seatrial.checker.fuzzing.execution import Violated
from seatrial.checker.fuzzing.plan import disabled_kinds
from seatrial.checker.fuzzing.state_machine import NotRecovered
from seatrial.checker.search._stop import CTRL_C
from seatrial.core._note import Note, NoteKind, Output
from seatrial.testing.counterexample import explain_finding, save_trace
from seatrial.testing.coverage import Coverage
from seatrial.testing.models import Model, Models
from seatrial.testing.sizes import InvalidCombination, Size, weight

ESCALATION_SHARE = 0.4
"""The effort with which a default test spends the fault budgets, as a share of that of a check."""

MAX_SIZES = 4
"""The budgets are spent at each of up to this many sizes. Of more, the smallest and the largest are used."""


def run_sampled_searches(models: Models, coverage: Coverage, effort: float, *, is_strict: bool) -> None:
    """Fail at a violation, or at a stall if the test checks recovery. Any other finding warns or fails."""
    __tracebackhide__ = True
    fuzz = models.fuzz
    if not coverage.sizes:
        return
    model = models.select(max(coverage.sizes, key=weight))
    if models.sizes.scenario.sampled_groups({}):
        sizes = reversed(models.sizes.with_largest_budgets())
        _sample_sizes(models, next(_valid_models(models, sizes), model), coverage, effort)
    elif has_users_code(model.case) and model.case.scenario.failure_model():
        _spend_budgets(models, model, coverage, effort * ESCALATION_SHARE)
    finding = coverage.samples.finding if coverage.samples else None
    if coverage.samples and coverage.samples.stop == CTRL_C and not (finding and finding.is_verdict):
        raise KeyboardInterrupt
    if finding is None:
        return
    kinds = {action.kind for action in finding.violation.actions}
    is_unrecovered = (
        not finding.is_unsafe and model.recovery and kinds.isdisjoint(disabled_kinds(fuzz.weights))
    )
    if finding.is_verdict or is_unrecovered or is_strict:
        is_stall = is_unrecovered or not (finding.is_unsafe or finding.is_verdict)
        failure = NotRecovered(finding) if is_stall else Violated(finding.violation)
        explain_finding(failure, finding, Path(fuzz.traces))
        coverage.add_failure(failure)
        raise failure
    lines = [finding.sentence]
    if finding.case and finding.case.name != model.case.name:
        lines.append(f"This was found in {finding.case.name}, which the mutant selected.")
    if finding.case and finding.trace:
        lines.append(save_trace(finding.case, finding.trace, Path(fuzz.traces)))
    if not finding.is_unsafe and fuzz.recovery_steps is None:
        lines.append("To skip the check for stalls, set recovery_steps = 0.")
    coverage.notes.append(Note(finding.note_kind, "\n".join(lines), outputs=Output.WARNING))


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
