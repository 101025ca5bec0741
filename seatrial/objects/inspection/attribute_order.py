"""Decide whether code could observe the order in which the attributes of an object were created.

If it could, that order is part of the state. A false alarm only adds states.
"""

from collections.abc import Sequence
from types import CodeType

from seatrial.objects.inspection.instructions import (
    Instruction,
    Op,
    facts_of,
    instructions_of,
    is_subscripted,
    nested_code,
)

_REFLECTION = frozenset({
    "__dict__", "__dir__", "__getstate__", "__import__", "__reduce__", "__reduce_ex__", "eval", "exec",
    "get_referents", "import_module", "pickle", "vars",
})  # fmt: skip
_LOOKUP_METHODS = frozenset({"clear", "get", "pop", "setdefault", "update"})
_UNORDERED_FUNCTIONS = frozenset({"frozenset", "len", "set", "sorted"})


def may_observe_order(code: CodeType) -> bool:
    """Return whether a function uses an instance dictionary for more than lookups, or may reach one."""
    if code.co_name == "__setstate__":  # copying an object passes its dictionary
        return True
    for part in nested_code(code):
        ops = instructions_of(part)
        for index, op in enumerate(ops):
            if (
                type(op.value) is str
                and op.value.rpartition(".")[2] in _REFLECTION
                and not _ignores_order(ops, index)
            ):
                return True
    return False


def may_format(code: CodeType) -> bool:
    """Return whether a function may convert an object to text."""
    facts = facts_of(code)
    constants = (value for part in nested_code(code) for value in part.co_consts)
    return (
        Op.FORMAT in facts.kinds
        or not facts.names.isdisjoint({"__repr__", "__str__", "ascii", "format", "pformat", "repr", "str"})
        or any(type(value) is str and "%" in value for value in constants)
    )


def _ignores_order(ops: Sequence[Instruction], index: int) -> bool:
    """Return whether an instruction is in a ``vars(a.b)`` or ``a.b.__dict__`` whose order has no effect."""
    extent = _extent(ops, index)
    if extent is None:
        return False
    first, last = extent
    consumer = ops[last + 1]
    if any(op.is_jump_target for op in ops[first : last + 2]):
        return False
    if consumer.kind is Op.ATTRIBUTE:
        return consumer.value in _LOOKUP_METHODS
    if consumer.kind in {Op.PREPARE_CALL, Op.CALL}:
        function = ops[first - 1]
        return consumer.value == 1 and function.is_called and function.value in _UNORDERED_FUNCTIONS
    return consumer.kind in {Op.CONTAINS, Op.COMPARE} or is_subscripted(ops, last) or _is_compared(ops, last)


def _is_compared(ops: Sequence[Instruction], last: int) -> bool:
    """Return whether an instruction ends the left side of a comparison with another instance dictionary."""
    extents = filter(None, (_extent(ops, index) for index in range(last + 1, len(ops))))
    return any(start == last + 1 and ops[end + 1].kind is Op.COMPARE for start, end in extents)


def _extent(ops: Sequence[Instruction], index: int) -> tuple[int, int] | None:
    """Return the first and last index of ``vars(a.b)`` or ``a.b.__dict__``, given that of the name."""
    op = ops[index]
    if op.kind is Op.ATTRIBUTE and op.value == "__dict__":
        first = index
        while ops[first].kind is Op.ATTRIBUTE:
            first -= 1
        return first, index
    if op.kind is Op.GLOBAL and op.value == "vars" and op.is_called and ops[index + 1].loaded:
        last = index + 2
        while ops[last].kind in {Op.ATTRIBUTE, Op.PREPARE_CALL}:
            last += 1
        if ops[last].kind is Op.CALL and ops[last].value == 1:
            return index, last
    return None
