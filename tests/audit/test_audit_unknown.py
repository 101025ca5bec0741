"""Whatever is unsupported or missing, and could change an answer, makes it unknown."""

import pytest
from audit_helpers import audit, case_of, find, summary, two_nodes
from audit_objects import HOST, REQUIRED, ZONE, budget, container, mount, node, pod, term, volume, workload

pytestmark = pytest.mark.slow

DELETED = {"deletionTimestamp": "2025-01-01T00:00:00Z"}


def assert_unknown(directory, objects, fragment, **failure):
    case = case_of(directory, objects, **(failure or {"drain": "a"}))
    answer = case.workloads["default/web"]
    assert ("undetermined", "unknown") == (case.verdict.value, answer.recovery)
    assert answer.ready_min < answer.ready_before <= answer.ready_max
    assert fragment in answer.cause.reason


def test_the_unchanged_cluster_survives(tmp_path):
    assert audit(tmp_path, two_nodes(), drain="a")
    assert audit(tmp_path, two_nodes(), lose="a")


@pytest.mark.parametrize(
    ("spec", "fragment"),
    [
        ({"schedulerName": "volcano"}, "the scheduler volcano"),
        ({"resourceClaims": [{"name": "gpu"}]}, "dynamic resource allocation"),
        ({"schedulingGates": [{"name": "quota"}]}, "scheduling gates"),
        ({"workloadRef": {"name": "gang"}}, "gang scheduling"),
        ({"tolerations": [{"key": "tier", "operator": "Gt", "value": "1"}]}, "compare numbers"),
        ({"volumes": [{"name": "data", "ephemeral": {}}]}, "type ephemeral"),
        ({"volumes": [{"name": "data", "awsElasticBlockStore": {}}]}, "type awsElasticBlockStore"),
        ({"volumes": mount("data")}, "the claim data is not in the dump"),
        ({"nodeName": "a"}, "sets nodeName"),
    ],
)
def test_unsupported_pod_spec(tmp_path, spec, fragment):
    assert_unknown(tmp_path, two_nodes(**spec), fragment)


def test_unsupported_pod_that_does_not_move_changes_nothing(tmp_path):
    assert audit(tmp_path, [*two_nodes(), *workload("other", ["b"], schedulerName="volcano")], drain="a")


def test_unsupported_pod_may_still_take_the_last_room(tmp_path):
    big = {"containers": [container(3)]}
    objects = [*two_nodes(**big), *workload("other", ["a"], schedulerName="volcano", **big)]
    answer = case_of(tmp_path, objects, drain="a").workloads["default/web"]
    assert (0, 1) == (answer.ready_min, answer.ready_max)
    assert answer.recovery != "always"


def test_partner_that_may_stay_pending(tmp_path):
    affinity = {"podAffinity": {REQUIRED: [term(HOST, app="other")]}}
    objects = [*two_nodes(affinity=affinity), *workload("other", ["a"], schedulerName="volcano")]
    assert_unknown(tmp_path, objects, "depends on default/other")


def test_claim_without_its_volume(tmp_path):
    assert_unknown(tmp_path, [*two_nodes(volumes=mount("data")), volume("data")[0]], "is not in the dump")


def test_unbound_claim(tmp_path):
    claim, _ = volume("data")
    del claim["spec"]["volumeName"]
    assert_unknown(tmp_path, [*two_nodes(volumes=mount("data")), claim], "is not bound")


def test_volume_may_stay_attached_to_a_lost_node(tmp_path):
    objects = [*two_nodes(volumes=mount("data")), *volume("data")]
    assert_unknown(tmp_path, objects, "may stay attached", lose="a")
    assert audit(tmp_path, objects, lose="a", out_of_service=True)
    assert audit(tmp_path, [*objects[:-2], *volume("data", mode="ReadWriteMany")], lose="a")


def test_volume_that_another_pod_has_mounted(tmp_path):
    objects = [*two_nodes(volumes=mount("data")), *volume("data"), pod("backup", "b", volumes=mount("data"))]
    assert_unknown(tmp_path, objects, "several pods use the claim")


@pytest.mark.parametrize("kind", ["podAffinity", "podAntiAffinity"])
def test_namespace_selector_needs_the_namespaces(tmp_path, kind):
    selector = term(HOST, app="other") | {"namespaceSelector": {"matchLabels": {"team": "red"}}}
    objects = [
        *two_nodes(affinity={kind: {REQUIRED: [selector]}}),
        *workload("other", ["b"], namespace="red"),
    ]
    assert_unknown(tmp_path, objects, "namespaceSelector")
    objects.append({"kind": "Namespace", "metadata": {"name": "red", "labels": {"team": "red"}}})
    expected = "always" if kind == "podAffinity" else "never"
    assert expected == case_of(tmp_path, objects, drain="a").workloads["default/web"].recovery


def test_pod_that_may_return_to_the_lost_node(tmp_path):
    objects = two_nodes(tolerations=[{"operator": "Exists", "effect": "NoSchedule"}])
    assert_unknown(tmp_path, objects, "again and again", lose="a")


def test_missing_controller(tmp_path):
    objects = two_nodes()
    objects.remove(find(objects, "ReplicaSet", "web"))
    assert_unknown(tmp_path, objects, "ReplicaSet is not in the dump")


@pytest.mark.parametrize(
    "reference", [{"kind": "Job"}, {"kind": "StatefulSet", "apiVersion": "apps.kruise.io/v1beta1"}]
)
def test_other_controller(tmp_path, reference):
    objects = [node("a"), node("b"), pod("web-0", "a", owner=("ReplicaSet", "web"))]
    objects[-1]["metadata"]["ownerReferences"][0] |= reference
    assert_unknown(tmp_path, objects, "is not modelled")


@pytest.mark.parametrize(
    ("part", "change", "fragment"),
    [
        ("metadata", DELETED, "being deleted"),
        ("spec", {"replicas": 1}, "scaled down"),
        ("spec", {"replicas": 3}, "has not created all"),
    ],
)
def test_controller_that_is_not_at_rest(tmp_path, part, change, fragment):
    objects = [node("a"), node("b"), *workload("web", ["a", "a"])]
    find(objects, "ReplicaSet", "web")[part] |= change
    assert_unknown(tmp_path, objects, fragment)


def test_stateful_set_in_a_rollout(tmp_path):
    objects = two_nodes(kind="StatefulSet", labels={"controller-revision-hash": "old"})
    find(objects, "StatefulSet", "web")["status"]["updateRevision"] = "new"
    assert_unknown(tmp_path, objects, "rolled out")


def test_pods_that_differ_from_their_template(tmp_path):
    objects = two_nodes()
    find(objects, "ReplicaSet", "web")["spec"]["template"]["spec"]["nodeSelector"] = {HOST: "b"}
    find(objects, "Pod", "web-0")["spec"]["tolerations"].append({"key": "old", "operator": "Exists"})
    assert_unknown(tmp_path, objects, "differ from its template")


def test_finalizer(tmp_path):
    objects = two_nodes(kind="StatefulSet")
    find(objects, "Pod", "web-0")["metadata"]["finalizers"] = ["example.com/hold"]
    assert_unknown(tmp_path, objects, "finalizer")
    assert "unknown" == case_of(tmp_path, objects, drain="a").drain


def test_pod_that_a_finalizer_already_keeps_terminating(tmp_path):
    """``kubectl drain`` waits for a terminating pod like for any other."""
    objects = [*two_nodes(), pod("held", "a")]
    objects[-1]["metadata"] |= DELETED | {"finalizers": ["example.com/hold"]}
    assert "unknown" == case_of(tmp_path, objects, drain="a").drain


def test_pod_that_the_scheduler_refused_for_another_reason(tmp_path):
    objects = [node("a"), node("b"), *workload("web", ["a", None])]
    refusal = {"type": "PodScheduled", "status": "False", "reason": "Unschedulable"}
    find(objects, "Pod", "web-1")["status"]["conditions"] = [refusal]
    assert_unknown(tmp_path, objects, "the scheduler has refused")


def test_budget_of_a_controller_that_is_not_in_the_dump(tmp_path):
    pods = [pod(f"web-{host}", host, owner=("Rollout", "web"), labels={"app": "web"}) for host in "ab"]
    objects = [node("a"), node("b"), *pods, budget("web", {"app": "web"}, maxUnavailable=1)]
    assert "unknown" == case_of(tmp_path, objects, drain="a").drain


def without_pods(objects):
    return [item for item in objects if item["kind"] == "Node"]


def without_node_status(objects):
    return [*objects, node("c") | {"status": {}}]


@pytest.mark.parametrize("cut", [without_pods, without_node_status])
def test_incomplete_dump_leaves_every_case_unknown(tmp_path, cut):
    report = audit(tmp_path, cut(two_nodes()))
    assert {"undetermined"} == {case.verdict.value for case in report.cases}
    assert {"unknown", None} == {case.drain for case in report.cases}
    assert "The dump is incomplete" in str(report)


def test_node_that_is_not_in_the_dump_is_the_only_unknown_failure(tmp_path):
    report = audit(tmp_path, [*two_nodes(), pod("stray", "c")])
    assert ["lose c"] == [case.name for case in report.cases if case.verdict.value != "holds"]
    assert ("undetermined", True) == (report.verdict, "but not those nodes" in str(report))


def test_stray_pod_leaves_its_workload_and_its_budget_unknown(tmp_path):
    objects = [node("a"), node("b"), *workload("web", ["a", "c"]), *workload("other", ["a"])]
    case = case_of(tmp_path, [*objects, budget("web", {"app": "web"}, minAvailable=1)], drain="a")
    answers = [case.workloads[f"default/{name}"].recovery for name in ("web", "other")]
    assert ("unknown", ["unknown", "always"]) == (case.drain, answers)


@pytest.mark.parametrize(
    "spec",
    [
        {"affinity": {"podAntiAffinity": {REQUIRED: [term(ZONE, app="stray")]}}},
        {"topologySpreadConstraints": [term(HOST, app="web")]},
    ],
)
def test_stray_pod_leaves_related_placements_unknown(tmp_path, spec):
    stray = pod("agent", "c", owner=("DaemonSet", "agent"), labels={"app": "stray"})
    assert audit(tmp_path, [*two_nodes(), stray], drain="a")
    assert_unknown(tmp_path, [*two_nodes(**spec), stray], "a node that is not in the dump")


def test_workload_without_its_pods_is_unknown_in_every_case(tmp_path):
    objects = [*two_nodes(), workload("other", ["a"])[0] | {"status": {"readyReplicas": 1}}]
    for case in audit(tmp_path, objects).cases:
        assert ["default/other"] == [answer.name for answer in case.affected if answer.is_unknown]
        assert case.drain in {"completes", None}
    guarded = [*objects, budget("other", {"app": "other"}, minAvailable=1)]
    assert "unknown" == case_of(tmp_path, guarded, drain="b").drain


def test_stateful_set_that_is_not_in_the_dump_still_waits_for_a_lost_pod(tmp_path):
    objects = [item for item in two_nodes(kind="StatefulSet") if item["kind"] != "StatefulSet"]
    assert (0, 0, "never") == summary(case_of(tmp_path, objects, lose="a").workloads["default/web"])
    assert_unknown(tmp_path, objects, "StatefulSet is not in the dump")


def test_owner_that_is_no_controller_may_replace_a_pod(tmp_path):
    objects = [node("a"), node("b"), pod("web", "a", owner=("Database", "main"))]
    del objects[-1]["metadata"]["ownerReferences"][0]["controller"]
    assert_unknown(tmp_path, objects, "may replace it")


def managed(selector, **metadata):
    item = budget("web", selector, minAvailable=1)
    item["metadata"] |= metadata
    return item


OWNED = {"ownerReferences": [{"apiVersion": "example.com/v1", "kind": "Database", "name": "main"}]}


def test_operator_may_relax_its_budget(tmp_path):
    case = case_of(tmp_path, [*two_nodes(), managed({"app": "web"}, **OWNED)], drain="a")
    assert ("unknown", True) == (case.drain, "unless the operator of its Database" in case.causes[0].reason)


def test_managed_budget_that_allows_the_eviction_is_no_doubt(tmp_path):
    objects = [node("a"), node("b"), *workload("web", ["a", "b"]), managed({"app": "web"}, **OWNED)]
    assert audit(tmp_path, objects, drain="a")


def test_managed_budget_does_not_hide_one_that_blocks(tmp_path):
    fixed = [*workload("db", ["a"]), budget("db", {"app": "db"}, minAvailable=1)]
    case = case_of(tmp_path, [*two_nodes(), managed({"app": "web"}, **OWNED), *fixed], drain="a")
    assert ("blocks", ["default/db"]) == (case.drain, [cause.subject for cause in case.causes])


def test_longhorn_instance_manager_goes_with_its_node(tmp_path):
    labels = {"longhorn.io/component": "instance-manager"}
    manager = pod("manager", "a", owner=("InstanceManager", "manager"), labels=labels)
    manager["metadata"]["ownerReferences"][0]["apiVersion"] = "longhorn.io/v1beta2"
    objects = [*two_nodes(), manager]
    assert audit(tmp_path, objects)
    case = case_of(tmp_path, [*objects, managed(labels)], drain="a")
    assert ("unknown", True) == (case.drain, "unless Longhorn" in case.causes[0].reason)


def test_drain_may_stop_at_a_pod_with_a_finalizer(tmp_path):
    """If it does, the bare pod on the next node is never evicted."""
    objects = [*two_nodes(), node("c"), pod("bare", "b")]
    find(objects, "Pod", "web-0")["metadata"]["finalizers"] = ["example.com/hold"]
    assert (0, 1) == summary(case_of(tmp_path, objects, drain="a,b").workloads["default/bare"])[:2]


def test_stray_pod_may_be_in_any_zone(tmp_path):
    objects = [node("a", "x"), node("b", "y"), *workload("other", "a"), *workload("web", "c")]
    assert ["holds", "undetermined"] == [
        audit(tmp_path, objects, lose=lost).verdict for lost in ("a", "zone=x")
    ]
