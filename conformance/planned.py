"""Compare the full model of a planned cluster with a real control plane that runs the same manifests."""

import json
from collections.abc import Sequence
from pathlib import Path
from tempfile import TemporaryDirectory

import seatrial
from conformance.claims import expect
from conformance.controlplane import control_plane
from conformance.manifests import HOSTNAME, ZONE, Json, Workload, container, control_plane_node, node
from conformance.settling import settle

ZONES = "abc"
WORKERS = {f"w{number + 1}": ZONES[number % len(ZONES)] for number in range(6)}


def _pod(**fields: object) -> Json:
    return {"containers": [container("main")], **fields}


def _term(app: str, key: str) -> Json:
    return {"topologyKey": key, "labelSelector": {"matchLabels": {"app": app}}}


def _spread(app: str, key: str, **fields: object) -> Json:
    constraint = _term(app, key) | {"maxSkew": 1, "whenUnsatisfiable": "DoNotSchedule", **fields}
    return _pod(topologySpreadConstraints=[constraint])


def _apart(app: str, key: str) -> Json:
    terms = {"requiredDuringSchedulingIgnoredDuringExecution": [_term(app, key)]}
    return _pod(affinity={"podAntiAffinity": terms})


def the_shop_recovers_as_in_the_model(programs: Path) -> None:
    """After the loss of a worker or a zone, each workload has as many ready pods as the model predicts."""
    shop = [
        Workload("Deployment", "api", 3, pod=_spread("api", ZONE)),
        Workload("Deployment", "billing", 1),
        Workload(
            "StatefulSet", "postgres", 3, pod=_apart("postgres", ZONE), fields={"serviceName": "postgres"}
        ),
    ]
    for lost in (["w1"], ["w4"], ["cp1", "w1", "w4"], ["cp2", "w2", "w5"]):
        _compare(programs, shop, lost)


def a_spread_counts_tainted_nodes_as_in_the_model(programs: Path) -> None:
    """The control plane and a lost worker count as empty domains, unless the constraint honors taints."""
    workloads = [
        Workload("Deployment", "honoring", 7, pod=_spread("honoring", HOSTNAME, nodeTaintsPolicy="Honor")),
        Workload("Deployment", "ignoring", 7, pod=_spread("ignoring", HOSTNAME)),
    ]
    _compare(programs, workloads, ["w1"])


def _compare(programs: Path, workloads: Sequence[Workload], lost: Sequence[str]) -> None:
    """Lose some nodes in both clusters. The `workloads` are in the order of their names."""
    manifests = [workload.to_manifest() for workload in workloads]
    names = [workload.name for workload in workloads]
    with control_plane(programs) as plane:
        nodes = [control_plane_node(f"cp{number}", zone) for number, zone in enumerate(ZONES, 1)]
        plane.add_nodes([*nodes, *(node(name, zone) for name, zone in WORKERS.items())])
        for item in manifests:
            plane.api.create(item)
        before = settle(plane)
        plane.kubelets.silence(*lost)
        after = settle(plane)
        real = {name: after.ready_pods(f"default/{name}", plane.kubelets.alive) for name in names}
    first_nodes = [
        pod["spec"].get("nodeName", "pending")
        for name in names
        for pod in sorted(before.pods_of(f"default/{name}"), key=lambda pod: pod["metadata"]["name"])
    ]
    with TemporaryDirectory() as directory:
        file = Path(directory, "app.json")
        file.write_text(json.dumps(manifests), encoding="utf-8")
        cluster = seatrial.Cluster(
            "kubernetes-stacked",
            zones=len(ZONES),
            workers=len(WORKERS),
            workloads=file,
            first_nodes=first_nodes,
        )
        cluster.settle()
        cluster.crash(*lost)
        cluster.settle()
    predicted = {name: cluster.workloads[name].serving for name in names}
    expect(real == predicted, f"without {', '.join(lost)}, {real} are ready, but the model has {predicted}")


PLANNED_BEHAVIOURS = (the_shop_recovers_as_in_the_model, a_spread_counts_tainted_nodes_as_in_the_model)
