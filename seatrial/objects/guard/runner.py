"""Call a model's code many times in a row with cheap purity checks, and with the watchdog armed once.

Code that is proved pure (`Proof`) runs without the profile hook, and is only watched for changes outside the
state. Other code runs under its `Monitor`. Either way, the runner explains nothing: it raises
`NeedsSlowPathError`, and the caller repeats the call with `evaluate`.
"""

from collections.abc import Callable, Hashable, Iterable
from collections.abc import Set as AbstractSet
from functools import lru_cache
from typing import Any, TypeVar

from seatrial.core.errors import ModelError
from seatrial.core.guard import Interruption
from seatrial.objects.guard._notices import MAX_SLOW_RUNS, count_orders, explain_slow_runs
from seatrial.objects.guard.determinism import monitor_of
from seatrial.objects.guard.proof import Proof
from seatrial.objects.runtime.attempt import REVERSED, Attempt, NeedsSlowPathError, Plan, current, skipping
from seatrial.objects.runtime.budget import count_search_run, other_plans
from seatrial.objects.runtime.results import avoid_separate_orders
from seatrial.objects.runtime.watchdog import Interrupted
from seatrial.objects.state.identity import is_same
from seatrial.support.cleanup import on_finish
from seatrial.support.platform import call_with_watchdog

T = TypeVar("T")

MAX_POLLS = 20
"""The number of watchdog polls, about a second in all, after which a call disables its runner for good."""

STRICT_INTERVAL = 64
"""Every so many calls, outside objects are compared by identity. After other calls, equality suffices."""

Call = tuple[Callable[..., Any], tuple[Any, ...], dict[str, Any]]
"""A function with its arguments. A `partial` would merge with a function that is one too."""

Agrees = Callable[[Plan, Attempt | None], bool]
"""Repeats a run with these arguments for `Runner.run`, and returns whether its result is the same."""

Roots = Callable[[], Iterable[object]]
"""Returns the processes, functions and arguments from which a `Proof` starts."""


class Runner:
    """Calls a model's code and detects impurity, but leaves any diagnosis to the slower `evaluate`.

    Call `run` only inside `batch`.

    Attributes:
        attempt: The record of the last run.
        is_open: False once a call was slow. Then only `evaluate`, whose timer is exact, may run this code.
        shares_values: Whether the code cannot tell a shared immutable value from a copy.
        allows_proxies: Whether it cannot tell a `Proxy` from its value either.
    """

    shares_values = False
    allows_proxies = False
    _external_ids: AbstractSet[int] = frozenset()

    def __init__(self, proof: Proof) -> None:
        self._proof = proof
        self._is_explained = self.allows_proxies
        self.attempt = self._idle = self._new_attempt(())
        self.is_open = MAX_POLLS > 0
        self._runs = self._runs_at_last_poll = self._polls = 0
        self._current: dict[str, Any] = {}

    def _new_attempt(self, plan: Plan, first: Attempt | None = None) -> Attempt:
        attempt = Attempt(is_same)
        attempt.plan, attempt.external_ids = plan, self._external_ids
        attempt.skips_loop_orders = self.allows_proxies
        attempt.is_locating = not plan
        if first:
            attempt.imitate(first)
        return attempt

    def is_current(self) -> bool:
        """Return whether this runner is still valid: no global that it relies on has been changed."""
        return True

    def batch(self, function: Callable[[], T]) -> T:
        """Call `function` under the watchdog, and return its result. The function may call `run` many times.

        Raises NeedsSlowPathError if a single run takes more than about a second.
        """
        self._current, outer = vars(current), current.attempt
        self._runs += 1
        if not self._is_explained and self._runs > MAX_SLOW_RUNS:
            explain_slow_runs(self._proof)
            self._is_explained = True
        try:
            return call_with_watchdog(function, self._is_stuck, Interrupted)
        except Interrupted:
            raise NeedsSlowPathError from None
        finally:
            current.attempt = outer

    def _is_stuck(self) -> bool:
        """Return whether one call has lasted `MAX_POLLS` watchdog polls. If so, `is_open` becomes false."""
        if self.is_open:
            self._polls = self._polls + 1 if self._runs == self._runs_at_last_poll else 0
            self._runs_at_last_poll, self.is_open = self._runs, self._polls < MAX_POLLS
        return not self.is_open

    def run(self, call: Call, plan: Plan = (), allowed: Any = (), first: Attempt | None = None) -> Any:
        """Make one call, with the set iteration orders in `plan`, and return its result.

        The result is None if the call raises an `allowed` exception. Any other error of the model raises
        NeedsSlowPathError, and so does a run that must be repeated. If `first` is given, the run imitates it.
        """
        attempt = self.attempt = self._current["attempt"] = self._new_attempt(plan, first)
        monitor, result, is_usual = monitor_of(call[0]), None, True
        self._runs += 1
        try:
            result = monitor.call(attempt, call[1], call[2])
        except allowed:
            pass
        except (KeyboardInterrupt, MemoryError, Interruption):
            raise
        except BaseException as error:  # noqa: BLE001  # `evaluate` will see it again
            is_usual = False
            if isinstance(error, ModelError):
                monitor.insist_on(error)
        finally:
            self._current["attempt"] = None
        if not (is_usual and self.is_open) or attempt.must_repeat:
            raise NeedsSlowPathError
        if not plan:
            self._count(attempt)
        return result

    def compare_orders(self, agrees: Agrees, subject: str, outcome: Hashable, *, may_imitate: bool) -> None:
        """Repeat the last run in other orders of its sets. Raises NeedsSlowPathError if a result differs.

        Args:
            agrees: Repeats the run in one order.
            subject: The name of the method or property, for the `OrderBudget`.
            outcome: A summary of the result, as for `other_plans`.
            may_imitate: Whether to try `Attempt.imitate` first. Each loop then reads its whole set.
        """
        first = self.attempt
        for plan in other_plans(lambda: self.attempt, subject, outcome):
            if may_imitate and self.allows_proxies and (plan is REVERSED or first.varies_every_set):
                try:
                    if agrees(plan, first):
                        continue
                except NeedsSlowPathError:
                    pass
                may_imitate = False
            if not (self.is_open and agrees(plan, None)):
                avoid_separate_orders(first)
                raise NeedsSlowPathError

    def _count(self, attempt: Attempt) -> None:
        """Count a first run, which earns budget for trying other set orders, and may cause a warning."""
        count_search_run(attempt)
        if attempt.choices:
            count_orders(attempt.choices, self._proof)


class ProvenRunner(Runner):
    """A `Runner` for code that static analysis has proved pure, and that needs no profile hook."""

    def __init__(self, proof: Proof) -> None:
        from seatrial.objects.guard.external import ExternalState  # noqa: PLC0415  # `bytecode` is slow to import

        self.shares_values = not proof.notices_sharing
        self.allows_proxies = self.shares_values and not proof.notices_proxies
        self._external = ExternalState(instruments=proof.needs_instrumentation)
        self._external.add((*proof.definitions, *proof.roots), "")
        self._external.undo_changes(restore=False)
        self._external_ids = self._external.objects.keys()
        self.is_watchable = self._external.is_restorable
        super().__init__(proof)
        self._take_sample()

    def _take_sample(self) -> None:
        self._sample = self._external.sampler()
        self._expected = self._sample()

    def is_current(self) -> bool:
        try:
            if self._sample() == self._expected:
                return True
        except Exception:  # noqa: BLE001, S110  # comparing a new value may raise anything
            pass
        is_current = self._external.undo_changes(restore=False) is None
        self._take_sample()
        return is_current

    def run(self, call: Call, plan: Plan = (), allowed: Any = (), first: Attempt | None = None) -> Any:
        attempt = self.attempt = self._current["attempt"] = (
            self._new_attempt(plan, first) if plan else self._idle
        )
        attempt.work = 0  # the idle attempt is reused
        attempt.skipped_sets.clear()
        result, is_usual = None, True
        self._runs += 1
        try:
            attempt.is_running = True
            result = call[0](*call[1], **call[2])
        except allowed:
            pass
        except (KeyboardInterrupt, MemoryError, Interruption):
            raise
        except BaseException:  # noqa: BLE001  # `evaluate` will see it again
            is_usual = False
        finally:
            attempt.is_running, self._current["attempt"] = False, None
            if attempt.loops or attempt.scan or (attempt.unordered_results and not is_usual):
                attempt.abandon_shortcuts()  # a loop has ended early, or code in C has refused a proxy
                skipping.discard(attempt)
            has_notes = attempt.choices or attempt.substitutes or attempt.may_notice_proxies
            if has_notes or attempt.unordered_results or attempt.model_error or attempt.must_repeat:
                self._idle = self._idle if plan else self._new_attempt(())
                is_usual = is_usual and not (attempt.model_error or attempt.must_repeat)
        try:
            is_same = self._sample() == self._expected
        except Exception:  # noqa: BLE001  # comparing a new value may raise anything
            is_same = False
        is_strict = self._runs < STRICT_INTERVAL or self._runs % STRICT_INTERVAL == 0
        if not is_same or (is_strict and not self._external.is_unchanged()):
            is_usual &= self._external.undo_changes() is None
            self._take_sample()
        if not (is_usual and self.is_open):
            raise NeedsSlowPathError
        if not plan:
            self._count(attempt)
        return result


def runner_for(roots: Roots) -> Runner:
    """Return the cached runner for the code that ``roots()`` reaches: a `ProvenRunner` if it is pure.

    The runner is created again if a global that it relies on has changed.
    """
    runner = _runner(roots)
    if runner.is_current():
        return runner
    _runner.cache_clear()
    return _runner(roots)


@lru_cache(maxsize=1024)
def _runner(roots: Roots) -> Runner:
    proof = Proof(roots())
    return runner if proof.holds and (runner := ProvenRunner(proof)).is_watchable else Runner(proof)


on_finish(_runner.cache_clear)
