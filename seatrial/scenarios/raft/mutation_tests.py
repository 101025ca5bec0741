"""Mutation tests for Raft: each mutant, the property it violates, and bounds that expose the bug.

Other parameters keep the scenario's defaults. The correct protocol is searched exhaustively with the same
bounds as a control, except in tests with ``late``. Those are too large, and use macro-step search with that
many delayed messages. Liveness mutants are tested in `seatrial.scenarios.raft.liveness_scenarios`.
"""

from seatrial.core.scenario import mutation_test
from seatrial.model.raft.mutants import commitment, disks, leases, logs, membership, votes
from seatrial.properties.raft.disk import acknowledged_is_on_disk, synced_is_on_disk
from seatrial.properties.raft.membership import only_voters_campaign, removed_leader_steps_down
from seatrial.properties.raft.no_op import new_leader_can_commit
from seatrial.properties.raft.pre_vote import (
    election_needs_pre_vote,
    follower_protects_its_leader,
    leader_grants_no_pre_vote,
    pre_candidate_keeps_its_term,
    pre_vote_needs_current_log,
    quorum_check_needs_majority,
)
from seatrial.properties.raft.safety import (
    committed_on_majority,
    election_safety,
    leader_completeness,
    log_matching,
    state_machine_safety,
)
from seatrial.properties.raft.steps import commit_index_never_goes_back, match_index_never_goes_back

ParameterValues = dict[str, int | None]

ONE_ELECTION: ParameterValues = {"terms": 1, "entries": 0, "requests": 0, "in-flight": None}
TWO_ELECTIONS: ParameterValues = {"terms": 2, "entries": 0, "requests": 0}
ONE_LEADER: ParameterValues = {"terms": 1, "entries": 1, "requests": 1}
ONE_REQUEST: ParameterValues = {"terms": 2, "entries": 1, "requests": 1}
TWO_REQUESTS: ParameterValues = {"terms": 2, "entries": 1, "requests": 2}
LONGER_LOGS: ParameterValues = {"terms": 2, "entries": 2, "requests": 2}
THREE_LEADERS: ParameterValues = {"terms": 3, "entries": 1, "requests": 2}
THREE_LOGS: ParameterValues = {"terms": 3, "entries": 2, "requests": 3}
ONE_CHANGE: ParameterValues = {"terms": 2, "entries": 2, "requests": 0, "changes": 1}
ONE_GROWS: ParameterValues = {"servers": 2, "members": 1, "learners": 0, "entries": 3, "requests": 2}
FIGURE_8: ParameterValues = {"terms": 4, "entries": 1, "requests": 2}
FIVE_SERVERS: ParameterValues = {"servers": 5, "terms": 3, "entries": 2, "requests": 4, "in-flight": None}

FEW_DISRUPTIONS = {"crash": 0.05, "time-out": 0.05}
"""Action weights that make crashes and timeouts rare in random walks.

A configuration change needs many steps under the same leader.
"""


RAFT_TESTS = (
    mutation_test(votes.QuorumHalf, election_safety, ONE_ELECTION),
    mutation_test(votes.VoteTwice, election_safety, ONE_ELECTION),
    mutation_test(votes.NoStepdownOnHigherTerm, election_safety, TWO_ELECTIONS),
    mutation_test(votes.StaleTermVoteCounted, election_safety, TWO_ELECTIONS, in_flight=4),
    mutation_test(votes.VoteClearedOnSameTermStepdown, election_safety, ONE_ELECTION),
    mutation_test(
        votes.DuplicateVotesCounted,
        election_safety,
        ONE_ELECTION,
        {"time-out": 1, "duplicate": 0.3},  # the bug needs two candidates, and a duplicated vote for each
        servers=4,
        duplicates=2,
        in_flight=5,
    ),
    mutation_test(votes.NoLogCheckInVote, leader_completeness, ONE_REQUEST),
    mutation_test(votes.CompareLastTermOnly, leader_completeness, LONGER_LOGS),
    mutation_test(votes.CompareLengthOnly, leader_completeness, THREE_LOGS),
    mutation_test(logs.MatchIndexTooHigh, committed_on_majority, TWO_REQUESTS),
    mutation_test(logs.TruncateWithoutConflict, committed_on_majority, ONE_LEADER),
    mutation_test(logs.MatchIndexRegress, match_index_never_goes_back, ONE_LEADER),
    mutation_test(logs.StaleTermAppendAccepted, leader_completeness, THREE_LEADERS),
    mutation_test(logs.NoPrevTermCheck, log_matching, THREE_LOGS),
    mutation_test(logs.NackTreatedAsAck, committed_on_majority, LONGER_LOGS),
    mutation_test(logs.OverwriteWithoutTruncate, log_matching, FIVE_SERVERS, late=0),
    mutation_test(logs.StaleTermAckCounted, committed_on_majority, FIVE_SERVERS, late=1),
    mutation_test(commitment.CommitQuorumHalf, leader_completeness, ONE_REQUEST),
    mutation_test(commitment.CommitIndexRegress, commit_index_never_goes_back, ONE_LEADER),
    mutation_test(commitment.CommitOldTermByCount, leader_completeness, FIGURE_8),
    mutation_test(disks.VoteNotPersisted, election_safety, ONE_ELECTION, crashes=1),
    mutation_test(disks.TermNotPersisted, election_safety, ONE_ELECTION, crashes=1),
    mutation_test(disks.AckBeforeFsync, leader_completeness, ONE_REQUEST, crashes=1),
)

HEARTBEAT_TESTS = (mutation_test(commitment.CommitWithoutMin, state_machine_safety, TWO_REQUESTS),)

CHECK_QUORUM_TESTS = (
    mutation_test(
        leases.QuorumCheckCountsLeaderTwice, quorum_check_needs_majority, ONE_ELECTION, in_flight=2
    ),
    mutation_test(leases.VoteErasedOnQuorumLoss, election_safety, ONE_ELECTION, in_flight=4),
)

PREVOTE_TESTS = (
    mutation_test(
        leases.LeaderGrantsPrevote, leader_grants_no_pre_vote, ONE_ELECTION, servers=2, in_flight=2
    ),
    mutation_test(
        leases.PrevoteRaisesTerm, pre_candidate_keeps_its_term, ONE_ELECTION, servers=2, in_flight=2
    ),
    mutation_test(leases.PrevoteSkipped, election_needs_pre_vote, ONE_ELECTION, servers=2, in_flight=2),
    mutation_test(leases.PrevoteIgnoresLog, pre_vote_needs_current_log, ONE_REQUEST, servers=2, in_flight=2),
    mutation_test(leases.FollowerGrantsPrevote, follower_protects_its_leader, TWO_ELECTIONS),
)

NO_OP_TESTS = (mutation_test(commitment.NoOpOmitted, new_leader_can_commit, {}),)

ASYNC_WRITE_TESTS = (
    mutation_test(disks.AckWhileWriting, acknowledged_is_on_disk, {}),
    mutation_test(disks.LeaderCountsUnsyncedEntry, committed_on_majority, {}),
    mutation_test(disks.TruncationKeepsSyncedIndex, synced_is_on_disk, TWO_REQUESTS),
    mutation_test(disks.LateWriteConfirmsNewEntries, synced_is_on_disk, TWO_REQUESTS),
)

LEARNER_TESTS = (mutation_test(membership.LearnerCampaigns, only_voters_campaign, {"members": 2}),)

RESTART_TESTS = (
    mutation_test(membership.RestartWithInitialMembers, committed_on_majority, ONE_GROWS, crashes=1),
)

SINGLE_CHANGE_TESTS = (mutation_test(membership.ReconfigBeforeOwnTermCommit, leader_completeness, {}),)

JOINT_TESTS = (
    mutation_test(membership.DirectConfigSwitch, election_safety, ONE_CHANGE, crashes=1),
    mutation_test(membership.QuorumOverUnion, election_safety, ONE_CHANGE, FEW_DISRUPTIONS, crashes=1),
    mutation_test(membership.JointLeftBeforeCommitted, leader_completeness, ONE_CHANGE),
    mutation_test(membership.RemovedLeaderStays, removed_leader_steps_down, ONE_CHANGE, servers=2),
)

JOINT_TO_ONE_TESTS = (
    mutation_test(
        membership.ConfChangeAtApplyLag, state_machine_safety, {"requests": 2}, FEW_DISRUPTIONS, crashes=1
    ),
)
