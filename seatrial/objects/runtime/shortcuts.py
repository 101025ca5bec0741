"""Versions of built-ins such as `sorted` and `any` that skip choice points where order cannot matter."""

from collections import Counter
from collections.abc import Callable, Iterable
from contextlib import suppress
from functools import cached_property, lru_cache
from itertools import islice
from operator import lt
from types import (
    BuiltinFunctionType,
    CodeType,
    FunctionType,
    GeneratorType,
    MappingProxyType,
    WrapperDescriptorType,
)
from typing import Any

from seatrial.objects.inspection.instructions import Instruction, Op, instructions_of
from seatrial.objects.inspection.origin import is_generated, original_code
from seatrial.objects.runtime.attempt import running_attempt, skipping
from seatrial.objects.runtime.sets import (
    FrozenStateSet,
    StateSet,
    cannot_collide,
    is_from_state,
    members,
    original,
)
from seatrial.support.cleanup import on_finish

REDUCERS = {function.__name__: function for function in (all, any, frozenset, max, min, set, sorted, sum)}

_SETS = StateSet, FrozenStateSet
_PURE_FUNCTIONS = {*REDUCERS, "abs", "bool", "hash", "isinstance", "len", "range", "type"}


def is_simple_generator(code: object) -> bool:
    """Return whether code is a generator expression that assigns nothing and calls only pure built-ins."""
    if not isinstance(code, CodeType) or code.co_name != "<genexpr>":
        return False
    ops = instructions_of(code)
    return only_computes(ops, code) and not any(op.starts_inlined_comprehension for op in ops)


def only_computes(ops: Iterable[Instruction], code: CodeType) -> bool:
    """Return whether some instructions assign no outer variable, and call only pure built-ins."""
    unknown_calls = 0
    for op in ops:
        if op.kind in {Op.STORE_ATTRIBUTE, Op.CHANGE_ITEM}:  # as the target of a loop
            return False
        if op.kind is Op.STORE_GLOBAL or (op.kind is Op.STORE_CELL and op.value in code.co_freevars):
            return False
        unknown_calls += op.kind is Op.CALL
        unknown_calls -= op.kind is Op.GLOBAL and op.value in _PURE_FUNCTIONS and op.is_called
        unknown_calls -= is_simple_generator(op.value)
    return unknown_calls == 0


def may_have_effects(code: CodeType) -> bool:
    """Return whether a function may change something, should a simple generator call it implicitly."""
    if is_generated(code) or is_simple_generator(code):
        return False
    ops = instructions_of(code)
    return not only_computes(ops, code) or any(
        op.family in {"store", "delete"} or op.may_iterate for op in ops
    )


def note_effect() -> None:
    """Instrumented code calls this on entry to such a function, while `skipping` is not empty."""
    attempt = running_attempt()
    if attempt and attempt in skipping:
        attempt.abandon_shortcuts()


def note_source(iterable: object) -> object:
    """Instrumented code calls this with the outermost iterable of a generator expression."""
    if attempt := running_attempt():
        attempt.has_fresh_source = _is_container(type(iterable))
    return iterable


def _is_container(cls: type) -> bool:
    """Return whether a class has a length, and is iterated by C code or by ours, not by the model's."""
    method = getattr(cls, "__iter__", None)
    is_ours = isinstance(method, FunctionType) and str(method.__module__).startswith("seatrial.objects.")
    return hasattr(cls, "__len__") and (is_ours or isinstance(method, WrapperDescriptorType))


def note_operand(value: object) -> object:
    """Like `note_effect`, for each value in all other code. Merely using some values changes them."""
    is_pure = type(value) is BuiltinFunctionType and value.__name__ in _PURE_FUNCTIONS
    cls: type = type(value)
    if not is_pure and _changes_when_used(cls):
        note_effect()
    return value


@lru_cache(1024, typed=True)
def _changes_when_used(cls: type) -> bool:
    """Return whether an instance is an iterator, may fill itself, or may be called as a ``key``."""
    members = {name: member for base in cls.__mro__ for name, member in vars(base).items()}
    fills_keys = ("__missing__" in members and cls is not Counter) or cls is MappingProxyType
    fills_attributes = any(isinstance(member, cached_property) for member in members.values())
    is_callable = "__call__" in members and not issubclass(cls, type | FunctionType)
    return "__next__" in members or fills_keys or fills_attributes or is_callable


on_finish(_changes_when_used.cache_clear)


def _ignores_order(function: Any, items: list[Any]) -> bool:
    kinds = set(map(type, items))
    if function is sum:
        return kinds <= {int, bool}
    if function in (all, any, _as_options) or kinds in ({int}, {str}):
        return True
    if function in (set, frozenset):
        return False
    with suppress(TypeError):
        ordered = sorted(items)
        return all(map(lt, ordered, ordered[1:]))
    return False


def for_sets(function: Any) -> Callable[..., Any]:
    """Wrap one of `REDUCERS`, so that a set argument is not a choice point if its order cannot matter."""

    def reduce(*args: Any, **kwargs: Any) -> Any:
        if len(args) == 1 and isinstance(args[0], _SETS) and "key" not in kwargs:
            items = members(args[0])
            if function not in (set, frozenset):
                return function(items if _ignores_order(function, items) else args[0], **kwargs)
            # A copy of a set in the state inherits its unknown order, unless no two members can collide.
            if is_from_state(args[0]) and not cannot_collide(items):
                return StateSet(items) if function is set else FrozenStateSet(items)
            return function(original(args[0]), **kwargs)
        return function(*args, **kwargs)

    return reduce


def for_generators(function: Any, limit: int | None = None) -> Callable[..., Any]:
    """Wrap one of `REDUCERS` likewise for a generator expression that passes `is_simple_generator`."""

    def reduce(generator: Any, /, *args: Any, **kwargs: Any) -> Any:
        attempt = running_attempt()
        is_plain = type(generator) is GeneratorType and not args and "key" not in kwargs
        if not (attempt and attempt.use_shortcuts and is_plain):
            return function(generator if limit is None else [*islice(generator, limit)], *args, **kwargs)
        outer, skipped = attempt.reducing, attempt.skipped_choices
        attempt.reducing, is_safe = generator.gi_frame, False
        has_fresh_source = attempt.has_fresh_source
        try:
            items = generator if function in (all, any) else [*islice(generator, limit)]
            result = function(items, **kwargs)
            has_stopped_early = (function is any and result) or (function is all and not result)
            if has_stopped_early and not has_fresh_source:
                return result  # the model may still want the rest of its iterator
            # Exhaust the generator: in another order, the remaining items come first and might raise.
            is_safe = attempt.skipped_choices == skipped or _ignores_order(function, list(items))
            return result
        finally:
            if not is_safe and attempt.skipped_choices != skipped:
                attempt.abandon_shortcuts()
            attempt.reducing, attempt.skipped_choices = outer, skipped
            if not skipped:
                skipping.discard(attempt)

    return reduce


def options_in(iterable: Iterable[Any], limit: int) -> list[Any]:
    """List some options of `choose`. A simple generator over a set needs no other orders."""
    if type(iterable) is GeneratorType and _is_simple(original_code(iterable.gi_code)):
        options: list[Any] = for_generators(_as_options, limit)(iterable)
        return options
    return [*islice(iterable, limit)]


def _as_options(items: list[Any]) -> list[Any]:
    return items


_is_simple = lru_cache(1024)(is_simple_generator)
