"""The specification of a whole cluster: its hosts, zones, workloads and budgets."""

from collections.abc import Mapping

from attrs import frozen

from seatrial.core.process import ProcessId
from seatrial.model.kubernetes.api.objects import Identity, Node, Role
from seatrial.model.kubernetes.spec import Spec
from seatrial.model.kubernetes.whole.conditions import ConditionKind
from seatrial.model.kubernetes.whole.network import Endpoint
from seatrial.model.kubernetes.workloads import Workload

OPERATOR = Identity(ProcessId("operator"), Role.USER)
"""A third user, who scales and deletes."""

ANONYMOUS = Identity(ProcessId("anonymous"), Role.ANONYMOUS)
VIEWER = Identity(ProcessId("viewer"), Role.VIEWER)
INTRUDERS = (ANONYMOUS, VIEWER)
"""A user without a certificate, and one whose role lets it change nothing."""


@frozen(kw_only=True)
class Layout:
    """What a whole cluster has beyond its `spec`, whose hosts that start down are spares.

    Attributes:
        zones: The zone of each host, or nothing if there is only one.
        nodes: The Node object that each kubelet registers.
        pods: The names of all pods that can exist.
        largest_scale: The most replicas that an operator asks for.
        uses_readyz: Whether the load balancer checks ``/readyz``, or only that the port is open.
        limits: The limit of each bound that is not among the budgets of `spec`, by its name.
        endpoint: How clients reach the API. A load balancer that can fail has a zone too.
        conditions: The kinds of conditions that can occur.
        spreads_over_zones: Whether the scheduler spreads each workload over the zones.
        has_learners: Whether an operator can add a member as a learner, and promote it.
        workloads: The user's own workloads, or nothing if it has the default ones.
    """

    spec: Spec
    zones: Mapping[str, str]
    nodes: Mapping[str, Node]
    pods: tuple[str, ...]
    largest_scale: int
    uses_readyz: bool
    limits: Mapping[str, int]
    endpoint: Endpoint = Endpoint.RELIABLE
    conditions: tuple[ConditionKind, ...] = ()
    spreads_over_zones: bool = False
    has_learners: bool = False
    workloads: tuple[Workload, ...] = ()

    @property
    def control_hosts(self) -> tuple[str, ...]:
        return self.spec.topology.control_hosts

    @property
    def member_hosts(self) -> tuple[str, ...]:
        return self.spec.topology.member_hosts

    @property
    def founders(self) -> tuple[str, ...]:
        """The hosts that are members at the start."""
        return tuple(host for host in self.member_hosts if host not in self.spec.dead)

    @property
    def workers(self) -> tuple[str, ...]:
        return tuple(str(node) for node in self.spec.nodes if node not in self.control_hosts)

    @property
    def pod_hosts(self) -> tuple[str, ...]:
        """The workers or, in a cluster without any, the control-plane nodes."""
        return tuple(str(worker.name) for worker in self.spec.workers if worker.capacity)

    @property
    def hosts(self) -> tuple[str, ...]:
        return (*self.spec.topology.hosts, *self.workers)
