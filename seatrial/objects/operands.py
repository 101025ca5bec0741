"""Find the attribute loads whose value is only indexed, measured or searched, and so cannot be kept.

In ``self.table[key]`` or ``len(self.table)``, nothing but that one operation sees the container.
"""

import builtins
import dis
from collections.abc import Mapping, Sequence
from types import CodeType, FrameType
from typing import Any

from seatrial.core.cleanup import on_finish
from seatrial.objects.origin import ORIGINALS, instructions_of

_PUSHES = ("LOAD_FAST", "LOAD_CONST", "LOAD_SMALL_INT", "LOAD_DEREF", "LOAD_GLOBAL", "PUSH_NULL")
_COMPUTATIONS = {
    *("LOAD_ATTR", "LOAD_METHOD", "UNARY_NEGATIVE", "BINARY_OP", "BINARY_SUBSCR", "COMPARE_OP"),
    *("BUILD_TUPLE", "PRECALL", "CALL"),
}
"""With `_PUSHES`, the instructions that may compute a subscript. Each replaces its operands by a result."""

_TESTS = ("CONTAINS_OP", "UNARY_NOT", "TO_BOOL", "POP_JUMP_")
_VARIABLES = {"LOAD_FAST", "LOAD_FAST_CHECK", "LOAD_FAST_BORROW", "LOAD_DEREF"}

_INSPECTORS = {
    ("builtins", "len"),
    ("seatrial.objects.choose", "choose"),
    ("seatrial.objects.process", "require"),
}
"""The functions that accept a stand-in, by module and name."""

_found: dict[int, tuple[Mapping[str, Any], dict[int, str]]] = {}
"""The globals and the result of `_find`, by the id of the code. `ORIGINALS` keeps that code alive."""
on_finish(_found.clear)


def is_only_inspected(frame: FrameType, name: str) -> bool:
    """Return whether a frame is at such a load of an attribute."""
    key = id(frame.f_code)
    if key not in _found:
        if key not in ORIGINALS:
            return False
        _found[key] = frame.f_globals, _find(frame.f_code, frame.f_globals)
    namespace, names = _found[key]
    return names.get(frame.f_lasti) == name and namespace is frame.f_globals


def _find(code: CodeType, namespace: Mapping[str, Any]) -> dict[int, str]:
    """Return the names of such attributes by offset in instrumented code, which keeps source positions."""
    original, verdicts = instructions_of(code), dict[Any, bool]()
    for index, op in enumerate(original):
        if op.opname in {"LOAD_ATTR", "LOAD_METHOD"}:
            key, following = (op.positions, op.argval), original[index + 1 :]
            verdicts[key] = verdicts.get(key, True) and (
                following[0].opname.startswith(_TESTS)
                or _is_indexed(following)
                or _is_inspector_argument(original[: index + 1], following[0], namespace)
            )
    return {
        op.offset: op.argval
        for op in dis.get_instructions(code)
        if op.opname == "LOAD_ATTR" and verdicts.get((op.positions, op.argval))
    }


def _is_indexed(following: Sequence[dis.Instruction]) -> bool:
    """Return whether some instructions use the value on top of the stack only as a container to index."""
    depth = 0
    for index, op in enumerate(following):
        is_subscript = op.opname in {"BINARY_SUBSCR", "STORE_SUBSCR"} or (op.opname, op.argrepr) == (
            "BINARY_OP",
            "[]",
        )
        is_augmented = [(other.opname, other.arg) for other in following[index : index + 2]] == [
            ("COPY", 2)
        ] * 2
        if depth == 1 and (is_subscript or is_augmented):
            return True
        after = depth + dis.stack_effect(op.opcode, op.arg)
        if not op.opname.startswith(_PUSHES) and not (op.opname in _COMPUTATIONS and min(depth, after) > 0):
            return False
        depth = after
    return False


def _is_inspector_argument(
    loads: Sequence[dis.Instruction], following: dis.Instruction, namespace: Mapping[str, Any]
) -> bool:
    """Return whether some instructions end like ``len(a.b.c``, and the call follows."""
    start = len(loads) - 1
    while loads[start].opname == "LOAD_ATTR":
        start -= 1
    callee = loads[start - 1]
    if (
        (following.opname, following.arg) not in {("PRECALL", 1), ("CALL", 1)}
        or loads[start].opname not in _VARIABLES
        or callee.opname != "LOAD_GLOBAL"
        or "NULL" not in callee.argrepr
        or any(op.is_jump_target for op in loads[start:])
    ):
        return False
    function = namespace.get(callee.argval, getattr(builtins, callee.argval, None))
    return (getattr(function, "__module__", None), getattr(function, "__name__", None)) in _INSPECTORS
