"""Small clusters that stand for real outages, and for healthy clusters that must pass."""

import json

import pytest
from audit_helpers import DATA, write_dump
from audit_objects import node
from console import run_in_process

from seatrial import CheckFailed, audit_cluster
from seatrial.cli.audit import SAMPLE

CASES = [
    ("stuck-terminating.json --drain elm", 20, "vault-0 is still terminating after its grace period"),
    ("returns-to-drained-node.json --drain elm", 12, "can run on the drained node again"),
    ("only-daemon-pod.json --lose elm", 12, "default/gateway 1 (all) 0 of 1 never (down)"),
    ("attach-limit.json --drain elm", 12, "short of volume attachments of disk.example.test"),
    ("quota.json --lose elm", 12, "the quota default/cap (count/pods) refuses"),
    ("microk8s.json --lose elm,oak", 12, "dqlite has 1 of 3 voters left"),
    ("own-webhook.json --lose elm", 12, "the webhook gate.example.test has no ready pod"),
    ("kube-system-only.json", 0, "only the pods of kube-system"),
    ("kube-system-only.json", 0, "No pod runs on ash"),
    ("cnpg-three.json --drain elm", 20, "unless CloudNativePG steps in"),
    ("cnpg-one.json --drain elm", 12, "the drain blocks"),
    ("cloud-statefulset.json --lose elm", 12, "the cloud controller deletes the Node"),
    ("textbook-ha.json", 12, "6 of the 6 failures tried can leave workloads with fewer pods"),
    ("textbook-ha.json --fail-on down", 0, "HOLDS. Nothing stays down, but 6 of the 6"),
    ("textbook-ha.json --rolling", 0, "the drain completes"),
    ("one-zone.json", 0, "Losing the only zone, north,"),
    (
        "karpenter.json",
        12,
        "autoscaled by Karpenter, which is not modelled. A new node may help default/shop",
    ),
    (
        "preempts-placeholder.json --drain elm",
        12,
        "default/filler 0 0 of 1 never (down) default/shop",
    ),
    ("preempts-placeholder.json --drain elm --ignore default/filler", 0, "2 of 2 always"),
    ("running-job.json --drain elm", 0, "assumed to have 6 retries left"),
    ("rwo-attached.json --lose elm", 12, "the claim wiki stays attached to the lost node"),
    ("rwo-nfs.json --lose elm", 0, "1 of 1 always"),
    ("one-stray-pod.json --drain elm", 12, "the drain blocks"),
    ("gke-scheduler.json", 0, "assumed to differ from the default scheduler only in scoring"),
    ("vpa.json", 0, "survives 6 of the 6"),
    ("cluster-info-dump.txt", 0, "survives 6 of the 6"),
    ("one-replica-budget.json --drain elm", 12, "has none to spare"),
    ("k3s-three-servers.json --lose elm,oak", 12, "writes stop"),
    ("argo-rollout.json --drain elm", 0, "3 of 3 always"),
    ("bundle-with-events --drain oak", 0, "Skipped 1 unrelated file"),
    ("bundle.tar.gz --drain oak", 0, "the drain completes"),
    ("openshift-last-scheduler.json --lose elm", 12, "no kube-scheduler is left"),
    ("webhook-on-delete.json --lose elm", 20, "--accept webhook:"),
    ("webhook-control.json --lose elm", 0, "1 of 1 always"),
    ("limit-range.json --drain elm", 12, "LimitRange"),
    ("priority-class-deleted.json --drain elm", 12, "0 of 1 never"),
    ("attach-ephemeral-neighbour.json --drain elm", 12, "short of volume attachments"),
    (
        "preempt-for-attachment.json --drain elm --ignore default/batch",
        12,
        "default/wiki 1 (all) 0 of 1 never",
    ),
    ("job-node-name.json --lose elm", 20, "nodeName"),
    ("openshift-guards.json --rolling", 0, "the drain completes"),
    ("not-ready-server.json --drain oak", 0, "writes continue"),
    ("surge-pinned-daemon.json --rolling --surge", 20, "default/gateway"),
    ("longhorn.json --drain elm --ignore kind=InstanceManager", 20, "--accept budget:default/im-elm"),
    ("longhorn.json --drain elm --accept budget:default/im-elm", 0, "do no harm (budget:default/im-elm)"),
    ("attach-limit.json --drain elm", 12, "use fewer volumes"),
    ("quota-scope.json --lose a", 20, "may not admit all new pods"),
    ("quota-exceeded.json --lose a --accept plugin:ResourceQuota", 20, "may not admit all new pods"),
    ("application-etcd.json --lose m1", 12, "etcd has 1 of 3 voters left"),
    ("daemon-limit-range.json --rolling --surge", 20, "requests more than its pods do"),
    ("openshift-host-pid.json --lose a", 12, "baseline (hostPID)"),
    ("five-limit-ranges.json --lose a", 12, "LimitRange"),
]


@pytest.mark.slow
@pytest.mark.parametrize(("command", "code", "fragment"), CASES)
def test_case(capsys, command, code, fragment):
    file, *options = command.split()
    result = run_in_process(capsys, "audit", DATA / "cases" / file, *options, "--accept", "dump:partial")
    assert fragment in " ".join(result.out.split())
    assert code == result.code


@pytest.mark.parametrize("name", ["kube-system-only.json", "vpa.json", "cluster-info-dump.txt"])
def test_a_dump_that_looks_partial_is_no_pass(capsys, name):
    result = run_in_process(capsys, "audit", DATA / "cases" / name)
    assert 20 == result.code
    assert "not a pass, because the dump looks partial" in result.out.splitlines()[1]
    assert "--accept dump:partial" in " ".join(result.out.split())
    with pytest.raises(CheckFailed, match="looks partial"):
        audit_cluster(DATA / "cases" / name).assert_survives()


def test_a_failure_in_a_partial_dump_still_counts():
    assert "violated" == audit_cluster(DATA / "cases" / "textbook-ha.json").verdict


def test_a_whole_dump_may_have_a_spare_node(tmp_path):
    dump = json.loads(SAMPLE.read_text(encoding="utf-8"))
    path = write_dump(tmp_path, [*dump["items"], node("spare")])
    for accept in ((), "dump:partial"):
        assert "holds" == audit_cluster(path, drain="spare", accept=accept).verdict


def test_every_file_is_a_case():
    assert {path.name for path in (DATA / "cases").iterdir()} == {case[0].split()[0] for case in CASES}
