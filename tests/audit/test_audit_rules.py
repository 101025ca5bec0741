"""Rules of Kubernetes that generated clusters reach rarely or never."""

import pytest
from audit_helpers import case_of, find, summary, two_nodes
from audit_objects import REQUIRED, budget, container, node, node_selector, workload
from audit_oracle import Oracle

pytestmark = pytest.mark.slow


def web(directory, objects, **failure):
    return summary(case_of(directory, objects, **failure).workloads["default/web"])


def test_first_cordon_precedes_every_other_step(tmp_path):
    objects = [
        node("a"),
        node("b"),
        *workload("web", ["b", None]),
        budget("web", {"app": "web"}, minAvailable=2),
    ]
    assert {True} == Oracle(objects, drain=["a"]).outcomes(100).completed
    assert "completes" == case_of(tmp_path, objects, drain="a").drain


def test_shared_budget_shrinks_while_a_stateful_set_has_no_pod(tmp_path):
    """The disruption controller adds up the scales of only those controllers that have a pod."""
    shared = {"tier": "shared"}
    objects = [
        node("a"),
        node("b", cpu=1),
        *workload("web", ["a", "b"], labels=shared),
        *workload("db", ["a"], kind="StatefulSet", labels=shared),
        budget("shared", shared, maxUnavailable=1),
    ]
    truth = Oracle(objects, drain=["a"]).outcomes(100)
    assert True in truth.completed, "both pods leave, although neither is replaced"
    assert "blocks" != case_of(tmp_path, objects, drain="a").drain


@pytest.mark.parametrize(
    ("size", "lost", "least"),
    [(3, 2, 1), (4, 3, 0), (6, 3, 1), (20, 10, 1), (20, 11, 0), (50, 40, 0), (51, 40, 1)],
)
def test_eviction_stops_in_a_small_unhealthy_zone(tmp_path, size, lost, least):
    """ComputeZoneState needs more than two unready nodes and 55%. A zone of over 50 nodes only slows down."""
    names = [f"n{number}" for number in range(size)]
    objects = [*(node(name, "x") for name in names), *workload("web", ["n0"])]
    assert (least, 1) == web(tmp_path, objects, lose=names[:lost])[:2]


@pytest.mark.parametrize(
    ("selector", "recovery"),
    [
        (node_selector("cores", "7", operator="Gt"), "always"),
        (node_selector("cores", "8", operator="Gt"), "never"),
        (node_selector("cores", "10", operator="Lt"), "always"),
        (node_selector("absent", operator="Exists"), "never"),
        (node_selector("absent", operator="DoesNotExist"), "always"),
        ({"nodeSelectorTerms": [{}]}, "never"),
        (
            {
                "nodeSelectorTerms": [
                    {"matchFields": [{"key": "metadata.name", "values": ["a"], "operator": "In"}]}
                ]
            },
            "never",
        ),
    ],
)
def test_node_affinity(tmp_path, selector, recovery):
    objects = two_nodes(affinity={"nodeAffinity": {REQUIRED: selector}})
    objects[1] = node("b", labels={"cores": "8"})
    assert recovery == web(tmp_path, objects, drain="a")[2]


@pytest.mark.parametrize(("protocol", "recovery"), [("TCP", "never"), ("UDP", "always")])
def test_host_network_takes_the_container_ports(tmp_path, protocol, recovery):
    listener = container(ports=[{"containerPort": 53, "hostPort": 53, "protocol": protocol}])
    objects = two_nodes(hostNetwork=True, containers=[container(ports=[{"containerPort": 53}])])
    assert recovery == web(tmp_path, [*objects, *workload("dns", ["b"], containers=[listener])], drain="a")[2]


def test_node_whose_taint_is_tolerated_only_for_a_while_is_no_refuge(tmp_path):
    """The scheduler ignores tolerationSeconds, so the pod is bound there and evicted again and again."""
    objects = two_nodes(
        tolerations=[{"key": "retiring", "operator": "Exists", "tolerationSeconds": 5, "effect": "NoExecute"}]
    )
    objects[1] = node("b", taints=[{"key": "retiring", "effect": "NoExecute"}])
    assert "unknown" == web(tmp_path, objects, drain="a")[2]


def test_replacement_may_lack_a_label_that_was_added_to_its_predecessor(tmp_path):
    """Without the label, the first replacement does not count for the budget, which keeps the other pod."""
    objects = [
        node("a"),
        node("b"),
        *workload("web", ["a", "a"]),
        budget("web", {"role": "voter"}, minAvailable=1),
    ]
    for name in ("web-0", "web-1"):
        find(objects, "Pod", name)["metadata"]["labels"]["role"] = "voter"
    assert "completes" != case_of(tmp_path, objects, drain="a").drain
