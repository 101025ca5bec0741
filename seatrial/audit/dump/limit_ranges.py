"""Apply the defaults and check the bounds of LimitRanges, as the LimitRanger admission plugin does."""

from collections.abc import Iterator, Mapping, Sequence
from typing import Any

from seatrial.audit.dump.resources import CONTAINER_LISTS, containers_of, pod_limits, pod_requests
from seatrial.manifests.fields import Fields


def with_defaults(spec: Fields, ranges: Sequence[Fields]) -> Fields:
    """Fill in the requests and limits that a pod's containers lack. An earlier LimitRange wins."""
    if not ranges:
        return spec
    limits: dict[str, int] = {}
    requests: dict[str, int] = {}
    for limit_range in reversed(ranges):
        for item in _items(limit_range, "Container"):
            default = item.quantities("max") | item.quantities("default")
            limits |= default
            requests |= item.quantities("min") | default | item.quantities("defaultRequest")

    def filled(container: Fields) -> dict[str, Any]:
        stated = container["resources"]
        own_limits = stated.quantities("limits")
        resources = {
            "limits": _as_quantities(limits | own_limits),
            "requests": _as_quantities(requests | own_limits | stated.quantities("requests")),
        }
        return {**container.content, "resources": resources}

    containers = {name: list(map(filled, spec.objects(name))) for name in CONTAINER_LISTS}
    return spec.updated(containers)


def range_violations(spec: Fields, ranges: Sequence[Fields]) -> Iterator[str]:
    """Yield ``"name (rule)"`` for each rule of a LimitRange that a pod violates.

    `with_defaults` must already have been applied to `spec`.
    """
    for limit_range in ranges:
        for rule in _broken_rules(spec, limit_range):
            yield f"{limit_range['metadata'].text('name')} ({rule})"


def _items(limit_range: Fields, kind: str) -> list[Fields]:
    return [item for item in limit_range["spec"].objects("limits") if item.text("type") == kind]


def _as_quantities(thousandths: Mapping[str, int]) -> dict[str, str]:
    return {name: f"{amount}m" for name, amount in thousandths.items()}


def _broken_rules(spec: Fields, limit_range: Fields) -> Iterator[str]:
    for item in _items(limit_range, "Container"):
        defaults = item.quantities("max") | item.quantities("default")
        for container in containers_of(spec):
            requests = container["resources"].quantities("requests")
            limits = container["resources"].quantities("limits")
            yield from _broken_bounds(item, requests, limits)
            for name, default in defaults.items():
                if limits[name] == default < requests[name]:
                    yield f"default limit of {name} below the request"
                if limits[name] > spec["resources"].quantities("limits").get(name, limits[name]):
                    yield f"default limit of {name} above that of the pod"
        of_containers = pod_requests(spec.updated({"resources": None}))
        for name, amount in spec["resources"].quantities("requests").items():
            if of_containers.get(name, 0) > amount:
                yield f"default request of {name} above that of the pod"
    for item in _items(limit_range, "Pod"):
        yield from _broken_bounds(item, pod_requests(spec), pod_limits(spec))


def _broken_bounds(item: Fields, requests: Mapping[str, int], limits: Mapping[str, int]) -> Iterator[str]:
    for name, least in item.quantities("min").items():
        if min(requests.get(name, -1), limits.get(name, least)) < least:
            yield f"min {name}"
    for name, most in item.quantities("max").items():
        if name not in limits or max(limits[name], requests.get(name, 0)) > most:
            yield f"max {name}"
    for name, ratio in item.quantities("maxLimitRequestRatio").items():
        if not limits.get(name) or limits[name] * 1000 > ratio * requests.get(name, 0):
            yield f"maxLimitRequestRatio of {name}"
