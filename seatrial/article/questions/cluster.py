"""Operators' questions about Kubernetes failures, recovery and credentials."""

from seatrial.article.claim import always, never, some_run
from seatrial.article.evidence import subjects
from seatrial.article.evidence.kubernetes_properties import dead_backend_without_apiserver
from seatrial.article.evidence.outages import LOST_POD, ORPHANED_SERVICE
from seatrial.article.question import Question, line
from seatrial.model.kubernetes.mutants import control, node
from seatrial.model.kubernetes.mutants import store as store_mutants
from seatrial.properties.kubernetes import access, components, liveness, pods, reachability, store, traffic
from seatrial.scenarios.kubernetes import scenarios as clusters
from seatrial.scenarios.kubernetes.scenarios import INTRUDER, RESTORE

RESTORED_SNAPSHOT = Question(
    "restored-snapshot",
    "I restored etcd from a snapshot. What is lost, and what must I restart?",
    short=(
        line(
            "Every write made after the snapshot is lost, even if it was acknowledged.",
            "No acknowledged write is lost.",
            some_run(RESTORE, store.restore_loses_write),
            always(RESTORE, store.restore_is_exact),
            about=[subjects.WRITE & subjects.RESTORATION],
        ),
        line(
            "Before you restore, stop every apiserver and all clients that watch through it, including kubelets. Start them again afterwards.",
            "Nothing needs a restart.",
            some_run(RESTORE, store.watch_cache_is_consistent, protocol=store_mutants.RestoreUnderApiservers),
            some_run(RESTORE, store.no_watcher_ahead_of_etcd, protocol=store_mutants.RestoreUnderKubelets),
            always(RESTORE, store.watch_cache_is_consistent),
            about=[subjects.RESTORATION],
        ),
    ),
    more=(
        line(
            "The revision decreases, so a watcher that keeps running has already seen higher revisions and ignores new events.",
            "The revision does not decrease.",
            some_run(RESTORE, store.revision_rewinds),
            some_run(RESTORE, store.no_watcher_ahead_of_etcd, protocol=store_mutants.RestoreUnderKubelets),
            always(RESTORE, store.no_watcher_ahead_of_etcd),
            about=[subjects.RESTORATION],
        ),
    ),
    background=(
        "`etcdutl snapshot restore --bump-revision 1000000000 --mark-compacted` advances the revision and forces watchers to list again. Use these options whenever "
        "etcd backs Kubernetes."
    ),
    sources=("https://github.com/kubernetes/kubernetes/issues/107457", "https://github.com/etcd-io/etcd/issues/16028"),
    pages=("https://etcd.io/docs/latest/op-guide/recovery/",),
    keywords="backup recover rollback roll back revision",
)

LEAKED_CERTIFICATE = Question(
    "leaked-certificate",
    "A kubelet's certificate leaked. What can somebody do with it?",
    short=(
        line(
            "They can report any status for that node's pods, and it is accepted.",
            "Nothing: every request that uses it is rejected.",
            some_run(INTRUDER, access.request_allowed),
            about=[subjects.WRITE],
        ),
        line(
            "Changes to other nodes' pods are rejected if the NodeRestriction plugin is enabled.",
            "Changes to other nodes' pods are also allowed.",
            always(INTRUDER, access.unauthorised_is_refused),
            always(INTRUDER, access.pod_ip_in_node_cidr),
            about=[subjects.REJECTION],
        ),
    ),
    documented=(
        "The certificate also gives access to the secrets of that node's pods and to a token for each of their service accounts. If one account is cluster-admin, so is the "
        "attacker."
    ),
    background=(
        "Kubernetes cannot revoke a certificate, so replace the CA that signed it. Delete that node's pods, which invalidates their tokens, and rotate all "
        "secrets that they used. Before Kubernetes 1.34 the attacker can also read other nodes' pods."
    ),
    sources=("https://github.com/kubernetes/kubernetes/issues/18982",),
    pages=(
        "https://kubernetes.io/docs/reference/access-authn-authz/node/",
        "https://kubernetes.io/docs/tasks/tls/manual-rotation-of-ca-certificates/",
    ),
    keywords="stolen credentials security attacker compromised kubeconfig key",
)

OLD_CACHE = Question(
    "old-cache",
    "An apiserver's cache is stale. What can go wrong?",
    short=(
        line(
            "A kubelet that restarts and trusts the cache can start a pod that has moved, so the pod runs twice.",
            "Nothing: no pod runs twice, even if a kubelet trusts the cache.",
            some_run(clusters.STATEFUL, pods.at_most_one, protocol=node.TrustCacheAfterRestart),
            about=[subjects.CRASH & subjects.CACHED_READ & subjects.POD_DELETION & subjects.BINDING],
        ),
        line(
            "An update that specifies a resourceVersion is safe, because it is rejected if that version is stale.",
            "Updates are also at risk: one based on stale state overwrites a later one.",
            always(clusters.LEADERS, store.no_update_is_lost, nodes=1, pods=1, revisions=5),
            about=[subjects.UPDATE],
        ),
    ),
    limitations="writes without a resourceVersion. Such a patch, deletion or update is applied regardless of concurrent changes.",
    sources=("https://github.com/kubernetes/kubernetes/issues/59848",),
    pages=("https://kubernetes.io/docs/reference/using-api/api-concepts/",),
    keywords="watch informer lag behind kubectl get list objects",
)

NO_CONTROL_PLANE = Question(
    "no-control-plane",
    "The whole control plane is gone. What keeps working, and for how long is that fine?",
    short=(
        line(
            "Running pods keep running, and the kubelet restarts failed containers.",
            "Running pods do not always keep running.",
            always(clusters.NO_CONTROL_PLANE, pods.pods_survive_disconnection),
            always(clusters.NO_CONTROL_PLANE, liveness.failed_containers_are_restarted),
            some_run(clusters.NO_CONTROL_PLANE, reachability.container_restarted),
            about=[subjects.CONTROL_PLANE_DOWN & subjects.CONTAINER_FAILURE],
        ),
        line(
            "That is fine until you lose a pod or a node or need to make a change, because no pod is replaced or scheduled.",
            "Even lost pods are replaced.",
            never(clusters.NO_CONTROL_PLANE, reachability.pod_replaced),
            never(LOST_POD, reachability.pod_bound, host=0),
            about=[subjects.CONTROL_PLANE_DOWN & subjects.PENDING_POD],
        ),
    ),
    more=(
        line(
            "Services keep their old endpoints, including those of pods that have since been lost with their node.",
            "Services never route to a lost pod.",
            some_run(ORPHANED_SERVICE, dead_backend_without_apiserver),
            about=[subjects.CONTROL_PLANE_DOWN & subjects.NODE_DOWN],
        ),
    ),
    limitations="time. Certificates and tokens expire without being renewed, which sets a limit even if nothing fails.",
    keywords="only single one all apps workloads traffic running API unavailable outage",
)

STATEFUL_POD = Question(
    "stateful-pod",
    "A node is dead, and its StatefulSet pod is not replaced. Why?",
    short=(
        line(
            "A dead node is indistinguishable from a partitioned one, and replacing a partitioned node's pod would run it twice.",
            "There is no reason: the pod would not run twice.",
            some_run(clusters.STATEFUL_SILENT, pods.at_most_one, protocol=control.EvictByForce),
            about=[subjects.SILENT_NODE & subjects.POD_CREATION],
        ),
        line(
            "The pod is therefore not replaced until the node returns.",
            "It is replaced after a while, even if the node does not return.",
            never(clusters.STATEFUL_DEAD, reachability.pod_replaced),
            some_run(clusters.STATEFUL_DEAD, reachability.pod_replaced, returns=1),
            about=[subjects.NODE_DOWN & subjects.RESTART & subjects.POD_CREATION],
        ),
        line(
            "Before you force a replacement, make sure that the node is really off, or the pod will run twice.",
            "You can force a replacement at any time: the pod does not run twice.",
            some_run(clusters.STATEFUL_SILENT, pods.at_most_one, protocol=control.EvictByForce),
            about=[subjects.SILENT_NODE & subjects.POD_CREATION],
        ),
    ),
    documented=(
        "To force a replacement, delete the Node object or add the taint `node.kubernetes.io/out-of-service` (since Kubernetes 1.28). Force-delete the pod only if neither "
        "is possible."
    ),
    pages=(
        "https://kubernetes.io/docs/tasks/run-application/force-delete-stateful-set-pod/",
        "https://kubernetes.io/docs/concepts/cluster-administration/node-shutdown/",
    ),
    sources=(
        "https://github.com/kubernetes/kubernetes/issues/74689",
        "https://github.com/kubernetes/kubernetes/issues/54368",
    ),
    keywords="worker terminating stuck database volume rescheduled move",
)

DEAD_APISERVER = Question(
    "dead-apiserver",
    "One apiserver behind the load balancer died, and clients hang, though others are up. Why?",
    short=(
        line(
            "One cause is a load balancer without health checks, which keeps sending requests to the dead apiserver.",
            "The load balancer is not the cause: a retry succeeds even without health checks.",
            some_run(clusters.BALANCER_UNCHECKED, traffic.stuck_on_dead_apiserver),
            never(clusters.BALANCER_UNCHECKED, traffic.retry_succeeds),
            about=[subjects.APISERVER_DOWN & subjects.TIMEOUT],
        ),
        line(
            "With health checks, a retry succeeds.",
            "Health checks do not help.",
            some_run(clusters.BALANCER, traffic.retry_succeeds),
            always(clusters.BALANCER, traffic.forwards_only_to_healthy),
            about=[subjects.APISERVER_DOWN & subjects.HEALTH_CHECK & subjects.TIMEOUT],
        ),
    ),
    limitations=(
        "stale TCP connections. A client connected to the dead apiserver may wait about 15 minutes, until the operating system drops the connection. "
        "An apiserver that reaches no quorum of etcd also makes clients hang: it fails `/readyz`, but passes a TCP check."
    ),
    sources=("https://github.com/kubernetes/kubernetes/issues/48638",),
    keywords="health check haproxy kubectl sometimes",
)

TWO_LEADERS = Question(
    "two-component-leaders",
    "Two controller managers, or two schedulers, both act as the leader. Is that dangerous?",
    short=(
        line(
            "Two schedulers never bind one pod twice.",
            "Two schedulers can bind one pod twice.",
            always(clusters.SCHEDULERS, pods.bound_once, revisions=6),
            about=[subjects.BINDING],
        ),
        line(
            "Together, however, they can bind more pods to a node than it has capacity for. Its kubelet rejects the excess.",
            "Nor do they exceed a node's capacity.",
            some_run(clusters.SCHEDULERS, reachability.node_overbooked),
            always(clusters.SCHEDULERS, pods.node_within_capacity, revisions=6),
            about=[subjects.BINDING & subjects.POD_START],
        ),
    ),
    documented="Two controller managers may both create the same missing pods or provision the same cloud disk. Nothing prevents such duplicates.",
    more=(
        line(
            "This happens when one of them is slow and does not notice that its lease has expired.",
            "This cannot happen if both use a lease for leader election.",
            some_run(clusters.LEADERS, reachability.two_component_leaders),
            about=[subjects.UPDATE],
        ),
        line(
            "Once it notices, it exits. The process that replaces it starts on standby.",
            "Once it notices, it keeps running with the memory of its time as the leader.",
            some_run(clusters.LOST_LEASE, reachability.deposed_leader_exits),
            always(clusters.LOST_LEASE, components.standby_has_no_stale_state),
            about=[subjects.UPDATE],
        ),
    ),
    sources=("https://github.com/kubernetes/kubernetes/issues/89466",),
    pages=("https://pkg.go.dev/k8s.io/client-go/tools/leaderelection",),
    keywords="lease split-brain active duplicate",
)

EVICTION_STOPS = some_run(clusters.STAGGERED_SILENCE, reachability.no_execute_removed)

SILENT_NODES = Question(
    "silent-nodes",
    "The control plane hears from none of its nodes. Will it evict all pods?",
    short=(
        line(
            "Not if every node is silent: the control plane then assumes that it is itself partitioned, removes the NoExecute taints and stops evicting.",
            "Yes. It evicts pods even though it may itself be partitioned.",
            always(clusters.ALL_SILENT, pods.nothing_is_evicted),
            always(clusters.ALL_SILENT, pods.nothing_is_evicted, tainted=1),
            about=[subjects.SILENT_NODE],
        ),
        line(
            "But Ready control-plane nodes count as nodes. With three of them in the same zone, the pods of up to three silent workers are evicted.",
            "The same holds if the control-plane nodes are Ready and only the workers are silent.",
            some_run(clusters.SILENT_WORKERS, pods.nothing_is_evicted, silent=3),
            about=[subjects.SILENT_NODE & subjects.POD_DELETION],
        ),
        line(
            "With four or more, at least 55% of the zone is not Ready, which stops eviction in a small zone.",
            "The pods of four silent workers are evicted too.",
            always(clusters.SILENT_WORKERS, pods.nothing_is_evicted),
            about=[subjects.SILENT_NODE],
        ),
        line(
            "If the Ready nodes are in another zone, the pods of a zone whose nodes are all silent are evicted.",
            "A zone whose nodes are all silent keeps its pods, even if another zone is Ready.",
            some_run(clusters.SILENT_WORKERS, pods.nothing_is_evicted, separate_zone=1),
            about=[subjects.SILENT_NODE & subjects.POD_DELETION],
        ),
    ),
    more=(
        line(
            "Control-plane nodes do not count if they have the label `node.kubernetes.io/exclude-disruption`, or no Node object, as in a managed cluster.",
            "Pods are evicted even if no control-plane node counts.",
            always(clusters.SILENT_WORKERS, pods.nothing_is_evicted, silent=3, excluded=1),
            always(clusters.SILENT_WORKERS, pods.nothing_is_evicted, silent=3, ready=0),
            about=[subjects.SILENT_NODE],
        ),
        line(
            "Silent nodes keep the NoSchedule taint even when they lose NoExecute, so they get no new pods.",
            "Silent nodes do not end up with only the NoSchedule taint.",
            EVICTION_STOPS,
            always(clusters.ALL_SILENT, pods.nothing_is_untainted, tainted=1),
            always(clusters.TAINTED, components.no_pod_goes_to_a_tainted_node),
            about=[subjects.SILENT_NODE, subjects.BINDING],
        ),
        line(
            "If nodes fall silent one after another, the first may get its NoExecute taint just as eviction stops, keep it, and lose its pods.",
            "No node keeps a NoExecute taint once every node is silent.",
            some_run(clusters.STAGGERED_SILENCE, reachability.no_execute_outlasts_disruption),
            about=[subjects.SILENT_NODE],
        ),
        line(
            "If a single node is silent, its pods are replaced elsewhere, though they may still run.",
            "Nor does it replace the pods of a single silent node while they run.",
            some_run(clusters.SILENT_NODE, reachability.evicted_pod_still_runs),
            about=[subjects.SILENT_NODE & subjects.POD_CREATION],
        ),
    ),
    documented=(
        "By default a zone taints one node with NoExecute every 10 seconds, and its pods are evicted 300 seconds later. An unhealthy zone of more than 50 nodes "
        "slows to one node every 100 seconds. Taints added before a zone became unhealthy stay, so a higher `--node-eviction-rate` can empty all its workers."
    ),
    limitations="readiness. Kubernetes marks the pods of silent nodes as not ready, so Services can lose all their endpoints even though no pod is evicted.",
    sources=(
        "https://github.com/kubernetes/kubernetes/issues/24597",
        "https://github.com/kubernetes/kubernetes/issues/105617",
        "https://github.com/kubernetes/kubernetes/issues/111385",
        "https://github.com/kubernetes/kubernetes/issues/128528",
    ),
    shown=EVICTION_STOPS,
    keywords="NotReady unreachable kubelets heartbeat eviction mass",
)

DEAD_BACKEND = Question(
    "dead-backend",
    "A service still sends connections to a pod that is gone. Why?",
    short=(
        line(
            "One cause is a kube-proxy that cannot reach the apiservers and keeps its old rules.",
            "A disconnected kube-proxy is not the cause.",
            some_run(clusters.PROXY, traffic.dead_backend_kept),
            about=[subjects.PARTITION & subjects.POD_END],
        ),
        line(
            "It drops them once it reconnects.",
            "It may keep them forever, even after it reconnects.",
            always(clusters.PROXY, liveness.dead_backends_are_dropped, requests=1),
            about=[subjects.PARTITION & subjects.POD_END & subjects.RECONNECTION],
        ),
    ),
    limitations=(
        "other causes. After a pod terminates, new rules take a few seconds to reach all nodes. A connection tracked by the kernel (conntrack) may also keep using the old address."
    ),
    sources=("https://github.com/kubernetes/kubernetes/issues/67875",),
    keywords="endpoints kube-proxy traffic refused 502 deleted terminating",
)

TOO_MANY_PODS = Question(
    "too-many-pods",
    "A ReplicaSet made more pods than it should have. Why?",
    short=(
        line(
            "One cause is a stale cache: the controller did not see the pods it had just created, stopped waiting for them and created more.",
            "A stale cache is not the cause.",
            some_run(clusters.SILENT_NODE, pods.no_excess_replicas, protocol=control.ForgetExpected),
            about=[subjects.POD_CREATION],
        ),
        line(
            "It deletes surplus pods as soon as it sees them, pending pods before running ones.",
            "It may also delete a running pod while another is pending.",
            some_run(clusters.SURPLUS, reachability.surplus_removed),
            always(clusters.SURPLUS, pods.pending_deleted_before_running),
            always(clusters.OLDER_PENDING, pods.pending_deleted_before_running),
            about=[subjects.POD_DELETION & subjects.PENDING_POD],
        ),
    ),
    sources=("https://github.com/kubernetes/kubernetes/issues/129795",),
    keywords="deployment replicas extra duplicate surplus",
)

FIRST_ENDPOINT = Question(
    "first-endpoint",
    "The first etcd member in an apiserver's endpoint list is dead. Do the others suffice?",
    short=(
        line(
            "Yes. An apiserver that tries all its endpoints keeps working.",
            "No. The apiserver fails when its first endpoint does.",
            always(clusters.TOPOLOGY, liveness.the_pod_runs, control_planes=1, members=3, dead="db1"),
            about=[subjects.MEMBER_DOWN & subjects.WRITE],
        ),
        line(
            "One that uses only the first cannot work while that member is down.",
            "Even one that uses only the first keeps working.",
            some_run(clusters.TOPOLOGY, liveness.the_pod_runs, protocol=store_mutants.FirstEndpointOnly, control_planes=1, members=3, dead="db1"),
            about=[subjects.MEMBER_DOWN & subjects.WRITE],
        ),
    ),
    background="kube-apiserver 1.13 had this fault.",
    sources=("https://github.com/kubernetes/kubernetes/issues/72102",),
    keywords="etcd-servers flag order failover",
)
