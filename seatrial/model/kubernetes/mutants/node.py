"""Mutants of the kubelet and kube-proxy."""

from seatrial.core.rule import mutant
from seatrial.model.kubernetes.api.objects import Address, NodeName, Pod
from seatrial.model.kubernetes.rules import Kubernetes
from seatrial.model.kubernetes.runtime import Sandboxes, State, addresses_of


@mutant("trust-cache-after-restart", cites="kubernetes/kubernetes#59848")
class TrustCacheAfterRestart(Kubernetes):
    """A restarted kubelet accepts its first list response even from a stale cache."""

    def accepts_list_response(self, revision: int, seen: int, *, is_cached: bool) -> bool:
        return not is_cached or seen <= revision


@mutant("one-range-for-all", cites="kubernetes/kubernetes#21458, #127792")
class OneRangeForAll(Kubernetes):
    """All nodes share one pod CIDR, so pods on different nodes get the same address."""

    def pod_cidr(self, node: NodeName) -> tuple[Address, ...]:
        return addresses_of(NodeName("any"), self.addresses)


@mutant("reuse-address-early", cites="Container Network Interface specification; Cluster networking")
class ReuseAddressEarly(Kubernetes):
    """An address is reused while its sandbox is still terminating."""

    def free_addresses(self, node: NodeName, sandboxes: Sandboxes) -> tuple[Address, ...]:
        taken = {sandbox.address for sandbox in sandboxes if not sandbox.is_ending}
        return tuple(address for address in self.pod_cidr(node) if address not in taken)


@mutant("report-end-early", cites="Kubernetes documentation, Pod lifecycle, Termination of pods")
class ReportEndEarly(Kubernetes):
    """A kubelet reports a pod as terminated while it is still shutting down."""

    def is_pod_terminated(self, pod: Pod, sandboxes: Sandboxes) -> bool:
        return all(
            sandbox.is_ending for sandbox in sandboxes if (sandbox.pod, sandbox.uid) == (pod.name, pod.uid)
        )


@mutant("no-admission", cites="kubernetes/kubernetes, kubelet admission: OutOfcpu, OutOfpods")
class NoAdmission(Kubernetes):
    """A kubelet runs every pod bound to its node, regardless of capacity."""

    def can_admit_pod(self, sandboxes: Sandboxes, capacity: int) -> bool:
        return True


@mutant("stop-when-cut-off", cites="Kubernetes documentation, Troubleshooting clusters")
class StopWhenCutOff(Kubernetes):
    """A kubelet stops its pods when no API server is reachable."""

    def sandboxes_when_disconnected(self, sandboxes: Sandboxes) -> Sandboxes:
        return frozenset()


@mutant("keep-what-is-marked", cites="Kubernetes documentation, Pod lifecycle, Termination of pods")
class KeepWhatIsMarked(Kubernetes):
    """A kubelet keeps running a pod that is marked for deletion."""

    def should_run(self, pod: Pod, node: NodeName) -> bool:
        return pod.node == node


@mutant("leave-what-failed", cites="Kubernetes documentation, Container restart policy")
class LeaveWhatFailed(Kubernetes):
    """A kubelet does not restart a failed container without the control plane."""

    def should_restart_container(self, state: State) -> bool:
        return False


@mutant("proxy-flushes", cites="Kubernetes documentation, Virtual IPs and service proxies")
class ProxyFlushes(Kubernetes):
    """kube-proxy flushes its rules when no API server is reachable."""

    def backends_when_disconnected(self, backends: frozenset[Address]) -> frozenset[Address]:
        return frozenset()


@mutant("keep-old-backends", cites="kubernetes/kubernetes#28674, #67875")
class KeepOldBackends(Kubernetes):
    """kube-proxy adds new endpoints but never removes stale ones."""

    def sync_proxy_rules(
        self, endpoints: frozenset[Address], backends: frozenset[Address]
    ) -> frozenset[Address]:
        return endpoints | backends
