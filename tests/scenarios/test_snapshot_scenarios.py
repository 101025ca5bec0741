"""The scenarios with snapshots: preconditions of their mutants, parameters and descriptions."""

import pytest
from attrs import evolve
from raft_helpers import N1, N3, play, server_in

from seatrial.checker.check import check
from seatrial.checker.search.compiled.search import search
from seatrial.checker.search.verdict import Verdict
from seatrial.core.errors import WrongUsage
from seatrial.core.scenario import Box
from seatrial.model.raft.snapshots.rules import EtcdSnapshots, JointSnapshots, Snapshots
from seatrial.model.raft.snapshots.state import Snapshot
from seatrial.model.raft.state import Log
from seatrial.scenarios.raft.display.snapshots import SNAPSHOT_DESCRIPTION
from seatrial.scenarios.raft.snapshots.scenarios import ABANDONED_CHANGE, JOINT_SNAPSHOTS, SNAPSHOTS

pytestmark = pytest.mark.slow

NO_FAULTS = {"crashes": 0, "duplicates": 0}


def test_empty_append_is_safe_if_followers_follow_figure_2() -> None:
    """The follower commits only up to the last new entry, so it stays behind but applies nothing wrong."""

    class NeverSendsSnapshot(Snapshots):
        def needs_snapshot(self, next_index: int, snapshot: Snapshot) -> bool:
            return False

    result = search(SNAPSHOTS.build(SNAPSHOTS.complete(NO_FAULTS), NeverSendsSnapshot), SNAPSHOTS.properties)
    assert result.verdict is Verdict.HOLDS
    assert "snapshot-installed" not in result.witnesses


def test_dropping_only_the_outgoing_voters_is_safe() -> None:
    """A joint configuration in a snapshot is committed, so the new voters may already decide alone."""

    class DropsOutgoing(JointSnapshots):
        def restore_snapshot(self, snapshot: Snapshot, log: Log) -> Snapshot:
            configuration = snapshot.configuration and evolve(snapshot.configuration, outgoing=frozenset())
            return evolve(snapshot, configuration=configuration)

    properties = [
        prop for prop in JOINT_SNAPSHOTS.properties if prop.name != "snapshot-has-its-configuration"
    ]
    result = search(JOINT_SNAPSHOTS.build(JOINT_SNAPSHOTS.complete({}), DropsOutgoing), properties)
    assert result.verdict is Verdict.HOLDS
    assert "configuration-installed" in result.witnesses


def test_etcd_rules_for_snapshots_are_safe() -> None:
    parameters = SNAPSHOTS.complete({**NO_FAULTS, "entries": 2, "requests": 0})
    result = search(SNAPSHOTS.build(parameters, EtcdSnapshots), SNAPSHOTS.properties)
    assert result.verdict is Verdict.HOLDS
    assert "snapshot-installed" in result.witnesses


@pytest.mark.parametrize(
    ("scenario", "parameters"),
    [
        ("raft-snapshots", NO_FAULTS),
        ("raft-snapshots", {**NO_FAULTS, "requests": 0}),
        ("raft-snapshots", {**NO_FAULTS, "entries": 0}),
        ("raft-snapshots-joint", {"changes": 0}),
        ("raft-snapshots-abandoned-change", {"crashes": 0}),
    ],
)
def test_switching_a_parameter_off_is_not_vacuous(scenario: str, parameters: dict[str, int]) -> None:
    assert "holds" == check(scenario, parameters).verdict


@pytest.mark.parametrize(("name", "value"), [("terms", 1), ("entries", 2), ("requests", 2), ("in-flight", 1)])
def test_bounds_must_allow_the_abandoned_change(name: str, value: int) -> None:
    with pytest.raises(WrongUsage, match=f"invalid --{name}: {value}"):
        ABANDONED_CHANGE.complete({name: value})


def test_description_shows_the_snapshot_apart_from_the_log() -> None:
    system = SNAPSHOTS.build(SNAPSHOTS.complete({"entries": 2}), None)
    election = ("n1 times out", "n2 receives", "n3 receives", "n1 receives", "n1 receives")
    commit = ("a client asks n1", "n1 sends AppendEntries to n2", "n2 receives", "n1 receives")
    state = play(system, *election, *commit, "n1 takes a snapshot", "a client asks n1 to store v2")
    server = server_in(state, N1)
    assert "leader of term 1, log [1:v2], commit 1, snapshot [1:v1]" == SNAPSHOT_DESCRIPTION.summary(server)
    fields = dict(SNAPSHOT_DESCRIPTION.fields(server) or ())
    assert ("[1:v1]", "[1:v2]") == (fields["snapshot"], fields["log"])
    figure = SNAPSHOT_DESCRIPTION.figure(server)
    assert figure is not None
    assert (Box("[v1]", 1, is_final=True), Box("v2", 1)) == figure.boxes

    sent = play(system, "n1 sends its snapshot to n3", state=state)
    (message,) = sent.messages
    before, after = server_in(sent, N3), server_in(play(system, "n3 receives", state=sent), N3)
    assert "snapshot to 1, term 1" == SNAPSHOT_DESCRIPTION.message(message)
    assert "n3 installs the snapshot of n1" == SNAPSHOT_DESCRIPTION.delivery(message, before, after, ())
    assert "n3 installs a snapshot to 1" == SNAPSHOT_DESCRIPTION.milestone(N3, before, after)
    assert "n3 ignores a snapshot that it does not need" == SNAPSHOT_DESCRIPTION.delivery(
        message, after, after, ()
    )
