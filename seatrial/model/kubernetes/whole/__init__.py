"""A whole cluster: the components of this package on hosts and links, with etcd on the Raft model.

A write travels from its client to an API server, perhaps through the load balancer, then to one etcd member,
and from there to the leader. Each hop needs a live link in `network`. The member that received the write
answers it once it has applied it: see `seatrial.model.kubernetes.store.replicated`.

Steps that depend on several hosts, such as a timeout or a health check, pass a `survey.Survey` through the
network and the Raft servers. `health` and `maintenance` answer it. Start with `system.whole_cluster`.

The model only says which steps are possible. The order in which a cluster settles, and with it each verdict
of ``--events``, is in `seatrial.scenarios.kubernetes.whole.scripting`.
"""
