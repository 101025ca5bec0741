"""The full model and the audit agree on each single loss, given the same cluster and placement.

They share the scheduler's filters, but neither the controllers nor the way from a selector to a filter.
"""

from random import Random

import audit_objects as dumped
import pytest
import team_manifests as planned
from team_manifests import HOST, ZONE

from seatrial import Cluster, audit_cluster

pytestmark = pytest.mark.slow

NAMES = ("a", "b", "c")


def draw_rules(random, name):
    key, required = random.choice((HOST, ZONE)), random.random() < 0.8
    policy = random.choice(("Ignore", "Honor"))
    spread = {"maxSkew": random.randint(1, 2), "nodeTaintsPolicy": policy}
    options = (
        {},
        planned.spread(name, key, required=required, **spread),
        planned.spread(random.choice(NAMES), key, **spread, minDomains=random.choice((1, 3))),
        planned.apart(name, key, required=required),
        planned.apart(random.choice(NAMES), key),
        planned.tolerating(None),
        planned.mounting(name),
    )
    return random.choice(options)


def dump_of(cluster, kinds, rules):
    objects = [item for host in cluster.control_planes for item in dumped.control_plane(host.name, host.zone)]
    nodes = {host.name: dumped.node(host.name, host.zone, cpu=99) for host in cluster.workers}
    for name in NAMES:
        hosts = [pod.node for pod in cluster.workloads[name].pods]
        objects += dumped.workload(
            name, hosts, kind=kinds[name].replace("Deployment", "ReplicaSet"), **rules[name]
        )
        if "volumes" in rules[name]:
            claim, volume = dumped.volume(name)
            volume["spec"]["csi"] = {"driver": "disk", "volumeHandle": name}
            attached = nodes[hosts[0]]["status"].setdefault("volumesAttached", [])
            attached.append({"name": f"kubernetes.io/csi/disk^{name}"})
            objects += claim, volume
    return [*objects, *nodes.values()]


@pytest.mark.parametrize(
    "seed", [*range(16), *(pytest.param(seed, marks=pytest.mark.deep) for seed in range(16, 200))]
)
def test_each_single_loss_ends_as_the_audit_predicts(tmp_path, seed):
    random = Random(seed)  # noqa: S311  # test data
    while True:
        kinds = {name: random.choice(("Deployment", "Deployment", "StatefulSet")) for name in NAMES}
        rules = {name: draw_rules(random, name) for name in NAMES}
        manifests = [
            planned.deployment(name, random.randint(1, 3), kind=kinds[name], **rules[name]) for name in NAMES
        ]
        design = {
            "zones": 3,
            "workers": random.randint(3, 5),
            "workloads": planned.write(tmp_path, *manifests),
        }
        cluster = Cluster("kubernetes-stacked", **design)
        if all(workload.serving == workload.replicas for workload in cluster.workloads.values()):
            break
    dump = dumped.write_dump(tmp_path, dump_of(cluster, kinds, rules))
    zones = [[host.name for host in cluster.hosts if host.zone == zone] for zone in "abc"]
    for lost in [*([worker.name] for worker in cluster.workers), *zones]:
        (case,) = audit_cluster(dump, lose=",".join(lost)).cases
        cluster = Cluster("kubernetes-stacked", **design)
        cluster.crash(*lost)
        cluster.settle()
        for name, workload in cluster.workloads.items():
            answer = case.workloads[f"default/{name}"]
            assert answer.recovery != "unknown"
            assert answer.ready_min <= workload.serving <= answer.ready_max, (name, lost)
