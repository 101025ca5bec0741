"""A real etcd cluster on loopback, whose members change. Each host is known by its number."""

import http.client
import json
import shutil
import time
from contextlib import closing
from pathlib import Path
from typing import Any

from conformance.members.recording import HOSTS
from conformance.processes import HOST, Processes, free_port
from conformance.waiting import SpoiledError, pause, wait_for, within

FLAGS = ("--pre-vote", "--unsafe-no-fsync", "--heartbeat-interval=200", "--election-timeout=1600")

HEALTH_SECONDS = 6
"""etcd counts a peer as healthy once it has been connected for five seconds."""

ELECTION_SECONDS = 11
"""Long enough for three rounds of votes."""

TIMEOUT_SECONDS = 3
"""The time after which a request has failed."""

KEY = "a2V5"  # "key", in base64


class Etcd:
    """The processes of a cluster, and its members as a leader last listed them."""

    def __init__(self, processes: Processes, directory: Path, founders: int) -> None:
        self._processes = processes
        self._directory = directory
        self._client_ports = {host: free_port() for host in HOSTS}
        self._peer_ports = {host: free_port() for host in HOSTS}
        self._ids: dict[int, str] = {}
        self._healthy_at = 0.0
        self.voters = list(range(1, founders + 1))
        self.learners: list[int] = []
        self.leader: int | None = None

    @property
    def members(self) -> list[int]:
        return sorted(self.voters + self.learners)

    @property
    def running(self) -> list[int]:
        return [host for host in self.members if self._processes.is_running(f"m{host}")]

    def version(self) -> str:
        return str(self._request(self._client_ports[self.running[0]], "/version")["etcdserver"])

    def has_data(self, host: int) -> bool:
        return (self._directory / f"m{host}").exists()

    def can_be_joined(self) -> bool:
        """Return whether a new member would learn the current members, whichever running one it asked."""
        answers = [self._request(self._peer_ports[host], "/members") for host in self.running]
        listed = [sorted(map(self._host_of, answer)) for answer in answers if isinstance(answer, list)]
        return bool(listed) and all(hosts == self.members for hosts in listed)

    # Processes

    def start(self, *hosts: int, state: str = "existing") -> None:
        peers = ",".join(f"m{member}={self._peer_url(member)}" for member in self.members)
        for host in hosts:
            client = f"http://{HOST}:{self._client_ports[host]}"
            peer = self._peer_url(host)
            self._processes.start(
                f"m{host}",
                "etcd",
                *(f"--name=m{host}", f"--data-dir=m{host}"),
                *(f"--initial-cluster={peers}", f"--initial-cluster-state={state}"),
                *(f"--listen-client-urls={client}", f"--advertise-client-urls={client}"),
                *(f"--listen-peer-urls={peer}", f"--initial-advertise-peer-urls={peer}"),
                *FLAGS,
            )
        wait_for("the members to listen", lambda: all(map(self._listens, hosts)), 20)
        self._healthy_at = time.monotonic() + HEALTH_SECONDS

    def _listens(self, host: int) -> bool:
        self._processes.require_running(f"m{host}")
        return isinstance(self._request(self._peer_ports[host], "/members"), list)

    def crash(self, host: int) -> None:
        self._processes.kill(f"m{host}")

    def _discard_removed(self) -> None:
        """Let each removed member exit, and wipe its disk."""
        removed = [f"m{host}" for host in HOSTS if host not in self.members and self.has_data(host)]
        within(5, lambda: not any(map(self._processes.is_running, removed)))
        for name in removed:
            self._processes.kill(name)
            shutil.rmtree(self._directory / name)

    # Requests. Each returns etcd's error, or an empty string.

    def write(self, via: int) -> str:
        return str(self._call(via, "kv/put", key=KEY).get("message", ""))

    def add(self, host: int, *, is_learner: bool) -> str:
        return self._change("add", peerURLs=[self._peer_url(host)], isLearner=is_learner)

    def promote(self, host: int) -> str:
        return self._change("promote", ID=self._ids[host])

    def remove(self, host: int) -> str:
        error = self._change("remove", ID=self._ids[host])
        pause(1)  # an id is a hash of the URL and the current second, and etcd never accepts one again
        return error

    def _change(self, method: str, **arguments: Any) -> str:
        via = self.leader or min(self.running, key=lambda host: host in self.learners)
        answer = self._call(via, f"cluster/member/{method}", **arguments)
        self._note_members(answer)
        return str(answer.get("message", ""))

    # Observation

    def settle(self) -> None:
        """Wait until a leader has a quorum and every running member is up to date, or no election is won."""
        for _ in range(2):  # the first leader may commit the removal of a member that it needs
            self._discard_removed()
            members = self.members
            if not within(ELECTION_SECONDS, self._is_settled) and self.leader is not None:
                raise SpoiledError("a leader did not settle")
            if members == self.members:
                break
        if self.leader is not None:
            # etcd saves its commit index only with the next entry, which Kubernetes would soon write.
            self.write(self.leader)
            wait_for("the members to apply a write", self._is_settled, ELECTION_SECONDS)
        pause(max(0, self._healthy_at - time.monotonic()))

    def _is_settled(self) -> bool:
        statuses = {host: self._call(host, "maintenance/status", seconds=0.5) for host in self.running}
        leaders = [
            host
            for host, status in statuses.items()
            if "leader" in status and status["leader"] == status["header"]["member_id"]
        ]
        self.leader = leaders[0] if leaders else None
        if self.leader is None:
            return False
        has_quorum = "header" in self._call(self.leader, "kv/range", seconds=0.5, key=KEY)
        self._note_members(self._call(self.leader, "cluster/member/list"))
        applied = {statuses.get(host, {}).get("raftAppliedIndex") for host in self.running}
        return has_quorum and len(leaders) == 1 and len(applied) == 1

    def _note_members(self, answer: dict[str, Any]) -> None:
        if "members" not in answer:
            return
        members = {self._host_of(member): member for member in answer["members"]}
        self._ids = {host: member["ID"] for host, member in members.items()}
        self.learners = sorted(host for host, member in members.items() if member.get("isLearner"))
        self.voters = sorted(members.keys() - self.learners)

    def _host_of(self, member: dict[str, Any]) -> int:
        return next(host for host in HOSTS if self._peer_url(host) in member["peerURLs"])

    def _peer_url(self, host: int) -> str:
        return f"http://{HOST}:{self._peer_ports[host]}"

    def _call(self, host: int, method: str, seconds: float = TIMEOUT_SECONDS, **arguments: object) -> Any:
        return self._request(self._client_ports[host], f"/v3/{method}", json.dumps(arguments), seconds)

    def _request(self, port: int, path: str, body: str | None = None, seconds: float = 1) -> Any:
        """Return the answer. That of a failed request has a `message`."""
        deadline = {"Grpc-Timeout": f"{seconds * 1000:.0f}m"}  # or else etcd could propose it much later
        with closing(http.client.HTTPConnection(HOST, port, timeout=seconds + 0.2)) as connection:
            try:
                connection.request("GET" if body is None else "POST", path, body, deadline)
                return json.load(connection.getresponse())
            except (OSError, ValueError, http.client.HTTPException) as error:
                return {"message": str(error)}
