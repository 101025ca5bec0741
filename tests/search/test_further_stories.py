"""The stories that follow the first ones of a size, and the transfers that a recovery offers."""

import pytest

from seatrial.checker.case import make_case
from seatrial.checker.fuzzing._sampling import sampled_checks
from seatrial.model.raft.snapshots.rules import Snapshots
from seatrial.model.raft.snapshots.state import InstallSnapshot
from seatrial.model.raft.transfer.rules import Transfer
from seatrial.model.raft.variants.reads import ReadIndex
from seatrial.model.raft.variants.sees_server import SeesServer


class ReadsShareARound(ReadIndex):
    def read_context(self, command, rounds):
        return str(rounds // 2)


class OldSnapshotUnanswered(SeesServer, Snapshots):
    def ignores(self, payload, role, leader, current_term):
        is_old = isinstance(payload, InstallSnapshot) and payload.snapshot.index < self.server.commit_index
        return is_old and payload.term == current_term


class TransfersToLearners(Transfer):
    def may_transfer_to(self, leader, target):
        return target != leader


def check_of(scenario, mutant, servers):
    given = {"servers": servers}
    _, check = next(sampled_checks(make_case(scenario, given, mutant), given))
    return check


@pytest.mark.parametrize(
    ("scenario", "mutant", "servers", "name"),
    [
        ("raft+read-index", ReadsShareARound, 4, "linearizable"),
        ("raft+snapshots", OldSnapshotUnanswered, 3, "followers-catch-up"),
        ("raft+transfer+single-change+learners", TransfersToLearners, 3, "a-transfer-completes"),
    ],
)
def test_a_rare_bug_is_found_by_a_real_run(scenario, mutant, servers, name):
    check = check_of(scenario, mutant, servers)
    failures = (check.sample(seed, recovers=name != "linearizable", is_further=True) for seed in range(600))
    failure = next(filter(None, failures))
    assert name == failure.property
    assert name == check.repeat(failure.story, failure.seed).property


@pytest.mark.parametrize(
    "scenario", ["raft", "raft+etcd+read-index+snapshots+single-change+learners+transfer"]
)
def test_correct_rules_pass_and_every_story_can_be_repeated(scenario):
    check = check_of(scenario, None, 4)
    for seed in range(12):
        assert check.sample(seed, recovers=False, is_further=True) is None
        story = list(check.run.actions)
        state = check.run.state
        assert check.repeat(story, seed) is None
        check.run.start_at(None)
        assert all(map(check.run.try_take, story))
        assert state == check.run.state
