"""`audit_cluster`, the Python form of ``seatrial audit``."""

from collections.abc import Callable, Sequence
from fnmatch import fnmatchcase
from typing import TYPE_CHECKING

from attrs import frozen

from seatrial.audit.answers import Case
from seatrial.audit.auditor import Auditor
from seatrial.audit.cluster import Cluster, Workload
from seatrial.audit.control_plane import find_control_plane
from seatrial.audit.dump.documents import Source
from seatrial.audit.dump.members import read_members
from seatrial.audit.dump.reader import read_cluster
from seatrial.audit.failure import default_failures, named_failure
from seatrial.audit.findings import Findings, severity
from seatrial.audit.text import render_text
from seatrial.core.encoding import Json
from seatrial.core.errors import CheckFailed, WrongUsage
from seatrial.support.printable import printable

if TYPE_CHECKING:
    from seatrial.checker.trace.file import Trace

MAX_STATES = 30_000
"""The default limit of each search. With many cases it is lower, except for the loss of a zone."""

_TOTAL_STATES, _MIN_STATES = 200_000, 1000
"""The cases divide the total to limit an audit's time, but each gets enough to search a small group."""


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
        """The failures, worst first, each with ``name``, ``writes``, ``drain`` and ``workloads``."""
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
) -> AuditReport:
    """Predict what losing or draining nodes does to a Kubernetes cluster.

    Without `lose` and `drain`, it tries the loss of each node and each zone, and the drain of each node.

    Args:
        *dumps: Paths of the JSON or YAML that ``kubectl get`` wrote, or ``-`` for standard input.
        etcd_members: The path of the output of ``etcdctl member list``.
        lose: Nodes that are lost together, or ``zone=NAME``.
        drain: Nodes that are drained in turn, after any loss.
        out_of_service: Whether lost nodes get the taint ``node.kubernetes.io/out-of-service``.
        ignore: Workloads whose recovery does not count in the verdict: ``kind=Job``, or a pattern such as
            ``batch/*``. Their pods still take room, and can block a drain.
        max_states: The limit of each search, beyond which orders are sampled.
        on_progress: Called with the number of finished cases and the number of all.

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
    members = None if etcd_members is None else read_members(etcd_members)
    cluster = read_cluster(dumps)
    control_plane = find_control_plane(cluster, members)
    lose, drain, ignore = (
        [names] if isinstance(names, str) else list(names) for names in (lose, drain, ignore)
    )
    if lose or drain:
        external = [voter.name for voter in control_plane.voters if voter.is_external]
        failures = [named_failure(cluster, lose, drain, external, is_fenced=out_of_service)]
    else:
        failures = default_failures(cluster, is_fenced=out_of_service)
    auditor, cases = Auditor(cluster, control_plane, _ignored(cluster, ignore)), list[Case]()
    share = max(_MIN_STATES, min(MAX_STATES, _TOTAL_STATES // len(failures)))
    for failure in failures:
        if on_progress:
            on_progress(len(cases), len(failures))
        cases.append(auditor.case(failure, max_states or (MAX_STATES if failure.has_zone else share)))
    return AuditReport(Findings(cluster, control_plane, tuple(sorted(cases, key=severity))))


def _ignored(cluster: Cluster, patterns: Sequence[str]) -> set[Workload]:
    return {
        workload
        for workload in cluster.workloads
        for pattern in ",".join(patterns).split(",")
        if fnmatchcase(workload.name, pattern.strip())
        or pattern.strip().lower() == f"kind={workload.kind}".lower()
    }
