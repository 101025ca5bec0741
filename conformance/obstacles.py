"""Small clusters in which admission or an attachment limit may stand in the way of recovery."""

from collections.abc import Callable
from functools import partial
from random import Random

from attrs import Factory, define

from conformance import webhook
from conformance.manifests import HOSTNAME, Json, Workload, claim_spec, container, manifest, node, requirement

DRIVER = "disk.example"


@define
class Setup:
    """A cluster under construction, and its failure. The fields are those of a `Scenario`."""

    random: Random
    nodes: list[Json] = Factory(lambda: [node("elm"), node("oak")])
    prerequisites: list[Json] = Factory(list)
    workloads: list[Workload] = Factory(list)
    added: list[Json] = Factory(list)
    deleted: list[Json] = Factory(list)
    lose: list[str] = Factory(list)
    drain: list[str] = Factory(lambda: ["elm"])

    def deploy(self, name: str, home: str, cpu: str = "100m", namespace: str = "default") -> Workload:
        """Add a workload that starts on one node, and may move."""
        preference = {"weight": 100, "preference": {"matchExpressions": [requirement(HOSTNAME, "In", home)]}}
        pod = {
            "containers": [container("main", cpu=cpu)],
            "affinity": {"nodeAffinity": {"preferredDuringSchedulingIgnoredDuringExecution": [preference]}},
        }
        kind = self.random.choice(["Deployment", "ReplicaSet"])
        workload = Workload(kind, name, namespace=namespace, pod=pod)
        self.workloads.append(workload)
        return workload

    def prioritize(self, workload: Workload) -> Json:
        """Give a workload a PriorityClass of its own, and return that."""
        value = self.random.randint(1, 1000)
        priority = manifest("scheduling.k8s.io/v1", "PriorityClass", workload.name, value=value)
        self.prerequisites.append(priority)
        workload.pod["priorityClassName"] = workload.name
        return priority


# Webhooks


def _add_webhook(setup: Setup, request: str, home: str, policy: str, *, exempt: bool) -> Workload:
    """Add a webhook for a request such as `CREATE pods`. If `exempt`, it skips its own namespace."""
    operation, resource = request.split()
    rule = {"apiGroups": [""], "apiVersions": ["v1"], "operations": [operation], "resources": [resource]}
    hook: Json = {
        "name": "gate.policy.example",
        "admissionReviewVersions": ["v1"],
        "sideEffects": "None",
        "failurePolicy": policy,
        "rules": [rule],
    }
    if exempt:
        others = requirement("kubernetes.io/metadata.name", "NotIn", webhook.NAMESPACE)
        hook["namespaceSelector"] = {"matchExpressions": [others]}
    kind = setup.random.choice(["MutatingWebhookConfiguration", "ValidatingWebhookConfiguration"])
    setup.added.append(manifest("admissionregistration.k8s.io/v1", kind, webhook.NAME, webhooks=[hook]))
    service = {"selector": {"app": webhook.NAME}, "ports": [{"port": 443}]}
    setup.prerequisites += [
        manifest("v1", "Namespace", webhook.NAMESPACE),
        manifest("v1", "Service", webhook.NAME, webhook.NAMESPACE, spec=service),
    ]
    return setup.deploy(webhook.NAME, home, namespace=webhook.NAMESPACE)


def webhook_in_loss(
    setup: Setup, request: str, *, home: str = "elm", policy: str = "Fail", exempt: bool = False
) -> None:
    _add_webhook(setup, request, home, policy, exempt=exempt)
    setup.deploy("shop", "elm")
    setup.lose = ["elm"]
    setup.drain = []


def webhook_in_drains(setup: Setup, request: str) -> None:
    """The first drain removes the webhook's pod for good, and the second needs it."""
    gate = _add_webhook(setup, request, "elm", "Fail", exempt=True)
    gate.pod["nodeSelector"] = {HOSTNAME: "elm"}
    setup.deploy("shop", "oak")
    setup.nodes.append(node("ash"))
    setup.drain = ["elm", "oak"]


# Objects that change after the pods were admitted


def limit_range(setup: Setup, field: str) -> None:
    """One workload asks for less than the value in the LimitRange, and one for more."""
    setup.deploy("small", "elm", setup.random.choice(["100m", "250m"]))
    setup.deploy("large", "elm", setup.random.choice(["750m", "1"]))
    _add_limit_range(setup, {field: {"cpu": "500m"}})


def default_request(setup: Setup) -> None:
    """A replacement gets a request for memory that no node can meet, unless it has its own."""
    setup.deploy("shop", "elm")
    setup.deploy("sized", "elm").pod["containers"] = [container("main", memory="1Gi")]
    _add_limit_range(setup, {"defaultRequest": {"memory": "20Gi"}})


def _add_limit_range(setup: Setup, limits: Json) -> None:
    spec = {"limits": [{"type": "Container", **limits}]}
    setup.added.append(manifest("v1", "LimitRange", "bounds", "default", spec=spec))


def deleted_priority_class(setup: Setup) -> None:
    setup.prioritize(setup.deploy("wiki", "elm"))
    setup.deleted.append(setup.prioritize(setup.deploy("shop", "elm")))


# Attachments


def _limit_attachments(setup: Setup, count: int) -> None:
    for item in setup.nodes:
        name = item["metadata"]["name"]
        item["metadata"]["annotations"] = {"volumes.kubernetes.io/controller-managed-attach-detach": "true"}
        driver = {"name": DRIVER, "nodeID": name, "allocatable": {"count": count}}
        setup.prerequisites.append(manifest("storage.k8s.io/v1", "CSINode", name, spec={"drivers": [driver]}))


def _add_volume(setup: Setup, name: str, mode: str = "ReadWriteOnce", **fields: Json) -> None:
    source = {"driver": DRIVER, "volumeHandle": name}
    spec = {"accessModes": [mode], "capacity": {"storage": "1Gi"}, "csi": source, **fields}
    setup.prerequisites.append(manifest("v1", "PersistentVolume", name, spec=spec))


def _mount(setup: Setup, *workloads: Workload) -> None:
    """Give the workloads one volume between them."""
    name = f"data-{workloads[0].name}"
    mode = "ReadWriteMany" if len(workloads) > 1 else "ReadWriteOnce"
    _add_volume(setup, name, mode, claimRef={"namespace": "default", "name": name})
    claim = claim_spec(mode) | {"volumeName": name}
    setup.prerequisites.append(manifest("v1", "PersistentVolumeClaim", name, "default", spec=claim))
    for workload in workloads:
        workload.pod["volumes"] = [{"name": "data", "persistentVolumeClaim": {"claimName": name}}]


def ephemeral_neighbour(setup: Setup, limit: int) -> None:
    _limit_attachments(setup, limit)
    _mount(setup, setup.deploy("wiki", "elm"))
    _add_volume(setup, "scratch")
    volume = {"name": "scratch", "ephemeral": {"volumeClaimTemplate": {"spec": claim_spec()}}}
    setup.deploy("build", "oak").pod["volumes"] = [volume]


def shared_volume(setup: Setup) -> None:
    """The other node is at its limit, but has the volume already."""
    _limit_attachments(setup, 1)
    _mount(setup, setup.deploy("wiki", "elm"), setup.deploy("search", "oak"))


def preemption_for_attachment(setup: Setup) -> None:
    """A pod of lower priority holds the other node's only attachment."""
    _limit_attachments(setup, 1)
    wiki = setup.deploy("wiki", "elm")
    setup.prioritize(wiki)
    _mount(setup, wiki)
    _mount(setup, setup.deploy("batch", "oak"))


OBSTACLES: list[Callable[[Setup], None]] = [
    partial(webhook_in_loss, request="DELETE pods", exempt=True),
    partial(ephemeral_neighbour, limit=1),
    partial(limit_range, field="default"),
    partial(webhook_in_drains, request="CREATE pods/eviction"),
    preemption_for_attachment,
    partial(webhook_in_loss, request="CREATE pods/binding"),
    partial(webhook_in_loss, request="UPDATE nodes"),
    deleted_priority_class,
    shared_volume,
    partial(webhook_in_loss, request="CREATE pods", exempt=True),
    partial(webhook_in_loss, request="* */*", policy="Ignore"),
    default_request,
    partial(ephemeral_neighbour, limit=2),
    partial(webhook_in_drains, request="CREATE pods"),
    partial(webhook_in_loss, request="* pods/*", home="oak"),
    partial(limit_range, field="min"),
]
