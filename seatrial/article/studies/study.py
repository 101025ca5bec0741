"""Run a study, a set of timed experiments, and summarize each experiment as a table row.

Each trial's random generator is derived from the seed, the row name and the trial number. A trial's result
therefore does not depend on which other rows, or how many trials, are run.
"""

from collections.abc import Callable, Mapping, Sequence
from time import monotonic
from typing import Any

from attrs import field, frozen

from seatrial.checker.search.verdict import Progress, ProgressCallback, ignore_progress
from seatrial.core.encoding import Json
from seatrial.core.errors import WrongUsage
from seatrial.model.raft.rules import Raft
from seatrial.teaching.timing.clock import Experiment, Scheduler, trial_random

Row = Mapping[str, Any]
"""The values of one table row, by name."""

Cell = Callable[[Row], str]
"""Formats one cell of a row."""
Columns = Mapping[str, Cell]
"""Cell formatters by column heading."""


def column(name: str) -> Cell:
    """Return the cell formatter that shows a row's value as it is."""
    return lambda row: str(row[name])


@frozen
class Study:
    """A named set of timed experiments on Raft.

    `rows` builds the experiments from the settings and a protocol (Raft or a mutant). It raises ValueError if
    the settings are inconsistent or the mutant prevents setup. `defaults` lists every setting, and `summary`
    reduces an experiment's observations to a row.

    The other fields are for display: `notes` explain the columns, and `departures` list differences from the
    published experiment.
    """

    name: str
    defaults: Mapping[str, Any]
    rows: Callable[[Mapping[str, Any], type], tuple[Experiment, ...]] = field(eq=False)
    summary: Callable[[Experiment, Sequence[Any]], Row] = field(eq=False)
    description: str
    columns: Columns = field(eq=False)
    assumptions: tuple[str, ...]
    notes: tuple[str, ...]
    departures: tuple[str, ...] = ()


@frozen
class ExperimentResult:
    """An experiment's observations in trial order, and their summary."""

    experiment: Experiment
    observed: tuple[Any, ...]
    summary: Row


@frozen
class StudyResult:
    """The results of a study and the inputs that produced them."""

    study: Study
    settings: Mapping[str, Any]
    trials: int
    seed: int
    rows: tuple[ExperimentResult, ...]
    mutant: type | None = None

    @property
    def summaries(self) -> tuple[Row, ...]:
        return tuple(row.summary for row in self.rows)

    def as_json(self) -> Json:
        """Return the table as a JSON object, with the inputs needed to reproduce it."""
        return {
            "study": self.study.name,
            "settings": dict(self.settings),
            "trials": self.trials,
            "seed": self.seed,
            "mutant": self.mutant and f"{self.mutant.__module__}:{self.mutant.__qualname__}",
            "assumptions": self.study.assumptions,
            "departures": self.study.departures,
            "rows": self.summaries,
        }


def run_study(
    study: Study,
    settings: Mapping[str, Any],
    trials: int,
    seed: int = 0,
    on_progress: ProgressCallback = ignore_progress,
    *,
    mutant: type | None = None,
) -> StudyResult:
    """Run every experiment of a study, using its defaults for missing settings.

    Raises WrongUsage if the settings are invalid, or if the mutant is not a Raft subclass, prevents setup or
    exceeds the model's bounds.
    """
    settings = {**study.defaults, **settings}
    if mutant is not None and not issubclass(mutant, Raft):
        base = f"{Raft.__module__}.{Raft.__name__}"
        raise WrongUsage(f"{mutant.__name__} does not apply to {study.name}. Use a subclass of {base}.")
    try:
        experiments = study.rows(settings, mutant or Raft)
        counts = [min(trials, experiment.trials or trials) for experiment in experiments]
        start = monotonic()
        done = 0
        steps = 0
        rows = []
        for experiment, count in zip(experiments, counts, strict=True):
            scheduler = Scheduler(experiment)
            observations = []
            for trial in range(count):
                trace = scheduler.run(trial_random(seed, experiment, trial))
                observations.append(experiment.observe(trace))
                done += 1
                steps += len(trace)
                on_progress(Progress(done, steps, 0, sum(counts), monotonic() - start))
            rows.append(
                ExperimentResult(experiment, tuple(observations), study.summary(experiment, observations))
            )
    except ValueError as error:
        raise WrongUsage(str(error)) from error
    return StudyResult(study, settings, trials, seed, tuple(rows), mutant)
