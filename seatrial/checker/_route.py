"""The phases of a check. ``seatrial check`` and `seatrial.check` both call `run_check`."""

from collections.abc import Callable, Collection, Mapping, Sequence
from enum import Enum, auto
from functools import partial
from time import monotonic
from typing import Any

from attrs import evolve, frozen

from seatrial.checker._parallel import ParallelSearches
from seatrial.checker._samples import Samples
from seatrial.checker.case import make_case, resolve_scenario
from seatrial.checker.check import check as check_states
from seatrial.checker.further import EARLY_SHARE, Request, Run, run_searches
from seatrial.checker.progress import with_progress_warning
from seatrial.checker.report import Report
from seatrial.checker.search.budget import Budget, time_limit
from seatrial.checker.search.checkpoint import CheckpointOpener
from seatrial.checker.search.engines import Engine
from seatrial.checker.search.verdict import Limits, ProgressCallback, Verdict, ignore_progress
from seatrial.checker.trace._readings import open_readings, warn_of_reading
from seatrial.core.errors import WrongUsage

PASSES = frozenset({Verdict.HOLDS, Verdict.VACUOUS})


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
        categories: With `events`, the categories of those failures, or None for the usual ones.
        may_reduce: See `Request`.
        may_reduce_first: See `Request`.
        processes: How many searches with a reduction may run at once.
        on_search_start: Called with the number of a search, and how many are expected if that is known.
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
    categories: Collection[str] | None = None
    fair: bool = True
    coverage: bool = False
    open_checkpoint: CheckpointOpener | None = None
    may_reduce: bool = True
    may_reduce_first: bool = True
    processes: int = 1
    on_search_start: Callable[[int, int | None], None] = lambda _number, _total: None
    on_progress: ProgressCallback = ignore_progress
    on_notice: Callable[[str], None] = lambda _: None
    on_search_end: Callable[[Run, Report], None] = lambda _run, _report: None

    @property
    def is_restricted(self) -> bool:
        """Whether the user asks only about one search, or about short runs."""
        return bool(self.limits.depth) or self.extent is Extent.ONE_SEARCH


def run_check(options: CheckOptions) -> Report:
    """Run the first search, the further ones, the sampled ones, and deepening, as far as they apply."""
    started = monotonic()
    searches = _Searches(options)
    match options.extent:
        case Extent.ONE_SEARCH:
            report = searches.with_samples(searches.one(options.given, options.first_limits))
        case Extent.FURTHER_SEARCHES:
            report = searches.with_samples(searches.first_and_further())
        case Extent.DEFAULT_DEEPENING | Extent.REQUESTED_DEEPENING:
            report = searches.with_deepening()
    if not report.case.scenario.sampled_groups({}):
        has_own_bounds = bool(options.given) or options.is_restricted
        report = with_progress_warning(report, options.given, has_own_bounds=has_own_bounds)
    return evolve(report, total_seconds=monotonic() - started)


class _Searches:
    """Runs the searches of one check, and numbers them."""

    def __init__(self, options: CheckOptions) -> None:
        self._options = options
        self._first: tuple[Run, Report] | None = None
        self._samples: Samples | None = None
        self._deadline = Budget(Limits(seconds=options.limits.seconds))
        self._count = 0
        self._total = 0
        self._parallel = ParallelSearches(
            partial(_search, options),
            1 if options.coverage else options.processes,  # a child does not send its counts of calls
            may_end_early=bool(options.mutant or options.properties or options.limits.seconds),
        )

    def one(self, given: Mapping[str, object], limits: Limits) -> Report:
        return self._run(Run(given, limits, is_first=True))

    def first_and_further(self) -> Report:
        options = self._options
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
        try:
            with time_limit(options.limits.seconds):
                return run_searches(request, self._run, options.on_notice, self._expect, self._before_large)
        finally:
            self._expect(())

    def with_deepening(self) -> Report:
        from seatrial.checker.deepen import deepen_after  # noqa: PLC0415  # it loads the simulation, too

        return deepen_after(
            lambda _given, _limits: self.with_samples(self.first_and_further()),
            self.one,
            self._options.given,
            self._options.limits,
            is_requested=self._options.extent is Extent.REQUESTED_DEEPENING,
        )

    def with_samples(self, report: Report) -> Report:
        """Add the sampled searches to a report without a violation."""
        result = report.result
        if result.violated or report.samples or not report.case.scenario.sampled_groups({}):
            return report
        from seatrial.checker._sampled_report import with_samples  # noqa: PLC0415  # it loads the simulation

        if result.verdict in PASSES:
            self._sample(report, share=1)
        return with_samples(report, self._samples, self._options.limits) if self._samples else report

    def _sample(self, report: Report, share: float) -> None:
        """Run the sampled searches with a share of the time that is left, unless they have finished."""
        if not report.case.scenario.sampled_groups({}):
            return
        from seatrial.checker._sampling import sample  # noqa: PLC0415  # it loads the simulation

        options = self._options
        earlier = self._samples
        if earlier is not None and (
            earlier.is_interrupted or not (earlier.stopped_by and self._deadline.seconds_left)
        ):
            return
        later = sample(report.case, options.given, self._limits(share), is_restricted=options.is_restricted)
        if earlier is None or later is None or later.runs >= earlier.runs:
            self._samples = later
        else:
            self._samples = evolve(earlier, is_interrupted=later.is_interrupted)

    def _limits(self, share: float) -> Limits:
        limits = self._options.limits
        seconds = limits.seconds and max(round(self._deadline.seconds_left * share, 1), 0.1)
        return Limits(seconds=seconds, memory=None if self._options.open_checkpoint else limits.memory)

    def _before_large(self, probe: Report) -> Report | None:
        """Sample before a search that is unlikely to finish. Return the report of a violation."""
        from seatrial.checker._sampled_report import sample_added_properties  # noqa: PLC0415  # as above

        options = self._options
        build = partial(
            make_case,
            options.scenario,
            mutant=options.mutant,
            property=options.property_name,
            properties=options.properties,
        )
        if probe.case.added and not options.is_restricted:
            found = sample_added_properties(probe, options.given, build, self._limits(EARLY_SHARE))
            if found is not None:
                return found
        self._sample(probe, EARLY_SHARE)
        report = self.with_samples(probe)
        return report if report.trace or report.result.interrupted else None

    def _expect(self, runs: Sequence[Run]) -> None:
        self._total = self._count + len(runs)
        self._parallel.expect(runs)

    def _run(self, run: Run) -> Report:
        if self._first is not None and self._first[0] == run:  # deepening asks for it again
            return self._first[1]
        self._count += 1
        self._options.on_search_start(self._count, self._total if self._count <= self._total else None)
        report = self._parallel.search(run)
        if self._options.events is not None:
            _compare_readings(self._options, run, report)
        self._options.on_search_end(run, report)
        if run.is_first and self._options.limits.seconds and report.result.verdict in PASSES:
            self._sample(report, EARLY_SHARE)  # the further searches may use up the time
            if self._samples and self._samples.is_interrupted:
                report = self.with_samples(report)
        self._first = self._first or (run, report)
        return report


def _compare_readings(options: CheckOptions, run: Run, report: Report) -> None:
    """Warn if a story of an earlier release has another verdict with a setting that its file leaves open."""
    case = report.case
    if case.start is None or report.result.verdict is Verdict.INCOMPLETE:
        return
    for name, value in open_readings(case.start.trace, case.scenario, run.given).items():
        if value != case.scenario.with_defaults(case.parameters)[name]:
            try:
                other = _search(options, evolve(run, given={**run.given, name: value}))
            except WrongUsage:  # the story's steps rule that setting out
                continue
            if other.property_statuses() != report.property_statuses():
                verdict = " ".join([other.verdict.upper(), *other.result.violated])
                consequence = f"With that setting, the verdict is {verdict}"
                warn_of_reading(case.start.trace, case.scenario, name, value, consequence)


def _search(options: CheckOptions, run: Run, **replaced: Any) -> Report:
    search: Callable[..., Report] = check_states
    if options.events is not None:
        from seatrial.checker.sequences.search import check_sequences  # noqa: PLC0415  # it loads scripted runs

        search = partial(check_sequences, events=options.events, categories=options.categories)
    arguments = (
        {"properties": options.properties, "on_progress": options.on_progress} | run.options | replaced
    )
    return search(
        options.scenario,
        run.given,
        mutant=options.mutant,
        property=options.property_name,
        limits=run.limits,
        engine=options.engine if run.is_first else evolve(options.engine, cluster=None),
        fair=options.fair,
        never=options.never if run.is_first else (),
        coverage=options.coverage,
        open_checkpoint=options.open_checkpoint if run.is_first else None,
        start_from=options.start_from,
        **arguments,
    )
