"""A client of etcd's JSON gateway. No cut affects it."""

import base64
import http.client
import json
from collections.abc import Iterable
from contextlib import closing

from conformance.ha.hosts import ADDRESS
from conformance.manifests import Json
from conformance.waiting import SpoiledError

CLIENT_PORT = 2379


def client_url(host: str) -> str:
    return f"http://{ADDRESS[host]}:{CLIENT_PORT}"


def peer_url(host: str) -> str:
    return f"http://{ADDRESS[host]}:2380"


def call(host: str, method: str, **arguments: object) -> Json:
    """Return a member's answer. That of a failed call has a `message`."""
    with closing(http.client.HTTPConnection(ADDRESS[host], CLIENT_PORT, timeout=5)) as connection:
        try:
            connection.request("POST", f"/v3/{method}", json.dumps(arguments))
            answer: Json = json.load(connection.getresponse())
        except (OSError, http.client.HTTPException) as error:
            return {"message": str(error)}
    return answer


def statuses(hosts: Iterable[str]) -> dict[str, Json]:
    answers = {host: call(host, "maintenance/status") for host in hosts}
    return {host: answer for host, answer in answers.items() if "header" in answer}


def leaders(hosts: Iterable[str]) -> list[str]:
    """Return the members that claim to lead."""
    return [
        host
        for host, status in statuses(hosts).items()
        if status.get("leader") == status["header"]["member_id"]
    ]


def newest(hosts: Iterable[str]) -> str | None:
    """Return the running member that has applied the most."""
    revisions = {host: int(status["header"]["revision"]) for host, status in statuses(hosts).items()}
    return max(revisions, key=lambda host: revisions[host], default=None)


def member_ids(via: str) -> dict[str, str]:
    hosts = {peer_url(host): host for host in ADDRESS}
    members = call(via, "cluster/member/list").get("members", [])
    return {hosts[member["peerURLs"][0]]: member["ID"] for member in members}


def stored(host: str, directory: str) -> list[Json]:
    """Return the Kubernetes objects that a member holds. This needs no quorum."""
    first = base64.b64encode(f"/registry/{directory}/".encode()).decode()
    end = base64.b64encode(f"/registry/{directory}0".encode()).decode()  # "0" follows "/"
    answer = call(host, "kv/range", key=first, range_end=end, serializable=True)
    if "message" in answer:
        raise SpoiledError(f"{host} did not list {directory}: {answer['message']}")
    return [json.loads(base64.b64decode(pair["value"])) for pair in answer.get("kvs", [])]
