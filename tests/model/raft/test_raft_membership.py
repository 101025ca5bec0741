"""Membership changes: the active configuration, joint quorums, learners and reconfiguration."""

import pytest
from attrs import evolve
from raft_helpers import N1, N2, N3, entry, event_outcome, follower, leader, make_server_ids, reply_to, sent

from seatrial.model.raft.events import ChangeRequest, ElectionTimeout, LeaveJoint
from seatrial.model.raft.group import MembershipBounds, membership_group
from seatrial.model.raft.messages import PreVoteResponse, RequestPreVote, RequestVote, RequestVoteResponse
from seatrial.model.raft.mutants.membership import LearnerRefusesVote
from seatrial.model.raft.quorum import VoteResult
from seatrial.model.raft.state import Configuration, Entry, Server, ServerId
from seatrial.model.raft.variants.membership import JointConsensus, Membership, SingleChange
from seatrial.model.raft.variants.new_leader import ImmediateHeartbeatChange

N4, N5 = make_server_ids(5)[3:]
OLD = (N1, N2, N3)
SINGLE, JOINT = SingleChange(OLD), JointConsensus(OLD)


def voters(
    *names: ServerId, outgoing: tuple[ServerId, ...] = (), learners: tuple[ServerId, ...] = ()
) -> Configuration:
    return Configuration(frozenset(names), frozenset(outgoing), frozenset(learners))


def with_configurations(server: Server, *configurations: Configuration, commit: int = 0) -> Server:
    log = (
        *server.durable.log,
        *(Entry(server.durable.current_term, configuration) for configuration in configurations),
    )
    volatile = evolve(server.running(), commit_index=commit)
    return evolve(server, durable=evolve(server.durable, log=log), volatile=volatile)


def appended_configuration(rules: Membership, server: Server, target: Configuration) -> Configuration | None:
    """Return the configuration that a leader appends for a change request, or None if it rejects it."""
    outcome = event_outcome(server, ChangeRequest(target), rules)
    return None if outcome is None else outcome.local.durable.log[-1].value


def test_latest_configuration_is_active() -> None:
    """A server uses the latest configuration in its log, whether or not the entry is committed (§6)."""
    log = with_configurations(follower(), voters(N1, N2), voters(N1)).durable.log
    assert voters(N1) == SINGLE.with_active_configuration(log, 0).current
    assert voters(*OLD) == SINGLE.with_active_configuration((), 0).current


@pytest.mark.parametrize(
    ("agreeing", "enough"),
    [((N1, N2), False), ((N3, N4), False), ((N1, N4), False), ((N2, N3, N4), True), ((N1, N2, N4, N5), True)],
)
def test_both_majorities_must_agree(agreeing: tuple[ServerId, ...], *, enough: bool) -> None:
    """Agreement requires separate majorities from both the old and new configurations (§6)."""
    joint = evolve(JOINT, current=voters(N3, N4, N5, outgoing=OLD), servers=(N1, N2, N3, N4, N5))
    assert enough == joint.has_quorum(frozenset(agreeing))
    assert enough == joint.is_replicated(frozenset(agreeing))
    assert enough == (joint.vote_result(frozenset(agreeing), frozenset()) is VoteResult.WON)


def test_joint_election_is_lost_if_either_majority_is_lost() -> None:
    joint = evolve(JOINT, current=voters(N4, outgoing=OLD), servers=(N1, N2, N3, N4))
    assert joint.vote_result(frozenset(), frozenset({N4})) is VoteResult.LOST
    assert joint.vote_result(frozenset(), frozenset({N3})) is VoteResult.PENDING


def test_single_server_change() -> None:
    """Only one server can be added or removed at a time (dissertation, §4.1); a learner can be promoted."""
    server = leader(log=[1], commit=1)
    assert voters(N1, N2) == appended_configuration(SINGLE, server, voters(N1, N2))
    assert voters(*OLD, N4) == appended_configuration(SINGLE, server, voters(*OLD, N4))
    assert appended_configuration(SINGLE, server, voters(N1)) is None
    assert appended_configuration(SINGLE, server, voters(*OLD)) is None
    with_learner = with_configurations(leader(), voters(*OLD, learners=(N4,)), commit=1)
    promoted = Membership(OLD).is_valid_change(voters(*OLD, learners=(N4,)), voters(*OLD, N4))
    assert promoted
    assert appended_configuration(SINGLE, with_learner, voters(*OLD)) == voters(*OLD)


def test_change_requires_a_committed_entry_of_the_current_term() -> None:
    """A leader does not begin a change until it has committed an entry of its term (Ongaro, 2015)."""
    assert appended_configuration(SINGLE, leader(term=2, log=[1, 2], commit=1), voters(N1, N2)) is None
    assert appended_configuration(SINGLE, leader(term=2, log=[1, 2], commit=2), voters(N1, N2)) is not None


@pytest.mark.parametrize("rules", [SINGLE, JOINT], ids=lambda rules: type(rules).__name__)
def test_one_change_at_a_time(rules: Membership) -> None:
    """A change cannot begin until the previous one is committed."""
    server = with_configurations(leader(log=[1]), voters(N1, N2), commit=1)
    assert appended_configuration(rules, server, voters(N1)) is None
    assert (
        appended_configuration(
            rules, with_configurations(leader(log=[1]), voters(N1, N2), commit=2), voters(N1)
        )
        is not None
    )


def test_joint_configuration_precedes_the_new_one() -> None:
    """A change begins with the joint configuration; the new one follows once that is committed (§6)."""
    joint = voters(N1, outgoing=OLD)
    assert joint == appended_configuration(JOINT, leader(), voters(N1))
    assert event_outcome(with_configurations(leader(), joint), LeaveJoint(), JOINT) is None
    outcome = event_outcome(with_configurations(leader(), joint, commit=1), LeaveJoint(), JOINT)
    assert outcome is not None
    assert voters(N1) == outcome.local.durable.log[-1].value
    assert outcome.local.running().commit_index == 2


def test_leader_tracks_the_progress_of_new_learners() -> None:
    outcome = event_outcome(leader(log=[1], commit=1), ChangeRequest(voters(*OLD, learners=(N4,))), SINGLE)
    assert outcome is not None
    assert {N2, N3, N4} == {progress.peer for progress in outcome.local.running().progress}


def test_learner_takes_no_part_in_elections() -> None:
    with_learner = voters(N1, N2, learners=(N3,))
    learner = with_configurations(follower(N3), voters(N1, N2), with_learner)
    assert event_outcome(learner, ElectionTimeout(), SINGLE) is None
    outgoing = sent(with_configurations(follower(N1), with_learner), ElectionTimeout(), SINGLE)
    assert [N2] == [message.destination for message in outgoing]
    assert not SINGLE.with_active_configuration((Entry(1, with_learner),), 0).has_quorum(frozenset({N1, N3}))


def test_learner_votes_on_request() -> None:
    """A learner that gets a vote request has been promoted but does not know it yet (etcd#10998)."""
    learner = with_configurations(follower(N3), voters(N1, N2, learners=(N3,)))
    request = RequestVote(2, 9, 2)
    assert RequestVoteResponse(2, vote_granted=True) == reply_to(learner, request, N1, SINGLE)
    assert RequestVoteResponse(2, vote_granted=False) == reply_to(
        learner, request, N1, LearnerRefusesVote(OLD)
    )
    pre_vote = RequestPreVote(2, 9, 2)
    assert PreVoteResponse(2, vote_granted=True) == reply_to(
        learner, pre_vote, N1, ImmediateHeartbeatChange(OLD)
    )
    assert PreVoteResponse(1, vote_granted=False) == reply_to(learner, pre_vote, N1, LearnerRefusesVote(OLD))


def test_configuration_and_entry_formatting() -> None:
    assert str(voters(N2, N1)) == "voters {n1, n2}"
    assert str(voters(N1, outgoing=(N1, N2), learners=(N3,))) == "joint: {n1, n2} and {n1}, learners {n3}"
    assert str(entry(1, 1)) == "v1.1 (term 1)"


def test_every_server_has_a_timeout_action() -> None:
    """A server that is not initially a member must be able to start an election after it joins."""
    system = membership_group(MembershipBounds(servers=4, members=3), SingleChange)
    (kind,) = (kind for kind in system.kinds if kind.name == "time-out")
    assert [N1, N2, N3, N4] == [process for action in kind.static for process, _ in action.parts]


def test_explicit_targets_restrict_changes_and_disable_symmetry() -> None:
    bounds = MembershipBounds(targets=(voters(N1), voters(N1, N2)))
    system = membership_group(bounds, SingleChange)
    (kind,) = (kind for kind in system.kinds if kind.name == "change")
    requested = [event.target for action in kind.static for _, event in action.parts[:1]]
    assert [voters(N1)] * 3 + [voters(N1, N2)] * 3 == requested
    assert system.symmetries == ()


def test_initial_members_and_non_members_are_separate_symmetry_groups() -> None:
    system = membership_group(MembershipBounds(servers=4, members=3), SINGLE.__class__)
    assert ((N1, N2, N3), (N4,)) == system.symmetries
    with pytest.raises(ValueError, match="'members' must be <= 'servers'"):
        MembershipBounds(servers=2, members=3)
