"""The steps with which a whole cluster passes time. A client that can succeed by retrying does so."""

from collections.abc import Hashable
from functools import lru_cache
from typing import Any

from seatrial.core.process import ProcessId
from seatrial.model.kubernetes.api.data import Data
from seatrial.model.kubernetes.api.objects import Lease, Role
from seatrial.model.kubernetes.control_plane.component import Component
from seatrial.model.kubernetes.events import EndSandbox, RestartContainer, StartContainer
from seatrial.model.kubernetes.node.kubelet import Kubelet
from seatrial.model.kubernetes.node.proxy import Proxy
from seatrial.model.kubernetes.runtime import in_order
from seatrial.model.kubernetes.spec import BALANCER, apiserver_on
from seatrial.model.kubernetes.whole.network import Choose
from seatrial.model.kubernetes.whole.writes import endpoints_of
from seatrial.properties.kubernetes.whole.etcd_routine import RaftRoutine


class WholeRoutine(RaftRoutine):
    """Adds health checks, exits, watches and timeouts to the routine of the smaller clusters."""

    def settle(self) -> None:
        """Let time pass until the view no longer changes. Nothing fails or recovers, and no user acts.

        Requests succeed or time out, and leaders without a quorum give up. etcd elects a leader if it can,
        the controllers reconcile, and a node that cannot renew its lease becomes unreachable.
        """
        self._prepare()
        self._pass_time()

    def settle_degraded(self) -> None:
        """Like `settle`, but every `degraded` API server keeps failing ``/readyz``, which can happen too."""
        self._prepare()
        serving = self._survey().serving
        for host in self._view.degraded:
            endpoints = endpoints_of(self._store, self._network, host)
            self._try(Choose(apiserver_on(host), min({*endpoints}.difference(serving), default=None)))
        self._take_all("probe")
        self._steer()
        self._pass_time()

    def _pass_time(self) -> None:
        self._take_all("exit", "drop-cache", "lose-contact")
        super().settle()
        self._take_all("watch")

    def _prepare(self) -> None:
        """Let a few seconds pass: enough for an election, for health checks, and for requests to time out."""
        self._commit()
        self._take_all("give-up")
        self._steer()
        self._take_all("probe")

    def _round(self) -> None:
        for kubelet in [local for local in self.script.locals if isinstance(local, Kubelet)]:
            if self._store.latest.find(("node", kubelet.node)) is None:
                self._renew(kubelet.node, self._serving_apiservers())
                self._commit()
            for sandbox in in_order(kubelet.sandboxes):
                if not sandbox.is_running:
                    self._try(EndSandbox(sandbox.pod))
                    self._try(RestartContainer(sandbox.pod, 0))
                    self._try(StartContainer(sandbox.pod, 0))
        for client in self._clients():
            self._reconcile(client)

    def _progress(self) -> Hashable:
        return _objects(self._store.latest), tuple(map(_achievements, self.script.locals))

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


@lru_cache
def _objects(data: Data) -> Hashable:
    return frozenset(item.value for item in data.items if not isinstance(item.value, Lease))


def _achievements(local: Any) -> Hashable:
    """Return what a client has achieved, or waits to observe."""
    if isinstance(local, Kubelet):
        return local.sandboxes
    if isinstance(local, Proxy):
        return local.backends
    if isinstance(local, Component) and local.memory is not None:
        return local.memory.leads, local.role is Role.NODE_LIFECYCLE or local.memory.remembered
    return None
