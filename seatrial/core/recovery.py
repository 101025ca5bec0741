"""The interface of a scenario's own recovery check, which needs no liveness property."""

from collections.abc import Callable, Collection, Hashable, Iterable, Mapping, Sequence
from random import Random
from typing import Any

from attrs import Factory, define, field, frozen

from seatrial.core.property import Property
from seatrial.core.system import Action
from seatrial.core.verbs import Script
from seatrial.support.text import say

FAULTS_END = say("All faults end")
MINORITY_DOWN = say("A minority stays down, and any other crashed server restarts")
MINORITY_CUT_OFF = say("A minority is cut off")
MINORITY_RETURNS = say("The other servers return")
PHASES = (FAULTS_END, MINORITY_DOWN, MINORITY_CUT_OFF, MINORITY_RETURNS)
"""The captions of a recovery of a group of servers. A replay recognizes them, to translate them."""

ENDLESS_STEPS = 2_000
"""A sampled search, and the replay of its stall, treat a phase with this many steps as endless."""


@frozen
class Goal:
    """A recovery goal's description and source, and the message for a trace that does not meet it."""

    description: str
    cites: str
    finding: str


@frozen
class Stall:
    """The result of a recovery that did not reach a goal: the goal's name, and the reason."""

    goal: str
    message: str
    final_state: tuple[str, ...] = ()
    """A line about each process."""
    is_out_of_steps: bool = False


class OutOfStepsError(Exception):
    """A run or a recovery has reached its maximum length."""


@define
class Attempt:
    """One recovery. Its `script` checks the properties, and raises `OutOfStepsError` at the limit on steps.

    Attributes:
        goals: The goals to check.
        judged: The goals that applied in some state, and were therefore checked.
        captions: The phases so far, each after the number of steps before it.
        is_brief: Whether the procedure may leave out its costly parts.
        has_rare_events: Whether a story follows the first ones of its size, and so may try the rarer events.
        min_steps: The steps that each phase gets even if the user's limit is lower.
        idle: The work that earlier recoveries have found to achieve nothing, if this one may rely on that.
    """

    script: Script
    random: Random
    goals: Collection[str]
    judged: set[str] = Factory(set)
    captions: list[tuple[int, str]] = Factory(list)
    is_brief: bool = field(default=False, kw_only=True)
    has_rare_events: bool = field(default=False, kw_only=True)
    min_steps: int = field(default=0, kw_only=True)
    idle: set[Hashable] | None = field(default=None, kw_only=True)

    @property
    def phase_start(self) -> int:
        """The number of steps before the current phase. The limit on steps applies to each phase."""
        return self.captions[-1][0] if self.captions else 0

    def begin(self, caption: str) -> None:
        """Begin a phase. It replaces the phases that have no steps, or whose steps were undone."""
        length = self.script.length
        self.captions = [(start, text) for start, text in self.captions if start < length]
        if not self.captions or self.captions[-1][1] != caption:
            self.captions.append((length, caption))


@frozen
class Procedure:
    """A recovery whose steps are checked against the safety properties.

    Attributes:
        recover: Returns None if every goal is reached.
        parameters: Larger bounds, with which the model has the actions that a recovery needs.
        settle: Lets time pass, without a repair. With it, a failure can shrink to a few incidents.
        incidents: The action kinds that count as incidents: faults, repairs and requests.
        retry: Continues a run that has failed a goal, and returns whether the goal is then met.
        fault_scripts: The names of scripts that each cause a fault. Random runs rarely combine those faults.
        provoke: Runs some of those scripts, from the initial state. It returns the same as `recover`.
        story: Takes random steps from the initial state, for a sampled search.
        probe: A cheap part of `recover`, which a sampled search can afford after most stories.
        statements: The goals that the last state of a trace cannot decide. A replay repeats the recovery.
        failovers: Returns series of failures and repairs. The caller takes each action and settles the system
            before it asks for the next, so that a series can strike whichever process has taken over.
    """

    recover: Callable[[Attempt], Stall | None]
    parameters: Mapping[str, Any] = Factory(dict)
    settle: Callable[[Attempt], None] | None = None
    incidents: Collection[str] = ()
    retry: Callable[[Attempt, Property], bool] | None = None
    fault_scripts: Sequence[str] = ()
    provoke: Callable[[Attempt, Sequence[str]], Stall | None] | None = None
    story: Callable[[Attempt], None] | None = field(default=None, kw_only=True)
    probe: Callable[[Attempt], Stall | None] | None = field(default=None, kw_only=True)
    statements: Mapping[str, Goal] = field(factory=dict, kw_only=True)
    failovers: Callable[[Attempt], Iterable[Iterable[Action]]] = field(default=lambda _: (), kw_only=True)


@frozen
class Recovery:
    """A procedure that ends all faults and drives a system towards some goals, regardless of its bounds.

    Attributes:
        goals: Their names.
        procedure: The steps that it takes.
        interval: The check follows the first run, and then every `interval`-th.
    """

    goals: tuple[str, ...]
    procedure: Procedure
    interval: int = 1
