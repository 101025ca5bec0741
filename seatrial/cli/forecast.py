"""Warn early about a search that is unlikely to finish."""

import shlex
from collections.abc import Mapping, Sequence
from math import inf

from attrs import define

from seatrial.checker.search.verdict import Progress, ProgressCallback
from seatrial.cli.streams import print_error
from seatrial.core.errors import WrongUsage
from seatrial.core.scenario import Scenario
from seatrial.render.text.next_step import format_option

PATIENCE = 5.0
"""Seconds that a search may go on beyond `SMALL_STATES` without a warning."""

SMALL_STATES = 10_000
SMALL_PATIENCE = 30.0
"""Seconds before a warning about a smaller search, which may be compiling or have costly states."""

MAX_QUICK_EVENTS = 2


def with_forecast(
    on_progress: ProgressCallback,
    scenario: Scenario,
    events: int | None,
    workers: int = 1,
    advice: Sequence[str] = (),
) -> "Forecast":
    """Add the warning that suits a search to its progress callback."""
    if events is not None:
        warning = f"--events {events} may take minutes or more, since each event multiplies the time"
        return Forecast(on_progress, warning if events > MAX_QUICK_EVENTS else None, is_known_large=True)
    if scenario.failure_model():
        warning = (
            "a search of every state of a whole cluster is unlikely to finish; "
            "use --events 1, or seatrial simulate"
        )
        if workers > 1:
            warning += ". --workers counts CPUs; for the cluster's size, use --worker-nodes"
        return Forecast(on_progress, warning, is_known_large=True)
    warning = "this search is large, and may take minutes or more. Ctrl-C prints the result so far"
    return Forecast(on_progress, warning, advice=advice)


def quicker_commands(
    name: str, scenario: Scenario, given: Mapping[str, object], options: Sequence[tuple[str, str | None]]
) -> list[str]:
    """Return lines on how to get an answer sooner. The commands keep those `options` that have a value."""
    try:
        values = scenario.with_defaults(scenario.complete(given))
    except WrongUsage:  # the search explains it
        return []
    chosen = [item for item in scenario.parameters if item.name in given]
    kept = [f"{option} {shlex.quote(value)}" for option, value in options if value]

    def command(verb: str, settings: Mapping[str, object]) -> str:
        typed = (format_option(item, settings[item.name]) for item in chosen)
        return " ".join(["    seatrial", verb, shlex.quote(name), *typed, *kept])

    def is_reduced(settings: Mapping[str, object]) -> bool:
        searches = scenario.reduced_searches(settings)
        return any(search.purpose and search.reduction and search.reduction.is_main for search in searches)

    raised = [
        item.option
        for item in chosen
        if item.metavar == "N" and (values[item.name] or 0) > (item.default_value(values) or 0)
    ]
    lines = [
        f"  Lower {' or '.join(raised) or 'the bounds'}, or try random runs:",
        f"{command('simulate', given)} --time-limit 10",
    ]
    if (
        [item.name for item in chosen if not item.is_fault] == ["servers"]
        and "--servers" in raised
        and not kept
    ):
        larger = {"servers": values["servers"] + 1}
        if is_reduced(values | larger) and not is_reduced(values):
            lines += [
                "  One more server gets a faster exhaustive search:",
                command("check", {**given, **larger}),
            ]
    return lines


@define
class Forecast:
    """A progress callback that prints `warning` once, if a search is known to be large or keeps going."""

    on_progress: ProgressCallback
    warning: str | None
    is_known_large: bool = False
    advice: Sequence[str] = ()
    _deadline: float = SMALL_PATIENCE
    _earlier_seconds: float = 0.0
    _check_deadline: float = inf

    def __call__(self, progress: Progress) -> None:
        if progress.states >= SMALL_STATES:
            self._deadline = min(self._deadline, progress.seconds + PATIENCE)
        deadline = min(self._deadline, self._check_deadline - self._earlier_seconds)
        if self.warning and (self.is_known_large or progress.seconds >= deadline):
            print_error(self.warning, self.advice)
            self.warning = None
        self.on_progress(progress)

    def end_search(self, seconds: float, *, will_restart: bool) -> None:
        """Note the end of one search. If it restarts after the further ones, their time counts as its own."""
        self._earlier_seconds += seconds
        self._deadline = SMALL_PATIENCE
        if will_restart:
            self._check_deadline = PATIENCE
