"""Ten bugs of the whole cluster and ten false properties, on which no fuzzer was tuned.

    python benchmarks/fuzzing/cluster_held_out.py

Each bug models the symptom of a public report as a change of one rule; the real cause was often another. The
bugs and the properties are model-written. This command confirms each with a story within the default budgets.
`fuzz_sequences.py` measures how many of them `Fuzz` finds.
"""

# ruff: noqa: ANN001, ANN201  # a bug has the types of the rule that it overrides

from collections.abc import Callable
from typing import Any

from cluster_harm import poll

from seatrial import CheckFailed, Cluster
from seatrial.model.kubernetes.whole.rules import WholeCluster

STACKED = "kubernetes-stacked"
EXTERNAL = "kubernetes-external"


class KeepsLastEndpoint(WholeCluster):
    """kubernetes/kubernetes#110301: kube-proxy does not notice that the last endpoint has left."""

    def sync_proxy_rules(self, endpoints, backends):
        return endpoints or backends


class RemovesOneEndpointOfSeveral(WholeCluster):
    """kubernetes/kubernetes#135146: of several removals in one update, kube-proxy applies only the last."""

    def sync_proxy_rules(self, endpoints, backends):
        removed = backends - endpoints
        return backends | endpoints if len(removed) > 1 else endpoints


class EvictsOnlyFromOneLostNode(WholeCluster):
    """kubernetes/kubernetes#101674: a lost worker gets no NoExecute taint if another node is lost too."""

    def may_evict(self, not_ready, nodes):
        return not_ready < min(2, nodes)


class ReusesAddressOfStartingPod(WholeCluster):
    """aws/amazon-vpc-cni-k8s#711: the address of a pod without a running container is taken for free."""

    def free_addresses(self, node, sandboxes):
        return super().free_addresses(node, frozenset(item for item in sandboxes if item.is_running))


class CountsPodThatIsGone(WholeCluster):
    """kubernetes/kubernetes#31977: a scheduler counts one pod too many on a node that is in use."""

    def fits(self, node, bound):
        return super().fits(node, bound + 1 if bound else 0)


class NeedsLastEtcdEndpoint(WholeCluster):
    """kubernetes/kubernetes#128812: an API server keeps using the last etcd member, which is down."""

    def can_reach_etcd(self, members_up):
        return members_up[-1]


class FirstLeaderNeverLeadsAgain(WholeCluster):
    """elastic/elastic-agent#4542: a component that has lost the lease never acts as the leader again."""

    def holds_leader_lease(self, lease, candidate):
        has_lost = lease is not None and lease.transitions > 0 and candidate.endswith("cp1")
        return super().holds_leader_lease(lease, candidate) and not has_lost


class KeepsDeletedPodOfLostNode(WholeCluster):
    """kubernetes/kubernetes#109998: a deleted pod stays an endpoint if its node was shut down."""

    def is_ready_endpoint(self, pod, tainted):
        is_stuck = pod.address is not None and pod.deleting and pod.node in tainted
        return is_stuck or super().is_ready_endpoint(pod, tainted)


class TwoNodesShareARange(WholeCluster):
    """kubernetes/kubernetes#51322: the second and the third worker give out the same addresses."""

    def pod_cidr(self, node):
        return super().pod_cidr("w2" if node == "w3" else node)


class CountsPodDeletedBeforeItRan(WholeCluster):
    """kubernetes/kubernetes#136932: a pod that terminates before it has run is never replaced."""

    def replicas_missing(self, pods, expected):
        return self.replicas - sum(not pod.deleting or pod.address is None for pod in pods) - expected


def _settled(cluster: Any, *steps: tuple[str, ...]) -> Any:
    """Call each verb with its arguments, and let the cluster settle before and after it."""
    cluster.settle()
    for verb, *arguments in steps:
        if verb == "poll":  # a standby finds the lease unchanged, and takes it
            for _ in range(3):
                poll(cluster, *arguments)
        else:
            getattr(cluster, verb)(*arguments)
        cluster.settle()
    return cluster


def _has_current_routes(cluster: Any) -> bool:
    return set(cluster["cp2"].routes) == set(cluster.endpoints)


def _starts_two_pods_at_once(cluster: Any) -> bool:
    cluster.crash("w2", "w3")
    cluster.settle()
    cluster.crash("w1")
    cluster.restart("w1")
    poll(cluster, "kubelet-w1")
    poll(cluster, "kubelet-w1")
    return len({sandbox.address for sandbox in cluster.sandboxes}) == len(cluster.sandboxes)


def _lose_the_node_of_a_new_pod(cluster: Any) -> Any:
    cluster.reconcile("replicaset", "replicaset", "scheduler")
    cluster.crash("w1")
    return _settled(cluster)


BUGS: dict[type, tuple[str, Callable[[Any], bool]]] = {
    KeepsLastEndpoint: (STACKED, lambda c: _has_current_routes(_settled(c, ("crash", "w1", "w2", "w3")))),
    RemovesOneEndpointOfSeveral: (STACKED, lambda c: _has_current_routes(_settled(c, ("crash", "w1", "w2")))),
    EvictsOnlyFromOneLostNode: (STACKED, lambda c: len(_settled(c, ("crash", "cp3", "w1")).running) == 2),
    ReusesAddressOfStartingPod: (STACKED, _starts_two_pods_at_once),
    CountsPodThatIsGone: (STACKED, lambda c: len(_settled(c, ("crash", "w1", "w3")).running) == 2),
    NeedsLastEtcdEndpoint: (EXTERNAL, lambda c: _settled(c, ("crash", "db3")).write() == "acknowledged"),
    FirstLeaderNeverLeadsAgain: (
        STACKED,
        lambda c: len(_settled(c, ("crash", "cp1"), ("restart", "cp1"), ("crash", "cp2", "w1")).running) == 2,
    ),
    KeepsDeletedPodOfLostNode: (STACKED, lambda c: len(_settled(c, ("crash", "w1")).endpoints) == 2),
    TwoNodesShareARange: (STACKED, lambda c: len(_settled(c, ("crash", "w1")).endpoints) == 2),
    CountsPodDeletedBeforeItRan: (STACKED, lambda c: len(_lose_the_node_of_a_new_pod(c).running) == 2),
}
"""For each bug, its topology and a story that returns True only with the correct rules."""


def at_most_three_pods_run(cluster):
    return len(cluster.running) <= 3


def one_pod_terminates_at_a_time(cluster):
    return sum(pod.phase == "Terminating" for pod in cluster.pods) <= 1


def running_pods_are_on_different_hosts(cluster):
    hosts = [sandbox.host for sandbox in cluster.sandboxes if sandbox.state == "running"]
    return len(hosts) == len(set(hosts))


def a_pod_is_replaced_at_most_twice(cluster):
    return all(pod.name != "p5" for pod in cluster.pods)


def the_third_control_plane_never_schedules(cluster):
    return not any(item.is_leader for item in cluster["cp3"].components if item.name == "scheduler")


def the_scheduler_leads_beside_the_etcd_leader_or_a_dead_host(cluster):
    leader = cluster.etcd.leader
    is_apart = leader is not None and leader.name == "cp3" and all(host.is_up for host in cluster.hosts)
    return not (is_apart and any(item.is_leader for item in cluster["cp2"].components))


def a_live_worker_routes_only_to_a_live_host_or_has_a_choice(cluster):
    dead = [host.name for host in cluster.hosts if not host.is_up]
    routes = cluster["w3"].routes
    return len(routes) < 2 or not all(route.partition("/")[0] in dead for route in routes)


def terms_differ_by_at_most_two(cluster):
    terms = [member.term for member in cluster.etcd.members]
    return max(terms) - min(terms) <= 2


def a_pod_waits_only_while_a_worker_is_ready(cluster):
    is_waiting = any(pod.node is None for pod in cluster.pods)
    return not is_waiting or any(worker.node.is_ready for worker in cluster.workers)


def objects_are_not_written_without_two_hosts(cluster):
    return len(cluster.objects) < 2 or cluster["cp1"].is_up or cluster["w2"].is_up


FALSE_PROPERTIES: dict[Callable[[Any], bool], list[tuple[str, ...]]] = {
    at_most_three_pods_run: [("isolate", "w1", "w2")],
    one_pod_terminates_at_a_time: [("crash", "w1", "w2")],
    running_pods_are_on_different_hosts: [("crash", "w1", "w3")],
    a_pod_is_replaced_at_most_twice: [
        ("crash", "w1"),
        ("restart", "w1"),
        ("crash", "w2", "w1"),
        ("restart", "w1"),
        ("crash", "w3"),
    ],
    the_third_control_plane_never_schedules: [("poll", "scheduler-cp3")],
    the_scheduler_leads_beside_the_etcd_leader_or_a_dead_host: [
        ("crash", "cp1"),
        ("restart", "cp1"),
        ("elect", "cp3"),
    ],
    a_live_worker_routes_only_to_a_live_host_or_has_a_choice: [("crash", "w1", "w2")],
    terms_differ_by_at_most_two: [("crash", "cp3"), ("elect", "cp2"), ("elect", "cp1"), ("elect", "cp2")],
    a_pod_waits_only_while_a_worker_is_ready: [("crash", "w1", "w2", "w3")],
    objects_are_not_written_without_two_hosts: [("write",), ("write",), ("crash", "cp1", "w2")],
}
"""For each property of the stacked cluster, the verbs that violate it."""


def _is_violated(claim: Callable[[Any], bool], steps: list[tuple[str, ...]]) -> bool:
    try:
        _settled(Cluster(STACKED, properties=[claim]), *steps)
    except CheckFailed:
        return True
    return False


def _does_harm(bug: type, topology: str, story: Callable[[Any], bool]) -> bool:
    if not story(Cluster(topology)):
        return False
    try:
        return not story(Cluster(topology, mutant=bug))
    except CheckFailed:
        return True


def main() -> int:
    results = {bug.__name__: _does_harm(bug, *entry) for bug, entry in BUGS.items()}
    results |= {claim.__name__: _is_violated(claim, steps) for claim, steps in FALSE_PROPERTIES.items()}
    for name, is_confirmed in results.items():
        print(f"{name}: {'confirmed' if is_confirmed else 'NOT CONFIRMED'}")
    return int(not all(results.values()))


if __name__ == "__main__":
    raise SystemExit(main())
