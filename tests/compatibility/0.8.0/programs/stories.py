"""Script changes of members, with this release's learners. Save each trace, and print its id."""

import json

from seatrial import Cluster


def take(cluster, *steps):
    """Take each step, which is a verb with its arguments, and let the cluster settle after it."""
    cluster.settle()
    for verb, *arguments in steps:
        getattr(cluster, verb)(*arguments)
        cluster.settle()
    return cluster


def stacked(**parameters):
    return Cluster("kubernetes-stacked", workers=1, **parameters)


def external(**parameters):
    return Cluster("kubernetes-external", control_planes=1, workers=1, **parameters)


def etcd(members):
    cluster = Cluster("raft-etcd-server", servers=members + 1, members=members)
    cluster.elect("n1")
    cluster.request()
    return cluster


def kubeadm_join():
    cluster = take(stacked(control_planes=1))
    cluster.add_learner("cp2", start=False)
    return take(cluster, ("start", "cp2", "etcd"), ("promote", "cp2"), ("write",))


def learner_in_a_new_zone():
    cluster = take(stacked(control_planes=2, zones=2))
    cluster.add_learner("cp3", zone="c")
    return take(cluster, ("promote", "cp3"), ("crash_zone", "a"))


def dead_control_plane_replaced():
    return take(stacked(), ("crash", "cp3"), ("remove_member", "cp3"), ("add_member", "cp4"))


def dead_learner_promoted():
    return take(external(members=1), ("add_learner", "db2"), ("crash", "db2"), ("promote", "db2"))


def learner_removed():
    return take(external(), ("add_learner", "db4"), ("crash", "db1"), ("remove_member", "db4"))


def member_added_beside_a_stalled_disk():
    cluster = take(external(), ("stall_disk", "db3"))
    cluster.add_member("db4", start=False)
    return take(cluster)


def member_replaced():
    return take(external(), ("replace_member", "db1", "db4"), ("write",))


def default_health_check():
    return take(stacked(control_planes=1, api_endpoint="per-node"), ("crash", "w1"))


def etcd_learner_promoted():
    return take(etcd(3), ("add_learner", "n4"), ("promote", "n4"), ("remove", "n1"))


def etcd_dead_voter_replaced():
    return take(etcd(5), ("crash", "n5"), ("remove", "n5"), ("add_voter", "n6"))


def etcd_lone_voter_grows():
    return take(etcd(1), ("add_voter", "n2"), ("request",))


def etcd_checks_skipped():
    return take(etcd(3), ("crash", "n3"), ("change_configuration", ["n1", "n2", "n3", "n4"]))


results = {}
for story in (
    kubeadm_join,
    learner_in_a_new_zone,
    dead_control_plane_replaced,
    dead_learner_promoted,
    learner_removed,
    member_added_beside_a_stalled_disk,
    member_replaced,
    default_health_check,
    etcd_learner_promoted,
    etcd_dead_voter_replaced,
    etcd_lone_voter_grows,
    etcd_checks_skipped,
):
    trace = story().save(f"stories/{story.__name__}.json", title=story.__name__)
    results[story.__name__] = {"id": trace.id}
print(json.dumps(results))
