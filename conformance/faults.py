"""Behaviours under faults that are not crashes, and of refused requests. A check's docstring is its claim."""

import json
import secrets
import shutil
import socket
import time
from collections.abc import Iterator
from contextlib import closing, contextmanager
from datetime import UTC, datetime, timedelta
from http import HTTPStatus
from pathlib import Path
from urllib.parse import urlsplit

from conformance.api import NO_ANSWER, Api, pod_path
from conformance.claims import expect, expect_reply
from conformance.controlplane import GRACE_SECONDS, TOLERATION_SECONDS, ControlPlane, unstarted_plane
from conformance.credentials import issue_certificate
from conformance.kubelets import LEASES
from conformance.manifests import Json, Workload, manifest, node
from conformance.processes import HOST
from conformance.snapshot import is_ready, is_terminating
from conformance.waiting import SpoiledError, pause, wait_for, within

CONFIG_MAPS = "/api/v1/namespaces/default/configmaps"
HEALTH_PATHS = ("/readyz", "/healthz", "/livez")
LEADERS = ("scheduler", "manager")

QUOTA_BYTES = 8 * 2**20
NO_SPACE = "database space exceeded"

CERTIFICATE_SECONDS = 45
"""The life of a certificate, within which the API server must start."""

DEFAULT_ETCD_FLAGS = ("--unsafe-no-fsync=false", "--heartbeat-interval=100", "--election-timeout=1000")


def _create(api: Api) -> tuple[int, Json]:
    return api.attempt("POST", CONFIG_MAPS, {"metadata": {"generateName": "probe-"}})


def _client(plane: ControlPlane, token: str, identity: Path | None = None, *, verify: bool = True) -> Api:
    return Api(plane.port, plane.directory / "cert", token, identity=identity, verify=verify, timeout=8)


def _once(api: Api, method: str, path: str, body: Json | None = None) -> tuple[int, Json]:
    """Send a request on a new connection."""
    with closing(api):
        return api.attempt(method, path, body)


def _failure(plane: ControlPlane, program: str, *arguments: str) -> str:
    """Return the error of a client, which is empty if it succeeds."""
    try:
        plane.processes.run(program, *arguments)
    except SpoiledError as error:
        return str(error)
    return ""


def _expect_health(api: Api, status: int) -> None:
    for path in HEALTH_PATHS:
        expect_reply(path, _once(api, "GET", path), status)


def _start_watch(plane: ControlPlane, *options: str) -> None:
    """Watch the ConfigMap `watched` in a process named `watch`, which does not reconnect."""
    path = f"{CONFIG_MAPS}?watch=true&resourceVersion=0&fieldSelector=metadata.name=watched"
    plane.processes.start("watch", "kubectl", *options, "get", "--raw", path)
    wait_for("the watch", lambda: "ADDED" in plane.processes.log("watch"))


def _expect_watched_deletion(plane: ControlPlane) -> None:
    expect_reply("deleting a ConfigMap", plane.api.attempt("DELETE", f"{CONFIG_MAPS}/watched"), HTTPStatus.OK)
    expect(within(10, lambda: "DELETED" in plane.processes.log("watch")), "the watch missed a deletion")


def _start_leaders(plane: ControlPlane) -> None:
    plane.start_manager(leader_election=True)
    plane.start_scheduler(leader_election=True)


def _leading(plane: ControlPlane) -> list[str]:
    return [name for name in LEADERS if "successfully acquired lease" in plane.processes.log(name).lower()]


def _exceed_quota(plane: ControlPlane) -> None:
    """Fill the database with old revisions of one object, which a compaction can discard."""
    plane.api.create(manifest("v1", "ConfigMap", "filler", "default"))
    for _ in range(200):
        change = {"data": {"filler": secrets.token_hex(100_000)}}
        _, answer = plane.api.attempt("PATCH", f"{CONFIG_MAPS}/filler", change)
        if NO_SPACE in answer.get("message", ""):
            break
        pause(0.15)  # etcd measures the database only when it commits, every 0.1 s
    wait_for("the alarm", lambda: "NOSPACE" in plane.etcdctl("cp1", "alarm", "list"), 10)


def _expect_only_reads(plane: ControlPlane, pod: Json) -> None:
    api = plane.api
    expect_reply("a read", api.attempt("GET", pod_path(pod)), HTTPStatus.OK)
    expect_reply("a list", api.attempt("GET", "/api/v1/pods"), HTTPStatus.OK)
    _expect_health(api, HTTPStatus.OK)
    writes = {
        "a creation": _create(api),
        "an update": api.attempt("PATCH", pod_path(pod), {"metadata": {"labels": {"new": "label"}}}),
        "a lease update": api.attempt("PATCH", f"{LEASES}/w1", {"spec": {"leaseDurationSeconds": 41}}),
        "deleting a running pod": api.attempt("DELETE", pod_path(pod)),
    }
    for request, reply in writes.items():
        expect_reply(request, reply, HTTPStatus.INTERNAL_SERVER_ERROR, NO_SPACE)


def full_etcd_serves_only_reads(programs: Path) -> None:
    """Until etcd's quota alarm is disarmed, reads work, updates get 500, leaders exit and pods stay."""
    quota = [f"--quota-backend-bytes={QUOTA_BYTES}"]
    with unstarted_plane(programs) as plane:
        plane.start_member("cp1", flags=quota)
        plane.start_apiserver()
        _start_leaders(plane)
        plane.kubelets.start()
        plane.add_nodes([node("w1"), node("w2")])
        plane.api.create(Workload("Deployment", "web", 2).to_manifest())
        wait_for("the pods", lambda: sum(map(is_ready, plane.api.items("v1", "Pod"))) == 2)
        pod, _ = plane.api.items("v1", "Pod")
        plane.api.create(manifest("v1", "ConfigMap", "watched", "default"))
        plane.processes.require_running(*LEADERS)

        _exceed_quota(plane)
        began = time.monotonic()
        _expect_only_reads(plane, pod)
        exited = within(40, lambda: not any(map(plane.processes.is_running, LEADERS)))
        expect(exited, f"a leader kept running for {time.monotonic() - began:.0f} s")
        for name in LEADERS:
            expect("leaderelection lost" in plane.processes.log(name).lower(), f"the {name} kept its lease")

        _start_leaders(plane)
        plane.processes.kill("cp1")
        plane.start_member("cp1", flags=quota)
        pause(GRACE_SECONDS + TOLERATION_SECONDS)
        wait_for("the restarted member", lambda: plane.api.attempt("GET", pod_path(pod))[0] == HTTPStatus.OK)
        expect("NOSPACE" in plane.etcdctl("cp1", "alarm", "list"), "a restart cleared the alarm")
        _expect_only_reads(plane, pod)
        expect(not _leading(plane), f"{_leading(plane)} acquired a lease")
        expect(all(map(is_ready, plane.api.items("v1", "Node"))), "a Node is not Ready")
        unharmed = [
            item for item in plane.api.items("v1", "Pod") if is_ready(item) and not is_terminating(item)
        ]
        expect(len(unharmed) == 2, f"{len(unharmed)} of 2 pods are unharmed")

        header = json.loads(plane.etcdctl("cp1", "get", "none", "-w", "json"))["header"]
        plane.etcdctl("cp1", "compact", "--physical", str(header["revision"]))
        plane.etcdctl("cp1", "defrag")
        expect_reply(
            "a write before disarming", _create(plane.api), HTTPStatus.INTERNAL_SERVER_ERROR, NO_SPACE
        )
        # The alarm itself allows deletions. etcd 3.4 refuses them while the file is larger than the quota.
        _start_watch(plane)
        _expect_watched_deletion(plane)
        plane.etcdctl("cp1", "alarm", "disarm")
        expect(plane.accepts_writes(), "writes did not resume")
        expect(within(60, lambda: _leading(plane) == list(LEADERS)), "a lease was not acquired again")


def expired_certificates_refuse_clients(programs: Path) -> None:
    """Expired certificates fail new connections and their holders, but not open watches or `curl -k`."""
    etcd_flags = ("--cert-file=pem", "--key-file=pem", "--trusted-ca-file=cert", "--client-cert-auth")
    apiserver_flags = (
        *("--tls-cert-file=pem", "--tls-private-key-file=pem", "--client-ca-file=cert"),
        *("--etcd-certfile=pem", "--etcd-keyfile=pem", "--etcd-cafile=cert"),
    )
    with unstarted_plane(programs, etcd_scheme="https") as plane:
        expiry = datetime.now(UTC) + timedelta(seconds=CERTIFICATE_SECONDS)
        identity = issue_certificate(plane.directory, "pem", HOST, expiry)
        plane.start_member("cp1", flags=etcd_flags)
        plane.start_apiserver(apiserver_flags)
        plane.api.create(manifest("v1", "ConfigMap", "watched", "default"))
        _start_watch(plane, "--client-certificate=pem", "--client-key=pem")
        checker = _client(plane, plane.token, verify=False)
        with closing(_client(plane, "", identity)) as holder:
            holder.request("GET", CONFIG_MAPS)
            pause((expiry - datetime.now(UTC)).total_seconds() + 2)
            expect_reply("an open connection with a certificate", _create(holder), HTTPStatus.UNAUTHORIZED)
        expect_reply("an open connection with a token", _create(plane.api), HTTPStatus.CREATED)
        _expect_watched_deletion(plane)
        error = _failure(plane, "kubectl", "get", "--raw", CONFIG_MAPS)
        expect("x509: certificate has expired or is not yet valid" in error, f"kubectl said {error!r}")
        _expect_health(checker, HTTPStatus.OK)

        # The API server's connections to etcd outlive the certificates too, but cannot be opened again.
        plane.processes.kill("cp1")
        plane.start_member("cp1", flags=etcd_flags)
        pause(8)
        plane.processes.require_running("cp1")
        expect_reply(
            "/readyz after etcd's restart", _once(checker, "GET", "/readyz"), HTTPStatus.INTERNAL_SERVER_ERROR
        )

        issue_certificate(plane.directory, "pem", HOST, expiry + timedelta(hours=1))
        plane.processes.kill("apiserver", "cp1")
        plane.start_member("cp1", flags=etcd_flags)
        plane.start_apiserver(apiserver_flags)
        expect_reply("the old client certificate", _once(holder, "GET", CONFIG_MAPS), HTTPStatus.UNAUTHORIZED)
        with closing(_client(plane, "", identity)) as renewed:
            expect_reply("the new client certificate", _create(renewed), HTTPStatus.CREATED)


def refusals_need_no_etcd(programs: Path) -> None:
    """A bad token gets 401, and an anonymous user or one without a role 403, even without etcd's quorum."""
    with unstarted_plane(programs, members=2) as plane:
        roleless = secrets.token_hex(16)
        with (plane.directory / "tokens").open("a") as tokens:
            tokens.write(f"{roleless},visitor,2\n")
        intruder = manifest("v1", "ConfigMap", "refused", "default")

        def expect_refusals(when: str, anonymous: HTTPStatus) -> None:
            users = {
                "no credentials": ("", anonymous),
                "a bad token": ("unknown", HTTPStatus.UNAUTHORIZED),
                "no role": (roleless, HTTPStatus.FORBIDDEN),
            }
            for user, (token, status) in users.items():
                for method, body in (("POST", intruder), ("GET", None)):
                    reply = _once(_client(plane, token), method, CONFIG_MAPS, body)
                    expect_reply(f"{method} with {user} {when}", reply, status)

        for member in plane.members:
            plane.start_member(member)
        plane.start_apiserver(["--authorization-mode=Node,RBAC"])
        expect_refusals("and anonymous requests off", HTTPStatus.UNAUTHORIZED)
        plane.processes.kill("apiserver")
        plane.start_apiserver(["--authorization-mode=Node,RBAC", "--anonymous-auth=true"])
        expect_refusals("and anonymous requests on", HTTPStatus.FORBIDDEN)
        expect_reply(
            "the refused object", plane.api.attempt("GET", f"{CONFIG_MAPS}/refused"), HTTPStatus.NOT_FOUND
        )
        for member, when in (("cp2", "and no quorum"), ("cp1", "and no etcd")):
            plane.processes.kill(member)
            status, _ = _create(plane.api)
            expect(status == NO_ANSWER or status >= HTTPStatus.INTERNAL_SERVER_ERROR, f"a write got {status}")
            expect_refusals(when, HTTPStatus.FORBIDDEN)


def _start_durable_members(plane: ControlPlane) -> None:
    for member in plane.members:
        plane.start_member(member, flags=DEFAULT_ETCD_FLAGS)
    wait_for("etcd", lambda: all(_puts(plane, member) for member in plane.members))


def _puts(plane: ControlPlane, member: str) -> bool:
    endpoint = f"--endpoints={plane.client_urls[member]}"
    return not _failure(plane, "etcdctl", endpoint, "--command-timeout=2s", "put", "probe", "value")


def _expect_writes(plane: ControlPlane, member: str) -> None:
    expect(within(10, lambda: _puts(plane, member)), f"writes through {member} failed")


def _leader(plane: ControlPlane) -> str:
    for member in plane.members:
        leads, _ = plane.leadership(member)
        if leads:
            return member
    raise SpoiledError("overload: etcd has no leader")


@contextmanager
def stalled_disk(plane: ControlPlane, member: str) -> Iterator[None]:
    """Block the member's calls of fsync and fdatasync. Its other threads keep running."""
    strace = shutil.which("strace")
    if not strace:
        raise SpoiledError("strace is needed to stall a disk, and is not on the PATH")
    calls = "fsync,fdatasync"
    options = ("-f", f"--trace={calls}", f"--inject={calls}:delay_enter=600s")
    plane.processes.start("strace", strace, *options, f"--attach={plane.processes.pid(member)}")

    def attached() -> bool:
        plane.processes.require_running("strace")
        return "attached" in plane.processes.log("strace")

    try:
        wait_for("strace", attached)
        yield
    finally:
        plane.processes.kill("strace")


def _listens(plane: ControlPlane, member: str) -> bool:
    with socket.socket() as probe:
        return probe.connect_ex((HOST, urlsplit(plane.client_urls[member]).port)) == 0


def stalled_follower_fails_its_clients(programs: Path) -> None:
    """A follower whose disk stalls keeps its port open, but its API server fails. Other members work."""
    with unstarted_plane(programs, members=3) as plane:
        _start_durable_members(plane)
        leader = _leader(plane)
        follower, other = [member for member in plane.members if member != leader]
        plane.start_apiserver(members=[follower])
        if _leader(plane) == follower:
            raise SpoiledError("overload: etcd elected another leader")
        with stalled_disk(plane, follower):
            for member in (leader, other):
                _expect_writes(plane, member)
            expect(not _puts(plane, follower), "a write through the stalled member succeeded")
            expect(_listens(plane, follower), "its port is closed")
            late = manifest("v1", "ConfigMap", "late", "default")
            expect_reply("a write", plane.api.attempt("POST", CONFIG_MAPS, late), NO_ANSWER)
            expect_reply("a read", plane.api.attempt("GET", f"{CONFIG_MAPS}/late"), NO_ANSWER)
            expect_reply(
                "a cached list", plane.api.attempt("GET", f"{CONFIG_MAPS}?resourceVersion=0"), HTTPStatus.OK
            )
            _expect_health(_client(plane, plane.token), HTTPStatus.INTERNAL_SERVER_ERROR)
            stored = plane.etcdctl(other, "get", "--keys-only", "/registry/configmaps/default/late")
            expect(not stored.strip(), "the write that timed out was committed during the stall")
        expect(plane.accepts_writes(), "writes did not resume after the stall")


def stalled_leader_is_replaced(programs: Path) -> None:
    """A leader whose disk stalls is replaced. Some writes time out if the API server uses all members."""
    with unstarted_plane(programs, members=3) as plane:
        _start_durable_members(plane)
        plane.start_apiserver()
        leader = _leader(plane)
        others = [member for member in plane.members if member != leader]
        with stalled_disk(plane, leader):
            began = time.monotonic()
            plane.processes.start(
                "writer", "etcdctl", f"--endpoints={plane.client_urls[leader]}", "put", "a", "b"
            )
            replaced = within(10, lambda: any(plane.leadership(member)[0] for member in others))
            expect(replaced, f"it still led after {time.monotonic() - began:.1f} s")
            for member in others:
                _expect_writes(plane, member)
            expect(not _puts(plane, leader), "a write through the stalled member succeeded")
            expect(_listens(plane, leader), "its port is closed")
            statuses = [_create(plane.api)[0] for _ in range(9)]
            expect(
                set(statuses) == {HTTPStatus.CREATED, NO_ANSWER}, f"the API server's writes got {statuses}"
            )
        _expect_writes(plane, leader)


FAULT_BEHAVIOURS = (
    full_etcd_serves_only_reads,
    expired_certificates_refuse_clients,
    refusals_need_no_etcd,
    stalled_follower_fails_its_clients,
    stalled_leader_is_replaced,
)
