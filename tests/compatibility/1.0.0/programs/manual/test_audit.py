from seatrial import audit_cluster


def test_a_node_can_be_drained():
    audit_cluster("cluster.json", drain="north-1").assert_survives()


def test_api_survives_the_loss_of_a_zone():
    (case,) = audit_cluster("cluster.json", lose="zone=north").cases
    assert case.workloads["default/api"].ready_min == 6
