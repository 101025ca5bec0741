"""Record the settled states of a part of a problem, and combine the records of independent parts."""

from collections.abc import Iterable, Sequence
from typing import NamedTuple

from attrs import Factory, define, frozen

from seatrial.audit.model.problem import Problem
from seatrial.audit.model.rules import Rules
from seatrial.audit.model.state import State, Step


class Stage(NamedTuple):
    """The point of the drain at which a part of a problem has settled.

    `number` is an index into `Problem.schedule`. `is_blocked` says whether this part keeps the drain there.
    """

    number: int
    is_blocked: bool


class Range(NamedTuple):
    """Bounds on a number of ready pods."""

    low: int
    high: int

    def including(self, other: "Range") -> "Range":
        return Range(min(self.low, other.low), max(self.high, other.high))


@frozen(eq=False)
class Run:
    """A sequence of steps from the initial state of a problem, and the settled state that it ends in."""

    problem: Problem
    steps: tuple[Step, ...]
    state: State


@define
class Outcomes:
    """The numbers of ready pods with which a part of a problem can settle, at each stage of the drain.

    Attributes:
        ranges: For each stage, the range of ready pods of each workload, by name.
        worst: For each stage and workload name, the recorded run with the fewest ready pods. The name ""
            holds the first run that was recorded for the stage.
    """

    ranges: dict[Stage, dict[str, Range]] = Factory(dict)
    worst: dict[tuple[Stage, str], Run] = Factory(dict)

    def add(self, problem: Problem, stage: Stage, ready: Iterable[Range], run: Run | None = None) -> None:
        """Widen the ranges of a stage to include an outcome, and keep `run` if it is the worst so far.

        `ready` has a range for each workload of the problem. This method adds the pods in `Target.fixed`.
        """
        ranges = self.ranges.setdefault(stage, {})
        for target, (low, high) in zip(problem.workloads, ready, strict=True):
            new = Range(target.fixed + low, target.fixed + high)
            old = ranges.get(target.name)
            ranges[target.name] = new.including(old or new)
            if run and (old is None or new.low < old.low):
                self.worst[stage, target.name] = run
        if run:
            self.worst.setdefault((stage, ""), run)

    def add_run(self, rules: Rules, steps: Iterable[Step]) -> None:
        """Record the current state of `rules`, which must be settled, and the steps that led to it."""
        run = Run(rules.problem, tuple(steps), rules.state)
        self.add(rules.problem, stage_of(rules), (Range(count, count) for count in rules.ready()), run)

    @property
    def is_single(self) -> bool:
        """Whether there is only one outcome for each stage of the drain."""
        return len({stage.number for stage in self.ranges}) == len(self.ranges) and all(
            low == high for ranges in self.ranges.values() for low, high in ranges.values()
        )

    def is_harmless(self, problem: Problem) -> bool:
        """Return whether the drain never blocks, and every workload recovers at each stage."""
        return all(
            not stage.is_blocked
            and all(ranges[target.name].low >= target.needed for target in problem.workloads)
            for stage, ranges in self.ranges.items()
        )


def stage_of(rules: Rules) -> Stage:
    return Stage(rules.state.stage, rules.is_draining)


@define
class Summary:
    """The outcomes of a whole problem, wherever the drain ends.

    Attributes:
        ranges: The range of ready pods of each workload, by name.
        worst: A run that attains the low end of each range, or None if none was recorded.
        can_complete: Whether the drain can get through its last stage.
        can_block: Whether the drain can block at some stage.
        blocked: A run for each part and stage at which the drain blocks, if one was recorded.
    """

    ranges: dict[str, Range] = Factory(dict)
    worst: dict[str, Run | None] = Factory(dict)
    can_complete: bool = False
    can_block: bool = False
    blocked: list[Run] = Factory(list)


def combine(parts: Sequence[Outcomes], last_stage: int) -> Summary:
    """Combine the outcomes of independent parts of a problem into one summary.

    The parts share only the drain. It stops at the first stage at which any part blocks it.
    """
    summary = Summary()
    for number in range(min(last_stage, 1), last_stage + 1):
        blocked = Stage(number, is_blocked=True)
        passed = Stage(number, is_blocked=False)
        if not all(blocked in part.ranges or passed in part.ranges for part in parts):
            break
        blockers = [part for part in parts if blocked in part.ranges]
        summary.can_block |= bool(blockers)
        summary.blocked += [part.worst[blocked, ""] for part in blockers if (blocked, "") in part.worst]
        for part in parts:
            # A part that lets the drain pass ends here only at the last stage, or if another part blocks.
            is_final = number == last_stage or any(other is not part for other in blockers)
            for stage in (blocked, passed) if is_final else (blocked,):
                for name, new in part.ranges.get(stage, {}).items():
                    old = summary.ranges.get(name)
                    summary.ranges[name] = new.including(old or new)
                    if old is None or new.low < old.low:
                        summary.worst[name] = part.worst.get((stage, name))
        if not all(passed in part.ranges for part in parts):
            break
    else:
        summary.can_complete = True
    return summary
