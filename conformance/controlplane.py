"""A real control plane on loopback: etcd, an API server, a controller manager and a scheduler."""

import json
import tempfile
from collections.abc import Iterator, Sequence
from contextlib import ExitStack, closing, contextmanager
from http import HTTPStatus
from pathlib import Path

from conformance.api import Api
from conformance.credentials import write_credentials, write_kubeconfig
from conformance.kubelets import Kubelets
from conformance.manifests import Json
from conformance.processes import HOST, Processes, free_port
from conformance.waiting import wait_for, within
from conformance.webhook import Webhook, with_service
from seatrial.manifests.objects import DUMP_KINDS

GRACE_SECONDS = 16
"""Silence after which a node is unreachable. It must exceed the stall that an etcd election causes."""

TOLERATION_SECONDS = 3
"""Default time for which a pod tolerates an unreachable node."""

EVICTION_SECONDS = 10
"""Time between two NoExecute taints in a zone at the default --node-eviction-rate, which is not changed."""

CONTROLLERS = (
    *("daemonset", "deployment", "disruption", "node-lifecycle", "persistentvolume-binder"),
    *("pod-garbage-collector", "replicaset", "statefulset", "taint-eviction", "job", "resourcequota"),
    *("ephemeral-volume", "persistentvolume-attach-detach"),
)

APISERVER_FLAGS = (
    *("--tls-cert-file=cert", "--tls-private-key-file=key", "--token-auth-file=tokens"),
    *("--anonymous-auth=false", "--authorization-mode=AlwaysAllow"),
    *("--service-account-key-file=key", "--service-account-signing-key-file=key"),
    f"--service-account-issuer=https://{HOST}",
    *("--service-cluster-ip-range=10.96.0.0/24", "--endpoint-reconciler-type=none"),
    "--disable-admission-plugins=ServiceAccount,StorageObjectInUseProtection",
    "--enable-priority-and-fairness=false",
)
TOLERATION_FLAGS = (
    f"--default-unreachable-toleration-seconds={TOLERATION_SECONDS}",
    f"--default-not-ready-toleration-seconds={TOLERATION_SECONDS}",
)


class ControlPlane:
    """The processes of one cluster. Its etcd members are named cp1, cp2 and so on."""

    def __init__(self, programs: Path, directory: Path, members: int, etcd_scheme: str = "http") -> None:
        self.directory = directory
        self.processes = Processes(programs, directory)
        self.members: list[str] = []
        self.client_urls: dict[str, str] = {}
        self._peer_urls: dict[str, str] = {}
        self._etcd_scheme = etcd_scheme
        for number in range(1, members + 1):
            self.plan_member(f"cp{number}")
        self.port = free_port()
        self.token = write_credentials(directory, [HOST])
        write_kubeconfig(directory / "kubeconfig", f"https://{HOST}:{self.port}", self.token)
        self.api = Api(self.port, directory / "cert", self.token)
        self.kubelets = Kubelets(self.api)
        self.webhook = Webhook(self.api, self.kubelets, directory)

    def plan_member(self, member: str) -> str:
        """Choose the ports of another member, and return its peer URL."""
        self.members.append(member)
        self.client_urls[member] = f"{self._etcd_scheme}://{HOST}:{free_port()}"
        self._peer_urls[member] = f"http://{HOST}:{free_port()}"
        return self._peer_urls[member]

    def cluster_flags(self, member: str) -> tuple[str, ...]:
        """Return the flags that name a member and its peers, for starting it or for restoring its data."""
        return (
            f"--name={member}",
            f"--initial-cluster={','.join(f'{name}={url}' for name, url in self._peer_urls.items())}",
            f"--initial-advertise-peer-urls={self._peer_urls[member]}",
        )

    def start_member(self, member: str, state: str = "new", flags: Sequence[str] = ()) -> None:
        """Start a member. The flags override the usual ones."""
        client, peer = self.client_urls[member], self._peer_urls[member]
        self.processes.start(
            member,
            "etcd",
            *self.cluster_flags(member),
            f"--data-dir={member}",
            f"--initial-cluster-state={state}",
            *(f"--listen-client-urls={client}", f"--advertise-client-urls={client}"),
            f"--listen-peer-urls={peer}",
            *("--pre-vote", "--unsafe-no-fsync", "--heartbeat-interval=200", "--election-timeout=1500"),
            *flags,
        )

    def start_apiserver(self, flags: Sequence[str] = (), members: Sequence[str] = ()) -> None:
        """Start an API server that uses the members, or all. The flags override the usual ones."""
        replaced = {flag.partition("=")[0] for flag in flags}
        usual = [flag for flag in APISERVER_FLAGS if flag.partition("=")[0] not in replaced]
        self.processes.start(
            "apiserver",
            "kube-apiserver",
            f"--etcd-servers={','.join(self.client_urls[member] for member in members or self.members)}",
            *(f"--bind-address={HOST}", f"--advertise-address={HOST}", f"--secure-port={self.port}"),
            *usual,
            *flags,
            *TOLERATION_FLAGS,
        )

        def serving() -> bool:
            self.processes.require_running("apiserver", *self.members)
            paths = ("/readyz", "/api/v1/namespaces/default", "/api/v1/namespaces/kube-node-lease")
            return all(self.api.attempt("GET", path)[0] == HTTPStatus.OK for path in paths)

        wait_for("the API server", serving)

    def start_manager(self, *, leader_election: bool = False) -> None:
        self.processes.start(
            "manager",
            "kube-controller-manager",
            *("--kubeconfig=kubeconfig", "--secure-port=0", f"--leader-elect={leader_election}"),
            f"--controllers={','.join(f'{name}-controller' for name in CONTROLLERS)}",
            *("--node-monitor-period=1s", f"--node-monitor-grace-period={GRACE_SECONDS}s"),
            *("--pvclaimbinder-sync-period=2s", "--flex-volume-plugin-dir=flex"),
            "--resource-quota-sync-period=3s",
            *("--kube-api-qps=200", "--kube-api-burst=200"),
        )

    def start_scheduler(self, *, leader_election: bool = False) -> None:
        configuration = {
            "apiVersion": "kubescheduler.config.k8s.io/v1",
            "kind": "KubeSchedulerConfiguration",
            "clientConnection": {"kubeconfig": "kubeconfig"},
            "leaderElection": {"leaderElect": leader_election},
            "podMaxBackoffSeconds": 1,
        }
        (self.directory / "scheduler.json").write_text(json.dumps(configuration))
        self.processes.start("scheduler", "kube-scheduler", "--config=scheduler.json", "--secure-port=0")

    def etcdctl(self, member: str, *arguments: str) -> str:
        return self.processes.run("etcdctl", f"--endpoints={self.client_urls[member]}", *arguments)

    def leadership(self, member: str) -> tuple[bool, int]:
        """Return whether the member takes itself for the leader, and its term."""
        status = json.loads(self.etcdctl(member, "endpoint", "status", "-w", "json"))[0]["Status"]
        return status.get("leader") == status["header"]["member_id"], status["raftTerm"]

    def dump(self) -> str:
        """Return the input of `seatrial audit`, produced by the documented command."""
        return with_service(self.processes.run("kubectl", "get", DUMP_KINDS, "-A", "-o", "json"))

    def add_nodes(self, nodes: list[Json]) -> None:
        """Register nodes, and wait until the controller manager has removed their initial taint."""
        for node in nodes:
            self.kubelets.register(node)

        def admitted() -> bool:
            self.processes.require_running("manager")
            taints = (t for node in self.api.items("v1", "Node") for t in node["spec"].get("taints", []))
            return all(taint["key"] != "node.kubernetes.io/not-ready" for taint in taints)

        wait_for("the nodes to become schedulable", admitted)

    def accepts_writes(self) -> bool:
        """Return whether a write succeeds within many election timeouts."""
        probe = {"metadata": {"generateName": "probe-"}}
        path = "/api/v1/namespaces/default/configmaps"
        return within(25, lambda: self.api.attempt("POST", path, probe)[0] == HTTPStatus.CREATED)


@contextmanager
def unstarted_plane(programs: Path, members: int = 1, etcd_scheme: str = "http") -> Iterator[ControlPlane]:
    """Prepare a cluster whose processes the caller starts. On exit, end them and delete its files."""
    with ExitStack() as stack:
        directory = Path(stack.enter_context(tempfile.TemporaryDirectory(prefix="seatrial-conformance-")))
        plane = ControlPlane(programs, directory, members, etcd_scheme)
        stack.enter_context(closing(plane.api))
        stack.enter_context(closing(plane.kubelets))
        stack.enter_context(closing(plane.processes))
        stack.enter_context(closing(plane.webhook))
        yield plane


@contextmanager
def control_plane(programs: Path, members: int = 1) -> Iterator[ControlPlane]:
    """Start an empty cluster. On exit, end its processes and delete its files."""
    with unstarted_plane(programs, members) as plane:
        for member in plane.members:
            plane.start_member(member)
        plane.start_apiserver()
        plane.start_manager()
        plane.start_scheduler()
        plane.kubelets.start()
        yield plane
