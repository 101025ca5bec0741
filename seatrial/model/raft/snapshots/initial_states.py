"""A setup prefix for snapshots with membership changes. See `seatrial.model.raft.initial_states`."""

from seatrial.core.system import System
from seatrial.model.raft.events import ChangeRequest, ClientRequest, ElectionTimeout, LeaveJoint
from seatrial.model.raft.initial_states import apply_event, deliver_all, replicate, start_from, with_logs
from seatrial.model.raft.state import Configuration, ServerId, Value

N1, N2, N3 = map(ServerId, ("n1", "n2", "n3"))

ABANDONED = Configuration(frozenset({N1}))
"""The target of the change that n1 starts and never replicates."""

ADOPTED = Configuration(frozenset({N2}), learners=frozenset({N1}))
"""The target of the change that n2 completes."""


def with_abandoned_change(system: System) -> System:
    """Leave n1 with an uncommitted configuration whose index is higher than that of the real one.

    In term 1, n1 appends two values and starts a change at index 3, but replicates nothing. In term 2, n2
    makes itself the only voter at indexes 1 and 2, and commits a value at index 3. n3 has only index 1.
    """
    system = with_logs(system, [(N1, [(), ()])])
    state = apply_event(system, system.initial(), N1, ChangeRequest(ABANDONED))
    state = deliver_all(system, apply_event(system, state, N2, ElectionTimeout()))
    state = replicate(system, apply_event(system, state, N2, ChangeRequest(ADOPTED)), N2, (N3,))
    state = apply_event(system, state, N2, LeaveJoint())
    return start_from(system, apply_event(system, state, N2, ClientRequest(Value("v3"))))
