"""Make the seeded random runs of a check without its searches."""

from seatrial.checker.fuzzing.sampling import MAX_FAILURES, Sampling, series_of
from seatrial.checker.fuzzing.series import Subject
from seatrial.core.strategy import Generator


def sample(case, given, generator=Generator.STORIES, *, effort=1, max_failures=MAX_FAILURES, disabled=()):
    """Run the scenario's sources that have one generator, and return the `Sampling`."""
    sampling = Sampling(max_failures)
    sampling.run(series_of(Subject(case, given, disabled=disabled), generator), effort)
    return sampling


def story_checks(case, given):
    """Yield the `RecoveryCheck` that plays the stories of each size."""
    for series in series_of(Subject(case, given), Generator.STORIES):
        if series.open():
            yield series.check


def switch_off(monkeypatch, series):
    """Leave one kind of series out of every check."""
    monkeypatch.setattr(series, "open", lambda _: None)
