"""Command lines and configuration of the servers."""

from collections.abc import Iterable

from attrs import frozen

from conformance.controlplane import APISERVER_FLAGS, TOLERATION_FLAGS
from conformance.ha.etcd import client_url, peer_url
from conformance.ha.hosts import ADDRESS, BALANCER, CONTROL_PLANES

API_PORT = 6443
GRACE_SECONDS = 20
CONTROLLERS = ("deployment", "replicaset", "node-lifecycle", "taint-eviction")

UNUSED_APIS = (
    *("autoscaling/v1", "autoscaling/v2", "batch/v1", "certificates.k8s.io/v1"),
    *("rbac.authorization.k8s.io/v1", "flowcontrol.apiserver.k8s.io/v1"),
)
"""Each resource has its own connections to etcd and its own cache, which cost CPU time."""


@frozen
class Timers:
    """The flags that change a server's timers, and the timers of a simulated kubelet in seconds."""

    etcd: tuple[str, ...] = ()
    apiserver: tuple[str, ...] = ()
    manager: tuple[str, ...] = ()
    heartbeat: float = 10
    request_timeout: float = 10
    pod_poll: float = 0.5
    """A real kubelet watches its pods instead."""


DEFAULT_TIMERS = Timers()
SHORT_TIMERS = Timers(
    etcd=("--heartbeat-interval=200", "--election-timeout=2000"),
    apiserver=TOLERATION_FLAGS,
    manager=("--node-monitor-period=1s", f"--node-monitor-grace-period={GRACE_SECONDS}s"),
    heartbeat=2,
    request_timeout=2,
    pod_poll=2,
)


def member_flags(host: str, members: Iterable[str]) -> list[str]:
    """Return the flags that etcd and a restore share."""
    return [
        f"--name={host}",
        f"--data-dir={host}",
        f"--initial-cluster={','.join(f'{member}={peer_url(member)}' for member in members)}",
        f"--initial-advertise-peer-urls={peer_url(host)}",
    ]


def etcd(host: str, members: Iterable[str], state: str, timers: Timers) -> list[str]:
    return [
        "etcd",
        *member_flags(host, members),
        f"--initial-cluster-state={state}",
        f"--listen-peer-urls={peer_url(host)}",
        f"--listen-client-urls={client_url(host)}",
        f"--advertise-client-urls={client_url(host)}",
        *("--pre-vote", "--unsafe-no-fsync", *timers.etcd),
    ]


def apiserver(host: str, endpoints: Iterable[str], timers: Timers) -> list[str]:
    return [
        "kube-apiserver",
        f"--etcd-servers={','.join(map(client_url, endpoints))}",
        f"--bind-address={ADDRESS[host]}",
        f"--advertise-address={ADDRESS[host]}",
        f"--secure-port={API_PORT}",
        f"--runtime-config={','.join(f'{api}=false' for api in UNUSED_APIS)}",
        "--storage-media-type=application/json",
        *APISERVER_FLAGS,
        *timers.apiserver,
    ]


def scheduler(host: str) -> list[str]:
    return ["kube-scheduler", f"--kubeconfig={host}.conf", "--secure-port=0"]


def manager(host: str, timers: Timers) -> list[str]:
    return [
        "kube-controller-manager",
        *(f"--kubeconfig={host}.conf", "--secure-port=0", "--flex-volume-plugin-dir=flex"),
        f"--controllers={','.join(f'{name}-controller' for name in CONTROLLERS)}",
        *timers.manager,
    ]


def haproxy_configuration(health_check: str, token: str) -> str:
    lines = [
        *("global", "maxconn 200", "nbthread 1"),
        *("listen apiservers", f"bind {ADDRESS[BALANCER]}:{API_PORT}", "mode tcp", "balance roundrobin"),
        *("timeout connect 10s", "timeout check 5s", "timeout client 60s", "timeout server 60s"),
        "source 0.0.0.0 usesrc clientip",
    ]
    if health_check == "readyz":
        lines += [
            "option httpchk",
            f'http-check send meth GET uri /readyz hdr Authorization "Bearer {token}"',
            "default-server check-ssl ca-file cert",
        ]
    lines += [f"server {host} {ADDRESS[host]}:{API_PORT} check inter 2s" for host in CONTROL_PLANES]
    return "\n".join([*lines, ""])
