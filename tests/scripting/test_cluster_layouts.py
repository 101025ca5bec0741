"""Ordinary clusters can be described: without workers as in k3s, and with zones of any name."""

import pytest

from seatrial import Cluster, WrongUsage, replay
from seatrial.checker.trace.file import serialize
from seatrial.scenarios.kubernetes.whole.parameters import MAX_WORKERS, MAX_ZONE_BYTES
from seatrial.scenarios.kubernetes.whole_cluster import FULL_CLUSTERS

pytestmark = pytest.mark.slow

STACKED, EXTERNAL = FULL_CLUSTERS
NAMED = {"control_plane_zones": "dc1,dc2,witness", "worker_zones": "dc1,dc2,dc1"}


@pytest.mark.parametrize(
    "layout",
    [{"workers": 0}, NAMED, {"control_plane_zones": "a,a,b,b,c", "worker_zones": "a,b"}],
    ids=["compact", "zone-names", "count-from-list"],
)
def test_the_cluster_runs_its_replicas(layout):
    cluster = Cluster("kubernetes-stacked", **layout)
    cluster.settle()
    assert 2 == len(cluster.running)


def test_control_planes_replace_each_others_pods():
    cluster = Cluster("kubernetes-stacked", workers=0, control_plane_zones="x,y,z")
    assert not cluster.workers
    assert ["cp1", "cp2"] == [pod.node for pod in cluster.pods]
    cluster.crash_zone("x")
    cluster.settle()
    assert ["cp2", "cp3"] == [sandbox.host for sandbox in cluster.sandboxes]


def test_letters_keep_their_stored_values():
    stored = STACKED.complete({"control-plane-zones": "a,a,b,b,g", "worker-zones": ["a", "b", "a"]})
    assert {"control-planes": 5, "control-plane-zones": 11227, "worker-zones": 121}.items() <= stored.items()
    assert "workers" not in stored


def test_the_longest_names_can_be_stored():
    zones = ",".join(str(number).ljust(MAX_ZONE_BYTES, "x") for number in range(MAX_WORKERS))
    stored = STACKED.complete({"control-plane-zones": "a", "worker-zones": zones})
    reread = {name: int(str(value)) for name, value in stored.items()}
    assert zones == STACKED.display_values(STACKED.complete(reread))["worker-zones"]


def test_other_hosts_fill_the_named_zones():
    cluster = Cluster("kubernetes-stacked", control_plane_zones="west,east,west", zones=2)
    assert ["west", "east", "west"] == [host.zone for host in cluster.workers]


@pytest.mark.parametrize(
    ("planned", "zone"), [({}, "witness"), ({"spare_zones": "witness"}, None)], ids=["verb", "parameter"]
)
def test_a_new_member_joins_a_named_zone(planned, zone, tmp_path):
    cluster = Cluster("kubernetes-stacked", **NAMED, **planned)
    cluster.add_member("cp4", zone=zone)
    assert "witness" == cluster["cp4"].zone
    path = tmp_path / "trace.json"
    path.write_text(serialize(cluster.trace), encoding="utf-8")
    replayed = replay(path)
    assert "witness" == replayed.scenario.display_values(replayed.parameters)["spare-zones"]


@pytest.mark.parametrize(
    ("given", "message"),
    [
        ({"worker-zones": "a,,b"}, "one is empty"),
        ({"worker-zones": ""}, "one is empty"),
        ({"worker-zones": ["none"]}, "another name than none"),
        ({"worker-zones": ["a,b", "c"]}, "without commas"),
        ({"worker-zones": "a\x1b,b"}, "control characters"),
        ({"worker-zones": "a\udc80"}, "control characters"),
        ({"worker-zones": "x" * 101}, "at most 100 bytes"),
        ({"worker-zones": [1, 2]}, "as text"),
        ({"worker-zones": 190}, "as text"),
        ({"worker-zones": "a,b", "workers": 3}, "3 in all"),
        ({"worker-zones": "a", "workers": 0}, "has no workers"),
        ({"member-zones": "a,b,c,d,e,f,g,h"}, "at most 7 hosts"),
        ({"worker-zones": "x,y", "zones": 3}, "hosts are placed in x, y"),
    ],
)
def test_bad_zones_are_refused(given, message):
    with pytest.raises(WrongUsage, match=message):
        EXTERNAL.complete(given)
