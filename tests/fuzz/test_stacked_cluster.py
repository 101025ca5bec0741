"""A Kubernetes cluster with etcd on its control planes stays safe, and recovers whenever it can.

Hosts, links and containers fail by default. Add ``mutant = "requests-outlive-host"`` to see a failure.
"""

from hypothesis import settings
from hypothesis.stateful import invariant

from seatrial import Fuzz


class TestStackedCluster(Fuzz):
    scenario = "kubernetes-stacked"
    parameters = {"zones": 3, "stateful_replicas": 1, "stops": 2, "operations": 2}
    # A few short runs keep seatrial's own suite quick. In your test, omit this line to get 100 sequences.
    settings = settings(max_examples=3, stateful_step_count=20)

    @invariant()
    def pods_are_bound_only_to_workers(self):
        workers = [worker.name for worker in self.cluster.workers]
        assert all(pod.node in workers for pod in self.cluster.pods if pod.node)
