"""Find the attribute loads whose value is only indexed, measured, searched or compared with a constant.

In ``self.table[key]`` or ``len(self.table)``, nothing but that one operation sees the container. The same
goes for ``table = self.table``, if the function uses that variable only in those ways. In
``self.term > 0``, only the result of the comparison matters.
"""

import builtins
import dis
import sys
from collections.abc import Callable, Mapping, Sequence
from types import CodeType, FrameType
from typing import Any, NamedTuple

from seatrial.objects.choose import choose
from seatrial.objects.elements import COMPARISONS, Comparison
from seatrial.objects.origin import ORIGINALS, instructions_of
from seatrial.objects.process import require
from seatrial.support.cleanup import on_finish

_PUSHES = ("LOAD_FAST", "LOAD_CONST", "LOAD_SMALL_INT", "LOAD_DEREF", "LOAD_GLOBAL", "PUSH_NULL")
_COMPUTATIONS = {
    *("LOAD_ATTR", "LOAD_METHOD", "UNARY_NEGATIVE", "BINARY_OP", "BINARY_SUBSCR", "COMPARE_OP"),
    *("BUILD_TUPLE", "PRECALL", "CALL"),
}
"""With `_PUSHES`, the instructions that may compute a subscript. Each replaces its operands by a result."""

_LITERALS = {"LOAD_CONST", "LOAD_SMALL_INT"}
_TESTS = ("CONTAINS_OP", "UNARY_NOT", "TO_BOOL", "POP_JUMP_")
_INTROSPECTION = {"locals", "vars", "eval", "exec", "f_locals"}
_VARIABLES = {"LOAD_FAST", "LOAD_FAST_CHECK", "LOAD_FAST_BORROW", "LOAD_DEREF"}

_INSPECTORS = (len, choose, require)
"""The functions that accept a stand-in. Compare by identity: a wrapper may have the same name."""

INSPECTED = "inspected"

Use = Comparison | str | None
"""What code does with a value: a comparison, `INSPECTED` if a container's stand-in will do, or anything."""


class _GlobalComparison(NamedTuple):
    """A comparison with a global, whose value may differ between checks."""

    compare: Callable[[Any, Any], bool]
    name: str


_found: dict[int, tuple[Mapping[str, Any], dict[tuple[int, str], Use]]] = {}
"""The globals and the result of `_find`, by the id of the code. `ORIGINALS` keeps that code alive."""
on_finish(_found.clear)


def use_of(frame: FrameType, name: str) -> Use:
    """Return what a frame does with the attribute that it is loading."""
    key = id(frame.f_code)
    if key not in _found:
        if key not in ORIGINALS:
            return None
        hook = sys.getprofile()
        try:
            sys.setprofile(None)  # the monitor would slow this down several times
            _found[key] = frame.f_globals, _find(frame.f_code, frame.f_globals)
        finally:
            sys.setprofile(hook)
    namespace, uses = _found[key]
    use = uses.get((frame.f_lasti, name)) if namespace is frame.f_globals else None
    if isinstance(use, _GlobalComparison):
        value = namespace.get(use.name)
        return (use.compare, value) if type(value) is int or type(value) is str else None
    return use


def _find(code: CodeType, namespace: Mapping[str, Any]) -> dict[tuple[int, str], Use]:
    """Return the uses by offset and attribute in instrumented code, which keeps source positions."""
    original, uses = instructions_of(code), dict[Any, Use]()
    for index, op in enumerate(original):
        if op.opname in {"LOAD_ATTR", "LOAD_METHOD"}:
            key, use = (op.positions, op.argval), _use(original, index, namespace)
            uses[key] = use if uses.get(key, use) == use else None
    return {
        (op.offset, op.argval): uses.get((op.positions, op.argval))
        for op in dis.get_instructions(code)
        if op.opname == "LOAD_ATTR"
    }


def _use(ops: Sequence[dis.Instruction], index: int, namespace: Mapping[str, Any]) -> Use:
    match ops[index + 1 : index + 3]:
        case [literal, test] if literal.opname in _LITERALS and test.opname == "COMPARE_OP":
            is_plain = type(literal.argval) in {int, str} and test.argval in COMPARISONS
            return (COMPARISONS[test.argval], literal.argval) if is_plain else None
        case [other, test] if other.opname == "LOAD_GLOBAL" and test.opname == "COMPARE_OP":
            return (
                _GlobalComparison(COMPARISONS[test.argval], other.argval)
                if test.argval in COMPARISONS
                else None
            )
    is_inspected = _is_inspected(ops, index, namespace) or _is_stored_to_inspect(ops, index, namespace)
    return INSPECTED if is_inspected else None


def _is_inspected(ops: Sequence[dis.Instruction], index: int, namespace: Mapping[str, Any]) -> bool:
    """Return whether the value that an instruction loads goes to an operation that accepts a stand-in."""
    following = ops[index + 1 :]
    return (
        following[0].opname.startswith(_TESTS)
        or _is_indexed(following)
        or _is_inspector_argument(ops[: index + 1], following[0], namespace)
    )


def _is_stored_to_inspect(ops: Sequence[dis.Instruction], index: int, namespace: Mapping[str, Any]) -> bool:
    """Return whether the value goes to a local variable, every load of which passes `_is_inspected`."""
    variable = _variable_assigned(ops[index + 1 :])
    if variable is None or any(op.argval in _INTROSPECTION for op in ops if isinstance(op.argval, str)):
        return False
    for position, op in enumerate(ops):
        names = op.argval if isinstance(op.argval, tuple) else (op.argval,)
        is_use = op.opcode in dis.haslocal and variable in names and op.opname != "STORE_FAST"
        if is_use and not (op.opname in _VARIABLES and _is_inspected(ops, position, namespace)):
            return False
    return True


def _variable_assigned(following: Sequence[dis.Instruction]) -> str | None:
    """Return the local variable that gets the value on top of the stack, as in ``a, b = self.a, self.b``."""
    depth = 0
    for op in following:
        if op.opname == "STORE_FAST" and not depth:
            return str(op.argval)
        if op.opname == "SWAP":
            depth = {0: op.argval - 1, op.argval - 1: 0}.get(depth, depth)
        elif op.opname == "STORE_FAST" or _stays_above(op, depth):
            depth += dis.stack_effect(op.opcode, op.arg)
        else:
            break
    return None


def _stays_above(op: dis.Instruction, depth: int) -> bool:
    """Return whether an instruction leaves alone the value that has `depth` others above it on the stack."""
    if op.opname in _COMPUTATIONS:
        return min(depth, depth + dis.stack_effect(op.opcode, op.arg)) > 0
    return op.opname.startswith(_PUSHES)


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
        if not _stays_above(op, depth):
            return False
        depth += dis.stack_effect(op.opcode, op.arg)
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
    return any(function is inspector for inspector in _INSPECTORS)
