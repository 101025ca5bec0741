"""Declared features, resizes and dynamic devices, as Kubernetes 1.36 and 1.37 treat them."""

import pytest
from audit_helpers import audit, case_of, find, two_nodes
from audit_objects import HOST, container, node, pod, workload

RESTART_ALL = "RestartAllContainersOnContainerExits"
RULES = {"restartPolicy": "Never", "restartPolicyRules": [{"action": "RestartAllContainers"}]}
INFEASIBLE = {"type": "PodResizePending", "status": "True", "reason": "Infeasible"}


def web(directory, objects, **options):
    return case_of(directory, objects, drain="a", **options).workloads["default/web"]


def declare(objects, **features):
    for name, names in features.items():
        find(objects, "Node", name)["status"]["declaredFeatures"] = names
    return objects


@pytest.mark.quick
@pytest.mark.parametrize(
    ("spec", "feature", "accept"),
    [
        ({"containers": [container(**RULES)]}, RESTART_ALL, ()),
        ({"initContainers": [container(name="init", **RULES)]}, RESTART_ALL, ()),
        (
            {"containers": [container(volumeMounts=[{"bindMountOptions": ["noexec"]}])]},
            "VolumeBindMountOptions",
            (),
        ),
        ({"hostNetwork": True, "hostUsers": False}, "UserNamespacesHostNetworkSupport", "pod.hostUsers"),
    ],
)
def test_pod_needs_a_node_that_declares_its_feature(tmp_path, spec, feature, accept):
    objects = declare(two_nodes(**spec), a=[feature], b=["Other"])
    answer = web(tmp_path, objects, accept=accept)
    assert "never" == answer.recovery
    assert "1 without a feature that it needs" in answer.cause.reason
    assert "always" == web(tmp_path, declare(objects, b=[feature]), accept=accept).recovery


@pytest.mark.parametrize("place", ["template", "pod"])
def test_feature_of_only_the_pod_or_its_template_counts(tmp_path, place):
    objects = declare(two_nodes(), a=[RESTART_ALL])
    template = find(objects, "ReplicaSet", "web")["spec"]["template"]
    (template if place == "template" else find(objects, "Pod", "web-0"))["spec"]["containers"][0] |= RULES
    assert "never" == web(tmp_path, objects).recovery


def test_restarting_one_container_needs_no_feature(tmp_path):
    objects = two_nodes(containers=[container(restartPolicyRules=[{"action": "Restart"}])])
    assert "always" == web(tmp_path, declare(objects, a=[RESTART_ALL])).recovery


def test_feature_is_unknown_if_no_node_declares_any(tmp_path):
    objects = two_nodes(containers=[container(**RULES)])
    assert "unknown" == web(tmp_path, objects).recovery
    assert "always" == web(tmp_path, objects, accept="plugin:NodeDeclaredFeatures").recovery


def test_surge_node_declares_the_features_of_the_old_one(tmp_path):
    objects = declare(two_nodes(containers=[container(**RULES)]), a=[RESTART_ALL])
    assert "always" == web(tmp_path, objects, rolling=True, surge=True).recovery


def test_topology_spread_counts_a_node_without_the_feature(tmp_path):
    """Unlike a node selector, the filter leaves b among the domains, so c may not get a second pod."""
    spread = [{"topologyKey": HOST, "maxSkew": 1, "nodeTaintsPolicy": "Honor"}]
    spread[0]["labelSelector"] = {"matchLabels": {"app": "web"}}
    pods = workload("web", ["a", "c"], containers=[container(**RULES)], topologySpreadConstraints=spread)
    objects = declare([node("a"), node("b"), node("c"), *pods], a=[RESTART_ALL], c=[RESTART_ALL])
    assert "never" == web(tmp_path, objects).recovery


def cpu(cores):
    return {"requests": {"cpu": str(cores)}}


def reported(allocated, applied):
    return {"allocatedResources": {"cpu": str(allocated)}, "resources": cpu(applied)}


def resized(level, wanted, status, *conditions):
    """Return a pod on b that asks for `wanted` cores, as a whole or in a container."""
    main = {"name": "main"}
    sidecar = {"name": "side", "restartPolicy": "Always", "resources": cpu(wanted)}
    spec, status = {
        "pod": ({"resources": cpu(wanted), "containers": [main]}, status),
        "container": ({"containers": [container(wanted)]}, {"containerStatuses": [main | status]}),
        "sidecar": (
            {"containers": [main], "initContainers": [sidecar]},
            {"initContainerStatuses": [{"name": "side", **status}]},
        ),
    }[level]
    other = pod("other", "b", **spec)
    other["status"] |= status
    other["status"]["conditions"] += conditions
    return other


def assert_takes(directory, other, cores):
    """Assert that of the four cores of b, a pod leaves exactly the rest to web."""
    for wanted, recovery in ((4 - cores, "always"), (4.001 - cores, "never")):
        objects = [*two_nodes(containers=[container(f"{wanted:.3f}")]), other]
        assert recovery == web(directory, objects).recovery


@pytest.mark.quick
@pytest.mark.parametrize("level", ["pod", "container", "sidecar"])
@pytest.mark.parametrize(("wanted", "allocated", "applied"), [(3, 1, 1), (1, 3, 1), (1, 1, 3)])
def test_resize_takes_the_largest_amount(tmp_path, level, wanted, allocated, applied):
    deferred = INFEASIBLE | {"reason": "Deferred"}
    assert_takes(tmp_path, resized(level, wanted, reported(allocated, applied), deferred), 3)


@pytest.mark.slow
@pytest.mark.parametrize("level", ["pod", "container", "sidecar"])
@pytest.mark.parametrize(("allocated", "applied"), [(2, 1), (1, 2)])
def test_infeasible_resize_takes_only_what_the_pod_has(tmp_path, level, allocated, applied):
    assert_takes(tmp_path, resized(level, 64, reported(allocated, applied), INFEASIBLE), 2)


def test_infeasible_resize_before_the_condition_existed(tmp_path):
    other = resized("container", 64, reported(1, 1))
    other["status"]["resize"] = "Infeasible"
    assert_takes(tmp_path, other, 1)


def test_container_without_a_status_keeps_its_request(tmp_path):
    assert_takes(tmp_path, resized("container", 3, {}, INFEASIBLE), 3)


def test_status_of_a_pod_counts_without_requests_of_its_own(tmp_path):
    other = pod("other", "b")
    other["status"] |= reported(1, 3)
    assert_takes(tmp_path, other, 3)


def test_replacement_does_not_inherit_an_infeasible_resize(tmp_path):
    objects = two_nodes()
    running = find(objects, "Pod", "web-0")
    running["spec"]["containers"] = [container(64)]
    running["status"]["containerStatuses"] = [{"name": "main", **reported(1, 1)}]
    assert "never" == web(tmp_path, objects).recovery
    running["status"]["conditions"].append(INFEASIBLE)
    assert "always" == web(tmp_path, objects).recovery


@pytest.mark.parametrize(("level", "recovery"), [("container", "never"), ("pod", "always")])
def test_quota_reads_only_the_status_of_containers(tmp_path, level, recovery):
    quota = {"kind": "ResourceQuota", "metadata": {"name": "cap"}, "spec": {"hard": {"cpu": "3"}}}
    objects = [*two_nodes(), resized(level, 1, reported(1, 3)), quota]
    assert recovery == web(tmp_path, objects).recovery


@pytest.mark.slow
def test_extended_resource_from_a_claim_is_unknown(tmp_path):
    """No node lists the resource, because a driver publishes its devices in objects that are not dumped."""
    objects = two_nodes(containers=[{"name": "main", "resources": {"limits": {"example.com/gpu": "1"}}}])
    assert "never" == web(tmp_path, objects).recovery
    claim = {"requestMappings": [{"containerName": "main", "resourceName": "example.com/gpu"}]}
    find(objects, "Pod", "web-0")["status"]["extendedResourceClaimStatus"] = claim
    assert "unknown" == web(tmp_path, objects).recovery
    audit(tmp_path, objects, drain="a", accept="plugin:DynamicResources").assert_survives()
