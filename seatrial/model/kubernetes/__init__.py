"""A model of a Kubernetes cluster: etcd, API servers, controllers, schedulers, kubelets and kube-proxy.

A `spec.Spec` lists the components, the initial objects and the fault budgets. `cluster.cluster` turns it into
a transition system with one process per component, and one for all of etcd. `full_cluster` builds the same
system with the Raft model in place of the abstract etcd.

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
