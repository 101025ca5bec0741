"""Models of a Kubernetes cluster: etcd, API servers, controllers, schedulers, kubelets and kube-proxy.

1. `whole.system.whole_cluster` is the main model. It has every component, on hosts and links, and its etcd
   runs Raft. Its scenarios are ``kubernetes-stacked`` and ``kubernetes-external``.
2. `cluster.cluster` has the components that a `spec.Spec` lists, and one process for all of etcd. It is small
   enough to search exhaustively, as ``kubernetes`` and most ``kubernetes-*`` scenarios do.
3. `store.raft_store.cluster_on_raft` has only API servers and Raft. ``kubernetes-on-raft`` uses it to check
   what the second model assumes of etcd.
4. `seatrial.audit.model` is a separate model of eviction and placement, for ``seatrial audit``.
5. `seatrial.scenarios.kubernetes.earlier.full_cluster` only replays traces from before the main model.

A process is a frozen record and a table of handlers. A handler takes the rules, a local state and an event,
and returns the next state and the messages to send, or None if the event is disabled. `actions` combines the
events of several processes into atomic steps. Handlers only do the bookkeeping: every decision that a real
cluster could get wrong is a method of `rules.Kubernetes`, and a mutant overrides one of them. Start there.

Components never talk to each other. Each lists objects through an API server, decides from that response
alone and its own memory, and sends requests. A response may be stale when it arrives, and a request when it
reaches etcd; most bugs that the model finds come from those two gaps. There is no clock: the interval between
two list responses stands for a timeout. Budgets on etcd revisions and on faults keep the state space finite.

Traces record the names of state, event and message classes, their fields and their ``__str__`` output, so
these must not change.
"""
