"""Subclasses of set, frozenset and dict whose iteration order the checker controls, called *stand-ins*.

The order of a Python set depends on hash seeds and on how the set was filled. A snapshot records neither, so
``next(iter(self.peers))`` could give another result in a real run than in the search. A model therefore gets
subclasses of the built-in types, which ask the current `Attempt` for their order.

A set from the state is a `StateSet`. A built-in set that the code creates, or finds in a global, is wrapped
in a `SetMirror`, which writes every change to the real set too. No other orders of a mirror are tried if its
order is the same in every run of Python, as for ``{1, 2, 3}``.
"""

import sys
from collections import Counter, defaultdict
from collections.abc import Callable, ItemsView, Iterable, Iterator, KeysView, ValuesView
from dataclasses import fields, is_dataclass
from numbers import Number
from types import FrameType
from typing import Any, Self

from seatrial.objects.inspection.instructions import is_starting_loop
from seatrial.objects.inspection.origin import is_process
from seatrial.objects.runtime.attempt import (
    Attempt,
    Scan,
    current,
    running_attempt,
    skipping,
)
from seatrial.objects.runtime.proxy import Proxy, target_of
from seatrial.objects.runtime.sorting import Sorted, memoized, sort_key

# A whole module name would count as an import in the contracts of import-linter.
_INSPECTORS = {f"seatrial.objects.{name}" for name in ("state.snapshot", "state.survey", "guard.external")}
"""The modules of seatrial that iterate over sets during a step, without showing the order to the model."""

_COMBINERS = (
    "copy", "union", "intersection", "difference", "symmetric_difference",
    "__and__", "__rand__", "__or__", "__ror__", "__sub__", "__rsub__", "__xor__", "__rxor__",
)  # fmt: skip
ITEM_MUTATORS = ("add", "discard", "remove")
MUTATORS = (
    *ITEM_MUTATORS, "clear", "update", "difference_update", "intersection_update",
    "symmetric_difference_update", "__iand__", "__ior__", "__isub__", "__ixor__",
)  # fmt: skip


class StandIn(type):
    """The metaclass of the subclasses that replace set, frozenset and dict in a model.

    In instrumented code, ``type(value)`` gives the built-in class instead of such a subclass.
    """

    def builtin(cls) -> type:
        """Return the built-in class, such as `set`, that this class replaces."""
        return next(base for base in cls.__mro__ if not isinstance(base, StandIn))


def has_stable_hash(value: Any) -> bool:
    """Return whether a value has the same hash in every run of Python."""
    if type(value) is int or type(value) is str:
        return type(value) is int
    if type(value) is tuple and str in map(type, value):  # the usual case, decided without recursion
        return False
    if isinstance(value, (tuple, frozenset)):
        return all(map(has_stable_hash, value if isinstance(value, tuple) else frozenset(value)))
    if is_dataclass(value) and not is_process(value) and type(value).__hash__ is not object.__hash__:
        return all(has_stable_hash(getattr(value, field.name)) for field in fields(value) if field.compare)
    return isinstance(value, Number) and hash(value) == hash(value + 0)  # type: ignore[operator]


def members(container: Any) -> list[Any]:
    """Return the members of a set, or the keys of a dict, as a sorted list.

    Unlike iteration by the model, this does not cause the run to be repeated in other orders. It adds to the
    run's count of work.
    """
    return _sorted_members(container, running_attempt()).items.copy()


def _sorted_members(container: Any, attempt: Attempt | None) -> Sorted:
    """Sort the members of a set or the keys of a dict, and add the work of a loop over them to `attempt`."""
    base: Any = set
    if type(container) is not StateSet:
        if issubclass(type(container), Proxy):  # of an `UnorderedDict`, or of a large set
            container = target_of(container).items
        base = set if isinstance(container, set) else frozenset if isinstance(container, frozenset) else dict
    found = memoized(Sorted, [*base.__iter__(container)])
    if attempt:
        attempt.work += found.work
    return found


class SetIterator:
    """An iterator over a set or an unordered dict, which gets its order from the current run on first use.

    By then its consumer is known. If that ignores order, no other orders need to be tried.
    """

    scan: Scan | None = None
    _simple_in: Attempt | None = None

    def __init__(
        self,
        container: Any,
        size: int,
        remaining: list[Any] | None = None,
        select: Callable[[Any], Any] | None = None,
    ) -> None:
        self.select = select
        """For a view of a dict, the function that maps a key to the item to yield."""
        self._container, self._size, self._remaining = container, size, remaining
        self.feeds_loop = False

    def skip_choice(self, attempt: Attempt, loop: object) -> bool:
        """Iterate in sorted order, and try no other, if this iterator is unused and only feeds a loop.

        Return whether that is so. `loop` identifies the loop, whose iterations must be independent.
        """
        if not self.feeds_loop or self._remaining is not None or (self._size < 2 and not self.scan):
            return False
        found = _sorted_members(self._container, attempt)
        self._remaining = found.items[::-1]
        self._simple_in = attempt
        attempt.enter_loop(loop)
        self._start_skipping(attempt, found, None)
        return True

    def _start_skipping(self, attempt: Attempt, found: Sorted, frame: FrameType | None) -> None:
        attempt.skipped_sets.append(found)
        if self.scan:
            self.scan.begin(attempt, frame)

    def _start(self, caller: FrameType) -> list[Any]:
        """Return the members in the order that this run is to try. `caller` is the frame that iterates."""
        attempt = running_attempt()
        found = _sorted_members(self._container, attempt)
        if attempt and self.feeds_loop and attempt.reducing is caller and (self._size > 1 or self.scan):
            attempt.skipped_choices += 1
            skipping.add(attempt)
            self._start_skipping(attempt, found, caller)
            return found.items
        if self.scan:
            self.scan.begin(None, None)
            self.scan = None  # every member counts
        return attempt.arrange(found, self._container) if attempt and self._size > 1 else found.items

    def _finish(self) -> None:
        self._container = None
        if self.scan:
            self.scan.end()
        if self._simple_in:
            self._simple_in.leave_loop()

    def __iter__(self) -> Self:
        return self

    def __next__(self) -> Any:
        if self._container is not None and len(self._container) != self._size:
            raise _size_error(self._container)
        if self._remaining is None:
            self._remaining = self._start(sys._getframe(1))[::-1]
        if not self._remaining:
            if self._container is not None:
                self._finish()
            raise StopIteration
        member = self._remaining.pop()
        if self.scan:
            self.scan.visit(member)
        return member if self.select is None else self.select(member)

    def for_loop(self) -> Iterator[Any]:
        """Return the iterator that the caller's loop is to use in place of this one, because it is quicker.

        Instrumented code calls this just before the loop's first iteration.
        """
        if not self.feeds_loop or self.select or self._container is None:
            return self
        if self._remaining is None:
            self._remaining = self._start(sys._getframe(1))[::-1]
        return self if self.scan else _drain(self._container, self._size, self._remaining, self._finish)

    def __reduce__(self) -> tuple[Any, ...]:
        arguments = (self._container, self._size, self._remaining)
        # Snapshots of an iterator over a view, and so the ids of traces, have this form.
        return (
            (SetIterator, arguments) if self.select is None else (map, (self.select, SetIterator(*arguments)))
        )


def _size_error(container: Any) -> RuntimeError:
    return RuntimeError(
        f"{'dictionary' if isinstance(container, dict) else 'Set'} changed size during iteration"
    )


def _drain(
    container: Any, size: int, remaining: list[Any], finish: Callable[[], None] | None
) -> Iterator[Any]:
    """Yield the `remaining` members of a container, last first, and then call `finish`."""
    while len(container) == size:
        if not remaining:
            if finish:
                finish()
            return
        yield remaining.pop()
    raise _size_error(container)


def loop_source(container: Any) -> Any:
    """Return what a loop is to iterate over in place of a stand-in for a set. Instrumented code calls this.

    The loop would get the same members from the set itself, which has to inspect the stack first. An
    imitation knows the order already, so it needs no `SetIterator`.
    """
    attempt = current.attempt
    if not (attempt and attempt.is_running and (attempt.skips_loop_orders or attempt.is_imitation)):
        return container
    if type(container) is not StateSet and _has_native_order(container):
        return container
    size = len(container)
    if attempt.is_imitation:
        found = _sorted_members(container, attempt)
        items = attempt.arrange(found, container) if size > 1 else found.items
        return _drain(container, size, items[::-1], None)
    iterator = SetIterator(container, size)
    iterator.feeds_loop = True
    return iterator


def _iterate(container: Any, caller: FrameType) -> Iterator[Any]:
    """Return an iterator over a set or an unordered dict, for the code in the frame `caller`.

    A model's code gets the order that the current run is to try. Any other code gets sorted order.
    """
    callers = caller.f_globals.get("__name__"), (caller.f_back or caller).f_globals.get("__name__")
    if not running_attempt() or not _INSPECTORS.isdisjoint(callers):
        return iter(members(container))
    iterator = SetIterator(container, len(container))
    iterator.feeds_loop = is_starting_loop(caller)
    return iterator


def _choose_member(container: Any) -> Any:
    """Return the member that ``pop`` or ``popitem`` removes in this run. Other runs try the other members."""
    attempt = running_attempt()
    return members(container)[attempt.choose(len(container)) if attempt and len(container) > 1 else 0]


class StateSet(set[Any], metaclass=StandIn):
    """A set in a model's state. The checker controls its iteration order, which snapshots do not record."""

    __slots__ = ()  # like a set, it has no __dict__
    __class__ = property(lambda _: set)  # as libraries see it

    def __iter__(self) -> Iterator[Any]:
        if type(self) is not StateSet and _has_native_order(self):
            source: Iterable[Any] = original(self)
            return iter(source)
        return _iterate(self, sys._getframe(1))

    def __repr__(self) -> str:
        return f"{{{', '.join(map(repr, self))}}}" if self else "set()"

    def __reduce__(self) -> tuple[Any, ...]:
        if isinstance(self, SetMirror | FrozenSetMirror):
            return self.source_.__reduce__()  # type: ignore[no-any-return]
        return type(self), (members(self),)

    def pop(self) -> Any:
        item = set.pop(original(self)) if not self or _has_native_order(self) else _choose_member(self)
        SetMirror.discard(self, item)
        return item


class FrozenStateSet(frozenset[Any], metaclass=StandIn):
    """A frozenset in a model's state. The checker controls its iteration order, as for a `StateSet`."""

    __slots__ = ()
    __class__ = property(lambda _: frozenset)
    __iter__ = StateSet.__iter__
    __reduce__ = StateSet.__reduce__

    def __repr__(self) -> str:
        return f"frozenset({{{', '.join(map(repr, self))}}})" if self else "frozenset()"


class SetMirror(StateSet):
    """A copy of the built-in set `source_` whose iteration order the checker controls. Changes go to both.

    It replaces a set that the model created, or found outside the state.
    """

    __slots__ = ("is_from_state_", "source_")
    source_: Any
    is_from_state_: bool


class FrozenSetMirror(FrozenStateSet):
    """A copy of the built-in frozenset `source_` whose iteration order the checker controls."""

    __slots__ = ("is_from_state_", "source_")
    source_: Any
    is_from_state_: bool


def original(value: Any) -> Any:
    """Return the built-in set behind a `SetMirror` or `FrozenSetMirror`, and any other value unchanged."""
    return value.source_ if type(value) is SetMirror or type(value) is FrozenSetMirror else value


def _has_native_order(value: Any) -> bool:
    """Return whether a value wraps a built-in set that has the same order in every run of Python.

    No other order of such a set, for example ``{1, 2, 3}``, needs to be tried.
    """
    if type(value) is not SetMirror and type(value) is not FrozenSetMirror:
        return False
    if value.is_from_state_ or not all(map(has_stable_hash, value.source_)):
        return value.is_from_state_ and cannot_collide(value.source_)
    if (attempt := running_attempt()) and len(value) > 1 and not cannot_collide(value.source_):
        attempt.may_notice_proxies = True  # a set that is built from a real dict has another size
    return True


def cannot_collide(items: Iterable[Any]) -> bool:
    """Return whether all items are integers from 0 to 7, whose order in a set is always the same."""
    return all(map(range(8).__contains__, items))  # CPython's smallest hash table has eight slots


def is_from_state(value: Any) -> bool:
    """Return whether a value is a set in the state, or was filled from one and has its unknown order."""
    return value.is_from_state_ if type(value) is SetMirror else type(value) in _STATE_SETS


def mirror(value: Any, *, refresh: bool = True) -> Any:
    """Return the `SetMirror` or `FrozenSetMirror` that replaces a built-in set during the current run.

    If no model code is running, return the set itself. With `refresh`, an existing wrapper is first updated
    with changes that were made to the set directly.
    """
    source, attempt = value.source_ if type(value) is SetMirror else value, current.attempt
    if attempt is None or not attempt.is_running:
        return source
    if known := attempt.substitutes.get(id(source)):
        _, result = known
        if refresh and result != source:  # library code has changed the source
            set.__init__(result, source)
        return result
    result = SetMirror(source) if type(source) is set else FrozenSetMirror(source)
    result.source_, result.is_from_state_ = source, False
    attempt.substitutes[id(source)] = source, result
    return result


def _combiner(base: type, stand_in: type, name: str) -> Callable[..., Any]:
    """Return a version of the set method `name`, such as ``union``, whose result has a controlled order too.

    `base` is `set` or `frozenset`, and `stand_in` is the subclass for results that derive from the state.
    """
    method = getattr(base, name)

    def combine(*operands: Any) -> Any:
        if _STATE_SETS.issuperset(map(type, operands)):
            return stand_in(method(*operands))
        result = method(*map(original, operands))
        if result is NotImplemented:
            return result
        return stand_in(result) if any(map(is_from_state, operands)) else mirror(result)

    return combine


def _mutator(name: str) -> Callable[..., Any]:
    """Return a version of a set method such as ``add`` that changes both a `SetMirror` and its source."""
    method = getattr(set, name)
    item_method = name in ITEM_MUTATORS and (set.add if name == "add" else set.discard)

    def mutate(self: Any, *args: Any) -> Any:
        if type(self) is not SetMirror:  # called as set.add(other, item)
            return method(self, *args)
        if item_method:
            method(self.source_, *args)
            return item_method(self, *args)
        self.is_from_state_ |= any(map(is_from_state, args))
        try:
            result = method(self.source_, *args)
        finally:
            set.__init__(self, self.source_)
        return self if result is self.source_ else result

    return mutate


_STATE_SETS = frozenset({StateSet, FrozenStateSet})

for _name in _COMBINERS:
    setattr(StateSet, _name, _combiner(set, StateSet, _name))
    setattr(FrozenStateSet, _name, _combiner(frozenset, FrozenStateSet, _name))
for _name in MUTATORS:
    setattr(SetMirror, _name, _mutator(_name))


class _View:
    _mapping: Any

    def _select(self, key: Any) -> Any:
        return key

    def __iter__(self) -> Iterator[Any]:
        keys = _iterate(self._mapping, sys._getframe(1))
        if type(keys) is not SetIterator:
            return map(self._select, keys)
        keys.select = self._select
        return keys

    def __reversed__(self) -> Iterator[Any]:
        return iter([*self][::-1])


class _Keys(_View, KeysView[Any]):
    pass


class _Values(_View, ValuesView[Any]):
    def _select(self, key: Any) -> Any:
        return self._mapping[key]


class _Items(_View, ItemsView[Any, Any]):
    def _select(self, key: Any) -> Any:
        return key, self._mapping[key]


class UnorderedDict(dict[Any, Any], metaclass=StandIn):
    """A dict whose key order is not part of the state, so the checker controls it as it does for a set.

    It was either filled from a set, or created as unordered.
    """

    __slots__ = ("__weakref__",)  # like a dict, it has no __dict__

    def __iter__(self) -> Iterator[Any]:
        return _iterate(self, sys._getframe(1))

    def __reversed__(self) -> Iterator[Any]:
        return iter([*self][::-1])

    def __repr__(self) -> str:
        return repr(dict(self.items()))

    def keys(self) -> Any:
        return _Keys(self)

    def values(self) -> Any:
        return _Values(self)

    def items(self) -> Any:
        return _Items(self)

    def copy(self) -> Any:
        return UnorderedDict(dict.items(self)) if type(self) is UnorderedDict else super().copy()

    def __or__(self, other: Any) -> Any:
        if type(self) is not UnorderedDict or not isinstance(other, dict):
            return super().__or__(other)
        return UnorderedDict([*dict.items(self), *dict.items(other)])

    def popitem(self) -> tuple[Any, Any]:
        if not self:
            return super().popitem()
        key = _choose_member(self)
        return key, self.pop(key)


class UnorderedDefaultDict(UnorderedDict, defaultdict[Any, Any]):
    """A defaultdict that was filled in the iteration order of a set."""

    __slots__ = ()


class UnorderedCounter(UnorderedDict, Counter[Any]):
    """A Counter that was filled in the iteration order of a set."""


_UNORDERED: dict[type, type] = {
    dict: UnorderedDict,
    defaultdict: UnorderedDefaultDict,
    Counter: UnorderedCounter,
}


def canonical(value: Any, field: str = "") -> Any:
    """Return the object whose snapshot to take in place of a set or a dict that is stored in the named field.

    A `SetMirror` gives its built-in set. A dict that is known to be filled in the order of a set gives an
    `UnorderedDict` copy. The key order of other dicts is recorded in `Attempt.dict_orders`, so that runs can
    be compared.
    """
    kind, attempt = type(value), current.attempt
    if kind is SetMirror:
        return value.source_
    if kind is UnorderedDefaultDict or kind is UnorderedCounter:
        for key in members(value):  # a snapshot reads subclasses in storage order
            value[key] = value.pop(key)
    if attempt is None or not attempt.choices or kind not in _UNORDERED:
        return value
    keys = (field, *map(sort_key, value))
    if frozenset(keys) not in attempt.unordered:
        attempt.dict_orders += (keys,)
        return value
    _, substitute = attempt.substitutes.setdefault(id(value), (value, _UNORDERED[kind]()))
    substitute.clear()
    dict.update(substitute, {key: value[key] for key in Sorted([*value]).items})
    if kind is defaultdict:
        substitute.default_factory = value.default_factory
    return substitute
