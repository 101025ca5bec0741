"""The ``kubernetes-on-raft`` scenario, which checks the abstract etcd model's assumptions against Raft."""

from typing import Any

from seatrial.core.parameter import MAX_SIZE, Parameter, Values
from seatrial.core.property import PropertyResult, Shape, always, sometimes
from seatrial.core.scenario import Scenario, mutation_test
from seatrial.core.system import System
from seatrial.model.kubernetes.store.raft_store import RaftApiserver, cluster_on_raft
from seatrial.model.raft.group import make_bounds
from seatrial.model.raft.mutants.disks import AckBeforeFsync
from seatrial.model.raft.quorum import majority
from seatrial.model.raft.rules import Raft
from seatrial.model.raft.state import Server
from seatrial.properties.kubernetes.store import instances
from seatrial.properties.raft import safety as raft_safety
from seatrial.scenarios.kubernetes.display.description import ON_RAFT_DESCRIPTION
from seatrial.support.text import say


def disks_and_apiserver(local: Any) -> Any:
    """Reduce a process's local state to the fields that this module's properties read.

    A Raft server keeps its durable and volatile state, and the API server its acknowledged writes. The result
    is None for any other process.
    """
    if isinstance(local, Server):
        return Server(local.id, local.durable, local.volatile)
    return RaftApiserver(acknowledged=local.acknowledged) if isinstance(local, RaftApiserver) else None


@always(
    Shape.ALL,
    object,
    cites="etcd documentation, KV API guarantees; Raft paper §5.3",
    projection=disks_and_apiserver,
)
def acknowledged_on_majority_of_disks(states: tuple[Any, ...]) -> PropertyResult:
    """An acknowledged object is in the logs of a majority of the Raft group."""
    servers = instances(Server, states)
    apiservers = instances(RaftApiserver, states)
    for value in sorted(value for state in apiservers for value in state.acknowledged):
        holders = [
            server.id for server in servers if any(entry.value == value for entry in server.durable.log)
        ]
        if len(holders) < majority(len(servers)):
            location = "the disk of {} only" if holders else "no disk"
            return say(f"{{}} was acknowledged, but is on {location}", value, holders)
    return None


@sometimes(Shape.ONE, RaftApiserver)
def object_acknowledged(apiserver: RaftApiserver) -> PropertyResult:
    """The API server acknowledges an object."""
    return say("{} is acknowledged", min(apiserver.acknowledged)) if apiserver.acknowledged else None


@sometimes(Shape.ALL, object, cites="etcd: a failed write is indeterminate", projection=disks_and_apiserver)
def object_committed_before_ack(states: tuple[Any, ...]) -> PropertyResult:
    """An object is committed but not yet acknowledged by the API server."""
    acknowledged = {value for state in instances(RaftApiserver, states) for value in state.acknowledged}
    for server in instances(Server, states):
        if server.volatile is None:
            continue
        for entry in server.durable.log[: server.volatile.commit_index]:
            if entry.value not in acknowledged:
                return say("{} has committed {}, but the apiserver does not know it", server.id, entry.value)
    return None


def build(values: Values, protocol: type | None = None) -> System:
    """Build the system with `protocol`, which defaults to correct Raft."""
    return cluster_on_raft(make_bounds(values), protocol or Raft)


ON_RAFT = Scenario(
    name="kubernetes-on-raft",
    summary="An API server writes to a Raft group whose members crash and restart.",
    parameters=(
        Parameter("servers", "etcd members", 3, minimum=1, maximum=5),
        Parameter("terms", "the highest term", 2, wide=6),
        Parameter(
            "requests",
            "objects that the user creates",
            1,
            maximum=MAX_SIZE,
            enables=("object-acknowledged", "object-committed-before-ack"),
            wide=4,
        ),
        Parameter("crashes", "crashes of members", 1, is_fault=True),
        Parameter("in-flight", "messages in flight at once", 2, minimum=1, wide=50),
    ),
    build=build,
    properties=(
        acknowledged_on_majority_of_disks,
        raft_safety.election_safety,
        raft_safety.log_matching,
        raft_safety.leader_completeness,
        raft_safety.state_machine_safety,
        object_acknowledged,
        object_committed_before_ack,
    ),
    mutation_tests=(mutation_test(AckBeforeFsync, acknowledged_on_majority_of_disks, {}),),
    protocol=Raft,
    description=ON_RAFT_DESCRIPTION,
)
