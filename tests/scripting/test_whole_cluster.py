"""A whole cluster's requests, links, health checks, sizes and operations behave as those of a real one."""

import runpy
from functools import cache
from pathlib import Path

import pytest

from seatrial import CheckFailed, Cluster, NotPossible, WrongUsage, replay
from seatrial.model.kubernetes.mutants.store import (
    FirstEndpointOnly,
)
from seatrial.model.kubernetes.mutants.whole import ForwardAcrossCut, RequestsOutliveHost
from seatrial.model.kubernetes.whole import writes

pytestmark = pytest.mark.slow

INCIDENTS = runpy.run_path(str(Path(__file__).parents[2] / "examples" / "test_kubernetes_incidents.py"))
TOPOLOGIES = pytest.mark.parametrize("topology", ["stacked", "external"])


@cache
def _settled(topology, **parameters):
    cluster = Cluster(f"kubernetes-{topology}", **parameters)
    cluster.settle()
    return cluster


def settled(topology="stacked", **parameters):
    """Return a cluster in which cp1 holds the leases, and the first member leads etcd."""
    return _settled(topology, **parameters).copy()


def not_ready(cluster):
    return [node.name for node in cluster.nodes if not node.is_ready]


def members(cluster):
    return [member.name for member in cluster.etcd.members]


@pytest.mark.parametrize("name", [name for name in INCIDENTS if name.startswith("test_")])
def test_an_incident(name):
    INCIDENTS[name]()


# The write path


@pytest.mark.parametrize("host", ["cp1", "cp3"])
def test_a_write_through_an_isolated_api_server_times_out(host):
    cluster = settled()
    cluster.isolate(host)
    assert ("timeout", "timeout") == (cluster.write(via=host), cluster.read(via=host))
    cluster.heal()
    cluster.settle()
    assert () == cluster.objects


def test_a_request_that_the_balancer_has_forwarded_stays_with_its_api_server():
    cluster = settled()
    cluster.take("user asks balancer: create test object a")
    cluster.take("balancer forwards")
    cluster.isolate("cp1")
    cluster.settle()
    assert () == cluster.objects


@pytest.mark.parametrize(("returning", "objects"), [(("cp2", "cp3"), ()), (("cp1", "cp2"), ("a",))])
def test_a_write_that_timed_out_exists_only_if_its_log_returns(returning, objects):
    cluster = settled()
    cluster.crash("cp2", "cp3")
    assert "timeout" == cluster.write(via="cp1")
    cluster.crash("cp1")
    cluster.restart(*returning)
    cluster.settle()
    assert objects == cluster.objects
    assert not any("request 1 acknowledged" in step for step in cluster.steps)


@pytest.mark.parametrize(
    ("topology", "is_admitted", "objects"),
    [("stacked", False, ()), ("stacked", True, ()), ("external", False, ()), ("external", True, ("a",))],
)
def test_a_restarted_api_server_knows_no_earlier_request(topology, is_admitted, objects):
    cluster = settled(topology)
    cluster.take("user asks balancer")
    cluster.take("balancer forwards")
    if is_admitted:
        cluster.take("admit")
    cluster.crash("cp1")
    cluster.restart("cp1")
    cluster.settle()
    assert objects == cluster.objects
    assert not any("request 1 acknowledged" in step for step in cluster.steps)


def test_a_property_catches_a_write_that_crosses_a_cut():
    cluster = settled(mutant=ForwardAcrossCut)
    cluster.isolate("cp3")
    with pytest.raises(CheckFailed, match="writes-need-a-link: cp3 is cut off"):
        cluster.write(via="cp3")


@TOPOLOGIES
def test_a_property_catches_a_request_that_outlives_its_host(topology):
    cluster = settled(topology, mutant=RequestsOutliveHost)
    for step in ("user asks balancer", "balancer forwards", "admit"):
        cluster.take(step)
    with pytest.raises(CheckFailed, match="requests-die-with-their-host: apiserver-cp1 is down"):
        cluster.crash("cp1")


def test_a_property_catches_an_acknowledgement_without_a_write(monkeypatch):
    monkeypatch.setattr(writes, "effect_of", lambda *_: writes.Result.ACKNOWLEDGED)
    with pytest.raises(CheckFailed, match="acknowledged-is-committed: a was acknowledged"):
        Cluster("kubernetes-stacked").write()


def test_a_scheduler_binds_again_after_a_lost_request():
    cluster = settled("external")
    pod = cluster.create_pod()
    cluster.take("scheduler-cp1 lists")
    cluster.deliver(to="scheduler-cp1")
    cluster.deliver(kind="Bind")
    cluster.crash("db1")
    cluster.settle()
    assert "Running" == cluster[pod].phase


def test_a_mutant_of_the_etcd_client_applies():
    cluster = settled("external", mutant=FirstEndpointOnly)
    cluster.crash("db1")
    assert "timeout" == cluster.write(via="cp1")


# Health


@pytest.mark.parametrize("fault", [lambda c: c.isolate("cp1"), lambda c: c.crash("cp2", "cp3")])
def test_a_host_without_a_quorum_gives_up(fault):
    cluster = settled()
    fault(cluster)
    cluster.settle()
    assert "cp1" not in cluster.balancer
    assert not any(component.is_leader for component in cluster["cp1"].components)
    assert ("failing", {"refused"}) == (cluster["cp1"].api, cluster.outcomes("readyz", "cp1"))
    assert not [step for step in cluster.enabled() if step.startswith("user reads") and step.endswith("cp1")]


def test_a_cached_read_is_stale_at_first_and_then_refused():
    cluster = settled()
    cluster.write()
    cluster.isolate("cp3")
    assert "b" == cluster.write().name
    assert (("a",), ("a", "b")) == (cluster.read("cp3", cached=True).objects, cluster.read().objects)
    cluster.settle()
    assert "refused" == cluster.read("cp3", cached=True)


@pytest.mark.parametrize(("check", "failures"), [("readyz", 0), ("tcp", 2)])
def test_only_a_tcp_check_keeps_an_isolated_api_server_in_the_pool(check, failures):
    cluster = settled(health_check=check)
    cluster.isolate("cp1")
    cluster.settle()
    assert failures == [cluster.write() for _ in range(6)].count("timeout")
    assert failures == [cluster.read() for _ in range(6)].count("timeout")
    assert ["cp1"] == not_ready(cluster)


@pytest.mark.parametrize("member", ["db1", "db3"])
def test_an_isolated_external_member_makes_some_requests_time_out(member):
    cluster = settled("external")
    cluster.isolate(member)
    cluster.settle()
    steps = cluster.steps
    assert {"acknowledged", "timeout"} == cluster.outcomes("write", via="cp2")
    assert (steps, ("cp1", "cp2", "cp3")) == (cluster.steps, cluster.degraded)
    assert 1 == [cluster.write(via="cp2") for _ in range(3)].count("timeout")
    cluster.partition([member])
    cluster.settle()
    assert ((), {"acknowledged"}) == (cluster.degraded, cluster.outcomes("write"))


@pytest.mark.parametrize(("check", "nodes"), [("readyz", ["w1", "w2", "w3"]), ("tcp", [])])
def test_degraded_api_servers_can_all_leave_the_pool(check, nodes):
    cluster = settled("external", health_check=check)
    cluster.isolate("db3")
    cluster.settle_degraded()
    assert nodes == not_ready(cluster)


def test_requests_may_fail_until_the_next_health_check():
    cluster = settled()
    cluster.crash("cp2")
    assert {"acknowledged", "unreachable"} == cluster.outcomes("write")
    cluster.settle()
    assert {"acknowledged"} == cluster.outcomes("write")
    cluster.partition(["balancer"])
    assert "the load balancer reaches no API server that works" == cluster.outage


def test_a_write_may_time_out_until_the_next_election():
    cluster = settled()
    cluster.crash("cp1")
    assert {"acknowledged", "timeout"} == cluster.outcomes("write", via="cp2")


def test_one_client_of_an_isolated_worker_can_reconnect():
    cluster = settled()
    cluster.isolate("w1")
    cluster.take("kubelet-w1 is connected again")
    cluster.add_member("cp4")
    cluster.settle()
    assert (True, []) == (cluster["w1"].is_cut_off, not_ready(cluster))


def test_a_returning_member_does_not_depose_the_leader():
    cluster = settled()
    cluster.cut("cp1", "cp3")
    cluster.settle()
    assert ("cp1", "cp2") == cluster.serving
    cluster.take("time-out", "n3")
    cluster.deliver(to="cp2")
    cluster.heal()
    cluster.settle()
    assert ("cp1", 1) == (cluster.etcd.leader.name, cluster.etcd.leader.term)


# Partitions and zones


def test_two_against_two_has_no_quorum():
    cluster = settled(control_planes=4)
    cluster.partition(["cp1", "cp2"])
    cluster.settle()
    assert (None, "etcd has no quorum: 2 of 4 members are up and connected") == (
        cluster.etcd.leader,
        cluster.outage,
    )
    assert ("unreachable", ("p1", "p2")) == (cluster.write(), cluster.running)
    cluster.partition(["cp1"])
    assert "acknowledged" == cluster.write()


def test_only_the_member_that_reaches_both_others_can_lead():
    cluster = settled(control_planes=5)
    for first, second in [(1, 2), (1, 3), (1, 4), (2, 3), (2, 4), (3, 4)]:
        cluster.cut(f"cp{first}", f"cp{second}")
    cluster.settle()
    assert ("cp5", 5) == (cluster.etcd.leader.name, len(cluster.serving))


@pytest.mark.parametrize(
    ("fault", "nodes"),
    [
        (lambda c: c.cut("w1", "balancer"), ["w1"]),
        (lambda c: c.cut("w1", "cp1"), []),
        (lambda c: c.cut("cp1", "balancer"), []),
        (lambda c: c.partition(["cp1", "w1"]), ["cp1", "w1"]),
        (lambda c: c.partition(["cp1", "balancer"]), ["cp1", "w1", "w2", "w3"]),
        (lambda c: c.stop("cp2", "etcd"), ["cp2"]),
    ],
)
def test_a_kubelet_needs_every_hop(fault, nodes):
    cluster = settled()
    fault(cluster)
    cluster.settle()
    assert nodes == not_ready(cluster)


@pytest.mark.parametrize(
    ("workers", "phases"), [(3, ["Pending"] * 2 + ["Terminating"] * 2), (4, ["Running"] * 2)]
)
def test_control_planes_count_towards_the_health_of_a_zone(workers, phases):
    cluster = settled(workers=workers)
    cluster.crash(*cluster.workers)
    cluster.settle()
    assert phases == sorted(str(pod.phase) for pod in cluster.pods)


@TOPOLOGIES
@pytest.mark.parametrize("verb", ["crash_zone", "isolate_zone"])
@pytest.mark.parametrize(("zones", "result"), [(2, "unreachable"), (3, "acknowledged")])
def test_only_three_zones_survive_the_loss_of_any(topology, verb, zones, result):
    cluster = settled(topology, zones=zones)
    getattr(cluster, verb)("a")
    assert result == cluster.write()


def test_hosts_are_placed_as_given():
    cluster = Cluster("kubernetes-stacked", workers=2, control_plane_zones="b,b,a", worker_zones=["a", "c"])
    assert ["b", "b", "a", "a", "c"] == [host.zone for host in cluster.hosts]
    cluster.crash_zone("a")
    assert ["cp3", "w1"] == [host.name for host in cluster.hosts if not host.is_up]
    cluster.restart_zone("a")
    assert all(host.is_up for host in cluster.hosts)


# Workloads


def test_a_deployment_is_scaled_and_a_deleted_pod_is_replaced():
    cluster = settled()
    for replicas in (5, 1):
        cluster.scale("web", replicas)
        cluster.settle()
        assert replicas == len(cluster.running) == len(cluster.endpoints)
    [pod] = cluster.running
    cluster.delete(pod)
    assert "Terminating" == cluster[pod].phase
    cluster.settle()
    assert (1, False) == (len(cluster.running), pod in cluster)


def test_a_stateful_set_waits_for_its_unreachable_pod():
    cluster = settled(replicas=0, stateful_replicas=2)
    cluster.crash("w1")
    cluster.settle()
    cluster.scale("db", 3)
    cluster.settle()
    assert ("db-1",) == cluster.running
    cluster.delete("w1")
    cluster.settle()
    assert ("db-0", "db-1", "db-2") == cluster.running
    cluster.scale("db", 1)
    cluster.settle()
    assert ("db-0",) == cluster.running


def test_force_runs_a_stateful_pod_twice():
    cluster = settled(replicas=0, stateful_replicas=2)
    cluster.isolate("w1")
    cluster.settle()
    cluster.delete("db-0", force=True)
    with pytest.raises(CheckFailed, match="db-0 runs on w1 and on w3 at once"):
        cluster.settle()


# etcd's members


@pytest.mark.parametrize(
    ("topology", "old", "new"),
    [("stacked", "cp1", "cp1"), ("external", "db1", "db4")],
)
def test_a_replaced_member_restores_the_tolerance(topology, old, new):
    cluster = settled(topology)
    cluster.write()
    cluster.crash(old)
    with pytest.raises(NotPossible, match="unhealthy cluster"):
        cluster.add_member(new)
    cluster.replace_member(old, new)
    cluster.crash(old.replace("1", "2"))
    assert (3, "acknowledged", ("a", "b")) == (len(members(cluster)), cluster.write(), cluster.read().objects)
    cluster.settle()
    assert topology == "external" or cluster[new].node.is_ready
    assert len(cluster.steps) == len(replay(cluster.trace).run)


def test_a_new_host_joins_a_working_zone_and_bridges_no_cut():
    cluster = settled(zones=3)
    cluster.crash_zone("a")
    with pytest.raises(NotPossible, match="the zone a is down"):
        cluster.replace_member("cp1")
    cluster.partition(["w1", "w2"])
    cluster.replace_member("cp1", "cp4")
    cluster.settle()
    assert ("b", ["cp1", "w1", "w2"]) == (cluster["cp4"].zone, not_ready(cluster))


@pytest.mark.parametrize(("bump", "count"), [(False, 0), (True, 2)])
def test_nodes_notice_a_restore_only_by_a_higher_revision(bump, count):
    cluster = settled(control_planes=1)
    cluster.backup()
    cluster.scale("web", 0)
    cluster.settle()
    cluster.restore(bump_revision=bump)
    cluster.settle()
    assert (2, count, count) == (len(cluster.pods), len(cluster.running), len(cluster["w3"].routes))


def test_a_removed_leader_exits():
    cluster = settled()
    cluster.remove_member("cp1")
    cluster.settle()
    assert (["cp2", "cp3"], ("cp2", "cp3"), False) == (
        members(cluster),
        cluster.serving,
        cluster["cp1"].runs("etcd"),
    )


def test_a_second_member_stops_writes_until_it_starts():
    cluster = settled("external", members=1)
    cluster.add_member("db2", start=False)
    assert (["db1", "db2"], "timeout") == (members(cluster), cluster.write(via="cp1"))
    cluster.start("db2", "etcd")
    assert "acknowledged" == cluster.write(via="cp1")


def test_a_restore_rebuilds_a_cluster_that_has_lost_its_quorum():
    cluster = settled()
    cluster.write()
    cluster.backup()
    cluster.write()
    pod = cluster.create_pod()
    cluster.settle()
    cluster.crash("cp1", "cp2")
    cluster.restore(bump_revision=True)
    cluster.settle()
    assert (["cp3"], ("a",), False) == (members(cluster), cluster.read().objects, pod in cluster.running)
    cluster.add_member("cp1")
    assert ("a",) == cluster.read(via="cp1").objects


# Errors


@pytest.mark.parametrize(
    ("script", "message"),
    [
        (lambda c: (c.crash("cp3"), c.remove_member("cp2")), "etcdserver: unhealthy cluster"),
        (lambda c: (c.crash("cp2", "cp3"), c.remove_member("cp2")), "etcd has no quorum"),
        (lambda c: c.add_member("cp2"), "already exists"),
        (lambda c: c.add_member("w1"), "wrong kind of host"),
        (lambda c: c.restore(), "no backup"),
        (lambda c: c.write(via="w1"), "wrong kind of host"),
        (lambda c: c.write() != "ok", "no result of a write 'ok'"),
        (lambda c: bool(c.write()), "used as a condition"),
        (lambda c: "timed out" not in c.outcomes("write"), "no result 'timed out'"),
        (lambda c: (c.crash("cp1"), c.read("cp1").objects), "its result is 'unreachable'"),
        (lambda c: "ok" not in c.outcomes("write"), "no result 'ok'"),
        (lambda c: c.outcomes("readyz") != {"acknowledged"}, "no result 'acknowledged'"),
        (
            lambda c: (c.backup(), c.crash("cp2", "cp3"), c.restore(), c.restore(), c.restart("cp2", "cp3")),
            "split brain",
        ),
        (lambda _: settled(worker_zones="a,b,b"), "have no zone; also give control_plane_zones"),
        (lambda _: settled(zones=2, worker_zones="a,b,c"), "placed in a, b, c"),
        (lambda c: c.scale("db", 1), "pass stateful_replicas"),
        (lambda c: c.scale("web", -1), "invalid replicas"),
        (lambda c: c.delete("w1"), "its host is up"),
        (lambda c: c.crash_zone("a"), "has no zones"),
        (lambda c: c.cut("w1", "w1"), "no link to itself"),
        (lambda c: c.stop("w1", "etcd"), "no program 'etcd'"),
        (lambda c: c.start("cp1", "scheduler"), "it is running, or"),
        (lambda c: (c.cut("cp1", "cp2"), c.cut("cp1", "cp2")), "already cut"),
        (lambda c: c.outcomes("delete"), "no request 'delete'"),
        (lambda c: c.outcomes("write") == "timeout", "but is a set; use in"),
        (lambda c: c.scale("wbe", 1), "no workload 'wbe'"),
        (lambda c: c.delete("absent"), "no pod, Node or object 'absent'"),
        (lambda c: c.delete("w1", force=True), "only a pod can be deleted by force"),
        (
            lambda c: (
                [c.stop(host, "controller-manager") for host in members(c)],
                c.crash("w1"),
                c.delete("w1"),
            ),
            "no controller manager runs",
        ),
        (lambda c: c.add_member("cp2", zone="a"), "cp2 exists, and stays in its zone"),
        (lambda c: (c.crash("cp1"), c.backup("cp1")), "no member is running on cp1"),
        (lambda c: (c.backup(), c.crash(*members(c)), c.restore()), "the hosts of all members are down"),
        (
            lambda c: (c.remove_member("cp3"), c.isolate("cp3"), c.add_member("cp3")),
            "reaches no running member",
        ),
        (lambda _: settled(revision=1), "a script needs the current model"),
    ],
)
def test_a_mistake_gets_its_cause(script, message):
    with pytest.raises(WrongUsage, match=message):
        script(settled())


@pytest.mark.parametrize(
    ("script", "message"),
    [
        (lambda c: c.crash_zone("c"), "it is already down"),
        (lambda c: c.restart_zone("a"), "it is already up"),
        (lambda c: c.crash_zone("d"), "no zone 'd'"),
        (lambda c: (c.remove_member("cp3"), c.add_member("cp4", zone="c")), "the zone c is down or cut off"),
        (lambda c: c.replace_member("cp3"), "the zone c is down; restart the host"),
    ],
)
def test_a_mistake_after_the_loss_of_a_zone_gets_its_cause(script, message):
    cluster = settled(zones=3)
    cluster.crash_zone("c")
    with pytest.raises(WrongUsage, match=message):
        script(cluster)
