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

TRIGGERS = ("leader", "election", "vote", "append", "commit")
"""What a fault can be aimed at: the present leader of Raft, or the next server that takes such a step."""

SLOW_JOB_SECONDS = (0.01, 0.02)
"""The longest waits for a job of an executor, on the slow disks below ``max_job_seconds``."""

CLIENT = "client"
"""The machine that runs client operations and checks. It never fails, but its links do."""

Values = Mapping[tuple[str, str], Sequence[str]]
"""The literals to choose from, by operation and parameter."""


@frozen
class Fault:
    """A fault that starts `at` seconds into a run, and is repaired `seconds` later.

    Attributes:
        hosts: The hosts that it affects: one side of a partition, or the source and destination of a cut.
        amount: A probability, the longest delay, a clock's rate, or its error in seconds.
        before_write: If positive, a crash waits for the host's file operation or socket write with this
            number, and strikes just before it. It waits for at most half of `seconds`.
        trigger: If set, one of `TRIGGERS`. The fault waits for that for at most `patience` seconds. The host
            that triggers it then changes places with the first of `hosts`.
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
    """The steps of a run, the longest wait for a job of an executor, and the seed of everything else.

    Attributes:
        has_exact_timers: Whether timers count from a host's last reading of its clock. In the plans of
            format 1 they do not, so a sleep can seem microseconds too short.
        keeps_page_cache: Whether a power failure can lose what has survived the crash of a process. In the
            plans of formats 1 and 2 it cannot.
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
        """The time of the last repair or call."""
        repairs = (fault.at + fault.patience + fault.seconds for fault in self.faults)
        return max((0.0, *repairs, *(call.at for call in self.calls)))

    def with_steps(self, steps: Sequence[Fault | Call]) -> Self:
        """Return a plan with the same seed and other steps."""
        return evolve(
            self,
            faults=tuple(step for step in steps if isinstance(step, Fault)),
            calls=tuple(step for step in steps if isinstance(step, Call)),
        )
