"""Tell the user which line keeps a model off the fast path, once that has cost many runs."""

from collections import Counter

from seatrial.core.view import warn_without_raising
from seatrial.objects.guard.proof import Proof
from seatrial.support.cleanup import on_finish

MAX_SLOW_RUNS = 20_000
"""After so many runs without a proof, or without proxies, the notice is worth reading."""

MAX_EXTRA_ORDERS = 5000
"""The same for the runs that only try another order of the set in one line."""

_extra_orders: Counter[str] = Counter()
_shown: set[str] = set()

on_finish(_extra_orders.clear)
on_finish(_shown.clear)


def count_orders(choices: tuple[tuple[int, str], ...]) -> None:
    """Count the runs that some choice points cause, given the alternatives and the location of each."""
    for alternatives, where in choices:
        _extra_orders[where] += alternatives - 1
        if where and _extra_orders[where] > MAX_EXTRA_ORDERS:
            _show(
                f"{where}: the check is slow, because it repeats this code for many orders of a set. "
                "Loop over sorted(...), or first select members with a comprehension that only computes, "
                "as in [m for m in sent if m.kind == kind]"
            )


def explain_slow_runs(proof: Proof) -> None:
    """Name the line because of which a proof has failed, or allows no proxies."""
    obstacle = proof.obstacle()
    if obstacle is None:
        return
    where, name = obstacle
    if proof.holds:
        _show(
            f"{where}: the check is slow, because `{name}` makes all code depend on whole fields. "
            "Compare with == or isinstance(), and use `is` only with None, a class or an enum member"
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
