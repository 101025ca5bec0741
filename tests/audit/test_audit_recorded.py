"""Predictions for recorded clusters, against what real Kubernetes did to them."""

import json

import pytest
from audit_helpers import DATA, HARBOR, recorded, summary

from seatrial import audit_cluster

pytestmark = pytest.mark.slow

CLUSTERS = ("harbor", "quarry", "tundra")

PREDICTIONS = {
    "harbor": {
        "lose cp1 north-1 north-2": (None, {"agent": 4, "cache": 2, "db": 2, "edge": 2, "web": 4}),
        "lose north-1": (None, {"agent": 5, "cache": 2, "db": 2}),
        "fence north-1": (None, {"agent": 5}),
        "drain north-1": ("completes", {}),
        "drain north-1 north-2": ("blocks", {"cache": 2, "db": 2, "edge": 2, "web": 5}),
    },
    "quarry": {
        "drain lower-1": ("blocks", {"pinned": 1, "ring": 2}),
        "drain upper-2": ("completes", {"local": 0, "ring": 2}),
        "drain upper-1 upper-2": ("blocks", {"local": 0, "ring": 2}),
        "lose lower-1": (None, {"pinned": 0, "ring": 2}),
    },
    "tundra": {
        "lose moss-1 moss-2 moss-3": (None, {"big": (0, 1), "small": (0, 1)}),
        "lose moss-1 moss-2 moss-3 moss-4": (None, {"big": (0, 1)}),
        "drain moss-1": ("completes", {"big": (0, 1)}),
    },
}
"""The drain, and the ready pods, or their bounds, of each workload that may end with fewer than it had."""

CASES = [(cluster, name) for cluster in CLUSTERS for name in PREDICTIONS[cluster]]


def observations(directory, cluster):
    return json.loads(recorded(directory, f"{cluster}/truth.json").read_text(encoding="utf-8"))


def predict(dump, cluster, name, **options):
    verb, *nodes = name.split()
    options |= {"drain": nodes} if verb == "drain" else {"lose": nodes, "out_of_service": verb == "fence"}
    (case,) = audit_cluster(dump, etcd_members=DATA / cluster / "members.json", **options).cases
    return case


def assert_within(case, observed):
    assert observed["writes"] is case.writes
    for name, pods in observed["pods"].items():
        answer = case.workloads[f"default/{name}"]
        assert answer.ready_min <= pods.get("Ready", 0) <= answer.ready_max, name
    if "drain" in observed:
        has_completed = all(result["drained"] for result in observed["drain"].values())
        assert case.drain != ("blocks" if has_completed else "completes")


@pytest.mark.parametrize("cluster", CLUSTERS)
def test_every_recorded_case_has_a_prediction(tmp_path, cluster):
    assert {"before", *PREDICTIONS[cluster]} == {entry["case"] for entry in observations(tmp_path, cluster)}


@pytest.mark.parametrize(("cluster", "name"), CASES)
def test_prediction_is_exact_and_contains_the_real_outcome(tmp_path, cluster, name):
    case = predict(recorded(tmp_path, f"{cluster}/cluster.json"), cluster, name)
    for observed in observations(tmp_path, cluster):
        if observed["case"] == name:
            assert_within(case, observed)
    changed = {
        key.removeprefix("default/"): low if low == high else (low, high)
        for key, answer in case.workloads.items()
        for low, high in [(answer.ready_min, answer.ready_max)]
        if not low == high == answer.ready_before
    }
    assert PREDICTIONS[cluster][name] == (case.drain, changed)
    assert {"exhausted"} == {answer.method for answer in case.workloads.values()}


@pytest.mark.parametrize(("cluster", "name"), CASES)
def test_incomplete_dump_still_contains_the_real_outcome(tmp_path, cluster, name):
    case = predict(recorded(tmp_path, f"{cluster}/short.yaml"), cluster, name, max_states=1)
    for observed in observations(tmp_path, cluster):
        if observed["case"] == name:
            assert_within(case, observed)


@pytest.mark.parametrize("cluster", CLUSTERS)
def test_json_and_yaml_give_the_same_report(tmp_path, cluster):
    from_json, from_yaml = (
        audit_cluster(recorded(tmp_path, f"{cluster}/{dump}"), etcd_members=DATA / cluster / members)
        for dump, members in (("cluster.json", "members.json"), ("cluster.yaml", "members.txt"))
    )
    assert from_json.as_json() == from_yaml.as_json()


@pytest.mark.parametrize(
    ("cluster", "node", "name"), [("harbor", "north-1", "db"), ("quarry", "upper-2", "local")]
)
def test_missing_volumes_make_only_their_workload_unknown(tmp_path, cluster, node, name):
    (case,) = audit_cluster(recorded(tmp_path, f"{cluster}/short.yaml"), drain=node).cases
    unknown = [answer for answer in case.affected if answer.recovery == "unknown"]
    assert [f"default/{name}"] == [answer.name for answer in unknown]
    assert "pv,pvc" in unknown[0].cause.remedy


def test_blocked_drain_names_every_pod_that_really_stayed(tmp_path):
    (case,) = audit_cluster(recorded(tmp_path, "quarry/cluster.json"), drain="lower-1").cases
    blocked = {cause.reason.split()[0].removeprefix("default/") for cause in case.drain_causes}
    assert {"double", "percent", "pinned", "sick", "single"} == blocked


def test_two_drains_that_each_complete_block_in_turn():
    results = [
        audit_cluster(HARBOR, drain=nodes).cases[0].drain
        for nodes in ("north-1", "north-2", "north-1,north-2")
    ]
    assert ["completes", "completes", "blocks"] == results


def test_out_of_service_lets_everything_recover():
    assert not audit_cluster(HARBOR, lose="north-1")
    assert audit_cluster(HARBOR, lose="north-1", out_of_service=True)


@pytest.mark.parametrize("cluster", CLUSTERS)
def test_damaged_cluster_is_judged_against_its_present_level(tmp_path, cluster):
    report = audit_cluster(recorded(tmp_path, f"{cluster}/after-first-case.json"), drain="cp1")
    observed = observations(tmp_path, cluster)[1]["pods"]
    answers = {name: report.cases[0].workloads[f"default/{name}"] for name in observed}
    for name, answer in answers.items():
        assert answer.ready_min == observed[name].get("Ready", 0) == answer.ready_before, name
    assert any("Already short" in note for note in report.as_json()["notes"])


def test_damaged_harbor_has_no_voter_to_spare(tmp_path):
    dump = recorded(tmp_path, "harbor/after-first-case.json")
    report = audit_cluster(dump, etcd_members=DATA / "harbor" / "members.json")
    assert ["cp1"] == report.as_json()["control_plane"]["voters_down"]
    fatal = {case.name for case in report.cases if case.writes is False}
    assert {"lose cp2", "lose cp3", "lose zone=east", "lose zone=south"} == fatal


def test_fencing_does_not_move_a_zonal_volume(tmp_path):
    dump = recorded(tmp_path, "harbor/after-first-case.json")
    (case,) = audit_cluster(dump, lose="zone=north", out_of_service=True).cases
    assert (2, 2) == summary(case.workloads["default/db"])[:2], "its volume is in the lost zone"


@pytest.mark.parametrize(
    ("seed", "undecided"),
    [
        pytest.param(69, set(), id="webhook on eviction"),
        pytest.param(70, set(), id="preemption for an attachment"),
        pytest.param(71, {"default/shop", "policy/gate"}, id="webhook on binding"),
        pytest.param(72, {"default/shop", "policy/gate"}, id="webhook on nodes"),
        pytest.param(73, set(), id="deleted PriorityClass"),
        pytest.param(74, set(), id="shared volume"),
        pytest.param(76, set(), id="ignored webhook"),
        pytest.param(77, set(), id="default request"),
        pytest.param(81, set(), id="minimum request"),
    ],
)
def test_obstacle_to_recovery_has_the_real_outcome(tmp_path, seed, undecided):
    real = json.loads(recorded(tmp_path, f"obstacles/{seed}/outcome.json").read_text(encoding="utf-8"))
    dump = recorded(tmp_path, f"obstacles/{seed}/cluster.json")
    (case,) = audit_cluster(dump, lose=real["lose"], drain=real["drain"]).cases
    expected = {
        name: (0, 1) if name in undecided else (ready, ready) for name, ready in real["ready"].items()
    }
    assert expected == {name: (answer.ready_min, answer.ready_max) for name, answer in case.workloads.items()}
    assert (real["drain_result"] == "completes") == (case.drain == "completes")


MEMBER_LISTS = {
    "one": (["cp2"], 0, 0, 1),
    "one-and-unstarted-voter": (["81db781229ed11af", "cp2"], 1, 0, 0),
    "three": (["cp1", "cp2", "cp3"], 0, 0, 2),
    "three-one-dead": (["cp1", "cp2", "cp3"], 0, 0, 2),
    "three-and-unstarted-learner": (["cp1", "cp2", "cp3"], 0, 1, 2),
}
"""The voters, and the numbers of voters that are down, of learners, and of nodes whose loss stops writes."""


@pytest.mark.parametrize(
    "file", sorted(path.name for path in (DATA / "etcd").iterdir() if ".status" not in path.name)
)
def test_recorded_member_list(file):
    plane = audit_cluster(HARBOR, etcd_members=DATA / "etcd" / file, drain="cp1").as_json()["control_plane"]
    counts = (len(plane[name]) for name in ("voters_down", "learners", "fatal_nodes"))
    assert MEMBER_LISTS[file.partition(".")[0]] == (sorted(plane["voters"]), *counts)
