"""Script stories with the names and parameters that this release added. Save each trace, and print its id."""

import json

from seatrial import Cluster


def fixed_capacity():
    cluster = Cluster("kubernetes-stacked", control_planes=1, workers=2, capacity=2)
    cluster.settle()
    return cluster


def fixed_capacity_of_external_etcd():
    cluster = Cluster("kubernetes-external", control_planes=1, members=1, workers=2, capacity=2)
    cluster.crash("w1")
    return cluster


def real_names():
    cluster = Cluster("kubernetes-stacked", control_planes=1, workers=1)
    cluster.stop("cp1", "kube-apiserver")
    cluster.stop("w1", "containerd")
    cluster.start("cp1", "kube-apiserver")
    return cluster


def per_node_default():
    cluster = Cluster("kubernetes-stacked", workers=1, api_endpoint="per-node")
    cluster.isolate("cp1")
    return cluster


def per_node_readyz():
    cluster = Cluster("kubernetes-stacked", workers=1, api_endpoint="per-node", health_check="readyz")
    cluster.isolate("cp1")
    return cluster


results = {}
for story in (fixed_capacity, fixed_capacity_of_external_etcd, real_names, per_node_default, per_node_readyz):
    trace = story().save(f"stories/{story.__name__}.json", title=story.__name__)
    results[story.__name__] = {"id": trace.id}
print(json.dumps(results))
