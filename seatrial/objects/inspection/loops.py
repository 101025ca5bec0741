"""Analyze the loops of a function: their bodies, and the variables that outlive an iteration."""

from collections.abc import Iterable, Sequence
from types import CodeType

from seatrial.objects.inspection.instructions import (
    COMPREHENSIONS,
    JUMPS,
    LOOP_SLOTS,
    Instruction,
    Op,
    instructions_of,
)


class ControlFlow:
    """The control-flow graph of one code object. An instruction is given by its index in `ops`."""

    def __init__(self, code: CodeType) -> None:
        self.code = code
        self.ops = instructions_of(code)
        self._successors = [self._successors_of(index) for index in range(len(self.ops))]
        self._predecessors: list[list[int]] = [[] for _ in self.ops]
        for index, successors in enumerate(self._successors):
            for successor in successors:
                self._predecessors[successor].append(index)

    def _successors_of(self, index: int) -> list[int]:
        op = self.ops[index]
        found = []
        if op.kind in JUMPS:
            found.append(next(target for target, other in enumerate(self.ops) if other.offset >= op.value))
        if not op.ends_block and index + 1 < len(self.ops):
            found.append(index + 1)
        return found

    def repeated(self, loop: int) -> list[Instruction]:
        """Return the instructions in the loop at index `loop` that can lead to its next iteration."""
        head = {loop, loop - 1}
        ahead = _reachable([loop + 1], self._successors, head)
        behind = _reachable(self._predecessors[loop], self._predecessors, head)
        return [self.ops[index] for index in sorted((ahead & behind) - head)]

    def returns_constant(self, loop: int) -> bool:
        """Return whether the loop at index `loop` may return one constant, as in ``if a: return True``.

        It must be left early in no other way, and must not be inside another loop.
        """
        head, repeated = self.ops[loop], set(self.repeated(loop))
        inside = [op for op in self.ops if head.offset < op.offset < head.value]
        exits = [op for op in inside if op not in repeated and op.kind is not Op.NOTHING]
        constants = [op for op in exits if op.kind is Op.CONSTANT]
        one_exit = [*[Op.DISCARD] * LOOP_SLOTS, Op.CONSTANT, Op.RETURN]
        is_plain = [op.kind for op in exits] == one_exit * len(constants)
        return is_plain and len({repr(op.value) for op in constants}) == 1

    def last_uses(self, loop: int, variable: str) -> list[int] | None:
        """Return the instructions that may be the last to load or store a variable before a loop begins.

        The result is None if there may be none, as for an argument or in an exception handler.
        """
        uses = {i for i, op in enumerate(self.ops) if variable in op.variables_loaded + op.variables_stored}
        reached = _reachable([loop - 1], self._predecessors, uses)
        return sorted(reached & uses) if all(self._predecessors[index] for index in reached) else None

    def outlives_turn(self, loop: int, variable: str) -> bool:
        """Return whether a value that the loop at index `loop` assigns to a variable outlives its iteration.

        It does if it may be read in another iteration, after the loop, or by a closure.
        """
        for op in self.ops:
            if isinstance(op.value, CodeType) and variable in op.value.co_freevars:
                is_inside = self.ops[loop].offset < op.offset < self.ops[loop].value
                if not (is_inside and op.value.co_name in COMPREHENSIONS):
                    return True
        handlers = [index for index, op in enumerate(self.ops) if op.kind is Op.CATCH]
        stores = {index for index, op in enumerate(self.ops) if variable in op.variables_stored}
        reached = _reachable([loop, *handlers], self._successors, stores)
        ops = [self.ops[index] for index in reached]
        return any(variable in op.variables_loaded and variable not in op.variables_stored for op in ops)


def _reachable(starts: Iterable[int], edges: Sequence[list[int]], stops: set[int]) -> set[int]:
    """Return the nodes that `starts` lead to, without going past a node in `stops`."""
    pending = list(starts)
    reached = set()
    while pending:
        node = pending.pop()
        if node not in reached:
            reached.add(node)
            if node not in stops:
                pending += edges[node]
    return reached
