"""Find the search over failures that reproduces an outage. That takes seconds, so only a citation does it."""

from collections.abc import Iterator, Mapping
from contextlib import suppress
from itertools import product
from typing import Any

from seatrial.checker.case import CaseSettings
from seatrial.checker.reproduction import command_line, options_of
from seatrial.checker.search.budget import time_limit
from seatrial.checker.trace.file import Trace
from seatrial.core.errors import WrongUsage
from seatrial.core.scenario import Scenario
from seatrial.stored.history import history_of

MAX_EVENTS = 2
MAX_SECONDS = 60.0
"""Beyond these limits, the citation names the trace's file."""


def event_command(trace: Trace, scenario: Scenario) -> str | None:
    """Return the ``check --events`` command that finds the trace, if there is one."""
    from seatrial.checker.check import SearchOptions  # noqa: PLC0415  # it loads the engines
    from seatrial.checker.sequences.search import check_sequences  # noqa: PLC0415

    with time_limit(MAX_SECONDS):
        for (given, events), selected in product(_event_settings(trace, scenario), (None, trace.property)):
            settings = CaseSettings.of(trace.scenario, given, trace.mutant, selected)
            report = check_sequences(settings, SearchOptions(), events)
            if report.result.interrupted:
                raise KeyboardInterrupt
            if report.result.stopped_by:
                break
            if report.trace and (report.trace.id, report.trace.property) == (trace.id, trace.property):
                options = [*options_of(scenario, given, trace.mutant, always=given), "--events", str(events)]
                options += ["--property", selected] if selected else []
                return command_line("check", trace.scenario, trace.mutant, *options)
    return None


def _event_settings(trace: Trace, scenario: Scenario) -> Iterator[tuple[dict[str, Any], int]]:
    """Yield each number of events with which a search derives a trace's parameter values.

    Each pair has the parameters that the user must give, without the needless ones, and then that number.
    """
    model = scenario.failure_model()
    stored = scenario.with_defaults(history_of(scenario).from_stored(trace.parameters))
    if model is None or history_of(scenario).is_outdated(stored):
        return

    def leads_to_trace(given: Mapping[str, Any], events: int) -> bool:
        with suppress(WrongUsage):
            changed = model.parameters_for(scenario.with_defaults(scenario.complete(given)), given, events)
            return scenario.with_defaults(scenario.complete({**given, **changed})) == stored
        return False

    switched_off = {
        item.name for item in scenario.parameters if not stored[item.name] and item.default_value(stored)
    }
    given = {
        name: value for name, value in stored.items() if name not in model.budgets or name in switched_off
    }
    for events in range(1, MAX_EVENTS + 1):
        if leads_to_trace(given, events):
            for name in reversed(list(given)):
                fewer = {other: value for other, value in given.items() if other != name}
                if name not in trace.fixed and leads_to_trace(fewer, events):
                    given = fewer
            yield given, events
