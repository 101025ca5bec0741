"""The feature async-apply: a state machine that lags behind the commit index."""

import pytest
from sampled_runs import sample

from seatrial import CheckFailed, Cluster, NotPossible, WrongUsage, check
from seatrial.checker.case import make_case
from seatrial.model.raft.applying.rules import AsyncApply
from seatrial.scenarios.raft._mutant_features import feature_scenarios

pytestmark = pytest.mark.slow


def lagging(features, name, **options):
    """Return a cluster that has committed a write, which one server has not applied."""
    cluster = Cluster(f"raft+async-apply{features}", **options)
    cluster.elect("n1")
    cluster.settle()
    cluster.hold_applying(name)
    cluster.request()
    cluster.settle()
    return cluster


def test_an_entry_is_applied_in_a_step_of_its_own():
    cluster = lagging("", "n2")
    assert (cluster["n2"].committed, cluster["n2"].applied, cluster["n3"].applied) == (["v1"], [], ["v1"])
    cluster.apply_entry("n2")
    assert (cluster["n2"].applied, cluster["n2"].applied_index) == (["v1"], 1)
    with pytest.raises(NotPossible, match="no committed entry left"):
        cluster.apply_entry("n2")


def test_the_verbs_need_the_feature():
    with pytest.raises(WrongUsage, match=r"raft\+async-apply"):
        Cluster("raft").hold_applying("n1")


def test_a_snapshot_and_a_restart_rely_on_the_applied_index():
    cluster = lagging("+snapshots+etcd", "n2")
    cluster.compact("n2")
    assert (cluster["n2"].snapshot_index, cluster["n2"].commit_index) == (1, 2)
    cluster.apply_entry("n2")
    cluster.crash("n2")
    cluster.restart("n2")
    assert (cluster["n2"].applied, cluster["n2"].commit_index) == (["no-op"], 2)


def test_a_read_waits_for_the_state_machine():
    cluster = lagging("+read-index", "n2")
    cluster.read("n2")
    cluster.settle()
    assert cluster.reads[0].result is None
    cluster.release_applying("n2")
    cluster.settle()
    assert cluster.reads[0].result == "v1"


def test_a_configuration_of_etcd_takes_effect_when_it_is_applied():
    cluster = lagging("+etcd+single-change", "n2")
    cluster.remove("n3")
    cluster.settle()
    assert (cluster["n1"].voters, cluster["n2"].voters) == (["n1", "n2"], ["n1", "n2", "n3"])
    with pytest.raises(NotPossible, match="entries to apply"):
        cluster.time_out("n2")
    cluster.release_applying("n2")
    assert cluster["n2"].voters == ["n1", "n2"]


def test_a_leader_that_removes_itself_steps_down_when_it_applies_that():
    cluster = lagging("+etcd+single-change", "n1")
    cluster.remove("n1")
    cluster.settle()
    assert cluster["n1"].is_leader
    cluster.release_applying("n1")
    assert not cluster["n1"].is_leader


class AppliesUncommitted(AsyncApply):
    def indexes_to_apply(self, applied_index, commit_index, log):
        return [applied_index + 1] if applied_index < len(log) else []


class SnapshotRunsAhead(AsyncApply):
    def index_for_snapshot(self, applied_index, commit_index):
        return commit_index


class ReadsCommitted(AsyncApply):
    def index_for_reads(self, applied_index, commit_index):
        return commit_index


@pytest.mark.stages("states")
@pytest.mark.parametrize(
    ("mutant", "violated"),
    [
        (AppliesUncommitted, "applied-is-committed"),
        (SnapshotRunsAhead, "snapshot-is-applied"),
    ],
)
def test_each_property_can_fail(mutant, violated):
    with pytest.raises(CheckFailed, match=violated):
        check("raft", mutant=mutant)


def test_a_read_that_relies_on_the_commit_index_is_stale():
    cluster = lagging("+read-index", "n2", mutant=ReadsCommitted)
    cluster.read("n2")
    with pytest.raises(CheckFailed, match="linearizable"):
        cluster.settle()
    assert feature_scenarios(ReadsCommitted)[0] == "raft+read-index+async-apply"


class WaitsForTheNextEntry(AsyncApply):
    def indexes_to_apply(self, applied_index, commit_index, log):
        return [applied_index + 1] if applied_index + 1 < commit_index else []


def test_an_entry_must_be_applied_without_a_further_request():
    case = make_case("raft+async-apply", {}, f"{__name__}:WaitsForTheNextEntry")
    assert sample(case, {"servers": 3}, max_failures=1).finding.property == "entries-are-applied"


class AppliesInBatches(AsyncApply):
    def indexes_to_apply(self, applied_index, commit_index, log):
        return range(applied_index + 1, commit_index + 1)


def test_applying_several_entries_in_one_step_is_correct():
    case = make_case("raft+async-apply+etcd+single-change+snapshots", {}, f"{__name__}:AppliesInBatches")
    assert sample(case, {"servers": 3}, effort=0.3).finding is None
