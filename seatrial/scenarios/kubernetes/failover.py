"""The scenario ``kubernetes-failover``: the leading host dies at any step, and a new pod must still run."""

from attrs import frozen

from seatrial.core.liveness import Fairness, GoalResult, eventually
from seatrial.core.note import Note, ReportContext
from seatrial.core.parameter import Parameter, Values
from seatrial.core.property import PropertyResult, Shape, sometimes
from seatrial.core.system import System
from seatrial.model.kubernetes.api.grants import LEASE_OF
from seatrial.model.kubernetes.api.objects import Leadership, Node, Pod, Role
from seatrial.model.kubernetes.api.requests import Create
from seatrial.model.kubernetes.cluster import cluster
from seatrial.model.kubernetes.failover import with_accurate_timeouts
from seatrial.model.kubernetes.node.kubelet import Kubelet
from seatrial.model.kubernetes.rules import Kubernetes
from seatrial.model.kubernetes.spec import Budgets, Spec, Worker, component_on
from seatrial.model.kubernetes.store.state import Store
from seatrial.model.kubernetes.topology import stacked
from seatrial.properties.kubernetes import access, components, pods, reachability
from seatrial.properties.kubernetes.liveness import BUSY, the_pod_runs
from seatrial.scenarios.kubernetes.cluster_scenario import ClusterScenario
from seatrial.scenarios.kubernetes.clusters import W1
from seatrial.scenarios.kubernetes.display.description import KUBERNETES_DESCRIPTION
from seatrial.scenarios.kubernetes.display.scope import modelled, not_checked
from seatrial.scenarios.kubernetes.parameters import DESCRIPTIONS, LABELS
from seatrial.support.text import say

LEADER = "cp1"
STANDBY = "cp2"

RETRYING = Fairness(
    say(
        "strong for message delivery; weak for user requests and their timeouts, list requests, container "
        "starts, and etcd replication and elections; none for other actions"
    ),
    weak=(*BUSY.weak, "give-up"),
    strong=BUSY.strong,
)


@eventually(Kubelet, fairness=RETRYING, cites=the_pod_runs.cites, projection=pods.running_pods)
def pod_runs_despite_failover(kubelets: tuple[Kubelet, ...]) -> GoalResult:
    """A requested pod eventually runs, whenever the leading host dies."""
    return the_pod_runs.unmet_goal(kubelets)


@sometimes(Shape.STEP, Store)
def leader_dies_before_binding(before: Store, after: Store) -> PropertyResult:
    """The etcd leader dies after a pod is created and before it is bound."""
    leader = before.leading
    if leader is None or after.leader is not None:
        return None
    pending = [pod.name for pod in leader.data.values(Pod) if pod.node is None]
    return say("{} dies while {} is pending", leader.id, pending[0]) if pending else None


def _spec(values: Values) -> Spec:
    """Specify three stacked hosts. `LEADER` runs the active scheduler, and `STANDBY` the other one.

    `LEADER` may die. With ``deaths=2``, so may cp3. That costs etcd its quorum, but spares the standby.
    """
    stored = (Node(W1), Leadership(LEASE_OF[Role.SCHEDULER], component_on(LEADER, Role.SCHEDULER)))
    return Spec(
        topology=stacked(3),
        managers=(LEADER, STANDBY),
        via=(LEADER, STANDBY),
        components=(Role.SCHEDULER,),
        elects=True,
        workers=(Worker(W1),),
        stored=stored,
        plan=(Create(Pod("p1")),) * values["requests"],
        mortal=(LEADER, "cp3") if values["deaths"] > 1 else (LEADER,),
        # The pod is created, bound and reported, and the lease changes hands.
        budgets=Budgets(revisions=len(stored) + 4, deaths=values["deaths"], give_ups=values["requests"]),
    )


def _build(values: Values, protocol: type | None = None) -> System:
    spec = _spec(values)
    return with_accurate_timeouts(cluster(spec, protocol or Kubernetes), spec, LEADER)


@frozen(repr=False)
class FailoverScenario(ClusterScenario):
    """A scenario whose report states the timing assumptions."""

    def _scope_notes(self, context: ReportContext) -> list[Note]:
        return [
            *modelled(self.spec(self.with_defaults(context.parameters))),
            *not_checked(
                say(
                    "leases that expire and requests that time out while {} is up, "
                    "and retries that are sent to a dead host",
                    LEADER,
                )
            ),
        ]


FAILOVER = FailoverScenario(
    name="kubernetes-failover",
    summary="The host of the etcd leader and the active scheduler dies at any step. A new pod still runs.",
    parameters=(
        Parameter(
            "deaths",
            DESCRIPTIONS["deaths"],
            1,
            maximum=2,
            enables=(leader_dies_before_binding.name, "elect", "give-up"),
            label=LABELS["deaths"],
            is_fault=True,
        ),
        Parameter("requests", DESCRIPTIONS["requests"], 2, minimum=1, maximum=3),
    ),
    build=_build,
    spec=_spec,
    properties=(
        access.all_traffic_via_apiserver,
        pods.bound_once,
        pods.unbound_never_runs,
        components.lease_is_taken_when_expired,
        components.leader_holds_lease,
        reachability.pod_runs,
        leader_dies_before_binding,
    ),
    liveness=(pod_runs_despite_failover,),
    protocol=Kubernetes,
    description=KUBERNETES_DESCRIPTION,
    never=("turn-away", "end", "lose-contact"),
)
