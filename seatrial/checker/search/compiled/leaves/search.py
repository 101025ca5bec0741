"""The leaf search's loop. It gives the verdict, the counts and the trace of the reference search."""

from collections import Counter
from collections.abc import Collection, Iterable, Sequence
from time import monotonic

import numpy as np

from seatrial.checker.search.budget import STOPPED, Budget, LimitReached, stop_reason
from seatrial.checker.search.compiled.arrays import Array, Visited
from seatrial.checker.search.compiled.fingerprints import collision_probability
from seatrial.checker.search.compiled.leaves.checks import Checker
from seatrial.checker.search.compiled.leaves.expansion import BATCH, Expander, fingerprints, network_states_of
from seatrial.checker.search.compiled.leaves.graph import graph_of
from seatrial.checker.search.graph import Graph
from seatrial.checker.search.inspection import Inspector, Observations
from seatrial.checker.search.stop import CTRL_C, Stop, StopReason
from seatrial.checker.search.verdict import (
    DEADLOCK,
    Limits,
    Progress,
    ProgressCallback,
    Result,
    Violation,
    verdict_of,
)
from seatrial.core.property import Property, Shape
from seatrial.core.system import Action, GlobalState, System
from seatrial.objects import system as objects
from seatrial.objects.leaves.columns import UnsupportedError, Values
from seatrial.objects.leaves.large_sets import Field

FREE_RUNS = 3500
RUNS_PER_LOOKUP = 0.15
"""The search gives up after ``FREE_RUNS + RUNS_PER_LOOKUP * lookups`` runs of steps and properties.

If the model runs that often, the ordinary search is faster.
"""


class LeafSearch:
    """A breadth-first search of a Python model, in which a state has a column for each value in its fields.

    `source` is the Python model from which `system` was built. Any method may raise UnsupportedError, after
    which the ordinary compiled search must do the work instead.
    """

    def __init__(
        self,
        system: System,
        source: objects.System,
        properties: Sequence[Property],
        *,
        large_sets: Collection[Field],
        limits: Limits,
        budget: Budget,
        on_progress: ProgressCallback,
    ) -> None:
        if source.mailbox:
            raise UnsupportedError
        self._system = system
        self._source = source
        self._names = list(source.participants)
        self._limits = limits
        self._budget = budget
        self._most_steps = 1
        self._on_progress = on_progress
        self._inspector = Inspector(properties, raise_model_errors=True)
        self._expander = Expander(system, source, large_sets, self._poll)
        self._checker = Checker(properties, source, self._expander.columns, self._poll)
        self._visited = Visited()
        self._levels: list[list[tuple[Array, Array]]] = []
        """For each level, batches of rows, with the index of each one's predecessor in its own level."""
        self._has_message_properties = any(prop.shape is Shape.MESSAGE for prop in properties)
        self._checked_network_states: set[int] = set()
        self._placeholders = int(system.start_kind is not None)
        self._taken = Counter(dict.fromkeys((kind.name for kind in system.kinds if kind.static), 0))
        self._witnesses: dict[str, str] = {}
        self._violated: set[str] = set()
        self._bad_sources: list[int] = []
        self._starts: Array = np.zeros((0, 4), np.uint16)
        self._deadlocked: int | None = None
        self._stop: Stop | None = None
        self._depth = self._placeholders

    @property
    def _states(self) -> int:
        return self._visited.states + self._placeholders

    def _poll(self) -> None:
        """Raise UnsupportedError if the model has run so often that the ordinary search would be faster."""
        if (
            self._expander.trees.runs + self._checker.trees.runs
            > FREE_RUNS + RUNS_PER_LOOKUP * self._expander.trees.lookups
        ):
            raise UnsupportedError

    def run(self, until: str | None, started: float) -> Result:
        """Run the search, and return its result. `started` is the `time.monotonic` value at its start.

        The search ends early at a limit, or after the level that has a violation or the witness `until`.
        """
        try:
            self._budget.call(lambda: self._search(until, started))
        except STOPPED as error:
            self._stop = stop_reason(error)
        except KeyboardInterrupt:
            self._stop = CTRL_C
        violation = self._violation()
        transitions = self._taken.total()
        return Result(
            verdict=verdict_of(violation, self._stop),
            engine="compiled",
            states=self._states,
            transitions=transitions,
            depth=self._depth,
            seconds=monotonic() - started,
            violation=violation,
            violated=tuple(sorted(self._violated)),
            bounds_reached=tuple(sorted(self._expander.bounds_reached)),
            witnesses=self._witnesses,
            stop=self._stop,
            collision_probability=collision_probability(self._states, transitions),
            taken=self._taken,
            evaluated=frozenset(self._inspector.evaluated | self._checker.evaluated),
        )

    def graph(self) -> Graph:
        """Return the state graph, once the search has found that the safety properties hold."""
        widened = self._expander.widened
        levels = [np.concatenate([widened(rows) for rows, _ in level]) for level in self._levels if level]
        return graph_of(self._system, self._expander, levels, widened(self._starts))

    def _search(self, until: str | None, started: float) -> None:
        self._start()
        while self._levels[-1] and not self._violated and until not in self._witnesses:
            rows = np.concatenate([self._expander.widened(batch) for batch, _ in self._levels[-1]])
            depth = self._depth
            self._levels.append([])
            first = 0
            while first < len(rows):
                seconds = monotonic() - started
                self._on_progress(
                    Progress(self._states, self._taken.total(), depth, len(rows) - first, seconds)
                )
                if reason := self._budget.reached(self._states, depth, self._visited.bytes_for(BATCH)):
                    raise LimitReached(reason)
                end = first + self._batch_size()
                self._expand(rows[first:end], first)
                first = end
                self._depth = depth + bool(self._levels[-1])
        if until in self._witnesses:
            self._stop = Stop(StopReason.OTHER, f"{until} was reached")

    def _batch_size(self) -> int:
        """Return the number of rows to expand next.

        Batches shrink near the limit on states, so that the search ends at the row that reaches it.
        """
        if self._limits.states is None:
            return BATCH
        return max(1, min(BATCH, (self._limits.states - self._states) // (2 * self._most_steps)))

    def _start(self) -> None:
        """Create the first level from the initial states, and check the properties in them."""
        system = self._system
        first = system.initial()
        if self._placeholders:
            first = GlobalState(self._source.starts.constructed)
        if system.exceeded(first):  # only the steps that leave such a process alone are possible
            raise UnsupportedError
        values: Values = {}
        for local in first.locals[: len(self._names)]:
            self._expander.columns.write_state(local, values)
        rows = np.zeros((1, self._expander.width), np.uint16)
        rows[0, list(values)] = list(values.values())
        network_states_of(rows)[0] = self._expander.networks.of(first)
        if system.start_kind is not None:
            for process, events in self._source.starts.calls:
                rows = self._expander.after_start(rows, process, events)
            self._starts = rows
            self._taken[system.start_kind] = len(rows)
            if self._limits.reached(len(rows), 1):  # the ordinary search knows where to stop among them
                raise UnsupportedError
        self._levels.append([])
        self._add(rows, np.zeros(len(rows), np.int32))

    def _expand(self, rows: Array, first: int) -> None:
        sources, targets, kinds, deadlocked, *_ = self._expander.expand(rows)
        self._most_steps = int(np.bincount(sources).max(initial=self._most_steps))
        counts = np.bincount(kinds, minlength=len(self._system.kinds)).tolist()
        self._taken.update(
            {kind.name: count for kind, count in zip(self._system.kinds, counts, strict=True) if count}
        )
        if self._limits.deadlock and self._deadlocked is None and deadlocked.any():
            self._deadlocked = first + int(deadlocked.argmax())
            self._violated.add(DEADLOCK)
        rows = self._expander.widened(rows)
        for prop, index in self._checker.notable_steps(rows, sources, targets):
            before = self._state_of(rows[sources[index]])
            found = self._inspector.of_step(before, self._state_of(targets[index]))
            self._record(found, first + int(sources[index]), prop)
        self._add(targets, (first + sources).astype(np.int32))

    def _add(self, rows: Array, predecessors: Array) -> None:
        """Append the unvisited `rows` to the last level, and check the properties in those states."""
        new = np.flatnonzero(self._visited.put(*fingerprints(rows)))
        if not len(new):
            return
        rows = rows.take(new, axis=0)
        predecessors = predecessors[new]
        self._levels[-1].append((rows, predecessors))
        for prop, index in self._checker.notable_states(rows):
            if prop.name not in self._witnesses:
                found = self._inspector.of_state(self._state_of(rows[index]))
                self._record(found, int(predecessors[index]), prop)
        if self._has_message_properties:
            self._check_messages(rows, predecessors)

    def _check_messages(self, rows: Array, predecessors: Array) -> None:
        for index, network_state in enumerate(network_states_of(rows).tolist()):
            if network_state not in self._checked_network_states:
                self._checked_network_states.add(network_state)
                for message in self._expander.networks.network_states[network_state].messages:
                    self._record(self._inspector.of_message(message), int(predecessors[index]))

    def _record(self, observations: Observations, source: int, expected: Property | None = None) -> None:
        """Record the violations and witnesses that follow a step from row `source` of the expanded level.

        `expected` is the property that a decision tree has flagged. Raises UnsupportedError if the
        observations do not confirm it.
        """
        if expected is not None and all(found.prop.name != expected.name for found in observations):
            raise UnsupportedError
        for observation in observations:
            if observation.is_violation:
                self._violated.add(observation.prop.name)
                self._bad_sources.append(source)
            else:
                self._witnesses.setdefault(observation.prop.name, observation.message)

    def _state_of(self, cells: Array) -> GlobalState:
        columns = self._expander.columns
        row = cells.tolist()
        messages, links, environment = self._expander.networks.network_states[
            network_states_of(cells[None])[0]
        ]
        states = tuple(columns.state_in(name, row, own) for name, own in zip(self._names, links, strict=True))
        return GlobalState(states if environment is None else (*states, environment), messages)

    # The trace

    def _violation(self) -> Violation | None:
        """Return the first violation with its run, confirmed by running the model, or None."""
        if self._deadlocked is not None:
            return Violation(DEADLOCK, "no action is enabled", self._run_to(self._deadlocked)[0])
        if not self._bad_sources:
            return None
        actions, state = self._run_to(min(self._bad_sources))
        for action, after in self._steps_from(state):
            observations = (*self._inspector.of_step(state, after), *self._inspector.of_state(after))
            if any(observation.is_violation for observation in observations):
                return self._inspector.violation_of(self._system, (*actions, action))
        raise UnsupportedError

    def _run_to(self, index: int) -> tuple[tuple[Action, ...], GlobalState]:
        """Return the actions that lead to row `index` of the level that was expanded last, and that state.

        Of several shortest runs, this is the first in action order.
        """
        if len(self._levels) < 2:
            raise UnsupportedError
        path = []
        for level in reversed(self._levels[:-1]):
            for rows, predecessors in level:
                if index < len(rows):
                    path.append(self._state_of(rows[index]))
                    index = int(predecessors[index])
                    break
                index -= len(rows)
        actions = []
        state = self._system.initial() if self._placeholders else path.pop()
        for target in reversed(path):
            action = next((action for action, after in self._steps_from(state) if after == target), None)
            if action is None:
                raise UnsupportedError
            actions.append(action)
            state = target
        return tuple(actions), state

    def _steps_from(self, state: GlobalState) -> Iterable[tuple[Action, GlobalState]]:
        return ((action, after) for action, after, names in self._system.actions(state) if not names)
