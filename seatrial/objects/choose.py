"""Nondeterministic choice inside a step. The step is run once for each sequence of choices.

The first run that reaches a call of `choose` takes snapshots of all its options, sorts them, and notes the
position of each. Every further run takes one option from its position, and only confirms its snapshot.
"""

import marshal
from collections.abc import Iterable, Sequence
from contextlib import suppress
from functools import lru_cache, partial
from operator import contains
from typing import Any, NamedTuple, TypeVar

from attrs import field, frozen

from seatrial.core.encoding import Opaque, format_value
from seatrial.core.errors import ModelError
from seatrial.core.network import order_of
from seatrial.objects.process import STEP, StepDisabled
from seatrial.objects.runtime.attempt import current
from seatrial.objects.runtime.proxy import unwrapped
from seatrial.objects.runtime.results import unordered_items
from seatrial.objects.runtime.sets import SetMirror, StateSet, UnorderedDict, members, original
from seatrial.objects.runtime.shortcuts import options_in
from seatrial.objects.runtime.sorting import memoized
from seatrial.objects.state.scope import SCOPE
from seatrial.objects.state.snapshot import PLAIN, Freezer

T = TypeVar("T")

MAX_OUTCOMES = 1_000_000
"""The most results that one step may have. It turns an endless iterable into an error."""

MAX_CHOICES = 500
"""The most calls of `choose` in one step. It turns a loop that may go on forever into an error."""

_MAX_CACHED = 4096
"""The most options whose snapshots are cached. Other states often have the same options."""

_SETS = set, frozenset
_MUTABLE_SETS = frozenset({set, SetMirror, StateSet})
_SEQUENCES = frozenset({list, tuple, range, str})
_SCALARS = frozenset({*PLAIN, bool})

_MOVED = object()
"""The result of `_at_place` for an option that is not where it was."""


@frozen(cache_hash=True)
class EqualOption(Opaque):
    """The snapshot of an option of `choose` that equals others, but is a separate mutable object.

    `earlier` is the number of such equal objects that come before it.
    """

    value: Any
    earlier: int

    def __str__(self) -> str:
        return f"{format_value(self.value)} (copy {self.earlier + 1})"


class Pick(NamedTuple):
    """Identifies the option that a call of `choose` must return when its step is run again.

    Attributes:
        snapshot: The snapshot of the option.
        place: Its index among the options, or its hash if they are a set. This is part of the key of a
            memoized run, which has not read the other options.
        has_twin: Whether another option is equal, but is a separate mutable object.
    """

    snapshot: Any
    place: int
    has_twin: bool


@frozen
class Options:
    """The options of one call of `choose`, as sorted snapshots and as a `Pick` for each.

    Only the snapshots count in comparisons.
    """

    snapshots: tuple[Any, ...]
    picks: tuple[Pick, ...] = field(eq=False)


class _Indexed(NamedTuple):
    """The index of each option by its snapshot, the sorted options, and whether all are scalars."""

    indexes: dict[Any, int]
    options: Options
    are_scalars: bool


class _Lookup:
    """A probe with a given hash: ``probe in some_set`` collects the members with that hash in `members`."""

    def __init__(self, code: int) -> None:
        self._code = code
        self.members: list[Any] = []

    def __hash__(self) -> int:
        return self._code

    def __eq__(self, member: object) -> bool:
        self.members.append(member)
        return False


def choose(options: Iterable[T]) -> T:
    """Return any one of the options. A search tries them all, and traces show the choice.

    Without options, the step is disabled. Fairness applies to the step and not to its options: a run may
    make the same choice every time.

    Args:
        options: A finite iterable of values that could be stored in a field.

    Returns:
        The option itself, not a copy.

    Raises:
        WrongUsage: From the check, if no action, handler or `initially` method is running.

    Example:
        >>> from seatrial import Process, may
        >>> class Worker(Process):
        ...     jobs = {"a", "b"}
        ...     @may
        ...     def finish(self):
        ...         self.jobs.remove(choose(self.jobs))
    """
    step = STEP.__dict__
    if step.get("outbox") is None:
        raise ModelError(
            "choose() works only in a step; to choose an initial value, call it in an @initially method, and "
            "in a property use any() or all()"
        )
    if step["is_disabled"]:  # the model has caught the exception
        raise StepDisabled
    items: Any = options
    is_set = False
    if type(items) not in _SEQUENCES:
        if (unordered := unordered_items(options)) is not None:
            items = unordered
        elif not (is_set := isinstance(items, _SETS)):
            items = (
                members(items) if isinstance(items, UnorderedDict) else options_in(items, MAX_OUTCOMES + 1)
            )
    choices = step["choices"]
    if choices and (item := _at_place(items, choices[-1], is_set)) is not _MOVED:
        choices.pop()
        return item  # type: ignore[no-any-return]
    items = members(items) if is_set else [*items[: MAX_OUTCOMES + 1]]
    indexes, found, _ = _cached_options(items, is_set)
    if choices:
        if (index := indexes.get(choices[-1].snapshot)) is not None:
            choices.pop()
            return items[index]  # type: ignore[no-any-return]
    elif found.snapshots and len(step["options"]) <= MAX_CHOICES:
        step["options"].append(found)
        return items[indexes[found.snapshots[0]]]  # type: ignore[no-any-return]
    step["is_disabled"] = True
    raise StepDisabled


def _at_place(items: Any, pick: Pick, is_set: bool) -> Any:  # noqa: FBT001  # private
    """Look for the option `pick` at its recorded index or hash in `items`, without reading the others.

    Return that option, or `_MOVED`. Options move if the code builds them from a set in another order, and an
    equal but separate object could then take its position unnoticed.
    """
    expected, place, has_twin = pick
    if has_twin:
        if is_set or (current.attempt and current.attempt.plan):
            return _MOVED
        expected = expected.value if type(expected) is EqualOption else expected
    if is_set:
        lookup = _Lookup(place)
        with suppress(Exception, ModelError):  # a member's own __eq__ may refuse the lookup
            contains(unwrapped(items), lookup)
        candidates = lookup.members
    else:
        candidates = items[place : place + 1]
    for item in candidates:
        snapshot = item if type(item) in PLAIN else _frozen(item)[0]
        if snapshot is expected or snapshot == expected:
            return item
    return _MOVED


def _cached_options(items: list[Any], is_set: bool) -> _Indexed:  # noqa: FBT001  # private
    """Return the result of `_options`, from a cache if possible."""
    try:
        known = _built_in_options(marshal.dumps(items, 2), is_set) if len(items) <= _MAX_CACHED else None
    except ValueError:  # an option is not made of built-in types
        known = None
    if known is None or not (known.are_scalars or SCOPE.get().constants.keys().isdisjoint(map(id, items))):
        known = memoized(_set_options if is_set else _options, items, SCOPE.get())
    return known


def _options(items: Sequence[Any], *, is_set: bool = False) -> _Indexed:
    """Take a snapshot of each option of `choose`, and sort them.

    `is_set` says whether they are the members of a set. Raises ModelError if there are too many.
    """
    if len(items) > MAX_OUTCOMES:
        raise ModelError(f"choose() has more than {MAX_OUTCOMES:,} options; pass fewer")
    snapshots = items if PLAIN.issuperset(map(type, items)) else _snapshots(items)
    indexes = {snapshot: index for index, snapshot in reversed([*enumerate(snapshots)])}
    ordered = tuple(sorted(indexes, key=order_of))
    places = [*map(hash, items)] if is_set else range(len(items))
    twins = {twin for option in ordered if type(option) is EqualOption for twin in (option, option.value)}
    picks = [Pick(option, places[indexes[option]], option in twins) for option in ordered]
    return _Indexed(indexes, Options(ordered, tuple(picks)), _SCALARS.issuperset(map(type, items)))


_set_options = partial(_options, is_set=True)


@lru_cache(512)
def _built_in_options(data: bytes, is_set: bool) -> _Indexed | None:  # noqa: FBT001  # private
    """Return the result of `_options` for a list of options that was serialized with `marshal`.

    The bytes are a fast, exact cache key. The result is None if an option is mutable, or if two are equal.
    """
    items = marshal.loads(data)  # noqa: S302  # from `choose`
    try:
        return _options(items, is_set=is_set) if len({*items}) == len(items) else None
    except TypeError:  # one is mutable
        return None


def _snapshots(items: Sequence[Any]) -> list[Any]:
    """Return a snapshot of each option of `choose`. Equal but separate mutable objects get different ones."""
    snapshots, twins = [], dict[Any, dict[int, int]]()
    for item in items:
        snapshot, is_mutable = _frozen(item)
        if is_mutable:
            equal = twins.setdefault(snapshot, {})
            if earlier := equal.setdefault(id(unwrapped(item)), len(equal)):
                snapshot = EqualOption(snapshot, earlier)
        snapshots.append(snapshot)
    return snapshots


def _frozen(item: Any) -> tuple[Any, bool]:
    """Return the snapshot of an option of `choose`, and whether it is mutable. Most results are cached."""
    if type(item) in PLAIN:
        return item, False
    scope = SCOPE.get()
    if type(item) in _MUTABLE_SETS and id(original(item)) not in scope.constants:
        return memoized(_freeze_set, [*set.__iter__(original(item))], scope)
    return memoized(_freeze, (item,), scope)


def _freeze_set(items: Sequence[Any]) -> tuple[Any, bool]:
    return _freeze([{*items}])


def _freeze(items: Sequence[Any]) -> tuple[Any, bool]:
    """Compute the result of `_frozen` for the only item of a sequence, which is what `memoized` passes."""
    freezer = Freezer(message=True)
    return freezer.freeze(items[0], "an option of choose()"), bool(freezer.object_ids())
