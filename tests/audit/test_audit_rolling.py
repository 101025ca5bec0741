"""Rolling drains, and the difference between down and degraded."""

import pytest
from audit_helpers import audit, case_of, summary, two_nodes
from audit_objects import (
    HOST,
    REQUIRED,
    budget,
    container,
    control_plane,
    mount,
    node,
    node_selector,
    pod,
    term,
    volume,
    workload,
    write_dump,
)
from console import assert_usage_error, run_in_process

from seatrial import WrongUsage, replay
from seatrial.audit.text import render_text

pytestmark = pytest.mark.slow

APART = {"affinity": {"podAntiAffinity": {REQUIRED: [term(HOST, app="web")]}}}


def one_per_node(names, **limit):
    guard = budget("web", {"app": "web"}, **(limit or {"maxUnavailable": 1}))
    return [*map(node, names), *workload("web", names, **APART), guard]


@pytest.mark.parametrize("size", [3, 30])
def test_one_replica_per_node_survives_an_upgrade(tmp_path, size):
    objects = one_per_node([f"n{number}" for number in range(size)])
    case = case_of(tmp_path, objects, rolling=True)
    assert ("completes", (size, size, "always")) == (case.drain, summary(case.workloads["default/web"]))


def test_two_at_a_time_need_surge_nodes(tmp_path):
    report = audit(tmp_path, one_per_node("abc"), rolling=True, batch=2)
    assert "blocks" == report.cases[0].drain
    assert "another is pending" in replay(report.trace).finding
    assert audit(tmp_path, one_per_node("abc"), rolling=True, batch=2, surge=True)


def test_full_nodes_block_without_surge(tmp_path):
    objects = [*map(node, "ab"), *workload("web", "aabb", containers=[container(2)])]
    objects.append(budget("web", {"app": "web"}, maxUnavailable=1))
    assert ["blocks", "completes"] == [
        case_of(tmp_path, objects, rolling=True, surge=surge).drain for surge in (False, True)
    ]


def test_surge_node_has_the_daemons_of_the_old_one(tmp_path):
    """The replacement asks for more than the old pod did, and would fit only on an empty node."""
    objects = [node("a"), *workload("web", "a"), *workload("agent", "a", kind="DaemonSet")]
    objects[1]["spec"]["template"]["spec"]["containers"] = [container(4)]
    assert "never" == case_of(tmp_path, objects, rolling=True, surge=True).workloads["default/web"].recovery


def test_pinned_pod_returns_to_its_node_unless_that_is_replaced(tmp_path):
    objects = two_nodes(nodeSelector={HOST: "a"})
    assert "Interrupted while their only ready pod moves: default/web" in str(
        audit(tmp_path, objects, rolling=True)
    )
    assert [True, False] == [
        bool(audit(tmp_path, objects, rolling=True, surge=surge)) for surge in (False, True)
    ]


def test_bare_pod_does_not_return(tmp_path):
    report = audit(tmp_path, [*two_nodes(), pod("bare", "b")], rolling=True)
    assert (0, 0, "never") == summary(report.cases[0].workloads["default/bare"])
    assert "a is uncordoned" in str(replay(report.trace))


def test_order_of_the_nodes(tmp_path):
    objects = [*two_nodes(), *control_plane("z"), node("c", unschedulable=True), node("d", ready=False)]
    report = audit(tmp_path, objects, rolling=True)
    assert ("z", "a", "b") == report.cases[0].failure.drained
    assert "Not drained: c, d." in str(report)
    assert ("b", "a") == case_of(tmp_path, objects, rolling=True, drain="b,a").failure.drained


def test_lost_node_uses_up_the_budget(tmp_path):
    assert "blocks" == case_of(tmp_path, one_per_node("abc"), rolling=True, lose="c").drain


def test_only_node_is_drained_and_uncordoned(tmp_path):
    report = audit(tmp_path, [node("a", "x"), *workload("web", "a")])
    assert ("holds", ["rolling drain of a"]) == (report.verdict, [case.name for case in report.cases])
    assert "Losing the only node" in str(report)
    assert not audit(tmp_path, [node("a", "x"), *workload("web", "a")], lose="zone=x")


@pytest.mark.parametrize(
    ("nodes", "options", "is_said"),
    [("a", {}, True), ("a", {"rolling": True}, True), ("a", {"lose": "a"}, False), ("ab", {}, False)],
)
def test_the_first_sentence_says_what_losing_the_only_node_does(tmp_path, nodes, options, is_said):
    report = audit(tmp_path, [*map(node, nodes), *workload("web", "a")], **options)
    first, *_ = render_text(report.findings).splitlines()
    assert is_said == ("losing the only node stops everything" in first.lower())


@pytest.mark.parametrize("option", [("--surge",), ("--batch", "2")])
def test_option_needs_a_rolling_drain(capsys, tmp_path, option):
    assert_usage_error(
        run_in_process(capsys, "audit", write_dump(tmp_path, two_nodes()), *option), "add --rolling"
    )


@pytest.mark.parametrize("options", [{"fail_on": "unknown"}, {"rolling": True, "batch": 0}])
def test_invalid_argument(tmp_path, options):
    with pytest.raises(WrongUsage, match="invalid"):
        audit(tmp_path, two_nodes(), **options)


@pytest.mark.parametrize(
    ("objects", "impact", "verdicts"),
    [
        (two_nodes(), "none", ["holds", "holds"]),
        (one_per_node("ab"), "degraded", ["violated", "holds"]),
        (two_nodes(nodeSelector={HOST: "a"}), "down", ["violated", "violated"]),
        (one_per_node("ab", minAvailable=2), "down", ["violated", "violated"]),
        ([*map(node, "ab"), *workload("web", "ab", schedulerName="x")], "unknown", ["undetermined", "holds"]),
        (two_nodes(schedulerName="x"), "unknown", ["undetermined", "undetermined"]),
    ],
)
def test_impact_and_verdict(tmp_path, objects, impact, verdicts):
    reports = [audit(tmp_path, objects, drain="a", fail_on=level) for level in ("degraded", "down")]
    assert verdicts == [report.verdict for report in reports]
    assert {impact} == {report.as_json()["cases"][0]["impact"] for report in reports}


def test_first_screen_names_each_cause_once_and_outages_first(tmp_path):
    pinned = [item for name in ("x", "y") for item in workload(name, "c", nodeSelector={HOST: "c"})]
    report = audit(tmp_path, [*one_per_node("abc"), *pinned])
    assert ["down"] * 2 + ["degraded"] * 4 == [case.impact for case in report.cases]
    text = str(report)
    down = text.index("Affects: default/x (0 of 1 pods ready), default/y (0 of 1 pods ready)")
    assert down < text.index("Affects: default/web (2 of 3 pods ready)")
    assert 1 == text.count("default/web")


@pytest.mark.parametrize(
    ("value", "source"), [("a", {"csi": {"driver": "lvm"}}), ("disk-7", {"local": {"path": "/d"}})]
)
def test_surge_node_does_not_inherit_a_local_volume(tmp_path, value, source):
    objects = [*two_nodes(volumes=mount("data")), *volume("data", node_selector("storage/node", value))]
    objects[0]["metadata"]["labels"]["storage/node"] = value
    objects[-1]["spec"] |= source
    assert [True, False] == [
        bool(audit(tmp_path, objects, rolling=True, surge=surge)) for surge in (False, True)
    ]


def test_daemons_that_admission_refuses_do_not_reach_surge_nodes(tmp_path):
    labels = {"pod-security.kubernetes.io/enforce": "baseline"}
    objects = [*two_nodes(), *workload("agent", "ab", kind="DaemonSet", hostNetwork=True)]
    objects.append({"kind": "Namespace", "metadata": {"name": "default", "labels": labels}})
    assert audit(tmp_path, objects, rolling=True)
    answer = case_of(tmp_path, objects, rolling=True, surge=True).workloads["default/agent"]
    assert (0, 2, "unknown") == summary(answer)


def test_report_warns_of_interruptions_that_it_does_not_count(tmp_path):
    servers = [item for name in "xyz" for item in control_plane(name)]
    objects = [*servers, *map(node, "ab"), *workload("web", "ab")]
    one, two = (
        " ".join(str(audit(tmp_path, objects, rolling=True, batch=batch)).split()) for batch in (1, 2)
    )
    assert "while the others move: default/web" in one
    assert (False, True) == ("Writes would stop" in one, "Writes would stop while x, y restarted" in two)
    assert (False, True) == tuple("are not restarted, which would stop writes" in text for text in (one, two))


def test_pattern_that_ignores_nothing_is_reported(tmp_path):
    assert "matches no workload: default/wbe." in str(
        audit(tmp_path, two_nodes(), ignore="default/wbe,default/*")
    )
