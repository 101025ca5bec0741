"""Builders of a team's manifests. They import nothing from seatrial."""

import yaml

ZONE, HOST = "topology.kubernetes.io/zone", "kubernetes.io/hostname"
REQUIRED = "requiredDuringSchedulingIgnoredDuringExecution"
PREFERRED = "preferredDuringSchedulingIgnoredDuringExecution"


def manifest(version, kind, name, namespace=None, **spec):
    metadata = {"name": name} | ({"namespace": namespace} if namespace else {})
    return {"apiVersion": version, "kind": kind, "metadata": metadata, "spec": spec}


def deployment(name, replicas=None, *, kind="Deployment", namespace=None, fields=(), **pod):
    pod = {"containers": [{"name": "main", "image": "example.org/main"}], **pod}
    template = {"metadata": {"labels": {"app": name}}, "spec": pod}
    spec = {"selector": {"matchLabels": {"app": name}}, "template": template, **dict(fields)}
    if replicas is not None:
        spec["replicas"] = replicas
    return manifest("apps/v1", kind, name, namespace, **spec)


def stateful_set(name, replicas=None, **others):
    return deployment(name, replicas, kind="StatefulSet", **others)


def term(app, key, **fields):
    return {"topologyKey": key, "labelSelector": {"matchLabels": {"app": app}}, **fields}


def spread(app, key, *, required=True, **fields):
    action = "DoNotSchedule" if required else "ScheduleAnyway"
    return {
        "topologySpreadConstraints": [term(app, key, **{"maxSkew": 1, **fields}, whenUnsatisfiable=action)]
    }


def apart(app, key, *, required=True, **fields):
    own = term(app, key, **fields)
    terms = {REQUIRED: [own]} if required else {PREFERRED: [{"weight": 1, "podAffinityTerm": own}]}
    return {"affinity": {"podAntiAffinity": terms}}


def tolerating(seconds):
    toleration = {"key": "node.kubernetes.io/unreachable", "operator": "Exists", "effect": "NoExecute"}
    return {"tolerations": [toleration | ({} if seconds is None else {"tolerationSeconds": seconds})]}


def mounting(name):
    return {"volumes": [{"name": "data", "persistentVolumeClaim": {"claimName": name}}]}


def claim(name, mode):
    return manifest("v1", "PersistentVolumeClaim", name, accessModes=[mode])


def budget(app, **amount):
    return manifest("policy/v1", "PodDisruptionBudget", app, selector={"matchLabels": {"app": app}}, **amount)


def autoscaler(name, minimum, kind="Deployment"):
    target = {"apiVersion": "apps/v1", "kind": kind, "name": name}
    return manifest(
        "autoscaling/v2", "HorizontalPodAutoscaler", name, scaleTargetRef=target, minReplicas=minimum
    )


def write(directory, *objects, name="app.yaml"):
    path = directory / name
    path.parent.mkdir(parents=True, exist_ok=True)
    path.write_text(yaml.safe_dump_all(objects), encoding="utf-8")
    return path


SHOP = (
    deployment("api", 3, **spread("api", ZONE)),
    deployment("billing"),
    stateful_set("postgres", 3, **apart("postgres", ZONE)),
)
