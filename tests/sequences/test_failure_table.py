"""The answer of ``check --events``: its table, its sentence and its assumptions."""

import json
from functools import partial

import pytest
from attrs import evolve
from searches import check_sequences
from unrendered import report_of_check

from seatrial import Cluster, Fuzz, WrongUsage, check, replay
from seatrial.checker.case import make_case
from seatrial.checker.search.verdict import Limits
from seatrial.checker.sequences import graph_of
from seatrial.checker.trace.file import serialize
from seatrial.model.kubernetes.node.proxy import Proxy
from seatrial.model.kubernetes.spec import proxy_on
from seatrial.model.kubernetes.store.replicated import ReplicatedStore
from seatrial.model.kubernetes.whole.network import Network
from seatrial.scenarios.kubernetes.whole import timers
from seatrial.scenarios.kubernetes.whole.settled_key import coarse_key

pytestmark = pytest.mark.slow

STACKED = "kubernetes-stacked"
EXTERNAL = "kubernetes-external"
LOPSIDED = {"zones": 3, "worker_zones": "a,a,b"}
TINY = {"control_planes": 1, "workers": 2, "cuts": 0}


def report_of(scenario=STACKED, *, events=1, **options):
    return report_of_check(scenario, events=events, **options)


def row_of(report, event):
    (row,) = (row for row in report.survival.table if event in row.events)
    return row


def statuses(report, event):
    return [effect.status for effect in row_of(report, event).effects.values()]


@pytest.fixture(scope="module")
def lopsided():
    return report_of(**LOPSIDED)


def test_losing_all_replicas_is_not_called_no_outage(lopsided):
    cluster = Cluster(STACKED, **LOPSIDED)
    cluster.settle()
    cluster.crash_zone("a")
    assert not cluster.running
    assert "no outage" not in lopsided.survival.sentence
    assert lopsided.survival.interruption.events == ("the zone a is lost",)
    assert lopsided.exit_code == 0
    assert "keeps-serving" not in lopsided.property_statuses()


def test_each_row_has_the_worst_of_all_first_placements(lopsided):
    assert statuses(lopsided, "cp2 dies") == ["pause", "pause", "ok"]
    assert statuses(lopsided, "the zone a is lost") == ["pause", "pause", "down"]
    assert statuses(lopsided, "the zone b is lost") == ["pause", "pause", "reduced"]
    assert statuses(lopsided, "the zone c is lost") == ["pause", "pause", "ok"]
    assert statuses(lopsided, "w3 is cut off") == ["ok", "ok", "reduced"]
    assert row_of(lopsided, "w3 dies").failure == "w1, w2 or w3 dies"


def test_the_json_has_ranges_in_seconds(lopsided):
    table = json.loads(json.dumps(lopsided.as_json()))["survival"]["table"]
    effects = {event: row["effects"] for row in table for event in row["events"]}
    assert effects["cp1 dies"]["writes"]["seconds"] == [0, 81]
    assert effects["cp1 dies"]["new_pods"]["seconds"] == [0, 115]
    assert effects["w1 dies"]["writes"]["seconds"] is None
    assert effects["w1 dies"]["web"]["seconds"] == [329, 380]
    assert effects["the zone b is lost"]["web"]["seconds"] == [329, 495]


def test_each_row_gives_a_trace_of_one_of_its_failures(lopsided):
    """These are a host, a zone and a partition. Only the second takes the application down."""
    for event in ("cp2 dies", "the zone a is lost", "w3 is cut off"):
        row = row_of(lopsided, event)
        replayed = replay(json.loads(serialize(row.trace)))
        assert row.trace.captions[-1].text in row.events
        assert (row["web"].status == "down") == (replayed.finding == "no replica of web serves")


def test_the_balancer_and_its_check_are_named_as_assumptions(lopsided):
    text = " ".join(str(lopsided).split())
    assert "the load balancer never fails" in text
    assert "/readyz" in text


def test_a_balancer_that_can_fail_has_a_row_instead():
    report = report_of(api_endpoint="balancer", **TINY)
    assert statuses(report, "the load balancer dies") == ["fails", "fails", "reduced"]
    cell = "no endpoints until repair: DOWN for an ingress, but serves on stale routes"
    assert cell == row_of(report, "the load balancer dies")["web"].text
    assert "never fails" not in " ".join(report.survival.assumptions)


def test_an_interruption_decides_the_verdict_if_it_is_selected():
    report = check(STACKED, events=1, violates="keeps-serving", replicas=1, **TINY)
    assert (report.exit_code, report.survival.outage) == (12, ("w1 dies",))
    assert report.survival.tolerated == {"host": 0}
    assert replay(report.trace).finding == "no replica of web serves"


def test_the_remedy_for_an_interruption_names_options_that_apply():
    design = {"control-planes": 1, "workers": 2, "cuts": 0}
    report = check_sequences(STACKED, {**design, "stateful-replicas": 1}, events=1, property="keeps-serving")
    text = " ".join(str(report).split())
    assert "--stateful-replicas for db), and keep them apart (--first-nodes)." in text
    better = {**design, "stateful-replicas": 2, "first-nodes": "w1,w2,w1,w2"}
    assert "holds" == check_sequences(STACKED, better, events=1, property="keeps-serving").verdict


def test_the_toleration_changes_only_durations():
    usual = report_of(**TINY)
    short = report_of(toleration=20, **TINY)
    assert (usual.result.states, usual.result.transitions) == (short.result.states, short.result.transitions)
    assert row_of(short, "w1 dies")["web"].text == "1 of 2 for 49 to 100 s"


def test_a_replacement_waits_for_the_grace_period_and_the_toleration():
    wait = timers.replacement(toleration=300, lost_nodes=1)
    assert (wait.low, wait.high) == (329, 380)


def test_exact_spare_capacity_restores_the_replicas():
    report = report_of(capacity=2, **TINY)
    assert row_of(report, "w1 dies")["new_pods"].text == "replicas restored, no room for another pod"


def test_a_failed_goal_leaves_the_answers_of_the_others():
    report = report_of(workers=2, replicas=0, stateful_replicas=2, cuts=0)
    survival = report.survival
    assert survival.goals == {
        "writes-succeed": "holds",
        "new-pod-runs": "holds",
        "replicas-restored": "violated",
    }
    assert survival.sentence.endswith("judged only by writes-succeed and new-pod-runs, survives any 1 host")
    assert row_of(report, "w1 dies")["db"].text == "1 of 2 until repair"


def test_the_remaining_goals_get_an_answer():
    report = report_of(zones=3, replicas=0, stateful_replicas=3, cuts=0, never=["replicas-restored"])
    sentence = report.survival.sentence
    assert sentence.startswith(
        "judged only by writes-succeed and new-pod-runs, survives any 1 host and any 1 zone"
    )
    assert "no outage" not in sentence


def all_workers_are_up(cluster):
    return all(host.is_up for host in cluster.workers)


def test_the_event_that_breaks_an_own_property_is_named():
    survival = report_of(workers=2, replicas=0, properties=[all_workers_are_up]).survival
    assert "all-workers-are-up is violated after: w1 dies" in survival.sentence
    assert survival.tolerated == {"host": 0}


def test_the_outage_says_from_whom_the_member_is_cut_off():
    cluster = Cluster(EXTERNAL, workers=2)
    cluster.partition(["db1"])
    cluster.settle()
    assert cluster.outcomes("write") == {"acknowledged"}
    assert report_of(EXTERNAL, control_planes=2, workers=2, replicas=1).survival.outage == (
        "db1 is cut off from the other etcd members",
    )


def test_four_members_bear_one_isolated_host():
    assert "any 1 isolated host" in report_of(control_planes=4, workers=0, replicas=1).survival.sentence


def test_an_unfinished_first_event_has_no_table():
    report = check_sequences(STACKED, {"control-planes": 1}, events=1, limits=Limits(states=1))
    assert report.survival.table == ()


def test_given_first_nodes_are_the_only_start():
    report = report_of(first_nodes="w2,w2", **TINY)
    assert row_of(report, "w1 dies")["web"].status == "ok"
    assert row_of(report, "w2 dies")["web"].status == "down"


@pytest.mark.parametrize("nodes", ["w1", "w1,w9", "cp1,w1", -1, 1.5])
def test_invalid_first_nodes_are_refused(nodes):
    with pytest.raises(WrongUsage, match="one of w1, w2, w3 per replica, 2 in all"):
        Cluster(STACKED, first_nodes=nodes)


def test_control_planes_that_run_the_pods_and_zones_with_any_names():
    report = report_of(workers=0, control_plane_zones="1,w1,eu-west", cuts=0)
    assert statuses(report, "cp3 dies") == ["pause", "pause", "reduced"]
    assert statuses(report, "the zone w1 is lost") == ["pause", "pause", "reduced"]
    assert "eu-west" in str(report)


@pytest.mark.deep
def test_the_answer_covers_every_first_placement():
    """When three of zone c's five nodes are dead, the node controller stops evicting."""
    hosts = {"control_planes": 7, "control_plane_zones": "a,a,b,b,c,c,c", "workers": 4, "replicas": 1}
    cluster = Cluster(STACKED, worker_zones="c,c,a,b", **hosts)
    cluster.settle()
    for host in ("cp5", "cp6", "w1"):
        cluster.crash(host)
        cluster.settle()
    assert not cluster.running
    report = report_of(worker_zones="a,b,c,c", events=3, cuts=0, host_recoveries=0, **hosts)
    assert report.survival.tolerated["host"] == 2


def test_resume_is_named(run, tmp_path):
    assert "--resume" in run("check", STACKED, "--events=1", "--resume", tmp_path).err


def test_a_second_workload_does_not_push_the_pods_of_the_first_together():
    given = {"control-planes": 1, "workers": 2, "cuts": 0, "replicas": 2, "stateful-replicas": 2}
    report = check_sequences(STACKED, given, events=1, property="keeps-serving")
    assert ("holds", 1) == (report.verdict, row_of(report, "w1 dies")["web"].serving)


def test_a_zone_that_is_cut_off_from_the_balancer_does_not_serve():
    layout = {"control_plane_zones": "a,b,c", "worker_zones": "b,b", "api_endpoint": "balancer"}
    assert "down" == row_of(report_of(**layout, replicas=1, deaths=0), "the zone b is cut off")["web"].status


def test_a_dead_host_joins_no_sides():
    """With a load balancer on one host, users reach only one side."""
    cluster = Cluster(STACKED, control_plane_zones="a,b,c", worker_zones="a,b", api_endpoint="balancer")
    cluster.crash_zone("c")
    cluster.settle()
    assert (
        1
        == row_of(
            report_of(start_from=cluster, categories=["partition"]), "the zones a and b lose their link"
        )["web"].serving
    )


def test_writes_pause_when_the_balancer_loses_a_working_backend():
    layout = {"control_plane_zones": "a,b", "member_zones": "c", "worker_zones": "c", "replicas": 1}
    report = report_of(EXTERNAL, **layout, api_endpoint="balancer", deaths=0)
    assert "pause" == row_of(report, "the zones a and b lose their link")["writes"].status


def p1_is_not_on_w2(cluster):
    return all(pod.node != "w2" for pod in cluster.pods if pod.name == "p1")


def test_a_property_that_reads_names_sees_each_pod_on_each_node():
    report = check(STACKED, events=1, properties=[p1_is_not_on_w2], violates=p1_is_not_on_w2, **TINY)
    assert () == report.survival.violation.events


def test_a_toleration_is_refused_where_nothing_reads_it():
    class Tolerant(Fuzz):
        scenario = STACKED
        parameters = {"toleration": 60}  # noqa: RUF012

    with pytest.raises(WrongUsage, match="toleration only affects"):
        Tolerant().test_keeps_its_properties()
    with pytest.raises(WrongUsage, match="toleration only affects"):
        check(STACKED, toleration=60, deepen=False)


@pytest.mark.quick
def test_states_with_different_stale_routes_are_not_merged():
    states = graph_of(make_case(STACKED, {}), 0).states[0].run.locals
    store = next(local for local in states if isinstance(local, ReplicatedStore))
    network = next(local for local in states if isinstance(local, Network))
    proxy = next(local for local in states if isinstance(local, Proxy) and local.id == proxy_on("w1"))
    keys = set()
    for address in proxy.backends:  # that of its own pod, and that of the other
        stale = evolve(proxy, backends=frozenset({address}))
        keys.add(coarse_key(store, network, [stale if local is proxy else local for local in states]))
    assert 2 == len(keys)


def test_a_cluster_that_is_cut_off_from_its_users_does_not_serve():
    report = report_of(control_plane_zones="a", worker_zones="a,a", deaths=0)
    assert "down" == row_of(report, "the zone a is cut off")["web"].status


def test_an_isolated_worker_is_not_on_the_users_side():
    report = report_of(control_plane_zones="a", worker_zones="a,a", api_endpoint="balancer", deaths=0)
    assert "reduced" == row_of(report, "w1 is cut off")["web"].status


@pytest.mark.parametrize(
    ("layout", "verb", "argument", "event"),
    [
        ({"control_plane_zones": "a,a,b", "worker_zones": "a,a"}, "crash", "cp3", "the zone a is cut off"),
        ({"zones": 3, "worker_zones": "a,b"}, "isolate_zone", "a", "the zone b is cut off"),
        ({"control_planes": 1, "workers": 1, "replicas": 1}, "crash", "cp1", "w1 is cut off"),
    ],
)
def test_an_earlier_failure_does_not_put_users_on_the_side_that_is_cut_off(layout, verb, argument, event):
    cluster = Cluster(STACKED, api_endpoint="balancer", **layout)
    getattr(cluster, verb)(argument)
    cluster.settle()
    assert "down" == row_of(report_of(start_from=cluster), event)["web"].status


def terms_stay_low(cluster):
    return all(member.term < 99 for member in cluster.etcd.members)


def test_a_limit_that_suffices_for_one_placement_still_does():
    goals = ["writes-succeed", "new-pod-runs", "replicas-restored"]
    search = partial(check_sequences, STACKED, events=1, properties=[terms_stay_low], never=goals)
    layout = {"control-planes": 1, "workers": 2, "cuts": 0}
    one = search({**layout, "first-nodes": "w1,w2"})
    report = search(layout, limits=Limits(states=one.result.states + 1))
    assert "holds" == report.verdict
    assert "UNFINISHED" in str(report)
    assert "differ only in names" in report.other_searches[0].purpose
    assert report.cut_short_by  # which makes a whole check incomplete
    assert search(layout).cut_short_by is None


def test_users_reach_one_of_two_workers_that_are_all_that_is_left():
    cluster = Cluster(STACKED, control_plane_zones="a", worker_zones="b,c")
    cluster.isolate_zone("a")
    cluster.settle()
    assert (
        "reduced"
        == row_of(report_of(start_from=cluster, categories=["partition"]), "w1 is cut off")["web"].status
    )
