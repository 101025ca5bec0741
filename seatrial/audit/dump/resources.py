"""Compute the resources that the scheduler reserves for a pod."""

from collections import Counter
from collections.abc import Callable, Iterator, Mapping

from seatrial.audit.cluster import PORT_CAPACITY, PORT_PREFIX
from seatrial.manifests.constraints import is_sidecar, read_host_ports
from seatrial.manifests.fields import EMPTY, Fields

CONTAINER_LISTS = ("initContainers", "containers")
_STATUS_LISTS = ("initContainerStatuses", "containerStatuses")


def containers_of(spec: Fields) -> list[Fields]:
    return [container for name in CONTAINER_LISTS for container in spec.objects(name)]


def in_scheduler_units(thousandths: Mapping[str, int]) -> dict[str, int]:
    """Round amounts up to millicores of CPU and whole units of anything else."""
    return {name: amount if name == "cpu" else -(-amount // 1000) for name, amount in thousandths.items()}


def read_requests(spec: Fields, status: Fields | None = None) -> frozenset[tuple[str, int]]:
    """Return the positive requests of a pod, including its host ports and one unit of the resource ``pods``.

    If `status` is given, the largest of the requested, the allocated and the applied amounts counts. They
    differ while a resize is in progress.
    """
    total = Counter(pod_requests(spec, status)) + Counter(spec.quantities("overhead"))
    requests = Counter(in_scheduler_units(total) | {"pods": 1})
    for name, amount in _host_ports(spec):
        requests[name] = max(requests[name], amount)
    return frozenset(requests.items())


def reports_resources(status: Fields) -> bool:
    """Return whether the status of a pod can show a resize."""
    entries = _container_statuses(status).values()
    return any("resources" in entry or "allocatedResources" in entry for entry in (status, *entries))


def without_infeasible_resize(pod: Fields) -> Fields:
    """Return a pod with the resources that it really has, if its node has refused to resize it.

    The scheduler disregards the refused amounts in the spec, and a replacement does not inherit them.
    """
    status = pod["status"]
    # Before Kubernetes 1.33, a field took the place of the condition.
    if "Infeasible" not in {pod.condition("PodResizePending").text("reason"), status.text("resize")}:
        return pod
    statuses = _container_statuses(status)

    def restored(item: Fields, reported: Fields) -> Fields:
        if "resources" not in reported:
            return item
        requests = reported.text_map("allocatedResources") | reported["resources"].text_map("requests")
        return item.updated({"resources": {**reported["resources"].content, "requests": requests}})

    spec = restored(pod["spec"], status) if pod["spec"]["resources"] else pod["spec"]
    lists = {
        name: [
            # Kubernetes 1.36 counts the spec of an init container that has ended, whatever its status.
            restored(item, statuses.get(item.text("name"), EMPTY)).content
            if name == "containers" or is_sidecar(item)
            else item.content
            for item in spec.objects(name)
        ]
        for name in CONTAINER_LISTS
    }
    return pod.updated({"spec": spec.updated(lists).content})


def read_limits(spec: Fields) -> dict[str, int]:
    """Return the limits of a pod, as quotas count them."""
    overhead = spec.quantities("overhead")
    return in_scheduler_units(
        {name: amount + overhead.get(name, 0) for name, amount in pod_limits(spec).items()}
    )


def pod_requests(spec: Fields, status: Fields | None = None) -> dict[str, int]:
    """Return the requests of a pod without its overhead, in thousandths.

    Releases of Kubernetes differ in how they combine the amounts in `status`. The result is no less than
    any of their answers.
    """
    statuses = _container_statuses(status) if status else {}

    def resized(container: Fields) -> Counter[str]:
        return _requests(container) | _reported(statuses.get(container.text("name"), EMPTY))

    peak = _peak(spec, resized if statuses else _requests)
    own = spec["resources"].quantities("requests")
    requests = spec["resources"].quantities("limits") | peak | own
    # Kubernetes 1.37 reads the pod's own status even if only its containers have requests.
    if status and "resources" in status and (own or "allocatedResources" in status):
        return dict(Counter(requests) | _reported(status))
    return requests


def _container_statuses(status: Fields) -> dict[str, Fields]:
    return {entry.text("name"): entry for name in _STATUS_LISTS for entry in status.objects(name)}


def _reported(status: Fields) -> Counter[str]:
    """Return the larger of the allocated and the applied requests in the status of a pod or a container."""
    applied = Counter(status["resources"].quantities("requests"))
    return applied | Counter(status.quantities("allocatedResources"))


def pod_limits(spec: Fields) -> dict[str, int]:
    """Return the limits of a pod without its overhead, in thousandths."""
    peak = _peak(spec, lambda container: Counter(container["resources"].quantities("limits")))
    return peak | spec["resources"].quantities("limits")


def _peak(spec: Fields, amounts_of: Callable[[Fields], Counter[str]]) -> dict[str, int]:
    """Return the most that the containers of a pod take at one time."""
    running = Counter[str]()
    peak = Counter[str]()
    for container in spec.objects("initContainers"):
        peak |= running + amounts_of(container)
        if is_sidecar(container):
            running += amounts_of(container)
    for container in spec.objects("containers"):
        running += amounts_of(container)
    return dict(running | peak if peak else running)


def _requests(container: Fields) -> Counter[str]:
    """Return a container's requests, which default to its limits."""
    return Counter(
        container["resources"].quantities("limits") | container["resources"].quantities("requests")
    )


def _host_ports(spec: Fields) -> Iterator[tuple[str, int]]:
    for number, protocol, address in read_host_ports(spec):
        name = f"{PORT_PREFIX}{number}/{protocol}"
        if address not in {"", "0.0.0.0"}:  # noqa: S104  # read, not bound
            yield name, 1
            name = f"{name} on {address}"
        yield name, PORT_CAPACITY
