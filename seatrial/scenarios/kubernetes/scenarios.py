"""The built-in Kubernetes scenarios, each with its default bounds, properties and mutation tests.

`scenario` prepends `access.all_traffic_via_apiserver`, so ``properties[1:]`` are the properties listed here.
"""

from seatrial.core.scenario import Scenario
from seatrial.properties.kubernetes import access, components, liveness, pods, store, traffic
from seatrial.properties.kubernetes import reachability as witnesses
from seatrial.scenarios.kubernetes import clusters
from seatrial.scenarios.kubernetes.failover import FAILOVER
from seatrial.scenarios.kubernetes.on_raft import ON_RAFT
from seatrial.scenarios.kubernetes.parameters import scenario
from seatrial.scenarios.kubernetes.whole_cluster import FULL_CLUSTERS

# etcd and access control

WRITES = scenario(
    "writes",
    "etcd members crash and restart while a user writes and reads.",
    clusters.writes,
    {"members": 3, "revisions": 2, "deaths": 2, "returns": 1, "give-ups": 2},
    (
        store.acknowledged_on_majority,
        store.acknowledged_survives,
        store.quorum_read_is_current,
        store.write_acknowledged,
        store.unknown_write_applied,
        store.unacknowledged_write_lost,
        store.serializable_read_is_stale,
    ),
    ("write-on-one-disk", store.acknowledged_survives, {}),
    ("anyone-may-lead", store.acknowledged_survives, {}),
    ("read-before-own-commit", store.quorum_read_is_current, {}),
    ("forgets-in-crash", store.acknowledged_on_majority, {}),
    never=("turn-away",),
)

PARTITION = scenario(
    "partition",
    "An etcd member, possibly the leader, is partitioned from its peers while a user writes and reads.",
    clusters.partition,
    {"members": 3, "revisions": 2, "deaths": 0, "cuts": 1, "give-ups": 2},
    (*WRITES.properties[1:], store.stale_leader_exists),
    ("read-without-quorum", store.quorum_read_is_current, {}),
    never=("turn-away",),
)

DEPOSED = scenario(
    "deposed-leader",
    "A user reads from a stale etcd leader that has been partitioned and replaced.",
    clusters.deposed,
    {"members": 3, "revisions": 1, "deaths": 0, "cuts": 1, "give-ups": 1},
    (
        store.acknowledged_survives,
        store.quorum_read_is_current,
        store.write_acknowledged,
        store.stale_leader_exists,
        store.deposed_leader_answers,
    ),
    ("read-without-quorum", store.quorum_read_is_current, {}),
    never=("turn-away",),
)

RETRY = scenario(
    "retry",
    "A user retries a request after a timeout while etcd members crash and restart.",
    clusters.retry,
    {"members": 3, "revisions": 2, "deaths": 1, "returns": 1, "give-ups": 1, "requests": 2},
    (
        store.acknowledged_survives,
        store.created_once,
        store.write_acknowledged,
        store.unknown_write_applied,
        store.unacknowledged_write_lost,
        store.retry_already_exists,
    ),
    ("create-over", store.created_once, {}),
    never=("turn-away",),
)

RESTORE = scenario(
    "restore",
    "An operator stops the API server and kubelet, restores etcd from a snapshot, and restarts them.",
    clusters.restore,
    {"revisions": 3, "crashes": 1},
    (
        store.watch_cache_is_consistent,
        store.no_watcher_ahead_of_etcd,
        store.restore_is_exact,
        store.write_acknowledged,
        store.restore_loses_write,
        store.revision_rewinds,
    ),
    ("restore-under-apiservers", store.watch_cache_is_consistent, {}),
    ("restore-under-kubelets", store.no_watcher_ahead_of_etcd, {}),
    ("restore-keeps-later-writes", store.restore_is_exact, {}),
    ("watch-skips-one", store.watch_cache_is_consistent, {}),
    never=("turn-away",),
)

INTRUDER = scenario(
    "intruder",
    "A client with a kubelet's certificate sends requests beyond that kubelet's permissions.",
    clusters.intruder,
    {"revisions": 5, "give-ups": 3},
    (
        access.unauthorised_is_refused,
        access.pod_ip_in_node_cidr,
        access.no_unauthorized_deletion,
        access.request_refused,
        access.request_allowed,
    ),
    ("no-authoriser", access.pod_ip_in_node_cidr, {}),
    ("one-certificate-for-all", access.unauthorised_is_refused, {}),
    ("store-open-to-all", access.all_traffic_via_apiserver, {}),
    never=("start", "end"),
)

# Pods, nodes and traffic

RUNNING = (
    pods.at_most_one,
    pods.addresses_unique,
    pods.node_within_capacity,
    pods.bound_once,
    pods.unbound_never_runs,
    pods.pods_survive_disconnection,
)
"""The safety properties shared by all scenarios that run pods."""

ONE_CONTROL_PLANE = scenario(
    "one-control-plane",
    "The only control-plane node fails and recovers. Pods keep running, and a lost pod is replaced.",
    clusters.one_control_plane,
    {"revisions": 5, "deaths": 1, "returns": 1, "failures": 1, "containers": 1, "down": 0},
    (
        *RUNNING,
        witnesses.host_died,
        witnesses.pod_runs,
        witnesses.pod_bound,
        witnesses.pod_replaced,
        witnesses.container_restarted,
        witnesses.static_pod_runs,
    ),
    ("stop-when-cut-off", pods.pods_survive_disconnection, {}),
    never=("turn-away", "end", "lose-contact"),
)

NO_CONTROL_PLANE = scenario(
    "no-control-plane",
    "The only control-plane node stays down. Containers restart, but a lost pod is not replaced.",
    clusters.one_control_plane,
    {"revisions": 5, "returns": 0, "failures": 2, "containers": 2, "down": 1},
    ONE_CONTROL_PLANE.properties[1:],
    ("leave-what-failed", liveness.failed_containers_are_restarted, {}),
    liveness=(liveness.failed_containers_are_restarted,),
    never=(
        "pod-bound",
        "pod-replaced",
        "all-traffic-via-apiserver",
        "bound-once",
        "deliver",
        "admit",
        "turn-away",
        "list",
        "end",
        "lose-contact",
    ),
)

SCHEDULERS = scenario(
    "two-schedulers",
    "Two schedulers that both act as the leader bind pods to nodes with capacity for one pod each.",
    clusters.schedulers,
    {"revisions": 8, "schedulers": 2, "elect": 0, "nodes": 2, "pods": 2, "kubelets": 1},
    (
        *RUNNING,
        witnesses.pod_bound,
        witnesses.pod_runs,
        witnesses.node_overbooked,
        witnesses.two_component_leaders,
    ),
    ("bind-without-precondition", pods.bound_once, {}),
    ("no-admission", pods.node_within_capacity, {"nodes": 1}),
    never=("turn-away", "end"),
)

LEADERS = scenario(
    "two-leaders",
    "Two schedulers use leader election. Both may act as the leader, but no pod is bound twice.",
    clusters.two_leaders,
    {"revisions": 8, "schedulers": 2, "elect": 1, "nodes": 2, "pods": 2, "kubelets": 0},
    (
        pods.bound_once,
        store.no_update_is_lost,
        components.lease_is_taken_when_expired,
        components.leader_holds_lease,
        witnesses.pod_bound,
        witnesses.two_component_leaders,
    ),
    ("bind-without-precondition", pods.bound_once, {}),
    ("last-write-wins", store.no_update_is_lost, {}),
    ("take-lease-at-once", components.lease_is_taken_when_expired, {}),
    ("lead-without-lease", components.leader_holds_lease, {}),
    never=("turn-away",),
)

LOST_LEASE = scenario(
    "lost-lease",
    "A slow scheduler finds that another has taken its lease. It exits and restarts on standby.",
    clusters.lost_lease,
    {"revisions": 5},
    (
        pods.bound_once,
        components.lease_is_taken_when_expired,
        components.leader_holds_lease,
        components.standby_has_no_stale_state,
        witnesses.pod_bound,
        witnesses.deposed_leader_exits,
    ),
    ("outlive-the-lease", components.standby_has_no_stale_state, {}),
    never=("turn-away",),
)

ONE_SCHEDULER = scenario(
    "one-scheduler",
    "One scheduler has more pending pods than the nodes can hold.",
    clusters.schedulers,
    {"revisions": 9, "schedulers": 1, "elect": 0, "nodes": 2, "pods": 3, "kubelets": 1},
    (*RUNNING, pods.never_overbooked, witnesses.pod_bound, witnesses.pod_runs, witnesses.pods_have_addresses),
    ("forget-assumed", pods.never_overbooked, {}),
    ("ignore-room", pods.never_overbooked, {}),
    ("one-range-for-all", pods.addresses_unique, {}),
    never=("turn-away", "end"),
)

TAINTED = scenario(
    "tainted-node",
    "One scheduler has two pending pods, and one of the two nodes is tainted.",
    clusters.tainted_node,
    {"revisions": 9},
    (*RUNNING, pods.never_overbooked, components.no_pod_goes_to_a_tainted_node, witnesses.pod_bound),
    ("ignore-taint", components.no_pod_goes_to_a_tainted_node, {}),
    never=("turn-away", "end"),
)

STATEFUL = scenario(
    "stateful-set",
    "A StatefulSet pod moves to another node while a kubelet crashes and a watch cache is stale.",
    clusters.stateful,
    {"revisions": 6, "crashes": 1},
    (*RUNNING, pods.no_orphaned_pods, witnesses.pod_bound, witnesses.pod_runs, witnesses.pod_replaced),
    ("trust-cache-after-restart", pods.at_most_one, {}, {"watch": 0.2, "crash": 0.1}),
    ("remove-without-kubelet", pods.at_most_one, {}),
    ("report-end-early", pods.at_most_one, {}, {"end": 0.1, "submit": 0.1}),
    ("create-over", pods.no_orphaned_pods, {"revisions": 7, "crashes": 0}),
    never=("turn-away",),
)

STATEFUL_SILENT = scenario(
    "stateful-set-silent",
    "A StatefulSet pod's node becomes unreachable. The pod is replaced only after the node reconnects.",
    clusters.unreachable_stateful_set,
    {"revisions": 8, "cuts": 1},
    (
        *RUNNING,
        witnesses.node_tainted,
        witnesses.pod_evicted,
        witnesses.evicted_pod_removed,
        witnesses.pod_replaced,
    ),
    ("evict-by-force", pods.at_most_one, {}, {"heal": 0.1}),
    never=("turn-away", "lose-contact"),
)

STATEFUL_DEAD = scenario(
    "stateful-set-dead",
    "A StatefulSet pod's node stays down. The pod is marked for deletion but never replaced.",
    clusters.unreachable_stateful_set,
    {"revisions": 8, "down": 1, "returns": 0},
    (
        *RUNNING,
        witnesses.host_died,
        witnesses.node_tainted,
        witnesses.pod_evicted,
        witnesses.evicted_pod_removed,
        witnesses.pod_replaced,
    ),
    never=("evicted-pod-removed", "pod-replaced", "turn-away", "start", "end", "renew"),
)

SILENT_NODE = scenario(
    "silent-node",
    "A node becomes unreachable. Its pod is evicted and replaced, and terminates once it reconnects.",
    clusters.unreachable_replica_set,
    {"revisions": 7, "cuts": 1},
    (
        *RUNNING,
        components.taint_requires_missed_heartbeat,
        pods.no_excess_replicas,
        witnesses.node_tainted,
        witnesses.pod_evicted,
        witnesses.pod_replaced,
        witnesses.pod_bound,
        witnesses.pod_runs,
        witnesses.evicted_pod_still_runs,
        witnesses.evicted_pod_removed,
    ),
    ("suspect-at-first-sight", components.taint_requires_missed_heartbeat, {}),
    ("forget-expected", pods.no_excess_replicas, {}, {"list": 4, "deliver": 4, "admit": 0.5}),
    never=("turn-away", "lose-contact"),
)

DEAD_WORKER = scenario(
    "dead-worker",
    "A worker fails and recovers without its pods, which are replaced on another node.",
    clusters.unreachable_replica_set,
    {"revisions": 7, "deaths": 1, "returns": 1},
    (*SILENT_NODE.properties[1:], witnesses.host_died),
    never=("turn-away",),
)

SURPLUS = scenario(
    "surplus",
    "A ReplicaSet scales down by deleting its pending pod and keeps the running one.",
    clusters.surplus,
    {"revisions": 8},
    (
        *RUNNING,
        pods.pending_deleted_before_running,
        pods.no_orphaned_pods,
        witnesses.pod_bound,
        witnesses.pod_runs,
        witnesses.surplus_removed,
    ),
    ("delete-the-oldest", pods.pending_deleted_before_running, {}),
    never=("turn-away",),
)

OLDER_PENDING = scenario(
    "older-pending",
    "A ReplicaSet scales down while its older pod is pending and its newer pod runs.",
    clusters.older_pending,
    {"revisions": 8},
    (*SURPLUS.properties[1:], pods.one_replica_stays),
    ("delete-the-newest", pods.pending_deleted_before_running, {}),
    ("forget-deletion", pods.one_replica_stays, {}),
    never=("turn-away",),
)

ALL_SILENT = scenario(
    "all-silent",
    "The control plane is partitioned from every node and evicts no pod.",
    clusters.all_unreachable,
    {"revisions": 9, "tainted": 0},
    (*RUNNING, pods.nothing_is_evicted, pods.nothing_is_untainted, witnesses.component_listed),
    ("evict-when-all-are-silent", pods.nothing_is_evicted, {}),
    ("untaint-at-first-sight", pods.nothing_is_untainted, {"tainted": 1}),
    ("keep-no-execute", pods.nothing_is_evicted, {"tainted": 1}),
    never=(
        "bound-once",
        "pods-survive-disconnection",
        "nothing-is-untainted",  # the oldest checkpoints lack this and admit, and must still pass
        "admit",
        "turn-away",
        "start",
        "end",
        "renew",
        "lose-contact",
    ),
)

SILENT_WORKERS = scenario(
    "silent-workers",
    "All workers fall silent at once while the control plane is Ready. Eviction depends on their numbers.",
    clusters.silent_workers,
    {"silent": 4, "ready": 3, "separate-zone": 0, "excluded": 0},
    (pods.nothing_is_evicted, pods.nothing_is_untainted, witnesses.node_tainted),
    ("ignore-unhealthy-zone", pods.nothing_is_evicted, {}),
    ("count-excluded-nodes", pods.nothing_is_evicted, {"silent": 3, "excluded": 1}),
    never=("turn-away",),
)

STAGGERED_SILENCE = scenario(
    "staggered-silence",
    "Two nodes fall silent in turn. The first loses its NoExecute taint, unless that arrives too late.",
    clusters.staggered_silence,
    {"revisions": 8},
    (
        components.taint_requires_missed_heartbeat,
        witnesses.pod_evicted,
        witnesses.no_execute_removed,
        witnesses.no_execute_outlasts_disruption,
    ),
    never=("turn-away", "start", "end"),
)

ADDRESSES = scenario(
    "addresses",
    "A pod terminates while another starts on the same node with a different address.",
    clusters.addresses,
    {"revisions": 12, "requests": 2},
    (
        *RUNNING,
        pods.no_orphaned_pods,
        witnesses.pod_bound,
        witnesses.pod_runs,
        witnesses.pod_replaced,
    ),
    ("reuse-address-early", pods.addresses_unique, {}),
    (
        "take-name-for-pod",
        pods.no_orphaned_pods,
        {},
        {"admit": 0.3, "turn-away": 0.3, "list": 3.0, "start": 0.3, "end": 0.1},
    ),
    ("keep-what-is-marked", liveness.terminating_pods_stop, {"requests": 1, "revisions": 7}),
    liveness=(liveness.terminating_pods_stop,),
    never=("turn-away",),
)

PROXY = scenario(
    "proxy",
    "A partitioned kube-proxy routes traffic to a deleted pod until it reconnects.",
    clusters.proxy,
    {"revisions": 8, "cuts": 1, "requests": 2},
    (
        traffic.proxy_keeps_its_rules,
        components.endpoints_are_ready,
        traffic.dead_backend_kept,
        traffic.dead_backend_dropped,
    ),
    ("proxy-flushes", traffic.proxy_keeps_its_rules, {}),
    ("keep-old-backends", liveness.dead_backends_are_dropped, {}),
    ("serve-from-the-ending", components.endpoints_are_ready, {}),
    liveness=(liveness.dead_backends_are_dropped,),
    never=("turn-away", "start", "lose-contact"),
)

BALANCER_PROPERTIES = (
    traffic.health_check_is_accurate,
    traffic.forwards_only_to_healthy,
    traffic.stuck_on_dead_apiserver,
    traffic.retry_succeeds,
)

BALANCER_UNCHECKED = scenario(
    "balancer-unchecked",
    "A load balancer without health checks serves no request while its first API server is down.",
    clusters.balancer,
    {"revisions": 1, "give-ups": 3, "requests": 3, "down": 1, "checks": 0, "hangs": 0},
    BALANCER_PROPERTIES,
    never=("retry-succeeds", "admit", "turn-away"),
)

BALANCER = scenario(
    "balancer",
    "A load balancer with health checks lets a retry succeed when an API server is down or hangs.",
    clusters.balancer,
    {"revisions": 1, "give-ups": 3, "requests": 3, "down": 1, "checks": 1, "hangs": 1},
    BALANCER_PROPERTIES,
    ("check-the-port", traffic.health_check_is_accurate, {}),
    ("stick-to-last", traffic.forwards_only_to_healthy, {}),
    never=("turn-away",),
)

TOPOLOGY = scenario(
    "topology",
    "A user creates a pod while some control-plane or etcd hosts are down.",
    clusters.topology,
    {"control-planes": 3, "members": 0, "dead": 1},  # stacked etcd, with cp1 down
    (*RUNNING, witnesses.pod_runs),
    # The bit mask 2 selects db1, the first etcd endpoint.
    ("first-endpoint-only", liveness.the_pod_runs, {"control-planes": 1, "members": 3, "dead": 2}),
    liveness=(liveness.the_pod_runs,),
    minimums={"control-planes": 1},
    never=("turn-away", "elect", "end"),
)

KUBERNETES = scenario(
    "",
    "A user creates a pod on a highly available cluster, while any control-plane host may fail.",
    clusters.highly_available,
    {"control-planes": 3, "members": 0, "schedulers": 1, "deaths": 1, "returns": 0},
    (*RUNNING, witnesses.pod_bound, witnesses.pod_runs, witnesses.host_died),
    minimums={"control-planes": 1, "schedulers": 1},
    never=("turn-away", "end", "lose-contact"),
)

SCENARIOS: tuple[Scenario, ...] = (
    WRITES,
    PARTITION,
    DEPOSED,
    RESTORE,
    INTRUDER,
    ONE_CONTROL_PLANE,
    NO_CONTROL_PLANE,
    SCHEDULERS,
    LEADERS,
    LOST_LEASE,
    ONE_SCHEDULER,
    TAINTED,
    STATEFUL,
    STATEFUL_SILENT,
    STATEFUL_DEAD,
    SILENT_NODE,
    DEAD_WORKER,
    SURPLUS,
    OLDER_PENDING,
    ALL_SILENT,
    SILENT_WORKERS,
    STAGGERED_SILENCE,
    ADDRESSES,
    PROXY,
    BALANCER_UNCHECKED,
    BALANCER,
    RETRY,
    TOPOLOGY,
    FAILOVER,
    ON_RAFT,
    KUBERNETES,
    *FULL_CLUSTERS,
)
