"""Variants of the rules, which belong to a cluster's `Spec` and apply to any subclass of its rules too."""

from seatrial.model.kubernetes.rules import Kubernetes


class StandbyAfterLeaseLoss(Kubernetes):
    """A leader that loses its lease stands by with its memory, as in the TLA+ model of the benchmarks."""

    __slots__ = ()

    def exits_without_lease(self) -> bool:
        return False


def with_variant(protocol: type[Kubernetes], variant: type[Kubernetes] | None) -> type[Kubernetes]:
    """Return a subclass of `protocol` in which the methods of `variant` take precedence."""
    if variant is None or issubclass(protocol, variant):
        return protocol
    if issubclass(variant, protocol):
        return variant
    return type(protocol.__name__, (variant, protocol), {"__slots__": (), "__module__": protocol.__module__})
