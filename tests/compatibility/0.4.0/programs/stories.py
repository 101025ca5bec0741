"""Script stories with the verbs that this release added. Save each trace, and print its id."""

import json

from seatrial import Cluster


def led(scenario, **parameters):
    cluster = Cluster(scenario, **parameters)
    cluster.elect("n1")
    cluster.request()
    cluster.settle()
    return cluster


def learner():
    cluster = led("raft-etcd-server", servers=4, members=3)
    cluster.compact()
    cluster.add_learner("n4")
    cluster.settle()
    read = cluster.read("n4")
    cluster.settle()
    assert (read.result, cluster["n4"].snapshot_index) == ("v1", 2)
    cluster.promote("n4")
    cluster.settle()
    assert cluster.voters == {"n1", "n2", "n3", "n4"}
    return cluster


def handover():
    cluster = led("raft+joint+transfer")
    cluster.transfer("n2")
    cluster.settle()
    cluster.request()
    cluster.settle()
    cluster.remove("n1")
    cluster.settle()
    assert (cluster.leader.name, cluster.voters) == ("n2", ["n2", "n3"])
    return cluster


def lost_quorum():
    cluster = led("raft+check-quorum")
    cluster.isolate("n1")
    cluster.check_quorum()
    assert cluster.leader is None
    return cluster


def abridged():
    cluster = led("raft", servers=2)
    while len(cluster.steps) <= 200:
        cluster.request()
        cluster.settle()
    return cluster


def lost_zone():
    cluster = Cluster("kubernetes-stacked", workers=2, zones=3)
    cluster.isolate("cp1")
    cluster.settle()
    assert cluster.write(via="cp1") == "timeout"
    assert cluster.balancer == ("cp2", "cp3")
    cluster.heal()
    cluster.crash_zone("a")
    cluster.settle()
    assert cluster.outcomes("write") == {"acknowledged"}
    return cluster


def restore():
    cluster = Cluster("kubernetes-external", workers=2)
    cluster.settle()
    cluster.backup()
    written = cluster.write()
    cluster.restore()
    cluster.settle()
    assert written.name not in cluster.read().objects
    return cluster


results = {}
for story in (learner, handover, lost_quorum, abridged, lost_zone, restore):
    trace = story().save(f"stories/{story.__name__}.json", title=story.__name__)
    results[story.__name__] = {"id": trace.id, "format_version": trace.as_json()["format_version"]}
print(json.dumps(results))
