"""Versions of built-ins such as `sorted` and `any` that try only one order of a set if it cannot matter.

Repeating ``any(vote.granted for vote in votes)`` in every order of ``votes`` would be slow, and would always
give the same result. The wrappers here take such a set in sorted order only.

That is sound only if no iteration affects another. The bytecode rules out visible side effects before the
run, and the ``note_`` hooks notice hidden ones, such as advancing an iterator, during it. The run is then
discarded, and repeated in other orders of every set.
"""

from collections import Counter
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from contextlib import suppress
from functools import cached_property, lru_cache
from itertools import islice, pairwise
from operator import attrgetter, eq, itemgetter, or_
from types import (
    BuiltinFunctionType,
    CodeType,
    FunctionType,
    GeneratorType,
    MappingProxyType,
    WrapperDescriptorType,
)
from typing import Any

from seatrial.objects.inspection.instructions import (
    COMPREHENSIONS,
    Instruction,
    Op,
    called_globals,
    facts_of,
    instructions_of,
)
from seatrial.objects.inspection.origin import (
    is_generated,
    is_internal,
    is_user_class,
    is_user_code,
    original_code,
)
from seatrial.objects.runtime.attempt import (
    Attempt,
    SharedSet,
    guards,
    ordered_loops,
    running_attempt,
    skipping,
)
from seatrial.objects.runtime.proxy import Proxy
from seatrial.objects.runtime.results import Unordered, unordered_items
from seatrial.objects.runtime.sets import (
    FrozenStateSet,
    SetMirror,
    StateSet,
    cannot_collide,
    has_stable_hash,
    is_from_state,
    members,
    original,
)
from seatrial.support.cleanup import on_finish

REDUCERS = {function.__name__: function for function in (all, any, frozenset, max, min, set, sorted, sum)}

READING_METHODS = frozenset({
    "count", "endswith", "get", "index", "isdisjoint", "issubset", "issuperset", "items", "keys",
    "startswith", "values",
})  # fmt: skip
"""Methods that do not change a built-in container."""

_SETS = StateSet, FrozenStateSet
_SEQUENCES = frozenset({list, tuple})
_COLLECTORS = set, frozenset, Counter
"""The functions that merge equal items, and keep the first."""

_PURE_FUNCTIONS = {*REDUCERS, "abs", "bool", "hash", "isinstance", "len", "range", "type"}
_ATOMS = frozenset({bool, bytes, int, str, type(None)})
_EFFECTS = frozenset({
    Op.CHANGE_ITEM, Op.DEFINE_CLASS, Op.DELETE_ATTRIBUTE, Op.DELETE_CELL, Op.DELETE_GLOBAL, Op.IMPORT,
    Op.STORE_ATTRIBUTE, Op.STORE_GLOBAL, Op.UNKNOWN,
})  # fmt: skip

Namespace = Mapping[str, Any]

_effects: dict[int, tuple[bool, CodeType]] = {}
"""The results of `may_have_effects`. Each keeps alive the code whose id is its key."""


inert_classes = SharedSet[type]()
"""The classes whose instances `note_operand` has found not to change by being used."""

_harmless_callees: dict[int, object] = {}
"""The functions that `note_callee` has accepted, by their ids."""

on_finish(inert_classes.clear)
on_finish(_harmless_callees.clear)


def is_simple_generator(code: object, namespace: Namespace) -> bool:
    """Return whether code is a generator expression without side effects or inlined comprehensions."""
    if not isinstance(code, CodeType) or code.co_name != "<genexpr>" or may_have_effects(code, namespace):
        return False
    return not facts_of(code).has_inlined_comprehension


def only_computes(ops: Sequence[Instruction], code: CodeType, namespace: Namespace) -> bool:
    """Return whether instructions have no side effects: they assign only locals and call only pure code."""
    unknown_calls = 0
    for op in ops:
        if op.kind in _EFFECTS or op.changes_operand:
            return False
        if op.kind is Op.STORE_CELL and op.value in code.co_freevars:
            return False
        unknown_calls += op.kind is Op.CALL
        unknown_calls -= op.loads_method and op.value in READING_METHODS
        if isinstance(op.value, CodeType) and op.value.co_name in COMPREHENSIONS:
            unknown_calls -= not may_have_effects(op.value, namespace)
    for name in called_globals(ops):
        unknown_calls -= is_pure_callee(namespace[name]) if name in namespace else name in _PURE_FUNCTIONS
    return unknown_calls == 0


def is_pure_callee(value: object) -> bool:
    """Return whether a value is a user's function without side effects, a dataclass or a named tuple."""
    if type(value) is FunctionType:
        code = original_code(value.__code__)
        return is_user_code(code, value.__globals__) and not may_have_effects(code, value.__globals__)
    if type(value) is not type or not is_user_class(value):
        return value is tuple.__new__  # which the constructor of a named tuple calls
    return "_fields" in vars(value) or "__dataclass_fields__" in vars(value)


def may_have_effects(code: CodeType, namespace: Namespace) -> bool:
    """Return whether the bytecode of a function may have side effects.

    Effects of merely using a value, such as advancing an iterator, are left to `note_operand`.
    """
    if id(code) not in _effects:
        _effects[id(code)] = True, code  # the answer for a recursive call
        is_pure = is_generated(code) or only_computes(instructions_of(code), code, namespace)
        _effects[id(code)] = not is_pure, code
    return _effects[id(code)][0]


def note_effect() -> None:
    """Report a possible side effect. Inside a loop that tries only one order of a set, that discards the run.

    The run is then repeated in all orders. Instrumented code calls this on entry to each function for which
    `may_have_effects` is true.
    """
    attempt = running_attempt()
    if attempt and attempt in skipping:
        attempt.abandon_shortcuts()


def note_callee(value: object) -> None:
    """Report a possible side effect to the current run, unless the function about to be called is pure.

    This is tested at run time, because the program may have replaced the function.
    """
    if id(value) in _harmless_callees:
        return
    if is_guard(value) or is_pure_callee(value):
        _harmless_callees[id(value)] = value
    else:
        note_effect()


def is_guard(value: object) -> bool:
    """Return whether a value is `require`, which only the body of a simple loop may call."""
    return type(value) is FunctionType and value in guards


def note_receiver(value: object) -> object:
    """Return the object on which a method such as ``get`` is called, and report a possible side effect.

    Nothing is reported for a built-in container or a string. For example, ``get`` only reads a dict, but it
    changes a queue.
    """
    cls = type(value)
    is_built_in = cls.__module__ in {"builtins", "collections"} or is_internal(cls.__module__)
    if not (is_built_in and isinstance(value, str | tuple | list | dict | set | frozenset)):
        note_effect()
    return value


def note_source(iterable: object) -> object:
    """Return the iterable of a generator expression, and record in the current run whether it is a container.

    Unlike an iterator, a container cannot be consumed, so reading it to its end has no visible effect.
    """
    if attempt := running_attempt():
        cls: type = type(iterable)
        attempt.has_fresh_source = _is_container(cls)
    return iterable


@lru_cache(1024)
def _is_container(cls: type) -> bool:
    """Return whether a class has a length, and is iterated by C code or by ours, not by the model's."""
    method = getattr(cls, "__iter__", None)
    is_ours = isinstance(method, FunctionType) and str(method.__module__).startswith("seatrial.objects.")
    return hasattr(cls, "__len__") and (is_ours or isinstance(method, WrapperDescriptorType))


on_finish(_is_container.cache_clear)


def note_operand(value: object) -> object:
    """Return a value that is about to be used, and report a possible side effect if using it may change it.

    Examples are an iterator and a `defaultdict`.
    """
    if type(value) in inert_classes:
        return value
    if type(value) is BuiltinFunctionType and value.__name__ in _PURE_FUNCTIONS:
        return value
    if _changes_when_used(value.__class__ if issubclass(type(value), Proxy) else type(value)):
        note_effect()
    else:
        inert_classes.add(type(value))
    return value


def note_item(item: object) -> object:
    """Return the item that a simple loop adds to its result, and record that this iteration counts."""
    attempt = running_attempt()
    if attempt and attempt.skipped_choices:
        note_operand(item)
        if attempt.scan:
            attempt.scan.keep()
    return item


def add_member(result: Any, item: object) -> None:
    """Add an item to the set that a comprehension or an accumulator builds, which is a `SetMirror`.

    If the item equals a member that differs from it, as 1 does from True, the run is repeated in all orders.
    """
    attempt = running_attempt()
    if attempt and attempt.loops:
        note_item(item)
        result.is_from_state_ = True  # it might have been filled in any order
        if item in result:
            equal = [member for member in set.__iter__(result) if member == item]
            if not are_interchangeable([item, *equal]):  # a set keeps the first
                attempt.abandon_shortcuts()
    SetMirror.add(result, item)


def _changes_when_used(cls: type) -> bool:
    """Return whether using an instance may have a side effect, as for an iterator or a `defaultdict`."""
    members = {name: member for base in cls.__mro__ for name, member in vars(base).items()}
    fills_keys = ("__missing__" in members and cls is not Counter) or cls is MappingProxyType
    fills_attributes = any(isinstance(member, cached_property) for member in members.values())
    is_callable = "__call__" in members and not issubclass(cls, type | FunctionType)
    return "__next__" in members or fills_keys or fills_attributes or is_callable


def are_interchangeable(equal: Sequence[Any]) -> bool:
    """Return whether some equal values are indistinguishable except by identity, unlike 1 and True."""
    first = equal[0]
    cls = type(first)
    if all(value is first for value in equal):
        return True
    if any(type(value) is not cls for value in equal):
        return False
    if cls is tuple or (issubclass(cls, tuple) and cls.__eq__ is tuple.__eq__ and not cls.__dictoffset__):
        return all(map(are_interchangeable, zip(*equal, strict=True)))
    return cls in _ATOMS


def _ignores_order(function: Any, items: list[Any], key: Any = None) -> bool:  # noqa: PLR0911  # one case per kind
    """Return whether a reducer such as `sum` or `min` gives one result for all orders of these items."""
    if key is not None:
        return _has_no_tie(function, items, key)
    if function is next:
        return items.count(items[0]) == len(items) and are_interchangeable(items)
    kinds = set(map(type, items))
    if function is sum:
        return kinds <= {int, bool}
    if function in (all, any, _as_options) or kinds in ({int}, {str}):
        return True
    with suppress(TypeError):
        if function in _COLLECTORS:
            groups: dict[Any, list[Any]] = {}
            for item in items:
                groups.setdefault(item, []).append(item)
            return all(map(are_interchangeable, groups.values()))
        pairs = pairwise(sorted(items))
        return all(a < b or (a == b and are_interchangeable([a, b])) for a, b in pairs)
    return False


def _is_pure_key(key: object) -> bool:
    """Return whether a ``key=`` argument is None, or a function that has no side effects."""
    is_lookup = getattr(key, "__name__", "") == "get" and isinstance(getattr(key, "__self__", None), dict)
    is_getter = type(key) in {attrgetter, itemgetter}
    return key is None or key is len or is_lookup or is_getter or is_pure_callee(key)


def _has_no_tie(function: Any, items: list[Any], key: Any) -> bool:
    """Return whether `sorted`, `min` or `max` gives one result for all orders of items with this key."""
    attempt = running_attempt()
    loop = id(key.__code__) if type(key) is FunctionType else type(key)
    if not (attempt and attempt.skips_loop_orders and _is_pure_key(key)) or loop in ordered_loops:
        return False
    attempt.enter_loop(loop)
    keys = sorted(map(key, items), reverse=function is max)
    strict = [(b < a if function is max else a < b) for a, b in pairwise(keys)]
    # Only the first place counts for `min` and `max`, but the other keys must still be comparable.
    has_no_tie = all(strict) or (
        function is not sorted and strict[0] and all(map(or_, strict, map(eq, keys, keys[1:])))
    )
    attempt.leave_loop()
    return has_no_tie


def for_sets(function: Any) -> Callable[..., Any]:
    """Wrap a built-in such as `sum` or `sorted`, to try only one order of a set if order cannot matter."""

    def reduce(*args: Any, **kwargs: Any) -> Any:
        if len(args) != 1 or type(source := args[0]) in _SEQUENCES:
            return function(*args, **kwargs)
        is_set = isinstance(source, _SETS)
        items = members(source) if is_set else unordered_items(source)
        if items is None:
            return function(source, **kwargs)
        if function not in (set, frozenset):
            return function(items if _ignores_order(function, items, kwargs.get("key")) else source, **kwargs)
        # A copy of a set in the state inherits its unknown order, unless no two members can collide.
        if is_from_state(source) and not cannot_collide(items):
            return StateSet(items) if function is set else FrozenStateSet(items)
        return function(original(source), **kwargs)

    return reduce


def for_generators(function: Any, limit: int | None = None) -> Callable[..., Any]:
    """Wrap a built-in such as `any` or `sum`, to try only one order of the sets in a generator expression.

    The expression must have no side effects. If its order turns out to matter, the run is marked to be
    repeated in all orders. `limit` is the largest number of items to take.
    """

    def reduce(generator: Any, /, *args: Any, **kwargs: Any) -> Any:
        attempt = running_attempt()
        key = kwargs.get("key")
        is_plain = type(generator) is GeneratorType and (function is next or not args)
        loop = id(generator.gi_code) if is_plain else None
        if attempt and is_plain and (function is Counter or function is next or key is not None):
            # These often depend on the order, so only the fast path tries them, and only until one does.
            is_plain = attempt.skips_loop_orders and loop not in ordered_loops and _is_pure_key(key)
        if not (attempt and attempt.use_shortcuts and is_plain):
            return function(generator if limit is None else [*islice(generator, limit)], *args, **kwargs)
        outer, skipped = attempt.reducing, attempt.skipped_choices
        attempt.reducing, is_safe = generator.gi_frame, False
        has_fresh_source = attempt.has_fresh_source
        try:
            items: Any = generator
            if attempt.skips_loop_orders:
                items = _scanned(generator, attempt, None if kwargs else _NEUTRAL.get(function))
            if function not in (all, any, next):
                items = [*islice(items, limit)]
            result = function(items, *args, **kwargs)
            if attempt.skipped_choices == skipped:
                return result
            has_stopped_early = function is next or (function in (any, all) and result is (function is any))
            if has_stopped_early and not has_fresh_source:
                return result  # the model may still want the rest of its iterator
            # Exhaust the generator: in another order, the remaining items come first and might raise.
            items = [result, *items] if function is next else [*items]
            is_safe = _ignores_order(function, items, key)
            return _in_any_order(result, attempt, loop) if function in _COLLECTORS else result
        finally:
            if not is_safe and attempt.skipped_choices != skipped:
                attempt.abandon_shortcuts()
                ordered_loops.add(loop)
            attempt.reducing, attempt.skipped_choices = outer, skipped
            if not skipped:
                skipping.discard(attempt)

    return reduce


_NEUTRAL = {all: True, any: False, sum: 0}
"""The item that does not affect the result of a function."""


def _scanned(generator: Any, attempt: Attempt, neutral: int | None) -> Iterator[Any]:
    """Yield the items of a generator expression, and record which set members contribute to the result.

    An item that equals `neutral`, such as 0 for `sum`, does not contribute.
    """
    frame = generator.gi_frame
    for item in generator:
        is_neutral = type(item) in {bool, int} and item == neutral
        if attempt.scan and attempt.scan.frame is frame and not is_neutral:
            attempt.scan.keep()
        yield item


def _in_any_order(result: Any, attempt: Attempt, loop: object) -> Any:
    """Return a set or a `Counter` that a loop has filled in one order, so that others can still be tried.

    A set becomes a `StateSet` if that order may affect its iteration.
    """
    if type(result) is Counter:
        return Unordered(loop, result, attempt).value()
    if not all(map(has_stable_hash, result)):
        return result
    slots = max(8, 1 << len(result).bit_length())  # its hash table has at least so many
    if {*map(type, result)} <= {int} and len({hash(item) % slots for item in result}) == len(result):
        return result
    if not attempt.skips_loop_orders:  # on the slow path, such a set iterates as in plain Python
        attempt.abandon_shortcuts()
    return StateSet(result) if type(result) is set else FrozenStateSet(result)


def options_in(iterable: Iterable[Any], limit: int) -> list[Any]:
    """Return up to `limit` options of `choose` as a list.

    For a generator expression without side effects, only one order of its sets is tried, because the options
    are sorted later.
    """
    frame = iterable.gi_frame if type(iterable) is GeneratorType else None
    if frame and is_simple_generator(original_code(frame.f_code), frame.f_globals):
        options: list[Any] = for_generators(_as_options, limit)(iterable)
        return options
    return [*islice(iterable, limit)]


def _as_options(items: list[Any]) -> list[Any]:
    return items
