"""Steer a model without messages towards states in which unusual sets of actions are enabled.

Partitions and delays do nothing to such a model, and random steps keep returning to its typical states: a
thread that blocks is soon woken. A deadlock lies at the end of many unlikely steps, each of which blocks one
more. So this search groups states by their number of enabled actions of each kind, and always continues the
group that has had the fewest turns.
"""

from collections import Counter
from collections.abc import Callable, Mapping
from random import Random

from seatrial.checker.fuzzing.execution import Execution, Snapshot
from seatrial.checker.fuzzing.table import Move, Table

EFFORT = 0.5
"""The actions that the search tries, for each step of the random runs before it."""

MAX_TRIES = 500_000
"""This bounds its memory."""

WALK_LENGTH = 10
"""The steps of one turn."""


def search_rare_states(
    table: Table, weights: Mapping[str, float], steps: int, is_over: Callable[[], bool] = lambda: False
) -> None:
    """Take short random walks from states with rare sets of enabled actions. Raises Violated for a bug.

    `steps` is the number of steps of the preceding random runs, and sets both the effort and the seed. The
    search ends early if `is_over` returns true, or if the model sends a message.
    """
    random = Random(steps)  # noqa: S311  # not for secrets
    moves = [move for kind in table.static for move in kind if weights.get(move.action.kind, 1)]
    execution = Execution(table)
    groups: dict[tuple[int, ...], list[Snapshot]] = {}
    turns = Counter[tuple[int, ...]]()
    seen = set()
    for step in range(min(int(steps * EFFORT), MAX_TRIES) // max(1, len(moves))):
        if table.has_messages:
            return
        enabled: list[Move] = list(filter(execution.effect, moves))
        if execution.nodes not in seen:
            seen.add(execution.nodes)
            groups.setdefault(tuple(move.kind for move in enabled), []).append(execution.snapshot())
        if not enabled or step % WALK_LENGTH == 0:
            if is_over():
                return
            rarest = min(groups, key=turns.__getitem__)
            turns[rarest] += 1
            execution.restore(random.choice(groups[rarest]))
        elif resolved := execution.resolve(random.choice(enabled), random.random):
            execution.apply(*resolved)
            execution.raise_if_violated()
