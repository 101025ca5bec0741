"""Mutants of the write path in the full Kubernetes model."""

from seatrial.core.rule import mutant
from seatrial.model.kubernetes.whole.rules import WholeCluster


@mutant("forward-across-cut", cites="Ongaro's dissertation §6.2")
class ForwardAcrossCut(WholeCluster):
    """A write reaches the leader although its member is cut off from it."""

    def can_forward_request(self, *, is_linked: bool) -> bool:
        return True


@mutant(
    "requests-outlive-host",
    cites="an experiment with etcd, which lost a write that only a dead host had received",
)
class RequestsOutliveHost(WholeCluster):
    """A request that only a dead host has received can still be committed and answered."""

    def requests_survive_crash(self) -> bool:
        return True
