"""Script stories with the verbs and parameters that this release added. Save each trace, and print its id."""

import json

from seatrial import Cluster


def one_way():
    cluster = Cluster("raft")
    cluster.elect("n1")
    cluster.cut_one_way("n1", "n2")
    assert cluster.one_way_cuts == (("n1", "n2"),)
    return cluster


def logs_as_text():
    return Cluster.from_logs("1 1 / 1 / ?")


def quota():
    cluster = Cluster("kubernetes-stacked", control_planes=1, workers=0)
    cluster.exceed_quota()
    assert cluster.write() != "acknowledged"
    cluster.free_space()
    return cluster


def certificates():
    cluster = Cluster("kubernetes-stacked", control_planes=1, workers=0, api_endpoint="per-node")
    cluster.expire_certificates()
    cluster.renew_certificates()
    assert cluster.write_as("viewer") != "acknowledged"
    return cluster


def stalled_disk():
    cluster = Cluster("kubernetes-stacked", workers=0, api_endpoint="keepalived")
    cluster.stall_disk("cp1")
    cluster.recover_disk("cp1")
    return cluster


def containers():
    cluster = Cluster("kubernetes-stacked", control_planes=1, workers=1, containers=2)
    cluster.settle()
    cluster.fail_container(cluster.running[0], 2)
    cluster.stop("w1", "kube-proxy")
    cluster.stop("w1", "runtime")
    return cluster


results = {}
for story in (one_way, logs_as_text, quota, certificates, stalled_disk, containers):
    trace = story().save(f"stories/{story.__name__}.json", title=story.__name__)
    results[story.__name__] = {"id": trace.id, "format_version": trace.as_json()["format_version"]}
print(json.dumps(results))
