"""The parameter ``--first-nodes``, which says on which node each replica starts."""

from collections.abc import Sequence

from attrs import frozen

from seatrial.core.lists import read_words
from seatrial.core.parameter import Values
from seatrial.scenarios.kubernetes.whole.own_workloads import own_workloads
from seatrial.scenarios.kubernetes.whole.parameters import UnorderedParameter, total_replicas

BASE = 16
"""The base in which a placement is encoded, with one digit for each replica. It exceeds any host's number."""

PENDING = "pending"
"""Stands for the node of a replica that has none at the start. Its digit is the highest."""


@frozen
class FirstNodes(UnorderedParameter):
    """A parameter that lists the initial node of each replica, such as ``w1,w3``.

    The value is stored as an integer with one hexadecimal digit for each replica, such as ``0x13``. The value
    0 selects the default placement, in which the replicas fill the nodes in turn.
    """

    @property
    def metavar(self) -> str:
        return "NODES"

    @property
    def range(self) -> str:
        return "comma-separated nodes, or none"

    def validate(self, value: object, before: Values) -> int:
        if value in (0, None, "none"):  # the value may be a list
            return 0
        hosts = _pod_hosts(before)
        nodes: Sequence[object] = ()
        if isinstance(value, str):
            nodes = read_words(value)
        elif isinstance(value, list | tuple):
            nodes = value
        elif type(value) is int:
            nodes = _decode(value, hosts)
        count = total_replicas(before)
        if not own_workloads(before):
            count = min(count, before["capacity"] * len(hosts))
        bound = [node for node in nodes if node != PENDING]
        fit = all(node in hosts and nodes.count(node) <= before["capacity"] for node in bound)
        if len(nodes) != count or not fit:
            expected = f"one of {', '.join(hosts)} per replica, {count} in all, within the capacity of each"
            raise self.invalid(value, expected)
        return encode_nodes(nodes, before)

    def display_value(self, value: int | None, before: Values) -> str:  # overrides
        return ",".join(_decode(value, _pod_hosts(before))) if value else "none"


FIRST_NODES = FirstNodes(
    "first-nodes",
    "the node on which each replica starts; web comes before db, and your own go by name",
    0,
)


def _pod_hosts(values: Values) -> list[str]:
    prefix = "w" if values["workers"] else "cp"
    return [f"{prefix}{index + 1}" for index in range(values["workers"] or values["control-planes"])]


def encode_nodes(nodes: Sequence[object], values: Values) -> int:
    """Return the value of ``--first-nodes`` that has these nodes."""
    digits = {name: digit for digit, name in _names(_pod_hosts(values)).items()}
    return int("".join(digits[str(node or PENDING)] for node in nodes) or "0", BASE)


def _names(hosts: Sequence[str]) -> dict[str, str]:
    return {f"{number:x}": host for number, host in [*enumerate(hosts, 1), (BASE - 1, PENDING)]}


def _decode(value: int, hosts: Sequence[str]) -> list[str]:
    names = _names(hosts)
    return [names.get(digit, "?") for digit in f"{value:x}"]


def chosen_nodes(values: Values) -> list[str | None]:
    """Return the nodes that ``--first-nodes`` lists, with None for a pending pod, or nothing if unset."""
    placement = values[FIRST_NODES.name]
    names = _decode(placement, _pod_hosts(values)) if placement else []
    return [None if name == PENDING else name for name in names]
