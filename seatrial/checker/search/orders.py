"""Run the search of a Python model with a budget for other orders of its sets, and say where it ran out."""

from collections.abc import Callable, Sequence

from attrs import evolve

from seatrial.checker.search.engines import REFERENCE, Engine
from seatrial.checker.search.verdict import Result
from seatrial.core.note import STRICT_HINT
from seatrial.core.system import System
from seatrial.core.view import warn_without_raising
from seatrial.support.context import set_variable
from seatrial.support.text import Identifier, say


def with_order_budget(system: System, engine: Engine, search: Callable[[], Result]) -> Result:
    """Return the result of a search, with its `Result.sampled_orders`.

    The reference engine has no budget, since it is the standard for the others. Nor has a cluster, whose
    nodes could not report theirs.
    """
    source = getattr(next(iter(system.initial_locals), None), "system_", None)
    if source is None or source.compare_all_orders or engine.name == REFERENCE or engine.cluster:
        return search()
    from seatrial.objects.runtime.budget import BUDGET, OrderBudget  # noqa: PLC0415  # only for Python models

    budget = OrderBudget()
    with set_variable(BUDGET, budget):
        result = search()
    lines = tuple(sorted(budget.sampled_lines))
    if lines and result.violation is None:  # a passing test shows no report
        warn_without_raising(f"{describe_sampled_orders(lines)} {STRICT_HINT}", stacklevel=1)
    return evolve(result, sampled_orders=lines)


def describe_sampled_orders(lines: Sequence[str]) -> str:
    """Return the caveat for the lines at which a budget has run out."""
    return say(
        "In some states, the sets at {} were tried in only a few orders, so a result that depends on another "
        "order may have been missed. To try more in every state, pass compare_all_orders=True to System.",
        Identifier("; ".join(lines)),
    )
