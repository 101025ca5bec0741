"""Tell the user which line of a model prevents an optimization, once that has cost many runs."""

from collections import Counter

from seatrial.core.view import warn_without_raising
from seatrial.objects.guard.proof import Proof
from seatrial.objects.runtime.budget import BUDGET
from seatrial.support.cleanup import on_finish

MAX_SLOW_RUNS = 20_000
"""The number of runs after which a warning names the code that prevents the purity proof or proxies."""

MAX_EXTRA_ORDERS = 5000
"""The number of runs in other orders of one line's sets after which a warning names that line."""

_extra_orders: Counter[str] = Counter()
_shown: set[str] = set()

on_finish(_extra_orders.clear)
on_finish(_shown.clear)


def count_orders(choices: tuple[tuple[int, str], ...], proof: Proof) -> None:
    """Count the extra runs that each line's sets cause, and warn once a line has caused many.

    `choices` has the number of orders and the source location of each set that a run iterated over.
    """
    budget = BUDGET.get()
    for alternatives, where in choices:
        if budget and where in budget.sampled_lines:
            continue
        before = _extra_orders[where]
        _extra_orders[where] += alternatives - 1
        if where and before <= MAX_EXTRA_ORDERS < _extra_orders[where]:
            explain_slow_runs(proof)  # such a line makes even a simple comprehension take many orders
            _show(
                f"{where}: the check is slow, because it repeats this code for many orders of a set. "
                "First select members with a plain comprehension, as in [m for m in sent if m.kind == kind], "
                "or use any(), sum() or max() on a generator expression. A loop takes many orders "
                "if it changes the state, reads what it has built, or has a break"
            )


def explain_slow_runs(proof: Proof) -> None:
    """Warn of the line that keeps a model from being proved pure, or from being memoized by single items.

    Nothing happens if there is no such line.
    """
    obstacle = proof.obstacle()
    if obstacle is None:
        return
    where, name = obstacle
    if proof.holds:
        _show(
            f"{where}: the check is slow, because `{name}` makes all code depend on whole fields. "
            "Compare with == or isinstance(). `is` is fast only if None, a class or an enum member "
            "is written on its right, not a variable"
        )
    else:
        _show(
            f"{where}: the check is slow, because `{name}` prevents the proof that the model is pure. "
            "Use plain attributes, your own functions, and modules such as itertools that the file imports"
        )


def _show(message: str) -> None:
    if message not in _shown:
        _shown.add(message)
        warn_without_raising(message, stacklevel=1)
