"""One run of a model's code, with one iteration order for each set.

A snapshot does not record the order of a set, so a step must give the same result in every order. To test
that, the step is run several times. Each place where a run needs the order of a set is a *choice point*, and
a *plan* says which order to take at each. For example, the plan ``(0, 2)`` takes the first set in sorted
order and the second in its order number 2.

The first run has the empty plan, and records its choice points in an `Attempt`. The plans for the other runs
are derived from that record.
"""

import threading
from collections.abc import Callable, Hashable, Iterable, Iterator, Mapping, Sequence
from collections.abc import Set as AbstractSet
from enum import Enum
from types import FrameType, FunctionType, MappingProxyType
from typing import Any, Protocol, TypeVar

from seatrial.core.errors import ModelError
from seatrial.objects.inspection.origin import is_process, user_location
from seatrial.objects.runtime._orders import arranged, count_of_orders
from seatrial.support.cleanup import on_finish

T = TypeVar("T")

_SORTABLE = {int}, {str}

Plan = tuple[int, ...]
"""The iteration orders for one run: the number of the order for each set that it meets, and then 0."""

REVERSED: Plan = (-1,)
"""The plan that iterates over every set in reverse sorted order."""


class NeedsSlowPathError(Exception):
    """The optimized way to run a step or a property cannot handle this call, for example because it failed.

    The caller must repeat it with `seatrial.objects.guard.determinism.evaluate`, which reports the cause.
    """


class Scan(Protocol):
    """Observes a loop over a set, to find the members that have no effect on the run."""

    frame: FrameType | None
    """The frame of the loop, if it is in a generator expression."""

    def begin(self, simple_in: "Attempt | None", frame: FrameType | None) -> None:
        """Note that the loop starts. `frame` is its own, if it is in a generator expression.

        `simple_in` is the record of the current run if the loop's iterations are independent, and otherwise
        None.
        """

    def visit(self, member: object) -> None:
        """Note that an iteration starts, with this member."""

    def keep(self) -> None:
        """Note that the current iteration adds to the result of the loop."""

    def end(self) -> None:
        """Note that the last iteration is over."""


ordered_loops: set[object] = set()
"""The loops whose iterations looked independent but were not, so that they are tried in every order."""

on_finish(ordered_loops.clear)


class Attempt:
    """The options and the record of one run of a step or a property, such as the sets that it iterated over.

    A *choice point* is a place where the run needs the order of a set, and `plan` gives the order for each.
    Every step creates an instance, so attributes that are rarely set have defaults in the class.
    """

    plan: Plan = ()
    choices: tuple[tuple[int, str], ...] = ()
    """For each set whose order the run has needed so far, the number of orders and the source location."""
    ties: tuple[tuple[int, int, int], ...] = ()
    """For the sets at those points, how many distinct values their members have in each field."""
    work = 0
    """The work of the loops over sets so far; see `seatrial.objects.runtime._budget`."""
    unordered: frozenset[Hashable] = frozenset()
    """The dicts known to be filled in the order of a set, each as a frozenset of its field and keys."""
    dict_orders: tuple[tuple[Any, ...], ...] = ()
    """The field and the ordered keys of each dict that was stored after iterating over a set."""
    external_ids: AbstractSet[int] = frozenset()
    """The ids of the objects outside the state that the code can reach."""
    use_shortcuts = True
    reducing: FrameType | None = None
    """The frame of the generator expression, if any, that `sum`, `any` or the like is now consuming."""
    skipped_choices = 0
    has_fresh_source = False
    """Whether the newest generator expression loops over a container, so that nothing shares its iterator."""
    is_locating = False
    """Whether to record the source locations in `choices`, which is slow."""
    is_running = False
    is_setup = False
    """Whether the code is the scenario function, which may have side effects."""
    must_repeat = False
    skips_loop_orders = False
    """Whether a loop with independent iterations may take a set in only one order."""
    loops: tuple[object, ...] = ()
    """The loops that are now taking a set in only one order, because their iterations are independent."""
    scan: Scan | None = None
    may_notice_proxies = False
    """Whether the run caught an error, or saw a set's order, that might differ without a `Proxy`."""
    unordered_lists: Mapping[int, Any] = MappingProxyType({})
    """The lists that comprehensions built from a set in only one order, by their ids."""
    may_bypass_attributes = False
    """Whether the code mentions a way to read fields that a process's attribute reader does not see."""
    model_error: ModelError | None = None
    caught_errors = 0
    """How many times the model's handlers have caught a ModelError or the watchdog's interruption."""

    def __init__(self, is_same: Callable[[Any, Any], bool]) -> None:
        self.is_same = is_same
        """Stands for the ``is`` operator."""
        self.substitutes: dict[int, tuple[Any, Any]] = {}
        """Pairs of a built-in set or dict and the subclass instance that replaces it, by the former's id."""
        self._orders: dict[frozenset[Any], int] = {}

    def choose(self, alternatives: int) -> int:
        """Record that the run can go on in so many ways, such as orders of a set, and return the one to take.

        The result is the next number in `plan`, 0 beyond its end, or -1 if the plan is `REVERSED`.
        """
        index = len(self.choices)
        self.choices += ((alternatives, user_location() if self.is_locating else ""),)
        if self.plan is REVERSED:
            return -1
        return self.plan[index] % alternatives if index < len(self.plan) else 0

    def arrange(self, items: list[Any], source: Any = None) -> list[Any]:
        """Return the sorted members of a set, rearranged into the iteration order that this run is to try.

        The decision is recorded in `choices`, unless the run has already met an equal set, whose order is
        then reused. `source` is the container of the items. A set knows their hashes, which may be slow to
        compute.
        """
        content = frozenset(source if issubclass(type(source), (set, frozenset)) else items)
        if content not in self._orders:
            self._orders[content] = self.choose(count_of_orders(len(items)))
            if source is not None and not self.plan:
                self.ties += memoized(_ties_among, items)
        return arranged(items, self._orders[content])

    def alternatives(self) -> Iterator[Plan]:
        """Yield the plans that differ from this run's in the order of one set that its plan did not cover."""
        for index, (count, _) in enumerate(self.choices[len(self.plan) :]):
            for alternative in range(1, count):
                yield (*self.plan, *[0] * index, alternative)

    def abandon_shortcuts(self) -> None:
        """Mark this run to be discarded, and repeated without assuming that any loop ignores order."""
        self.use_shortcuts, self.must_repeat = False, True
        ordered_loops.update(self.loops, (unordered.loop for unordered in self.unordered_lists.values()))


class _Attempts(set[Attempt]):
    __hash__ = object.__hash__  # type: ignore[assignment]  # the constants of a code object need one


skipping = _Attempts()
"""The runs, in any thread, that are now inside a loop that takes a set in only one order."""


class _Current(threading.local):
    attempt: Attempt | None = None


current = _Current()


def running_attempt() -> Attempt | None:
    """Return the record of the current run if the model's code is running in this thread, and else None."""
    attempt = current.attempt
    return attempt if attempt is not None and attempt.is_running else None


def sort_key(value: Any, depth: int = 8) -> tuple[str, Any]:
    """Return a sort key for any value that does not depend on addresses or on the hash seed."""
    kind = type(value)
    if kind is int or kind is str:
        return kind.__name__, value
    if isinstance(value, type | FunctionType):
        return "name", value.__qualname__
    if is_process(value):
        return "process", getattr(value, "name_", "")
    if isinstance(value, frozenset | set):
        return "set", tuple(sorted([sort_key(item, depth - 1) for item in frozenset(value)]))
    parts = None if isinstance(value, Enum) else _parts(value)
    if parts is None:
        return "text", repr(value) if kind is not object else ""
    return f"<{kind.__qualname__}", tuple([sort_key(part, depth - 1) for part in parts if depth > 0])


def _parts(value: Any) -> Iterable[Any] | None:
    if isinstance(value, tuple | list):
        return value
    names = getattr(value, "__match_args__", None) or sorted(getattr(value, "__dict__", ()))
    return [getattr(value, name, None) for name in names] or None


def in_order(values: Iterable[Any]) -> list[Any]:
    """Return values of any types as a list in a deterministic order; see `sort_key`."""
    items = list(values)
    if len(items) < 2:
        return items
    if {*map(type, items)} in _SORTABLE:
        return sorted(items)
    return [*memoized(_sorted_by_key, items)]


def _sorted_by_key(items: Sequence[Any]) -> list[Any]:
    return sorted(items, key=_key_of)


MAX_KEYS = 1 << 16

_keys: dict[int, tuple[Any, tuple[str, Any]]] = {}
"""Some immutable values with their sort keys, by the id of the value."""

MAX_RESULTS = 1 << 12

_results: dict[Hashable, tuple[Any, tuple[Any, ...]]] = {}
"""The results of `memoized`, each with the items whose ids are in its key."""

on_finish(_keys.clear)
on_finish(_results.clear)


def remembered_key(value: Any) -> tuple[str, Any]:
    """Return the `sort_key` of an immutable value, and cache it by the value's id for `in_order`."""
    known = _keys.get(id(value))
    if known is None:
        if len(_keys) >= MAX_KEYS:
            _keys.clear()
        known = _keys[id(value)] = value, sort_key(value)
    return known[1]


def memoized(function: Callable[[Sequence[Any]], T], items: Sequence[Any], context: Hashable = None) -> T:
    """Return ``function(items)``, cached by the ids of the items if all are known to be immutable.

    An item is known to be immutable if it was passed to `remembered_key`. Consecutive runs meet the same
    members again and again. `context` is any other value on which the result depends.
    """
    ids = tuple(map(id, items))
    key = function, context, ids
    if known := _results.get(key):
        return known[0]  # type: ignore[no-any-return]
    result = function(items)
    if all(map(_keys.__contains__, ids)):
        if len(_results) >= MAX_RESULTS:
            _results.clear()
        _results[key] = result, tuple(items)
    return result


def _ties_among(items: Sequence[Any]) -> tuple[tuple[int, int, int], ...]:
    """Summarize how many of a set's tuples or records agree in each field, since ties make order matter.

    The result has a triple for each field: the number of items, the index of the field, and the number of
    distinct values in that field.
    """
    records = [parts for _, parts in map(_key_of, items) if type(parts) is tuple]
    return tuple(
        (len(items), index, len({*values})) for index, values in enumerate(zip(*records, strict=False))
    )


def _key_of(value: Any) -> tuple[str, Any]:
    known = _keys.get(id(value))
    return sort_key(value) if known is None else known[1]
