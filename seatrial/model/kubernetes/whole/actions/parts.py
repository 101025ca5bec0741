"""Parts that several actions share."""

from seatrial.core.process import Event, Passed, ProcessId
from seatrial.core.system import Parts
from seatrial.model.kubernetes.api.objects import Role
from seatrial.model.kubernetes.faults import FAULTS
from seatrial.model.kubernetes.spec import component_on
from seatrial.model.kubernetes.store.state import ETCD
from seatrial.model.kubernetes.whole.layout import Layout
from seatrial.model.kubernetes.whole.servers import Group
from seatrial.model.kubernetes.whole.survey import Query

PASSED = Passed()


def through_servers(group: Group) -> Parts:
    """Pass an event through every Raft server."""
    return tuple((group.server_on(host), PASSED) for host in group.hosts)


def survey(group: Group, question: Event) -> Parts:
    """Put a question to the store, with the state of the network and of the Raft servers."""
    return ((FAULTS, Query(question)), *through_servers(group), (ETCD, PASSED))


def ask_store(question: Event) -> Parts:
    """Put a question to the store, with the state of the network alone."""
    return ((FAULTS, Query(question)), (ETCD, PASSED))


def elected_programs(layout: Layout, host: str) -> dict[str, list[ProcessId]]:
    """Return the processes of a host's scheduler and controller manager, by the program's name."""
    roles = [role for role in layout.spec.components if role is not Role.SCHEDULER]
    return {
        "scheduler": [component_on(host, Role.SCHEDULER)],
        "controller-manager": [component_on(host, role) for role in roles],
    }
