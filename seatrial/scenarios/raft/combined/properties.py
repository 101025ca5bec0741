"""The properties that apply to a set of features."""

from collections.abc import Iterator

from seatrial.core.property import Property, PropertyResult, Shape, always, sometimes
from seatrial.model.raft.features import MEMBERSHIP, SERVICE, Feature, Features
from seatrial.model.raft.service.state import Replica
from seatrial.model.raft.state import Configuration, Server
from seatrial.model.raft.store import GET, Command
from seatrial.properties.raft import disk, membership, no_op, pre_vote, reachability, safety
from seatrial.properties.raft.service import properties as service
from seatrial.properties.raft.transfer import properties as transfer
from seatrial.scenarios.raft.scenarios import PROPERTIES
from seatrial.scenarios.raft.snapshots.scenarios import CONFIGURATION_PROPERTIES, SNAPSHOT_PROPERTIES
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


def properties_for(features: Features) -> Iterator[Property]:
    """Yield the safety properties and witnesses of some features."""
    has_membership = bool(features & MEMBERSHIP)
    yield from (prop for prop in PROPERTIES if prop is not safety.committed_on_majority or not has_membership)
    conditional: list[tuple[bool, tuple[Property, ...]]] = [
        (
            Feature.PRE_VOTE in features,
            (pre_vote.pre_candidate_keeps_its_term, pre_vote.term_begins_with_a_candidate),
        ),
        ({Feature.PRE_VOTE, Feature.CHECK_QUORUM} <= features, (pre_vote.leader_grants_no_pre_vote,)),
        (
            has_membership,
            (
                membership.only_voters_campaign,
                membership.removed_leader_steps_down,
                reachability.configuration_changed,
            ),
        ),
        (Feature.LEARNERS in features, (learner_has_entries,)),
        (Feature.SNAPSHOTS in features, SNAPSHOT_PROPERTIES),
        (Feature.SNAPSHOTS in features and has_membership, CONFIGURATION_PROPERTIES),
        (bool(features & SERVICE), (service.linearizable, writes_apply_once, service.write_observed)),
        (Feature.SESSIONS in features, (service.retry_committed,)),
        (Feature.READ_INDEX in features, (service.follower_serves_read, service.deposed_leader_drops_read)),
        (
            Feature.TRANSFER in features,
            (transfer.transferee_is_up_to_date, transfer.leadership_transferred, transfer.transfer_aborted),
        ),
        (has_membership, (membership.committed_on_majority,)),
        (Feature.CHECK_QUORUM in features, (pre_vote.quorum_check_needs_majority,)),
        (
            Feature.PRE_VOTE in features,
            (pre_vote.election_needs_pre_vote, pre_vote.pre_vote_needs_current_log),
        ),
        ({Feature.PRE_VOTE, Feature.CHECK_QUORUM} <= features, (pre_vote.follower_protects_its_leader,)),
        (bool(features & {Feature.NO_OP, Feature.ETCD}), (no_op.new_leader_can_commit,)),
        (Feature.ASYNC_WRITES in features, (disk.synced_is_on_disk, disk.acknowledged_is_on_disk)),
    ]
    for applies, properties in conditional:
        if applies:
            yield from properties
