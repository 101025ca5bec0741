"""A plan: the faults and client operations of one run, drawn from a seed.

Steps have absolute times, so that deleting one moves no other. Each plan uses a random subset of the faults
and of the argument values (Groce et al., "Swarm Testing", 2012), and puts its steps in bursts, because most
bugs need a fault in the few milliseconds that an operation takes.
"""

from collections.abc import Iterator, Mapping, Sequence
from itertools import count
from random import Random
from typing import TYPE_CHECKING, Self

from attrs import evolve, frozen

if TYPE_CHECKING:
    from seatrial.aio.definition import Definition

FAULTS = (
    "crash",
    "reboot",
    "pause",
    "partition",
    "cut",
    "loss",
    "duplicate",
    "delay",
    "split",
    "reset",
    "drift",
)

CLIENT = "client"
"""The machine that runs client operations and checks. It never fails, but its links do."""

Values = Mapping[tuple[str, str], Sequence[str]]
"""The literals to choose from, by operation and parameter."""


@frozen
class Fault:
    """A fault that starts `at` seconds into a run, and is repaired `seconds` later.

    Attributes:
        hosts: The hosts that it affects: one side of a partition, or the source and destination of a cut.
        amount: A probability, the longest delay, or the rate of a clock.
    """

    at: float
    kind: str
    hosts: tuple[str, ...]
    seconds: float = 0.0
    amount: float = 0.0


@frozen
class Call:
    """A client operation. Its arguments are Python literals, by name."""

    at: float
    operation: str
    host: str
    arguments: dict[str, str]


@frozen
class Plan:
    """The steps of a run, and the seed of everything else that is random in it."""

    seed: int
    faults: tuple[Fault, ...] = ()
    calls: tuple[Call, ...] = ()

    @property
    def steps(self) -> list[Fault | Call]:
        """The faults and the calls, by time."""
        steps: list[Fault | Call] = [*self.faults, *self.calls]
        return sorted(steps, key=lambda step: step.at)

    @property
    def end(self) -> float:
        """The time of the last repair or call."""
        return max(
            (0.0, *(fault.at + fault.seconds for fault in self.faults), *(call.at for call in self.calls))
        )

    def with_steps(self, steps: Sequence[Fault | Call]) -> Self:
        """Return a plan with the same seed and other steps."""
        return evolve(
            self,
            faults=tuple(step for step in steps if isinstance(step, Fault)),
            calls=tuple(step for step in steps if isinstance(step, Call)),
        )


def draw_plan(definition: "Definition", seed: int, values: Values) -> Plan:
    """Return the plan of a seed. That of seed 0, which Hypothesis tries first, has no faults."""
    planner = _Planner(definition, seed)
    calls = [*planner.calls(values)]
    return Plan(seed).with_steps(
        sorted([*(planner.faults(calls) if seed else ()), *calls], key=lambda step: step.at)
    )


class _Planner:
    def __init__(self, definition: "Definition", seed: int) -> None:
        self._definition, self._random = definition, Random(seed)  # noqa: S311  # it must be reproducible

    def calls(self, values: Values) -> Iterator[Call]:
        definition, random, unique = self._definition, self._random, count(1)
        names = [name for name in definition.operations if definition.weight(name)]
        subsets = {
            key: random.sample(options, random.randint(1, len(options))) for key, options in values.items()
        }
        total = round(definition.seconds * definition.operations_per_second * random.uniform(0.3, 1.7))
        times: list[float] = []
        while names and len(times) < max(total, len(names)):
            times += self._burst(random.uniform(0, definition.seconds), 4)
        for at in sorted(times):
            operation = definition.operations[self._weighted(names)]
            arguments = {
                name: random.choice(subsets[key])
                if (key := (operation.name, name)) in subsets
                else str(next(unique))
                for name in operation.drawn
            }
            yield Call(at, operation.name, random.choice(definition.hosts), arguments)

    def faults(self, calls: Sequence[Call]) -> Iterator[Fault]:
        definition, random = self._definition, self._random
        if not definition.faults:
            return
        kinds = [kind for kind in definition.faults if random.random() < 0.4] or [
            random.choice(definition.faults)
        ]
        for _ in range(random.randint(1, max(3, round(definition.seconds)))):
            is_near_call = bool(calls) and random.random() < 0.6
            start = random.choice(calls).at if is_near_call else random.uniform(0, definition.seconds)
            if is_near_call and random.random() < 0.4:  # the call then meets the fault
                start = max(0.0, start - self._log_uniform(1e-3, 0.3))
            for at in self._burst(start, 3):
                yield from self._fault(self._weighted(kinds), at)

    def _fault(self, kind: str, at: float) -> Iterator[Fault]:
        definition, random = self._definition, self._random
        hosts, longest, amount = definition.hosts, definition.max_fault_seconds, 0.0
        seconds = 0.0 if kind == "reset" else round(self._log_uniform(longest / 64, longest), 4)
        if kind in {"partition", "cut"}:
            ends = definition.linked if kind == "cut" else hosts
            size = 2 if kind == "cut" else random.randint(1, len(hosts) // 2)
            yield Fault(at, kind, tuple(random.sample(ends, size)), seconds)
            return
        if kind in {"loss", "duplicate", "split"}:
            amount = random.choice((0.1, 0.3, 0.6))
        elif kind == "delay":
            amount = round(self._log_uniform(longest / 400, longest / 4), 4)
        elif kind == "drift":
            amount = 1 + random.choice((-1, 1)) * definition.max_drift
        affected = hosts if kind != "drift" and random.random() < 0.15 else (random.choice(hosts),)
        yield from (Fault(at, kind, (host,), seconds, amount) for host in affected)

    def _burst(self, start: float, most: int) -> list[float]:
        size = self._random.randint(1, most)
        return [round(start + self._log_uniform(5e-4, 0.3), 4) for _ in range(size)]

    def _weighted(self, names: Sequence[str]) -> str:
        return self._random.choices(names, [*map(self._definition.weight, names)])[0]

    def _log_uniform(self, low: float, high: float) -> float:
        return float(low * (high / low) ** self._random.random())
