"""Read what a pod needs from a node besides labels and room: declared features and dynamic devices."""

from collections.abc import Iterator

from seatrial.audit.dump.resources import containers_of
from seatrial.manifests.fields import Fields
from seatrial.manifests.objects import Objects


def needed_features(spec: Fields) -> Iterator[str]:
    """Yield the features that a node must declare for the scheduler to place a pod on it.

    These are the rules of the filter NodeDeclaredFeatures in Kubernetes 1.37.
    """
    if spec.flag("hostNetwork") and "hostUsers" in spec and not spec.flag("hostUsers"):
        yield "UserNamespacesHostNetworkSupport"
    for container in containers_of(spec):
        for rule in container.objects("restartPolicyRules"):
            if rule.text("action") == "RestartAllContainers":
                yield "RestartAllContainersOnContainerExits"
        if any(mount.texts("bindMountOptions") for mount in container.objects("volumeMounts")):
            yield "VolumeBindMountOptions"


def declared_features(node: Fields) -> frozenset[str]:
    return frozenset(node["status"].texts("declaredFeatures"))


def dynamic_resources(objects: Objects) -> set[str]:
    """Return the extended resources for which the scheduler has given some pod a device by a claim.

    From Kubernetes 1.36, a node that does not list such a resource as allocatable may still have it.
    """
    return {
        mapping.text("resourceName")
        for pod in objects["Pod"].values()
        for mapping in pod["status"]["extendedResourceClaimStatus"].objects("requestMappings")
    }
