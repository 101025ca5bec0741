"""What the table of fields does not model is unknown by name, until that name is accepted."""

import sys
from pathlib import Path

import pytest
from audit_helpers import audit, case_of, find, two_nodes
from audit_objects import HOST, budget, container, mount, node, node_selector, pod, volume, workload

pytestmark = pytest.mark.slow

sys.path.insert(0, str(Path(__file__).parents[2]))

from conformance.schema import default_plugins, differences
from seatrial.core.errors import WrongUsage

GATED = {"readinessGates": [{"conditionType": "example.com/ready"}]}


def assert_named(directory, objects, name, **failure):
    failure = failure or {"drain": "a"}
    report = audit(directory, objects, **failure)
    assert "undetermined" == report.verdict
    assert f"--accept {name}" in str(report.as_json())
    audit(directory, objects, accept=name, **failure).assert_survives()


@pytest.mark.parametrize("place", ["template", "pod"])
@pytest.mark.parametrize(
    ("spec", "name"),
    [
        (GATED, "readinessGates"),
        ({"novel": False}, "novel"),
        ({"hostUsers": False}, "hostUsers"),
        ({"runtimeClassName": "kata"}, "runtimeClassName"),
        ({"containers": [container(imagePullPolicy="Never")]}, "containers.imagePullPolicy"),
        ({"affinity": {"nodeAffinity": {"novel": {}}}}, "affinity.nodeAffinity.novel"),
        ({"securityContext": {"sysctls": [{"name": "net.core.somaxconn"}]}}, "securityContext.sysctls.name"),
        ({"volumes": [{"name": "v", "hostPath": {"type": "Socket"}}]}, "volumes.hostPath.type"),
        ({"volumes": [{"name": "v", "ephemeral": {}}]}, "volumes.ephemeral"),
        (
            {"topologySpreadConstraints": [{"whenUnsatisfiable": "Novel"}]},
            "topologySpreadConstraints.whenUnsatisfiable",
        ),
    ],
)
def test_field_of_a_pod(tmp_path, place, spec, name):
    objects = two_nodes()
    template = find(objects, "ReplicaSet", "web")["spec"]["template"]
    (template if place == "template" else find(objects, "Pod", "web-0"))["spec"] |= spec
    assert_named(tmp_path, objects, f"pod.{name}")
    assert audit(tmp_path, objects, drain="b")


@pytest.mark.parametrize(
    ("kind", "item", "prefix"),
    [
        ("ReplicaSet", "web", "replicaset"),
        ("Node", "a", "node"),
        ("Node", "b", "node"),
        ("PodDisruptionBudget", "web", "budget"),
    ],
)
def test_field_of_another_object(tmp_path, kind, item, prefix):
    objects = [*two_nodes(), budget("web", {"app": "web"}, maxUnavailable=1)]
    find(objects, kind, item)["spec"]["novel"] = 1
    assert_named(tmp_path, objects, f"{prefix}.novel")


def test_node_with_another_operating_system(tmp_path):
    objects = two_nodes(os={"name": "linux"})
    assert audit(tmp_path, objects, drain="a")
    objects.append(node("c", labels={"kubernetes.io/os": "windows"}))
    assert "undetermined" == audit(tmp_path, objects, drain="a").verdict


def named(kind, name, **fields):
    return {"kind": kind, "metadata": {"name": name}, **fields}


def test_deleted_service_account(tmp_path):
    objects = [*two_nodes(serviceAccountName="web"), named("ServiceAccount", "default")]
    assert_named(tmp_path, objects, "plugin:ServiceAccount")
    assert audit(tmp_path, [*objects, named("ServiceAccount", "web")], drain="a")


def rules(resource):
    return [{"operations": ["CREATE"], "apiGroups": [""], "apiVersions": ["v1"], "resources": [resource]}]


def policy(resource, action="Deny"):
    return [
        named(
            "ValidatingAdmissionPolicyBinding",
            "rule",
            spec={"policyName": "p", "validationActions": [action]},
        ),
        named(
            "ValidatingAdmissionPolicy", "p", spec={"matchConstraints": {"resourceRules": rules(resource)}}
        ),
    ]


@pytest.mark.parametrize("objects", [policy("pods"), policy("pods/eviction"), policy("secrets")[:1]])
def test_admission_policy_that_may_deny(tmp_path, objects):
    assert_named(tmp_path, [*two_nodes(), *objects], "policy:rule")


@pytest.mark.parametrize("objects", [policy("pods", "Warn"), policy("secrets")])
def test_admission_policy_that_cannot_deny(tmp_path, objects):
    assert audit(tmp_path, [*two_nodes(), *objects], drain="a")


def test_field_of_a_webhook(tmp_path):
    hook = {"name": "gate", "failurePolicy": "Ignore", "rules": rules("pods"), "novel": 1}
    objects = [*two_nodes(), named("ValidatingWebhookConfiguration", "gate", webhooks=[hook])]
    assert_named(tmp_path, objects, "webhook.novel")


def test_custom_controller(tmp_path):
    assert_named(tmp_path, [*two_nodes(), pod("db", "a", owner=("Database", "db"))], "controller:Database")


@pytest.mark.quick
def test_accepting_hides_neither_a_violation_nor_another_unknown(tmp_path):
    options = {"drain": "a", "accept": "pod.readinessGates"}
    assert "violated" == audit(tmp_path, two_nodes(nodeSelector={HOST: "a"}, **GATED), **options).verdict
    assert "undetermined" == audit(tmp_path, two_nodes(**GATED, hostUsers=False), **options).verdict


@pytest.mark.parametrize("name", ["pod.readinessGate", "", "budget:default/web"])
def test_name_that_matches_no_unknown_is_refused(tmp_path, name):
    with pytest.raises(WrongUsage, match="the dump has no unknown"):
        audit(tmp_path, [*two_nodes(**GATED), budget("web", {"app": "web"}, minAvailable=1)], accept=name)


def test_budget_of_an_instance_manager(tmp_path):
    manager = pod("im", "a", owner=("InstanceManager", "im"), labels={"im": "a"})
    manager["metadata"]["ownerReferences"][0]["apiVersion"] = "longhorn.io/v1beta2"
    objects = [*two_nodes(), manager, budget("im", {"im": "a"}, minAvailable=1)]
    assert_named(tmp_path, objects, "budget:default/im")
    assert_named(tmp_path, objects, "budget:default/im", rolling=True)
    objects.append(budget("web", {"app": "web"}, minAvailable=1))
    assert "blocks" == case_of(tmp_path, objects, drain="a", accept="budget:default/im").drain


def guarded(namespace):
    common = {"namespace": namespace, "labels": {"app": "guard"}}
    return [
        *(node(name, taints=[{"key": "master", "effect": "NoSchedule"}]) for name in "abc"),
        *(pod(f"etcd-guard-{name}", name, tolerations=[{"operator": "Exists"}], **common) for name in "abc"),
        budget("guard", minAvailable=2, **common),
    ]


def test_guard_pods_return_with_their_nodes(tmp_path):
    objects = guarded("openshift-etcd")
    assert audit(tmp_path, objects)
    assert audit(tmp_path, objects, rolling=True)
    assert_named(tmp_path, objects, "budget:openshift-etcd/guard", rolling=True, surge=True)
    assert "violated" == audit(tmp_path, guarded("default"), rolling=True).verdict


@pytest.mark.parametrize(
    "failure", [{"drain": "a,b"}, {"lose": "a", "drain": "b"}, {"rolling": True, "batch": 2}]
)
def test_guard_pods_still_protect_the_quorum(tmp_path, failure):
    assert "blocks" == case_of(tmp_path, guarded("openshift-etcd"), **failure).drain


@pytest.mark.parametrize(
    "spec",
    [
        {"nodeSelector": {HOST: "a"}},
        {"nodeName": "a"},
        {"tolerations": []},
        {"containers": [container(9)]},
        GATED,
    ],
)
def test_daemon_may_not_run_on_a_surge_node(tmp_path, spec):
    objects = [
        node("a", taints=[{"key": "edge", "effect": "NoSchedule"}]),
        *workload("agent", "a", kind="DaemonSet", tolerations=[{"key": "edge", "operator": "Exists"}]),
    ]
    assert audit(tmp_path, objects, rolling=True, surge=True)
    find(objects, "DaemonSet", "agent")["spec"]["template"]["spec"] |= spec
    assert audit(tmp_path, objects, rolling=True)
    assert "undetermined" == audit(tmp_path, objects, rolling=True, surge=True, fail_on="down").verdict


def test_comparison_with_a_schema_finds_each_kind_of_difference():
    nested = {"$ref": "#/definitions/io.k8s.api.core.v1.Taint"}
    fields = {"effect": {"enum": ["NoSchedule", "Novel"]}, "key": nested, "novel": {}, "value": {}}
    schema = {"definitions": {"io.k8s.api.core.v1.Taint": {"properties": fields}}}
    found = differences(schema, default_plugins("in addition to default enabled ones (Priority, Novel)."))
    assert [
        "Taint: effect has the value Novel, which is not in the table",
        "Taint: key is modelled, but its fields are not in the table",
        "Taint: novel is not in the table",
        "Taint: timeAdded is not in Kubernetes",
    ] == [line for line in found if line.startswith("Taint:")]
    assert "Admission plugins: Novel is not in the table" in found
    assert "Admission plugins: Priority is not in Kubernetes" not in found


def test_admission_policy_whose_bindings_were_not_dumped(tmp_path):
    _, unbound = policy("pods")
    assert_named(tmp_path, [*two_nodes(), unbound], "policy:p")


@pytest.mark.parametrize(
    ("source", "name"),
    [
        ({"hostPath": {"type": "Directory"}}, "hostPath.type"),
        ({"flexVolume": {}}, "flexVolume"),
        ({"novel": {}}, "novel"),
    ],
)
def test_field_of_a_persistent_volume(tmp_path, source, name):
    claim, bound = volume("data")
    bound["spec"] |= source
    objects = [*two_nodes(volumes=mount("data")), claim, bound]
    assert_named(tmp_path, objects, f"volume.{name}")
    bound["spec"]["nodeAffinity"] = {"required": node_selector(HOST, "a", "b")}
    assert (name != "novel") == bool(audit(tmp_path, objects, drain="a"))


@pytest.mark.parametrize("prefix", ["openshift.io", "scheduler.alpha.kubernetes.io"])
def test_node_selector_of_a_namespace(tmp_path, prefix):
    namespace = named("Namespace", "default")
    namespace["metadata"]["annotations"] = {f"{prefix}/node-selector": f"{HOST}=b"}
    assert_named(tmp_path, [*two_nodes(), namespace], "plugin:PodNodeSelector")
    assert audit(tmp_path, [*two_nodes(nodeSelector={HOST: "b"}), namespace], drain="a")


def test_controller_that_reports_a_refused_pod(tmp_path):
    objects = two_nodes()
    condition = {"type": "ReplicaFailure", "status": "True", "reason": "FailedCreate"}
    find(objects, "ReplicaSet", "web")["status"]["conditions"] = [condition]
    assert_named(tmp_path, objects, "status.ReplicaFailure")


def test_report_lists_every_name_of_a_workload(tmp_path):
    notes = audit(tmp_path, two_nodes(**GATED, hostUsers=False), drain="a").as_json()["notes"]
    assert "--accept: pod.hostUsers, pod.readinessGates." in " ".join(notes)
