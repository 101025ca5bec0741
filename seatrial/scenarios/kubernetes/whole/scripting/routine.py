"""The steps with which a whole cluster passes time. A client that can succeed by retrying does so."""

from collections.abc import Hashable
from typing import Any

from seatrial.core.process import ProcessId
from seatrial.core.verbs import Script
from seatrial.model.kubernetes.api.data import CACHE_SIZE, Data
from seatrial.model.kubernetes.api.grants import LEASE_OF
from seatrial.model.kubernetes.api.objects import Endpoints, Lease, Node, Pod, Role, Scale
from seatrial.model.kubernetes.control_plane.component import Component
from seatrial.model.kubernetes.events import EndSandbox, RestartContainer, StartContainer
from seatrial.model.kubernetes.node.kubelet import Kubelet
from seatrial.model.kubernetes.node.proxy import Proxy
from seatrial.model.kubernetes.runtime import in_order
from seatrial.model.kubernetes.spec import BALANCER, apiserver_on, host_of, kubelet_on
from seatrial.model.kubernetes.whole.clients import ClusterProxy
from seatrial.model.kubernetes.whole.network import Choose, Endpoint
from seatrial.model.kubernetes.whole.reachability import reachable_hosts
from seatrial.model.kubernetes.whole.writes import endpoints_of
from seatrial.properties.kubernetes.store import instances
from seatrial.scenarios.kubernetes.whole.scripting.bookkeeping import Bookkeeping
from seatrial.support.caches import state_cache


class WholeRoutine(Bookkeeping):
    """These methods let time pass, with health checks, watches and timeouts."""

    def __init__(self, script: Script) -> None:
        super().__init__(script)
        self._idle: set[Hashable] = set()
        """The situations in which a client's turn has achieved nothing. See `_turn`."""
        self._connected: frozenset[str] = frozenset()
        self._has_listed = False

    def settle(self) -> None:
        """Let time pass until the view no longer changes. Nothing fails or recovers, and no user acts.

        Requests succeed or time out, and leaders without a quorum give up. etcd elects a leader if it can,
        the controllers reconcile, and a node that cannot renew its lease becomes unreachable. A paused
        program goes on once the cluster has reacted.
        """
        self._prepare()
        self._pass_time()

    def settle_degraded(self) -> None:
        """Like `settle`, but every `degraded` API server keeps failing ``/readyz``, which can happen too."""
        self._prepare()
        self._fail_health_checks()
        self._pass_time()

    def _fail_health_checks(self) -> None:
        """Make each degraded API server fail a health check, by sending that to a member without a leader."""
        serving = self._survey().serving
        for host in self._view.degraded:
            endpoints = endpoints_of(self._store, self._network, host)
            self._try(Choose(apiserver_on(host), min({*endpoints}.difference(serving), default=None)))
        self._probe()
        self._steer()

    def _pass_time(self) -> None:
        self._work()
        if self._take_all("wake"):
            self._work()
        self._record_settled()

    def _work(self) -> None:
        self._take_all("exit", "drop-cache", "lose-contact")
        self._connected = self._find_connected()
        super().settle()
        self._take_all("watch")

    def _prepare(self) -> None:
        """Let a few seconds pass: enough for an election, for health checks, and for requests to time out."""
        self._commit()
        self._take_all("give-up")
        self._steer()
        self._probe()

    def _probe(self) -> None:
        if self._take_all("probe") and self._network.endpoint is Endpoint.VIP:
            self._take_all("probe")  # a host may precede the holder that has failed

    def _require_api(self, what: str) -> None:
        if self._view.outage and self._view.serving:  # a health check may end it
            self._prepare()
        super()._require_api(what)

    def _round(self) -> None:
        for kubelet in instances(Kubelet, self.script.locals):
            if self._store.latest.find(("node", kubelet.node)) is None:
                self._renew(kubelet.node, self._serving_apiservers())
                self._commit()
            for sandbox in in_order(kubelet.sandboxes):
                if not sandbox.is_running:
                    self._try(EndSandbox(sandbox.pod))
                    for number in range(kubelet.containers):
                        self._try(RestartContainer(sandbox.pod, number))
                        self._try(StartContainer(sandbox.pod, number))
        for client in self._clients():
            self._turn(client)

    def _turn(self, client: str) -> None:
        """Let a client reconcile, unless it cannot use the API or its turn is known to change nothing.

        A turn that changes nothing is remembered by its `_situation`, and is not tried again.
        """
        local = self._local(client)
        if not isinstance(local, Component) and client not in self._connected:
            return
        is_over_quota = self._network.is_over_quota
        if is_over_quota and isinstance(local, Component):  # it cannot renew a lease
            return
        situation = None if is_over_quota else self._situation(local)
        if situation in self._idle:
            return
        length = self.script.length
        self._has_listed = False
        self._reconcile(client)
        if self.script.length == length and situation is not None and self._has_listed:
            self._idle.add(situation)

    def _list(self, client: str) -> bool:
        self._has_listed = super()._list(client)
        return self._has_listed

    def _situation(self, local: Component | Kubelet | Proxy) -> Hashable:
        """Return a cache key of all the state that decides what a client does in its turn.

        The result is None for a scheduler or controller that does not hold its lease. Its turn is not cached.
        """
        data = self._store.latest
        pods, nodes, endpoints, scales = _by_kind(_objects(data.without_leases))
        if isinstance(local, Kubelet):
            return local, frozenset(pod for pod in pods if pod.node == local.node)
        if isinstance(local, Proxy):
            return local, frozenset(data.find(service.key) for service in endpoints)
        lease = data.find(("lease", LEASE_OF[local.role]))
        is_holder = (
            lease is not None and isinstance(lease.value, Lease) and lease.value.is_held_on_host_of(local.id)
        )
        if local.memory is None or not local.leads or not is_holder:
            return None
        remembered = frozenset(item for item in local.memory.remembered if not isinstance(item, Lease))
        if local.role is Role.NODE_LIFECYCLE:
            at_risk = frozenset(
                pod for pod in pods if pod.node and kubelet_on(pod.node) not in self._connected
            )
            return local.role, remembered, nodes, at_risk, self._connected
        return local.role, remembered, nodes, pods, endpoints, scales

    def _find_connected(self) -> frozenset[str]:
        """Return the ids of the running kubelets and kube-proxies that reach a working API server."""
        serving = {host_of(apiserver) for apiserver in self._serving_apiservers()}
        control_hosts = self._control_hosts
        pool = self._pool
        connected = set()
        for local in self.script.locals:
            is_running = (
                local.works if isinstance(local, Kubelet) else isinstance(local, Proxy) and local.is_up
            )
            if (
                is_running
                and not self._is_paused(local.id)
                and serving.intersection(reachable_hosts(self._network, local.id, control_hosts, pool))
            ):
                connected.add(local.id)
        return frozenset(connected)

    def _may_act(self, component: Component) -> bool:
        return super()._may_act(component) and not self._is_paused(component.id)

    def _progress(self) -> Hashable:
        return _objects(self._store.latest.without_leases), self.script.projected(_client_progress)

    def _serving_apiservers(self) -> set[ProcessId]:
        serving = self._survey().serving
        apiservers = (apiserver_on(host) for host in self._control_hosts if self._endpoint(host) in serving)
        return {apiserver for apiserver in apiservers if self._local(apiserver).is_up}

    def _prepare_request(self) -> None:
        self._prepare()
        serving = self._serving_apiservers()
        pool = self._pool
        good = [host for host in pool if apiserver_on(host) in serving]
        if good and self._backend not in good:
            self._try(Choose(BALANCER, good[0]))

    @property
    def _pool(self) -> list[str]:
        return [host for host in self._control_hosts if apiserver_on(host) in self._local(BALANCER).pool]

    @property
    def _backend(self) -> str | None:
        """The host to which the load balancer sends the next request."""
        chosen = self._network.choice_of(BALANCER)
        return chosen if chosen in self._pool else next(iter(self._pool), None)


@state_cache(CACHE_SIZE)
def _objects(data: Data) -> frozenset[Any]:
    return frozenset(item.value for item in data.items)


@state_cache(CACHE_SIZE)
def _by_kind(objects: frozenset[Any]) -> tuple[frozenset[Any], ...]:
    kinds = (Pod, Node, Endpoints, Scale)
    return tuple(frozenset(item for item in objects if isinstance(item, kind)) for kind in kinds)


def _client_progress(local: Any) -> Hashable:
    """Return the part of a client's state whose change counts as progress while the cluster settles.

    That is a kubelet's sandboxes, or a kube-proxy's routes. For a scheduler or a controller, it is whether it
    leads, and the changes that it is waiting to observe.
    """
    if isinstance(local, Kubelet):
        return local.sandboxes, local.knows_pods
    if isinstance(local, ClusterProxy):  # an address may have passed from one Service to another
        return local.backends, local.services_
    if isinstance(local, Component) and local.memory is not None:
        return local.memory.leads, local.role is Role.NODE_LIFECYCLE or local.memory.remembered
    return None
