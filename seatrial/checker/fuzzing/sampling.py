"""The one driver of the seeded random runs of a check, and of those that end a `Fuzz` test.

A scenario lists its sources of runs, and each source gets a `Series`. `Sampling.run` gives each a turn,
enforces the limits, shrinks the failures and keeps the one that says most. More runs are a later call with
more effort. Another size, wider bounds or a related scenario is another series.
"""

from collections.abc import Iterable, Mapping

from attrs import Factory, define

from seatrial.checker.finding import Finding, Samples, recovery_notes
from seatrial.checker.fuzzing.incident_series import IncidentSeries
from seatrial.checker.fuzzing.series import Series, Subject
from seatrial.checker.fuzzing.story_series import StorySeries
from seatrial.checker.fuzzing.walk_series import WalkSeries
from seatrial.checker.monitoring.deviation import RuleCalls, most_deviating
from seatrial.checker.search.budget import Budget, LimitReached
from seatrial.checker.search.stop import CTRL_C, Stop
from seatrial.checker.search.verdict import Limits
from seatrial.core.note import Note
from seatrial.core.strategy import Generator, Source, strategy_of
from seatrial.support.collector import collecting_rarely
from seatrial.support.shrinking import keeping_failure

SERIES: Mapping[Generator, type[Series]] = {
    Generator.WALKS: WalkSeries,
    Generator.WIDE_WALKS: WalkSeries,
    Generator.FAULTY_WALKS: WalkSeries,
    Generator.STORIES: StorySeries,
    Generator.INCIDENTS: IncidentSeries,
}

MAX_FAILURES = 6
"""Stories go on after a stall, or a run beyond the user's settings, until this many have failed."""


def series_for(subject: Subject, source: Source) -> Series:
    """Return a new series for a source."""
    return SERIES[source.generator](subject, source)


def series_of(subject: Subject, generator: Generator) -> list[Series]:
    """Return a new series for each of the scenario's sources that has this generator."""
    sources = strategy_of(subject.case.scenario).sources_with(generator, subject.given)
    return [series_for(subject, source) for source in sources]


@define
class Sampling:
    """The random runs of one check or test. See `Samples` for the attributes.

    `series` lists those that have had a turn, and `failures` counts the runs that have failed.
    """

    max_failures: int = MAX_FAILURES
    series: list[Series] = Factory(list)
    failures: int = 0
    finding: Finding | None = None
    stop: Stop | None = None
    rule_calls: RuleCalls | None = None

    @property
    def is_over(self) -> bool:
        """Whether a limit has ended the runs, or a failure that no later one could replace."""
        return bool(self.stop or (self.finding and self.finding.is_decisive))

    def run(self, series: Iterable[Series], effort: float = 1.0, limits: Limits = Limits()) -> None:
        """Continue each series in turn until it has used the `effort`, or until enough runs have failed."""
        budget = Budget(limits)
        last_failure = max(self.max_failures, self.failures + 1)
        try:
            with collecting_rarely():
                for each in series:
                    if self.is_over or self.failures >= last_failure:
                        return
                    self._take_turn(each, effort, budget, last_failure)
        except LimitReached as error:
            self.stop = error.stop
        except KeyboardInterrupt:
            self.stop = CTRL_C

    def _take_turn(self, series: Series, effort: float, budget: Budget, last_failure: int) -> None:
        case = series.open()
        if case is None:
            return
        if series not in self.series:
            self.series.append(series)
        effort *= series.source.weight
        with case.checking_determinism(), keeping_failure() as shrinking:
            while failure := series.next_failure(effort, budget, seeks_stall=self.finding is None):
                self._record(series.shrunk(failure))
                if shrinking.is_interrupted:
                    self.stop = CTRL_C
                # Only stories can continue after a failure.
                if self.is_over or self.failures >= last_failure or not isinstance(series, StorySeries):
                    break
        self.rule_calls = most_deviating(self.rule_calls, case.rule_calls())
        series.close()

    def _record(self, failure: Finding) -> None:
        """Keep a failure if it is the first, or says more than the one before."""
        self.failures += 1
        if failure.is_decisive or self.finding is None or (failure.is_unsafe and not self.finding.is_unsafe):
            self.finding = failure

    def notes(self) -> list[Note]:
        """Return a note if a property of the user's was false, but only in a recovery beyond the bounds."""
        checks = (each.recovery for each in self.series if isinstance(each, WalkSeries) and each.recovery)
        return recovery_notes({name for check in checks for name in check.run.beyond_bounds})

    def samples(self, scenario: str | None = None) -> Samples | None:
        """Return the results, or None without any. With a `scenario`, only the runs in it are counted."""
        series = [
            each for each in self.series if each.counts.runs and scenario in {None, each.subject.case.name}
        ]
        if not (series or self.finding or self.stop):
            return None
        faulty = [each for each in series if each.source.generator is Generator.FAULTY_WALKS]
        return Samples(
            searches=tuple(each.counts for each in series if each not in faulty),
            finding=self.finding,
            stop=self.stop,
            has_added=not all(isinstance(each, StorySeries) for each in series),
            rule_calls=self.rule_calls,
            faulty=faulty[0].counts if faulty else None,
        )
