"""Find out from bytecode how the methods of a class use attributes.

The results are estimates, which only decide what is supported. Each is checked again when a step runs.
"""

from collections.abc import Sequence
from inspect import unwrap
from itertools import pairwise
from types import FrameType, FunctionType
from typing import NamedTuple

from seatrial.objects.declarations.marks import definitions_of
from seatrial.objects.inspection.instructions import Instruction, Op, all_instructions, instructions_of
from seatrial.objects.inspection.origin import is_internal, location
from seatrial.objects.state.scope import per_check

MUTATORS = frozenset({
    "add", "append", "appendleft", "clear", "difference_update", "discard", "extend", "insert",
    "intersection_update", "pop", "popitem", "popleft", "remove", "reverse", "rotate", "sort", "update",
})  # fmt: skip


class Usage(NamedTuple):
    """The attribute names that a class's methods assign, mutate and read, outside its constructor."""

    assigned: set[str]
    mutated: set[str]
    """The attributes that are changed in place, or whose value is stored in another attribute."""
    read_from_self: set[str]
    read_from_others: set[str]


@per_check
def functions_of(cls: type) -> Sequence[tuple[type, FunctionType]]:
    """Return the functions that users wrote for a class, including wrapped ones, each with its class."""
    found = []
    for name in dict.fromkeys(name for base in cls.__mro__[:-1] for name in vars(base)):
        for base, layer in definitions_of(cls, name):
            function = layer.fset if isinstance(layer, property) else layer
            if isinstance(function, FunctionType) and not is_internal(base.__module__):
                found.append((base, function))
    return found


def attributes_read(function: FunctionType) -> tuple[set[str], set[str]]:
    """Return the attributes that a function reads from its first parameter, and those from other objects."""
    own, others = set[str](), set[str]()
    receiver, instructions = function.__code__.co_varnames[:1], all_instructions(function.__code__)
    for index, op in enumerate(instructions):
        if op.kind is not Op.ATTRIBUTE:
            continue
        if instructions[index - 1].loaded in receiver:
            own.add(op.value)
        elif all(earlier.value != "super" for earlier in instructions[max(index - 3, 0) : index]):
            others.add(op.value)
    return own, others


@per_check
def usage_of(cls: type) -> Usage:
    """Return how the methods of a class use attributes, according to their bytecode."""
    usage = Usage(set(), set(), set(), set())
    for _, function in functions_of(cls):
        if function.__name__ in {"__init__", "__post_init__"}:
            continue
        own, others = attributes_read(function)
        usage.read_from_self.update(own)
        usage.read_from_others.update(others)
        instructions = all_instructions(function.__code__)
        for index, op in enumerate(instructions):
            if op.kind is Op.STORE_ATTRIBUTE:
                usage.assigned.add(op.value)
            elif op.kind is Op.ATTRIBUTE and _mutates(instructions[index + 1 : index + 3]):
                usage.mutated.add(op.value)
    return usage


def _mutates(following: list[Instruction]) -> bool:
    """Return whether the two instructions after an attribute load mutate the value, or store an alias."""
    first, last = following[0], following[-1]
    if first.kind is Op.ATTRIBUTE:
        return first.value in MUTATORS
    return first.family == "load" and last.kind in {Op.STORE_ATTRIBUTE, Op.CHANGE_ITEM}


def is_passing_self(frame: FrameType) -> bool:
    """Return whether the call that a frame is making has ``self`` as its last argument."""
    code = frame.f_code
    position = list(code.co_positions())[frame.f_lasti // 2]
    return any(
        call.kind in {Op.PREPARE_CALL, Op.CALL}
        and call.span == position
        and (argument.value,) == code.co_varnames[:1]
        for argument, call in pairwise(instructions_of(code))
    )


def location_of(method: object) -> str:
    """Return `` (file, line N)`` for the definition of a method, or nothing if it has no code."""
    code = getattr(unwrap(method), "__code__", None) if callable(method) else None
    return "" if code is None else f" ({location(code)})"
