"""Warn early about a search that is too large, and name a command that gives an answer."""

import shlex
from collections.abc import Mapping, Sequence
from math import inf
from typing import Any

from attrs import define

from seatrial.checker.search.verdict import Progress, ProgressCallback
from seatrial.cli.streams import print_error
from seatrial.core.errors import WrongUsage
from seatrial.core.lists import read_names
from seatrial.core.parameter import is_lower
from seatrial.core.scenario import Scenario
from seatrial.core.strategy import strategy_of
from seatrial.render.text.next_step import MAX_QUICK_EVENTS, format_options

PATIENCE = 5.0
"""Seconds that a search may go on beyond `SMALL_STATES` without a warning."""

SMALL_STATES = 10_000
SMALL_PATIENCE = 30.0
"""Seconds before a warning about a smaller search, which may be compiling or have costly states."""

SINGLE_OPTIONS = {"mutant": "--mutant", "property_name": "--property", "start_from": "--start-from"}
REPEATED_OPTIONS = {"properties": "--add-property", "never": "--never"}
"""The options of ``check`` that ``simulate`` needs for the same question, by the name of their argument."""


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
            "a search of every state of the full Kubernetes model is unlikely to finish; "
            "use --method events, or seatrial simulate"
        )
        if workers > 1:
            warning += ". --workers counts CPUs; for the cluster's size, use --worker-nodes"
        return Forecast(on_progress, warning, is_known_large=True)
    warning = "this search is large, and may take minutes or more. Ctrl-C prints the result so far"
    return Forecast(on_progress, warning, advice=advice)


def refuse_oversized(scenario: Scenario, given: Mapping[str, object]) -> None:
    """Raise WrongUsage with a valid command, if the only mistake is a size above its maximum."""
    try:
        scenario.complete(given)
    except WrongUsage as error:
        for item in scenario.parameters:
            value = given.get(item.name)
            is_oversized = isinstance(value, int) and is_lower(item.maximum, value)
            has_own_advice = str(error) != str(item.invalid(value, item.range))
            largest = {**given, item.name: item.maximum}
            if is_oversized and not has_own_advice and _values(scenario, largest):
                raise WrongUsage(f"{error}, as in {_command('check', scenario, largest)}") from error


def quicker_commands(
    scenario: Scenario, given: Mapping[str, object], options: Mapping[str, Any]
) -> list[str]:
    """Return lines on how to get an answer sooner. `options` are the search options given to ``check``."""
    values = _values(scenario, given)
    if values is None:  # the search explains it
        return []
    chosen = [item for item in scenario.parameters if item.name in given]
    bounds = " or ".join(_costly_options(scenario, given, options)) or "the bounds"
    if not _can_simulate(scenario, options):
        return [f"  Lower {bounds}, or set --time-limit."]
    lines = [f"  Lower {bounds}, or try random runs:", f"    {_simulation(scenario, given, options)}"]
    sizes = [item.name for item in chosen if not item.is_fault]
    has_faults = any(item.is_fault and values[item.name] != 0 for item in chosen)
    may_gain = has_faults and options.keys() <= {"workers"}  # without faults, four servers are quicker
    if may_gain and sizes == ["servers"] and isinstance(values["servers"], int):
        larger = {**given, "servers": values["servers"] + 1}
        if _is_reduced(scenario, larger) and not _is_reduced(scenario, given):
            lines += [
                "  One more server gets a faster exhaustive search:",
                f"    {_command('check', scenario, larger)}",
            ]
    return lines


def is_routine(scenario: Scenario, given: Mapping[str, object], options: Mapping[str, Any]) -> bool:
    """Return whether a check only runs the reduced searches that the scenario has chosen for its size."""
    is_reduced = options.keys() <= {"workers"} and _is_reduced(scenario, given)
    return is_reduced and not _costly_options(scenario, given, options)


def _costly_options(scenario: Scenario, given: Mapping[str, object], options: Mapping[str, Any]) -> list[str]:
    """Return the options that are above their defaults. With a reduction, fewer servers are no quicker."""
    values = scenario.with_defaults(scenario.complete(given))
    names = set(given)
    if options.keys() <= {"workers"} and _is_reduced(scenario, given):
        names.discard("servers")
    chosen = (item for item in scenario.parameters if item.name in names and item.metavar == "N")
    return [item.option for item in chosen if is_lower(item.default_value(values), values[item.name])]


def _values(scenario: Scenario, given: Mapping[str, object]) -> dict[str, Any] | None:
    """Return the value of every parameter, or None if the given ones are invalid."""
    try:
        return scenario.with_defaults(scenario.complete(given))
    except WrongUsage:
        return None


def _is_reduced(scenario: Scenario, given: Mapping[str, object]) -> bool:
    values = _values(scenario, given)
    searches = strategy_of(scenario).reduced_searches(values) if values else ()
    return any(search.purpose and search.reduction and search.reduction.is_main for search in searches)


def _can_simulate(scenario: Scenario, options: Mapping[str, Any]) -> bool:
    """Return whether the question is about safety, and not about a deadlock, a witness or liveness."""
    selected = read_names(options["property_name"]) if options.get("property_name") else []
    safety = {prop.name for prop in scenario.properties if not prop.is_witness}
    return safety.issuperset(selected) and not options.get("deadlock")


def _simulation(scenario: Scenario, given: Mapping[str, object], options: Mapping[str, Any]) -> str:
    kept = [(option, options[name]) for name, option in SINGLE_OPTIONS.items() if options.get(name)]
    kept += [(option, value) for name, option in REPEATED_OPTIONS.items() for value in options.get(name, ())]
    return " ".join([_command("simulate", scenario, given), *map(shlex.join, kept), "--time-limit 10"])


def _command(verb: str, scenario: Scenario, given: Mapping[str, object]) -> str:
    return f"seatrial {verb} {shlex.quote(scenario.name)} {format_options(scenario, given)}".rstrip()


@define
class Forecast:
    """A progress callback that prints `warning` once, if a search is known to be large or keeps going."""

    on_progress: ProgressCallback
    warning: str | None
    is_known_large: bool = False
    advice: Sequence[str] = ()
    _deadline: float = inf
    _earlier_seconds: float = 0.0
    _check_deadline: float = inf

    def __call__(self, progress: Progress) -> None:
        if progress.states >= SMALL_STATES:
            self._deadline = min(self._deadline, progress.seconds + PATIENCE)
        deadline = min(SMALL_PATIENCE, self._deadline, self._check_deadline - self._earlier_seconds)
        if self.warning and (self.is_known_large or progress.seconds >= deadline):
            print_error(self.warning, self.advice)
            self.warning = None
        self.on_progress(progress)

    def end_search(self, seconds: float, *, will_restart: bool) -> None:
        """Note the end of one search. If it restarts after the extra ones, their time counts as its own."""
        self._earlier_seconds += seconds
        self._deadline = inf
        if will_restart:
            self._check_deadline = PATIENCE
