"""Run a model's code, and refuse it unless its result depends only on the state and its arguments."""

import re
from collections import Counter
from collections.abc import Callable, Hashable
from functools import lru_cache, partial
from typing import TYPE_CHECKING, Any, Generic, TypeVar

from seatrial.core.errors import ModelError
from seatrial.objects.inspection.origin import user_location
from seatrial.objects.runtime.attempt import REVERSED, Attempt, Plan, current
from seatrial.objects.runtime.budget import count_search_run, other_plans
from seatrial.objects.runtime.watchdog import CallTimeoutError, call_with_timeout
from seatrial.objects.state.identity import is_same
from seatrial.support.cleanup import on_finish

if TYPE_CHECKING:
    from seatrial.objects.guard.monitor import Monitor

T = TypeVar("T")


class OrderError(ModelError):
    """A result depends on the iteration order of a set."""


def evaluate(
    attempt: Callable[[Callable[..., Any]], T],
    key: Callable[[T], object] | None = None,
    *,
    cache_key: Hashable = None,
    subject: str | None = None,
    is_setup: bool = False,
) -> T:
    """Run a model's code, check that it is deterministic and has no side effects, and return its result.

    Raises ModelError with the file and line otherwise, also for a ModelError that the model caught.

    Args:
        attempt: Gets a function `call`, runs the code as ``call(function, *args, **kwargs)``, and returns the
            result. It must start from fresh objects, because it is repeated for other orders of sets.
        key: Maps a result to the value that must be equal in all orders.
        cache_key: Identifies the evaluation, so that it times out sooner when repeated.
        subject: The name of the method or property, for the `OrderBudget`. None means no limit on orders.
        is_setup: Whether the code builds the system. It may then have side effects, but must give the same
            result twice.
    """
    evaluation = _Evaluation(attempt, cache_key, subject, is_setup=is_setup)
    try:
        first, result = evaluation.run()
        count_search_run(first)
        if first.choices or is_setup:
            return evaluation.compare_orders(first, result, key or (lambda value: value))
    except ModelError as error:
        where = user_location(error) or evaluation.location
        if where and not re.search(r", line \d+", str(error)):
            error.args = (f"{error} ({where})",)
        raise
    return result


@lru_cache(maxsize=1024)
def monitor_of(function: Callable[..., Any]) -> "Monitor":
    """Return the `Monitor` that checks a function's calls for side effects, cached until the check ends."""
    from seatrial.objects.guard.monitor import Monitor  # noqa: PLC0415  # the bytecode library is slow to import

    return Monitor(function)


on_finish(monitor_of.cache_clear)


class _Evaluation(Generic[T]):
    """The state of one call of `evaluate`, which repeats code in several iteration orders of its sets."""

    location = ""
    _unordered: frozenset[Hashable] = frozenset()
    _use_shortcuts = True
    _has_timed_out = False

    def __init__(
        self,
        body: Callable[[Callable[..., Any]], T],
        cache_key: Hashable,
        subject: str | None,
        *,
        is_setup: bool,
    ) -> None:
        self._subject = subject
        self._body, self._cache_key, self._is_setup = body, cache_key, is_setup

    def run(self, plan: Plan = (), *, is_locating: bool = False) -> tuple[Attempt, T]:
        """Run the code with the set iteration orders in `plan`. Return the record of the run, and its result.

        A run that sets `Attempt.must_repeat` is discarded and made again. `is_locating` records the source
        line of each iteration over a set.
        """
        outer = current.attempt
        while True:
            self._has_timed_out = False  # a discarded attempt does not count
            attempt = self._attempt = Attempt(is_same)
            attempt.plan, attempt.unordered, attempt.is_locating = (
                plan,
                self._unordered,
                is_locating or not plan,
            )
            attempt.is_setup, attempt.use_shortcuts = self._is_setup, self._use_shortcuts
            try:
                current.attempt = attempt
                result = self._body(self._call)
                if not attempt.must_repeat:
                    return attempt, result
            except Exception:
                if not attempt.must_repeat:
                    raise
            finally:
                current.attempt = outer
            self._use_shortcuts = attempt.use_shortcuts

    def _call(self, function: Callable[..., Any], /, *args: Any, **kwargs: Any) -> Any:
        monitor = monitor_of(function)
        self.location = monitor.location
        call = partial(monitor.call, self._attempt, args, kwargs)
        if self._is_setup:
            return call()
        if self._cache_key is None:  # the attempt may make several calls, so a timeout does not decide it
            return call_with_timeout(call, None)
        try:
            return call_with_timeout(call, (function, self._cache_key))
        except CallTimeoutError:
            self._has_timed_out = True
            raise

    def compare_orders(self, first: Attempt, result: T, key: Callable[[T], object]) -> T:
        """Repeat a first run in other orders of its sets, and return the common result.

        Raises OrderError if two results differ. If they differ only in the order of a dict's keys, that dict
        is treated as unordered and the comparison starts again.
        """
        expected = key(result)
        if self._is_setup and key(self.run()[1]) != expected:
            raise ModelError("it builds a different system each time; use only its parameters and constants")
        self._attempt = first
        # After a timeout the result is a failure, and an endless loop may have any number of orders.
        plans = () if self._has_timed_out else other_plans(lambda: self._attempt, self._subject)
        for number, plan in enumerate(plans):
            other, other_result = self.run(plan)
            if other.use_shortcuts != first.use_shortcuts:  # the choice points are numbered differently now
                return self.compare_orders(*self.run(), key)
            if key(other_result) != expected:
                if plan is REVERSED and number == 0:  # one that varies a single set will show its line
                    return self.compare_orders(first, result, key)
                reordered = Counter(first.dict_orders) - Counter(other.dict_orders)
                if keys := set(map(frozenset, reordered)) & set(map(frozenset, other.dict_orders)):
                    self._unordered |= keys
                    return self.compare_orders(*self.run(), key)
                choices = self.run(plan, is_locating=True)[0].choices[: len(plan)]
                where = choices[-1][1] if choices else self.location
                raise OrderError(
                    "its result depends on the iteration order of a set, or of a dict filled from a set; "
                    f"use sorted() or choose(), or make the choice a parameter of an action ({where})"
                )
            if self._has_timed_out:
                break
        return result
