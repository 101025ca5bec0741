"""Control-plane topologies (stacked or external etcd) and the host failures that they tolerate.

A cluster is *manageable* if a newly created pod eventually runs. This requires a running API server and an
etcd quorum.
"""

from attrs import field, frozen
from attrs.validators import ge

from seatrial.core.process import TextEnum
from seatrial.model.raft.quorum import is_quorum, tolerated


class Kind(TextEnum):
    """The placement of etcd relative to the control-plane nodes."""

    SINGLE = "single"
    """One control-plane node, which also runs etcd."""
    STACKED = "stacked"
    """Each control-plane node runs an etcd member, and its API server uses only that member."""
    EXTERNAL = "external"
    """etcd runs on separate hosts, and each API server can use any member."""


@frozen(cache_hash=True)
class Topology:
    """The numbers of control-plane nodes and etcd members, which are equal unless etcd is external."""

    kind: Kind
    control_planes: int = field(validator=ge(1))
    members: int = field(validator=ge(1))

    @members.validator
    def _validate_members(self, _: object, members: int) -> None:
        if self.kind is not Kind.EXTERNAL and members != self.control_planes:
            raise ValueError(
                f"a {self.kind} topology has one etcd member per control-plane node; "
                f"set members to {self.control_planes}, not {members}"
            )
        if self.kind is Kind.SINGLE and members != 1:
            raise ValueError(f"a single topology has one control-plane node, not {members}")

    @property
    def control_hosts(self) -> tuple[str, ...]:
        """The hosts that run an API server."""
        return tuple(f"cp{number}" for number in range(1, self.control_planes + 1))

    @property
    def member_hosts(self) -> tuple[str, ...]:
        """The hosts that run an etcd member."""
        if self.kind is not Kind.EXTERNAL:
            return self.control_hosts
        return tuple(f"db{number}" for number in range(1, self.members + 1))

    @property
    def hosts(self) -> tuple[str, ...]:
        """All control-plane and etcd hosts. Workers are not included."""
        return tuple(dict.fromkeys((*self.control_hosts, *self.member_hosts)))

    def is_manageable(self, dead: frozenset[str]) -> bool:
        """Return whether a new pod eventually runs while the hosts in `dead` are down."""
        apiservers = sum(host not in dead for host in self.control_hosts)
        members = sum(host not in dead for host in self.member_hosts)
        return apiservers >= 1 and is_quorum(members, self.members)

    @property
    def tolerated(self) -> int:
        """The number of arbitrary host failures that leave the cluster manageable."""
        return tolerated_by(self.kind, self.control_planes, self.members)

    @property
    def name(self) -> str:
        """An identifier such as ``stacked-3`` or ``external-2-3``."""
        numbers = f"{self.control_planes}-{self.members}" if self.kind is Kind.EXTERNAL else self.members
        return f"{self.kind}-{numbers}"

    @property
    def size(self) -> str:
        """The number of control-plane nodes and, if they are separate, of etcd members, as in "2 + 3"."""
        if self.kind is Kind.EXTERNAL:
            return f"{self.control_planes} + {self.members}"
        return str(self.control_planes)

    def __str__(self) -> str:
        return f"{self.kind}, {self.size}"


def single() -> Topology:
    """Return the topology with one control-plane node."""
    return Topology(Kind.SINGLE, 1, 1)


def stacked(hosts: int) -> Topology:
    """Return a stacked etcd topology with `hosts` control-plane nodes."""
    return Topology(Kind.STACKED, hosts, hosts)


def external(control_planes: int, members: int) -> Topology:
    """Return an external etcd topology."""
    return Topology(Kind.EXTERNAL, control_planes, members)


def tolerated_by(kind: Kind, control_planes: int, members: int) -> int:
    """Return the worst-case number of host failures that both etcd and the API servers tolerate."""
    etcd_tolerance = tolerated(members)
    return etcd_tolerance if kind is not Kind.EXTERNAL else min(control_planes - 1, etcd_tolerance)
