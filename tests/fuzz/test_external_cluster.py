"""A Kubernetes cluster with external etcd stays safe and recovers, while an operator works on it too."""

from hypothesis import settings

from seatrial import Fuzz


class TestExternalCluster(Fuzz):
    scenario = "kubernetes-external"
    parameters = {"stops": 2, "operations": 2, "forced_deletions": 1, "member_changes": 2, "restores": 1}
    # A few short runs keep seatrial's own suite quick. In your test, omit this line to get 100 sequences.
    settings = settings(max_examples=3, stateful_step_count=20)
