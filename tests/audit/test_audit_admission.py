"""Quotas, Pod Security, webhooks, attachments and Jobs: what keeps a new pod from existing or starting."""

import pytest
from audit_helpers import audit, audit_excerpt, case_of, find, summary, two_nodes
from audit_objects import budget, container, mount, node, pod, volume, workload, write_dump

from seatrial import replay

pytestmark = pytest.mark.slow


def recovery(directory, objects, name="web", **failure):
    return case_of(directory, objects, **(failure or {"lose": "a"})).workloads[f"default/{name}"].recovery


def quota(hard, **spec):
    return {"kind": "ResourceQuota", "metadata": {"name": "cap"}, "spec": {"hard": hard, **spec}}


def of_class(name):
    expression = {"scopeName": "PriorityClass", "operator": "In", "values": [name]}
    return {"scopeSelector": {"matchExpressions": [expression]}}


@pytest.mark.parametrize(
    ("limit", "after_loss", "after_drain"),
    [
        (quota({"count/pods": 1}), "never", "always"),
        (quota({"count/pods": 2}), "always", "always"),
        (quota({"pods": 1, "cpu": 1}), "always", "always"),
        (quota({"requests.cpu": "999m"}), "never", "never"),
        (quota({"limits.memory": "1Gi"}), "unknown", "unknown"),
        (quota({"services": 0, "requests.example.com/gpu": 0}), "always", "always"),
        (quota({"pods": 0}, scopes=["BestEffort"]), "always", "always"),
        (quota({"pods": 0}, scopes=["NotBestEffort", "NotTerminating"]), "never", "never"),
        (quota({"pods": 0}, **of_class("other")), "always", "always"),
        (quota({"pods": 0}, **of_class("mine")), "never", "never"),
        (quota({"count/pods": 2}) | {"status": {"used": {"count/pods": 2}}}, "unknown", "always"),
    ],
)
def test_quota(tmp_path, limit, after_loss, after_drain):
    objects = [*two_nodes(priorityClassName="mine"), limit]
    assert [after_loss, after_drain] == [
        recovery(tmp_path, objects, **{verb: "a"}) for verb in ("lose", "drain")
    ]


def test_finished_pod_counts_as_an_object(tmp_path):
    finished = pod("done", "b") | {"status": {"phase": "Succeeded"}}
    assert "never" == recovery(tmp_path, [*two_nodes(), finished, quota({"count/pods": 2})])


def test_fencing_frees_the_quota(tmp_path):
    assert audit(tmp_path, [*two_nodes(), quota({"count/pods": 1})], lose="a", out_of_service=True)


def test_quota_with_room_for_some_new_pods(tmp_path):
    objects = [node("a"), node("b"), *workload("web", "aab"), quota({"count/pods": 4})]
    assert (1, 3, "unknown") == summary(case_of(tmp_path, objects, lose="a").workloads["default/web"])


def test_refusal_blocks_a_drain_and_replays(tmp_path):
    objects = [node("a"), node("b"), *workload("web", "aa"), budget("web", {"app": "web"}, maxUnavailable=1)]
    report = audit(tmp_path, [*objects, quota({"pods": 0})], drain="a")
    assert "another is not replaced (the quota" in report.cases[0].causes[0].reason
    assert "blocks" == report.cases[0].drain
    assert (
        "the quota default/cap (pods) refuses"
        in replay(report.cases[0].workloads["default/web"].trace).finding
    )


def enforcing(level, version="latest"):
    labels = {
        "pod-security.kubernetes.io/enforce": level,
        "pod-security.kubernetes.io/enforce-version": version,
    }
    return {"kind": "Namespace", "metadata": {"name": "default", "labels": labels}}


HARDENED = {
    "allowPrivilegeEscalation": False,
    "runAsNonRoot": True,
    "seccompProfile": {"type": "RuntimeDefault"},
    "capabilities": {"drop": ["ALL"]},
}


def secured(**context):
    return {"containers": [container(securityContext=HARDENED | context)]}


@pytest.mark.parametrize(
    ("spec", "refusing"),
    [
        (secured(), []),
        ({}, ["restricted"]),
        (secured(runAsUser=0), ["restricted"]),
        (secured(runAsNonRoot=None) | {"securityContext": {"runAsNonRoot": True}}, []),
        (secured(capabilities={"drop": ["ALL"], "add": ["CHOWN"]}), ["restricted"]),
        (secured() | {"volumes": [{"name": "data", "nfs": {}}]}, ["restricted"]),
        (secured() | {"initContainers": [container()]}, ["restricted"]),
        (secured(privileged=True), ["baseline", "restricted"]),
        (secured(capabilities={"add": ["NET_ADMIN"]}), ["baseline", "restricted"]),
        (secured(seccompProfile={"type": "Unconfined"}), ["baseline", "restricted"]),
        (secured() | {"hostNetwork": True}, ["baseline", "restricted"]),
        (secured() | {"volumes": [{"name": "data", "hostPath": {}}]}, ["baseline", "restricted"]),
        (
            secured() | {"securityContext": {"sysctls": [{"name": "kernel.msgmax"}]}},
            ["baseline", "restricted"],
        ),
    ],
)
def test_pod_security(tmp_path, spec, refusing):
    levels = ("privileged", "baseline", "restricted")
    assert refusing == [
        level for level in levels if recovery(tmp_path, [*two_nodes(**spec), enforcing(level)]) == "never"
    ]


def test_pod_security_of_an_older_version(tmp_path):
    objects = two_nodes(**secured(capabilities={}))
    assert ["always", "never"] == [
        recovery(tmp_path, [*objects, enforcing("restricted", version)]) for version in ("v1.21", "v1.22")
    ]


def guarded(hosts, gate=None, **hook):
    """Return web on the node a, and a webhook that pods on `hosts` serve."""
    rule = {"apiGroups": [""], "apiVersions": ["v1"], "operations": ["CREATE"], "resources": ["pods"]}
    hook = {
        "name": "gate",
        "clientConfig": {"service": {"namespace": "default", "name": "gate"}},
        "rules": [rule],
        **hook,
    }
    return [
        *two_nodes(),
        *workload("gate", hosts, **(gate or {})),
        {"kind": "Service", "metadata": {"name": "gate"}, "spec": {"selector": {"app": "gate"}}},
        {"kind": "ValidatingWebhookConfiguration", "metadata": {"name": "gate"}, "webhooks": [hook]},
    ]


ONLY_WEB = {"objectSelector": {"matchLabels": {"app": "web"}}}


@pytest.mark.parametrize(
    ("objects", "expected"),
    [
        (guarded("a"), "never"),
        (guarded("ab"), "always"),
        (guarded("a", failurePolicy="Ignore"), "always"),
        (guarded("a", rules=[{"operations": ["*"], "resources": ["secrets"]}]), "always"),
        (guarded("a", **ONLY_WEB), "always"),
        (guarded("a", {"kind": "StatefulSet"}, **ONLY_WEB), "unknown"),
        (guarded("b", {"unready": [0]}, **ONLY_WEB), "unknown"),
        (guarded("a", matchConditions=[{"name": "some"}]), "unknown"),
        (guarded("a", namespaceSelector={"matchLabels": {"checked": "yes"}}), "unknown"),
        (guarded("a", namespaceSelector={"matchLabels": {"kubernetes.io/metadata.name": "shop"}}), "always"),
    ],
)
def test_webhook(tmp_path, objects, expected):
    assert expected == recovery(tmp_path, objects)


def test_budget_keeps_a_webhook_alive_in_a_rolling_drain(tmp_path):
    assert "undetermined" == audit(tmp_path, guarded("ab"), rolling=True).verdict
    assert audit(tmp_path, [*guarded("ab"), budget("gate", {"app": "gate"}, minAvailable=1)], rolling=True)


def test_report_says_what_it_assumes(tmp_path):
    notes = " ".join(str(audit(tmp_path, two_nodes())).split())
    assert (
        "quotas, namespaces (Pod Security), PriorityClasses, LimitRanges, webhooks, admission policies."
        in notes
    )
    objects = [
        *guarded("ab", clientConfig={"url": "https://localhost:8443"}),
        SYSTEM_CLASS,
        quota({}),
        enforcing("baseline"),
    ]
    text = " ".join(str(audit(tmp_path, objects)).split())
    assert ("stop no new pod: admission policies." in text, "assumed to keep answering: gate" in text) == (
        True,
        True,
    )


def with_disk(source, attached=None):
    objects = [*two_nodes(volumes=mount("data")), *volume("data")]
    objects[-1]["spec"] |= source
    find(objects, "Node", "a")["status"]["volumesAttached"] = [{"name": attached}] if attached else []
    return objects


def csi(driver):
    return {"csi": {"driver": driver, "volumeHandle": "vol-1"}}


@pytest.mark.parametrize(
    ("objects", "expected"),
    [
        (with_disk(csi("disk.example"), "kubernetes.io/csi/disk.example^vol-1"), "never"),
        (with_disk({"gcePersistentDisk": {"pdName": "vol-1"}}, "kubernetes.io/gce-pd/vol-1"), "never"),
        (
            with_disk(
                {"awsElasticBlockStore": {"volumeID": "aws://x/vol-1"}},
                "kubernetes.io/csi/ebs.csi.aws.com^vol-1",
            ),
            "never",
        ),
        (with_disk(csi("files.example")), "always"),
        (with_disk({"nfs": {}}), "always"),
        (with_disk(csi("disk.example"), "kubernetes.io/csi/disk.example^vol-2"), "unknown"),
        (with_disk(csi("ebs.csi.aws.com")), "unknown"),
    ],
)
def test_volume_of_a_lost_node(tmp_path, objects, expected):
    assert expected == recovery(tmp_path, objects)
    assert audit(tmp_path, objects, lose="a", out_of_service=True)


@pytest.mark.parametrize(
    ("limit", "expected"), [({"count": 0}, "never"), ({"count": 1}, "always"), ({}, "always")]
)
def test_attachment_limit(tmp_path, limit, expected):
    drivers = [{"name": "disk.example", "allocatable": limit}]
    objects = [
        *with_disk(csi("disk.example")),
        {"kind": "CSINode", "metadata": {"name": "b"}, "spec": {"drivers": drivers}},
    ]
    assert expected == recovery(tmp_path, objects, drain="a")


def job(hosts="a", failed=0, **spec):
    controller = {"kind": "Job", "metadata": {"name": "web"}, "spec": spec, "status": {"failed": failed}}
    pods = (pod(f"web-{number}", host, owner=("Job", "web")) for number, host in enumerate(hosts))
    return [node("a"), node("b"), controller, *pods]


def on_disruption(action, *earlier):
    rule = {"action": action, "onPodConditions": [{"type": "DisruptionTarget"}]}
    return {"podFailurePolicy": {"rules": [*earlier, rule]}}


@pytest.mark.parametrize(
    ("objects", "after_loss", "after_drain"),
    [
        (job(), "always", "always"),
        (job(backoffLimit=0), "never", "never"),
        (job(failed=5), "always", "always"),
        (job(failed=6), "never", "never"),
        (job(backoffLimitPerIndex=0), "never", "never"),
        (job(podReplacementPolicy="Failed"), "never", "always"),
        (job(backoffLimit=0, **on_disruption("Ignore")), "never", "always"),
        (job(**on_disruption("FailJob")), "never", "never"),
        (job(**on_disruption("Ignore", {"action": "FailJob", "onExitCodes": {}})), "unknown", "unknown"),
        (job("aa", backoffLimit=1), "unknown", "unknown"),
    ],
)
def test_job(tmp_path, objects, after_loss, after_drain):
    assert [after_loss, after_drain] == [
        recovery(tmp_path, objects, **{verb: "a"}) for verb in ("lose", "drain")
    ]


def test_job_that_fails_loses_its_other_pods_too(tmp_path):
    assert 0 == case_of(tmp_path, job("ab", backoffLimit=0), drain="a").workloads["default/web"].ready_min


@pytest.mark.parametrize(
    ("part", "change", "expected"),
    [
        ("metadata", {"deletionTimestamp": "2025-01-01T00:00:00Z"}, "unknown"),
        ("metadata", {"name": "another"}, "unknown"),
        ("status", {"uncountedTerminatedPods": {"failed": ["1"]}}, "never"),
    ],
)
def test_job_in_motion_or_missing(tmp_path, part, change, expected):
    objects = job(backoffLimit=1)
    find(objects, "Job", "web")[part] |= change
    assert expected == recovery(tmp_path, objects)


def test_namespace_that_is_being_deleted(tmp_path):
    closing = enforcing("privileged") | {"status": {"phase": "Terminating"}}
    assert "unknown" == recovery(tmp_path, [*two_nodes(), closing])


def test_node_without_the_driver(tmp_path):
    objects = [
        *with_disk(csi("disk.example")),
        {"kind": "CSINode", "metadata": {"name": "b"}, "spec": {"drivers": None}},
    ]
    assert "unknown" == recovery(tmp_path, objects, drain="a")


def test_disk_that_could_be_shared_read_only_is_still_attached(tmp_path):
    source = csi("disk.example") | {"accessModes": ["ReadWriteOnce", "ReadOnlyMany"]}
    assert "never" == recovery(tmp_path, with_disk(source, "kubernetes.io/csi/disk.example^vol-1"))


def test_webhook_needs_a_pod_that_its_service_selects(tmp_path):
    objects = guarded("ab", {"kind": "StatefulSet"}, **ONLY_WEB)
    find(objects, "Pod", "gate-0")["metadata"]["labels"]["role"] = "leader"
    find(objects, "Service", "gate")["spec"]["selector"]["role"] = "leader"
    assert "unknown" == recovery(tmp_path, objects)


def test_webhook_whose_service_is_gone(tmp_path):
    objects = guarded("b")
    find(objects, "Service", "gate")["metadata"]["name"] = "another"
    assert "unknown" == recovery(tmp_path, objects)


@pytest.mark.parametrize(("hosts", "drain"), [("b", "completes"), ("", "unknown")])
def test_webhook_for_evictions(tmp_path, hosts, drain):
    rule = {"apiGroups": [""], "apiVersions": ["*"], "operations": ["*"], "resources": ["pods/eviction"]}
    case = case_of(tmp_path, guarded(hosts, rules=[rule]), drain="a")
    assert (drain, "always") == (case.drain, case.workloads["default/web"].recovery)


def on(operation, resource, **rule):
    return [
        {"apiGroups": ["*"], "apiVersions": ["*"], "operations": [operation], "resources": [resource], **rule}
    ]


OUTSIDE_SYSTEM = {"namespaceSelector": {"matchLabels": {"kubernetes.io/metadata.name": "default"}}}


@pytest.mark.parametrize(
    ("rules", "selectors", "passing"),
    [
        (on("DELETE", "pods"), ONLY_WEB, "drain rolling"),
        (on("UPDATE", "pods/status"), ONLY_WEB, "drain rolling"),
        (on("UPDATE", "pods/status"), {}, ""),
        (on("UPDATE", "pods"), {}, "lose drain rolling"),
        (on("CREATE", "pods/binding"), {}, ""),
        (on("CREATE", "pods/eviction"), {}, "lose"),
        (on("CONNECT", "pods/*"), {}, "lose drain rolling"),
        (on("UPDATE", "nodes"), OUTSIDE_SYSTEM, "drain"),
        (on("UPDATE", "nodes", scope="Namespaced"), {}, "lose drain rolling"),
        (on("UPDATE", "*/status", scope="Cluster"), {}, "drain rolling"),
        (on("UPDATE", "leases"), {}, ""),
        (on("UPDATE", "leases"), OUTSIDE_SYSTEM, "lose drain rolling"),
        (on("UPDATE", "replicasets"), {}, "lose drain rolling"),
        (on("CREATE", "volumeattachments"), {}, "lose drain rolling"),
        (on("CREATE", "pods") + on("UPDATE", "endpointslices"), ONLY_WEB, ""),
    ],
)
def test_webhook_on_other_requests(tmp_path, rules, selectors, passing):
    objects = guarded("a", rules=rules, **selectors)
    failures = {"lose": "a", "drain": "a", "rolling": True}
    assert passing.split() == [
        verb for verb, value in failures.items() if audit(tmp_path, objects, **{verb: value})
    ]
    assert audit(tmp_path, guarded("ab", rules=rules, **selectors), lose="a")


def test_drain_waits_for_a_deletion_that_a_webhook_refuses(tmp_path):
    objects = guarded("a", {"kind": "StatefulSet"}, rules=on("DELETE", "pods"))
    assert "unknown" == case_of(tmp_path, objects, drain="a").drain


def test_webhook_on_attachments(tmp_path):
    objects = [*guarded("", rules=on("CREATE", "volumeattachments")), *with_disk(csi("disk.example"))]
    assert "unknown" == recovery(tmp_path, objects, drain="a")


@pytest.mark.parametrize(("guards", "expected"), [(["web"], "always"), (["web", "other"], "unknown")])
def test_webhooks_that_need_each_other(tmp_path, guards, expected):
    selector = {"matchExpressions": [{"key": "app", "operator": "In", "values": guards}]}
    objects = guarded("a", objectSelector=selector)
    hooks = objects[-1]["webhooks"]
    service = {"service": {"namespace": "default", "name": "other"}}
    hooks.append(
        hooks[0]
        | {"name": "other", "clientConfig": service, "objectSelector": {"matchLabels": {"app": "gate"}}}
    )
    objects += workload("other", "a")
    objects.append({"kind": "Service", "metadata": {"name": "other"}, "spec": {"selector": {"app": "other"}}})
    assert expected == recovery(tmp_path, objects)


def test_webhook_behind_a_url(tmp_path):
    objects = guarded("b", clientConfig={"url": "https://gate.example"})
    assert "unknown" == recovery(tmp_path, objects)
    assert audit(tmp_path, objects, lose="a", accept=["webhook:gate"])


def test_webhook_selects_the_labels_of_the_template(tmp_path):
    objects = guarded("a", objectSelector={"matchExpressions": [{"key": "skip", "operator": "DoesNotExist"}]})
    find(objects, "Pod", "gate-0")["metadata"]["labels"]["skip"] = "yes"
    assert "never" == recovery(tmp_path, objects)


def priority_class(name, value, **fields):
    return {"kind": "PriorityClass", "metadata": {"name": name}, "value": value, **fields}


SYSTEM_CLASS = priority_class("system-node-critical", 2_000_001_000)
MUTATOR = {
    "kind": "MutatingWebhookConfiguration",
    "metadata": {"name": "inject"},
    "webhooks": [{"name": "inject", "failurePolicy": "Ignore", "rules": on("CREATE", "pods")}],
}


def limit_range(name="range", kind="Container", **cpus):
    item = {"type": kind, **{field: {"cpu": amount} for field, amount in cpus.items()}}
    return {"kind": "LimitRange", "metadata": {"name": name}, "spec": {"limits": [item]}}


def sized(**cpus):
    return {"containers": [{"name": "main", "resources": {part: {"cpu": cpu} for part, cpu in cpus.items()}}]}


@pytest.mark.parametrize(
    ("spec", "more", "expected"),
    [
        (sized(requests=1), [limit_range(default="999m")], "never"),
        (sized(requests=1), [limit_range(default=1)], "always"),
        (sized(), [limit_range(defaultRequest=4)], "always"),
        (sized(), [limit_range(default=5)], "never"),
        (sized(limits=1), [limit_range(default=5)], "always"),
        (sized(requests=1), [limit_range(min=2)], "never"),
        (sized(limits=3), [limit_range(max=2)], "never"),
        (sized(requests=1), [limit_range(max=2)], "always"),
        (sized(requests=1), [limit_range(kind="Pod", max=2)], "never"),
        (sized(requests=1, limits=2), [limit_range(maxLimitRequestRatio=2)], "always"),
        (sized(requests=1, limits=3), [limit_range(maxLimitRequestRatio=2)], "never"),
        (sized() | {"initContainers": [container(3)]}, [limit_range(max=2)], "never"),
        (sized(requests=2), [limit_range(default=3), limit_range("second", default=1)], "unknown"),
        (sized(requests=1), [limit_range(default=2), quota({"limits.cpu": 2})], "always"),
        (sized(requests=1), [limit_range(default=3), quota({"limits.cpu": 2})], "never"),
        (sized(), [limit_range(default=1), quota({"pods": 0}, scopes=["NotBestEffort"])], "never"),
        ({"priorityClassName": "old"}, [], "never"),
        ({"priorityClassName": "old"}, [priority_class("old", 5)], "always"),
        ({"priorityClassName": "old", "priority": 4}, [priority_class("old", 5)], "never"),
        ({}, [priority_class("new", 5, globalDefault=True), quota({"pods": 0}, **of_class("new"))], "never"),
    ],
)
def test_limit_ranges_and_priority_classes(tmp_path, spec, more, expected):
    assert expected == recovery(tmp_path, [*two_nodes(**spec), SYSTEM_CLASS, *more], drain="a")


@pytest.mark.parametrize(
    ("now", "expected"),
    [({"value": 9}, "always"), ({"value": 0}, "never"), ({"value": 9, "preemptionPolicy": "Never"}, "never")],
)
def test_new_pod_preempts_by_its_present_class(tmp_path, now, expected):
    objects = [
        *two_nodes(priorityClassName="high"),
        *workload("batch", "bbbb"),
        priority_class("high", **now),
    ]
    find(objects, "Pod", "web-0")["spec"]["priority"] = 9
    assert expected == recovery(tmp_path, objects)


@pytest.mark.parametrize(
    ("running", "rule"), [(secured(), enforcing("restricted")), (sized(limits=1), quota({"limits.cpu": 9}))]
)
@pytest.mark.parametrize(
    ("more", "expected"), [([SYSTEM_CLASS], "never"), ([SYSTEM_CLASS, MUTATOR], "unknown"), ([], "unknown")]
)
def test_only_the_running_pod_complies(tmp_path, running, rule, more, expected):
    objects = [*two_nodes(), rule, *more]
    find(objects, "Pod", "web-0")["spec"] |= running
    assert expected == recovery(tmp_path, objects)


@pytest.mark.parametrize(("more", "expected"), [([], "always"), ([MUTATOR], "unknown")])
def test_only_the_template_complies(tmp_path, more, expected):
    objects = [*two_nodes(), enforcing("baseline"), SYSTEM_CLASS, *more]
    find(objects, "Pod", "web-0")["spec"] |= secured(privileged=True)
    assert expected == recovery(tmp_path, objects)
    assert audit(tmp_path, objects, lose="a", accept=["plugin:PodSecurity"] if more else [])


EBS = "ebs.csi.aws.com"


def disk(claim):
    objects = volume(claim, mode="ReadWriteMany")
    objects[-1]["spec"]["csi"] = {"driver": EBS, "volumeHandle": claim}
    return objects


def attachment(claim):
    spec = {"attacher": EBS, "nodeName": "b", "source": {"persistentVolumeName": f"pv-{claim}"}}
    return {"kind": "VolumeAttachment", "metadata": {"name": claim}, "spec": spec}


@pytest.mark.parametrize(
    ("neighbours", "needed"),
    [
        ([pod("x", "b", volumes=[{"name": "tmp", "ephemeral": {}}]), *disk("x-tmp")], 2),
        ([pod("x", "b", volumes=[{"name": "old", "awsElasticBlockStore": {"volumeID": "v"}}])], 2),
        ([pod("x", "b", volumes=[{"name": "inline", "csi": {"driver": EBS}}])], 1),
        ([*workload("x", "bb", volumes=mount("both")), *disk("both"), attachment("both")], 2),
        ([*disk("left"), attachment("left")], 2),
        ([pod("x", "b", volumes=mount("data"))], 1),
    ],
)
def test_attachments_of_neighbours(tmp_path, neighbours, needed):
    def with_limit(count):
        drivers = [{"name": EBS, "allocatable": {"count": count}}]
        limit = {"kind": "CSINode", "metadata": {"name": "b"}, "spec": {"drivers": drivers}}
        return recovery(
            tmp_path, [*two_nodes(volumes=mount("data")), *disk("data"), *neighbours, limit], drain="a"
        )

    assert ("never", "always") == (with_limit(needed - 1), with_limit(needed))


@pytest.mark.parametrize(
    ("spec", "status", "expected"),
    [
        ({"template": {"spec": {"nodeName": "a"}}}, {}, "unknown"),
        ({"suspend": True}, {}, "unknown"),
        ({"activeDeadlineSeconds": 60}, {}, "unknown"),
        ({"managedBy": "example.com/queue"}, {}, "unknown"),
        ({"managedBy": "kubernetes.io/job-controller", "suspend": False}, {}, "always"),
        ({"parallelism": 0}, {}, "unknown"),
        ({"parallelism": 2}, {"succeeded": 1}, "unknown"),
        ({"parallelism": 2, "completions": 2}, {"succeeded": 1}, "always"),
        ({}, {"conditions": [{"type": "FailureTarget", "status": "True"}]}, "unknown"),
        ({"podReplacementPolicy": "Failed", "backoffLimit": 1}, {"terminating": 1}, "never"),
        (
            on_disruption("Ignore", {"action": "FailJob", "onPodConditions": [{"type": "Initialized"}]}),
            {},
            "unknown",
        ),
    ],
)
def test_job_that_may_create_no_pod(tmp_path, spec, status, expected):
    objects = job(**spec)
    find(objects, "Job", "web")["status"] |= status
    assert expected == recovery(tmp_path, objects, drain="a")


def test_webhook_without_pods_cannot_be_accepted(tmp_path):
    objects = guarded("", rules=on("CREATE", "pods/eviction"))
    case = case_of(tmp_path, objects, drain="a", accept="webhook:gate")
    assert "unknown" == case.drain
    assert (
        "start its pods, add them and its Service to the dump, or delete its configuration"
        == case.causes[0].remedy
    )


@pytest.mark.parametrize("namespace", ["default", "deleted", "kube-system"])
def test_absent_service_cannot_be_accepted(tmp_path, namespace):
    service = {"namespace": namespace, "name": "absent"}
    objects = guarded("b", rules=on("CREATE", "pods/eviction"), clientConfig={"service": service})
    objects += [{"kind": "Namespace", "metadata": {"name": name}} for name in ("default", "kube-system")]
    assert "unknown" == case_of(tmp_path, objects, drain="a", accept="webhook:gate").drain


EVICTIONS = on("CREATE", "pods/eviction")


@pytest.mark.parametrize(
    ("objects", "failure", "verdict"),
    [
        pytest.param(guarded("b", {"unready": [0]}), {"drain": "a"}, "undetermined", id="no ready pod"),
        pytest.param(guarded("b", {"unready": [0]}, **ONLY_WEB), {"lose": "a"}, "undetermined", id="loss"),
        pytest.param(
            guarded("b", {"unready": [0]}, rules=EVICTIONS), {"drain": "a"}, "undetermined", id="eviction"
        ),
        pytest.param(guarded("a"), {"drain": "a"}, "undetermined", id="gates itself"),
        pytest.param(guarded("ab"), {"rolling": True}, "undetermined", id="gates both of its pods"),
        pytest.param(guarded("a", rules=on("DELETE", "pods")), {"lose": "a"}, "undetermined", id="deletion"),
        pytest.param(guarded("a", rules=EVICTIONS), {"drain": "a"}, "holds", id="short outage"),
        pytest.param(guarded("a", matchConditions=[{"name": "x"}]), {"drain": "a"}, "holds", id="conditions"),
    ],
)
def test_webhook_that_may_stay_down_cannot_be_accepted(tmp_path, objects, failure, verdict):
    is_offered = "pass --accept webhook:gate" in str(audit(tmp_path, objects, **failure).as_json())
    assert (verdict == "holds") == is_offered
    assert verdict == audit(tmp_path, objects, accept="webhook:gate", **failure).verdict


SYNC_FAILED = {"type": "DisruptionAllowed", "status": "False", "reason": "SyncFailed"}


@pytest.mark.parametrize(
    ("status", "drain"),
    [
        ({"observedGeneration": 2}, "completes"),
        ({"observedGeneration": 1}, "unknown"),
        ({}, "unknown"),
        ({"observedGeneration": 2, "conditions": [SYNC_FAILED]}, "unknown"),
    ],
)
def test_budget_whose_status_is_out_of_date(tmp_path, status, drain):
    """See checkAndDecrement in Kubernetes' eviction.go, and failSafe in its disruption.go."""
    guard = budget("web", {"app": "web"}, minAvailable=1) | {"status": status}
    guard["metadata"]["generation"] = 2
    objects = [*map(node, "abc"), *workload("web", "ab"), guard]
    assert drain == case_of(tmp_path, objects, drain="a").drain
    assert audit(tmp_path, objects, drain="c")
    assert audit(tmp_path, objects, lose="a")


@pytest.mark.parametrize(("version", "is_assumed"), [("v1.35.9", False), ("v1.36.0-gke.1", True)])
def test_dump_without_mutating_policies(tmp_path, version, is_assumed):
    objects = two_nodes()
    objects[0]["status"]["nodeInfo"] = {"kubeletVersion": version}
    assert is_assumed == ("- there are no mutating admission policies" in str(audit(tmp_path, objects)))


BLOCKING = budget("web", {"app": "web"}, minAvailable=1)
UNRELATED = budget("other", {"app": "other"}, minAvailable=1)


@pytest.mark.parametrize(
    ("dumped", "skipped", "verdict"),
    [
        ([], BLOCKING, "undetermined"),
        ([], quota({"pods": 0}), "undetermined"),
        ([], pod("bare", "a"), "undetermined"),
        ([], pod("bare", "a") | {"status": {}}, "holds"),
        ([UNRELATED], BLOCKING, "holds"),
        ([UNRELATED], BLOCKING | {"status": {"currentHealthy": 1}}, "undetermined"),
    ],
)
def test_object_without_a_uid_may_be_in_the_cluster(tmp_path, dumped, skipped, verdict):
    objects = [*two_nodes(), *dumped]
    objects[0]["metadata"]["uid"] = "1"
    write_dump(tmp_path, objects)
    file = write_dump(tmp_path, [skipped], "more.json")
    assert verdict == audit_excerpt(tmp_path, drain="a").verdict
    if verdict == "undetermined":
        assert "violated" == audit_excerpt(tmp_path, file, drain="a").verdict
