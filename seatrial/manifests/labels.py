"""Label selectors, taints and tolerations."""

from collections.abc import Iterable, Mapping
from typing import TypeAlias

from attrs import frozen

TOPOLOGY_PREFIX, OLD_TOPOLOGY_PREFIX = "topology.kubernetes.io/", "failure-domain.beta.kubernetes.io/"

NODE_NAME = "<metadata.name>"
"""The pseudo-label under which ``matchFields`` finds the name of a node."""

SURGE = "<surge>"
"""The pseudo-label of a node that a rolling drain adds."""


@frozen(cache_hash=True)
class Requirement:
    """One expression of a selector."""

    key: str
    operator: str
    values: frozenset[str] = frozenset()

    def matches(self, labels: Mapping[str, str]) -> bool:
        value = labels.get(self.key)
        match self.operator:
            case "In":
                return value in self.values
            case "NotIn":
                return value not in self.values
            case "Exists":
                return value is not None
            case "DoesNotExist":
                return value is None
        try:
            (limit,) = self.values
            difference = int(value or "") - int(limit)
        except ValueError:
            return False
        return difference > 0 if self.operator == "Gt" else difference < 0


Selector: TypeAlias = frozenset[Requirement]
"""Requirements that must all match."""

NodeSelector: TypeAlias = frozenset[Selector]
"""Selectors of which one must match."""

NOTHING: Selector = frozenset({Requirement("", "In")})


def equals(key: str, value: str) -> Requirement:
    return Requirement(key, "In", frozenset({value}))


def matches(selector: Selector, labels: Mapping[str, str]) -> bool:
    return all(requirement.matches(labels) for requirement in selector)


@frozen(cache_hash=True)
class Taint:
    key: str
    effect: str
    value: str = ""


UNREACHABLE = "node.kubernetes.io/unreachable"
NOT_READY = "node.kubernetes.io/not-ready"
CORDON = Taint("node.kubernetes.io/unschedulable", "NoSchedule")
OUT_OF_SERVICE = Taint("node.kubernetes.io/out-of-service", "NoExecute", "nodeshutdown")


@frozen(cache_hash=True)
class Toleration:
    """A pod's toleration of taints.

    An empty `key` or `effect`, or a `value` of None, matches any taint's. If `expires` is true, the
    toleration lasts for `seconds`.
    """

    key: str
    effect: str
    value: str | None
    expires: bool
    seconds: int = 0

    def tolerates(self, taint: Taint) -> bool:
        return (
            self.key in {"", taint.key}
            and self.effect in {"", taint.effect}
            and self.value in {None, taint.value}
        )


def tolerates(tolerations: Iterable[Toleration], taint: Taint) -> bool:
    """Return whether the scheduler disregards a taint."""
    return any(toleration.tolerates(taint) for toleration in tolerations)


def is_evicted_by(tolerations: Iterable[Toleration], taint: Taint) -> bool:
    """Return whether a taint evicts a pod sooner or later."""
    return taint.effect == "NoExecute" and tolerated_seconds(tolerations, taint) is not None


def tolerated_seconds(tolerations: Iterable[Toleration], taint: Taint) -> int | None:
    """Return for how many seconds a pod tolerates a taint, or None if it does so for ever.

    Only the first matching toleration counts. Without one, the result is 0.
    """
    first = next((toleration for toleration in tolerations if toleration.tolerates(taint)), None)
    if first is None:
        return 0
    return first.seconds if first.expires else None
