"""The term-by-term searches that ``check`` runs for a scenario and a number of servers."""

from collections.abc import Iterator, Mapping
from functools import partial
from typing import Any

from attrs import evolve

from seatrial.core.reduction import Exploration, Reduction, Suspicion
from seatrial.core.scenario import FurtherSearch, Scenario
from seatrial.properties.raft.further_searches import further_searches
from seatrial.properties.raft.parameters import RAFT_PARAMETERS, PlainBuilder
from seatrial.properties.raft.term_search.search import explore
from seatrial.properties.raft.term_search.symmetry import COVERED_PROTOCOLS
from seatrial.support.text import say

ENGINE = "term-by-term"

MAIN_FROM = 5
"""From this many servers on, the ordinary search does not finish with the default bounds."""

UNLIMITED = dict.fromkeys(("losses", "duplicates", "cuts", "in-flight", "copies"))
"""These parameters only limit the runs that confirm a suspicion."""

CONTESTED = Reduction(
    ENGINE,
    say("term by term, with any delay, loss or duplication of messages"),
    partial(explore, is_contested=True),
    bounds=UNLIMITED,
)
UNCONTESTED = Reduction(
    ENGINE,
    say("term by term, with one candidate in each term"),
    partial(explore, is_contested=False),
    is_restricted=True,
    bounds={**UNLIMITED, say("candidates per term"): 1},
)

ANY_NETWORK = {"in-flight": None, "copies": 1}


def _search(purpose: str, reduction: Reduction, **values: int | None) -> FurtherSearch:
    return FurtherSearch(purpose, {**values, **ANY_NETWORK}, reduction=reduction)


OWN_BOUNDS = _search(say("any number of messages in flight"), CONTESTED)
CRASH = _search(say("a crash"), CONTESTED, crashes=1)
REPEATED_VOTES = _search(
    say("a crash and duplicates during an election"),
    CONTESTED,
    terms=1,
    entries=0,
    requests=0,
    crashes=1,
    duplicates=2,
)
FOUR_SERVERS = _search(
    say("two elections among four servers"), CONTESTED, servers=4, entries=0, requests=0, duplicates=2
)
TWO_ENTRIES = _search(say("logs that differ"), CONTESTED, entries=2)
FIGURE_8 = _search(say("four leaders in turn, as in Figure 8"), CONTESTED, terms=4)
LONGER_LOGS = (
    _search(
        say("four leaders, with room for entries of their own"), UNCONTESTED, terms=4, entries=3, requests=1
    ),
    _search(say("logs of three entries"), UNCONTESTED, entries=3, requests=3),
    _search(say("three leaders with different logs"), UNCONTESTED, terms=3, entries=2, requests=3),
)

BY_SIZE = {
    3: (REPEATED_VOTES, FOUR_SERVERS, *LONGER_LOGS),
    4: (OWN_BOUNDS, REPEATED_VOTES, CRASH, TWO_ENTRIES, FIGURE_8, *LONGER_LOGS),
    5: (REPEATED_VOTES, CRASH, *LONGER_LOGS, FIGURE_8),
    6: (REPEATED_VOTES, CRASH, evolve(FIGURE_8, reduction=UNCONTESTED), *LONGER_LOGS),
    7: tuple(evolve(search, reduction=UNCONTESTED) for search in (CRASH, TWO_ENTRIES, FIGURE_8)),
}
"""The further searches of ``raft``, by the number of servers."""


def term_searches(scenario: Scenario, values: Mapping[str, Any]) -> tuple[FurtherSearch, ...]:
    """Return the main search, if there is one, and then the further ones."""
    servers = values.get("servers", 0)
    defaults = scenario.with_defaults({})
    if not _is_covered(scenario):
        refusal = FurtherSearch("", {}, reduction=evolve(CONTESTED, explore=_refuse, is_main=True))
        return (refusal,) if servers >= MAIN_FROM > defaults["servers"] else ()
    if scenario.parameters != RAFT_PARAMETERS or scenario.further_searches is not further_searches:
        declared = scenario.further_searches(scenario)
        converted = [_by_terms(search) for search in declared if servers > 3]
        searches = (OWN_BOUNDS, *converted) if declared else ()
    elif servers == 3 and values != defaults:  # the engine's further searches may then be cut short
        searches = (*BY_SIZE[4], FOUR_SERVERS)
    else:
        searches = BY_SIZE.get(servers, ())
    main = [evolve(OWN_BOUNDS, reduction=evolve(CONTESTED, is_main=True))] if servers >= MAIN_FROM else []
    return *main, *(_growing_with(search, values) for search in searches)


def _by_terms(search: FurtherSearch) -> FurtherSearch:
    return evolve(search, parameters={**search.parameters, **ANY_NETWORK}, reduction=CONTESTED)


def _growing_with(search: FurtherSearch, values: Mapping[str, Any]) -> FurtherSearch:
    """Let the user's bounds replace those of a search if they are larger, so that they find no less."""
    sizes = {"terms", "entries", "requests", "crashes", "duplicates"}.intersection(search.parameters)
    larger = {name for name in sizes if values[name] >= search.parameters[name]}
    return evolve(search, flexible=search.flexible | larger)


def _is_covered(scenario: Scenario) -> bool:
    """A1: the system is a plain group, with timeouts at any time."""
    build = scenario.build
    if not isinstance(build, PlainBuilder) or not build.fixed.keys() <= {"heartbeats"}:
        return False
    ours = (base for base in build.correct.__mro__ if base.__module__.startswith("seatrial."))
    has_parameters = {item.name for item in scenario.parameters} == {item.name for item in RAFT_PARAMETERS}
    return has_parameters and build.correct is scenario.protocol and set(ours) <= set(COVERED_PROTOCOLS)


def _refuse(exploration: Exploration) -> Iterator[Suspicion | None]:
    exploration.add_doubt(say("it covers only plain Raft, with heartbeats, no-ops or etcd's differences"))
    return iter(())
