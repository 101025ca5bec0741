"""The simplest bugs in each rule of the whole cluster: it never applies, always applies, or is stale.

A rule that returns a boolean gets both constants. `OTHERS` has the bugs of the remaining rules, and a stale
form for those that receive both an old and a new value. `cluster_recovery.py` runs them.
"""

# ruff: noqa: ARG005  # a bug keeps the signature of its rule

from collections.abc import Callable
from inspect import signature
from typing import Any

from seatrial.core.rule import rules_of
from seatrial.model.kubernetes.api.objects import Identity, Role
from seatrial.model.kubernetes.runtime import addresses_of
from seatrial.model.kubernetes.whole.rules import WholeCluster

Bugs = dict[str, Callable[..., Any]]


def returning(value: object) -> Callable[..., object]:
    return lambda *args, **kwargs: value


OTHERS: dict[str, Bugs] = {
    "write_quorum": {"never": lambda self, members: members + 1, "always": returning(1)},
    "restore_snapshot": {"stale": lambda self, snapshot, current: current},
    "can_reach_etcd": {"stale": lambda self, members_up: members_up[0]},
    "authenticate_client": {
        "never": lambda self, process: Identity(process, Role.ANONYMOUS),
        "always": lambda self, process: Identity(process, Role.USER),
    },
    "pod_cidr": {"never": returning(()), "always": lambda self, node: addresses_of("w1", self.addresses)},
    "free_addresses": {"never": returning(()), "always": lambda self, node, sandboxes: self.pod_cidr(node)},
    "sandboxes_when_disconnected": {"never": returning(frozenset())},
    "requested_capacity": {
        "never": returning(0),
        "always": returning(1000),
        "stale": lambda self, bound, assumed: bound,
    },
    "can_acquire_lease": {"stale": lambda self, lease, seen: lease is None},
    "replicas_missing": {
        "never": returning(0),
        "always": returning(1),
        "stale": lambda self, pods, expected: self.replicas - len(pods) - expected,
    },
    "pod_to_delete": {"never": returning(None), "always": lambda self, pods: next(iter(pods), None)},
    "sync_proxy_rules": {
        "never": returning(frozenset()),
        "always": lambda self, endpoints, backends: endpoints | backends,
        "stale": lambda self, endpoints, backends: backends,
    },
    "backends_when_disconnected": {"never": returning(frozenset())},
    "select_backend": {
        "never": returning(None),
        "always": returning("apiserver-cp1"),
        "stale": lambda self, pool, last: last or next(iter(pool), None),
    },
}


def bugs_of(rule: str) -> Bugs:
    """Return the bugs of a rule. Raises KeyError for a new rule that needs an entry in `OTHERS`."""
    if signature(getattr(WholeCluster, rule)).return_annotation is not bool:
        return OTHERS[rule]
    return {"never": returning(value=False), "always": returning(value=True), **OTHERS.get(rule, {})}


BUGS = {
    f"{rule}:{form}": type(f"{rule}_{form}", (WholeCluster,), {rule: method, "__module__": __name__})
    for rule in rules_of(WholeCluster)
    for form, method in bugs_of(rule).items()
}
