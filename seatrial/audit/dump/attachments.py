"""Count volumes against the attachment limits of CSINodes, as the scheduler's NodeVolumeLimits does."""

from collections import Counter, defaultdict
from collections.abc import Iterable, Iterator, Mapping
from typing import NamedTuple

from attrs import evolve

from seatrial.audit.cluster import Node, Pod, PodSpec
from seatrial.audit.dump.new_pods import controller_of
from seatrial.audit.dump.pods import claims_of
from seatrial.audit.dump.volumes import CSI_PREFIX, DISKS, disk_name
from seatrial.audit.model.problem import ATTACHMENTS_PREFIX
from seatrial.manifests.fields import Fields
from seatrial.manifests.objects import Objects

_UNLIMITED = 10**6
"""The number of attachments that stands for no limit."""

_MIGRATED = DISKS | {
    "azureFile": ("shareName", "file.csi.azure.com"),
    "portworxVolume": ("volumeID", "pxd.portworx.com"),
    "vsphereVolume": ("volumePath", "csi.vsphere.vmware.com"),
}
_PROVISIONER = "volume.kubernetes.io/storage-provisioner"


class _Volume(NamedTuple):
    driver: str
    handle: str


def with_attachments(objects: Objects, nodes: list[Node], pods: list[Pod]) -> tuple[list[Node], list[Pod]]:
    """Return the nodes and pods with volume attachments added as a resource, one for each CSI driver.

    A driver's limit becomes an allocatable amount of the node, and a pod's volumes become requests. A volume
    that running pods share counts once on their node. A new pod is charged for all of its volumes, even if it
    shares them.
    """
    limits = driver_limits(objects)
    if not limits:
        return nodes, pods
    volumes = {
        pod: {volume for volume in _volumes_of(objects, pod) if volume.driver in limits} for pod in pods
    }
    used: dict[str, set[_Volume]] = defaultdict(set)
    held = dict(volumes)
    # A shared volume is charged to the pod that stays longest.
    for pod in sorted(pods, key=lambda pod: (not pod.takes_room, not pod.is_node_bound, -pod.spec.priority)):
        if pod.node:
            held[pod] = volumes[pod] - used[pod.node]
            used[pod.node] |= volumes[pod]
    unused = Counter(
        (node, volume.driver) for node, volume in set(_attached(objects)) if volume not in used[node]
    )
    users = Counter(volume for of_pod in volumes.values() for volume in of_pod)
    totals = Counter(volume.driver for volume in users)
    sharing = {volume.driver for volume, count in users.items() if count > 1}

    def with_limits(node: Node) -> Node:
        room = {}
        for driver, counts in limits.items():
            free = max(counts.get(node.name, _UNLIMITED) - unused[node.name, driver], 0)
            fits_all = driver in sharing and totals[driver] <= free
            room[ATTACHMENTS_PREFIX + driver] = _UNLIMITED if fits_all else free
        return evolve(node, allocatable=node.allocatable and {**node.allocatable, **room})

    def charged(pod: Pod) -> Pod:
        spec = _requesting(pod.spec, held[pod])
        return evolve(pod, spec=spec, replacement=_requesting(pod.replacement, volumes[pod]))

    return list(map(with_limits, nodes)), [charged(pod) if volumes[pod] else pod for pod in pods]


def _requesting(spec: PodSpec, volumes: Iterable[_Volume]) -> PodSpec:
    counts = Counter(ATTACHMENTS_PREFIX + volume.driver for volume in volumes)
    return evolve(spec, requests=spec.requests.union(counts.items()))


def driver_limits(objects: Objects) -> Mapping[str, Mapping[str, int]]:
    """Return how many volumes each driver can attach to each node."""
    limits: dict[str, dict[str, int]] = defaultdict(dict)
    for (_, node), item in objects["CSINode"].items():
        for driver in item["spec"].objects("drivers"):
            if "count" in driver["allocatable"]:
                limits[driver.text("name")][node] = driver["allocatable"].integer("count")
    return limits


def _volumes_of(objects: Objects, pod: Pod) -> Iterator[_Volume]:
    controller = controller_of(objects, pod)
    source = objects["Pod"].get((pod.namespace, pod.name), controller["spec"]["template"])
    claims = claims_of(controller, pod.name)
    for volume in source["spec"].objects("volumes"):
        if "persistentVolumeClaim" in volume:
            claims.append(volume["persistentVolumeClaim"].text("claimName"))
        elif "ephemeral" in volume:
            claims.append(f"{pod.name}-{volume.text('name')}")
        elif "csi" not in volume:  # an inline CSI volume is not counted
            yield _identify(volume)
    for name in claims:
        if claim := objects["PersistentVolumeClaim"].get((pod.namespace, name)):
            bound = objects["PersistentVolume"].get(("", claim["spec"].text("volumeName")))
            provisioner = claim["metadata"]["annotations"].text(_PROVISIONER)
            yield _identify(bound["spec"]) if bound else _Volume(provisioner, f"{pod.namespace}/{name}")


def _attached(objects: Objects) -> Iterator[tuple[str, _Volume]]:
    """Yield ``(node name, volume)`` for each attached volume.

    The source is the VolumeAttachments or, if the dump has none, the status of the nodes.
    """
    for (_, name), attachment in objects["VolumeAttachment"].items():
        spec = attachment["spec"]
        bound = objects["PersistentVolume"].get(("", spec["source"].text("persistentVolumeName")))
        source = bound["spec"] if bound else spec["source"]["inlineVolumeSpec"]
        yield spec.text("nodeName"), _Volume(spec.text("attacher"), _identify(source).handle or name)
    for (_, name), node in () if objects["VolumeAttachment"] else objects["Node"].items():
        for entry in node["status"].objects("volumesAttached"):
            driver, _, handle = entry.text("name").removeprefix(CSI_PREFIX).partition("^")
            yield name, _volume(driver, handle)


def _identify(source: Fields) -> _Volume:
    """Return the CSI driver and handle of a volume source.

    An in-tree volume gets the driver that it has been migrated to. For other volumes, the driver is "".
    """
    for kind, (field, driver) in _MIGRATED.items():
        if kind in source:
            return _volume(driver, source[kind].text(field))
    return _volume(source["csi"].text("driver"), source["csi"].text("volumeHandle"))


def _volume(driver: str, handle: str) -> _Volume:
    has_two_spellings = any(driver == successor for _, successor in DISKS.values())
    return _Volume(driver, disk_name(handle) if has_two_spellings else handle)
