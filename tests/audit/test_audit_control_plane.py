"""Whether writes survive, and the smallest sets of nodes and zones that stop them."""

import json
from itertools import combinations
from random import Random

import pytest
from audit_helpers import DATA, HARBOR, audit, audit_excerpt, case_of, find, summary
from audit_objects import control_plane, node, workload

from seatrial import WrongUsage

pytestmark = pytest.mark.slow

WORKERS = [node("a", "x"), node("b", "y"), *workload("web", ["a"])]


def cluster(*components, zones="xyz"):
    nodes = (
        control_plane(f"cp{number}", zone, components=components, address=f"192.0.2.{number}")
        for number, zone in enumerate(zones, 1)
    )
    return [*(item for objects in nodes for item in objects), *WORKERS]


def member(name, host="198.51.100.1", **fields):
    return {"name": name, "peerURLs": [f"https://{host}:2380"], **fields}


def member_list(directory, *members):
    path = directory / "members.json"
    entries = [{"ID": number, **entry} for number, entry in enumerate(members, 1)]
    path.write_text(json.dumps({"members": entries}), encoding="utf-8")
    return path


def plane_of(directory, objects, members=None):
    return audit(directory, objects, etcd_members=members, drain="b").as_json()["control_plane"]


def writes(directory, objects, members, *losses):
    return [case_of(directory, objects, etcd_members=members, lose=lose).writes for lose in losses]


def test_stacked_etcd_is_found_by_its_pods(tmp_path):
    objects = cluster("etcd", "kube-apiserver")
    assert "stacked" == plane_of(tmp_path, objects)["topology"]
    assert [True, True, False] == writes(tmp_path, objects, None, "cp1", "zone=x", "cp1,cp3")


def test_nothing_is_replaced_without_a_quorum(tmp_path):
    case = case_of(tmp_path, cluster("etcd", "kube-apiserver"), lose="cp1,cp2,a", drain="b")
    assert (False, "blocks", "violated") == (case.writes, case.drain, case.verdict.value)
    assert (0, 0, "never") == summary(case.workloads["default/web"])


@pytest.mark.parametrize("component", ["kube-scheduler", "kube-controller-manager"])
def test_nothing_is_replaced_without_a_component(tmp_path, component):
    objects = cluster("etcd", "kube-apiserver", component)
    for name in ("cp2", "cp3"):
        objects.remove(find(objects, "Pod", f"{component}-{name}"))
    case = case_of(tmp_path, objects, lose="cp1,a")
    assert (True, f"no {component} is left") == (case.writes, case.control_plane.reason)
    assert (0, 0, "never") == summary(case.workloads["default/web"])


def test_unready_etcd_pod_does_not_vote(tmp_path):
    objects = cluster("etcd", "kube-apiserver")
    find(objects, "Pod", "etcd-cp2")["status"]["conditions"] = []
    assert [False, True] == writes(tmp_path, objects, None, "cp1", "cp2")


def test_external_etcd(tmp_path):
    objects, members = cluster("kube-apiserver"), member_list(tmp_path, *map(member, ("e1", "e2", "e3")))
    assert "external" == plane_of(tmp_path, objects, members)["topology"]
    losses = ("cp1,cp2", "cp1,cp2,cp3", "e1", "e1,e2", "zone=x")
    assert [True, False, True, False, None] == writes(tmp_path, objects, members, *losses)


def test_mixed_etcd(tmp_path):
    objects, members = cluster("kube-apiserver"), member_list(tmp_path, *map(member, ("cp1", "cp2", "e1")))
    assert "mixed" == plane_of(tmp_path, objects, members)["topology"]
    losses = ("cp1,cp3", "cp1,e1", "zone=z", "zone=x")
    assert [True, False, True, None] == writes(tmp_path, objects, members, *losses)


def test_invisible_etcd_leaves_the_loss_of_its_possible_hosts_unknown(tmp_path):
    objects = cluster("kube-apiserver")
    assert [True, None] == writes(tmp_path, objects, None, "a", "cp1")
    case = case_of(tmp_path, objects, lose="cp1,a")
    assert ("undetermined", "unknown") == (case.verdict.value, case.workloads["default/web"].recovery)


@pytest.mark.parametrize(
    ("labels", "topology", "fragment"),
    [({}, "not found", "not found"), ({"eks.amazonaws.com/nodegroup": "main"}, "managed", "managed by EKS")],
)
def test_control_plane_is_managed_only_if_the_nodes_say_so(tmp_path, labels, topology, fragment):
    report = audit(tmp_path, [*WORKERS, node("c", labels=labels)], lose="a")
    assert (topology, None) == (report.as_json()["control_plane"]["topology"], report.cases[0].writes)
    assert fragment in str(report)


def servers(count, **fields):
    return [*(node(f"cp{number}", **fields) for number in range(1, count + 1)), *WORKERS]


@pytest.mark.parametrize(
    "fields",
    [
        {"labels": {"node-role.kubernetes.io/controlplane": "true"}},
        {"labels": {"kubernetes.io/role": "master"}},
        {"labels": {"node.k0sproject.io/role": "control-plane"}},
        {"labels": {"k8sd.io/role": "control-plane"}},
        {"taints": [{"key": "node-role.kubernetes.io/master", "effect": "NoSchedule"}]},
    ],
)
def test_server_without_pods_is_found_by_its_marks(tmp_path, fields):
    assert [True, False] == writes(tmp_path, servers(1, **fields), None, "a", "cp1")


def test_talos_runs_etcd_on_each_server(tmp_path):
    objects = servers(3, labels={"node-role.kubernetes.io/control-plane": ""})
    for item in objects[:3]:
        item["status"]["nodeInfo"] = {"osImage": "Talos (v1.9.0)"}
    assert [True, False] == writes(tmp_path, objects, None, "cp1", "cp1,cp2")


@pytest.mark.parametrize(
    ("count", "expected"), [(2, [None, False]), (3, [True, False]), (4, [True, None]), (5, [True, None])]
)
def test_microk8s_has_one_voter_or_three(tmp_path, count, expected):
    objects = servers(count, labels={"node.kubernetes.io/microk8s-controlplane": "microk8s-controlplane"})
    assert expected == writes(tmp_path, objects, None, "cp1", "cp1,cp2")


def test_server_that_is_not_in_the_dump_leaves_the_quorum_unknown(tmp_path):
    objects = cluster("etcd", "kube-apiserver")
    objects.remove(find(objects, "Node", "cp3"))
    assert [True, None] == writes(tmp_path, objects, None, "a", "cp1")


def test_learner_does_not_vote(tmp_path):
    members = member_list(tmp_path, member("cp1"), member("cp2"), member("cp3", isLearner=True))
    assert [False, True] == writes(tmp_path, cluster("etcd", "kube-apiserver"), members, "cp1", "cp3")


def test_unstarted_voter_raises_the_quorum(tmp_path):
    members = member_list(tmp_path, *map(member, ("cp1", "cp2", "cp3", "")))
    assert [True, False] == writes(tmp_path, cluster("etcd", "kube-apiserver"), members, "a", "cp1")


@pytest.mark.parametrize("host", ["192.0.2.{}", "cp{}", "CP{}.example.com"])
def test_member_is_matched_by_its_address(tmp_path, host):
    objects = cluster("kube-apiserver")
    members = member_list(tmp_path, *(member(f"m{number}", host.format(number)) for number in (1, 2, 3)))
    assert "stacked" == plane_of(tmp_path, objects, members)["topology"]
    assert [True, False] == writes(tmp_path, objects, members, "zone=x", "cp1,cp2")


def test_unmatched_members_may_be_on_the_nodes_with_etcd_pods(tmp_path):
    members = member_list(tmp_path, *(member(name, "127.0.0.1") for name in ("m1", "m2", "cp3")))
    assert [True, None] == writes(tmp_path, cluster("etcd", "kube-apiserver"), members, "cp1", "cp1,cp2")


def test_endpoint_status_is_not_a_member_list():
    with pytest.raises(WrongUsage, match="is not a member list"):
        audit_excerpt(HARBOR, etcd_members=DATA / "etcd" / "three.status.json")


@pytest.mark.parametrize("seed", range(40))
def test_fatal_sets_are_smallest(tmp_path, seed):
    """Compare them with all subsets, where voters and apiservers are on different nodes and some are down."""
    random = Random(seed)  # noqa: S311  # reproducible
    zones = {f"cp{number}": random.choice("xyzw") for number in range(random.randint(1, 7))}
    voters, servers = (set(random.sample(list(zones), random.randint(1, len(zones)))) for _ in range(2))
    down = {name for name in zones if random.random() < 0.1}
    objects = list(WORKERS)
    for name, zone in zones.items():
        components = [
            part for part, hosts in (("etcd", voters), ("kube-apiserver", servers)) if name in hosts
        ]
        objects += control_plane(name, zone, components=components, ready=name not in down)

    def is_fatal(lost):
        return 2 * len(voters - down - lost) <= len(voters) or servers <= down | lost

    plane = plane_of(tmp_path, objects)
    for key, unit_of in (("fatal_nodes", {name: name for name in zones}), ("fatal_zones", zones)):
        units = sorted(set(unit_of.values()))
        fatal = [
            list(chosen)
            for size in range(len(units) + 1)
            for chosen in combinations(units, size)
            if is_fatal({name for name in zones if unit_of[name] in chosen})
        ]
        assert plane[key] in fatal
        assert len(fatal[0]) == len(plane[key])


@pytest.mark.parametrize("extra", [member("cp0"), member("old", "192.0.2.3")], ids=["no node", "same node"])
def test_member_without_a_pod_of_its_own_may_be_dead(tmp_path, extra):
    members = member_list(tmp_path, member("cp1"), member("cp2"), member("cp3"), extra)
    assert [True, None, False] == writes(
        tmp_path, cluster("etcd", "kube-apiserver"), members, "a", "cp1", "cp1,cp2"
    )


def test_member_whose_pod_is_gone_may_be_dead(tmp_path):
    objects = cluster("etcd", "kube-apiserver")
    objects.remove(find(objects, "Pod", "etcd-cp3"))
    members = member_list(tmp_path, member("cp1"), member("cp2"), member("cp3"))
    assert [None, True] == writes(tmp_path, objects, members, "cp1", "cp3")


@pytest.mark.parametrize("has_pods", [True, False])
@pytest.mark.parametrize(("status", "expected"), [("False", True), ("Unknown", False)])
def test_a_control_plane_needs_no_network_plugin(tmp_path, has_pods, status, expected):
    objects = cluster("etcd", "kube-apiserver", zones="x") if has_pods else cluster(zones="x")
    message = "container runtime network not ready: NetworkReady=false reason:NetworkPluginNotReady"
    find(objects, "Node", "cp1")["status"]["conditions"] = [
        {"type": "Ready", "status": status, "message": message}
    ]
    assert [expected] == writes(tmp_path, objects, None, "b")


def test_a_static_pod_is_known_by_its_name_whatever_its_labels(tmp_path):
    objects = cluster("etcd", "kube-apiserver", "kube-scheduler")
    for name in ("cp1", "cp2", "cp3"):
        pod = find(objects, "Pod", f"kube-scheduler-{name}")
        pod["metadata"]["labels"] = {"app": "vendor"}
        if name != "cp1":
            pod["status"]["conditions"] = []
    assert "no kube-scheduler is left" == case_of(tmp_path, objects, lose="cp1").control_plane.reason


@pytest.mark.parametrize(("count", "verdict"), [(1, "violated"), (2, "violated"), (3, "holds")])
def test_each_external_voter_is_lost_by_default(tmp_path, count, verdict):
    names = [f"etcd{number}" for number in range(count)]
    members = member_list(tmp_path, *map(member, names), member("etcd-new", isLearner=True))
    objects = [*cluster("kube-apiserver", zones=[None] * 3), node("a"), node("b")]
    report = audit(tmp_path, objects, etcd_members=members)
    assert [f"lose {name}" for name in names] == [case.name for case in report.cases if "etcd" in case.name]
    assert verdict == report.verdict


def test_voter_on_a_node_without_a_network_plugin_is_lost_by_default(tmp_path):
    objects = cluster("etcd", "kube-apiserver", zones=[None])
    condition = {"type": "Ready", "status": "False", "message": "NetworkPluginNotReady"}
    find(objects, "Node", "cp1")["status"]["conditions"] = [condition]
    assert ["lose cp1"] == [case.name for case in audit(tmp_path, objects).cases if not case.writes]


def test_assumptions_are_listed_below_the_verdict(tmp_path):
    assert [
        "HOLDS. The cluster survives the failure tried (drain a).",
        "This result assumes that:",
        "  - the control plane (not found) keeps working",
        "  - there are no disruption budgets",
        "  - the cluster has only the nodes and pods that were dumped",
    ] == str(audit(tmp_path, WORKERS, drain="a")).splitlines()[:5]
    assumptions = " ".join(audit_excerpt(HARBOR, drain="north-1").as_json()["assumptions"])
    assert "control plane" not in assumptions
    assert "budgets" not in assumptions


def test_recovery_from_a_loss_states_the_eviction_delay(tmp_path):
    toleration = {"operator": "Exists", "effect": "NoExecute", "tolerationSeconds": 7200}
    objects = [node("a"), node("b"), *workload("web", ["a"], tolerations=[toleration])]
    assert "eviction delay of 7,200 s" in " ".join(str(audit(tmp_path, objects, lose="a")).split())
    assert "eviction" not in str(audit(tmp_path, objects, drain="a"))


@pytest.mark.parametrize("label", ["app", "component", "k8s-app"])
@pytest.mark.parametrize("component", ["etcd", "kube-scheduler"])
def test_workload_does_not_stand_in_for_a_static_pod(tmp_path, component, label):
    everywhere = {"etcd", "kube-apiserver"} - {component}
    objects = [
        *control_plane("m1", components=[component, *everywhere]),
        *control_plane("m2", components=everywhere),
        *control_plane("m3", components=everywhere),
        *workload("other", ["m2", "m3"], namespace="kube-system", labels={label: component}),
    ]
    assert "down" == case_of(tmp_path, objects, lose="m1").impact
