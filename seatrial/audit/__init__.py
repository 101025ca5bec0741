"""Predict what node losses and drains do to a Kubernetes cluster, from a dump of its objects.

`dump` reads the objects into a `cluster.Cluster`. Then `auditor.Auditor.case` analyses each failure in these
steps. Start reading there.

1. `control_plane` decides whether the control plane survives. If it does not, no pod is replaced.
2. `translation` builds a `model.problem.Problem` from the pods that may move and their constraints.
3. `victims` adds the pods that the moving pods may preempt, and the problem is built again.
4. `analysis` finds the outcomes of all orders of evictions and placements.
5. `interpretation` and `drain_result` turn the outcomes into answers.

The `findings` are rendered as `text`, `html` or JSON. `scenario` turns a bad order into an ordinary trace.

An answer must never be more certain than its evidence. An unsupported constraint, an incomplete dump or an
unfinished search widens the answer or makes it unknown, and the answer names the cause.

The audit has a model of its own. That model scales to real clusters because it covers placement but has no
messages, caches or etcd revisions.

These terms are used throughout the package:

- A *workload* is a controller with its pods, such as a Deployment, or a bare pod.
- A *failure* is a loss of nodes, a drain, or both. A *case* is the result for one failure, and has an
  *answer* for each workload.
- A *bad order* is a sequence of steps after which a workload has not recovered, or the drain is blocked.
- A *doubt* is something unsupported or missing from the dump that could change an answer.
- A *mover* is a pod that may be evicted, created or bound. The model calls a mover, together with its
  successive replacements, a *replica*.
- A pod is *exposed* if it may be preempted.
- A *budget* is a PodDisruptionBudget.
- A node is *fenced* if it is down and marked out of service, so that its pods are deleted by force.
- A *surge node* is a new node that a rolling drain adds to replace an old one.

``README.md`` specifies how a dump is read, and what is modelled.
"""
