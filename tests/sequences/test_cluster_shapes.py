"""``check --events`` on other endpoints, spread replicas and a database that needs a majority."""

import re
from collections import Counter
from itertools import product

import pytest
from searches import check_sequences

from seatrial import CheckFailed, Cluster, WrongUsage
from seatrial.checker.case import make_case
from seatrial.checker.search.verdict import Limits
from seatrial.checker.trace.replay import replay
from seatrial.model.kubernetes.api.objects import Pod
from seatrial.model.kubernetes.whole.rules import WholeCluster
from seatrial.scenarios.kubernetes.whole.first_nodes import FIRST_NODES
from seatrial.scenarios.kubernetes.whole.goals import replicas_restored
from seatrial.scenarios.kubernetes.whole.layout import layout_of
from seatrial.scenarios.kubernetes.whole.placements import other_placements

pytestmark = pytest.mark.slow

STACKED = "kubernetes-stacked"
SMALL = {"workers": 2, "replicas": 1}


def survival_of(given, scenario=STACKED, category=None):
    return check_sequences(scenario, given, events=1, categories=category and [category]).survival


def row_with(survival, words):
    return next(row for row in survival.table if any(words in event for event in row.events))


def test_users_reach_both_zones_of_a_cut_link():
    given = {"control-plane-zones": "a,a,b", "worker-zones": "a,b,b,b", "first-nodes": "w1,w2"}
    assert row_with(survival_of(given, category="partition"), "lose their link")["web"].serving == 2


@pytest.mark.parametrize(
    ("nodes", "web", "db"),
    [
        ("w1,w3,w1", "serves", "serves"),
        ("w1,w2,w1", "serves in part for 5 to 9 min", "serves"),
        ("w2,w2,w2", "serves in part for 5 to 9 min", "serves in part until repair"),
    ],
)
def test_replicas_that_a_cut_link_evicts_serve_only_in_part(nodes, web, db):
    given = {"zones": 2, "stateful-replicas": 1, "first-nodes": nodes, "deaths": 0}
    row = row_with(survival_of(given, category="partition"), "lose their link")
    assert (web, db) == (row["web"].text, row["db"].text)


@pytest.mark.parametrize(
    ("zones", "replicas", "node", "count"),
    [("a,a,a,a,b", 5, "w5", 2), ("a,a,a,a,b", 8, "w5", 3)],
)
def test_the_placements_include_that_of_the_scheduler(zones, replicas, node, count):
    """kube-scheduler 1.34.3 puts that many pods on the only node of zone b. `make conformance` checks it."""
    values = make_case(STACKED, {"zones": 3, "worker-zones": zones, "replicas": replicas}).values
    others = other_placements(values, by_host=False, by_name=())
    assert count == max(FIRST_NODES.display_value(value, values).count(node) for value in others)


def test_the_table_covers_the_placement_of_the_scheduler():
    given = {"control-plane-zones": "c", "worker-zones": "a,a,a,a,b", "replicas": 5, "cuts": 0}
    assert "3 of 5 for 5 to 7 min" == row_with(survival_of(given, category="host"), "w5 dies")["web"].text


def test_the_answer_names_the_deployment_of_a_virtual_ip():
    survival = survival_of({**SMALL, "api-endpoint": "vip", "cuts": 0})
    assert re.search(r"static pod\. As a DaemonSet in ARP mode", " ".join(survival.summary))
    assert "kube-vip runs as a static pod" in " ".join(survival.assumptions)


def test_a_majority_must_be_on_one_side_of_a_cut_link():
    given = {"zones": 2, "workers": 2, "replicas": 0, "stateful-replicas": 2, "stateful-quorum": 1}
    assert row_with(survival_of(given, category="partition"), "lose their link")["db"].status == "down"


def test_a_third_zone_without_a_replica_does_not_join_two_halves():
    zones = {"control-plane-zones": "a,b,c", "worker-zones": "a,b"}
    survival = survival_of(
        {**zones, "replicas": 0, "stateful-replicas": 2, "stateful-quorum": 1}, category="partition"
    )
    assert row_with(survival, "a and b lose their link")["db"].status == "down"


def test_either_workload_may_take_the_last_place_in_a_zone():
    given = {"zones": 2, "capacity": 1, "stateful-replicas": 1, "spread-zones": 1, "cuts": 0}
    assert row_with(survival_of(given, category="zone"), "the zone a is lost")["web"].status == "down"


@pytest.mark.parametrize(("endpoint", "seconds"), [("vip", 24), ("per-node", 61), ("keepalived", 40)])
def test_each_endpoint_has_its_own_timers(endpoint, seconds):
    survival = survival_of({"api-endpoint": endpoint, "cuts": 0, **SMALL}, "kubernetes-external")
    assert row_with(survival, "cp1 dies")["writes"].seconds.high == seconds


def test_the_cells_tell_failing_writes_apart():
    conditions = {"quota-alarms": 1, "disk-stalls": 1, "expired-certificates": 1}
    survival = survival_of({"control-planes": 1, **conditions, **SMALL}, "kubernetes-external")
    expected = {
        "cp1 dies": "FAIL until repair",
        "db1 is cut off": "some FAIL until repair",
        "quota": "FAIL until repair, but reads work",
        "db1 stalls": "some FAIL until repair",
        "certificates": "FAIL until repair",
    }
    assert expected == {words: row_with(survival, words)["writes"].text for words in expected}
    assert all(row_with(survival, words)["web"].serving == 1 for words in expected)


def test_zones_that_read_alike_share_a_row():
    table = survival_of({"control-planes": 5, "zones": 3, "cuts": 0, "replicas": 0}, category="zone").table
    assert [row.failure for row in table if "zone" in row.failure] == ["the zone a, b or c is lost"]


@pytest.mark.parametrize(
    ("endpoint", "evicts"), [("fixed", True), ("per-node", False), ("keepalived", False)]
)
def test_agents_outlive_the_server_that_they_registered_with(endpoint, evicts):
    """As k3s-io/k3s#2907 reports."""
    cluster = Cluster(STACKED, api_endpoint=endpoint, workers=1)
    cluster.crash("cp1")
    cluster.settle()
    assert any(pod.phase == "Terminating" for pod in cluster.pods) == evicts


@pytest.mark.parametrize(("endpoint", "is_ready"), [("reliable", False), ("per-node", True)])
def test_a_node_that_balances_by_itself_needs_no_link_to_the_users(endpoint, is_ready):
    cluster = Cluster(STACKED, api_endpoint=endpoint, control_plane_zones="a,a,b", worker_zones="a,b")
    cluster.isolate_zone("a")
    cluster.settle()
    assert cluster["w1"].node.is_ready == is_ready


def test_an_isolated_host_claims_the_address_of_keepalived_too():
    cluster = Cluster(STACKED, api_endpoint="keepalived")
    cluster.isolate("cp1")
    cluster.settle()
    assert cluster.outcomes("write") == {"acknowledged", "timeout"}


def test_a_database_survives_a_node_but_not_the_zone_of_its_majority():
    given = {"worker-zones": "a,a,b,c", "zones": 3, "replicas": 0, "stateful-replicas": 3, "cuts": 0}
    assert survival_of({**given, "first-nodes": "w1,w2,w3"}, category="host").outage == ("w1 dies",)
    crowded = survival_of({**given, "stateful-quorum": 1})
    assert (crowded.outage, crowded.tolerated["host"]) == (("the zone a is lost",), 1)
    assert row_with(crowded, "zone a")["db"].text == "DOWN (1 of 3) until repair"
    spread = survival_of({**given, "stateful-quorum": 1, "spread-zones": 1}, category="zone")
    assert (spread.outage, spread.interruption) == (None, None)


@pytest.mark.parametrize("zones", ["a,a,b", "a,a,b,c", "a,b,b,b"])
@pytest.mark.parametrize("replicas", [2, 3, 4])
def test_the_spread_placements_are_those_of_a_brute_force(zones, replicas):
    given = {"worker-zones": zones, "control-plane-zones": "a,a,a", "replicas": replicas, "spread-zones": 1}
    case = make_case(STACKED, given)
    values = case.scenario.with_defaults(case.parameters)
    zone_of = {f"w{number}": zone for number, zone in enumerate(zones.split(","), 1)}

    def is_even(counts):
        return max(counts) - min(counts) <= 1

    def is_spread(nodes):
        per_zone = Counter(map(zone_of.get, nodes))
        loads = [
            [nodes.count(node) for node in zone_of if zone_of[node] == zone] for zone in zone_of.values()
        ]
        return is_even([per_zone[zone] for zone in zone_of.values()]) and all(map(is_even, loads))

    others = other_placements(values, by_host=True, by_name=())
    found = {tuple(sorted(FIRST_NODES.display_value(value, values).split(","))) for value in others}
    found.add(tuple(sorted(pod.node for pod in layout_of(values).spec.stored[:replicas])))
    assert found == {tuple(sorted(nodes)) for nodes in product(zone_of, repeat=replicas) if is_spread(nodes)}


@pytest.mark.parametrize("spreads", [0, 1])
@pytest.mark.parametrize(("web", "db"), [(1, 1), (2, 3), (3, 2), (4, 2)])
def test_each_workload_starts_as_if_it_were_alone(web, db, spreads):
    def placements(web, db):
        given = {"zones": 2, "replicas": web, "stateful-replicas": db, "spread-zones": spreads}
        case = make_case(STACKED, given)
        layout = layout_of(case.values)
        yield [pod.node for pod in layout.spec.stored[: web + db]]
        for value in other_placements(case.values, by_host=True, by_name=()):
            yield FIRST_NODES.display_value(value, case.values).split(",")

    def distinct(lists):
        return {tuple(sorted(nodes)) for nodes in lists}

    together = list(placements(web, db))
    assert distinct(placements(web, 0)) == distinct(nodes[:web] for nodes in together)
    assert distinct(placements(0, db)) == distinct(nodes[web:] for nodes in together)


def test_with_spread_zones_the_first_two_pods_of_a_zone_may_share_a_node():
    given = {"workers": 2, "replicas": 3, "stateful-replicas": 1, "zones": 2, "spread-zones": 1}
    case = make_case(STACKED, {**given, "worker-zones": "a,a"})
    others = other_placements(case.values, by_host=True, by_name={Pod})
    placements = [FIRST_NODES.display_value(value, case.values).split(",") for value in others]
    assert any(first == second for first, second, *_ in placements)
    assert not any(first == second == third for first, second, third, _ in placements)


@pytest.mark.parametrize(("workers", "web", "db"), [(2, 3, 0), (2, 2, 3), (3, 4, 1)])
def test_named_pods_start_in_every_even_placement(workers, web, db):
    """A property that reads names must see p1 and p2 on one node, if the counts allow that."""
    case = make_case(STACKED, {"workers": workers, "replicas": web, "stateful-replicas": db})
    layout = layout_of(case.values)
    pods = [value for value in layout.spec.stored if isinstance(value, Pod)]
    others = other_placements(case.values, by_host=True, by_name=set(map(type, pods)))
    found = {tuple(FIRST_NODES.display_value(value, case.values).split(",")) for value in others}
    found.add(tuple(pod.node for pod in pods))
    hosts = [f"w{index + 1}" for index in range(workers)]

    def is_even(nodes):
        return max(map(nodes.count, hosts)) - min(map(nodes.count, hosts)) <= 1

    placements = product(hosts, repeat=web + db)
    assert {nodes for nodes in placements if all(map(is_even, (nodes, nodes[:web], nodes[web:])))} == found


DESIGNS_THAT_LOSE_REPLICAS = [
    {"workers": 2, "replicas": 0, "stateful-replicas": 1},  # none is left
    {"workers": 2, "replicas": 1, "stateful-replicas": 3},  # uneven, so the placement matters
    {"workers": 3, "replicas": 2, "stateful-replicas": 4},  # it depends on the other workload's too
    {"workers": 3, "replicas": 3, "stateful-replicas": 2, "capacity": 2},  # no room for a replacement
    {"zones": 3, "worker-zones": "a,b,c,c", "replicas": 1, "stateful-replicas": 3},
]


@pytest.mark.parametrize("given", DESIGNS_THAT_LOSE_REPLICAS, ids=str)
def test_the_headline_has_the_number_in_the_table(given):
    small = {"control-planes": 3 if "zones" in given else 1, "cuts": 0}
    report = check_sequences(STACKED, small | given, events=1, never=["writes-succeed", "new-pod-runs"])
    survival = report.survival
    workload, count = re.match(r"(\w+) has (\d+) of its", survival.cause).groups()
    assert int(count) == row_with(survival, *survival.outage)[workload].serving
    assert survival.cause == report.trace.finding
    assert "the table shows the worst" in " ".join(survival.assumptions)


def test_workers_fill_the_named_zones_and_the_report_says_so():
    survival = survival_of({"control-plane-zones": "dc1,dc1,dc2", "replicas": 0}, category="zone")
    *_, zones, remark = survival.layout
    assert "zone dc1: cp1, cp2, w1, w3; zone dc2: cp3, w2" == zones
    assert remark.startswith("The workers were spread over these zones")
    assert "--control-plane-zones dc1,dc2,a" in survival.remedy


@pytest.mark.parametrize(("spreads", "node"), [(0, "w2"), (1, "w4")])
def test_a_replacement_is_spread_too(spreads, node):
    cluster = Cluster(STACKED, worker_zones="a,a,b,b", zones=2, first_nodes="w1,w3", spread_zones=spreads)
    cluster.crash("w3")
    cluster.settle()
    assert cluster["p3"].node == node


@pytest.mark.parametrize("name", ["spread-zones", "stateful-quorum"])
def test_a_switch_without_effect_is_refused(name):
    with pytest.raises(WrongUsage, match=f"--{name} has no effect"):
        make_case(STACKED, {name: 1})


class SharesAnAddressWhenCrowded(WholeCluster):
    def free_addresses(self, node, sandboxes):
        return self.pod_cidr(node) if len(sandboxes) == 3 else super().free_addresses(node, sandboxes)


def test_a_mutants_bug_after_two_events_is_found_with_merging_and_is_a_real_run():
    given = {"control-planes": 1, "replicas": 3, "cuts": 0, "capacity": 4, "first-nodes": "w1,w2,w3"}
    report = check_sequences(
        STACKED, given, events=2, mutant=SharesAnAddressWhenCrowded, limits=Limits(states=40)
    )
    survival = report.survival
    assert (survival.violation.name, len(survival.violation.events)) == ("addresses-unique", 2)
    assert (survival.events, len(survival.table)) == (1, 2)
    assert "holds" not in survival.goals.values()
    assert replay(report.trace).finding is not None


def test_an_interrupted_search_with_merging_ends_the_check_and_keeps_the_table():
    depths = []

    def interrupt_at_second_events(progress):
        depths.append(progress.depth)
        if progress.depth:
            raise KeyboardInterrupt

    given = {"control-planes": 1, "cuts": 0, **SMALL}
    report = check_sequences(
        STACKED, given, events=2, mutant=SharesAnAddressWhenCrowded, on_progress=interrupt_at_second_events
    )
    assert (report.result.interrupted, sum(depths)) == (True, 1)
    assert (report.survival.events, len(report.survival.table)) == (1, 2)


def test_a_majority_that_is_not_linked_is_not_restored():
    cluster = Cluster(STACKED, workers=3, replicas=2, stateful_replicas=3, stateful_quorum=1)
    cluster.cut("w1", "w2")
    cluster.settle()
    assert replicas_restored(cluster._run.locals) is None
    cluster.crash("w3")
    cluster.settle()
    assert "db has 2 of its 3 replicas" in replicas_restored(cluster._run.locals)


@pytest.mark.parametrize(("endpoint", "status"), [("keepalived", "down"), ("per-node", "ok")])
def test_workers_lose_keepalived_with_their_link_to_a_zone_that_the_others_hear(endpoint, status):
    given = {"control-plane-zones": "a,b,c", "worker-zones": "d", "api-endpoint": endpoint}
    assert (
        row_with(survival_of(given, category="partition"), "a and d lose their link")["web"].status == status
    )


@pytest.mark.parametrize("health_check", ["readyz", "tcp"])
def test_kube_vip_loses_its_lease_over_the_quota(health_check):
    cluster = Cluster(STACKED, api_endpoint="vip", health_check=health_check, **SMALL)
    cluster.exceed_quota()
    cluster.settle()
    assert cluster.read() != "ok"
    cluster.free_space()
    cluster.settle()
    assert cluster.write() == "acknowledged"


def test_a_static_pod_needs_its_runtime():
    cluster = Cluster(STACKED, **SMALL)
    cluster.stop("cp1", "runtime")
    cluster.stop("cp1", "etcd")
    with pytest.raises(WrongUsage, match="its runtime is stopped"):
        cluster.start("cp1", "etcd")
    cluster.start("cp1", "runtime")
    cluster.start("cp1", "etcd")


def test_a_request_needs_a_target():
    cluster = Cluster(STACKED, **SMALL)
    with pytest.raises(WrongUsage, match="invalid target: None"):
        cluster.responders("p1", None)


def test_events_refuse_containers():
    with pytest.raises(WrongUsage, match="--containers has no effect"):
        survival_of({"containers": 2})


class DeletesEagerly(WholeCluster):
    def deletes_immediately(self, pod, *, force):
        return True


@pytest.mark.parametrize("down", [(), ("cp3",)])
def test_a_member_that_is_behind_hides_no_orphan(down):
    cluster = Cluster(STACKED, mutant=DeletesEagerly)
    cluster.settle()
    for host in down:
        cluster.crash(host)
        cluster.settle()
    cluster.scale("web", 1)
    with pytest.raises(CheckFailed, match="no-orphaned-pods"):
        cluster.reconcile("replicaset")


def test_users_lose_keepalived_with_their_link_to_a_control_plane_until_it_dies():
    cluster = Cluster(STACKED, api_endpoint="keepalived", **SMALL)
    cluster.cut("balancer", "cp1")
    cluster.cut("w1", "cp1")
    cluster.settle()
    assert cluster.outage
    assert cluster["w1"].is_cut_off
    cluster.crash("cp1")
    cluster.settle()
    assert cluster.write() == "acknowledged"
    assert not cluster["w1"].is_cut_off
