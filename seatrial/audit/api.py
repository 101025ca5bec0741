"""`audit_cluster`, the Python form of ``seatrial audit``."""

from collections.abc import Callable, Sequence
from fnmatch import fnmatchcase
from typing import TYPE_CHECKING

from attrs import frozen

from seatrial.audit.acceptance import check_accepted
from seatrial.audit.answers import Case, Impact
from seatrial.audit.auditor import Auditor
from seatrial.audit.cluster import Cluster, Workload
from seatrial.audit.control_plane import ControlPlane, find_control_plane, is_server
from seatrial.audit.dump.members import agreed_members, read_members
from seatrial.audit.dump.reader import read_cluster
from seatrial.audit.dump.sources import read_dump
from seatrial.audit.failure import Failure, default_failures, named_failure
from seatrial.audit.failure import rolling as rolling_drain
from seatrial.audit.findings import Findings, severity
from seatrial.audit.text import render_text
from seatrial.core.encoding import Json
from seatrial.core.errors import CheckFailed, WrongUsage
from seatrial.core.lists import read_names
from seatrial.manifests.documents import Source, name_of
from seatrial.support.printable import printable

if TYPE_CHECKING:
    from seatrial.checker.trace.file import Trace

MAX_STATES = 30_000
"""The default state limit of each search. An audit of many failures lowers it, except for zone losses."""

_TOTAL_STATES, _MIN_STATES = 200_000, 1000
"""The states that the failures of an audit share by default, and the minimum that each one gets.

The total limits the time of an audit. The minimum is enough to search a small group of replicas.
"""


@frozen(repr=False)
class AuditReport:
    """The result of `audit_cluster`. It is true only if the verdict is ``holds``.

    Attributes:
        findings: The cluster and the cases, in an internal form.

    Example:
        >>> report = audit_cluster("examples/cluster.json", drain="north-1")
        >>> report.verdict, report.cases[0].workloads["default/db"].ready_min
        ('holds', 3)
    """

    findings: Findings

    @property
    def verdict(self) -> str:
        """``holds``, ``violated``, or ``undetermined`` if some answer is unknown."""
        return self.findings.verdict.value

    @property
    def cases(self) -> tuple[Case, ...]:
        """The failures, worst first, with ``name``, ``impact``, ``writes``, ``drain`` and ``workloads``."""
        return self.findings.cases

    @property
    def trace(self) -> "Trace | None":
        """A bad order, which `replay` accepts, or None."""
        order = self.findings.main_order()
        return order.trace() if order else None

    def assert_survives(self) -> None:
        """Raise `CheckFailed`, with the report as its message, unless the verdict is ``holds``."""
        __tracebackhide__ = True
        if not self:
            raise CheckFailed(str(self), self)

    def as_json(self) -> Json:
        """Return the report as ``--format json`` prints it."""
        return self.findings.as_json()

    def __bool__(self) -> bool:
        return self.verdict == "holds"

    def __repr__(self) -> str:
        return f"<AuditReport: {self.verdict}, failures tried: {len(self.cases):,}>"

    def __str__(self) -> str:
        return printable(render_text(self.findings))


def audit_cluster(
    *dumps: Source,
    etcd_members: Source | None = None,
    lose: str | Sequence[str] = (),
    drain: str | Sequence[str] = (),
    out_of_service: bool = False,
    ignore: str | Sequence[str] = (),
    max_states: int | None = None,
    on_progress: Callable[[int, int], None] | None = None,
    rolling: bool = False,
    batch: int | None = None,
    surge: bool = False,
    fail_on: str = "degraded",
    accept: str | Sequence[str] = (),
) -> AuditReport:
    """Predict what losing or draining nodes does to a Kubernetes cluster.

    By default it tries the loss of each node and each zone, and the drain of each node.

    Args:
        *dumps: Paths of the output of ``kubectl get`` or ``kubectl cluster-info dump``, or of directories
            such as a support bundle, or ``-`` for standard input.
        etcd_members: The path of the output of ``etcdctl member list`` or ``talosctl etcd members``. By
            default, such a list is looked for in `dumps`.
        lose: Nodes that are lost together, or ``zone=NAME``.
        drain: Nodes that are drained in turn, after any loss.
        out_of_service: Whether lost nodes get the taint ``node.kubernetes.io/out-of-service``.
        ignore: Workloads whose recovery does not count in the verdict: ``kind=Job``, or a pattern such as
            ``batch/*``. Their pods still take room, and can block a drain.
        max_states: The limit of each search, beyond which orders are sampled.
        on_progress: Called with the number of finished cases and the number of all.
        rolling: Whether to drain and uncordon each node in turn, or each of those in `drain`.
        batch: How many nodes a rolling drain takes at a time. The default is 1.
        surge: Whether a rolling drain first adds a new node for each, and removes the old one.
        fail_on: ``degraded`` to fail if any workload can end with fewer ready pods, or ``down`` to fail
            only if one can end with none, the control plane stops, or a drain can block.
        accept: Unknowns to take as harmless, by the names in their remedies, such as ``pod.readinessGates``.

    Returns:
        An `AuditReport`. In a test, call its ``assert_survives``.

    Raises:
        WrongUsage: If a file is malformed, or a name is unknown.

    Example:
        >>> audit_cluster("examples/cluster.json", drain="north-1").assert_survives()
        >>> audit_cluster("examples/cluster.json", drain=["north-1", "north-2"]).cases[0].drain.value
        'blocks'
    """
    if [*dumps, etcd_members].count("-") > 1:
        raise WrongUsage("standard input can be read only once; pass the other input as a file")
    if max_states is not None and max_states < 1:
        raise WrongUsage(f"invalid max_states: {max_states}; use an integer ≥ 1")
    if fail_on not in {Impact.DOWN, Impact.DEGRADED}:
        raise WrongUsage(f"invalid fail_on: {fail_on!r}; use 'down' or 'degraded'")
    if batch is not None and batch < 1:
        raise WrongUsage(f"invalid batch: {batch}; use an integer ≥ 1")
    if (batch or surge) and not rolling:
        raise WrongUsage(
            f"{'--batch' if batch else '--surge'} applies only to a rolling drain; add --rolling"
        )
    accepted = frozenset(name for names in _as_list(accept) for name in read_names(names))
    cluster, control_plane = _read(dumps, etcd_members, accepted)
    lose = _as_list(lose)
    drain = _as_list(drain)
    is_default = not (lose or drain or rolling)
    if is_default:
        failures = default_failures(cluster, is_fenced=out_of_service, hosts=control_plane.live_hosts)
    else:
        external = [voter.name for voter in control_plane.voters if voter.is_external]
        failure = named_failure(cluster, lose, drain, external, is_fenced=out_of_service)
        if rolling:
            loss = named_failure(cluster, lose, (), external, is_fenced=out_of_service)
            nodes = failure.drained or _upgradable(cluster, loss)
            failure = rolling_drain(loss, nodes, batch=batch or 1, has_surge=surge)
        failures = [failure]
    ignored = _ignored(cluster, _as_list(ignore))
    auditor = Auditor(cluster, control_plane, set[Workload]().union(*ignored.values()), Impact(fail_on))
    cases: list[Case] = []
    share = max(_MIN_STATES, min(MAX_STATES, _TOTAL_STATES // len(failures)))
    for failure in failures:
        if on_progress:
            on_progress(len(cases), len(failures))
        cases.append(auditor.case(failure, max_states or (MAX_STATES if failure.has_zone else share)))
    return AuditReport(
        Findings(
            cluster,
            control_plane,
            tuple(sorted(cases, key=severity)),
            Impact(fail_on),
            is_default=is_default,
            unmatched=tuple(pattern for pattern, workloads in ignored.items() if not workloads),
        )
    )


def _read(
    dumps: Sequence[Source], etcd_members: Source | None, accepted: frozenset[str]
) -> tuple[Cluster, ControlPlane]:
    """Return the cluster and its control plane. `etcd_members` replaces any member lists in the dumps."""
    members = None if etcd_members is None else read_members(etcd_members)
    dump = read_dump(dumps)
    if members:
        dump.member_lists.clear()
    members = members or agreed_members(dump.member_lists)
    cluster = read_cluster(dump, accepted)
    check_accepted(cluster)
    source = next(iter(dump.member_lists), "") if etcd_members is None else name_of(etcd_members)
    return cluster, find_control_plane(cluster, members, source)


def _as_list(names: str | Sequence[str]) -> Sequence[str]:
    return [names] if isinstance(names, str) else list(names)


def _upgradable(cluster: Cluster, loss: Failure) -> list[str]:
    """Return the default nodes of a rolling drain: those that are ready, uncordoned and not lost.

    Control-plane nodes come first, as in an upgrade. Raises WrongUsage if there is no such node.
    """
    nodes = [
        node
        for node in cluster.nodes
        if node.is_ready and not node.is_cordoned and node.name not in loss.lost
    ]
    if not nodes:
        raise WrongUsage(
            "every node is lost, not ready or cordoned; name the nodes of the rolling drain in --drain"
        )
    return [node.name for node in sorted(nodes, key=lambda node: not is_server(node))]


def _ignored(cluster: Cluster, patterns: Sequence[str]) -> dict[str, set[Workload]]:
    """Map each ``--ignore`` pattern to the workloads that it matches. A string may hold several patterns."""
    return {
        pattern: {
            workload
            for workload in cluster.workloads
            if fnmatchcase(workload.name, pattern) or pattern.lower() == f"kind={workload.kind}".lower()
        }
        for text in patterns
        for pattern in filter(None, read_names(text))
    }
