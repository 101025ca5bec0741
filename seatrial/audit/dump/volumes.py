"""Find the nodes from which a pod's volumes can be used."""

from collections import defaultdict
from collections.abc import Iterable

from attrs import Factory, define

from seatrial.audit.cause import Doubt, claim_doubt
from seatrial.audit.cluster import Claim
from seatrial.manifests.fields import Fields
from seatrial.manifests.labels import OLD_TOPOLOGY_PREFIX, SURGE, TOPOLOGY_PREFIX, NodeSelector, Requirement
from seatrial.manifests.objects import Objects
from seatrial.manifests.selectors import read_node_selector

_TOPOLOGY_LABELS = tuple(
    prefix + name for prefix in (TOPOLOGY_PREFIX, OLD_TOPOLOGY_PREFIX) for name in ("zone", "region")
)

CSI_PREFIX = "kubernetes.io/csi/"

_UNATTACHED = ("nfs", "local", "hostPath", "cephfs", "glusterfs", "azureFile")
"""Volumes that are mounted without being attached."""

DISKS = {
    "gcePersistentDisk": ("pdName", "pd.csi.storage.gke.io"),
    "awsElasticBlockStore": ("volumeID", "ebs.csi.aws.com"),
    "azureDisk": ("diskURI", "disk.csi.azure.com"),
    "cinder": ("volumeID", "cinder.csi.openstack.org"),
}
"""For each in-tree disk, the field that names it and the CSI driver that has taken it over."""


@define
class Volumes:
    """The constraints that volumes add to a `PodSpec`."""

    selectors: set[NodeSelector] = Factory(set)
    exclusive_claims: set[Claim] = Factory(set)
    drivers: set[str] = Factory(set)
    doubts: list[Doubt] = Factory(list)


class VolumeReader:
    """Resolves claims to volumes, and finds where those are attached."""

    def __init__(self, objects: Objects) -> None:
        self._objects = objects
        self._installed = {
            driver.text("name")
            for item in objects["CSINode"].values()
            for driver in item["spec"].objects("drivers")
        }
        self._attached: dict[str, set[str]] = defaultdict(set)
        for (_, name), node in objects["Node"].items():
            listed = [entry.text("name") for entry in node["status"].objects("volumesAttached")]
            for volume in (*listed, *node["status"].texts("volumesInUse")):
                if volume.startswith(CSI_PREFIX):
                    self._attached[volume.removeprefix(CSI_PREFIX)].add(name)
                self._attached[disk_name(volume)].add(name)
        self._attaching_drivers = {volume.partition("^")[0] for volume in self._attached if "^" in volume}
        self._attaching_drivers |= {driver for _, driver in DISKS.values()}

    def read(self, namespace: str, spec: Fields, more_claims: Iterable[str]) -> Volumes:
        """Return the constraints of a pod's claims, and of `more_claims`, which a StatefulSet adds."""
        volumes = Volumes()
        claims = list(more_claims)
        claims += (
            volume["persistentVolumeClaim"].text("claimName")
            for volume in spec.objects("volumes")
            if "persistentVolumeClaim" in volume
        )
        for name in dict.fromkeys(claims):
            claim = self._objects["PersistentVolumeClaim"].get((namespace, name))
            volume_name = claim["spec"].text("volumeName") if claim else ""
            bound = self._objects["PersistentVolume"].get(("", volume_name))
            if claim and not volume_name:
                volumes.doubts.append(claim_doubt("{} is not bound, and provisioning is not modelled", name))
            elif claim and (
                "deletionTimestamp" in claim["metadata"] or claim["status"].text("phase") == "Lost"
            ):
                volumes.doubts.append(
                    claim_doubt("{} is lost or being deleted, so no new pod can use it", name)
                )
            elif not claim or not bound:
                volumes.doubts.append(
                    claim_doubt("the volume of {} is not in the dump", name, "add pv,pvc to kubectl get")
                )
            else:
                self._add(volumes, name, claim["spec"].texts("accessModes"), bound)
        return volumes

    def _add(self, volumes: Volumes, name: str, claimed_modes: list[str], volume: Fields) -> None:
        spec = volume["spec"]
        volumes.selectors.update(_selectors(volume))
        driver = spec["csi"].text("driver")
        volumes.drivers.update(filter(None, [driver]))
        key = f"{driver}^{spec['csi'].text('volumeHandle')}"
        for kind, (field, successor) in DISKS.items():
            if kind in spec:
                driver = successor
                key = disk_name(spec[kind].text(field))
                volumes.drivers.update({successor} & self._installed)
        is_single_pod = "ReadWriteOncePod" in claimed_modes
        modes = spec.texts("accessModes")
        is_shared = "ReadWriteMany" in {*claimed_modes, *modes} or "ReadOnlyMany" in (claimed_modes or modes)
        if is_single_pod or not is_shared:
            nodes = tuple(sorted(self._attached.get(key, ())))
            # A driver that has attached nothing needs no attachment, unless it has zonal disks.
            is_mounted_only = driver and driver not in self._attaching_drivers and "nodeAffinity" not in spec
            is_unattached = is_mounted_only or any(kind in spec for kind in _UNATTACHED)
            is_attachable = True if nodes else False if is_unattached else None
            volumes.exclusive_claims.add(Claim(name, is_single_pod, is_attachable, nodes))


def disk_name(volume: str) -> str:
    """Return the part of a disk's name that the in-tree plugin and its CSI driver have in common."""
    return volume.rpartition("/")[2].rpartition("^")[2].lower()


def _selectors(volume: Fields) -> Iterable[NodeSelector]:
    if "required" in volume["spec"]["nodeAffinity"]:
        yield read_node_selector(volume["spec"]["nodeAffinity"]["required"])
        if "local" in volume["spec"] or "hostPath" in volume["spec"]:
            yield frozenset({frozenset({Requirement(SURGE, "DoesNotExist")})})
    unlabelled = frozenset(Requirement(key, "DoesNotExist") for key in _TOPOLOGY_LABELS)
    for key, value in volume["metadata"].text_map("labels").items():
        if key in _TOPOLOGY_LABELS:  # older volumes have only labels, with zones joined by two underscores
            values = frozenset(value.split("__"))
            spellings = (
                frozenset({Requirement(name, "In", values)})
                for name in (key, key.replace(OLD_TOPOLOGY_PREFIX, TOPOLOGY_PREFIX))
            )
            yield frozenset({unlabelled, *spellings})
