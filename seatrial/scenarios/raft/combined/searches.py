"""The extra searches of a combined scenario.

Three servers with every feature and a change of leader are far too many states. So after the first search,
in which one leader uses all features, the leader changes under each feature alone.
"""

from seatrial.core.scenario import ExtraSearch, Scenario
from seatrial.model.raft.rules import Raft
from seatrial.model.raft.variants.new_leader import NoOp
from seatrial.scenarios.raft.extra_searches import CONTESTED
from seatrial.scenarios.raft.features.catalogue import IDLE, NEW_LEADER
from seatrial.scenarios.raft.features.record import Search
from seatrial.scenarios.raft.features.selection import Features, records_of
from seatrial.support.text import say

MAX_STATES = 1_000_000
"""The limit on the states of each search. Their sizes depend on the features, and some cannot be finished."""

WORKLOAD = frozenset({*IDLE, "batch", "in-flight", "challengers", "early-timeouts"})
"""The parameters that a user can set without losing the extra searches of the other features."""

FIRST = (
    Search(CONTESTED.purpose, {**IDLE, "cold-start": 1, "challengers": 2}),
    Search(say("a crash during an election"), {**IDLE, "cold-start": 1, "challengers": 1, "crashes": 1}),
    Search(say("a second leader"), NEW_LEADER),
)
"""The searches of every combination, before those that vary the parameter of one feature."""

SMALL_GROUP = Search(say("all features on two servers"), {"servers": 2, "terms": 2})


def extra_searches(features: Features, scenario: Scenario) -> tuple[ExtraSearch, ...]:
    """Return the searches for the features of a scenario. Their order decides trace ids."""
    defaults = scenario.complete({})
    searches = []
    added = [SMALL_GROUP, *(search for record in records_of(features) for search in record.searches)]
    for search in (*FIRST, *sorted(added, key=lambda search: search.varies == "terms")):
        own = {name: value for name, value in search.bounds.items() if name in defaults}
        if search.varies == "changes":
            del own["requests"]  # the default has a request only if a change needs one
        if search.varies == "compactions" and issubclass(scenario.protocol or Raft, NoOp):
            own["requests"] = 0  # no-ops are enough to compact
        if search.varies in defaults:
            searches.append(ExtraSearch(search.purpose, own, MAX_STATES, WORKLOAD - {search.varies}))
    return tuple(searches)
