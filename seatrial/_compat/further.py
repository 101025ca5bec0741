"""The functions and the record that ran a check's searches before `run_searches`."""

from collections.abc import Callable, Mapping

from attrs import define

from seatrial.checker.further import MissingResultError, Order, Request, Results, Run
from seatrial.checker.report import Report
from seatrial.checker.search.verdict import Limits
from seatrial.core.scenario import Scenario

Search = Callable[..., Report]


@define
class Searches:
    """The function that runs a further search, and the settings of `Request`."""

    run: Search
    may_reduce: bool = True
    may_reduce_first: bool = True
    on_found: Callable[[], None] = lambda: None


def search_first(
    run: Search,
    searches: Searches,
    scenario: Scenario,
    mutant: object,
    given: Mapping[str, object],
    *,
    limits: Limits,
) -> Report:
    """Run the first search."""
    request = Request(scenario, mutant, given, limits, limits, searches.may_reduce, searches.may_reduce_first)
    return _order(request, run, searches).first()


def search_further(
    first: Report, search: Searches | Search, given: Mapping[str, object], limits: Limits
) -> Report:
    """Run the further searches."""
    searches = search if isinstance(search, Searches) else Searches(search, may_reduce=False)
    request = Request(first.case.scenario, first.case.mutant, given, limits, limits, searches.may_reduce)
    return _order(request, searches.run, searches).after(first)


def next_search(request: Request, results: Results) -> Run | Report:
    """Return the search that follows some results or, if none does, the report of the whole check."""
    order = Order(request, results)
    try:
        return order.after(order.first())
    except MissingResultError as error:
        return error.run


def _order(request: Request, run_first: Search, searches: Searches) -> Order:
    def attempt(run: Run) -> Report | None:
        if run.notice:
            searches.on_found()
        search = run_first if run.is_first else searches.run
        return None if run.is_smaller else search(run.given, run.limits, **run.options)

    return Order(request, (), attempt)
