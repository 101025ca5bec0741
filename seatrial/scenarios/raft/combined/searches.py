"""The extra searches of a combined scenario.

Three servers with every feature and a change of leader are far too many states. So after the first search,
in which one leader uses all features, the leader changes under each feature alone.
"""

from seatrial.core.scenario import ExtraSearch, Scenario
from seatrial.model.raft.disk.rules import AsyncWrites
from seatrial.model.raft.rules import Raft
from seatrial.model.raft.variants.new_leader import NoOp
from seatrial.scenarios.raft.extra_searches import CONTESTED
from seatrial.support.text import say

MAX_STATES = 1_000_000
"""The limit on the states of each search. Their sizes depend on the features, and some cannot be finished."""

IDLE = {"requests": 0, "changes": 0, "reads": 0, "retries": 0, "compactions": 0, "transfers": 0}

WORKLOAD = frozenset({*IDLE, "batch", "in-flight", "challengers", "early-timeouts"})
"""The parameters that a user can set without losing the extra searches of the other features."""

NEW_LEADER = {**IDLE, "terms": 2, "requests": 1, "challengers": 1, "batch": 3}

SEARCHES = (
    ("terms", CONTESTED.purpose, {**IDLE, "cold-start": 1, "challengers": 2}),
    ("terms", say("a crash during an election"), {**IDLE, "cold-start": 1, "challengers": 1, "crashes": 1}),
    ("terms", say("a second leader"), NEW_LEADER),
    ("changes", say("a new leader during a membership change"), {**NEW_LEADER, "changes": 1}),
    ("compactions", say("a new leader, with snapshots"), {**NEW_LEADER, "compactions": 1}),
    ("reads", say("a new leader during a read"), {**NEW_LEADER, "reads": 1}),
    ("retries", say("a repeated request"), {**IDLE, "requests": 2, "retries": 1, "batch": 3}),
    ("transfers", say("a transfer"), {**NEW_LEADER, "transfers": 1, "early-timeouts": 0}),
    ("terms", say("all features on two servers"), {"servers": 2, "terms": 2}),
)
"""For each extra search: the parameter that a scenario must have to get it, its purpose, and its bounds."""

DISK_SEARCHES = (
    (say("a new leader overwrites a pending write"), {**NEW_LEADER, "requests": 2}),
    (say("a crash loses a pending write"), {**NEW_LEADER, "crashes": 1}),
)
"""The purposes and bounds of the searches that the feature async-writes adds."""


def extra_searches(scenario: Scenario) -> tuple[ExtraSearch, ...]:
    """Return the searches for the features of a scenario."""
    defaults = scenario.complete({})
    searches = []
    has_disks = issubclass(scenario.protocol or Raft, AsyncWrites)
    disk_searches = [("terms", *search) for search in DISK_SEARCHES if has_disks]
    for needed, purpose, values in (*SEARCHES, *disk_searches):
        own = {name: value for name, value in values.items() if name in defaults}
        if needed == "changes":
            del own["requests"]  # the default has a request only if a change needs one
        if needed == "compactions" and issubclass(scenario.protocol or Raft, NoOp):
            own["requests"] = 0  # no-ops are enough to compact
        if needed in defaults:
            searches.append(ExtraSearch(purpose, own, MAX_STATES, WORKLOAD - {needed}))
    return tuple(searches)
