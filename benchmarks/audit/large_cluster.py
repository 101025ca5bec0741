"""Generate the dump of a large cluster with a typical mix of workloads, for ``benchmarks/audit/audit.py``."""

from collections import Counter
from datetime import UTC, datetime
from random import Random
from typing import Any

Json = dict[str, Any]

ZONE, HOST = "topology.kubernetes.io/zone", "kubernetes.io/hostname"
REQUIRED = "requiredDuringSchedulingIgnoredDuringExecution"
ZONES = ("a", "b", "c")
PODS_PER_NODE = 30

SIZES = ((50, 128), (100, 128), (100, 512), (250, 256), (250, 1024), (500, 512), (500, 2048), (2000, 4096))
"""Requests in millicores and MiB."""

SHAPES = {
    "plain": 40,
    "zone spread": 12,
    "zone spread, honouring taints": 8,
    "zone and host spread": 5,
    "host anti-affinity": 17,
    "affinity": 3,
    "pool": 5,
    "stateful": 10,
}
"""The share of the workloads with each kind of constraint, in percent."""


def generate(nodes: int, utilization: float, priorities: int = 1, seed: int = 1) -> Json:
    """Return a List whose pods request this share of the workers' CPU, and half as much of their memory.

    The workloads take turns at the priorities. The pods of DaemonSets and the control plane have the highest.
    """
    return _Generator(nodes, priorities, Random(seed)).dump(utilization)  # noqa: S311  # reproducible


class _Generator:
    def __init__(self, nodes: int, priorities: int, random: Random) -> None:
        self.random, self.priorities, self.items = random, priorities, list[Json]()
        self.zone_of = {f"node-{number:04}": ZONES[number % 3] for number in range(nodes)}
        self.control, self.workers = list(self.zone_of)[:3], list(self.zone_of)[3:]
        self.pool = set(self.workers[: len(self.workers) // 5])
        self.cpu, self.memory = Counter[str](), Counter[str]()
        self.pods = 0

    def dump(self, utilization: float) -> Json:
        for node in self.control:
            for component in ("etcd", "kube-apiserver", "kube-scheduler", "kube-controller-manager"):
                pod = self._pod(
                    f"{component}-{node}", "kube-system", {"component": component}, _spec(100, 128), node
                )
                pod["metadata"]["annotations"] = {"kubernetes.io/config.mirror": "1"}
        for name in ("proxy", "logs"):
            for node in self.workers:
                spec = _spec(100, 128) | {"tolerations": [{"operator": "Exists"}]}
                self._pod(f"{name}-{node}", "kube-system", {"app": name}, spec, node, ("DaemonSet", name))
        number = 0
        while self.pods < PODS_PER_NODE * len(self.zone_of):
            self._workload(number := number + 1)
        cpu, memory = (used.total() / len(self.workers) / utilization for used in (self.cpu, self.memory))
        for node, zone in self.zone_of.items():
            labels = {HOST: node, ZONE: zone, "pool": "fast" if node in self.pool else "general"}
            taints = [{"key": "node-role.kubernetes.io/control-plane", "effect": "NoSchedule"}] * (
                node in self.control
            )
            room = {
                "cpu": f"{max(int(cpu), self.cpu[node])}m",
                "memory": f"{int(2 * memory)}Mi",
                "pods": "110",
            }
            status = {"allocatable": room, "conditions": [{"type": "Ready", "status": "True"}]}
            self._add("Node", node, None, {"taints": taints}, labels)["status"] = status
        return {"apiVersion": "v1", "kind": "List", "items": self.items}

    def _workload(self, number: int) -> None:
        random, name, namespace = self.random, f"app-{number}", f"team-{number % 20}"
        (shape,) = random.choices(list(SHAPES), list(SHAPES.values()))
        replicas = random.choice((3, 3, 5) if shape == "stateful" else (1, 2, 2, 3, 3, 3, 4, 6, 6, 10, 20))
        labels, kind = {"app": name}, "StatefulSet" if shape == "stateful" else "Deployment"
        selector = {"matchLabels": labels}
        spec = _spec(*random.choice(SIZES)) | _constraints(shape, selector)
        spec["priority"] = number % self.priorities
        controller = {
            "replicas": replicas,
            "selector": selector,
            "template": {"metadata": {"labels": labels}, "spec": spec},
        }
        self._add(kind, name, namespace, controller)
        owner = kind, name
        if kind == "Deployment":
            self._add("ReplicaSet", f"{name}-1", namespace, controller, owner=owner)
            owner = "ReplicaSet", f"{name}-1"
        if replicas > 1 and random.random() < 0.5:
            self._add("PodDisruptionBudget", name, namespace, {"maxUnavailable": 1, "selector": selector})
        candidates = [node for node in self.workers if shape != "pool" or node in self.pool]
        for ordinal in range(replicas):
            zone = ZONES[(number + ordinal * (shape != "affinity")) % 3]
            node = min((node for node in candidates if self.zone_of[node] == zone), key=self.cpu.__getitem__)
            if shape in {"host anti-affinity", "zone and host spread"}:
                candidates.remove(node)
            volumes = self._volumes(f"{name}-{ordinal}", namespace, zone) if shape == "stateful" else {}
            self._pod(f"{name}-{ordinal}", namespace, labels, spec | volumes, node, owner)

    def _volumes(self, name: str, namespace: str, zone: str) -> Json:
        terms = [{"matchExpressions": [{"key": ZONE, "operator": "In", "values": [zone]}]}]
        self._add(
            "PersistentVolume", name, None, {"nodeAffinity": {"required": {"nodeSelectorTerms": terms}}}
        )
        self._add(
            "PersistentVolumeClaim", name, namespace, {"volumeName": name, "accessModes": ["ReadWriteOnce"]}
        )
        return {"volumes": [{"name": "data", "persistentVolumeClaim": {"claimName": name}}]}

    def _pod(  # noqa: PLR0917  # as for any object, and a node
        self,
        name: str,
        namespace: str,
        labels: Json,
        spec: Json,
        node: str,
        owner: tuple[str, str] | None = None,
    ) -> Json:
        requests = spec["containers"][0]["resources"]["requests"]
        self.cpu[node] += int(requests["cpu"].removesuffix("m"))
        self.memory[node] += int(requests["memory"].removesuffix("Mi"))
        self.pods += 1
        pod = self._add(
            "Pod", name, namespace, {"priority": self.priorities - 1, **spec, "nodeName": node}, labels, owner
        )
        started = datetime.fromtimestamp(1_700_000_000 + self.pods, UTC).isoformat()
        pod["status"] = {
            "phase": "Running",
            "startTime": started,
            "conditions": [{"type": "Ready", "status": "True"}],
        }
        return pod

    def _add(  # noqa: PLR0917  # the parts of an object
        self,
        kind: str,
        name: str,
        namespace: str | None,
        spec: Json,
        labels: Json | None = None,
        owner: tuple[str, str] | None = None,
    ) -> Json:
        owners = [{"kind": owner[0], "name": owner[1], "controller": True}] if owner else []
        metadata = {"name": name, "namespace": namespace, "labels": labels, "ownerReferences": owners}
        self.items.append({"kind": kind, "metadata": metadata, "spec": spec})
        return self.items[-1]


def _spec(cpu: int, memory: int) -> Json:
    """Return a pod spec, padded with environment variables to the size of a real one."""
    requests = {"cpu": f"{cpu}m", "memory": f"{memory}Mi"}
    environment = [{"name": f"SETTING_{number}", "value": "x" * 30} for number in range(30)]
    return {"containers": [{"name": "main", "resources": {"requests": requests}, "env": environment}]}


def _constraints(shape: str, selector: Json) -> Json:
    def spread(key: str, **more: str) -> Json:
        return {
            "maxSkew": 1,
            "topologyKey": key,
            "whenUnsatisfiable": "DoNotSchedule",
            "labelSelector": selector,
            **more,
        }

    def affinity(kind: str, key: str) -> Json:
        return {"affinity": {kind: {REQUIRED: [{"topologyKey": key, "labelSelector": selector}]}}}

    constraints: dict[str, Json] = {
        "zone spread": {"topologySpreadConstraints": [spread(ZONE)]},
        "zone spread, honouring taints": {
            "topologySpreadConstraints": [spread(ZONE, nodeTaintsPolicy="Honor")]
        },
        "zone and host spread": {"topologySpreadConstraints": [spread(ZONE), spread(HOST)]},
        "host anti-affinity": affinity("podAntiAffinity", HOST),
        "affinity": affinity("podAffinity", ZONE),
        "pool": {"nodeSelector": {"pool": "fast"}},
    }
    return constraints.get(shape, {})
