"""Find out from bytecode how the methods of a class use attributes.

The results only decide what is supported. Each conclusion is checked again when a step runs.
"""

import dis
from collections.abc import Callable, Iterator
from inspect import unwrap
from itertools import pairwise
from types import CodeType, FrameType, FunctionType
from typing import NamedTuple

from seatrial.objects.marks import definitions_of
from seatrial.objects.origin import instructions_of, is_internal, location, original_code
from seatrial.objects.scope import per_check

MUTATORS = frozenset({
    "add", "append", "appendleft", "clear", "difference_update", "discard", "extend", "insert",
    "intersection_update", "pop", "popitem", "popleft", "remove", "reverse", "rotate", "sort", "update",
})  # fmt: skip


class Usage(NamedTuple):
    """Attribute names by their use outside the constructor."""

    assigned: set[str]
    mutated: set[str]
    """Changed in place, or stored in another attribute."""
    read_from_self: set[str]
    read_from_others: set[str]


def functions_of(cls: type) -> Iterator[tuple[type, FunctionType]]:
    """Yield the functions that users wrote for a class, including wrapped ones, each with its class."""
    for name in dict.fromkeys(name for base in cls.__mro__[:-1] for name in vars(base)):
        for base, layer in definitions_of(cls, name):
            function = layer.fset if isinstance(layer, property) else layer
            if isinstance(function, FunctionType) and not is_internal(base.__module__):
                yield base, function


def _nested(code: CodeType) -> Iterator[CodeType]:
    yield code
    for constant in original_code(code).co_consts:
        if isinstance(constant, CodeType):
            yield from _nested(constant)


def _instructions(function: FunctionType) -> list[dis.Instruction]:
    return [op for code in _nested(function.__code__) for op in instructions_of(code)]


def attributes_read(function: FunctionType) -> tuple[set[str], set[str]]:
    """Return the attributes that a function reads from its first parameter, and those from other objects."""
    own, others = set[str](), set[str]()
    receiver, instructions = list(function.__code__.co_varnames[:1]), _instructions(function)
    for index, op in enumerate(instructions):
        if op.opname not in {"LOAD_ATTR", "LOAD_METHOD"}:
            continue
        if instructions[index - 1].argrepr.split()[-1:] == receiver:  # Python 3.13 fuses two loads
            own.add(op.argval)
        elif all(earlier.argval != "super" for earlier in instructions[max(index - 3, 0) : index]):
            others.add(op.argval)
    return own, others


def _usage_of(cls: type) -> Usage:
    usage = Usage(set(), set(), set(), set())
    for _, function in functions_of(cls):
        if function.__name__ in {"__init__", "__post_init__"}:
            continue
        own, others = attributes_read(function)
        usage.read_from_self.update(own)
        usage.read_from_others.update(others)
        instructions = _instructions(function)
        for index, op in enumerate(instructions):
            if op.opname == "STORE_ATTR":
                usage.assigned.add(op.argval)
            elif op.opname in {"LOAD_ATTR", "LOAD_METHOD"} and _mutates(instructions[index + 1 : index + 3]):
                usage.mutated.add(op.argval)
    return usage


def _mutates(following: list[dis.Instruction]) -> bool:
    """Return whether two instructions change the value that was just loaded, or keep an alias of it."""
    first, last = following[0], following[-1]
    if first.opname in {"LOAD_ATTR", "LOAD_METHOD"}:
        return first.argval in MUTATORS
    return first.opname.startswith("LOAD") and last.opname in {"STORE_ATTR", "STORE_SUBSCR", "DELETE_SUBSCR"}


usage_of: Callable[[type], Usage] = per_check(_usage_of)


def is_passing_self(frame: FrameType) -> bool:
    """Return whether the last argument of a frame's current call is written as its first parameter."""
    code = frame.f_code
    position = list(code.co_positions())[frame.f_lasti // 2]
    return any(
        "CALL" in call.opname and call.positions == position and (argument.argval,) == code.co_varnames[:1]
        for argument, call in pairwise(instructions_of(code))
    )


def location_of(method: object) -> str:
    """Return `` (file, line N)`` for the definition of a method, or nothing if it has no code."""
    code = getattr(unwrap(method), "__code__", None) if callable(method) else None
    return "" if code is None else f" ({location(code)})"
