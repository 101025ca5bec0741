"""Make the seeded random runs of a check without its searches."""

from seatrial.checker.fuzzing.sampling import MAX_FAILURES, Sampling, runs_of
from seatrial.checker.fuzzing.source_runs import Subject
from seatrial.core.strategy import Generator


def sample(case, given, generator=Generator.SCRIPTS, *, effort=1, max_failures=MAX_FAILURES, disabled=()):
    """Run the scenario's sources that have one generator, and return the `Sampling`."""
    sources = runs_of(Subject(case, given, disabled=disabled), generator)
    return Sampling(max_failures).continued(sources, effort)


def story_checks(case, given):
    """Yield the `RecoveryCheck` that plays the stories of each size."""
    for runs in runs_of(Subject(case, given), Generator.SCRIPTS):
        if runs.open():
            yield runs.check


def switch_off(monkeypatch, runs):
    """Leave one kind of random runs out of every check."""
    monkeypatch.setattr(runs, "open", lambda _: None)
