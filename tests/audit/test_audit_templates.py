"""A new pod follows its template, even where the running pod was admitted with something else."""

import pytest
from audit_helpers import audit, case_of, find, two_nodes
from audit_objects import HOST, REQUIRED, container, node, term, workload

SCC = "plugin:SecurityContextConstraint"
GRANTED = {
    "allowPrivilegeEscalation": False,
    "capabilities": {"drop": ["ALL"]},
    "runAsNonRoot": True,
    "runAsUser": 1000650000,
    "seccompProfile": {"type": "RuntimeDefault"},
}
RESTRICTED = [
    {
        "kind": "Namespace",
        "metadata": {"name": "default", "labels": {"pod-security.kubernetes.io/enforce": "restricted"}},
    },
    {"kind": "PriorityClass", "metadata": {"name": "high"}, "value": 1},
]


def template_of(objects, kind="ReplicaSet", name="web"):
    return find(objects, kind, name)["spec"]["template"]["spec"]


def asking(**context):
    return {"containers": [container(securityContext=context)]}


def on_openshift(template, constraint="restricted-v2"):
    objects = two_nodes()
    running = find(objects, "Pod", "web-0")
    running["metadata"]["annotations"] = {"openshift.io/scc": constraint}
    running["spec"] |= asking(**GRANTED)
    template_of(objects).update(template)
    return objects


@pytest.mark.slow
@pytest.mark.parametrize(
    ("template", "field"),
    [
        (asking(privileged=True), "privileged"),
        (asking(runAsUser=1000), "runAsUser"),
        (asking(capabilities={"add": ["NET_ADMIN"]}), "capabilities"),
        ({"initContainers": [container(name="new", securityContext={"runAsUser": 0})]}, "runAsUser"),
        ({"securityContext": {"fsGroup": 0}}, "fsGroup"),
        ({"securityContext": {"seLinuxOptions": {"type": "spc_t"}}}, "seLinuxOptions"),
        ({"containers": [container(ports=[{"hostPort": 80}])]}, "hostPort"),
        ({"hostPID": True}, "hostPID"),
        ({"serviceAccountName": "other"}, "serviceAccountName"),
    ],
)
def test_template_that_asks_for_more_than_openshift_granted(tmp_path, template, field):
    objects = on_openshift(template)
    answer = case_of(tmp_path, objects, lose="a").workloads["default/web"]
    assert "unknown" == answer.recovery
    assert f"({field})" in answer.reason
    audit(tmp_path, objects, lose="a", accept=SCC).assert_survives()


@pytest.mark.parametrize(
    ("template", "constraint", "verdict"),
    [
        ({}, "restricted-v2", "holds"),
        (asking(**GRANTED), "restricted-v2", "holds"),
        (asking(privileged=False, capabilities={"drop": ["KILL"]}), "restricted-v2", "holds"),
        ({"initContainers": [container(name="new")]}, "restricted-v2", "holds"),
        (asking(privileged=True), "restricted-v2", "violated"),
        ({"containers": [container(ports=[{"hostPort": 80}])]}, "restricted-v2", "violated"),
        ({}, "privileged", "violated"),
    ],
)
def test_pod_security_sees_the_template_with_the_defaults_of_openshift(
    tmp_path, template, constraint, verdict
):
    assert verdict == audit(tmp_path, [*on_openshift(template, constraint), *RESTRICTED], lose="a").verdict


@pytest.mark.parametrize(("cpu", "verdict"), [(2, "holds"), (3, "violated")])
def test_job_whose_pod_was_resized_below_its_template(tmp_path, cpu, verdict):
    objects = [node("a"), node("b", cpu=2), *workload("work", "a", kind="Job")]
    job = find(objects, "Job", "work")
    job["apiVersion"] = "batch/v1"
    del job["spec"]["replicas"]
    template_of(objects, "Job", "work")["containers"] = [container(cpu)]
    assert verdict == audit(tmp_path, objects, lose="a").verdict


def test_daemon_whose_template_has_gained_an_anti_affinity(tmp_path):
    objects = [*two_nodes(), *workload("agent", "ab", kind="DaemonSet")]
    audit(tmp_path, objects, rolling=True, surge=True).assert_survives()
    affinity = {"podAntiAffinity": {REQUIRED: [term(HOST, app="web")]}}
    template_of(objects, "DaemonSet", "agent")["affinity"] = affinity
    assert "undetermined" == audit(tmp_path, objects, rolling=True, surge=True).verdict


def test_only_a_dump_with_limit_ranges_shows_whether_a_quota_is_still_met(tmp_path):
    quota = {"kind": "ResourceQuota", "metadata": {"name": "cap"}, "spec": {"hard": {"limits.cpu": 9}}}
    defaults = {"limits": [{"type": "Container", "default": {"cpu": 1}}]}
    limit_range = {"kind": "LimitRange", "metadata": {"name": "defaults"}, "spec": defaults}
    older = [*two_nodes(), quota]
    find(older, "Pod", "web-0")["spec"]["containers"][0]["resources"]["limits"] = {"cpu": 1}
    whole = [*older, find(RESTRICTED, "PriorityClass", "high")]
    verdicts = [
        audit(tmp_path, objects, lose="a").verdict for objects in (older, whole, [*whole, limit_range])
    ]
    assert ["undetermined", "violated", "holds"] == verdicts
    audit(tmp_path, older, lose="a", accept="plugin:ResourceQuota").assert_survives()
