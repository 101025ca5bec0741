"""Raft's recovery reports real stalls, explains them truly, and lets rules refuse an operation."""

import feature_changes as changes
import pytest
from sampled_runs import story_checks

from seatrial.checker.case import make_case
from seatrial.checker.finding import FindingKind

pytestmark = pytest.mark.slow

THREE = {"servers": 3}
WITH_A_SPARE = {"servers": 4, "members": 3}


def failures(scenario, mutant, given, runs):
    recovery = next(story_checks(make_case(scenario, given, mutant), given))
    return filter(None, (recovery.sample(seed, recovers=True) for seed in range(runs)))


def first_failure(*arguments, runs):
    return next(failures(*arguments, runs), None)


@pytest.mark.parametrize(
    ("scenario", "mutant", "goal", "message"),
    [
        ("raft+snapshots", changes.RejectsBelowSnapshot, "followers-catch-up", "lacks entries of its leader"),
        ("raft+read-index", changes.ReadsWithoutNoOp, "reads-are-answered", "no read until a client writes"),
        ("raft+single-change", changes.RefusesEveryChange, "a-change-completes", "cannot remove"),
        ("raft+etcd+single-change", changes.RefusesEveryChange, "a-change-completes", "cannot remove"),
        ("raft+transfer", changes.KeepsTransferring, "a-request-commits", "is still handing over to"),
    ],
)
def test_a_stall_is_found(scenario, mutant, goal, message):
    failure = first_failure(scenario, mutant, THREE, runs=60)
    assert goal == failure.property
    assert message in failure.violation.message


@pytest.mark.parametrize(
    ("mutant", "given", "message"),
    [
        (changes.NeverChangesVoters, THREE, "cannot remove"),
        (changes.NeverRemoves, {"servers": 4, "members": 4}, "cannot remove"),
        (changes.NeverAdds, THREE, "cannot add"),
        (changes.DropsPromotedLearner, WITH_A_SPARE, "cannot add"),
    ],
)
def test_a_rule_that_prevents_a_kind_of_change_is_no_policy(mutant, given, message):
    assert message in first_failure("raft+single-change+learners", mutant, given, runs=6).violation.message


def test_a_follower_is_stuck_below_its_snapshot_only_after_a_loss():
    assert (
        first_failure("raft+snapshots", changes.RejectsBelowSnapshot, {**THREE, "losses": 0}, runs=5) is None
    )


def test_a_loop_is_explained_by_its_leader_and_its_messages():
    found = failures("raft+snapshots", changes.ResendsForever, {**THREE, "crashes": 0}, runs=8)
    messages = {
        item.property: item.violation.message for item in found if item.kind is FindingKind.OUT_OF_STEPS
    }
    assert {"followers-catch-up", "the-group-comes-to-rest"} == messages.keys()
    assert " leads, but does not bring " in messages["followers-catch-up"]
    assert all("these messages repeat: AppendEntries from " in message for message in messages.values())


@pytest.mark.parametrize(
    ("scenario", "mutant", "given"),
    [
        ("raft+read-index", changes.ReadsThroughTheLog, THREE),
        ("raft+read-index", changes.OnlyLeaderReads, THREE),
        ("raft+transfer", changes.RefusesTransfers, THREE),
        ("raft+single-change", changes.KeepsThreeVoters, THREE),
        ("raft+single-change+learners", changes.RetainsRemovedVoters, THREE),
        ("raft+etcd+single-change", changes.KeepsThreeVoters, THREE),
        ("raft+single-change", changes.JoinsAsLearner, WITH_A_SPARE),
        ("raft+single-change+learners", changes.AtMostThreeVoters, WITH_A_SPARE),
    ],
)
def test_refusing_an_operation_or_serving_it_another_way_is_no_stall(scenario, mutant, given):
    assert first_failure(scenario, mutant, given, runs=4) is None


@pytest.mark.parametrize("change", ["single-change", "joint"])
def test_a_group_recovers_if_it_adopts_configurations_on_commit(change):
    assert first_failure(f"raft+etcd+{change}+learners", None, WITH_A_SPARE, runs=8) is None
