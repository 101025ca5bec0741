"""The steps of a story, on a real cluster."""

import shutil
from contextlib import closing
from itertools import combinations, count, product

from conformance.api import pod_path
from conformance.ha import commands, etcd, observation
from conformance.ha.hosts import ADDRESS, BALANCER
from conformance.ha.plane import DEPLOYMENT, SERVERS, Plane
from conformance.manifests import Json
from conformance.programs import restore_program
from conformance.waiting import SpoiledError, pause, wait_for

HOSTS = frozenset(ADDRESS) - {BALANCER}


class RealCluster:
    """Each public method is a verb, and its result is recorded."""

    def __init__(self, plane: Plane) -> None:
        self._plane = plane
        self._writes = count(1)

    def settle(self) -> Json:
        observation.settle(self._plane)
        return observation.observe(self._plane)

    def elect(self, host: str) -> None:
        def leads() -> bool:
            etcd.call(
                self._contact(), "maintenance/transfer-leadership", targetID=etcd.member_ids(host).get(host)
            )
            return etcd.leaders(self._plane.members) == [host]

        wait_for(f"{host} to lead", leads)
        pause(2)

    # Faults

    def crash(self, *hosts: str) -> None:
        self._plane.down.update(hosts)
        self._plane.supervise()

    def restart(self, *hosts: str) -> None:
        self._plane.down.difference_update(hosts)
        self._plane.supervise()

    def stop(self, host: str, component: str) -> None:
        self._plane.stopped.add((host, component))
        self._plane.supervise()

    def cut(self, first: str, second: str) -> None:
        self._plane.network.cut([(first, second)])

    def isolate(self, host: str) -> None:
        others = self._plane.members if host in self._plane.members else HOSTS
        self._plane.network.cut((host, other) for other in others if other != host)

    def partition(self, *groups: list[str]) -> None:
        sides = [*groups, sorted(HOSTS.difference(*groups))]
        self._plane.network.cut(
            link for left, right in combinations(sides, 2) for link in product(left, right)
        )

    def heal(self) -> None:
        self._plane.network.heal()

    # Clients

    def write(self, via: str) -> str:
        item = {"metadata": {"name": f"write-{next(self._writes)}"}}
        return self._plane.ask(via, "POST", "/api/v1/namespaces/default/configmaps", item)

    def scale(self, replicas: int) -> None:
        with closing(self._plane.client(BALANCER)) as api:
            api.request("PATCH", DEPLOYMENT, {"spec": {"replicas": replicas}})

    def delete(self, node: str, manner: str) -> None:
        """Delete the Deployment's pod on a node, by `force` or with `grace`."""
        pods = etcd.stored(self._contact(), "pods/default")
        pod = next(pod for pod in pods if pod["spec"].get("nodeName") == node)
        with closing(self._plane.client(BALANCER)) as api:
            api.request("DELETE", pod_path(pod), {"gracePeriodSeconds": 0} if manner == "force" else None)

    # Operations on etcd. A change of membership returns "ok" or etcd's message.

    def remove_member(self, host: str) -> str:
        contact = self._contact(avoiding=host)
        answer = etcd.call(contact, "cluster/member/remove", ID=etcd.member_ids(contact)[host])
        if "message" in answer:
            return str(answer["message"])
        self._plane.members.remove(host)
        self.stop(host, "etcd")
        wait_for("a leader", lambda: etcd.leaders(self._plane.members))
        pause(1)
        return "ok"

    def announce_member(self, host: str) -> str:
        """Add a member without starting it."""
        answer = etcd.call(self._contact(), "cluster/member/add", peerURLs=[etcd.peer_url(host)])
        if "message" in answer:
            return str(answer["message"])
        self._plane.members.append(host)
        self.stop(host, "etcd")
        pause(1)  # for the followers to apply the change
        return "ok"

    def add_member(self, host: str) -> str:
        result = self.announce_member(host)
        if result == "ok":
            self._wipe(host)
            self._plane.install(
                host, "etcd", commands.etcd(host, self._plane.members, "existing", self._plane.timers)
            )
            self.restart(host)
        return result

    def replace_member(self, old: str, new: str) -> str:
        result = self.remove_member(old)
        return self.add_member(new) if result == "ok" else result

    def backup(self) -> None:
        endpoint = etcd.client_url(self._contact())
        self._plane.processes.run("etcdctl", f"--endpoints={endpoint}", "snapshot", "save", "backup")

    def restore(self) -> None:
        plane = self._plane
        with plane.lock:
            plane.processes.kill(*(f"{host}-{server}" for host in HOSTS for server in SERVERS))
            plane.stopped |= {(host, "etcd") for host in plane.members if host in plane.down}
            plane.members = [host for host in plane.members if host not in plane.down]
            for host in plane.members:
                self._wipe(host)
                flags = commands.member_flags(host, plane.members)
                plane.processes.run(restore_program(plane.programs), "snapshot", "restore", "backup", *flags)
        wait_for("the restored cluster", lambda: plane.ask(BALANCER, "GET", "/readyz") == "200")

    def _wipe(self, host: str) -> None:
        shutil.rmtree(self._plane.directory / host, ignore_errors=True)

    def _contact(self, avoiding: str | None = None) -> str:
        """Return the member that an operator talks to: the leader if possible."""
        members = [host for host in self._plane.members if host != avoiding]
        for host in etcd.leaders(members) or etcd.statuses(members):
            return host
        raise SpoiledError("no etcd member answers")
