from seatrial import Cluster


def test_an_isolated_control_plane_takes_no_write():
    cluster = Cluster("kubernetes-stacked", workers=2, zones=3)
    cluster.isolate("cp1")
    cluster.settle()
    assert cluster.write(via="cp1") == "timeout"
    assert cluster.balancer == ("cp2", "cp3")
    assert cluster.write() == "acknowledged"
