"""The rules that only a whole cluster has."""

from functools import partial
from typing import Any

from seatrial.core.rule import rule
from seatrial.model.kubernetes.api.objects import Role
from seatrial.model.kubernetes.rules import Kubernetes
from seatrial.model.kubernetes.whole import controllers

__all__ = ["WholeCluster"]

_CONTROLLERS = {Role.STATEFUL_SET: controllers.stateful_sets, Role.ENDPOINTS: controllers.services}


class WholeCluster(Kubernetes):
    """The rules of a correct cluster whose etcd runs on Raft."""

    __slots__ = ()

    @rule(cites="Ongaro's dissertation §6.2; kubernetes/kubernetes#72796")
    def can_forward_request(self, *, is_linked: bool) -> bool:
        """A member forwards a request to the leader only over its own link to the leader."""
        return is_linked

    @rule(cites="an experiment with etcd, which lost a write that only a dead host had received")
    def requests_survive_crash(self) -> bool:
        """An API server and a member keep pending requests only in memory, and lose them in a crash."""
        return False

    def reconciler_for(self, role: Role, default: Any) -> Any:
        if role is Role.REPLICA_SET:
            return partial(controllers.deployments, default)
        return _CONTROLLERS.get(role, default)
