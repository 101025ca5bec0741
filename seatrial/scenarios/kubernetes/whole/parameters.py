"""The parameters of a whole cluster."""

import json
from collections.abc import Mapping, Sequence
from functools import partial
from typing import ClassVar
from warnings import warn

from attrs import field, frozen

from seatrial.core.errors import ModelWarning, WrongUsage
from seatrial.core.lists import AmbiguousList, read_json_names
from seatrial.core.parameter import (
    MAX_SIZE,
    EventsParameter,
    OptionalParameter,
    Parameter,
    ParameterValue,
    RoomParameter,
    Values,
)
from seatrial.model.kubernetes.whole.conditions import KINDS
from seatrial.model.kubernetes.whole.network import Endpoint
from seatrial.model.kubernetes.workloads import DEPLOYMENT, STATEFUL_SET, Workload
from seatrial.scenarios.kubernetes.parameters import DESCRIPTIONS, LABELS
from seatrial.scenarios.kubernetes.whole.own_workloads import WORKLOADS, own_workloads
from seatrial.scenarios.kubernetes.whole.typed_zones import (
    DoubtfulNames,
    doubt_about_number,
    may_be_one_name,
    read_zones,
    write_zones,
)
from seatrial.support.printable import printable

MAX_HOSTS = 7
"""The largest number of control-plane nodes, and of etcd members."""

MAX_WORKERS = 10
MAX_REPLICAS = 20
MAX_CONTAINERS = 4
MAX_SPARE_HOSTS = 6
MAX_POD_NAMES = 1000

SPARE_POD_NAMES = 4
"""The extra pod names, beyond those needed to replace every pod once. Each adds actions at every worker."""

ZONES = ("a", "b", "c", "d", "e", "f", "g")
"""The default names of the zones, for a user who gives only their number."""

MAX_ZONE_BYTES = 100
"""The longest name of a zone, in UTF-8. Ten such names stay below Python's limit on an integer's digits."""

NAMES_PREFIX = b"zones:"
"""Marks a `Placement` that is encoded as text. It makes the integer larger than any encoding as digits."""

LARGER_CLUSTERS = "for a larger cluster, run seatrial audit on a dump of it"

HEALTH_CHECKS = ("readyz", "tcp")
ENDPOINTS = tuple(Endpoint)

REVISION = 2
"""The version of the whole-cluster model. A trace that records none was made with version 1."""

FIRST_REVISION_PARAMETERS = frozenset(
    {"terms", "batches", "deaths", "returns", "cuts", "failures", "control-planes", "members", "user-pods"}
)


@frozen
class UnorderedParameter(OptionalParameter):
    """A parameter whose stored integer encodes names, so that no report suggests raising it."""

    def can_grow(self, value: int | None, before: Values) -> bool:  # overrides
        return False


@frozen
class HealthCheck(UnorderedParameter):
    """A parameter for the kind of health check. Its value is one of `names`, and is stored as the index."""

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

    def validate(self, value: object, before: Values) -> ParameterValue:
        return super().validate(self.names.index(value) if value in self.names else value, before)

    def display_value(self, value: int | None, before: Values) -> str:  # overrides
        return self.names[value or 0]


@frozen
class ApiEndpoint(HealthCheck):
    """A parameter for how clients reach the API. Its value is one of `ENDPOINTS`, stored as the index."""

    names: ClassVar[tuple[str, ...]] = tuple(endpoint.value for endpoint in ENDPOINTS)

    @property
    def metavar(self) -> str:
        return "KIND"


@frozen
class WorkerCount(OptionalParameter):
    """A parameter for the number of workers. If that is too large, the error suggests ``seatrial audit``."""

    def validate(self, value: object, before: Values) -> ParameterValue:
        if isinstance(value, int) and value > MAX_WORKERS:
            raise self.invalid(value, f"{self.range}; {LARGER_CLUSTERS}")
        return super().validate(value, before)


@frozen
class ZoneCount(OptionalParameter):
    """A parameter for the number of zones. Given names instead, its error lists the options for those."""

    def validate(self, value: object, before: Values) -> ParameterValue:
        if isinstance(value, str):
            members = ", --member-zones" if "members" in before else ""
            options = f"--control-plane-zones{members} and --worker-zones"
            raise self.invalid(value, f"{self.range}, or name the zone of each host with {options}")
        return super().validate(value, before)


@frozen
class Placement(UnorderedParameter):
    """A parameter that lists the zone of each host of one kind, such as ``a,a,b``.

    The value is stored as the integer that `placement_of` returns. With 0, the hosts fill the zones in turn.

    Args:
        size: The name of the parameter that counts those hosts, if any. If the user omits that parameter, the
            length of the list sets it.
        max_hosts: The greatest length of the list.
    """

    size: str = field(default="", kw_only=True)
    max_hosts: int = field(default=MAX_HOSTS, kw_only=True)

    @property
    def metavar(self) -> str:
        return "ZONES"

    @property
    def range(self) -> str:
        return "comma-separated names, or none"

    def implied_values(self, value: object) -> Mapping[str, int]:
        try:
            names = self._names(value)
        except AmbiguousList:  # the number of hosts may settle it
            return {}
        return {self.size: len(names)} if self.size and names else {}

    def validate(self, value: object, before: Values) -> int:
        names = self._names(value, before.get(self.size))
        size = before[self.size] if self.size else len(names)
        if names and not size:
            raise self.invalid(value, f"none, because the cluster has no {self.size}")
        if names and len(names) != size:
            example = ",".join(ZONES[index % 2] for index in range(size))
            raise self.invalid(value, f"one zone per host, {size} in all, such as {example}")
        return placement_of(names)

    def _names(self, value: object, hosts: int | None = None) -> list[str]:
        """Return the zone names in a string, a list or a stored integer. Raises WrongUsage if invalid."""
        if value in (0, None, "none"):  # the value may be a list
            return []
        if isinstance(value, str):
            names = self._read(value, hosts)
        elif isinstance(value, list | tuple) and all(isinstance(name, str) for name in value):
            names = list(value)
        elif isinstance(value, int) and zones_in(value):
            names = zones_in(value)
        else:
            raise self.invalid(value, "the names of zones as text, such as a,b,a")
        names = [name.strip() for name in names]
        if len(names) > self.max_hosts:
            remedy = f"; {LARGER_CLUSTERS}" if self.size else ""
            raise self.invalid(value, f"one zone per host, for at most {self.max_hosts} hosts{remedy}")
        for name in names:
            if expected := _expected_name(name):
                raise self.invalid(value, expected)
        return names

    def _read(self, text: str, hosts: int | None) -> list[str]:
        """Parse a list of zones that the user typed, using the number of `hosts` to resolve ambiguity.

        If splitting at commas alone gives one zone per host, any other separators belong to the names.
        """
        at_commas = text.split(",")
        try:
            zones = read_zones(text)
        except WrongUsage as error:
            is_settled = len(at_commas) == hosts or may_be_one_name(text) or isinstance(error, DoubtfulNames)
            if is_settled and isinstance(error, AmbiguousList):
                return at_commas
            exact = 'or give the exact names as a JSON list, such as ["eu west 1"]'
            raise type(error)(f"invalid {self.option}: {error}, {exact}") from None
        return at_commas if len(at_commas) == hosts != len(zones) else zones

    def warn_if_ambiguous(self, given: Values) -> None:
        """Warn if this parameter's text in `given` was accepted, but could mean another list of zones.

        Ambiguity about the length of the list needs no warning if the user also gave the number of hosts.
        """
        text = given.get(self.name)
        if isinstance(text, str) and read_json_names(text) is None:
            try:
                zones = read_zones(text)
                doubt = None if self.size in given else doubt_about_number(text, zones)
            except AmbiguousList as error:
                zones = [name.strip() for name in text.split(",")]
                doubt = None if self.size in given and not isinstance(error, DoubtfulNames) else str(error)
            if doubt:
                exact = json.dumps(zones, ensure_ascii=False)
                warn(f"{self.option} is read as {exact}, but {doubt}, or give that list", ModelWarning, 1)

    def display_value(self, value: int | None, before: Values) -> str:  # overrides
        return write_zones(zones_in(value)) if value else "none"


def _expected_name(name: str) -> str | None:
    """Return None for a valid zone name, or else a phrase for the error that says what was expected."""
    if not name:
        return "a name for every zone; one is empty"
    if name == "none":
        return "another name than none, which stands for no zones"
    if "," in name or "\n" in name or "\t" in name or printable(name) != name:
        return "names without commas or control characters"
    if len(name.encode()) > MAX_ZONE_BYTES:
        return f"names of at most {MAX_ZONE_BYTES} bytes"
    return None


def placement_of(zones: Sequence[str]) -> int:
    """Encode a list of zone names as the value of a `Placement`, because traces store only integers.

    The zones a to g become the digits 1 to 7, so ``["a", "a", "b"]`` gives 112. With any other name, the
    integer holds the bytes of the list.
    """
    if all(zone in ZONES for zone in zones):
        return int("".join(str(ZONES.index(zone) + 1) for zone in zones) or 0)
    return int.from_bytes(NAMES_PREFIX + ",".join(zones).encode())


def zones_in(placement: int) -> list[str]:
    """Decode the result of `placement_of` into zone names. Return an empty list for 0 or an invalid value."""
    data = placement.to_bytes((placement.bit_length() + 7) // 8) if placement > 0 else b""
    if data.startswith(NAMES_PREFIX):
        return data.removeprefix(NAMES_PREFIX).decode(errors="surrogateescape").split(",")
    names = {str(number): name for number, name in enumerate(ZONES, 1)}
    digits = str(placement)
    return [names[digit] for digit in digits] if set(digits) <= names.keys() else []


def uses_readyz(values: Values) -> bool:
    """Return whether the health check asks ``/readyz``, instead of only opening the port."""
    index: int = values["health-check"]
    return HEALTH_CHECKS[index] == "readyz"


def probes_readyz(values: Values) -> bool:
    """Return whether the API endpoint asks ``/readyz``. A fixed endpoint has no health check at all."""
    return ENDPOINTS[values["api-endpoint"]] is not Endpoint.FIXED and uses_readyz(values)


def has_ledger(values: Values) -> bool:
    """Return whether the cluster records its faults, which it must in order to limit them."""
    return values["pauses"] is not None or values["faults-at-once"] is not None


def workloads_of(values: Values) -> tuple[Workload, ...]:
    """Return the user's own workloads, or else the Deployment web and any StatefulSet db."""
    web = Workload(DEPLOYMENT, values["replicas"])
    db = Workload(STATEFUL_SET, values["stateful-replicas"], is_stateful=True)
    return own_workloads(values) or ((web, db) if db.replicas else (web,))


def total_replicas(values: Values) -> int:
    """Return the initial number of replicas of all workloads together."""
    return sum(workload.replicas for workload in workloads_of(values))


def most_replicas(values: Values) -> int:
    """Return the initial number of replicas of the largest Deployment, whose pods need the most names."""
    return max((item.replicas for item in workloads_of(values) if not item.is_stateful), default=0)


def zones_in_turn(values: Values) -> Sequence[str]:
    """Return the zones over which hosts without a `Placement` are distributed, round-robin.

    These are the first ``--zones`` of a, b, c and so on. If other hosts have been placed in zones outside
    that range, the zones of those hosts are used instead.
    """
    counted = ZONES[: values["zones"]]
    named = named_zones(values)
    return counted if set(named) <= set(counted) else named


def named_zones(values: Values) -> list[str]:
    """Return the zones that the lists of zones mention, each once."""
    placements = ("control-plane-zones", "worker-zones", "member-zones", "spare-zones")
    return list(dict.fromkeys(zone for name in placements for zone in zones_in(values.get(name, 0))))


def parameters(*, is_external: bool) -> tuple[Parameter, ...]:
    """Return the parameters of a cluster with external or stacked etcd."""
    sizes = ("control-planes", "members") if is_external else ("control-planes",)
    placements = [
        Placement("control-plane-zones", "the zone of each control-plane node", 0, size="control-planes"),
        Placement("worker-zones", "the zone of each worker", 0, size="workers", max_hosts=MAX_WORKERS),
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
        OptionalParameter(
            "pauses",
            "long pauses of a healthy kubelet, scheduler, controller manager or etcd leader",
            None,
            maximum=MAX_SIZE,
            none_means="1 if you add a property, and otherwise any delay",
            is_fault=True,
        ),
        OptionalParameter(
            "faults-at-once",
            "faults in force at one time; with it, a check tries sequences of any length",
            None,
            minimum=1,
            maximum=MAX_SIZE,
            none_means="unlimited",
        ),
        *(OptionalParameter(size, DESCRIPTIONS[size], 3, minimum=1, maximum=MAX_HOSTS) for size in sizes),
        off("user-pods", "pods that a user creates with kubectl"),
        WorkerCount(
            "workers",
            "worker nodes; with 0, the control-plane nodes run the pods",
            3,
            maximum=MAX_WORKERS,
            label="worker-nodes",
        ),
        ZoneCount(
            "zones", "zones, which the hosts of each kind fill in turn", 1, minimum=1, maximum=len(ZONES)
        ),
        *placements,
        WORKLOADS,
        OptionalParameter("replicas", "pods of the Deployment web", _web_replicas, maximum=MAX_REPLICAS),
        OptionalParameter("stateful-replicas", "pods of the StatefulSet db", 0, maximum=MAX_REPLICAS),
        off("stateful-quorum", "1 makes db work only while a majority of its pods does", maximum=1),
        off("spread-zones", "1 spreads the pods of each workload over the zones", maximum=1),
        OptionalParameter("containers", "containers in each pod", 1, minimum=1, maximum=MAX_CONTAINERS),
        RoomParameter("capacity", "pods that fit on a node", _room_for_all, minimum=1, maximum=110),
        ApiEndpoint("api-endpoint", "how clients reach the API", 0, maximum=len(ENDPOINTS) - 1),
        HealthCheck("health-check", "what the load balancer checks", _usual_health_check, maximum=1),
        EventsParameter(
            "toleration",
            "seconds for which pods stay on an unreachable node; only sets the durations of --events",
            300,
            maximum=86_400,
        ),
        off("placements", "1 lets a scheduler choose any node that fits, 0 only the emptiest", maximum=1),
        off("stops", "stops of one program, such as an API server", is_fault=True),
        off("operations", "times that an operator scales or deletes", is_fault=True),
        off("forced-deletions", "pods that an operator deletes by force", is_fault=True),
        off("member-changes", "etcd members that are added or removed", is_fault=True),
        off("learners", "1 lets those changes add a learner, and promote it", maximum=1),
        off(
            "spare-hosts",
            "further hosts, down at first, that can get an etcd member",
            maximum=MAX_SPARE_HOSTS,
        ),
        Placement("spare-zones", "the zones that the spare hosts fill in turn", 0, max_hosts=MAX_SPARE_HOSTS),
        off("restores", "restores of etcd from a backup", is_fault=True),
        *(
            off(kind.name, f"1 adds a fault: {kind.summary}", maximum=1, is_fault=True)
            for kind in KINDS.values()
        ),
        off("intrusions", "requests of an anonymous user, and of one who may only view", is_fault=True),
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


def _usual_health_check(values: Values) -> int:
    """Return the default of ``--health-check``: the index of ``readyz``, or of ``tcp`` for k3s's endpoint.

    An agent of k3s checks only that its tunnel to a server is up.
    """
    is_per_node = ENDPOINTS[values["api-endpoint"]] is Endpoint.PER_NODE
    return HEALTH_CHECKS.index("tcp" if is_per_node else "readyz")


def _web_replicas(values: Values) -> int:
    return 0 if values[WORKLOADS.name] else 2


def _room_for_all(values: Values) -> int:
    return max(2, total_replicas(values))


def _enough_names(values: Values) -> int:
    return 2 * most_replicas(values) + SPARE_POD_NAMES


def validate(declared: tuple[Parameter, ...], values: Values) -> str | None:
    """Return an error message if the parameter values are inconsistent."""
    if problem := _validate_prerequisites(values):
        return problem
    if ENDPOINTS[values["api-endpoint"]] is Endpoint.FIXED and values["health-check"]:
        return "--health-check has no effect with --api-endpoint fixed, which checks nothing; remove it"
    hosts = max(values["control-planes"], values["workers"], values.get("members", 0))
    if values["zones"] > hosts:
        return f"invalid --zones: {values['zones']}; use at most {hosts}, or one would have no host"
    return _validate_zones(declared, values) or _validate_revision(declared, values)


def _validate_revision(declared: tuple[Parameter, ...], values: Values) -> str | None:
    """Return an error message if a parameter is newer than the selected revision of the model."""
    if values["revision"] >= REVISION:
        return None
    for parameter in declared:
        is_newer = parameter.name not in {*FIRST_REVISION_PARAMETERS, "revision"}
        if is_newer and values[parameter.name] != parameter.default_value(values):
            return f"the model of revision 1 has no {parameter.option}; remove it, or use a newer run"
    return None


def _validate_prerequisites(values: Values) -> str | None:
    """Return an error message if a parameter needs a larger value of another."""
    for name in ("replicas", "stateful-replicas", "stateful-quorum") if values[WORKLOADS.name] else ():
        if values[name]:
            return f"--{name} describes a default workload, which --workloads replaces; remove one of them"
    if values["pods"] < most_replicas(values):
        return (
            f"invalid --pods: {values['pods']}; use at least the number of replicas, {most_replicas(values)}"
        )
    if values["stateful-quorum"] and not values["stateful-replicas"]:
        return "--stateful-quorum has no effect without a StatefulSet; add --stateful-replicas 3"
    if values["spread-zones"] and values["zones"] == 1 and not named_zones(values):
        return "--spread-zones has no effect in one zone; add --zones 3"
    if values["learners"] and not values["member-changes"]:
        return "--learners has no effect without changes of members; add --member-changes 2"
    return None


def _validate_zones(declared: tuple[Parameter, ...], values: Values) -> str | None:
    placements = [parameter for parameter in declared if isinstance(parameter, Placement)]
    used = set(named_zones(values))
    needed = [parameter for parameter in placements if parameter.size and values[parameter.size]]
    missing = [parameter.option for parameter in needed if not values[parameter.name]]
    counted = set(zones_in_turn(values))
    # Workers fill the named zones, as the report says. The zones of etcd decide too much to be guessed.
    required = [option for option in missing if option != "--worker-zones"]
    if used and required and values["zones"] == 1:
        return f"some hosts have no zone; also give {' and '.join(required)}, or --zones to spread them"
    if not missing and len(named_zones({**values, "spare-zones": 0})) == values["zones"]:
        return None  # a spare host may be in a further zone
    if values["zones"] > 1 and (len(counted) != values["zones"] or (not missing and used != counted)):
        return f"--zones is {values['zones']}, but hosts are placed in {', '.join(sorted(used))}; correct one"
    return None
