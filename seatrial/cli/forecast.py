"""Warn early about a search that is unlikely to finish."""

from attrs import define

from seatrial.checker.search.verdict import Progress, ProgressCallback
from seatrial.cli.streams import print_error
from seatrial.core.scenario import Scenario

PATIENCE = 5.0
"""Seconds of one search before any warning. Even a small search grows quickly in its first levels."""

GROWING_SHARE = 0.3
"""A level with this share of all states so far is about 1.4 times as large as the one before."""

MAX_QUICK_EVENTS = 2


def with_forecast(
    on_progress: ProgressCallback, scenario: Scenario, events: int | None, workers: int = 1
) -> ProgressCallback:
    """Add the warning that suits a search to its progress callback."""
    if events is not None:
        warning = f"--events {events} may take minutes or more, since each event multiplies the time"
        return (
            Forecast(on_progress, warning, is_known_large=True) if events > MAX_QUICK_EVENTS else on_progress
        )
    if scenario.failure_model():
        warning = (
            "a search of every state of a whole cluster is unlikely to finish; "
            "use --events 1, or seatrial simulate"
        )
        if workers > 1:
            warning += ". --workers counts CPUs; for the cluster's size, use --worker-nodes"
        return Forecast(on_progress, warning, is_known_large=True)
    return Forecast(
        on_progress,
        "this search still grows quickly, and is unlikely to finish soon; lower the bounds, set "
        "--time-limit, or use seatrial simulate. Ctrl-C prints the result so far",
    )


@define
class Forecast:
    """A progress callback that prints `warning` once, if a search is known to be large or keeps growing."""

    on_progress: ProgressCallback
    warning: str | None
    is_known_large: bool = False
    _depth: int = 0
    _is_growing: bool = False

    def __call__(self, progress: Progress) -> None:
        if progress.depth != self._depth:
            self._depth = progress.depth
            self._is_growing = progress.depth > 0 and progress.frontier >= GROWING_SHARE * progress.states
        if self.warning and (self.is_known_large or (self._is_growing and progress.seconds >= PATIENCE)):
            print_error(self.warning)
            self.warning = None
        self.on_progress(progress)
