"""Continue a run that has passed, to distinguish what is stuck forever from what is only waiting.

An operation that is unfinished at the end of a run need not be a bug. A read from an empty queue waits for a
later write, and a client may reconnect only at its next request.

The extra phase, called *overtime*, gives each suspect a chance to finish. It starts further operations on
every host, and lets much more time pass. Whenever that clears a suspect, it starts over for the rest. A
suspect is confirmed only if a whole round of attempts clears none.
"""

from collections.abc import Callable, Iterator, Mapping, Sequence
from itertools import count, islice, product
from typing import NamedTuple

from seatrial.aio.checking.failure import Failure
from seatrial.aio.definition import Definition, Operation
from seatrial.aio.kernel.loop import HostLoop
from seatrial.aio.kernel.waits import LockRecord
from seatrial.aio.kernel.world import World
from seatrial.aio.plan import Call, Plan

BURST = 40
"""How often each operation is repeated on a suspect's host, because the suspect may wait for a full batch."""

MAX_COMBINATIONS = 8
"""The maximum number of argument lists with which one round tries an operation on a host."""

CALL_SECONDS = 0.05
"""The time between two operations."""

MIN_SECONDS = 60
"""The minimum time to wait for progress. The wait is also at least ten times ``recovery_seconds``."""

MAX_TIMER_SECONDS = 600
"""Overtime lasts until the pending timers of up to this length have expired."""

IDLE_SECONDS = 86_400
"""The wait is extended up to this time, as long as that takes fewer than `IDLE_ITERATIONS` iterations."""

IDLE_ITERATIONS = 5000


class Suspect(NamedTuple):
    """An operation or a task that may be stuck forever, or a background task that has died.

    Attributes:
        failure: The failure to report if the suspicion is confirmed.
        is_cleared: Returns whether the suspicion has turned out to be wrong.
        call: The call, if the suspect is an operation. Other calls may need the same arguments to wake it.
        is_certain: Whether a confirmed suspicion fails the run. Otherwise, it causes a warning.
        excuse: Is called after overtime, and may return a warning to give instead of the failure.
        is_proven: Is called after overtime, and returns whether an uncertain suspect fails after all.
        kept_lock: The lock that it wants, if that may be kept on purpose. See `standbys`.
    """

    failure: Failure
    is_cleared: Callable[[], bool]
    call: Call | None = None
    is_certain: bool = True
    excuse: Callable[[], str | None] | None = None
    is_proven: Callable[[], bool] | None = None
    kept_lock: LockRecord | None = None


class Overtime:
    """Continues one run after its checks. `start` is the function that starts an operation."""

    def __init__(
        self, definition: Definition, plan: Plan, world: World[HostLoop], start: Callable[[Call], None]
    ) -> None:
        self._definition = definition
        self._world = world
        self._start = start
        self._operations = [item for item in definition.operations.values() if definition.weight(item.name)]
        self._suspects: list[Suspect] = []
        self._unique = count(1 + sum(len(call.arguments) for call in plan.calls))
        self._values = dict(definition.values)
        for name, key in definition.strategies:
            drawn = [call.arguments[key] for call in plan.calls if call.operation == name]
            self._values[name, key] = [*dict.fromkeys(drawn)]

    def confirm(self, suspects: Sequence[Suspect]) -> list[Suspect]:
        """Return the suspects that neither time nor further operations clear."""
        if any(self._definition.weight(name) and not items for (name, _), items in self._values.items()):
            return []  # this plan has no arguments for an operation that might clear them
        self._suspects = [*suspects]
        while self._is_undecided():
            oldest = next((suspect for suspect in self._suspects if suspect.call), self._suspects[0])
            if not any(map(self._advance, self._attempts(oldest))):
                break
        return self._suspects

    def outlast(self, suspects: Sequence[Suspect]) -> list[Suspect]:
        """Return the suspects that time alone does not clear."""
        self._suspects = [*suspects]
        while self._is_undecided() and any(map(self._advance, self._pauses())):
            pass
        return self._suspects

    def call_each_operation(self) -> None:
        """Call each operation on each host, with several arguments, and give the calls time to finish."""
        for seconds in self._calls(self._operations, None):
            self._advance(seconds)

    def _is_undecided(self) -> bool:
        return bool(self._suspects) and not self._world.is_stopped

    def _advance(self, seconds: float) -> bool:
        """Let time pass, and return whether that has cleared a suspect."""
        self._world.run_until(self._world.now + seconds)
        before = len(self._suspects)
        self._suspects = [suspect for suspect in self._suspects if not suspect.is_cleared()]
        return len(self._suspects) < before

    def _attempts(self, suspect: Suspect) -> Iterator[float]:
        """Make one round of attempts to wake a suspect, and yield the seconds that should pass after each.

        The operations that are themselves stuck are tried after the others, because new calls of them compete
        for whatever the suspect waits for.
        """
        waiting = {other.call.operation for other in self._suspects if other.call}
        operations = self._operations
        yield CALL_SECONDS
        yield from self._calls([item for item in operations if item.name not in waiting], suspect.call)
        yield from self._calls([item for item in operations if item.name in waiting], suspect.call)
        yield from self._pauses()
        yield from self._calls(operations, None)

    def _calls(self, operations: Sequence[Operation], waiting: Call | None) -> Iterator[float]:
        awaited = {} if waiting is None else waiting.arguments
        for operation, host in product(operations, self._definition.hosts):
            for arguments in self._argument_lists(operation, awaited):
                self._start(Call(self._world.now, operation.name, host, arguments))
                yield CALL_SECONDS
        if waiting is not None:
            for operation, _ in product(operations, range(BURST)):
                arguments = next(self._argument_lists(operation, awaited))
                self._start(Call(self._world.now, operation.name, waiting.host, arguments))
                yield CALL_SECONDS
        yield self._definition.recovery_seconds

    def _argument_lists(self, operation: Operation, awaited: Mapping[str, str]) -> Iterator[dict[str, str]]:
        """Yield arguments for an operation, beginning with those of the call that waits."""
        choices = {}
        for key in operation.drawn:
            if values := self._values.get((operation.name, key)):
                matching = [value for value in awaited.values() if value in values]
                if key in awaited and (operation.name, key) in self._definition.strategies:
                    matching.insert(0, awaited[key])
                choices[key] = dict.fromkeys([*matching, values[-1], *values[:MAX_COMBINATIONS]])
        for combination in islice(product(*choices.values()), MAX_COMBINATIONS):
            chosen = dict(zip(choices, combination, strict=True))
            yield {key: chosen.get(key) or str(next(self._unique)) for key in operation.drawn}

    def _pauses(self) -> Iterator[float]:
        """Yield growing intervals in which only time passes. See `MIN_SECONDS` and `IDLE_SECONDS`."""
        world = self._world
        stride = self._definition.recovery_seconds
        delays = [delay for loop in world.loops for delay in loop.timer_delays()]
        latest_timer = max((delay for delay in delays if delay <= MAX_TIMER_SECONDS), default=0)
        least = max(MIN_SECONDS, 10 * stride, latest_timer + stride)
        last_iteration = world.iterations + IDLE_ITERATIONS
        waited = 0.0
        while waited < least or (waited < IDLE_SECONDS and world.iterations < last_iteration):
            seconds = max(stride, waited / 4)
            yield seconds
            waited += seconds
