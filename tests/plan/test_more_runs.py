"""The stories that follow the first ones of a size, and the phase of a check that runs them."""

from functools import partial

import pytest
from phase_models import AlwaysTheSame
from sampled_runs import story_checks
from unrendered import report_of_check

from seatrial import CheckFailed, check
from seatrial.checker.case import make_case
from seatrial.checker.fuzzing.sampling import Sampling
from seatrial.checker.plan.work import STEP
from seatrial.model.raft.snapshots.rules import Snapshots
from seatrial.model.raft.snapshots.state import InstallSnapshot
from seatrial.model.raft.transfer.rules import Transfer
from seatrial.model.raft.variants.pre_vote import PreVote
from seatrial.model.raft.variants.reads import ReadIndex
from seatrial.model.raft.variants.sees_server import SeesServer
from seatrial.support.clock import clock

pytestmark = pytest.mark.slow


class ReadsShareARound(ReadIndex):
    def read_context(self, command, rounds):
        return str(rounds // 2)


class LeaderHasNoLease(PreVote):
    def in_lease(self, role, leader):
        return leader is not None


class OldSnapshotUnanswered(SeesServer, Snapshots):
    def ignores(self, payload, role, leader, current_term):
        is_old = isinstance(payload, InstallSnapshot) and payload.snapshot.index < self.server.commit_index
        return is_old and payload.term == current_term


class TransfersToLearners(Transfer):
    def may_transfer_to(self, leader, target):
        return target != leader


class CountsOldEntriesOnceWarm(SeesServer):
    def is_committed_by_counting(self, entry, current_term):
        return entry.term == current_term or self.server.commit_index > 0


class CountsOldEntriesAfterSnapshot(Snapshots, SeesServer):
    def is_committed_by_counting(self, entry, current_term):
        return entry.term == current_term or self.server.snapshot_index > 0


class HeartbeatCommitsTailOnceWarm(SeesServer):
    def follower_commit_index(self, commit_index, leader_commit, last_new_index):
        if commit_index > 0 and not self.server.message.entries:
            last_new_index = len(self.server.log)
        return super().follower_commit_index(commit_index, leader_commit, last_new_index)


def sampler_of(scenario, mutant, servers):
    given = {"servers": servers}
    return next(story_checks(make_case(scenario, given, mutant), given))


@pytest.mark.parametrize(
    ("scenario", "mutant", "servers", "seed", "name"),
    [
        ("raft", CountsOldEntriesOnceWarm, 3, 14, "leader-completeness"),
        ("raft+snapshots", CountsOldEntriesAfterSnapshot, 3, 197, "leader-completeness"),
        ("raft-heartbeats", HeartbeatCommitsTailOnceWarm, 3, 95, "state-machine-safety"),
        ("raft+read-index", ReadsShareARound, 4, 18, "linearizable"),
        ("raft+snapshots", OldSnapshotUnanswered, 3, 191, "followers-catch-up"),
        ("raft+transfer+single-change+learners", TransfersToLearners, 3, 2, "a-transfer-completes"),
    ],
)
def test_a_rare_bug_is_found_by_a_real_run(scenario, mutant, servers, seed, name):
    """Each seed is the first that finds its bug. If the stories change, one below 600 must still do so."""
    sampler = sampler_of(scenario, mutant, servers)
    failure = sampler.sample(seed, recovers=name != "linearizable", has_rare_events=True)
    assert name == failure.property == sampler.repeat(failure.story, failure.seed).property


@pytest.mark.parametrize(
    "scenario", ["raft", "raft+etcd+read-index+snapshots+single-change+learners+transfer"]
)
def test_correct_rules_pass_and_every_story_can_be_repeated(scenario):
    sampler = sampler_of(scenario, None, 4)
    for seed in range(3):
        assert sampler.sample(seed, recovers=False, has_rare_events=True) is None
        story = list(sampler.run.actions)
        state = sampler.run.state
        assert sampler.repeat(story, seed) is None
        sampler.run.start_at(None)
        assert all(map(sampler.run.try_take, story))
        assert state == sampler.run.state


@pytest.fixture
def first_steps(monkeypatch):
    """Return a function that sets the steps of the first stories of each size."""
    return partial(monkeypatch.setattr, "seatrial.checker.fuzzing.script_runs.STEPS")


@pytest.mark.stages("states", "related-runs", "more-runs")
def test_a_check_goes_on_to_the_further_stories_of_a_related_scenario(first_steps, monkeypatch):
    first_steps(100)  # too few for any story, so only the further ones can find the bug
    monkeypatch.setattr("seatrial.checker.plan.work.BUDGET", 20_000_000)
    with pytest.raises(CheckFailed, match="leader-grants-no-pre-vote") as failure:
        check("raft", mutant=LeaderHasNoLease)
    assert "raft" != failure.value.report.case.name
    assert "random runs" == failure.value.report.result.engine


@pytest.mark.stages("states", "recoveries", "more-runs")
def test_the_further_stories_get_at_least_half_of_the_remaining_work(first_steps, monkeypatch):
    first_steps(500)

    def steps(budget):
        monkeypatch.setattr("seatrial.checker.plan.work.BUDGET", budget)
        return check("raft-election", mutant=AlwaysTheSame, servers=3).samples.steps

    added = 1_000_000
    assert added / 2 <= (steps(1_000_000 + added) - steps(1_000_000)) * STEP <= added


def check_in_rounds(monkeypatch, before_round, **options):
    """Check a harmless mutant with very few stories. Return the report, and the effort of each round."""
    efforts = []
    continued = Sampling.continued

    def record(sampling, sources, effort, limits):
        before_round(len(efforts))
        efforts.append(effort)
        return continued(sampling, sources, effort, limits)

    monkeypatch.setattr(Sampling, "continued", record)
    monkeypatch.setattr("seatrial.checker.fuzzing.script_runs.STEPS", 100)
    monkeypatch.setattr("seatrial.checker.plan.work.BUDGET", 200_000)
    return report_of_check("raft-election", mutant=AlwaysTheSame, servers=2, terms=1, **options), efforts


@pytest.mark.stages("states", "recoveries", "more-runs")
def test_the_further_stories_double_until_half_of_a_time_limit_is_left(monkeypatch):
    now = [0.0]
    monkeypatch.setattr("seatrial.support.clock.monotonic", lambda: now[0])
    monkeypatch.setattr(clock, "_state", (0.0, None))

    def take_a_minute(_):
        now[0] += 60

    report, efforts = check_in_rounds(monkeypatch, take_a_minute, seconds=590)
    further = [effort - 1 for effort in efforts]
    assert pytest.approx([0, 0.25, 1, 2, 4]) == [effort / further[2] for effort in further]
    assert "holds" == report.verdict


@pytest.mark.stages("states", "recoveries", "more-runs")
def test_ctrl_c_between_two_rounds_of_stories_is_no_pass(monkeypatch):
    def interrupt_the_third(index):
        if index == 2:
            raise KeyboardInterrupt

    report, _ = check_in_rounds(monkeypatch, interrupt_the_third)
    assert ("incomplete", 130) == (report.verdict, report.exit_code)
