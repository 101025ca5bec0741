"""Name the changes that divide a Raft run into phases: won elections, changed logs and commits."""

from seatrial.model.raft.state import Server
from seatrial.properties.raft.display.deliveries import describe_log_change, newly_committed
from seatrial.support.text import Text, say


def describe_milestone(before: Server, after: Server) -> Text | None:
    """Describe a step of a server as a milestone, or return None for a routine step, a crash or a restart."""
    if before.volatile is None or after.volatile is None:
        return None
    if after.leads() and not before.leads():
        return say("{} wins the election of term {}", after.id, after.durable.current_term)
    committed = newly_committed(before, after)
    if committed and before.leads() and not after.leads() and before.durable == after.durable:
        return say("{} commits {} and steps down", after.id, committed)
    if committed and after.leads():
        return say("{} commits {}", after.id, committed)
    return describe_log_change(before, after)
