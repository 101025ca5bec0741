"""Fuzz tests of combined features and of a whole cluster."""

from hypothesis import settings
from hypothesis.stateful import invariant

from seatrial import Fuzz


class TestFeatures(Fuzz):
    scenario = "raft+joint+check-quorum"
    settings = settings(max_examples=20, derandomize=True, database=None)

    @invariant()
    def there_is_a_voter(self):
        assert self.cluster.voters


class TestCluster(Fuzz):
    scenario = "kubernetes-stacked"
    settings = settings(max_examples=3, derandomize=True, database=None)
