"""The control plane: API server, scheduler, controllers and the API load balancer.

A request passes through the `balancer`, if there is one, to an `apiserver`. Its authorization and its etcd
transaction are one atomic step, so an API server keeps no state per request. A list is served from etcd, or
from the API server's watch cache, which may be stale.

The scheduler and the controllers share the control loop in `component`: list, run a round of leader election,
reconcile, send requests. Start there. A reconcile function (`scheduler`, `controllers`) is pure: it maps the
listed objects and the component's memory to new memory and requests. Those requests get no response; the
component learns their outcome from a later list.

`observer` judges the requests without consulting the rules, so that a mutant cannot hide its own bug.
"""
