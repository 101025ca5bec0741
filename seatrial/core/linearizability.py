"""Decide whether the operations of some clients are linearizable (Herlihy and Wing, 1990)."""

from collections.abc import Callable, Hashable, Sequence
from typing import Any, NamedTuple, TypeVar

from seatrial.support.text import joined, say

State = TypeVar("State", bound=Hashable)

OperationId = tuple[Hashable, int]
"""A client, and the index of an operation among its calls."""


class Operation(NamedTuple):
    """One call in a history. `earlier` are the operations that returned before it."""

    id: OperationId
    method: str
    arguments: tuple[Any, ...]
    earlier: frozenset[OperationId]
    has_returned: bool
    result: Any

    def __str__(self) -> str:
        call = f"{self.method}({', '.join(map(repr, self.arguments))})"
        return f"{call} → {self.result!r}" if self.has_returned else call


def explain_nonlinearizable(
    operations: Sequence[Operation],
    initial: State,
    apply: Callable[[State, Operation], tuple[State, str | None]],
) -> str | None:
    """Search for a linearization, depth first. Return None if there is one, and otherwise the reason.

    `apply` runs an operation on a state of the specification. It returns the next state and, if the result
    contradicts the history, a phrase such as ``returns 1``.
    """
    required = frozenset(operation.id for operation in operations if operation.has_returned)
    first = frozenset[OperationId](), initial
    pending, visited, progress, obstacle = [(*first, list[Operation]())], {first}, (-1, 0), ""
    while pending:
        done, state, order = pending.pop()
        if required <= done:
            return None
        for operation in operations:
            if operation.id in done or not operation.earlier <= done:
                continue
            successor, mismatch = apply(state, operation)
            if mismatch is None:
                after = done | {operation.id}, successor
                if after not in visited:
                    visited.add(after)
                    pending.append((*after, [*order, operation]))
            elif operation.has_returned and (len(done & required), -len(done)) > progress:
                progress = len(done & required), -len(done)
                prefix = say("after {}", joined(", ", map(str, order))) if order else say("at first")
                obstacle = say("{} saw {}, but {} it {}", operation.id[0], str(operation), prefix, mismatch)
    return say("no order of the operations explains their results: {}", obstacle)
