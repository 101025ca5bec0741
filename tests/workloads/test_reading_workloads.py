"""What the parameter ``workloads`` takes, what it keeps of a manifest, and what it refuses."""

import json

import pytest
from hypothesis import given
from hypothesis import strategies as st
from team_manifests import (
    HOST,
    REQUIRED,
    SHOP,
    ZONE,
    apart,
    autoscaler,
    budget,
    claim,
    deployment,
    manifest,
    mounting,
    spread,
    stateful_set,
    term,
    tolerating,
    write,
)

from seatrial import Cluster, WrongUsage, audit_cluster
from seatrial.model.kubernetes.workloads import FOREVER, Constraint, ConstraintKind, Workload
from seatrial.scenarios.kubernetes.whole.own_workloads import WORKLOADS, _write, own_workloads

SHOP_TEXT = "api=3+spread:zone,billing=1,postgres=3+stateful+apart:zone"
APART_TEXT = "a=1+apart:host:of@b,b=1+apart:host:of@a"
NAMED_X = {"matchLabels": {"kubernetes.io/metadata.name": "x"}}
PORT = {"containers": [{"name": "main", "ports": [{"containerPort": 80, "hostPort": 80}]}]}


def budget_of_all(spare):
    return manifest("policy/v1", "PodDisruptionBudget", "all", selector={}, maxUnavailable=spare)


def read(value):
    return WORKLOADS.validate(value, {})


@pytest.mark.parametrize(
    ("objects", "expected"),
    [
        (SHOP, SHOP_TEXT),
        ([deployment("a"), autoscaler("a", 4)], "a=4"),
        ([deployment("a", 2), autoscaler("a", 4)], "a=2"),
        ([deployment("a"), autoscaler("a", 4, "StatefulSet")], "a=1"),
        ([deployment("a", namespace="shop"), autoscaler("a", 4)], "a=4"),
        ([deployment("a", 0)], "a=0"),
        ([deployment("a", **spread("a", HOST, required=False, maxSkew=2))], "a=1+prefer-spread:host:skew@2"),
        ([deployment("a", **spread("a", ZONE, minDomains=3))], "a=1+spread:zone:domains@3"),
        ([deployment("a", **spread("a", ZONE, nodeTaintsPolicy="Honor"))], "a=1+spread:zone:ready:workers"),
        ([deployment("a", **spread("a", HOST), nodeSelector={"pool": "x"})], "a=1+spread:host:workers"),
        (
            [deployment("a", **spread("a", HOST), nodeSelector={"kubernetes.io/os": "linux"})],
            "a=1+spread:host",
        ),
        ([deployment("a", **spread("nobody", HOST))], "a=1"),
        ([deployment("a", **spread("a", "rack", required=False))], "a=1"),
        ([deployment("a", **apart("a", ZONE, required=False))], "a=1+prefer-apart:zone"),
        ([deployment("a", **apart("b", HOST)), deployment("b")], APART_TEXT),
        ([deployment("a", namespace="x", **apart("b", HOST)), deployment("b", namespace="y")], "a=1,b=1"),
        ([deployment("a", namespace="x", **apart("b", HOST)), deployment("b")], APART_TEXT),
        ([deployment("a", **apart("b", HOST)), deployment("b", namespace="x")], APART_TEXT),
        ([deployment("a", **apart("a", ZONE, namespaces=["x"]))], "a=1+apart:zone"),
        ([deployment("a", **apart("a", ZONE, namespaceSelector=NAMED_X))], "a=1+apart:zone"),
        ([deployment("a", namespace="y", **apart("a", ZONE, namespaceSelector=NAMED_X))], "a=1"),
        ([deployment("a", **spread("a", HOST), nodeSelector={ZONE: "eu-1a"})], "a=1+spread:host"),
        ([stateful_set("a", 3), stateful_set("b", 3), budget_of_all(1)], "a=3+stateful,b=3+stateful"),
        (
            [stateful_set("a", 3), stateful_set("b", 3), budget_of_all(2)],
            "a=3+stateful+needs:2,b=3+stateful+needs:2",
        ),
        ([deployment("a", **PORT), deployment("b", **PORT)], "a=1+apart:host:of@a@b,b=1+apart:host:of@a@b"),
        ([deployment("a", **mounting("data")), claim("data", "ReadWriteOnce")], "a=1+volume:host"),
        ([deployment("a", **mounting("data"))], "a=1+volume:host"),
        ([deployment("a", **mounting("data")), claim("data", "ReadWriteMany")], "a=1"),
        ([deployment("a", **tolerating(30))], "a=1+tolerates:30"),
        ([deployment("a", **tolerating(None))], "a=1+tolerates:forever"),
        ([deployment("a", tolerations=[{"operator": "Exists"}])], "a=1+tolerates:forever"),
        ([deployment("a", tolerations=[{"key": "gpu", "operator": "Exists"}])], "a=1"),
        ([stateful_set("a", 3), budget("a", minAvailable=2)], "a=3+stateful+needs:2"),
        ([stateful_set("a", 5), budget("a", maxUnavailable="30%")], "a=5+stateful+needs:3"),
        ([stateful_set("a", 1), budget("a", maxUnavailable=1)], "a=1+stateful"),
        ([deployment("a", 3), budget("a", minAvailable=2)], "a=3"),
        ([stateful_set("a", fields={"podManagementPolicy": "Parallel"})], "a=1+stateful+parallel"),
        ([deployment("a", namespace="x"), deployment("a", 2, namespace="y")], "a.x=1,a.y=2"),
        ([deployment("a"), stateful_set("a")], "a.deployment.default=1,a.statefulset.default=1+stateful"),
        ([deployment("writes")], "writes.default=1"),
        ([{"apiVersion": "v1", "kind": "List", "items": [deployment("a")]}], "a=1"),
        ([{"Pulled": "example.org/chart:1"}, None, deployment("a"), deployment("a")], "a=1"),
    ],
)
def test_a_manifest_is_reduced_to_its_rules(tmp_path, objects, expected):
    assert expected == read(write(tmp_path, *objects))


def test_files_directories_and_lists_give_the_same_workloads(tmp_path):
    files = [write(tmp_path, item, name=f"k8s/{index}/app.yml") for index, item in enumerate(reversed(SHOP))]
    write(tmp_path, {"replicaCount": 7}, name="k8s/values.yaml")
    write(tmp_path, deployment("old"), name="k8s/.backup/app.yaml")
    (tmp_path / "k8s/README.md").write_text("# Not: [yaml")
    (tmp_path / "shop.json").write_text(json.dumps({"kind": "List", "items": SHOP}), encoding="utf-16")
    for value in (tmp_path / "k8s", files, ",".join(map(str, files)), str(tmp_path / "shop.json")):
        assert read(value) == SHOP_TEXT


def test_typed_anti_affinity_repels_in_both_directions():
    assert read("a=1+apart:host:of@b,b=1") == APART_TEXT


def test_a_changed_file_is_read_again(tmp_path):
    assert read(write(tmp_path, deployment("a", 1))) == "a=1"
    assert read(write(tmp_path, deployment("a", 2))) == "a=2"


@pytest.mark.parametrize("value", [{"b": 1, "a": 3}, "a=3,b=1", "b=1, a = 3", "a=3 b=1", "a=3，b=1"])
def test_names_with_numbers(value):
    assert read(value) == "a=3,b=1"


NAMES = st.sampled_from(["a", "b.c-d"])
RULES = st.builds(
    Constraint,
    st.sampled_from([ConstraintKind.SPREAD, ConstraintKind.VOLUME]),  # anti-affinity would become mutual
    st.booleans(),
    st.sets(NAMES, min_size=1).map(sorted).map(tuple),
    *(st.booleans(), st.integers(1, 9), st.integers(1, 9), st.booleans(), st.booleans()),
)
TRAITS = st.tuples(
    *(st.integers(0, 20), st.booleans(), st.booleans(), st.none() | st.integers(1, 9)),
    st.sampled_from([None, FOREVER, 0, 60]),
    st.sets(RULES, max_size=3).map(sorted).map(tuple),
)


@given(TRAITS, TRAITS)
def test_the_text_holds_every_trait(first, second):
    workloads = (Workload("a", *first), Workload("b.c-d", *second))
    assert workloads == own_workloads({"workloads": read(_write(workloads))})


@pytest.mark.parametrize(
    ("objects", "error"),
    [
        ([deployment("a", **spread("a", "rack"))], r"app.yaml: Deployment default/a: .*\[0\].topologyKey is"),
        (
            [deployment("a", **apart("a", "rack"))],
            rf"app.yaml: .*podAntiAffinity.{REQUIRED}\[0\].topologyKey",
        ),
        (
            [deployment("a", affinity={"podAffinity": {REQUIRED: [term("a", HOST)]}})],
            f"podAffinity.{REQUIRED}",
        ),
        ([deployment("a", nodeName="node-7")], "spec.template.spec.nodeName is a required rule"),
        (
            [
                deployment(
                    "a", namespace="x", **apart("a", HOST, namespaceSelector={"matchLabels": {"x": "y"}})
                )
            ],
            "Namespace",
        ),
        ([deployment("a", "{{ .Values.replicas }}")], "spec.replicas must be an integer"),
        ([deployment("a", -1)], "spec.replicas must be at least 0"),
        ([deployment("a", **spread("a", HOST, maxSkew=0))], "maxSkew must be at least 1"),
        ([deployment("a", containers=None)], "containers must be"),
        ([deployment("a", 1), deployment("a", 2)], "defined twice"),
        ([manifest("apps/v1", "DaemonSet", "a")], "app.yaml has no Deployment or StatefulSet"),
        ([], "app.yaml has no Deployment or StatefulSet"),
        ([deployment("a", 101)], "101 pods, but the model takes up to 40 workloads with 100 pods"),
        ([deployment(f"a{number}") for number in range(41)], "41 workloads"),
    ],
)
def test_a_manifest_is_refused_with_its_cause(tmp_path, objects, error):
    with pytest.raises(WrongUsage, match=error):
        read(write(tmp_path, *objects))


@pytest.mark.parametrize(
    ("value", "error"),
    [
        ("api=3,billing", "'billing'; use lowercase Kubernetes names with numbers"),
        ("api=3,api=1", "the name api is taken"),
        ({"Api": 1}, "lowercase"),
        ({"api": 1.5}, "api=1.5"),
        ({"api": True}, "api=True"),
        ({"api": -1}, "api=-1"),
        ({}, "use files or directories of manifests"),
        (3, "use files or directories of manifests"),
        ("api=1+apart:host:of@db", "api refers to db"),
        ("missing.yaml", "missing.yaml cannot be read"),
    ],
)
def test_a_value_is_refused_with_its_cause(value, error):
    with pytest.raises(WrongUsage, match=error):
        read(value)


@pytest.mark.parametrize(
    ("name", "command"), [("Chart.yaml", "helm template"), ("kustomization.yaml", "kustomize")]
)
def test_a_directory_that_needs_rendering_is_refused(tmp_path, name, command):
    write(tmp_path, *SHOP)
    write(tmp_path, {"replicas": []}, name=name)
    with pytest.raises(WrongUsage, match=f"is not rendered; pass the output of .*{command}"):
        read(tmp_path)


@pytest.mark.parametrize("name", ["replicas", "stateful_replicas"])
def test_the_default_workloads_cannot_be_mixed_in(name):
    with pytest.raises(WrongUsage, match="which workloads replaces"):
        Cluster("kubernetes-stacked", workloads={"api": 1}, **{name: 2})


def test_the_audit_points_to_the_check(tmp_path):
    with pytest.raises(WrongUsage, match=r"run seatrial check kubernetes-stacked --workloads .*app.yaml"):
        audit_cluster(write(tmp_path, *SHOP))
