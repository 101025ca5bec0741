"""Nondeterministic choice inside a step. The step is run once for each sequence of choices."""

from collections.abc import Iterable
from functools import lru_cache
from itertools import islice
from typing import Any, TypeVar

from attrs import frozen

from seatrial.core.encoding import Opaque, format_value
from seatrial.core.errors import ModelError
from seatrial.core.network import order_of
from seatrial.objects.process import STEP, StepDisabled
from seatrial.objects.sets import UnorderedDict, members
from seatrial.objects.snapshot import PLAIN, Freezer

T = TypeVar("T")

MAX_OUTCOMES = 1_000_000
"""The most results that one step may have. It turns an endless iterable into an error."""

MAX_CHOICES = 500
"""The most calls of `choose` in one step. It turns a loop that may go on forever into an error."""

_NO_CHOICE: Any = object()
_UNORDERED = set, frozenset, UnorderedDict


@frozen(cache_hash=True)
class EqualOption(Opaque):
    """An option that equals `earlier` others, but is a separate mutable object."""

    value: Any
    earlier: int

    def __str__(self) -> str:
        return f"{format_value(self.value)} (copy {self.earlier + 1})"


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
    if STEP.outbox is None:
        raise ModelError(
            "choose() works only in a step; to choose an initial value, call it in an @initially method, and "
            "in a property use any() or all()"
        )
    if STEP.is_disabled:  # the model has caught the exception
        raise StepDisabled
    is_unordered = isinstance(options, _UNORDERED)
    items = members(options) if is_unordered else [*islice(options, MAX_OUTCOMES + 1)]
    if len(items) > MAX_OUTCOMES:
        raise ModelError(f"choose() has more than {MAX_OUTCOMES:,} options; pass fewer")
    snapshots = items if PLAIN.issuperset(map(type, items)) else _snapshots(items)
    choice = _NO_CHOICE
    if STEP.choices:
        if STEP.choices[0] in snapshots:
            choice, STEP.choices = STEP.choices[0], STEP.choices[1:]
    elif snapshots and len(STEP.options) <= MAX_CHOICES:
        STEP.options.append(ordered := _sorted(frozenset(snapshots)))
        choice = ordered[0]
    if choice is _NO_CHOICE:
        STEP.is_disabled = True
        raise StepDisabled
    item: T = items[snapshots.index(choice)]
    return item


@lru_cache(1 << 12)
def _sorted(snapshots: frozenset[Any]) -> tuple[Any, ...]:
    return tuple(sorted(snapshots, key=order_of))


def _snapshots(items: list[Any]) -> list[Any]:
    """Return the value by which traces identify each option."""
    snapshots, twins = [], dict[Any, dict[int, int]]()
    for item in items:
        freezer = Freezer(message=True)
        snapshot = freezer.freeze(item, "an option of choose()")
        if freezer.object_ids():
            equal = twins.setdefault(snapshot, {})
            if earlier := equal.setdefault(id(item), len(equal)):
                snapshot = EqualOption(snapshot, earlier)
        snapshots.append(snapshot)
    return snapshots
