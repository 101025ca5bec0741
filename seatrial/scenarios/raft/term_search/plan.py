"""The term-by-term searches that ``check`` runs for a scenario and a number of servers."""

from collections.abc import Iterator, Mapping
from functools import partial
from typing import Any

from attrs import evolve

from seatrial.core.reduction import Exploration, PossibleViolation, Reduction
from seatrial.core.scenario import ExtraSearch, Scenario
from seatrial.model.raft.variants.pre_vote import CheckQuorum
from seatrial.scenarios.raft.extra_searches import extra_searches
from seatrial.scenarios.raft.parameters import RAFT_PARAMETERS, PlainBuilder
from seatrial.scenarios.raft.term_search import grid
from seatrial.scenarios.raft.term_search.search import explore
from seatrial.scenarios.raft.term_search.symmetry import COVERED_PROTOCOLS
from seatrial.support.text import say

ENGINE = "term-by-term"

MAIN_FROM = 5
"""The number of servers from which the term-by-term search replaces the ordinary one.

With that many, the ordinary search does not finish with the default bounds.
"""

UNLIMITED = dict.fromkeys(("losses", "duplicates", "cuts", "in-flight", "copies"))
"""The parameters that do not bound this search. They limit only the runs that confirm a violation."""

NAME = say("the faster search")

CONTESTED = Reduction(
    ENGINE,
    say("the faster search, with any delay, loss or duplication of messages"),
    partial(explore, is_contested=True),
    bounds=UNLIMITED,
    name=NAME,
)
UNCONTESTED = Reduction(
    ENGINE,
    say("the faster search, with one candidate in each term"),
    partial(explore, is_contested=False),
    is_restricted=True,
    bounds={**UNLIMITED, say("candidates per term"): 1},
    name=NAME,
)

ANY_NETWORK = {"in-flight": None, "copies": 1}

OWN_BOUNDS = ExtraSearch(say("any number of messages in flight"), ANY_NETWORK, reduction=CONTESTED)

DUPLICATES = 2
"""The duplicates that a run may use to confirm a possible violation."""

LEASE_COST = 3
"""The factor by which leases or pre-votes increase the time for each state."""


def term_searches(scenario: Scenario, values: Mapping[str, Any]) -> tuple[ExtraSearch, ...]:
    """Return the term-by-term searches that ``check`` runs for a scenario with these parameter values.

    From `MAIN_FROM` servers on, the first one replaces the ordinary search. The others are extra searches.
    An unsupported scenario gets none, or one that only reports why it is unsupported.
    """
    servers = values.get("servers", 0)
    defaults = scenario.with_defaults({})
    if not _is_covered(scenario):
        refusal = ExtraSearch("", {}, reduction=evolve(CONTESTED, explore=_refuse, is_main=True))
        return (refusal,) if servers >= MAIN_FROM > defaults["servers"] else ()
    searches = []
    if servers >= MAIN_FROM:
        searches.append(evolve(OWN_BOUNDS, reduction=evolve(CONTESTED, is_main=True)))
    is_built_in = scenario.extra_searches is extra_searches
    is_plain = is_built_in and scenario.parameters == RAFT_PARAMETERS
    is_one_election = defaults["terms"] == 1 and not defaults["entries"]
    if is_plain or (is_built_in and servers > 3 and not is_one_election):
        searches += _from_grid(scenario, values, defaults)
    if is_plain or scenario.extra_searches(scenario):
        searches.append(OWN_BOUNDS)
    if servers > 3 and not is_plain:
        searches += (_by_terms(search, values) for search in scenario.extra_searches(scenario))
    return tuple(searches)


def _from_grid(
    scenario: Scenario, values: Mapping[str, Any], defaults: Mapping[str, Any]
) -> list[ExtraSearch]:
    servers = values["servers"]
    is_large = servers > 3 or any(values[name] > defaults[name] for name in ("terms", "entries"))
    budget: float = grid.LARGE_BUDGET if is_large else grid.BUDGET
    if issubclass(scenario.protocol or object, CheckQuorum):
        budget /= LEASE_COST
    neighbours = grid.NEIGHBOURS if servers == 3 else ()
    cells = grid.grid(
        servers,
        neighbours,
        max(grid.MAX_TERMS, values["terms"]),
        max(grid.MAX_ENTRIES, values["entries"]),
        budget,
    )
    searches = [_search(cell, max(int(cell.has_crash), values["crashes"]), values) for cell in cells]
    # These run only if the user's bounds, properties or crashes keep the others from containing them.
    spare = (cell for cell in cells if cell.servers == servers and (cell.has_crash or values["crashes"]))
    return [*searches, *(_search(cell, 0, values) for cell in spare)]


def _search(cell: grid.Cell, crashes: int, values: Mapping[str, Any]) -> ExtraSearch:
    bounds = {
        "terms": cell.terms,
        "entries": cell.entries,
        "requests": int(min(cell.requests, cell.terms * cell.entries + 1)),  # the second limits nothing
        "crashes": crashes,
        "duplicates": max(DUPLICATES, values["duplicates"]),
    }
    batch = {"batch": 2} if cell.has_batches else {}
    leaders = say("competing candidates") if cell.is_contested else say("successive leaders")
    return ExtraSearch(
        say("{} among {} servers", leaders, cell.servers),
        {"servers": cell.servers, **batch, **bounds, **ANY_NETWORK},
        reduction=CONTESTED if cell.is_contested else UNCONTESTED,
        capped=frozenset(bounds),
    )


def _by_terms(search: ExtraSearch, values: Mapping[str, Any]) -> ExtraSearch:
    """Return an ordinary extra search as a term-by-term one, with any number of messages in flight.

    Where the user's bounds in `values` are larger, they replace those of the search.
    """
    sizes = {"terms", "entries", "requests", "crashes", "duplicates"}.intersection(search.parameters)
    larger = {name for name in sizes if values[name] >= search.parameters[name]}
    parameters = {**search.parameters, **ANY_NETWORK}
    return evolve(search, parameters=parameters, flexible=search.flexible | larger, reduction=CONTESTED)


def _is_covered(scenario: Scenario) -> bool:
    """Return whether the term-by-term search supports a scenario (A1).

    It must be a group of one of `COVERED_PROTOCOLS`, with no setup prefix and no timing assumption.
    """
    build = scenario.build
    if not isinstance(build, PlainBuilder) or not build.fixed.keys() <= {"heartbeats"}:
        return False
    ours = (base for base in build.correct.__mro__ if base.__module__.startswith("seatrial."))
    has_parameters = {item.name for item in scenario.parameters} == {item.name for item in RAFT_PARAMETERS}
    return has_parameters and build.correct is scenario.protocol and set(ours) <= set(COVERED_PROTOCOLS)


def _refuse(exploration: Exploration) -> Iterator[PossibleViolation | None]:
    exploration.mark_undecided(
        say("it covers no setup, and only the features no-op, etcd, check-quorum and pre-vote")
    )
    return iter(())
