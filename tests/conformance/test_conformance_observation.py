"""The harness counts pods correctly, sees unfinished work, and repeats only spoiled runs."""

import sys
from pathlib import Path

import pytest

sys.path.insert(0, str(Path(__file__).parents[2]))

from conformance.claims import RefutedError
from conformance.draining import refused_pods
from conformance.manifests import MIRROR, UNREACHABLE
from conformance.runner import Status, run_all
from conformance.snapshot import Snapshot
from conformance.waiting import SpoiledError


def item(kind, name, owner=None, **spec):
    metadata = {"name": name, "namespace": "default", "uid": name, "generation": 1}
    metadata["ownerReferences"] = [{"uid": owner}] if owner else []
    return {"kind": kind, "metadata": metadata, "spec": spec, "status": {"observedGeneration": 1}}


def pod(name, owner=None, node="n1", *, ready=True, **metadata):
    result = item("Pod", name, owner, nodeName=node)
    result["metadata"] |= metadata
    result["status"] = {"conditions": [{"type": "Ready", "status": str(ready)}]}
    return result


def work(*items):
    return list(Snapshot(list(items)).outstanding_work())


def test_only_ready_pods_on_live_nodes_count():
    snapshot = Snapshot(
        [
            *(item("Deployment", "web"), item("ReplicaSet", "web-1", "web"), pod("counted", "web-1")),
            *(pod("unready", "web-1", ready=False), pod("lost", "web-1", "n2")),
            pod("terminating", "web-1", deletionTimestamp="now"),
            *(pod("solo"), pod("etcd-n1", annotations={MIRROR: "x"})),
        ]
    )
    counts = {name: snapshot.ready_pods(name, frozenset({"n1"})) for name in snapshot.workloads()}
    assert {"default/solo": 1, "default/web": 1} == counts


@pytest.mark.parametrize(
    ("policy", "ready", "waits"),
    [("OrderedReady", False, True), ("OrderedReady", True, False), ("Parallel", False, False)],
)
def test_a_missing_stateful_pod_is_outstanding_unless_an_earlier_one_holds_it_up(policy, ready, waits):
    stateful_set = item("StatefulSet", "db", replicas=2, podManagementPolicy=policy)
    assert waits == (not work(stateful_set, pod("db-0", "db", ready=ready)))


def test_eviction_is_outstanding_unless_tolerated_for_ever():
    node, resident = item("Node", "n1", taints=[{"key": UNREACHABLE, "effect": "NoExecute"}]), pod("solo")
    resident["spec"]["tolerations"] = [{"key": UNREACHABLE, "tolerationSeconds": 3}]
    assert ["default/solo awaits eviction"] == work(node, resident)
    resident["spec"]["tolerations"] = [{"operator": "Exists"}]
    assert [] == work(node, resident)


def test_a_pod_that_the_scheduler_has_not_tried_is_outstanding():
    assert ["the scheduler has not tried default/new"] == work(item("Pod", "new"))


def test_a_budget_that_cannot_sync_is_not_outstanding():
    budget = item("PodDisruptionBudget", "agent") | {"status": {}}
    assert work(budget)
    budget["status"]["conditions"] = [{"type": "DisruptionAllowed", "reason": "SyncFailed"}]
    assert [] == work(budget)


def test_refusals_are_read_from_kubectl():
    log = 'evicting pod shop/a\nerror when evicting pods/"db-0" -n "shop" (will retry after 5s): Cannot evict'
    assert {"shop/db-0"} == refused_pods(log)


@pytest.mark.parametrize(
    ("errors", "status"),
    [
        ([SpoiledError] * 2, Status.DONE),
        ([SpoiledError] * 3, Status.SPOILED),
        ([RefutedError], Status.REFUTED),
    ],
)
def test_only_spoiled_runs_are_repeated(errors, status, capsys):
    remaining = iter(errors)

    def experiment():
        if error := next(remaining, None):
            raise error("reason")
        return "result"

    assert {"case": status} == run_all({"case": experiment}, jobs=1)
    assert f"Spoiled runs discarded: {errors.count(SpoiledError)}" in capsys.readouterr().out
