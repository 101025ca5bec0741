"""etcd mutants: bugs in quorums, durability, access control and restoring from a snapshot."""

from collections.abc import Sequence

from seatrial.core.rule import mutant
from seatrial.model.kubernetes.api.data import Data
from seatrial.model.kubernetes.rules import Kubernetes


@mutant("write-on-one-disk", cites="etcd-io/etcd, --force-new-cluster: one surviving member continues alone")
class WriteOnOneDisk(Kubernetes):
    """A write is acknowledged as soon as the leader has it."""

    def write_quorum(self, members: int) -> int:
        return 1


@mutant("anyone-may-lead", cites="§5.4.1 of the Raft paper")
class AnyoneMayLead(Kubernetes):
    """A member with an outdated log can be elected, as long as a majority is up."""

    def can_win_election(
        self,
        position: tuple[int, int],
        voters: Sequence[tuple[int, int]],
        members: int,
    ) -> bool:
        return len(voters) >= self.write_quorum(members)


@mutant("read-before-own-commit", cites="§8 of the Raft paper")
class ReadBeforeOwnCommit(Kubernetes):
    """A new leader answers reads before it has committed the writes of its predecessor."""

    def can_serve_linearizable_read(self, *, has_tail: bool, heard: int, members: int) -> bool:
        return heard >= self.write_quorum(members)


@mutant("forgets-in-crash", cites="etcd-io/etcd#14370; §5.1 of the Raft paper")
class ForgetsInCrash(Kubernetes):
    """A member counts towards a quorum before the write is on its disk."""

    def fsyncs_before_ack(self) -> bool:
        return False


@mutant(
    "restore-under-apiservers",
    cites="kubernetes/kubernetes#95958; "
    "the risk is described in kubernetes/kubernetes#107457, #118501 and etcd-io/etcd#16028",
)
class RestoreUnderApiservers(Kubernetes):
    """etcd is restored while API servers are running, so they miss later watch events."""

    def may_restore(self, *, apiserver_runs: bool) -> bool:
        return True


@mutant("restore-keeps-later-writes", cites="etcd documentation, Disaster recovery")
class RestoreKeepsLaterWrites(Kubernetes):
    """A restore keeps the writes made after the snapshot."""

    def restore_snapshot(self, snapshot: Data, current: Data) -> Data:
        return current


@mutant("store-open-to-all", cites="Kubernetes documentation, Operating etcd clusters, Securing etcd")
class StoreOpenToAll(Kubernetes):
    """etcd accepts requests from any client, without authorization."""

    def etcd_accepts_client(self, *, is_apiserver: bool) -> bool:
        return True


@mutant("read-without-quorum", cites="etcd-io/etcd#741; Jepsen, etcd and Consul (2014)")
class ReadWithoutQuorum(Kubernetes):
    """A leader answers reads without a quorum, although another leader may have been elected."""

    def can_serve_linearizable_read(self, *, has_tail: bool, heard: int, members: int) -> bool:
        return not has_tail


@mutant("restore-under-kubelets", cites="Kubernetes documentation, Operating etcd clusters, Restoring")
class RestoreUnderKubelets(Kubernetes):
    """etcd is restored without restarting the kubelets, so they miss later watch events."""

    def may_restore_with_watcher(self, *, watcher_runs: bool) -> bool:
        return True


@mutant("first-endpoint-only", cites="kubernetes/kubernetes#72102")
class FirstEndpointOnly(Kubernetes):
    """An API server uses only its first etcd endpoint, even if that member is down."""

    def can_reach_etcd(self, members_up: Sequence[bool]) -> bool:
        return members_up[0]
