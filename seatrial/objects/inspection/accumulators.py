"""Find the local variables that a loop only updates, as in ``total += cost`` or ``counts[key] += 1``."""

import builtins
from collections import Counter, defaultdict
from collections.abc import Mapping
from itertools import pairwise
from typing import Any, NamedTuple

from seatrial.objects.inspection.instructions import Instruction, Op
from seatrial.objects.inspection.loops import ControlFlow


class Accumulator(NamedTuple):
    """A local variable that a loop updates, and does not read except with ``in``.

    Attributes:
        name: The name of the variable.
        starts: The `Instruction.start` of each update.
        is_sum: Whether the updates assign the variable, as ``+=`` does. Otherwise there is one update, which
            changes a container that nothing else refers to.
    """

    name: str
    starts: set[object]
    is_sum: bool


def find_accumulators(flow: ControlFlow, loop: int, namespace: Mapping[str, Any]) -> list[Accumulator]:
    """Return the accumulators of the loop at index `loop`, in code that has the given globals."""
    body = flow.repeated(loop)
    updates = {op.start for op in body if _updates(op)}
    starts_by_name = defaultdict(set)
    for op in body:
        if op.start in updates and op.family == "load" and op.variables_loaded:
            starts_by_name[op.variables_loaded[0]].add(op.start)
    found = []
    for name, starts in starts_by_name.items():
        stores = {op.start for op in body if name in op.variables_stored}
        is_sum = stores == starts
        is_container = not stores and len(starts) == 1 and _is_new(flow, loop, name, namespace)
        is_in_closure = name in flow.code.co_cellvars + flow.code.co_freevars
        if (is_sum or is_container) and not is_in_closure and not _is_read(body, name, starts):
            found.append(Accumulator(name, starts, is_sum))
    return found


def _updates(op: Instruction) -> bool:
    return (
        op.changes_operand or op.kind is Op.CHANGE_ITEM or (op.loads_method and op.value in {"add", "append"})
    )


def _is_read(body: list[Instruction], name: str, updates: set[object]) -> bool:
    """Return whether a loop loads a variable for anything but the `updates` and the right side of ``in``."""
    for op, following in pairwise(body):
        loaded = op.variables_loaded  # Python 3.13 fuses two loads
        loaded = loaded[1:] if op.start in updates and op.family == "load" else loaded
        if name in (loaded[:-1] if following.kind is Op.CONTAINS else loaded):
            return True
    return False


def _is_new(flow: ControlFlow, loop: int, name: str, namespace: Mapping[str, Any]) -> bool:
    """Return whether a variable holds a new container when a loop begins, and has not been used since."""
    uses = flow.last_uses(loop, name)
    if not uses or len(uses) > 1:
        return False
    value, store = flow.ops[uses[0] - 1 : uses[0] + 1]
    if store.stored != name or name in store.variables_loaded or store.is_jump_target or value.is_loop:
        return False
    # An inlined comprehension ends by restoring the variables whose names it has used.
    is_restored = any(op.builds_container and op.start == store.start for op in flow.ops)
    return not is_restored and _creates_container(flow.ops, uses[0] - 1, namespace)


def _creates_container(ops: list[Instruction], index: int, namespace: Mapping[str, Any]) -> bool:
    """Return whether the expression that ends at an index is a display, a comprehension or a constructor."""
    last = ops[index]
    if last.ends_loop or (last.kind is Op.DISCARD and ops[index - 1].ends_loop):
        return True  # only an inlined comprehension leaves a value there
    whole = [op for op in ops if op.start == last.start]
    if any(op.builds_container and op.span == last.span for op in whole):
        return True
    calls = [op for op in whole if op.kind not in {Op.OTHER, Op.PREPARE_CALL, Op.NOTHING}]
    if [op.kind for op in calls] != [Op.GLOBAL, Op.CALL] or calls[1] is not last:
        return False
    callee = namespace.get(calls[0].value, vars(builtins).get(calls[0].value))
    return any(callee is cls for cls in (Counter, defaultdict, dict, list, set))
