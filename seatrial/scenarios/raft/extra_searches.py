"""The extra searches that the ordinary search engine runs for the Raft scenarios.

A finished term-by-term search may replace them. The default bounds allow only the messages of one election in
flight, so no two candidates meet in a term. Each search here raises some bounds and lowers others. Their
order decides trace ids, so it must stay.
"""

from collections.abc import Mapping

from seatrial.core.scenario import ExtraSearch, Scenario
from seatrial.model.raft.state import Server
from seatrial.scenarios.raft.mutation_tests import ONE_ELECTION
from seatrial.support.text import say

CONTESTED = ExtraSearch(say("a contested election"), ONE_ELECTION)
CONTESTED_WITH_NO_OP = ExtraSearch(CONTESTED.purpose, {**ONE_ELECTION, "entries": 1, "in-flight": 4})
OVERLAPPING = ExtraSearch(say("elections during replication"), {"in-flight": 3})
LATE_VOTES = ExtraSearch(say("votes from an earlier term"), {"entries": 0, "requests": 0, "in-flight": 4})
DIFFERENT_LOGS = ExtraSearch(say("logs that differ"), {"entries": 2, "requests": 2})
THREE_TERMS = ExtraSearch(say("three leaders in turn"), {"terms": 3, "requests": 2})
NEW_MEMBER = ExtraSearch(say("a new member"), {"members": 2})
CRASH = ExtraSearch(say("a crash"), {"crashes": 1})

BASIC = (
    CONTESTED,
    ExtraSearch(say("a crash during an election"), {**ONE_ELECTION, "crashes": 1}),
    ExtraSearch(say("an even number of servers"), {**ONE_ELECTION, "servers": 4, "in-flight": 5}),
    LATE_VOTES,
    DIFFERENT_LOGS,
    ExtraSearch(say("a crash during replication"), {"requests": 1, "crashes": 1}),
    OVERLAPPING,
    ExtraSearch(say("four leaders in turn, as in Figure 8"), {"terms": 4}),
)

_NO_FAULTS = {"crashes": 0, "losses": 0, "duplicates": 0}

BY_SCENARIO: Mapping[str, tuple[ExtraSearch, ...]] = {
    "raft": BASIC,
    "raft-election": (ExtraSearch(LATE_VOTES.purpose, {"terms": 2, "in-flight": 4}),),
    "raft-faults": (
        CONTESTED,
        ExtraSearch(LATE_VOTES.purpose, {**LATE_VOTES.parameters, **_NO_FAULTS, "terms": 2}),
        ExtraSearch(DIFFERENT_LOGS.purpose, {**DIFFERENT_LOGS.parameters, **_NO_FAULTS, "terms": 2}),
        ExtraSearch(THREE_TERMS.purpose, {**THREE_TERMS.parameters, **_NO_FAULTS}),
        ExtraSearch(say("a second leader"), {"terms": 2}),
    ),
    "raft-partition": (CONTESTED, LATE_VOTES, DIFFERENT_LOGS, THREE_TERMS),
    "raft-heartbeats": (CONTESTED, DIFFERENT_LOGS),
    "raft-no-op": (CONTESTED_WITH_NO_OP,),
    "raft-etcd": (CONTESTED_WITH_NO_OP,),
    "raft-check-quorum": (CONTESTED,),
    "raft-prevote": (ExtraSearch(CONTESTED.purpose, {"terms": 1, "in-flight": 4}),),
    "raft-single-change": (CONTESTED, NEW_MEMBER),
    "raft-single-change-no-op": (CONTESTED_WITH_NO_OP, NEW_MEMBER),
    "raft-joint": (CONTESTED, CRASH),
    "raft-snapshots": (
        CONTESTED,
        ExtraSearch(say("entries after a snapshot"), {**_NO_FAULTS, "terms": 1, "entries": 2, "batch": 2}),
        ExtraSearch(DIFFERENT_LOGS.purpose, {**_NO_FAULTS, "entries": 2, "requests": 3}),
    ),
    "raft-snapshots-unbatched": (CONTESTED,),
    "raft-reads": (
        ExtraSearch(say("two reads at a deposed leader"), {"reads": 2, "forwarding": 0, "severed": 1}),
    ),
    "raft-reads-lease": (ExtraSearch(CRASH.purpose, {"crashes": 1, "severed": 1}),),
    "raft-clients": (
        ExtraSearch(say("two clients"), {"clients": 2, "operations": 1, "entries": 3}),
        ExtraSearch(say("a late copy of an old request"), {"operations": 3, "entries": 5, "terms": 1}),
    ),
}


def extra_searches(scenario: Scenario) -> tuple[ExtraSearch, ...]:
    """Return the extra searches of a built-in scenario, or of one that a user has derived from ``raft``.

    A derived scenario gets a contested election if it keeps the default size and starts before any election.
    """
    if scenario.name in BY_SCENARIO:
        return BY_SCENARIO[scenario.name]
    defaults = scenario.complete({})
    if "@" in scenario.name:  # real code, which is far slower
        return ()
    if scenario.liveness or defaults.get("servers") != 3 or defaults.get("in-flight") != 2:
        return ()
    servers = [local for local in scenario.build(defaults, None).initial_locals if type(local) is Server]
    is_before_election = bool(servers) and not any(server.durable.current_term for server in servers)
    return (CONTESTED_WITH_NO_OP,) if is_before_election else ()
