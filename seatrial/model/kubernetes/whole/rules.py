"""The rules that only a whole cluster has, and its controllers for workloads that can be scaled."""

from collections.abc import Iterable
from functools import partial
from typing import Any

from seatrial.core.process import replace
from seatrial.core.rule import rule
from seatrial.model.kubernetes.api.data import values_in
from seatrial.model.kubernetes.api.objects import Node, Role, Scale, StatefulPod
from seatrial.model.kubernetes.api.requests import Create, Delete
from seatrial.model.kubernetes.control_plane.decision import Decision, Reconciler, View
from seatrial.model.kubernetes.rules import Kubernetes

__all__ = ["WholeCluster"]

DEPLOYMENT = "web"
STATEFUL_SET = "db"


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
        if role is Role.STATEFUL_SET:
            return ordered_stateful_set
        return partial(_with_scale, default) if role is Role.REPLICA_SET else default


def scaled(rules: Kubernetes, scales: Iterable[Scale]) -> Kubernetes:
    """Return the rules with the Deployment's current number of replicas."""
    wanted = {scale.name: scale.replicas for scale in scales}
    return replace(rules, replicas=wanted.get(DEPLOYMENT, rules.replicas))


def _with_scale(reconcile: Reconciler, rules: Kubernetes, view: View) -> Decision:
    return reconcile(scaled(rules, values_in(view.items, Scale)), view)


def stateful_name(ordinal: int) -> str:
    return f"{STATEFUL_SET}-{ordinal}"


def ordered_stateful_set(rules: Kubernetes, view: View) -> Decision:
    """Create pods in order and delete them in reverse, each only while all earlier ones are ready."""
    wanted = next(scale.replicas for scale in values_in(view.items, Scale) if scale.name == STATEFUL_SET)
    reachable = {node.name for node in values_in(view.items, Node) if not node.tainted}
    pods = {pod.ordinal: pod for pod in values_in(view.items, StatefulPod)}
    unready = {
        ordinal
        for ordinal, pod in pods.items()
        if pod.deleting or not pod.is_ready or pod.node not in reachable
    }
    for ordinal in range(wanted):
        if ordinal not in pods:
            return view.remembered, (Create(StatefulPod(stateful_name(ordinal))),)
        if ordinal in unready:
            return view.remembered, ()
    last = max(pods, default=-1)
    if last < wanted or pods[last].deleting or (last in unready and min(unready) < last):
        return view.remembered, ()
    return view.remembered, (Delete(pods[last].key, pods[last].uid),)
