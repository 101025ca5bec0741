"""The article's claims about the kube-apiserver, etcd, the scheduler and the controllers."""

from seatrial.article.claim import Claim, always, never, some_run
from seatrial.article.evidence import kubernetes_properties as cluster
from seatrial.article.evidence import subjects
from seatrial.article.evidence.kubernetes_scenarios import ADDRESSES, INTRUDER, NO_CONTROL_PLANE, NODE, ONE_CONTROL_PLANE, RESTORE, STORE_ON_RAFT, TOPOLOGY
from seatrial.article.evidence.messages import CHANNELS
from seatrial.article.evidence.outages import FROM_BACKUP, LOST_POD, REBUILT
from seatrial.model.kubernetes.mutants.apiserver import NoAuthoriser
from seatrial.model.kubernetes.mutants.store import RestoreUnderApiservers, RestoreUnderKubelets, StoreOpenToAll
from seatrial.properties.kubernetes import access, liveness, pods, reachability, store
from seatrial.scenarios.kubernetes import scenarios

APISERVER_RELAYS_ALL = Claim(
    "apiserver-relays-all",
    "Every message in the cluster is relayed by the kube-apiserver.",
    reason=(
        "It relays only the messages of users, schedulers, controllers, kubelets and kube-proxies. Pods stay reachable when no kube-apiserver is up, and etcd members "
        "communicate directly."
    ),
    as_said=(always(STORE_ON_RAFT, cluster.every_message_passes_an_apiserver),),
    under_condition=(
        always(INTRUDER, access.all_traffic_via_apiserver),
        always(ADDRESSES, access.all_traffic_via_apiserver),
        always(scenarios.PROXY, access.all_traffic_via_apiserver),
    ),
    as_corrected=(
        CHANNELS,
        some_run(NODE, cluster.reached_without_apiserver, deaths=1),
    ),
    about=(subjects.WRITE, subjects.ELECTION),
    also_about=(subjects.CONTROL_PLANE_DOWN & subjects.POD_START,),
)

APISERVER_AUTHORISES = Claim(
    "apiserver-authorises",
    "The kube-apiserver authenticates and authorises every request.",
    reason="No request succeeds unless the kube-apiserver allows it.",
    correction=(
        "A kubelet's request to modify another node is rejected. Only the kube-apiserver checks this: without its authoriser the request succeeds, and anyone who can reach "
        "an etcd that accepts all clients needs no permission. The model assumes that a certificate proves a client's identity."
    ),
    as_said=(
        always(INTRUDER, access.unauthorised_is_refused),
        some_run(INTRUDER, access.request_refused),
        some_run(INTRUDER, access.request_allowed),
    ),
    as_corrected=(
        some_run(INTRUDER, access.unauthorised_is_refused, protocol=NoAuthoriser),
        some_run(INTRUDER, access.all_traffic_via_apiserver, protocol=StoreOpenToAll),
    ),
    about=(subjects.WRITE & subjects.REJECTION,),
)

APISERVER_DOWN_PARALYSES = Claim(
    "apiserver-down-paralyses",
    "When a kube-apiserver fails, communication in the whole cluster is paralysed.",
    reason="Only if it is the sole kube-apiserver, and even then pods keep running while management stops. With one of three down, a new pod still starts.",
    as_said=(never(TOPOLOGY, reachability.pod_runs, control_planes=3, dead=1),),
    under_condition=(
        never(LOST_POD, reachability.pod_bound, apiserver=0),
        never(LOST_POD, reachability.pod_replaced, apiserver=0),
    ),
    as_corrected=(
        some_run(LOST_POD, reachability.pod_bound),
        some_run(LOST_POD, reachability.pod_replaced),
        always(LOST_POD, pods.pods_survive_disconnection, apiserver=0),
        some_run(LOST_POD, reachability.container_restarted, apiserver=0),
        always(LOST_POD, liveness.failed_containers_are_restarted, apiserver=0),
        some_run(NODE, cluster.reached_without_apiserver, deaths=1),
        always(TOPOLOGY, liveness.the_pod_runs, control_planes=3, dead=1),
    ),
    about=(subjects.APISERVER_DOWN & subjects.WRITE, subjects.CONTROL_PLANE_DOWN & subjects.PENDING_POD),
)

ETCD_HOLDS_STATE = Claim(
    "etcd-holds-state",
    "The state of the cluster is kept in etcd, as keys and values.",
    reason="After everything except etcd crashes and restarts with no state, the pod stored in etcd runs again. With an empty etcd, only static pods run.",
    as_said=(
        some_run(REBUILT, cluster.runs_again),
        always(REBUILT, cluster.what_the_store_has_runs_again),
        always(REBUILT, cluster.who_starts_again_knows_nothing),
        never(REBUILT, cluster.runs_again, kept=0),
        always(NODE, cluster.a_key_has_one_value),
    ),
    as_corrected=(some_run(REBUILT, reachability.static_pod_runs, kept=0),),
    about=(subjects.CRASH & subjects.RESTART & subjects.POD_START,),
)

BACKUP_REBUILDS = Claim(
    "backup-rebuilds",
    "A broken cluster can be rebuilt by restoring an etcd backup.",
    reason="Only if you can accept losing the writes made after the backup, and you first stop the kube-apiservers and the kubelets that watch through them.",
    correction=(
        "A restore recovers exactly the saved data. Later writes can be lost even if they were acknowledged, and the revision can decrease. A watcher that keeps running has "
        "seen newer revisions than etcd now has and waits for later ones, so stop the kube-apiservers and kubelets first."
    ),
    quoted="Volumes and certificates are not in etcd and need separate backups.",
    as_said=(never(RESTORE, store.restore_loses_write),),
    under_condition=(
        some_run(FROM_BACKUP, reachability.pod_runs),
        always(RESTORE, store.restore_is_exact),
        always(RESTORE, store.watch_cache_is_consistent),
        always(RESTORE, store.no_watcher_ahead_of_etcd),
    ),
    as_corrected=(
        some_run(RESTORE, store.revision_rewinds),
        some_run(RESTORE, store.watch_cache_is_consistent, protocol=RestoreUnderApiservers),
        some_run(RESTORE, store.no_watcher_ahead_of_etcd, protocol=RestoreUnderKubelets),
        never(FROM_BACKUP, reachability.pod_runs, backup=0),
    ),
    about=(subjects.RESTORATION & subjects.WRITE, subjects.RESTORATION & subjects.POD_START),
)

SCHEDULER_PLACES = Claim(
    "scheduler-places",
    "The kube-scheduler decides which node a pod runs on.",
    reason="Only if the node is not already specified. A pod with nodeName, or a static pod, runs without a scheduler.",
    as_said=(never(NODE, reachability.pod_runs, scheduler=0, node_name=1),),
    under_condition=(
        always(scenarios.ONE_SCHEDULER, pods.unbound_never_runs),
        always(scenarios.ONE_SCHEDULER, pods.bound_once),
        never(NODE, reachability.pod_bound, scheduler=0),
        some_run(NODE, reachability.pod_bound),
        some_run(NODE, reachability.pod_runs),
    ),
    as_corrected=(
        never(NODE, reachability.pod_runs, scheduler=0),
        some_run(NO_CONTROL_PLANE, reachability.static_pod_runs),
    ),
    about=(subjects.BINDING & subjects.POD_START,),
)

CONTROLLER_RESTARTS = Claim(
    "controller-restarts",
    "The kube-controller-manager restarts a failed pod until it runs.",
    reason="Only if the pod is lost, and then a new pod replaces it. A failed container is restarted by its kubelet, even if there is no controller.",
    as_said=(never(LOST_POD, reachability.container_restarted, controllers=0),),
    under_condition=(
        some_run(LOST_POD, reachability.pod_replaced),
        always(ONE_CONTROL_PLANE, cluster.a_replacement_runs, deaths=0),
        never(LOST_POD, reachability.pod_replaced, controllers=0),
    ),
    as_corrected=(
        always(LOST_POD, liveness.failed_containers_are_restarted),
        always(LOST_POD, liveness.failed_containers_are_restarted, controllers=0),
        some_run(LOST_POD, reachability.pod_bound, controllers=0),
    ),
    about=(subjects.CONTAINER_FAILURE, subjects.POD_CREATION),
)
