"""The goals of a Raft group's recovery. No single state violates one, so `recovery` decides them."""

from seatrial.core.recovery import Goal
from seatrial.support.text import say

ELECTED = "a-leader-is-elected"
COMMITS = "a-request-commits"
CATCH_UP = "followers-catch-up"
READS = "reads-are-answered"
CHANGES = "a-change-completes"
TRANSFERS = "a-transfer-completes"
RESTS = "the-group-comes-to-rest"
YIELDS = "a-candidate-yields"
APPLIES = "entries-are-applied"

GOALS = {
    ELECTED: Goal(
        say("A majority that is running and connected elects a leader."),
        "Raft paper §2, §5.6",
        say("a majority is running, but elects no leader"),
    ),
    COMMITS: Goal(
        say("A leader with a running majority commits a new request."),
        "Raft paper §2, §5.3",
        say("a majority is running, but its leader does not complete a request"),
    ),
    CATCH_UP: Goal(
        say("Every running member catches up with its leader."),
        "Raft paper §5.3",
        say("a running member does not catch up with its leader"),
    ),
    APPLIES: Goal(
        say("A leader's entries are committed and applied without a new request."),
        "Raft paper §5.3, Figure 2 (all servers, leaders)",
        say("an entry is not committed and applied, unless perhaps a client writes again"),
    ),
    READS: Goal(
        say("A group with a leader answers reads."),
        "Raft paper §8",
        say("there is a leader, but a read gets no answer"),
    ),
    CHANGES: Goal(
        say("A leader can remove a voter, and add one."),
        "Raft paper §6",
        say("there is a leader, but a membership change does not complete"),
    ),
    TRANSFERS: Goal(
        say("A leader can hand over to a voter that has its whole log."),
        "Ongaro's dissertation §3.10",
        say("a leader cannot hand over to a voter that has its whole log"),
    ),
    RESTS: Goal(
        say("Once every member has the leader's log, only heartbeats are sent."),
        "Raft paper §5.3",
        say("there is a leader, but its messages never come to rest"),
    ),
    YIELDS: Goal(
        say("A candidate that hears from the leader of its term becomes a follower."),
        "Raft paper §5.2, Figure 2 (candidates)",
        say("a candidate has heard from the leader of its term, but does not follow it"),
    ),
}
