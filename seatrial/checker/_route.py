"""The phases of a check. ``seatrial check`` and `seatrial.check` both call `run_check`."""

from collections.abc import Callable, Collection, Mapping
from enum import Enum, auto
from functools import partial
from typing import Any

from attrs import evolve, frozen

from seatrial.checker.case import resolve_scenario
from seatrial.checker.check import check as check_states
from seatrial.checker.further import Request, Run, run_searches
from seatrial.checker.progress import with_progress_warning
from seatrial.checker.report import Report
from seatrial.checker.search.budget import time_limit
from seatrial.checker.search.checkpoint import CheckpointOpener
from seatrial.checker.search.engines import Engine
from seatrial.checker.search.verdict import Limits, ProgressCallback, ignore_progress


class Extent(Enum):
    """How far a check goes beyond its first search."""

    ONE_SEARCH = auto()
    FURTHER_SEARCHES = auto()
    DEFAULT_DEEPENING = auto()
    """Then raise the parameters that are named after a bound."""
    REQUESTED_DEEPENING = auto()
    """Then raise every parameter that sets a bound or a fault budget."""


@frozen(kw_only=True)
class CheckOptions:
    """The settings of a check. Those without a description are arguments of `checker.check.check`.

    Attributes:
        limits: The limits that the user has set.
        first_limits: The limits of the first search, which may have a default.
        events: The length of the sequences of failures to search, instead of all states.
        may_reduce: See `Request`.
        may_reduce_first: See `Request`.
        on_notice: Called with a message for the user before some searches.
        on_search_end: Called after each search.
    """

    scenario: Any
    given: Mapping[str, object]
    extent: Extent
    limits: Limits
    first_limits: Limits
    engine: Engine
    mutant: type | str | None
    property_name: str | None
    properties: Any
    never: Collection[str]
    start_from: Any
    events: int | None
    fair: bool = True
    coverage: bool = False
    open_checkpoint: CheckpointOpener | None = None
    may_reduce: bool = True
    may_reduce_first: bool = True
    on_progress: ProgressCallback = ignore_progress
    on_notice: Callable[[str], None] = lambda _: None
    on_search_end: Callable[[Run, Report], None] = lambda _run, _report: None


def run_check(options: CheckOptions) -> Report:
    """Run the first search, the further ones, deepening, and the check of progress, as far as they apply."""
    match options.extent:
        case Extent.ONE_SEARCH:
            report = _search(options, Run(options.given, options.first_limits, is_first=True))
        case Extent.FURTHER_SEARCHES:
            report = _all_searches(options)
        case Extent.DEFAULT_DEEPENING | Extent.REQUESTED_DEEPENING:
            report = _all_searches_and_deepening(options)
    has_own_bounds = bool(options.given or options.limits.depth) or options.extent is Extent.ONE_SEARCH
    return with_progress_warning(report, options.given, has_own_bounds=has_own_bounds)


def _search(options: CheckOptions, run: Run) -> Report:
    search: Callable[..., Report] = check_states
    if options.events is not None:
        from seatrial.checker.sequences.search import check_sequences  # noqa: PLC0415  # it loads scripted runs

        search = partial(check_sequences, events=options.events)
    arguments = {"properties": options.properties} | run.options
    report = search(
        options.scenario,
        run.given,
        mutant=options.mutant,
        property=options.property_name,
        limits=run.limits,
        engine=options.engine if run.is_first else evolve(options.engine, cluster=None),
        fair=options.fair,
        on_progress=options.on_progress,
        never=options.never if run.is_first else (),
        coverage=options.coverage,
        open_checkpoint=options.open_checkpoint if run.is_first else None,
        start_from=options.start_from,
        **arguments,
    )
    options.on_search_end(run, report)
    return report


def _all_searches(options: CheckOptions) -> Report:
    further_limits = options.limits
    if options.open_checkpoint is not None:  # the limit on memory then only sizes the checkpoint's store
        further_limits = evolve(further_limits, memory=None)
    request = Request(
        resolve_scenario(options.scenario),
        options.mutant,
        options.given,
        options.first_limits,
        further_limits,
        options.may_reduce,
        options.may_reduce_first,
    )
    with time_limit(options.limits.seconds):
        return run_searches(request, partial(_search, options), options.on_notice)


def _all_searches_and_deepening(options: CheckOptions) -> Report:
    from seatrial.checker.deepen import deepen_after  # noqa: PLC0415  # it loads the simulation, too

    return deepen_after(
        lambda _given, _limits: _all_searches(options),
        lambda given, limits: _search(options, Run(given, limits, is_first=True)),
        options.given,
        options.limits,
        is_requested=options.extent is Extent.REQUESTED_DEEPENING,
    )
