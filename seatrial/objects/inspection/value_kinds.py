"""Infer from bytecode whether an expression gives a bool, text or None."""

from bisect import bisect_left
from collections.abc import Iterator, Sequence
from enum import Enum, auto
from itertools import pairwise
from typing import NamedTuple

from seatrial.objects.inspection.bytecode import Body
from seatrial.objects.inspection.instructions import JUMPS, Instruction, Op, ends_with_or

_COMPARISONS = {Op.COMPARE, Op.CONTAINS, Op.IS, Op.NOT}
_PREDICATES = {"all", "any", "bool", "isinstance", "isdisjoint", "issubset", "issuperset", "startswith"}


class Kind(Enum):
    """What is known about the value of an expression."""

    NONE = auto()
    TRUE = auto()
    FALSE = auto()
    BOOLEAN = auto()
    TEXT = auto()
    FALLBACK_TEXT = auto()  # the right side of ``condition or "text"``
    UNKNOWN = auto()


def line_of(op: Instruction) -> int:
    return op.span.lineno or 0


def is_library_assertion(body: Body, load: Instruction) -> bool:
    """Return whether an instruction loads a library's assertion, like ``assertEqual`` or ``pytest.fail``."""
    name = load.loaded
    return (name.startswith("assert") or name == "fail") and all(
        not helper.is_user_code for helper in body.resolve(load)
    )


def helpers_of(body: Body, load: Instruction, callers: tuple[Body, ...]) -> list[Body]:
    return [helper for helper in body.resolve(load) if helper not in {body, *callers} and helper.is_user_code]


def returned_kinds(body: Body, callers: tuple[Body, ...]) -> Iterator[tuple[int, Kind]]:
    """Yield the line of each ``return`` in a function with each kind of value that it may return.

    `callers` are the functions that are already being analyzed, so that recursion ends.
    """
    for index, op in enumerate(body.instructions):
        if op.kind is Op.RETURN:
            yield from ((line_of(op), value) for value in _incoming(body, index, callers))


def _incoming(body: Body, index: int, callers: tuple[Body, ...]) -> set[Kind]:
    """Return the kinds of value that may be on top of the stack just before the instruction at `index`."""
    ops = body.instructions
    for cleanup in ([Op.SWAP, Op.DISCARD], [Op.SWAP, Op.DISCARD, Op.DISCARD]):  # leaving a for loop
        if [op.kind for op in ops[index - len(cleanup) : index]] == cleanup:
            return _incoming(body, index - len(cleanup), callers)
    falls_through = ops[index - 1].kind not in {Op.RETURN, Op.JUMP}
    values = kinds_of(body, index - 1, callers) if falls_through else set()
    if values == {Kind.TEXT} and ends_with_or(ops[: body.start(index - 1)]):
        values = {Kind.FALLBACK_TEXT}
    for source, op in enumerate(ops[:index]):
        if op.kind not in JUMPS or not ops[index - 1].offset < op.value <= ops[index].offset:
            continue
        if op.kind is Op.JUMP:
            values |= _incoming(body, source, callers)
        elif op.kind is Op.JUMP_IF_TRUE:
            values.add(Kind.TRUE)
        else:
            operand = source - (2 if ops[source - 1].kind is Op.COPY else 1)
            values.add(Kind.FALSE if ops[operand].kind in _COMPARISONS else Kind.UNKNOWN)
    return values


def kinds_of(body: Body, index: int, callers: tuple[Body, ...]) -> set[Kind]:
    """Return the kinds of value, such as bool or text, of the expression that ends at instruction `index`."""
    op, load = body.instructions[index], body.callee(index)
    name = load.loaded if load else ""
    if op.kind is Op.CONSTANT:
        return {_constant(op.value)}
    if op.kind in _COMPARISONS or name in _PREDICATES:
        return {Kind.BOOLEAN}
    if load and is_library_assertion(body, load):
        return {Kind.NONE}
    if load and (helpers := helpers_of(body, load, callers)):
        return {value for helper in helpers for _, value in returned_kinds(helper, (*callers, body))}
    is_text = op.kind is Op.FORMAT or name in {"format", "join", "repr", "str"}
    if op.kind in {Op.GLOBAL, Op.CELL}:
        is_text = _constant(body.variables.get(op.value)) is Kind.TEXT
    elif op.kind is Op.OPERATOR and op.symbol in {"+", "%"}:
        operands = index - 1, body.start(index - 1) - 1
        is_text = any(Kind.TEXT in kinds_of(body, operand, callers) for operand in operands)
    return {Kind.TEXT if is_text else Kind.UNKNOWN}


def _constant(value: object) -> Kind:
    if value is None:
        return Kind.NONE
    if isinstance(value, str):
        return Kind.TEXT if value else Kind.FALSE
    if isinstance(value, bool):
        return Kind.TRUE if value else Kind.FALSE
    return Kind.UNKNOWN


class Alternative(NamedTuple):
    """An expression that may give a string where the code can also give True.

    Attributes:
        last: Its last instruction.
        is_written: Whether the code itself writes the string.
        left: If it may be a default, as in ``owner or "bank"``, the last instruction of the left side.
    """

    last: Instruction
    is_written: bool
    left: Instruction | None


def alternatives_to_true(body: Body) -> Iterator[Alternative]:
    """Yield each `Alternative` in a function, except for fields and items of its variables, which are data.

    One is the right side of ``or``, a branch of a conditional expression, or a value that is returned or
    assigned where a bool is too.
    """
    ops = body.instructions
    offsets = [op.offset for op in ops]
    joins = {bisect_left(offsets, op.value) for op in ops if op.kind in JUMPS}
    returned = {kind for _, kind in returned_kinds(body, ())}
    flags = {store.stored for op, store in pairwise(ops) if op.kind is Op.CONSTANT and op.value is True}
    for index, op in enumerate(ops[:-1]):
        following = ops[index + 1]
        user = bisect_left(offsets, following.value) if following.kind is Op.JUMP else index + 1
        if not _may_be_text(body, index):
            continue
        if ops[_after_loops(ops, user)].kind is Op.RETURN:
            alternatives = returned
        else:
            alternatives = _incoming(body, user, ()) if user in joins else set()
        if alternatives & {Kind.TRUE, Kind.BOOLEAN} or flags.intersection(ops[user].variables_stored):
            before = ops[: body.start(index)]
            is_item = ops[user].suspends or ops[user].extends_ordered_result  # as `all` takes them
            has_left = ends_with_or(before) and not is_item
            left = before[-3 if before[-1].kind is Op.DISCARD else -2] if has_left else None
            yield Alternative(op, kinds_of(body, index, ()) == {Kind.TEXT}, left)


def _may_be_text(body: Body, index: int) -> bool:
    """Return whether the instruction at `index` may give a string that is not read from a variable's data."""
    op = body.instructions[index]
    if op.kind is Op.ATTRIBUTE or op.is_subscript:
        return body.instructions[body.start(index)].kind is Op.GLOBAL
    if op.kind is Op.CONSTANT:
        return isinstance(op.value, str)
    return op.kind in {Op.CALL, Op.FORMAT, Op.GLOBAL, Op.OPERATOR} or bool(op.variables_loaded)


def _after_loops(ops: Sequence[Instruction], index: int) -> int:
    """Return the index after any instructions at `index` with which a ``return`` leaves its loops."""
    if ops[index].kind is Op.SWAP:
        while ops[index].kind in {Op.SWAP, Op.DISCARD}:
            index += 1
    return index
