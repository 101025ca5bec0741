"""Behaviours of kube-scheduler on which the audit and the placements of the design review depend."""

from collections import Counter
from pathlib import Path
from tempfile import TemporaryDirectory

import seatrial
from conformance.api import pod_path
from conformance.claims import expect
from conformance.controlplane import ControlPlane, control_plane
from conformance.draining import drain
from conformance.manifests import Json, Workload, container, node
from conformance.settling import settle
from seatrial.checker.case import make_case
from seatrial.model.kubernetes.api.objects import Pod
from seatrial.scenarios.kubernetes.whole.first_nodes import FIRST_NODES
from seatrial.scenarios.kubernetes.whole.layout import layout_of
from seatrial.scenarios.kubernetes.whole.placements import other_placements

INFEASIBLE = {"type": "PodResizePending", "status": "True", "reason": "Infeasible"}


def resizes_count_as_in_the_audit(programs: Path) -> None:
    """A container takes the largest of its three amounts, but not the request of an infeasible resize."""
    # The cores that are requested, allocated and applied, further conditions, and whether two more fit.
    cases: list[tuple[int, int, int, list[Json], bool]] = [
        (1, 1, 1, [], True),
        (1, 1, 3, [], False),
        (1, 3, 1, [], False),
        (3, 1, 1, [INFEASIBLE | {"reason": "Deferred"}], False),
        (64, 1, 1, [INFEASIBLE], True),
        (64, 1, 3, [INFEASIBLE], False),
    ]
    for requested, allocated, applied, conditions, fits in cases:
        with control_plane(programs) as plane:
            plane.add_nodes([node("a")])
            web = Workload("ReplicaSet", "web", pod={"containers": [container("main", cpu="2")]})
            plane.api.create(web.to_manifest())
            settle(plane)
            plane.add_nodes([node("b")])
            _add_resized_pod(plane, requested, allocated, applied, conditions)
            predicted = _recovery_after_drain(plane)
            drain(plane, "a")
            ready = settle(plane).ready_pods("default/web", frozenset({"b"}))
        case = f"with {requested}, {allocated} and {applied} cores and the conditions {conditions}"
        expect(bool(ready) == fits, f"{case}, {ready} pods moved")
        expect(predicted == ("always" if fits else "never"), f"{case}, the audit says {predicted}")


def _add_resized_pod(
    plane: ControlPlane, requested: int, allocated: int, applied: int, conditions: list[Json]
) -> None:
    """Add a pod to the node b, with the status that a kubelet reports during a resize."""
    spec = {"nodeName": "b", "containers": [container("main", cpu=str(requested))]}
    pod = plane.api.create(Workload("Pod", "other", pod=spec).to_manifest())
    settle(plane)
    reported = {
        "name": "main",
        "allocatedResources": {"cpu": str(allocated)},
        "resources": {"requests": {"cpu": str(applied)}},
    }
    status = {
        "containerStatuses": [reported],
        "conditions": [{"type": "Ready", "status": "True"}, *conditions],
    }
    plane.api.request("PATCH", f"{pod_path(pod)}/status", {"status": status})
    settle(plane)


def _recovery_after_drain(plane: ControlPlane) -> str:
    with TemporaryDirectory() as directory:
        dump = Path(directory, "cluster.json")
        dump.write_text(plane.dump(), encoding="utf-8")
        (case,) = seatrial.audit_cluster(dump, drain="a").cases
    return str(case.workloads["default/web"].recovery)


def default_placements_are_tried(programs: Path) -> None:
    """By default the scheduler spreads over zones too, and the design review tries the result."""
    for zones, replicas in (
        ("a,a,b", 2),
        ("a,a,a,b", 4),
        ("a,a,a,a,b", 5),
        ("a,a,a,a,b", 8),
        ("a,a,a,b,c", 6),
    ):
        zone_of = {f"w{number}": zone for number, zone in enumerate(zones.split(","), 1)}
        with control_plane(programs) as plane:
            plane.add_nodes([node(name, zone) for name, zone in zone_of.items()])
            plane.api.create(Workload("Deployment", "web", replicas).to_manifest())
            real = sorted(pod["spec"]["nodeName"] for pod in settle(plane).of_kind("Pod"))
        values = make_case(
            "kubernetes-stacked", {"zones": 3, "worker-zones": zones, "replicas": replicas}
        ).values
        layout = layout_of(values)
        others = other_placements(values, by_host=True, by_name=())
        tried = [sorted(FIRST_NODES.display_value(value, values).split(",")) for value in others]
        tried.append(sorted(str(pod.node) for pod in layout.spec.stored if isinstance(pod, Pod)))
        expect(real in tried, f"in the zones {zones}, the placement {dict(Counter(real))} is not tried")
        expect(len({zone_of[name] for name in real}) == len({*zone_of.values()}), f"{real} leaves out a zone")


SCHEDULING_BEHAVIOURS = (resizes_count_as_in_the_audit, default_placements_are_tried)
