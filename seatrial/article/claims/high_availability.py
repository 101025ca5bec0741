"""The article's claims about clusters with one or several control-plane nodes (which it calls masters)."""

from seatrial.article.claim import Claim, always, never, some_run
from seatrial.article.evidence import kubernetes_properties as cluster
from seatrial.article.evidence import lemmas, subjects
from seatrial.article.evidence.kubernetes_scenarios import COPIES, NO_CONTROL_PLANE, ONE_CONTROL_PLANE, TOPOLOGY, WRITES
from seatrial.article.evidence.outages import DOOR, LOST_POD
from seatrial.properties.kubernetes import access, liveness, pods, reachability, store, traffic
from seatrial.properties.lemmas import availability
from seatrial.properties.lemmas import quorum as quorum_lemmas
from seatrial.properties.lemmas import topology as topology_lemmas

SINGLE_MASTER_DOWN = Claim(
    "single-master-down",
    "When the only control-plane node fails, the pods on the workers keep running, but the cluster can no longer be managed.",
    reason="Running pods always keep running, but no pod is scheduled and no lost pod is replaced until the control-plane node recovers.",
    as_said=(
        always(NO_CONTROL_PLANE, pods.pods_survive_disconnection),
        never(LOST_POD, reachability.pod_bound, host=0),
        never(LOST_POD, reachability.pod_replaced, host=0),
    ),
    as_corrected=(
        some_run(NO_CONTROL_PLANE, reachability.static_pod_runs),
        some_run(ONE_CONTROL_PLANE, reachability.pod_replaced, down=1),
        always(ONE_CONTROL_PLANE, cluster.a_replacement_runs, down=1, deaths=0, revisions=6),
    ),
    about=(subjects.CONTROL_PLANE_DOWN & subjects.PENDING_POD,),
    also_about=(subjects.CONTROL_PLANE_DOWN & subjects.RESTART & subjects.POD_CREATION,),
)

SINGLE_MASTER_NO_RESTART = Claim(
    "single-master-no-restart",
    "While the only control-plane node is down, a failed pod cannot be restarted.",
    reason="The kubelet restarts a failed container by itself. Only a lost pod is not replaced.",
    as_said=(never(NO_CONTROL_PLANE, reachability.container_restarted),),
    as_corrected=(never(NO_CONTROL_PLANE, reachability.pod_replaced),),
    about=(subjects.CONTROL_PLANE_DOWN & subjects.CONTAINER_FAILURE,),
)

HA_NO_SINGLE_POINT = Claim(
    "ha-no-single-point",
    "With several control-plane nodes there is no single point of failure.",
    reason=(
        "Only if etcd has at least three members and the load balancer is not itself a single point of failure. With two stacked nodes, losing either stops the control plane."
    ),
    as_said=(lemmas.several_stacked_bear_a_death,),
    under_condition=(
        lemmas.three_stacked_bear_a_death,
        some_run(DOOR, access.request_allowed),
        some_run(TOPOLOGY, reachability.pod_runs, control_planes=3, dead=1),
        always(TOPOLOGY, liveness.the_pod_runs, control_planes=3, dead=1),
    ),
    as_corrected=(
        topology_lemmas.two_stacked_tolerate_no_failure,
        never(TOPOLOGY, reachability.pod_runs, control_planes=2, dead=1),
        availability.even_groups_are_less_available,
        never(DOOR, access.request_allowed, alive=0),
    ),
    about=(subjects.APISERVER_DOWN & subjects.MEMBER_DOWN & subjects.WRITE,),
    also_about=(subjects.QUORUM_DOWN,),
)

ETCD_COPIES = Claim(
    "etcd-copies",
    "When one etcd member fails, the others still have its data.",
    reason="Every acknowledged write survives the loss of one out of three members, or two out of five.",
    correction=(
        "An acknowledged write is on the disks of a majority, and any two majorities intersect, so it survives the loss of any minority. An unacknowledged write may be lost "
        "with the members that stored it."
    ),
    as_said=(
        always(COPIES, store.acknowledged_survives, members=3, deaths=1),
        always(COPIES, store.acknowledged_survives, members=5, deaths=2, revisions=1),
        some_run(COPIES, store.write_acknowledged, members=3, deaths=1),
    ),
    as_corrected=(
        always(COPIES, store.acknowledged_on_majority, members=3, deaths=1),
        quorum_lemmas.majorities_intersect,
        some_run(WRITES, store.unacknowledged_write_lost, revisions=1, give_ups=1),
    ),
    about=(subjects.WRITE & subjects.CRASH,),
)

NEEDS_LOAD_BALANCER = Claim(
    "needs-load-balancer",
    "An HA cluster needs a load balancer in front of its kube-apiservers.",
    reason="Only if clients know a single address. A client that knows another kube-apiserver reaches it without a load balancer.",
    correction=(
        "A client with a single address, as in a kubeconfig, needs that address to route to a live kube-apiserver. A load balancer without health checks is not enough, "
        "because it can keep sending requests to a dead one."
    ),
    as_said=(never(DOOR, access.request_allowed, balancer=0, addresses=2),),
    under_condition=(
        never(DOOR, access.request_allowed, balancer=0, addresses=1),
        some_run(DOOR, access.request_allowed),
    ),
    as_corrected=(some_run(DOOR, traffic.stuck_on_dead_apiserver, checks=0, first=0),),
    about=(subjects.APISERVER_DOWN & subjects.WRITE,),
    also_about=(subjects.APISERVER_DOWN & subjects.TIMEOUT, subjects.HEALTH_CHECK),
)
