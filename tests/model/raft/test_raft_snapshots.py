"""Log compaction and InstallSnapshot (§7, Figure 13)."""

from collections.abc import Iterable

import pytest
from attrs import evolve
from raft_helpers import N1, N2, N3, THREE, append, candidate, commit_index_of, follower, leader, log_of

from seatrial.checker.search.engines import Engine
from seatrial.core.process import Event, Message, Outcome, Receive
from seatrial.core.rule import rules_of
from seatrial.model.raft.events import Crash, ElectionTimeout, Restart, SendAppendEntries, SendHeartbeat
from seatrial.model.raft.group import RaftBounds
from seatrial.model.raft.messages import AppendEntriesResponse, RequestVote, RequestVoteResponse
from seatrial.model.raft.snapshots.group import snapshot_group
from seatrial.model.raft.snapshots.handlers import react
from seatrial.model.raft.snapshots.rules import (
    EtcdSnapshots,
    JointSnapshots,
    Snapshots,
    UnbatchedSnapshots,
)
from seatrial.model.raft.snapshots.state import (
    Compact,
    InstallSnapshot,
    SendSnapshot,
    Snapshot,
    SnapshotServer,
)
from seatrial.model.raft.snapshots.storage import visible
from seatrial.model.raft.state import Configuration, Entry, Log, Role, Server, Value
from seatrial.model.raft.variants.pre_vote import CheckQuorum

RULES, JOINT_RULES = Snapshots(THREE), JointSnapshots(THREE)
JOINT = Configuration(frozenset({N2}), outgoing=frozenset(THREE))


def compacted(server: Server, index: int = 0) -> SnapshotServer:
    """Return a server with a snapshot up to `index`."""
    snapshot = RULES.create_snapshot(server.durable.log, index) if index else Snapshot()
    return SnapshotServer(server.id, server.durable, server.volatile, server.history, snapshot)


def with_log(server: Server, log: Log) -> SnapshotServer:
    return compacted(evolve(server, durable=evolve(server.durable, log=log)))


def step(server: SnapshotServer, event: Event, rules: Snapshots = RULES) -> Outcome:
    outcome = react(rules, server, event)
    assert outcome is not None, f"{server.id} does not accept {event}"
    return outcome


def deliver(
    server: SnapshotServer, payload: object, rules: Snapshots = RULES
) -> tuple[SnapshotServer, object]:
    """Deliver a message from n2, and return the server and its only reply."""
    outcome = step(server, Receive(Message(N2, server.id, payload)), rules)
    (reply,) = outcome.sends
    return outcome.local, reply.payload


def install(data: Log, term: int = 2) -> InstallSnapshot:
    return InstallSnapshot(term, RULES.create_snapshot(data, len(data)), data)


# Compaction


def test_snapshot_covers_only_committed_entries() -> None:
    """§7, Figure 12."""
    server = step(compacted(follower(term=3, log=(1, 2, 3), commit=2)), Compact()).local
    assert Snapshot(index=2, term=2) == server.snapshot
    assert react(RULES, server, Compact()) is None


def test_snapshot_records_the_configuration_as_of_its_last_entry() -> None:
    """§7. A later, uncommitted configuration stays in the log."""
    log = (Entry(1, JOINT), Entry(1, Value("v1")), Entry(1, Configuration(frozenset({N2}))))
    server = step(with_log(follower(commit=2), log), Compact(), JOINT_RULES).local
    assert Snapshot(2, 1, JOINT, configuration_index=1) == server.snapshot


def test_second_snapshot_inherits_the_configuration() -> None:
    server = compacted(with_log(follower(commit=2), (Entry(1, JOINT), Entry(1, Value("v1")))), 1)
    assert Snapshot(2, 1, JOINT, 1) == step(server, Compact(), JOINT_RULES).local.snapshot


def test_restart_loads_the_snapshot() -> None:
    """§7. Commits after the snapshot are volatile, as in Figure 2."""
    down = step(compacted(follower(log=(1, 1, 1), commit=3), 2), Crash()).local
    assert react(RULES, down, Compact()) is None
    assert react(RULES, down, Receive(Message(N2, N1, install(log_of(1))))) is None
    assert 2 == commit_index_of(step(down, Restart()).local)


def test_elections_use_the_last_included_index_and_term() -> None:
    """§5.4.1, §7."""
    server = compacted(follower(term=2, log=(1, 2), commit=2), 2)
    assert {RequestVote(3, 2, 2)} == {message.payload for message in step(server, ElectionTimeout()).sends}
    assert RequestVoteResponse(3, vote_granted=False) == deliver(server, RequestVote(3, 5, 1))[1]
    assert RequestVoteResponse(3, vote_granted=True) == deliver(server, RequestVote(3, 2, 2))[1]


# The leader


def test_leader_sends_a_snapshot_only_in_place_of_discarded_entries() -> None:
    """§7."""
    server = compacted(leader(term=2, log=(1, 2, 2), commit=2, progress={N2: (2, 0), N3: (3, 2)}), 2)
    assert (Message(N1, N2, install(log_of(1, 2))),) == step(server, SendSnapshot(N2)).sends
    entries = append(2, term=2, after_index=2, after_term=2, commit=2)
    assert (Message(N1, N3, entries),) == step(server, SendAppendEntries(N3)).sends
    for event in (SendAppendEntries(N2), SendHeartbeat(N2), SendSnapshot(N3)):
        assert react(RULES, server, event) is None


def test_unbatched_leader_sends_the_rest_of_its_log() -> None:
    server = compacted(leader(log=(1, 1, 1), commit=1, progress={N2: (2, 0)}), 1)
    (message,) = step(server, SendAppendEntries(N2), UnbatchedSnapshots(THREE)).sends
    assert append(1, 1, after_index=1, after_term=1, commit=1) == message.payload


# The follower


@pytest.mark.parametrize(
    ("before", "after"),
    [((), (1, 2)), ((1,), (1, 2)), ((1, 1, 1), (1, 2)), ((1, 2), (1, 2)), ((1, 2, 2), (1, 2, 2))],
)
def test_follower_keeps_only_entries_that_follow_the_snapshot(
    before: Iterable[int], after: Iterable[int]
) -> None:
    """Figure 13, steps 6 to 8."""
    server, reply = deliver(compacted(follower(log=before)), install(log_of(1, 2)))
    assert (Snapshot(2, 2), log_of(*after)) == (server.snapshot, server.durable.log)
    assert AppendEntriesResponse(2, success=True, match_index=2) == reply
    assert log_of(1, 2) == tuple(commit.entry for commit in server.history.committed)


def test_snapshot_from_an_older_term_is_rejected() -> None:
    """Figure 13, step 1."""
    server = compacted(follower(term=3))
    assert (server, AppendEntriesResponse(3, success=False)) == deliver(server, install(log_of(1)))


def test_duplicated_and_delayed_snapshots_change_nothing() -> None:
    server, reply = deliver(compacted(follower()), install(log_of(1, 2)))
    assert (server, reply) == deliver(server, install(log_of(1, 2)))
    assert (server, reply) == deliver(server, install(log_of(1)))


def test_delayed_append_before_the_snapshot_is_only_acknowledged() -> None:
    """Its consistency check would need a discarded entry."""
    server, reply = deliver(compacted(follower()), install(log_of(1, 1, 2)))
    assert (server, reply) == deliver(server, append(1, term=2, after_index=1, after_term=1))


def test_consistency_check_uses_the_last_included_term() -> None:
    """§7."""
    server = compacted(follower(term=2, log=(1, 2), commit=2), 2)
    assert log_of(1, 2, 2) == deliver(server, append(2, term=2, after_index=2, after_term=2))[0].durable.log
    _, reply = deliver(server, append(2, term=2, after_index=2, after_term=1))
    assert AppendEntriesResponse(2, success=False) == reply


def test_snapshot_establishes_the_leader() -> None:
    """§5.2. Like AppendEntries, it ends a candidacy and starts a lease."""

    class Leased(Snapshots, CheckQuorum):
        pass

    server, _ = deliver(compacted(candidate(term=2)), install(log_of(1)), Leased(THREE))
    assert (Role.FOLLOWER, N2) == (server.running().role, server.running().leader)


@pytest.mark.parametrize(("data", "expected"), [(log_of(2, 2), None), ((Entry(2, JOINT), *log_of(2)), JOINT)])
def test_snapshot_replaces_an_uncommitted_configuration(data: Log, expected: Configuration | None) -> None:
    """Figure 13, step 8. The discarded configuration has the higher index, as in openraft#1808."""
    server = with_log(follower(), (*log_of(1), Entry(1, Configuration(frozenset({N1})))))
    server, _ = deliver(server, install(data), JOINT_RULES)
    assert (expected or JOINT_RULES.initial) == JOINT_RULES.configuration(visible(server).durable.log, 2)


def test_etcd_only_commits_entries_that_it_already_has() -> None:
    server, reply = deliver(compacted(follower(log=(1, 2, 2))), install(log_of(1, 2)), EtcdSnapshots(THREE))
    assert (Snapshot(), log_of(1, 2, 2), 2) == (server.snapshot, server.durable.log, commit_index_of(server))
    assert AppendEntriesResponse(2, success=True, match_index=2) == reply


# Compacted entries are hidden


def test_no_rule_receives_a_compacted_entry(monkeypatch: pytest.MonkeyPatch) -> None:
    """Record the arguments of every rule, for every reaction of a small cluster."""
    system = snapshot_group(RaftBounds(servers=3, terms=1, entries=1, in_flight=2))
    reactions = set()

    def recording_react(name, local, event):
        if name in THREE:
            reactions.add((local, event))
        return system.react(name, local, event)

    Engine().search(evolve(system, react=recording_react), ())

    calls: list[str] = []
    for name in rules_of(Snapshots):

        def spy(*arguments: object, original: object = getattr(Snapshots, name)) -> object:
            calls.append(repr(arguments))
            assert callable(original)
            return original(*arguments)

        monkeypatch.setattr(Snapshots, name, spy)
    checked = 0
    for server, event in reactions:
        payload = event.message.payload if isinstance(event, Receive) else None
        has_only_snapshot = server.snapshot.index and not getattr(payload, "entries", ())
        if has_only_snapshot or (isinstance(payload, InstallSnapshot) and not server.durable.log):
            react(RULES, server, event)
            checked += 1
    assert checked > 50
    assert calls
    assert [] == [call for call in calls if "'v1'" in call]


def test_visible_state_is_independent_of_compacted_entries() -> None:
    first, second = (compacted(follower(term=3, log=(term, 3, 3), commit=2), 2) for term in (1, 2))
    first, second = step(first, Crash()).local, step(second, Crash()).local
    first, second = step(first, Restart()).local, step(second, Restart()).local
    assert first.history != second.history
    assert visible(first) == visible(second)
