"""Script stories with the verbs and parameters that this release added. Save each trace, and print its id."""

import json

from seatrial import Cluster


def from_logs():
    cluster = Cluster.from_logs([[1, 1, 2], [1, 1], None], term=3, leader="n1")
    assert (cluster.leader.name, [entry.term for entry in cluster["n1"].log]) == ("n1", [1, 1, 2])
    return cluster


def duplicated():
    cluster = Cluster("raft")
    cluster.elect("n1")
    cluster.request()
    cluster.send("n1", to="n2")
    cluster.duplicate("n1", "n2", "AppendEntries")
    cluster.settle()
    assert len(cluster["n2"].log) == 1
    return cluster


def named_zones():
    cluster = Cluster("kubernetes-stacked", control_plane_zones="台北,dc 2,witness", worker_zones="台北,dc 2")
    cluster.cut_zones("台北", "dc 2")
    cluster.crash_zone("witness")
    assert [host.zone for host in cluster.control_planes] == ["台北", "dc 2", "witness"]
    return cluster


def lost_balancer():
    cluster = Cluster("kubernetes-stacked", control_planes=1, workers=1, api_endpoint="balancer")
    cluster.crash("balancer")
    assert not cluster.is_balancer_up
    return cluster


def virtual_ip():
    cluster = Cluster("kubernetes-stacked", workers=0, api_endpoint="vip")
    cluster.crash("cp1")
    cluster.settle()
    assert cluster.balancer in (("cp2",), ("cp3",))
    return cluster


results = {}
for story in (from_logs, duplicated, named_zones, lost_balancer, virtual_ip):
    trace = story().save(f"stories/{story.__name__}.json", title=story.__name__)
    results[story.__name__] = {"id": trace.id, "format_version": trace.as_json()["format_version"]}
print(json.dumps(results))
