from seatrial import Fuzz


def survives_two_failures(cluster):
    """etcd has a quorum while at most two hosts are down."""
    down = [host for host in cluster.hosts if not host.is_up]
    return len(down) > 2 or cluster.etcd.has_quorum


class TestFourMembers(Fuzz):
    scenario = "kubernetes-stacked"
    parameters = {"control_planes": 4, "workers": 0, "host_failures": 2, "cuts": 0}
    properties = [survives_two_failures]
