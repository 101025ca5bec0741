"""One run of a model's code, with one iteration order for each set.

A snapshot does not record the order of a set, so a step must give the same result in every order. To test
that, the step is run several times. Each place where a run needs the order of a set is a *choice point*, and
a *plan* says which order to take at each. For example, the plan ``(0, 2)`` takes the first set in sorted
order and the second in its order number 2.

The first run has the empty plan, and records its choice points in an `Attempt`. The plans for the other runs
are derived from that record.
"""

import threading
from collections.abc import Callable, Hashable, Iterator, Mapping
from collections.abc import Set as AbstractSet
from functools import cached_property
from itertools import zip_longest
from types import FrameType, MappingProxyType
from typing import Any, Protocol, TypeVar

from seatrial.core.errors import ModelError
from seatrial.objects.inspection.origin import user_location
from seatrial.objects.runtime._orders import arranged, count_of_orders
from seatrial.objects.runtime.sorting import Sorted
from seatrial.support.cleanup import on_finish

T = TypeVar("T")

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
"""The loops whose iterations looked independent but were not, so that they are tried in every order.

Each is a `SimpleLoop`, the id of the code of a generator expression or a key function, or the class of a key.
"""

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
    """The work of the loops over sets so far; see `seatrial.objects.runtime.budget`."""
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
    is_imitation = False
    """Whether the order of each set was fixed in advance by `imitate`."""
    skips_loop_orders = False
    """Whether a loop with independent iterations may take a set in only one order."""
    loops: tuple[object, ...] = ()
    """The loops that are now taking a set in only one order, because their iterations are independent."""
    postponed: type[BaseException] | None = None
    """The exception that a guard is to raise once `loops` have ended; see `postpone`."""
    scan: Scan | None = None
    may_notice_proxies = False
    """Whether the run caught an error, or saw a set's order, that might differ without a `Proxy`."""
    unordered_results: Mapping[int, Any] = MappingProxyType({})
    """The lists and dicts that simple loops built from a set in only one order, by their ids."""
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
        self.skipped_sets: list[Sorted] = []
        """The members of the sets that were taken in sorted order only, without a choice point."""
        self.orders: dict[Any, int] = {}
        """The order of each set, by its members. Equal sets have the same order within a run."""
        self.unfinished: dict[tuple[object, FrameType], bool] = {}
        """Whether each of `loops`, in its frame, must restore its accumulators, or return, when it ends."""

    def imitate(self, first: "Attempt") -> None:
        """Fix the order of each set in advance, according to `plan` and the choice points of the `first` run.

        Such a run is quick, because it takes no shortcuts, and so need not check that they are valid: all
        loops over a set take the same order. It sets `must_repeat` if it needs a choice that `plan` lacks.
        """
        self.is_imitation = True
        self.use_shortcuts = self.skips_loop_orders = False
        self.choices = first.choices
        if self.plan is not REVERSED:
            self.orders = dict(zip_longest(first.orders, self.plan, fillvalue=0))

    @cached_property
    def varies_every_set(self) -> bool:
        """Whether this finished run has a choice point for each set that it iterated over, and no other.

        Only then can `imitate` take any plan. A loop that was simple here may not be so in another order.
        """
        has_only_sets = len(self.orders) == len(self.choices)
        return has_only_sets and all(members.content in self.orders for members in self.skipped_sets)

    def choose(self, alternatives: int) -> int:
        """Record that the run can go on in so many ways, such as orders of a set, and return the one to take.

        The result is the next number in `plan`, 0 beyond its end, or -1 if the plan is `REVERSED`.
        """
        if self.is_imitation:
            self.must_repeat |= self.plan is not REVERSED
            return -1
        index = len(self.choices)
        self.choices += ((alternatives, user_location() if self.is_locating else ""),)
        if self.plan is REVERSED:
            return -1
        return self.plan[index] % alternatives if index < len(self.plan) else 0

    def arrange(self, members: Sorted, source: Any) -> list[Any]:
        """Return the members of a set in the iteration order that this run is to try. Do not change the list.

        The decision is recorded in `choices`, unless the run has already met an equal set, whose order is
        then reused. `source` is the container of the members. A set knows their hashes, which may be slow to
        compute.
        """
        items = members.items
        if self.is_imitation and self.plan is REVERSED:
            return items[::-1]
        content = frozenset(source if issubclass(type(source), (set, frozenset)) else items)
        order = self.orders.get(content)
        if order is None:
            order = self.orders[content] = self.choose(count_of_orders(len(items)))
            if not self.plan:
                self.ties += members.ties
        return arranged(items, order) if order else items

    def alternatives(self) -> Iterator[Plan]:
        """Yield the plans that differ from this run's in the order of one set that its plan did not cover."""
        for index, (count, _) in enumerate(self.choices[len(self.plan) :]):
            for alternative in range(1, count):
                yield (*self.plan, *[0] * index, alternative)

    def enter_loop(self, loop: object) -> None:
        """Note the start of a loop that takes its items in only one order. Side effects are now watched."""
        self.loops += (loop,)
        self.skipped_choices += 1
        skipping.add(self)

    def leave_loop(self) -> None:
        """Note that the innermost of `loops` has had all its items. This may raise a postponed exception."""
        self.loops = self.loops[:-1]
        self.skipped_choices -= 1
        if not self.skipped_choices:
            skipping.discard(self)
        if self.postponed and not self.loops:
            error, self.postponed = self.postponed, None
            self.unfinished.clear()
            raise error

    def abandon_shortcuts(self) -> None:
        """Mark this run to be discarded, and repeated without assuming that any loop ignores order."""
        self.use_shortcuts, self.must_repeat = False, True
        ordered_loops.update(self.loops, (unordered.loop for unordered in self.unordered_results.values()))


class SharedSet(set[T]):
    """A set that instrumented code can hold as a constant, and that may still change."""

    __hash__ = object.__hash__  # type: ignore[assignment]  # the constants of a code object need one


skipping = SharedSet[Attempt]()
"""The runs, in any thread, that are now inside a loop that takes a set in only one order."""


class _Current(threading.local):
    attempt: Attempt | None = None


current = _Current()


def running_attempt() -> Attempt | None:
    """Return the record of the current run if the model's code is running in this thread, and else None."""
    attempt = current.attempt
    return attempt if attempt is not None and attempt.is_running else None


guards: set[object] = set()
"""The functions that a simple loop may call although they end the run, because they use `postpone`."""


def postpone(error: type[BaseException]) -> bool:
    """Let a simple loop raise `error` after its last iteration, and return True. Without one, return False.

    In another order, the remaining members come first. Running them shows that they would raise nothing else.
    """
    attempt = current.attempt
    if not (attempt and attempt.loops):
        return False
    attempt.postponed = error
    if attempt.scan:
        attempt.scan.keep()
    return True
