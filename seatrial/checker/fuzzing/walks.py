"""Random simulation on the compiled engine, for depths that exhaustive search cannot reach.

There is no visited set, so a simulation that finds no violation is *incomplete*. Each run depends only on the
seed and its index, so the first failing run is the same on every machine.
"""

from collections.abc import Callable, Mapping, Sequence
from functools import partial
from time import monotonic

import numpy as np

from seatrial.checker.fuzzing.plan import Plan, Simulation, Strategy, default_weights
from seatrial.checker.search.budget import (
    STOPPED,
    Budget,
    LimitReached,
    stop_reason,
)
from seatrial.checker.search.checkpoint import Checkpoint
from seatrial.checker.search.compiled import kernels
from seatrial.checker.search.compiled.arrays import Array, KeyMap, resized, unpack_key
from seatrial.checker.search.compiled.kernels.walk import (
    CHECK_GLOBAL,
    CHECK_LOCAL,
    CHECK_MESSAGE,
    CHECK_OUTCOME,
    CHECK_PAIR,
    CHECKS,
    DONE,
    EVENT,
    LOCAL,
    RUN,
    SEEN,
    STATE_SIZE,
    STATUS,
    STEP,
    TABLE_MISS,
    TAKEN,
    TOO_NARROW,
    VIEW,
    WIDTH,
    max_checks_per_step,
)
from seatrial.checker.search.compiled.limits import check_witnesses
from seatrial.checker.search.compiled.symmetry import renamings
from seatrial.checker.search.compiled.tables import Tables
from seatrial.checker.search.inspection import Inspector, Observations
from seatrial.checker.search.records import SimulationRecord
from seatrial.checker.search.resources import defer_sigint
from seatrial.checker.search.source import source_digest
from seatrial.checker.search.verdict import Limits, Progress, ProgressCallback, ignore_progress
from seatrial.core.encoding import Json
from seatrial.core.property import Property
from seatrial.core.system import Action, System

PROGRESS_INTERVAL = 0.1
"""The target duration of a batch of runs, short enough to notice a time limit or Ctrl-C promptly."""

LEFT_OUT = 0.25
"""The probability that `Strategy.SWARM` omits an action kind from a run."""

AfterBatch = Callable[[Callable[[], Mapping[str, int]]], bool]
"""Called between batches with a function that counts the runs per witness. Returns True to end the walk."""


def walk(
    system: System,
    properties: Sequence[Property],
    plan: Plan = Plan(),
    on_progress: ProgressCallback = ignore_progress,
    checkpoint: Checkpoint | None = None,
    *,
    memory: int | None = None,
    after_batch: AfterBatch = lambda _: False,
) -> Simulation:
    """Perform random runs until a property is violated or the plan is complete.

    With a `checkpoint`, progress is saved there and earlier progress is resumed. `memory` is the memory limit
    in bytes; None selects the default.
    """
    budget = Budget(Limits(seconds=plan.seconds, memory=memory), has_checkpoint=checkpoint is not None)
    try:
        walker = budget.call(partial(_Walker, system, properties, plan, on_progress, checkpoint))
    except LimitReached as error:
        return Simulation(0, 0, 0.0, {}, {}, stopped_by=str(error))
    return walker.run(budget, after_batch)


class _Walker:
    def __init__(
        self,
        system: System,
        properties: Sequence[Property],
        plan: Plan,
        on_progress: ProgressCallback,
        checkpoint: Checkpoint | None = None,
    ) -> None:
        self.started, self.checkpoint = monotonic(), checkpoint
        self.system, self.plan, self.on_progress = system, plan, on_progress
        self.inspector = Inspector(properties, raise_model_errors=True)
        self.tables = Tables(system, properties, renamings(system, symmetric=False))
        witnesses = [prop.name for prop in properties if prop.is_witness]
        check_witnesses(len(witnesses))
        self.bit = {name: 1 << index for index, name in enumerate(witnesses)}
        first = system.initial()
        self.first_row = self.tables.row_of(first, len(first.locals) + max(8, len(first.messages)))
        self.initial_observations = self.inspector.of_state(first)
        self.pairs, self.combinations, self.steps = KeyMap(np.int64), KeyMap(np.int64), KeyMap(np.int64)
        self.local_bits, self.message_bits, self.outcome_bits = np.zeros((3, 64), np.int64)
        self.run_bits: Array = np.zeros(plan.runs, np.int64)
        self.kinds: Array = np.zeros(len(system.kinds), np.int64)
        self.record: Array = np.zeros(plan.steps, np.int32)
        capacity = max_checks_per_step(len(system.processes), len(self.tables.views))
        self.checks: Array = np.zeros((capacity, 2), np.int64)
        self.state: Array = np.zeros(STATE_SIZE, np.int64)
        self.rows: Array = np.zeros((2, len(self.first_row)), np.int32)
        is_violated = any(observation.is_violation for observation in self.initial_observations)
        self.failure: tuple[int, int] | None = (0, 0) if is_violated else None
        # Columns: weight in even runs, weight in odd runs, and whether it is per kind or per action.
        per_kind, odd_weights = (
            float(plan.strategy is Strategy.KINDS),
            {**default_weights(system), **plan.weights},
        )
        names = [kind.name for kind in system.kinds]
        weights = [(plan.weights.get(name, 1.0), odd_weights.get(name, 1.0), per_kind) for name in names]
        self.weights: Array = np.array(weights, np.float64).reshape(-1, 3)
        self.runs_before, self.reached_before, self.seconds_before = 0, dict.fromkeys(self.bit, 0), 0.0
        self.source = "" if checkpoint is None else source_digest(checkpoint.options.values())
        self.baseline: SimulationRecord | None = None
        """Runs saved by a different version of the source. Repeating them must give the same counts."""
        if checkpoint is not None and checkpoint.resume_point is not None:
            self._resume(checkpoint)

    def _resume(self, checkpoint: Checkpoint) -> None:
        record = checkpoint.parse(checkpoint.resume_point, SimulationRecord)
        if not self._is_current(record):
            self.baseline, runs = record, record["runs"]
            checkpoint.announce_repeat(record["seconds"])
            checkpoint.begin_rebuild()
            record = checkpoint.resume_point and checkpoint.parse(checkpoint.resume_point, SimulationRecord)
            if not record or not self._is_current(record) or record["runs"] >= runs:
                return
        self.state[RUN] = self.runs_before = record["runs"]
        self.kinds[:] = record["kinds"]
        self.reached_before, self.seconds_before = record["reached"], record["seconds"]
        self.inspector.evaluated.update(record["asked"])

    def _is_current(self, record: SimulationRecord) -> bool:
        stored = record.get("source"), len(record["kinds"]), record["reached"].keys()
        return stored == (self.source, len(self.kinds), self.bit.keys())

    def _compare_with_baseline(self) -> None:
        """Raise WrongUsage if the stored runs now go differently; accept them once all are repeated."""
        stored, checkpoint, runs = self.baseline, self.checkpoint, int(self.state[RUN])
        if stored is None or checkpoint is None:
            return
        if self.failure is not None:
            raise checkpoint.refuse(f"run {self.failure[0] + 1:,}, which had passed, now violates a property")
        if runs < stored["runs"]:
            return
        if [*filter(None, stored["kinds"])] != [*filter(None, self.kinds.tolist())]:
            raise checkpoint.refuse(f"its transitions or bounds give other steps in the first {runs:,} runs")
        if (stored["reached"], {*stored["asked"]}) != (self._reached(runs), self.inspector.evaluated):
            raise checkpoint.refuse(f"its properties give other answers in the first {runs:,} runs")
        self.baseline = None
        checkpoint.finish_rebuild()
        self._save_checkpoint(checkpoint)

    def _save_checkpoint(self, checkpoint: Checkpoint) -> None:
        """Save the number of completed runs and their statistics."""
        seconds, runs = self.seconds_before + monotonic() - self.started, int(self.state[RUN])
        record: dict[str, Json] = {
            "source": self.source,
            "runs": runs,
            "kinds": self.kinds.tolist(),
            "reached": dict(self._reached(runs)),
            "seconds": seconds,
            "asked": sorted(self.inspector.evaluated),
        }
        checkpoint.write(record, {"runs": runs, "steps": int(self.kinds.sum()), "seconds": round(seconds)})

    def _reached(self, runs: int) -> dict[str, int]:
        """Count, for each witness, how many of the first `runs` runs reached it."""
        reached = self.run_bits[self.runs_before : runs] | self._bits(self.initial_observations)
        return {
            name: self.reached_before[name] + int(np.count_nonzero(reached & bit))
            for name, bit in self.bit.items()
        }

    def run(self, budget: Budget, after_batch: AfterBatch) -> Simulation:
        plan, state, stopped_by, interrupted = self.plan, self.state, None, False
        batch_size, seconds = 1, 0.0
        self._compare_with_baseline()
        try:
            while state[RUN] < plan.runs and self.failure is None and stopped_by is None:
                last = min(plan.runs, self.baseline["runs"]) if self.baseline else plan.runs
                with defer_sigint():
                    budget.call(partial(self._walk, min(last, int(state[RUN]) + batch_size)))
                self._compare_with_baseline()
                elapsed, seconds = monotonic() - self.started - seconds, monotonic() - self.started
                batch_size = max(
                    1, int(batch_size * min(2.0, PROGRESS_INTERVAL / elapsed if elapsed > 0 else 2.0))
                )
                self.on_progress(Progress(int(state[RUN]), int(state[TAKEN]), plan.steps, plan.runs, seconds))
                paused = monotonic()
                is_ended = self.failure is None and after_batch(partial(self._reached, int(state[RUN])))
                self.started += monotonic() - paused
                stopped_by = budget.reached()
                is_last = is_ended or stopped_by is not None or state[RUN] == plan.runs
                if (
                    self.checkpoint is not None
                    and self.failure is None
                    and (is_last or self.checkpoint.is_due)
                ):
                    self._save_checkpoint(self.checkpoint)
                if is_ended:
                    break
        except STOPPED as error:
            stopped_by, self.failure = stop_reason(error), None  # the last step was not fully checked
        except KeyboardInterrupt:
            stopped_by, interrupted = "the simulation was interrupted", True
        runs, violation = int(state[RUN]), None
        if self.failure is not None:
            stopped_by, interrupted, runs = None, False, self.failure[0] + 1
            violation = self.inspector.violation_of(self.system, self._replay_run(*self.failure))
        return Simulation(
            runs=runs,
            steps=int(self.kinds.sum()),
            seconds=self.seconds_before + monotonic() - self.started,
            kinds={kind.name: int(count) for kind, count in zip(self.system.kinds, self.kinds, strict=True)},
            witnesses=self._reached(runs),
            evaluated=frozenset(self.inspector.evaluated),
            violation=violation,
            failed_run=None if self.failure is None else self.failure[0],
            stopped_by=stopped_by,
            interrupted=interrupted,
        )

    def _walk(self, end: int) -> None:
        """Run the kernel up to run `end`, serving its requests for reactions, space and property checks."""
        while True:
            self._reserve()
            self._call(end, self.plan.steps)
            if self.state[STATUS] == TOO_NARROW:
                width = len(self.system.processes) + int(self.state[WIDTH]) + 4
                self.first_row = resized(self.first_row, (width,), -1)
                self.rows = resized(self.rows, (2, width), -1)
            elif self.state[STATUS] == TABLE_MISS:
                self.tables.fill(np.array([[self.state[LOCAL], self.state[EVENT]]]))
            self._run_checks()
            if self.state[STATUS] == DONE or self.failure is not None:
                return

    def _call(self, end: int, steps: int) -> None:
        kernels.walk(
            self.tables.program, self.first_row, self.rows, end, steps, self.plan.seed,
            self.weights, LEFT_OUT if self.plan.strategy is Strategy.SWARM else 0.0,
            self.local_bits, self.message_bits, self.outcome_bits,
            self.pairs.keys, self.pairs.values, self.combinations.keys, self.combinations.values,
            self.steps.keys, self.steps.values,
            self.checks, self.run_bits, self.kinds, self.record, self.state,
        )  # fmt: skip

    def _reserve(self) -> None:
        for keys in (self.pairs, self.combinations, self.steps):
            keys.reserve(len(self.checks))
        program = self.tables.program
        self.local_bits = _padded_like(program.local_seen, self.local_bits)
        self.message_bits = _padded_like(program.message_seen, self.message_bits)
        self.outcome_bits = _padded_like(program.taken, self.outcome_bits)

    def _run_checks(self) -> None:
        """Evaluate the properties on the new arguments from the last step."""
        tables, inspector, run = self.tables, self.inspector, int(self.state[RUN])
        for kind, key in self.checks[: self.state[CHECKS]].tolist():
            observations: Observations
            if kind == CHECK_LOCAL:
                observations = inspector.of_local(tables.locals[key])
                self.local_bits[key] |= self._bits(observations)
            elif kind == CHECK_MESSAGE:
                observations = inspector.of_message(tables.messages[key])
                self.message_bits[key] |= self._bits(observations)
            elif kind == CHECK_OUTCOME:
                observations = self._check_step(*tables.outcome_step(key))
                self.outcome_bits[key] |= self._bits(observations)
            elif kind == CHECK_PAIR:
                a, b = unpack_key(key)
                observations = inspector.of_pair(tables.projections[a], tables.projections[b])
                self._cache_bits(self.pairs, key, observations)
            elif kind % VIEW == CHECK_GLOBAL:
                processes = len(self.system.processes)
                local_states = tuple(tables.locals[local] for local in self.rows[0, :processes])
                observations = inspector.of_all(tables.views[kind // VIEW], local_states)
                self._cache_bits(self.combinations, key, observations)
            else:
                observations = self._check_step(*unpack_key(key))
                self._cache_bits(self.steps, key, observations)
            self.run_bits[run] |= self._bits(observations)
            if any(observation.is_violation for observation in observations):
                self.failure = run, int(self.state[STEP])
                self.run_bits[run] |= self.state[SEEN]  # the run ends here
        self.state[CHECKS] = 0

    def _check_step(self, before: int, after: int) -> Observations:
        if before == after:
            return ()
        return self.inspector.of_local_step(self.tables.locals[before], self.tables.locals[after])

    def _cache_bits(self, known: KeyMap, key: int, observations: Observations) -> None:
        """Cache the witness bits for a key that the kernel has just inserted."""
        known.used += 1
        known.values[kernels.find_slot(known.keys, np.uint64(key & (2**64 - 1)))] |= self._bits(observations)

    def _bits(self, observations: Observations) -> int:
        return sum({self.bit.get(observation.prop.name, 0) for observation in observations})

    def _replay_run(self, run: int, step: int) -> tuple[Action, ...]:
        """Repeat a run, and return its first `step` actions."""
        self.state[:] = 0
        self.state[RUN] = run
        taken = self.kinds.copy()
        self._reserve()
        self._call(run + 1, step)
        assert self.state[STATUS] == DONE, "a repeated run has no table misses"
        self.kinds = taken
        return tuple(self.tables.actions[action_id] for action_id in self.record[:step])


def _padded_like(other: Array, bits: Array) -> Array:
    return bits if len(bits) >= len(other) else resized(bits, (len(other),))
