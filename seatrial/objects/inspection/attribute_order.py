"""Decide whether code could observe the order in which the attributes of an object were created.

If it could, that order is part of the state. A false alarm only adds states.
"""

import gc
import pickle
import re
from collections.abc import Iterator, Sequence
from functools import lru_cache
from inspect import isgetsetdescriptor, isroutine
from types import CodeType, FunctionType, ModuleType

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
    "get_referents", "getmembers", "getmembers_static", "import_module", "pickle", "vars",
})  # fmt: skip
_SPECIAL_NAME = re.compile("|".join(sorted(name for name in _REFLECTION if name.startswith("__"))))
_PICKLERS = (pickle.dump, pickle.dumps, pickle.Pickler)
_FORMATTERS = frozenset({
    "__format__", "__repr__", "__str__", "ascii", "format", "format_map", "pformat", "repr",
    "safe_substitute", "str", "substitute",
})  # fmt: skip
_LOOKUP_METHODS = frozenset({"clear", "get", "pop", "setdefault", "update"})
_UNORDERED_FUNCTIONS = frozenset({"frozenset", "len", "set", "sorted"})


@lru_cache(4096)
def may_observe_order(code: CodeType) -> bool:
    """Return whether some code may depend on the order of the keys in an instance's ``__dict__``."""
    if code.co_name == "__setstate__":  # copying an object passes its dictionary
        return True
    for part in nested_code(code):
        ops = instructions_of(part)
        for index, op in enumerate(ops):
            is_named = type(op.value) is str and op.value.rpartition(".")[2] in _REFLECTION
            if (is_named or is_reflective(op.value)) and not _ignores_order(ops, index):
                return True
    return False


def is_reflective(value: object) -> bool:
    """Return whether a value can give access to an instance's ``__dict__``.

    Examples are `vars`, `pickle.dumps` and the format string ``"{0.__dict__}"``.
    """
    if isinstance(value, str):
        return _SPECIAL_NAME.search(value) is not None
    if isinstance(value, tuple | frozenset):
        return any(map(is_reflective, value))
    return any(value is pickler for pickler in _PICKLERS) or _function_name(value) in _REFLECTION


def is_formatter(value: object) -> bool:
    """Return whether a value is a template or a function that converts objects to text, or names one."""
    if isinstance(value, str):
        return "%" in value or value in _FORMATTERS
    return value is str or _function_name(value) in _FORMATTERS


def held_values(value: object, depth: int = 4) -> Iterator[object]:
    """Yield an object and, up to a depth, the objects that it refers to, such as a partial's arguments."""
    yield value
    if depth and not isinstance(value, type | ModuleType | FunctionType):
        for part in gc.get_referents(value):
            yield from held_values(part, depth - 1)


def _function_name(value: object) -> str | None:
    return getattr(value, "__name__", None) if isroutine(value) or isgetsetdescriptor(value) else None


def may_format(code: CodeType) -> bool:
    """Return whether a function may convert an object to text."""
    facts = facts_of(code)
    constants = (value for part in nested_code(code) for value in part.co_consts)
    return (
        Op.FORMAT in facts.kinds
        or not facts.names.isdisjoint(_FORMATTERS)
        or any(map(is_formatter, constants))
    )


def _ignores_order(ops: Sequence[Instruction], index: int) -> bool:
    """Return whether instruction `index` loads ``vars`` or ``__dict__`` for a use that ignores key order.

    Examples are a lookup, a comparison and ``len(vars(a))``.
    """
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
    """Return whether the instance dictionary that is loaded at index `last` is compared with another."""
    extents = filter(None, (_extent(ops, index) for index in range(last + 1, len(ops))))
    return any(start == last + 1 and ops[end + 1].kind is Op.COMPARE for start, end in extents)


def _extent(ops: Sequence[Instruction], index: int) -> tuple[int, int] | None:
    """Return the first and last index of the instructions of ``vars(a.b)`` or ``a.b.__dict__``, or None.

    `index` is that of the instruction that loads ``vars`` or ``__dict__``.
    """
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
