"""Pods that are finished, terminating, starting or being resized, and dumps that lack some."""

import pytest
import yaml
from audit_helpers import audit, audit_excerpt, case_of, find, summary, two_nodes
from audit_objects import as_list, budget, container, mount, node, pod, volume, workload

from seatrial import WrongUsage

DELETED = {"deletionTimestamp": "2025-01-01T00:00:00Z"}
HELD = {**DELETED, "finalizers": ["example.com/hold"]}


def migration(phase):
    job = pod("migrate", "b", owner=("Job", "migrate"), labels={"app": "web"})
    job["status"]["phase"] = phase
    return job


@pytest.mark.slow
@pytest.mark.parametrize("phase", ["Succeeded", "Failed"])
@pytest.mark.parametrize(
    ("limit", "drain"),
    [
        ({"maxUnavailable": 1}, "blocks"),
        ({"minAvailable": "50%"}, "blocks"),
        ({"minAvailable": 1}, "completes"),
    ],
)
def test_finished_job_breaks_a_relative_budget(tmp_path, phase, limit, drain):
    objects = [node("a"), node("b"), *workload("web", ["a", "b"]), budget("web", {"app": "web"}, **limit)]
    assert "completes" == case_of(tmp_path, objects, drain="a").drain
    assert drain == case_of(tmp_path, [*objects, migration(phase)], drain="a").drain


def test_terminating_pod_takes_room_only_if_it_is_held(tmp_path):
    old = pod("old", "b", containers=[container(4)])
    old["metadata"] |= DELETED
    assert audit(tmp_path, [*two_nodes(), old], drain="a")
    old["metadata"] |= HELD
    assert not audit(tmp_path, [*two_nodes(), old], drain="a")


def test_terminating_stateful_pod_is_lost_with_its_node(tmp_path):
    objects = [node("a"), node("b"), *workload("db", ["a", "b"], kind="StatefulSet", parallel=True)]
    find(objects, "Pod", "db-0")["metadata"] |= DELETED
    assert (1, 1) == summary(case_of(tmp_path, objects, lose="a").workloads["default/db"])[:2]
    assert (2, 2) == summary(case_of(tmp_path, objects, drain="a").workloads["default/db"])[:2]


@pytest.mark.slow
def test_held_stateful_pod_may_keep_its_successor_from_being_replaced(tmp_path):
    objects = [node("a"), node("b"), *workload("db", ["a", "b"], kind="StatefulSet")]
    find(objects, "Pod", "db-0")["metadata"] |= HELD
    assert (0, 2, "unknown") == summary(case_of(tmp_path, objects, drain="b").workloads["default/db"])


@pytest.mark.parametrize(("reason", "high"), [("ContainerCreating", 1), ("ImagePullBackOff", 0)])
def test_starting_pod_may_become_ready(tmp_path, reason, high):
    objects = two_nodes()
    waiting = [{"state": {"waiting": {"reason": reason}}}]
    find(objects, "Pod", "web-0")["status"] = {"phase": "Pending", "containerStatuses": waiting}
    assert (0, high) == summary(case_of(tmp_path, objects, lose="b").workloads["default/web"])[:2]


def test_resize_frees_room_only_once_it_is_applied(tmp_path):
    other = pod("other", "b")
    assert audit(tmp_path, [*two_nodes(), other], drain="a")
    other["status"]["containerStatuses"] = [{"name": "main", "resources": {"requests": {"cpu": "4"}}}]
    assert "violated" == audit(tmp_path, [*two_nodes(), other], drain="a").verdict


def test_claim_that_is_being_deleted_is_unknown(tmp_path):
    objects = [*two_nodes(volumes=mount("data")), *volume("data")]
    assert audit(tmp_path, objects, drain="a")
    find(objects, "PersistentVolumeClaim", "data")["metadata"] |= DELETED
    assert "undetermined" == audit(tmp_path, objects, drain="a").verdict


def test_ready_pods_that_are_not_in_the_dump_may_be_on_any_node(tmp_path):
    controller, first, *_ = workload("db", ["b", "a", "a"], kind="StatefulSet")
    controller["status"]["readyReplicas"] = 3
    assert "undetermined" == audit(tmp_path, [node("a"), node("b"), controller, first], lose="a").verdict


def test_yaml_that_lost_its_budgets_is_refused(tmp_path):
    text = yaml.safe_dump(as_list([*two_nodes(), budget("web", {"app": "web"}, minAvailable=1)]))
    path = tmp_path / "cut.yaml"
    path.write_text(text[: text.index("- apiVersion: policy/v1")], encoding="utf-8")
    with pytest.raises(WrongUsage, match="was cut short"):
        audit_excerpt(path, drain="a")


@pytest.mark.slow
@pytest.mark.parametrize(
    ("ignore", "verdict"),
    [
        ((), "undetermined"),
        ("kind=Job", "holds"),
        ("default/mig*", "holds"),
        ("other/*,kind=Pod", "undetermined"),
    ],
)
def test_ignored_workload_does_not_decide_the_verdict(tmp_path, ignore, verdict):
    job = migration("Running")
    job["spec"]["schedulerName"] = "volcano"
    report = audit(tmp_path, [*two_nodes(), job], drain="b", ignore=ignore)
    assert verdict == report.verdict
    assert "unknown" == report.cases[0].workloads["default/migrate"].recovery
