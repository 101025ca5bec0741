"""The processes of a highly available cluster, wired as kubeadm wires them."""

import threading
import time
from collections.abc import Callable, Mapping
from contextlib import closing
from functools import partial
from http import HTTPStatus
from pathlib import Path

from conformance import manifests
from conformance.api import Api
from conformance.credentials import write_credentials, write_kubeconfig
from conformance.ha import commands, etcd
from conformance.ha.hosts import ADDRESS, BALANCER, CONTROL_PLANES, GROUP, MEMBERS, SPARE, WORKERS
from conformance.ha.kubelet import Kubelet
from conformance.ha.network import Network, find_tool
from conformance.ha.stories import Story
from conformance.kubelets import register_node
from conformance.manifests import Json
from conformance.processes import HOST, Processes
from conformance.snapshot import is_ready
from conformance.waiting import STOP, pause, wait_for

ELECTED = ("scheduler", "controller-manager")
SERVERS = ("etcd", "apiserver", *ELECTED)
DEPLOYMENT = "/apis/apps/v1/namespaces/default/deployments/web"


class Plane:
    """Keeps every installed server running, unless it is stopped or its host is down.

    Nothing needs closing: the servers end with the PID namespace.
    """

    def __init__(
        self,
        programs: Path,
        directory: Path,
        network: Network,
        story: Story,
        timers: commands.Timers = commands.SHORT_TIMERS,
    ) -> None:
        self.programs = programs
        self.timers = timers
        self.directory = directory
        self.network = network
        # An API server whose member has no leader retries its watches without pause, on every core.
        self.processes = Processes(programs, directory, GOMAXPROCS="1")
        self.members = list(MEMBERS[story.topology])
        self.down: set[str] = set()
        self.stopped: set[tuple[str, str]] = set()
        self.lock = threading.RLock()
        """Hold this to keep servers from being restarted."""
        self._story = story
        self._pod_hosts = WORKERS if story.workers else CONTROL_PLANES
        self._installed: dict[tuple[str, str], list[str]] = {}
        self._token = write_credentials(directory, ADDRESS.values())

    def client(self, via: str, *, source: str = HOST, timeout: float = 6) -> Api:
        """Connect to a host, or to the cluster's endpoint, which is called `balancer` whatever its kind."""
        if via == BALANCER and self._story.api_endpoint == "fixed":
            via = CONTROL_PLANES[0]
        certificate = self.directory / "cert"
        return Api(
            commands.API_PORT, certificate, self._token, host=ADDRESS[via], source=source, timeout=timeout
        )

    def ask(self, via: str, method: str, path: str, body: Json | None = None) -> str:
        """Send a request on a new connection. Return the status code, `timeout` or `closed`."""
        with closing(self.client(via)) as api:
            status, answer = api.attempt(method, path, body)
        if status:
            return str(status)
        return "timeout" if answer["timeout"] else "closed"

    def acting(self, component: str) -> list[str]:
        """Return the hosts whose scheduler or manager has acquired its lease and has not exited since."""
        with self.lock:
            return [
                host
                for host in CONTROL_PLANES
                if self.processes.is_running(f"{host}-{component}")
                and "successfully acquired lease" in self.processes.log(f"{host}-{component}").lower()
            ]

    def install(self, host: str, component: str, command: list[str]) -> None:
        with self.lock:
            self._installed[host, component] = command
            self.stopped.discard((host, component))
            self.supervise()

    def supervise(self) -> None:
        with self.lock:
            for (host, component), command in self._installed.items():
                name = f"{host}-{component}"
                if not self._should_run(host, component):
                    self.processes.kill(name)
                elif not self.processes.is_running(name):
                    self.processes.start(name, *command, group=GROUP[host])

    def boot(self, zones: Mapping[str, str]) -> None:
        """Reach the model's initial state: cp1 holds both leases, and two hosts each run a pod."""
        for host in self.members:
            self.install(host, "etcd", commands.etcd(host, self.members, "new", self.timers))
        wait_for("etcd", lambda: etcd.leaders(self.members))
        _repeat(3, self.supervise)
        for host in CONTROL_PLANES:
            self._boot_apiserver(host)
        if self._story.health_check:
            configuration = commands.haproxy_configuration(self._story.health_check, self._token)
            (self.directory / "haproxy.cfg").write_text(configuration)
            self.install(BALANCER, "haproxy", [find_tool("haproxy"), "-db", "-f", "haproxy.cfg"])
        for host in CONTROL_PLANES:
            self.install(host, "scheduler", commands.scheduler(host))
            self.install(host, "controller-manager", commands.manager(host, self.timers))
            wait_for("the leases", lambda: all(map(self.acting, ELECTED)))
        with closing(self.client("cp1")) as api:
            self._populate(api, zones)

    def _should_run(self, host: str, component: str) -> bool:
        return host not in self.down and (host, component) not in self.stopped

    def _boot_apiserver(self, host: str) -> None:
        endpoints = [host] if host in self.members else list(self.members)
        if any(SPARE["external"] in step for step in self._story.steps):
            endpoints.append(SPARE["external"])
        server = f"https://{ADDRESS[host]}:{commands.API_PORT}"
        write_kubeconfig(self.directory / f"{host}.conf", server, self._token)
        self.install(host, "apiserver", commands.apiserver(host, endpoints, self.timers))
        with closing(self.client(host)) as api:
            wait_for("an API server", lambda: api.attempt("GET", "/readyz")[0] == HTTPStatus.OK)

    def _populate(self, api: Api, zones: Mapping[str, str]) -> None:
        def runs_pod(host: str) -> bool:
            return any(is_ready(pod) and pod["spec"]["nodeName"] == host for pod in api.items("v1", "Pod"))

        api.create(manifests.manifest("v1", "ConfigMap", "probe", "kube-public"))
        for host in CONTROL_PLANES:
            if host not in self._pod_hosts:
                self._join(api, manifests.control_plane_node(host, zones.get(host)))
        first, second, third = (manifests.node(host, zones.get(host)) for host in self._pod_hosts)
        self._join(api, first)
        api.create(manifests.Workload("Deployment", "web").to_manifest())
        wait_for("the first pod", partial(runs_pod, self._pod_hosts[0]))
        self._join(api, second)
        api.request("PATCH", DEPLOYMENT, {"spec": {"replicas": 2}})
        wait_for("a pod on the second host", partial(runs_pod, self._pod_hosts[1]), 30)
        self._join(api, third)

    def _join(self, api: Api, node: Json) -> None:
        host = node["metadata"]["name"]
        via = host if host in CONTROL_PLANES else BALANCER
        connection = self.client(via, source=ADDRESS[host], timeout=self.timers.request_timeout)
        kubelet = Kubelet(connection, host, self.timers, takes_pods=host in self._pod_hosts)

        def run_kubelet() -> None:
            if self._should_run(host, "kubelet"):
                kubelet.run_once()

        register_node(api, node)
        _repeat(self.timers.pod_poll, run_kubelet)
        if host in self._pod_hosts:
            wait_for(host, lambda: not api.request("GET", f"/api/v1/nodes/{host}")["spec"].get("taints"))
            pause(0.5)  # for the scheduler to see it too


def _repeat(seconds: float, job: Callable[[], None]) -> None:
    def loop() -> None:
        began = time.monotonic()
        while not STOP.wait(began + seconds - time.monotonic()):
            began = time.monotonic()
            job()

    threading.Thread(target=loop, daemon=True).start()
