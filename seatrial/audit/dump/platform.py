"""Recognise managed services, autoscalers and clouds by the marks that they leave on nodes and pods."""

from collections.abc import Iterable

from seatrial.audit.cluster import Platform
from seatrial.manifests.fields import Fields
from seatrial.manifests.objects import Objects

_SERVICES = {
    "cloud.google.com/gke-nodepool": "GKE",
    "eks.amazonaws.com/nodegroup": "EKS",
    "eks.amazonaws.com/compute-type": "EKS",
    "kubernetes.azure.com/cluster": "AKS",
    "kubernetes.azure.com/agentpool": "AKS",
    "oci.oraclecloud.com/node-pool-id": "OKE",
    "doks.digitalocean.com/node-pool": "DOKS",
    "lke.linode.com/pool-id": "LKE",
    "ibm-cloud.kubernetes.io/worker-id": "IKS",
    "ack.aliyun.com": "ACK",
    "k8s.scaleway.com/kapsule": "Kapsule",
    "worker.gardener.cloud/pool": "Gardener",
    "node.k8s.ovh/type": "OVHcloud",
    "kubernetes.civo.com/civo-node-pool": "Civo",
    "vke.vultr.com/node-pool": "VKE",
    "node.exoscale.net/nodepool-id": "SKS",
    "hypershift.openshift.io/nodePool": "HyperShift",
}
"""The service that sets each label or annotation of a node."""

_VERSIONS = {"-gke.": "GKE", "-eks-": "EKS"}

_AUTOSCALERS = {
    "karpenter.sh/nodepool": "Karpenter",
    "karpenter.sh/provisioner-name": "Karpenter",
    "cluster-autoscaler.kubernetes.io/scale-down-disabled": "the cluster autoscaler",
    "ToBeDeletedByClusterAutoscaler": "the cluster autoscaler",
    "DeletionCandidateOfClusterAutoscaler": "the cluster autoscaler",
}

_NOT_CLOUDS = ("k3s:", "rke2:", "kind:", "kwok:")
"""Provider ids that no cloud controller acts on."""


def read_platform(objects: Objects) -> Platform:
    nodes = list(objects["Node"].values())
    keys = {key for node in nodes for key in _keys(node)}
    versions = " ".join(node["status"]["nodeInfo"].text("kubeletVersion") for node in nodes)
    services = [name for key, name in _SERVICES.items() if key in keys]
    services += [name for mark, name in _VERSIONS.items() if mark in versions]
    autoscalers = [name for key, name in _AUTOSCALERS.items() if key in keys]
    if any("cluster-autoscaler" in name for _, name in objects["Pod"]):
        autoscalers.append("the cluster autoscaler")
    if any(
        name.startswith("gk3-")
        or node["metadata"]["labels"].text("cloud.google.com/gke-nodepool").startswith("nap-")
        for (_, name), node in objects["Node"].items()
    ):
        autoscalers.append("GKE's node auto-provisioning")
    providers = filter(None, (node["spec"].text("providerID") for node in nodes))
    is_cloud = any(not provider.startswith(_NOT_CLOUDS) for provider in providers)
    return Platform(next(iter(services), ""), next(iter(autoscalers), ""), is_cloud)


def _keys(node: Fields) -> Iterable[str]:
    taints = (taint.text("key") for taint in node["spec"].objects("taints"))
    return (*node["metadata"]["labels"].content, *node["metadata"]["annotations"].content, *taints)


def lacks_network(node: Fields) -> bool:
    """Return whether a node is not ready because its network plugin is not, while its runtime is up.

    The control plane does not need that plugin, so its components may still run on such a node.
    """
    ready = node.condition("Ready")
    message = ready.text("message").lower().replace(" ", "")
    return ready.text("status") == "False" and "networkplugin" in message and "runtimeisdown" not in message
