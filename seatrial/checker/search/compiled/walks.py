"""Simulation: random walks over the tables, for depths that no exhaustive search reaches.

Nothing is remembered of where a walk was, so nothing is ever exhausted: a simulation that finds nothing
is *incomplete*. Each run is drawn from the seed and its number alone; the first run that fails is the
same whatever the machine.
"""

from collections.abc import Callable, Mapping, Sequence
from functools import partial
from time import monotonic

import numpy as np

from seatrial.checker.search.budget import (
    STOPPED,
    Budget,
    LimitReached,
    stop_reason,
)
from seatrial.checker.search.compiled import kernels
from seatrial.checker.search.compiled.arrays import Array, KeyMap, both, resized
from seatrial.checker.search.compiled.kernels.walk import (
    A_LOCAL,
    A_MESSAGE,
    A_PAIR,
    AN_ALL,
    AN_OUTCOME,
    DONE,
    EVENT,
    LOCAL,
    MISSES,
    NARROW,
    NEWS,
    RUN,
    SEEN,
    STATE,
    STEP,
    TAKEN,
    VIEW,
    WHY,
    WIDTH,
    news_a_step,
)
from seatrial.checker.search.compiled.limits import check_witnesses
from seatrial.checker.search.compiled.symmetry import renamings
from seatrial.checker.search.compiled.tables import Tables
from seatrial.checker.search.folder import Folder
from seatrial.checker.search.inspection import Inspector, Observations
from seatrial.checker.search.records import SimulationMark
from seatrial.checker.search.resources import held_back
from seatrial.checker.search.simulation import Plan, Simulation, Strategy, usual_weights
from seatrial.checker.search.source import source_digest
from seatrial.checker.search.verdict import Limits, Progress, Tell, untold
from seatrial.core.encoding import Json
from seatrial.core.property import Property
from seatrial.core.system import Action, System

LOOK_UP_EVERY = 0.1
"""Seconds, about, between two looks at the clock: a time limit and Ctrl-C are soon noticed."""

LEFT_OUT = 0.25
"""The probability with which `Strategy.SWARM` leaves a kind out."""

AfterBatch = Callable[[Callable[[], Mapping[str, int]]], bool]
"""Called between batches with a function that counts the runs per witness. Returns True to end the walk."""


def walk(
    system: System,
    properties: Sequence[Property],
    plan: Plan = Plan(),
    tell: Tell = untold,
    folder: Folder | None = None,
    *,
    memory: int | None = None,
    after_batch: AfterBatch = lambda _: False,
) -> Simulation:
    """Walk at random until a property is violated, or all runs are walked.

    With a `folder`, the runs are counted there; a simulation that finds some in it goes on behind them.
    `memory` is the memory limit in bytes; None selects the default.
    """
    budget = Budget(Limits(seconds=plan.seconds, memory=memory), has_checkpoint=folder is not None)
    try:
        walker = budget.call(partial(_Walker, system, properties, plan, tell, folder))
    except LimitReached as error:
        return Simulation(0, 0, 0.0, {}, {}, stopped_by=str(error))
    return walker.run(budget, after_batch)


class _Walker:
    def __init__(  # what `walk` is called with
        self,
        system: System,
        properties: Sequence[Property],
        plan: Plan,
        tell: Tell,
        folder: Folder | None = None,
    ) -> None:
        self.began, self.folder = monotonic(), folder
        self.system, self.plan, self.tell = system, plan, tell
        self.inspector = Inspector(properties, refuses=True)
        self.tables = Tables(system, properties, renamings(system, symmetric=False))
        witnesses = [stated.name for stated in properties if stated.is_witness]
        check_witnesses(len(witnesses))
        self.bit = {name: 1 << place for place, name in enumerate(witnesses)}
        first = system.initial()
        self.first_row = self.tables.row_of(first, len(first.locals) + max(8, len(first.messages)))
        self.of_first = self.inspector.of_world(first)
        self.pairs, self.alls, self.steps = KeyMap(np.int64), KeyMap(np.int64), KeyMap(np.int64)
        self.local_bits, self.message_bits, self.outcome_bits = np.zeros((3, 64), np.int64)
        self.run_bits: Array = np.zeros(plan.runs, np.int64)
        self.kinds: Array = np.zeros(len(system.kinds), np.int64)
        self.record: Array = np.zeros(plan.steps, np.int32)
        room = news_a_step(len(system.processes), len(self.tables.views))
        self.news: Array = np.zeros((room, 2), np.int64)
        self.state: Array = np.zeros(STATE, np.int64)
        self.rows: Array = np.zeros((2, len(self.first_row)), np.int32)
        is_wrong = any(one.is_violation for one in self.of_first)
        self.failure: tuple[int, int] | None = (0, 0) if is_wrong else None
        # The last says whether a weight is the whole kind's, or each action's. (Three columns, if there is no
        # kind at all, too.)
        whole, seldom = float(plan.strategy is Strategy.KINDS), {**usual_weights(system), **plan.weights}
        names = [kind.name for kind in system.kinds]
        weights = [(plan.weights.get(name, 1.0), seldom.get(name, 1.0), whole) for name in names]
        self.weights: Array = np.array(weights, np.float64).reshape(-1, 3)
        self.runs_before, self.reached_before, self.seconds_before = 0, dict.fromkeys(self.bit, 0), 0.0
        self.source = "" if folder is None else source_digest(folder.options.values())
        self.baseline: SimulationMark | None = None
        """Runs stored by other source code. They are walked again, and must give the same counts."""
        if folder is not None and folder.mark is not None:
            self._resume(folder)

    def _resume(self, folder: Folder) -> None:
        kept = folder.parse(folder.mark, SimulationMark)
        if not self._is_current(kept):
            self.baseline, runs = kept, kept["runs"]
            folder.announce_repeat(kept["seconds"])
            folder.begin_rebuild()
            kept = folder.mark and folder.parse(folder.mark, SimulationMark)
            if not kept or not self._is_current(kept) or kept["runs"] >= runs:
                return
        self.state[RUN] = self.runs_before = kept["runs"]
        self.kinds[:] = kept["kinds"]
        self.reached_before, self.seconds_before = kept["reached"], kept["seconds"]
        self.inspector.asked.update(kept["asked"])

    def _is_current(self, kept: SimulationMark) -> bool:
        stored = kept.get("source"), len(kept["kinds"]), kept["reached"].keys()
        return stored == (self.source, len(self.kinds), self.bit.keys())

    def _compare_with_baseline(self) -> None:
        """Raise WrongUsage if the stored runs now go differently; accept them once all are repeated."""
        stored, folder, runs = self.baseline, self.folder, int(self.state[RUN])
        if stored is None or folder is None:
            return
        if self.failure is not None:
            raise folder.refuse(f"run {self.failure[0] + 1:,}, which had passed, now violates a property")
        if runs < stored["runs"]:
            return
        if [*filter(None, stored["kinds"])] != [*filter(None, self.kinds.tolist())]:
            raise folder.refuse(f"its transitions or bounds give other steps in the first {runs:,} runs")
        if (stored["reached"], {*stored["asked"]}) != (self._reached(runs), self.inspector.asked):
            raise folder.refuse(f"its properties give other answers in the first {runs:,} runs")
        self.baseline = None
        folder.finish_rebuild()
        self._keep(folder)

    def _keep(self, folder: Folder) -> None:
        """Write down how many runs are walked, and what came of them."""
        seconds, runs = self.seconds_before + monotonic() - self.began, int(self.state[RUN])
        kept: dict[str, Json] = {
            "source": self.source,
            "runs": runs,
            "kinds": self.kinds.tolist(),
            "reached": dict(self._reached(runs)),
            "seconds": seconds,
            "asked": sorted(self.inspector.asked),
        }
        folder.write(kept, {"runs": runs, "steps": int(self.kinds.sum()), "seconds": round(seconds)})

    def _reached(self, runs: int) -> dict[str, int]:
        """Return in how many of the first runs each witness was reached."""
        reached = self.run_bits[self.runs_before : runs] | self._bits(self.of_first)
        return {
            name: self.reached_before[name] + int(np.count_nonzero(reached & bit))
            for name, bit in self.bit.items()
        }

    def run(self, budget: Budget, after_batch: AfterBatch) -> Simulation:
        plan, state, stopped_by, interrupted = self.plan, self.state, None, False
        at_once, seconds = 1, 0.0
        self._compare_with_baseline()
        try:
            while state[RUN] < plan.runs and self.failure is None and stopped_by is None:
                last = min(plan.runs, self.baseline["runs"]) if self.baseline else plan.runs
                with held_back():
                    budget.call(partial(self._walk, min(last, int(state[RUN]) + at_once)))
                self._compare_with_baseline()
                took, seconds = monotonic() - self.began - seconds, monotonic() - self.began
                at_once = max(1, int(at_once * min(2.0, LOOK_UP_EVERY / took if took > 0 else 2.0)))
                self.tell(Progress(int(state[RUN]), int(state[TAKEN]), plan.steps, plan.runs, seconds))
                paused = monotonic()
                is_ended = self.failure is None and after_batch(partial(self._reached, int(state[RUN])))
                self.began += monotonic() - paused
                stopped_by = budget.reached()
                is_last = is_ended or stopped_by is not None or state[RUN] == plan.runs
                if self.folder is not None and self.failure is None and (is_last or self.folder.is_due):
                    self._keep(self.folder)
                if is_ended:
                    break
        except STOPPED as error:
            stopped_by, self.failure = stop_reason(error), None  # the last step was not fully checked
        except KeyboardInterrupt:
            stopped_by, interrupted = "the simulation was interrupted", True
        runs, violation = int(state[RUN]), None
        if self.failure is not None:
            stopped_by, interrupted, runs = None, False, self.failure[0] + 1
            violation = self.inspector.violation_of(self.system, self._actions_of(*self.failure))
        return Simulation(
            runs=runs,
            steps=int(self.kinds.sum()),
            seconds=self.seconds_before + monotonic() - self.began,
            kinds={kind.name: int(count) for kind, count in zip(self.system.kinds, self.kinds, strict=True)},
            witnesses=self._reached(runs),
            asked=frozenset(self.inspector.asked),
            violation=violation,
            failed_run=None if self.failure is None else self.failure[0],
            stopped_by=stopped_by,
            interrupted=interrupted,
        )

    def _walk(self, upto: int) -> None:
        """Walk up to a run, with a halt for whatever is missing; then look at what is new."""
        while True:
            self._make_room()
            self._call(upto, self.plan.steps)
            if self.state[WHY] == NARROW:
                width = len(self.system.processes) + int(self.state[WIDTH]) + 4
                self.first_row = resized(self.first_row, (width,), -1)
                self.rows = resized(self.rows, (2, width), -1)
            elif self.state[WHY] == MISSES:
                self.tables.fill(np.array([[self.state[LOCAL], self.state[EVENT]]]))
            self._look_at_news()
            if self.state[WHY] == DONE or self.failure is not None:
                return

    def _call(self, upto: int, steps: int) -> None:
        kernels.walk(
            self.tables.program, self.first_row, self.rows, upto, steps, self.plan.seed,
            self.weights, LEFT_OUT if self.plan.strategy is Strategy.SWARM else 0.0,
            self.local_bits, self.message_bits, self.outcome_bits,
            self.pairs.keys, self.pairs.values, self.alls.keys, self.alls.values,
            self.steps.keys, self.steps.values,
            self.news, self.run_bits, self.kinds, self.record, self.state,
        )  # fmt: skip

    def _make_room(self) -> None:
        for keys in (self.pairs, self.alls, self.steps):
            keys.make_room(len(self.news))
        program = self.tables.program
        self.local_bits = _as_long_as(program.local_seen, self.local_bits)
        self.message_bits = _as_long_as(program.message_seen, self.message_bits)
        self.outcome_bits = _as_long_as(program.taken, self.outcome_bits)

    def _look_at_news(self) -> None:
        """Ask the properties about what the last step met for the first time."""
        tables, inspector, run = self.tables, self.inspector, int(self.state[RUN])
        for what, key in self.news[: self.state[NEWS]].tolist():
            said: Observations
            if what == A_LOCAL:
                said = inspector.of_one(tables.locals[key])
                self.local_bits[key] |= self._bits(said)
            elif what == A_MESSAGE:
                said = inspector.of_message(tables.messages[key])
                self.message_bits[key] |= self._bits(said)
            elif what == AN_OUTCOME:
                said = self._of_step(*tables.step_of(key))
                self.outcome_bits[key] |= self._bits(said)
            elif what == A_PAIR:
                a, b = both(key)
                said = inspector.of_pair(tables.faces[a], tables.faces[b])
                self._mark(self.pairs, key, said)
            elif what % VIEW == AN_ALL:
                processes = len(self.system.processes)
                local_states = tuple(tables.locals[local] for local in self.rows[0, :processes])
                said = inspector.of_all(tables.views[what // VIEW], local_states)
                self._mark(self.alls, key, said)
            else:
                said = self._of_step(*both(key))
                self._mark(self.steps, key, said)
            self.run_bits[run] |= self._bits(said)
            if any(one.is_violation for one in said):
                self.failure = run, int(self.state[STEP])
                self.run_bits[run] |= self.state[SEEN]  # the run ends here
        self.state[NEWS] = 0

    def _of_step(self, before: int, after: int) -> Observations:
        if before == after:
            return ()
        return self.inspector.of_local_step(self.tables.locals[before], self.tables.locals[after])

    def _mark(self, known: KeyMap, key: int, said: Observations) -> None:
        """Note which witnesses were reached in what has a key; the kernel has put the key in."""
        known.used += 1
        known.values[kernels.place_of(known.keys, np.uint64(key & (2**64 - 1)))] |= self._bits(said)

    def _bits(self, said: Observations) -> int:
        return sum({self.bit.get(one.stated.name, 0) for one in said})

    def _actions_of(self, run: int, step: int) -> tuple[Action, ...]:
        """Walk a run again, and return its actions up to a step."""
        self.state[:] = 0
        self.state[RUN] = run
        taken = self.kinds.copy()
        self._make_room()
        self._call(run + 1, step)
        assert self.state[WHY] == DONE, "a run that was walked before lacks nothing"
        self.kinds = taken
        return tuple(self.tables.actions[aid] for aid in self.record[:step])


def _as_long_as(other: Array, bits: Array) -> Array:
    return bits if len(bits) >= len(other) else resized(bits, (len(other),))
