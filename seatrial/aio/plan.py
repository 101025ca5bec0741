"""A plan: the faults and client operations of one run.

Steps have absolute times, so that deleting one moves no other.
"""

from collections.abc import Mapping, Sequence
from typing import Self

from attrs import evolve, frozen

from seatrial.aio.kernel.machine import JOB_SECONDS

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
    "skew",
)

OPTIONAL_FAULTS = ("power",)
"""The faults that a test must ask for, since not every program promises to survive them."""

ALL_FAULTS = (*FAULTS, *OPTIONAL_FAULTS)

CRASHES = frozenset({"crash", "reboot", "power"})
"""The faults that kill a program."""

LINK_FAULTS = frozenset({"loss", "duplicate", "delay", "split"})
"""The faults that degrade the links between a host and the other machines."""

TRIGGERS = ("leader", "election", "vote", "append", "commit")
"""The triggers that a fault can wait for: Raft's present leader, or the next server to take such a step."""

SLOW_JOB_SECONDS = (0.01, 0.02)
"""The values of `Plan.job_seconds` that simulate a slow disk, besides the test's ``max_job_seconds``."""

CLIENT = "client"
"""The machine that runs client operations and checks. It never fails, but its links do."""

Values = Mapping[tuple[str, str], Sequence[str]]
"""The literals to choose from, by operation and parameter."""


@frozen
class Fault:
    """A fault that starts `at` seconds into a run, and is repaired `seconds` later.

    Attributes:
        kind: One of `ALL_FAULTS`.
        hosts: The hosts that it affects: one side of a partition, or the source and destination of a cut.
        amount: Depending on the kind, a probability, the longest delay, a clock's rate, or its error in
            seconds.
        before_write: If this is a positive number n, a crash strikes just before the host's nth file
            operation or socket write from `at` on. It waits for that for at most half of `seconds`.
        trigger: If set, one of `TRIGGERS`, for which the fault waits. The host that triggers it then changes
            places with the first of `hosts`.
        patience: The most seconds to wait for the trigger. After that, the fault is dropped.
    """

    at: float
    kind: str
    hosts: tuple[str, ...]
    seconds: float = 0.0
    amount: float = 0.0
    before_write: int = 0
    trigger: str = ""
    patience: float = 0.0


@frozen
class Call:
    """A client operation. Its arguments are Python literals, by name."""

    at: float
    operation: str
    host: str
    arguments: dict[str, str]


@frozen
class Plan:
    """Everything that determines one run, apart from the code: its faults, its calls and a seed.

    Attributes:
        seed: The seed of all other choices, such as latencies and the programs' random numbers.
        job_seconds: The longest wait for a job of an executor. A larger value simulates a slow disk.
        has_exact_timers: Whether timers count from a host's last reading of its clock. In the plans of format
            1 they do not, so a sleep can seem microseconds too short.
        keeps_page_cache: Whether a power failure can lose unsynced data that has survived the crash of a
            process. In the plans of formats 1 and 2 it cannot.
    """

    seed: int
    faults: tuple[Fault, ...] = ()
    calls: tuple[Call, ...] = ()
    job_seconds: float = JOB_SECONDS
    has_exact_timers: bool = False
    keeps_page_cache: bool = False

    @property
    def steps(self) -> list[Fault | Call]:
        """The faults and the calls, by time."""
        steps: list[Fault | Call] = [*self.faults, *self.calls]
        return sorted(steps, key=lambda step: step.at)

    @property
    def end(self) -> float:
        """The time by which every call has started and every fault has been repaired."""
        repairs = (fault.at + fault.patience + fault.seconds for fault in self.faults)
        return max((0.0, *repairs, *(call.at for call in self.calls)))

    def until(self, time: float) -> Self:
        """Return a plan with only the steps that are over by a time."""
        return self.with_steps([step for step in self.steps if self.with_steps([step]).end <= time])

    def with_steps(self, steps: Sequence[Fault | Call]) -> Self:
        """Return a plan with the same seed and other steps."""
        return evolve(
            self,
            faults=tuple(step for step in steps if isinstance(step, Fault)),
            calls=tuple(step for step in steps if isinstance(step, Call)),
        )
