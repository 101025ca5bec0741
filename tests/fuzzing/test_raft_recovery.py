"""Raft's own recovery check, and the reported bugs that random runs of combined features find."""

from importlib import import_module
from pathlib import Path

import pytest
from sampled_runs import story_checks
from searches import simulate

from seatrial import Cluster
from seatrial.checker.case import make_case
from seatrial.checker.finding import FindingKind
from seatrial.checker.fuzzing.plan import Plan
from seatrial.core.recovery import MINORITY_RETURNS
from seatrial.model.raft.rules import Raft
from seatrial.model.raft.snapshots.rules import Snapshots
from seatrial.model.raft.snapshots.state import Discarded
from seatrial.model.raft.state import Role, Volatile
from seatrial.model.raft.store import GET
from seatrial.model.raft.variants.clients import Sessions
from seatrial.model.raft.variants.membership import Membership
from seatrial.model.raft.variants.new_leader import NoOp
from seatrial.model.raft.variants.reads import ReadIndex
from seatrial.model.raft.variants.sees_server import SeesServer
from seatrial.render.text.recovery import render_unmet
from seatrial.render.text.simulation import render_simulation

pytestmark = [pytest.mark.slow, pytest.mark.stages("random-runs")]

FAULTS = dict.fromkeys(("crashes", "losses", "duplicates", "cuts"), 2)


class NeverVotes(Raft):
    """Elections go on forever."""

    def may_vote(self, server):
        return False


class NeverCommits(Raft):
    """No number of copies is enough."""

    def is_replicated(self, holders):
        return False


class FollowerNeverCommits(Raft):
    """A follower ignores the leader's commit index."""

    def follower_commit_index(self, commit_index, leader_commit, last_new_index):
        return commit_index


class KeepsReadIndex(ReadIndex):
    """A leader answers no forwarded read."""

    def read_index_recipient(self, origin, leader):
        return leader


class NeverReplies(ReadIndex):
    """A leader does not recognize its own proposals."""

    def matches_proposal(self, applied, proposed):
        return False


class IgnoresReads(Sessions):
    """A leader does not recognize the reads that it has logged."""

    def matches_proposal(self, applied, proposed):
        return applied == proposed and proposed.method != GET


class NeverChanges(Membership):
    """A leader always waits for an earlier change."""

    def is_configuration_committed(self, log, commit_index):
        return False


def unmet_of(scenario, mutant, steps=5000):
    """Return the goal that a few runs leave unmet."""
    name = f"{__name__}:{mutant.__name__}" if isinstance(mutant, type) else mutant
    return simulate(scenario, {}, Plan(runs=5, late=None, recovery_steps=steps), mutant=name).simulation.unmet


@pytest.mark.parametrize(
    ("scenario", "mutant", "goal", "message"),
    [
        ("raft", NeverVotes, "a-leader-is-elected", "no server leads"),
        ("raft", NeverCommits, "a-request-commits", "has not committed"),
        ("raft-snapshots", FollowerNeverCommits, "followers-catch-up", "has not reached the commit index"),
        ("raft-etcd-server", NeverReplies, "a-request-commits", "does not answer its client"),
        ("raft+sessions", IgnoresReads, "reads-are-answered", "does not answer a read"),
        ("raft-etcd-server", NeverChanges, "a-change-completes", "cannot remove"),
        ("raft-etcd-server", KeepsReadIndex, "reads-are-answered", "does not answer a read"),
        ("raft-etcd-server", "lease-blocks-transfer", "a-transfer-completes", "cannot hand over"),
    ],
)
def test_each_goal_can_fail(scenario, mutant, goal, message):
    """These bugs need no earlier step, so the run shrinks to nothing. The recovery ends by itself."""
    unmet = unmet_of(scenario, mutant)
    assert goal == unmet.property
    assert message in unmet.violation.message
    assert unmet.recovery_steps == len(unmet.violation.actions)
    assert "more steps would not change the result" in render_unmet(unmet)


class RejectsCompactedEntries(Snapshots):
    """A leader and a follower that has compacted exchange the same entries forever."""

    def match_term(self, log, prev_log_index, prev_log_term):
        is_compacted = 0 < prev_log_index <= len(log) and isinstance(log[prev_log_index - 1], Discarded)
        return not is_compacted and super().match_term(log, prev_log_index, prev_log_term)

    def next_index_after_rejection(self, next_index, match_index):
        return max(next_index - 1, 1)


@pytest.mark.quick
@pytest.mark.parametrize("steps", [200, 5000])
def test_a_recovery_that_never_rests_after_a_minority_was_down_is_reported(steps):
    """Runs of one step leave nothing to compact, so the first part of each recovery succeeds."""
    plan = Plan(runs=12, steps=1, late=None, recovery_steps=steps)
    simulation = simulate("raft-snapshots", {}, plan, mutant=RejectsCompactedEntries).simulation
    assert (FindingKind.OUT_OF_STEPS, 0) == (simulation.unmet.kind, simulation.inconclusive)
    assert MINORITY_RETURNS == simulation.unmet.captions[-1][1]


def test_a_limit_that_suits_only_the_first_part_raises_no_alarm():
    plan = Plan(runs=6, steps=1, late=None, recovery_steps=20)
    simulation = simulate("raft-snapshots", {}, plan).simulation
    assert (None, 0) == (simulation.unmet, simulation.inconclusive)


def test_the_report_counts_only_the_recoveries_that_ran():
    report = simulate("raft+pre-vote", {}, Plan(runs=7, late=None, recovery_steps=5000))
    assert "3 of 3 recoveries met the goals" in render_simulation(report)


def test_too_few_steps():
    """The report names the limit as the cause, and shows each server."""
    text = render_unmet(unmet_of("raft", None, steps=1))
    assert "used all its steps" in text
    assert "candidate in term 1, last index 0, commit index 0" in text


@pytest.mark.parametrize("scenario", ["raft", "raft-snapshots", "raft+etcd+joint+learners"])
def test_correct_rules_recover(scenario):
    """No fault leaves a correct cluster stuck."""
    report = simulate(scenario, FAULTS, Plan(runs=20, late=None, recovery_steps=5000))
    assert report.trace is None
    assert report.simulation.unmet is None


def test_a_server_with_a_newer_term_recovers_from_behind_a_snapshot():
    """Its pre-votes fail, so the leader learns of that term only by contacting it."""
    cluster = Cluster("raft-etcd-server")
    cluster.elect("n1")
    cluster.settle()
    cluster.transfer("n3")
    cluster.take("n1", "TimeoutNow")
    cluster.deliver(to="n3")
    cluster.drop()
    cluster.abort_transfer()
    cluster.request()
    cluster.replicate(to=["n2"])
    cluster.compact()
    assert cluster["n3"].term > cluster["n1"].term
    plan = Plan(runs=1, steps=1, late=None, recovery_steps=5000)
    assert simulate("raft-etcd-server", {}, plan, start_from=cluster).simulation.unmet is None


def test_writes_apply_once_can_fail():
    """Without sessions, a retried write undoes a later one."""
    report = simulate(
        "raft+sessions",
        {"servers": 1, "requests": 2, "reads": 0},
        Plan(late=None),
        mutant="no-session-dedup",
        property="writes-apply-once",
    )
    assert "holds v1 instead of v2" in report.simulation.violation.message


@pytest.mark.parametrize(("name", "seed"), [("RedisLabs/raft#2", 5), ("RedisLabs/raft#2-alone", 13)])
def test_a_story_finds_a_reported_bug(monkeypatch, name, seed):
    """benchmarks/raft/reported_bugs.py measures whether a default `Fuzz` test finds this one and others."""
    monkeypatch.syspath_prepend(Path(__file__).parents[2] / "benchmarks" / "raft")
    bug = import_module("reported_bugs").BUGS[name]
    recovery = next(story_checks(make_case(bug.scenario, {}, bug.mutant), {}))
    assert "a-leader-is-elected" == recovery.sample(seed, recovers=True).property


class ResumesWithoutCommitting(NoOp, SeesServer):
    """A leader goes on leading after a restart, but does not recompute its commit index."""

    def memory_after_step(self, after):
        return True if after.role == "down" and self.server.role == "leader" else None

    def after_restart(self):
        peers = self.replication_targets(self.server.id)
        return Volatile(Role.LEADER) if self.server.memory and not peers else Volatile()


def test_a_sole_leader_must_commit_without_a_new_request():
    """Nobody names the size, so the runs must try one server by themselves."""
    case = make_case("raft+no-op", {}, f"{__name__}:ResumesWithoutCommitting")
    *_, alone = story_checks(case, {})
    failures = (alone.sample(seed, recovers=True) for seed in range(20))
    assert next(filter(None, failures)).property == "entries-are-applied"
