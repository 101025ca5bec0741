"""Add hooks to a user's bytecode, so that a check does not pass merely because Python takes a value for true.

A failure message is true, and so is a list of conditions of which some are false. One hook turns each message
into a `FailureMessage`, which a property reads as false. Another sees the value of each assertion.
"""

import gc
import re
import sys
from collections.abc import Callable, Iterator, Mapping
from itertools import islice, pairwise
from types import CodeType, FrameType, GeneratorType, ModuleType
from typing import Any

from attrs import define
from bytecode import Instr

from seatrial.core.errors import ModelError
from seatrial.core.view import ClusterView
from seatrial.objects.inspection.bytecode import Body
from seatrial.objects.inspection.instructions import Instruction, Op, ends_with_or, instructions_of
from seatrial.objects.inspection.origin import ORIGINALS, is_internal, original_code, user_location
from seatrial.objects.inspection.value_kinds import alternatives_to_true
from seatrial.objects.reason import LACKS_ALL, TESTS_MESSAGE, FailureMessage, Reason, reading
from seatrial.objects.runtime.assembly import load_constant, pass_through, rewritten
from seatrial.objects.runtime.results import container_of
from seatrial.objects.runtime.sets import StandIn, original

MAX_OBJECTS = 10_000
"""How many objects `_is_field` looks at."""

_COLLECTIONS = {list, tuple, set, frozenset, type({}.values())}
_NAME = re.compile("[!-~]+")
_ITERATORS = {GeneratorType, map, filter}

_hooked: dict[int, tuple[CodeType, CodeType]] = {}
"""The results of `with_hooks`. Each keeps alive the code whose id is its key."""


def with_hooks(body: Body) -> CodeType:
    """Return a function's code with hooks, also in its nested functions, or unchanged if it needs none."""
    code = body.code
    if id(code) not in _hooked:
        hooks: dict[int, Callable[[Any], Any]] = {op.offset: _asserted for op in _asserted_values(body)}
        for last, is_written, left in alternatives_to_true(body):
            marker = _Marker(is_written)
            hooks[last.offset] = marker.mark
            if left:
                hooks[left.offset] = marker.see_left
        nested = {id(inner.code): with_hooks(inner) for inner in body.nested()}
        result = code
        if hooks or any(id(inner) not in nested for inner in nested.values()):
            result = code.replace(co_consts=tuple(nested.get(id(item), item) for item in code.co_consts))
            result = _insert(result, hooks) if hooks else result
            ORIGINALS[id(result)] = code
        _hooked[id(code)] = result, code
    return _hooked[id(code)][0]


def has_only_hooks(code: CodeType) -> bool:
    """Return whether code is a result of `with_hooks`, which may be the original."""
    return _hooked.get(id(original_code(code)), (None,))[0] is code


def _insert(code: CodeType, hooks: Mapping[int, Callable[[Any], Any]]) -> CodeType:
    """Return code in which the results of the instructions at some offsets pass through a function each."""
    offsets = iter(sorted({op.offset for op in instructions_of(code)}))

    def replace(item: Instr) -> list[Instr]:
        if not (hook := hooks.get(next(offsets))):
            return [item]
        if item.name == "RETURN_CONST":
            return [load_constant(item.arg), *pass_through(hook), Instr("RETURN_VALUE")]
        return [item, *pass_through(hook)]

    return rewritten(code, replace)


def _asserted_values(body: Body) -> Iterator[Instruction]:
    """Yield the last instruction of each value that an assertion requires to be true, or that satisfies it.

    In ``assert votes and sum(votes) > 1``, the first operand is left out, because its items are used too.
    """
    ops = body.instructions
    failures = {
        line: op.offset
        for op in ops
        if op.is_assertion
        for line in range(op.span.lineno or 0, (op.span.end_lineno or 0) + 1)
    }
    operands: list[Instruction] = []
    for index, (value, op) in enumerate(pairwise(ops[:-1]), 1):
        operands = [operand for operand in operands if not op.loaded or operand.loaded != op.loaded]
        is_default = ends_with_or(ops[index : index + 2])  # as in ``len(items or ())``
        if op.span.lineno not in failures or is_default:
            continue
        if op.goes_on_if_true(ops[index + 1]):
            yield from (operand for operand in (*operands, value) if operand.kind is not Op.COMPARE)
            operands = []
        elif op.jumps_if_false and op.offset < op.value <= failures[op.span.lineno]:
            operands.append(value)


@define(eq=False)
class _Marker:
    """The hooks of one `Alternative`, which decide whether its string is a message."""

    is_written: bool
    is_default: bool = False

    def see_left(self, value: Any) -> Any:
        """Note whether the left side of ``or`` is a missing string, so that the right side is its default."""
        self.is_default = value is None or (type(value) is str and not value)
        return value

    def mark(self, value: Any) -> Any:
        is_default, self.is_default = self.is_default, False
        if type(value) is not str or not value or is_default:
            return value
        # A single word may be a name, as in ``is_down or leader``, and a field may hold any text.
        if not self.is_written and (_NAME.fullmatch(value) or _is_field(value, sys._getframe(1))):
            return value
        if reading.is_in_property:
            return FailureMessage(value)
        reading.newest_message = value  # in a step it may become part of the state, so it keeps its type
        return value


def _asserted(value: Any) -> Any:
    """Return the value of an assertion. Raises ModelError if it is true although it stands for a failure."""
    if type(value) is bool:
        return value
    if type(value) is str:
        is_wrong = value is reading.newest_message and not reading.is_in_property
    else:
        is_wrong = type(value) in _ITERATORS or _has_false_condition(value)
    if is_wrong and not _is_field(value, sys._getframe(1)):
        raise ModelError(f"{TESTS_MESSAGE if type(value) is str else LACKS_ALL} ({user_location()})")
    return value


def _has_false_condition(value: Any) -> bool:
    """Return whether a value is a collection of nothing but conditions, at least one of which has failed."""
    value = container_of(original(value))
    cls: Any = type(value).builtin() if isinstance(type(value), StandIn) else type(value)
    if cls not in _COLLECTIONS:
        return False
    # The built-in method does not make the order of a set a choice point.
    failures = [item for item in cls.__iter__(value) if item is not True]
    return bool(failures) and all(item is False or isinstance(item, Reason) for item in failures)


def _is_field(value: object, frame: FrameType) -> bool:
    """Return whether a value is data that an object in a frame's variables holds, rather than a result."""
    found = [(root, False) for root in frame.f_locals.values()]
    seen = set()
    for owner, is_in_object in islice(found, MAX_OBJECTS):
        if owner is value and is_in_object:
            return True
        if (id(owner), is_in_object) not in seen and _holds_data(owner):
            seen.add((id(owner), is_in_object))
            is_inside = is_in_object or type(owner) not in {*_COLLECTIONS, dict}
            found += [(part, is_inside) for part in gc.get_referents(owner)]  # a work list
    return False


def _holds_data(value: object) -> bool:
    """Return whether an object can hold a user's data. Our records of a run would lead to its results."""
    cls = type(value)
    return issubclass(cls, ClusterView) or not (
        is_internal(cls.__module__) or callable(value) or cls is ModuleType
    )
