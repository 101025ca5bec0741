"""Perform the runs of a simulation within its limits, with progress reports and checkpoints.

There is no visited set, so a simulation that finds no violation is *incomplete*.
"""

from collections.abc import Callable, Mapping, Sequence
from functools import partial
from operator import add
from random import Random
from time import monotonic

from seatrial.checker.finding import Finding
from seatrial.checker.fuzzing.execution import Violated
from seatrial.checker.fuzzing.plan import Plan, Simulation, Strategy
from seatrial.checker.fuzzing.rare_states import search_rare_states
from seatrial.checker.fuzzing.recovery import check_recovery, is_due
from seatrial.checker.fuzzing.recovery_check import RecoveryCheck
from seatrial.checker.fuzzing.samplers import Sampler
from seatrial.checker.fuzzing.table import Table
from seatrial.checker.search.budget import STOPPED, Budget, LimitReached, stop_reason
from seatrial.checker.search.checkpoint import Checkpoint
from seatrial.checker.search.records import SimulationRecord
from seatrial.checker.search.source import source_digest
from seatrial.checker.search.stop import Stop, StopReason
from seatrial.checker.search.verdict import Limits, Progress, ProgressCallback, Violation, ignore_progress
from seatrial.core.encoding import Json
from seatrial.core.liveness import LivenessProperty
from seatrial.core.property import Property
from seatrial.core.system import System
from seatrial.support.resources import defer_sigint
from seatrial.support.shrinking import skip_shrinking

PROGRESS_INTERVAL = 0.1
"""The target duration of a batch of runs, short enough to notice a time limit or Ctrl-C promptly."""

AfterBatch = Callable[[Mapping[str, int]], bool]
"""Called between batches with the number of runs that reached each witness. Returns True to end the walk."""


def walk(
    system: System,
    properties: Sequence[Property],
    plan: Plan = Plan(),
    on_progress: ProgressCallback = ignore_progress,
    checkpoint: Checkpoint | None = None,
    *,
    memory: int | None = None,
    after_batch: AfterBatch = lambda _: False,
    liveness: Sequence[LivenessProperty] = (),
    recovery: RecoveryCheck | None = None,
) -> Simulation:
    """Perform random runs until one fails or the plan is complete.

    With a `checkpoint`, progress is saved there and earlier progress is resumed. `memory` is the memory limit
    in bytes; None selects the default. `liveness` and `recovery` are checked if the plan has recovery steps.
    """
    budget = Budget(Limits(seconds=plan.seconds, memory=memory), has_checkpoint=checkpoint is not None)
    try:
        sampler = budget.call(lambda: Sampler(Table(system, properties), plan))
    except LimitReached as error:
        return Simulation(0, 0, 0.0, {}, {}, stop=error.stop)
    return _Walker(sampler, plan, liveness, checkpoint, recovery).run(budget, on_progress, after_batch)


class _Walker:
    def __init__(
        self,
        sampler: Sampler,
        plan: Plan,
        liveness: Sequence[LivenessProperty],
        checkpoint: Checkpoint | None,
        recovery: RecoveryCheck | None,
    ) -> None:
        self.recovery = recovery
        self.sampler, self.plan, self.liveness, self.checkpoint = sampler, plan, liveness, checkpoint
        self.started, self.seconds_before = monotonic(), 0.0
        self.runs, self.kinds = 0, [0] * len(sampler.table.static)
        self.reached = dict.fromkeys(sampler.table.bits, 0)
        self.evaluated = sampler.table.inspector.evaluated
        self.violation: Violation | None = None
        self.unmet: Finding | None = None
        self.inconclusive = 0
        self.has_searched = False
        if sampler.execution.is_violated:
            self.violation = sampler.execution.violation()
            self._count_run()
        self.source = "" if checkpoint is None else source_digest(checkpoint.options.values())
        self.baseline: SimulationRecord | None = None
        """Runs saved by a different version of the source. Repeating them must give the same counts."""
        if checkpoint is not None and checkpoint.resume_point is not None:
            self._resume(checkpoint)

    @property
    def has_failed(self) -> bool:
        return self.violation is not None or self.unmet is not None

    def _resume(self, checkpoint: Checkpoint) -> None:
        record = checkpoint.parse(checkpoint.resume_point, SimulationRecord)
        if not self._is_current(record):
            self.baseline, runs = record, record["runs"]
            checkpoint.announce_repeat(record["seconds"])
            checkpoint.begin_rebuild()
            record = checkpoint.resume_point and checkpoint.parse(checkpoint.resume_point, SimulationRecord)
            if not record or not self._is_current(record) or record["runs"] >= runs:
                return
        self.runs, self.kinds = record["runs"], [*record["kinds"]]
        self.reached, self.seconds_before = record["reached"], record["seconds"]
        self.evaluated.update(record["asked"])
        self.inconclusive = record.get("inconclusive", 0)
        if self.recovery is not None:
            self.recovery.add(record.get("recovery_goals", {}))

    def _is_current(self, record: SimulationRecord) -> bool:
        stored = record.get("source"), len(record["kinds"]), record["reached"].keys()
        return stored == (self.source, len(self.kinds), self.reached.keys())

    def _compare_with_baseline(self) -> None:
        """After a change to the source, compare the repeated runs with the counts stored in the checkpoint.

        This waits until all stored runs are repeated, or one fails. A difference goes to
        `Checkpoint.handle_difference`, which may raise WrongUsage.
        """
        stored, checkpoint, runs = self.baseline, self.checkpoint, self.runs
        if stored is None or checkpoint is None:
            return
        liveness = {prop.name for prop in self.liveness}  # checkpoints before 0.6 do not list these
        if self.violation is not None:
            checkpoint.handle_difference(f"run {runs:,}, which had passed, now violates a property")
        elif runs < stored["runs"]:
            return
        elif [*filter(None, stored["kinds"])] != [*filter(None, self.kinds)]:
            checkpoint.handle_difference(f"its transitions or bounds give other steps by run {runs:,}")
        elif (stored["reached"], {*stored["asked"]} - liveness) != (self.reached, self.evaluated - liveness):
            checkpoint.handle_difference(f"its properties give other answers by run {runs:,}")
        self.baseline = None
        checkpoint.finish_rebuild()
        if not self.has_failed:  # a resumed simulation must find the failure again
            self._save_checkpoint(checkpoint)

    def _save_checkpoint(self, checkpoint: Checkpoint) -> None:
        """Save the number of completed runs and their statistics."""
        seconds, runs = self.seconds_before + monotonic() - self.started, self.runs
        record: dict[str, Json] = {
            "source": self.source,
            "runs": runs,
            "kinds": self.kinds,
            "reached": dict(self.reached),
            "seconds": seconds,
            "asked": sorted(self.evaluated),
            "inconclusive": self.inconclusive,
        }
        if self.recovery is not None:
            record["recovery_goals"] = self.recovery.statistics()
        checkpoint.write(record, {"runs": runs, "steps": sum(self.kinds), "seconds": round(seconds)})

    def run(self, budget: Budget, on_progress: ProgressCallback, after_batch: AfterBatch) -> Simulation:
        plan = self.plan
        stop = None
        is_ended = False
        batch_size = 1
        seconds = 0.0
        self._compare_with_baseline()
        try:
            self._search_rare_states(budget)  # a checkpoint may have all the runs, but not the search
            while self.runs < plan.runs and not (self.has_failed or stop or is_ended):
                last = min(plan.runs, self.baseline["runs"]) if self.baseline else plan.runs
                with defer_sigint():
                    budget.call(partial(self._run_until, min(last, self.runs + batch_size)))
                self._compare_with_baseline()
                self._search_rare_states(budget)
                elapsed, seconds = monotonic() - self.started - seconds, monotonic() - self.started
                batch_size = max(
                    1, int(batch_size * min(2.0, PROGRESS_INTERVAL / elapsed if elapsed > 0 else 2.0))
                )
                on_progress(Progress(self.runs, sum(self.kinds), plan.steps, plan.runs, seconds))
                paused = monotonic()
                is_ended = not self.has_failed and after_batch(self.reached)
                self.started += monotonic() - paused
                stop = budget.reached()
                is_last = is_ended or stop is not None or self.runs == plan.runs
                if (
                    self.checkpoint is not None
                    and not self.has_failed
                    and (is_last or self.checkpoint.is_due)
                ):
                    self._save_checkpoint(self.checkpoint)
        except STOPPED as error:
            stop = stop_reason(error)
        except KeyboardInterrupt:
            stop = Stop(StopReason.CTRL_C, "the simulation was interrupted")
            if self.has_failed:
                skip_shrinking()
        names = [kind.name for kind in self.sampler.table.system.kinds]
        return Simulation(
            runs=self.runs,
            steps=sum(self.kinds),
            seconds=self.seconds_before + monotonic() - self.started,
            kinds=dict(zip(names, self.kinds, strict=True)),
            witnesses=self.reached,
            evaluated=frozenset(self.evaluated),
            violation=self.violation,
            failed_run=self.runs - 1 if self.has_failed else None,
            stop=None if self.has_failed else stop,
            unmet=self.unmet,
            inconclusive=self.inconclusive,
            recovery=self.recovery,
            odd_weights=self.sampler.odd_weights,
        )

    def _run_until(self, end: int) -> None:
        while self.runs < end and not self.has_failed:
            try:
                self.sampler.run(self.runs)
                if self.plan.recovery_steps and is_due(self.runs, self.liveness, self.recovery):
                    random = Random(f"{self.plan.seed} {self.runs}")  # noqa: S311  # not for secrets
                    self.unmet, is_inconclusive = check_recovery(
                        self.sampler.execution, self.liveness, random, self.plan.recovery_steps, self.recovery
                    )
                    self.inconclusive += is_inconclusive
            except Violated as failure:
                self.violation = failure.violation
            self._count_run()

    def _search_rare_states(self, budget: Budget) -> None:
        """Search after the last run, and also halfway through a time limit, which may end the runs sooner."""
        plan = self.plan
        is_halfway = plan.seconds is not None and budget.seconds_left < plan.seconds / 2
        is_due_now = self.runs == plan.runs or (is_halfway and self.runs > 0 and not self.has_searched)
        if (
            not is_due_now
            or self.has_failed
            or self.sampler.table.has_messages
            or plan.strategy is not Strategy.FAILURES
        ):
            return
        self.has_searched = True
        reserved = 0.0 if self.runs == plan.runs else budget.seconds_left / 2  # for the remaining runs
        search = partial(
            search_rare_states,
            self.sampler.table,
            plan.weights,
            sum(self.kinds),
            is_over=lambda: budget.seconds_left <= reserved,
        )
        try:
            budget.call(search)
        except Violated as failure:
            self.violation = failure.violation

    def _count_run(self) -> None:
        execution = self.sampler.execution
        self.runs += 1
        self.kinds = list(map(add, self.kinds, execution.taken))
        for name in execution.table.witnesses(execution.ever_reached | execution.reached):
            self.reached[name] += 1
