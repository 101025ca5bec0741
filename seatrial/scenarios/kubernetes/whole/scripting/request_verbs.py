"""The verbs with which a user writes and reads through a chosen API server, or through the load balancer."""

from collections.abc import Callable
from functools import partial
from typing import Literal

from seatrial.core.errors import unknown_name
from seatrial.model.kubernetes.api.objects import Role
from seatrial.model.kubernetes.api.requests import Listing, Result
from seatrial.model.kubernetes.events import ServeCached, Show
from seatrial.model.kubernetes.spec import BALANCER, USER, apiserver_on
from seatrial.model.kubernetes.whole.conditions import EXPIRY
from seatrial.model.kubernetes.whole.layout import INTRUDERS
from seatrial.model.kubernetes.whole.network import Choose
from seatrial.model.kubernetes.whole.survey import Query
from seatrial.model.kubernetes.whole.writes import endpoints_of
from seatrial.scenarios.kubernetes.whole.parameters import probes_readyz
from seatrial.scenarios.kubernetes.whole.scripting.results import ReadResult, WriteResult, outcomes_of
from seatrial.scenarios.kubernetes.whole.scripting.routine import WholeRoutine


class RequestVerbs(WholeRoutine):
    """These methods write and read objects as a user does.

    `via` names a control-plane host, or is None for the load balancer. Successive requests go to the
    available API servers and etcd members in turn, so use `outcomes` to learn whether all of them succeed.
    """

    def write(self, via: str | None = None) -> WriteResult:
        """Create an object. Return ``"acknowledged"``, ``"refused"``, ``"timeout"`` or ``"unreachable"``."""
        host = self._route_in_turn(via, len(self._local(USER).outcomes))
        return self._write(via, host)

    def write_as(self, user: Literal["anonymous", "viewer"]) -> WriteResult:
        """Write as ``"anonymous"`` or as ``"viewer"``. The result should be ``"refused"``."""
        known = [str(intruder.id) for intruder in INTRUDERS]
        if user not in known:
            raise unknown_name("user", str(user), known, owner="write_as()")
        self._allow("intrusions", f"write as {user}")
        self._prepare_request()
        host = self._backend
        self.script.take_first(self._at(user, "intrude"), f"write as {user}")
        self._finish_request()
        return self._result_of(user, host)

    def read(self, via: str | None = None, *, cached: bool = False) -> ReadResult:
        """List the objects. A `cached` read may be stale, and is ``"refused"`` once the cache is dropped."""
        count = sum(action.kind in {"read", "failed-read"} for action in self.script.actions)
        self._commit(everywhere=True)
        return self._read(via, self._route_in_turn(via, count), cached=cached)

    def outcomes(
        self, request: Literal["write", "read", "cached-read", "readyz"], via: str | None = None
    ) -> frozenset[str]:
        """Return the results of a request for every server that it may reach. No step is taken.

        `request` is ``"write"``, ``"read"``, ``"cached-read"`` or ``"readyz"``.
        """
        requests: dict[str, Callable[[str | None, str | None], str]] = {
            "write": self._write,
            "read": partial(self._read, cached=False),
            "cached-read": partial(self._read, cached=True),
            "readyz": self._readyz,
        }
        if request not in requests:
            raise unknown_name("request", str(request), requests, owner="outcomes()")
        start = self.script.length
        survey = self._survey()
        has_lost_leader = survey.leader is None and any(status.term for status in survey.statuses)
        had_backend = via is not None or bool(self._pool)
        self._commit(everywhere=True)
        # The pool may still have a backend that is about to fail its check.
        results = self._results(requests[request], via, self._pool if via is None else [])
        hosts = self._entrances(via)
        results |= self._results(requests[request], via, hosts)
        checks_readyz = probes_readyz(self.script.parameters)
        if has_lost_leader and request != "cached-read" and results - {"unreachable", "timeout"}:
            results.add("refused" if request == "readyz" else "timeout")  # it may arrive before the election
        if (
            not had_backend
            or not hosts
            or (via is None and checks_readyz and {*hosts} <= {*self._view.degraded})
        ):
            results.add("unreachable")  # every backend has failed its latest check
        if "timeout" in results and any(map(self._is_booting, hosts)):
            results.add("unreachable")  # it gives up after a while, and is started again
        self.script.rewind(start)
        return outcomes_of(request, results)

    def _results(self, send: Callable[[str | None, str], str], via: str | None, hosts: list[str]) -> set[str]:
        """Return the results of `send` over every route through `hosts`. Each request is undone."""
        start = self.script.length
        results = set()
        for host, member in self._routes(hosts):
            self._route(via, host, member)
            results.add(str(send(via, host)))
            self.script.rewind(start)
        return results

    def _all_writes_succeed(self, routes: list[tuple[str, str | None]]) -> bool:
        """Write over each route from the current state, until one write fails. The last write is kept."""
        start = self.script.length
        for host, member in routes:
            self.script.rewind(start)
            self._route(None, host, member)
            if self._write(None, host) != "acknowledged":
                return False
        return True

    def _routes(self, hosts: list[str]) -> list[tuple[str, str | None]]:
        """Return every pair of an API server in `hosts` and an etcd member that it can use, by host name.

        The pairs are ordered so that successive ones differ in both, where possible. An API server that
        reaches no member is paired with None.
        """
        endpoints = {host: endpoints_of(self._store, self._network, host) for host in hosts}
        routes: list[tuple[str, str | None]] = []
        for turn in range(len(self._store.hosts)):
            for index, (host, members) in enumerate(endpoints.items()):
                routes.append((host, members[(turn + index) % len(members)] if members else None))
        return list(dict.fromkeys(routes))

    def _entrances(self, via: str | None) -> list[str]:
        """Return the hosts that a request can reach: `via`, or else the pool after its health checks."""
        if via is not None:
            return [*self._known([via], "via", self._control_hosts)]
        self._prepare()
        return self._pool

    def _route_in_turn(self, via: str | None, turn: int) -> str | None:
        """Direct the next request over the route numbered `turn`, and return its API server's host.

        The routes are used round-robin. The result is None if there is no route.
        """
        routes = self._routes(self._entrances(via))
        if not routes:
            return None
        host, member = routes[turn % len(routes)]
        self._route(via, host, member)
        return host

    def _route(self, via: str | None, host: str, member: str | None) -> None:
        """Direct the user's next request to the API server on `host`, and from there to this etcd member."""
        self._try(Choose(USER, via))
        if via is None and self._backend != host:
            self._try(Choose(BALANCER, host))
        if self._endpoint(host) != member:
            self._try(Choose(apiserver_on(host), member))

    def _is_unreachable(self, host: str | None) -> bool:
        network = self._network
        if host is None or network.has(EXPIRY) or not self._local(apiserver_on(host)).is_up:
            return True
        return network.endpoint.is_direct and not network.carries(USER, host)

    def _write(self, via: str | None, host: str | None) -> WriteResult:
        if (pending := self._local(USER).waits) is not None:
            raise self.script.impossible("write", f"{USER} still waits for: {pending}; call settle()")
        self._try(Choose(USER, via))
        self.script.take_first(self._at(USER, "submit"), "write")
        self._finish_request()
        result = self._result_of(USER, host)
        self._try(Choose(USER, None))
        return result

    def _result_of(self, user: str, host: str | None) -> WriteResult:
        request, answer = self._local(user).outcomes[-1]
        failure = "unreachable" if self._is_unreachable(host) else "timeout"
        result = WriteResult(failure if answer is Result.UNKNOWN else answer.value)
        result.name = request.value.name
        return result

    def _finish_request(self) -> None:
        self._commit(everywhere=True)
        self._take_all("give-up", "watch")

    def _read(self, _via: str | None, host: str | None, *, cached: bool) -> ReadResult:
        if host is None:
            return ReadResult("unreachable")
        apiserver = apiserver_on(host)
        if cached:
            self._take_all("watch")
        event = (
            ServeCached(USER, Role.USER, None) if cached else Query(Show(USER, Role.USER, None, apiserver))
        )
        reads = (action for action in self.script.with_event(event) if apiserver in dict(action.parts))
        if self._try_first(reads):
            listing = self.script.in_flight[-1].payload
            assert isinstance(listing, Listing)
            result = ReadResult.of(listing)
            self._drain()
        else:
            self._try_first(self._at(apiserver, "failed-read"))
            failure = "refused" if cached and not self._is_booting(host) else "timeout"
            is_reached = not self._is_unreachable(host) and (not cached or self._network.carries(USER, host))
            result = ReadResult(failure if is_reached else "unreachable")
        self._try(Choose(USER, None))
        return result

    def _readyz(self, via: str | None, host: str | None) -> str:
        result = self._read(via, host, cached=False)
        return "refused" if result == "timeout" and not self._is_booting(host) else result

    def _is_booting(self, host: str | None) -> bool:
        return host is not None and bool(self._local(apiserver_on(host)).is_booting_)
