"""The properties that only the scenarios with a chosen set of features have."""

from seatrial.core.property import PropertyResult, Shape, always, sometimes
from seatrial.model.raft.service.state import Replica
from seatrial.model.raft.state import Configuration, Server
from seatrial.model.raft.store import GET, Command
from seatrial.support.text import say


@always(Shape.ONE, Replica, cites="Raft paper §8, Ongaro's dissertation §6.3")
def writes_apply_once(server: Replica) -> PropertyResult:
    """A state machine holds the last write in its log, not counting the copies that retries have left."""
    values: list[object] = [entry.value for entry in server.durable.log[: server.machine.applied]]
    writes = [item for item in dict.fromkeys(values) if isinstance(item, Command) and item.method != GET]
    if not writes:
        return None
    stored = dict(server.machine.store).get(writes[-1].key)
    if stored == writes[-1].value:
        return None
    return say("the state machine of {} holds {} instead of {}", server.id, stored, writes[-1].value)


@sometimes(Shape.ONE, Server, cites="Ongaro's dissertation §4.2.1")
def learner_has_entries(server: Server) -> PropertyResult:
    """A learner receives the configuration that makes it one."""
    for entry in server.durable.log:
        if (
            isinstance(entry.value, Configuration)
            and server.id in entry.value.learners
            and not server.leads()
        ):
            return say("{} stores {}", server.id, entry.value)
    return None
