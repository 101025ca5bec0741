"""The parameters of a whole cluster."""

from collections.abc import Mapping, Sequence
from functools import partial
from typing import Any, ClassVar

from attrs import field, frozen

from seatrial.core.parameter import MAX_SIZE, OptionalParameter, Parameter, Values
from seatrial.model.kubernetes.whole.network import Endpoint
from seatrial.properties.kubernetes.parameters import DESCRIPTIONS, LABELS

MAX_HOSTS = 7
"""The largest number of control-plane nodes, and of etcd members."""

MAX_WORKERS = 10
MAX_REPLICAS = 20
MAX_SPARE_HOSTS = 6
MAX_POD_NAMES = 1000

SPARE_POD_NAMES = 4
"""Names beyond those for one replacement of every pod. Each adds actions at every worker."""

ZONES = ("a", "b", "c", "d", "e", "f", "g")
HEALTH_CHECKS = ("readyz", "tcp")
ENDPOINTS = tuple(Endpoint)

REVISION = 2
"""The current model. A trace without a revision has the first."""

FIRST_REVISION_PARAMETERS = frozenset(
    {"terms", "batches", "deaths", "returns", "cuts", "failures", "control-planes", "members", "user-pods"}
)


@frozen
class HealthCheck(OptionalParameter):
    """One of some `names`, stored as its index."""

    names: ClassVar[tuple[str, ...]] = HEALTH_CHECKS

    @property
    def metavar(self) -> str:
        return "CHECK"

    @property
    def is_switch(self) -> bool:
        return False

    @property
    def range(self) -> str:
        return " or ".join(self.names)

    def validate(self, value: object, before: Values) -> int | None:
        return super().validate(self.names.index(value) if value in self.names else value, before)

    def display_value(self, value: int | None, before: Values) -> str:  # overrides
        return self.names[value or 0]

    def can_grow(self, value: int | None, before: Values) -> bool:  # overrides
        return False


@frozen
class ApiEndpoint(HealthCheck):
    """One of `ENDPOINTS`, stored as its index."""

    names: ClassVar[tuple[str, ...]] = tuple(endpoint.value for endpoint in ENDPOINTS)

    @property
    def metavar(self) -> str:
        return "KIND"


@frozen
class Placement(OptionalParameter):
    """The zone of each of `size` hosts, such as ``a,a,b``. Stored as the digits 112, or 0 for in turn."""

    size: str = field(default="", kw_only=True)

    @property
    def metavar(self) -> str:
        return "ZONES"

    @property
    def range(self) -> str:
        return f"comma-separated zones from {ZONES[0]} to {ZONES[-1]}, or none"

    def validate(self, value: object, before: Values) -> int:
        if value in (0, None, "none"):  # the value may be a list
            return 0
        names: list[object] = []
        if isinstance(value, str):
            names = [name.strip() for name in value.split(",")]
        elif isinstance(value, list | tuple):
            names = list(value)
        elif isinstance(value, int):
            names = list(zones_in(value))
        size = before[self.size] if self.size else min(max(len(names), 1), MAX_SPARE_HOSTS)
        if len(names) != size or not all(name in ZONES for name in names):
            example = ",".join(ZONES[index % 2] for index in range(size))
            expected = f"one zone from {ZONES[0]} to {ZONES[-1]} per host, {size} in all, such as {example}"
            raise self.invalid(value, expected)
        return placement_of(names)

    def display_value(self, value: int | None, before: Values) -> str:  # overrides
        return ",".join(zones_in(value)) if value else "none"

    def can_grow(self, value: int | None, before: Values) -> bool:  # overrides
        return False


def placement_of(zones: Sequence[object]) -> int:
    """Return the value of a `Placement` with these zones."""
    return int("".join(str(ZONES.index(zone) + 1) for zone in zones))


def zones_in(placement: int) -> list[str]:
    """Return the zones that the digits of a `Placement` stand for."""
    names = {str(number): name for number, name in enumerate(ZONES, 1)}
    return [names.get(digit, "?") for digit in str(placement)] if placement else []


def parameters(*, is_external: bool) -> tuple[Parameter, ...]:
    """Return the parameters of a cluster with external or stacked etcd."""
    sizes = ("control-planes", "members") if is_external else ("control-planes",)
    placements = [
        Placement("control-plane-zones", "the zone of each control-plane node", 0, size="control-planes"),
        Placement("worker-zones", "the zone of each worker", 0, size="workers"),
    ]
    if is_external:
        placements.append(Placement("member-zones", "the zone of each etcd member", 0, size="members"))
    off = partial(OptionalParameter, default=0, maximum=MAX_SIZE)
    return (
        Parameter("terms", "the highest term", 12, minimum=1, maximum=MAX_SIZE),
        Parameter("batches", "log entries, each with a batch of write requests", 100, maximum=MAX_SIZE),
        Parameter(
            "deaths",
            DESCRIPTIONS["deaths"],
            4,
            enables=("host-died", "return"),
            label=LABELS["deaths"],
            is_fault=True,
        ),
        Parameter("returns", DESCRIPTIONS["returns"], 4, maximum=100, label=LABELS["returns"]),
        Parameter(
            "cuts", "network partitions and cuts of one link; healing is not counted", 4, is_fault=True
        ),
        Parameter("failures", DESCRIPTIONS["failures"], 1, is_fault=True),
        *(OptionalParameter(size, DESCRIPTIONS[size], 3, minimum=1, maximum=MAX_HOSTS) for size in sizes),
        off("user-pods", "pods that a user creates with kubectl"),
        OptionalParameter(
            "workers",
            "worker nodes; with 0, the control-plane nodes run the pods",
            3,
            maximum=MAX_WORKERS,
            label="worker-nodes",
        ),
        OptionalParameter(
            "zones", "zones, which the hosts of each kind fill in turn", 1, minimum=1, maximum=len(ZONES)
        ),
        *placements,
        OptionalParameter("replicas", "pods of the Deployment web", 2, maximum=MAX_REPLICAS),
        OptionalParameter("stateful-replicas", "pods of the StatefulSet db", 0, maximum=MAX_REPLICAS),
        OptionalParameter("capacity", "pods that fit on a worker", _room_for_all, minimum=1, maximum=110),
        HealthCheck("health-check", "what the load balancer checks", 0, maximum=1),
        ApiEndpoint("api-endpoint", "how clients reach the API", 0, maximum=len(ENDPOINTS) - 1),
        OptionalParameter("toleration", "seconds for which pods stay on an unreachable node", 300),
        off("placements", "1 lets a scheduler choose any node that fits, 0 only the emptiest", maximum=1),
        off("stops", "stops of one program, such as an API server", is_fault=True),
        off("operations", "times that an operator scales or deletes", is_fault=True),
        off("forced-deletions", "pods that an operator deletes by force", is_fault=True),
        off("member-changes", "etcd members that are added or removed", is_fault=True),
        off(
            "spare-hosts",
            "further hosts, down at first, that can get an etcd member",
            maximum=MAX_SPARE_HOSTS,
        ),
        Placement("spare-zones", "the zones that the spare hosts fill in turn", 0),
        off("restores", "restores of etcd from a backup", is_fault=True),
        Parameter("writes", "objects that the user creates", 3, minimum=1, maximum=MAX_SIZE),
        Parameter(
            "pods", "the highest number in a pod's name", _enough_names, minimum=1, maximum=MAX_POD_NAMES
        ),
        Parameter(
            "revision",
            "the model; 1 is only for the runs of earlier releases",
            REVISION,
            minimum=1,
            maximum=REVISION,
        ),
    )


def _room_for_all(values: Values) -> int:
    return int(max(2, values["replicas"] + values["stateful-replicas"]))


def _enough_names(values: Values) -> int:
    return int(2 * values["replicas"] + SPARE_POD_NAMES)


def validate(declared: tuple[Parameter, ...], values: Mapping[str, Any]) -> str | None:
    """Return an error message if the parameter values are inconsistent."""
    if values["pods"] < values["replicas"]:
        return f"invalid --pods: {values['pods']}; use at least the number of replicas, {values['replicas']}"
    if ENDPOINTS[values["api-endpoint"]] is Endpoint.FIXED and values["health-check"]:
        return "--health-check has no effect with --api-endpoint fixed, which checks nothing; remove it"
    hosts = max(values["control-planes"], values["workers"], values.get("members", 0))
    if values["zones"] > hosts:
        return f"invalid --zones: {values['zones']}; use at most {hosts}, or one would have no host"
    if problem := _validate_zones(declared, values):
        return problem
    for parameter in declared if values["revision"] < REVISION else ():
        is_newer = parameter.name not in {*FIRST_REVISION_PARAMETERS, "revision"}
        if is_newer and values[parameter.name] != parameter.default_value(values):
            return f"the model of revision 1 has no {parameter.option}; remove it, or use a newer run"
    return None


def _validate_zones(declared: tuple[Parameter, ...], values: Mapping[str, Any]) -> str | None:
    placements = [parameter for parameter in declared if isinstance(parameter, Placement)]
    used = {zone for parameter in placements for zone in zones_in(values[parameter.name])}
    needed = [parameter for parameter in placements if parameter.size and values[parameter.size]]
    missing = [parameter.option for parameter in needed if not values[parameter.name]]
    counted = {*ZONES[: values["zones"]]}
    if used and missing and values["zones"] == 1:
        return f"some hosts have no zone; also give {' and '.join(missing)}, or --zones to spread them"
    if values["zones"] > 1 and (used - counted or (not missing and used != counted)):
        return f"--zones is {values['zones']}, but hosts are placed in {', '.join(sorted(used))}; correct one"
    return None
