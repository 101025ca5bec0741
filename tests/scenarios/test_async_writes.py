"""The feature async-writes: a log in memory that runs ahead of its disk (dissertation §10.2.1)."""

from contextlib import suppress
from random import Random

import pytest

from seatrial import CheckFailed, Cluster, NotPossible, WrongUsage, check
from seatrial.checker.case import make_case
from seatrial.checker.fuzzing.sampling import runs_of
from seatrial.checker.fuzzing.source_runs import Subject
from seatrial.core.strategy import Generator
from seatrial.model.raft.disk.rules import AsyncWrites
from seatrial.model.raft.state import term_at
from seatrial.scenarios.raft._mutant_features import feature_scenarios

pytestmark = pytest.mark.slow


def led(features="", **options):
    cluster = Cluster(f"raft+async-writes{features}", **options)
    cluster.elect("n1")
    cluster.settle()
    return cluster


def test_a_follower_acknowledges_only_after_its_write():
    cluster = led()
    cluster.hold_writes("n2")
    cluster.request()
    cluster.replicate(to=["n2"])
    follower = cluster["n2"]
    assert (follower.log, follower.disk, follower.synced_index, follower.pending_writes) == (["v1"], [], 0, 1)
    assert cluster["n1"].match_index["n2"] == 0
    cluster.complete_write("n2")
    cluster.deliver("n2", "n1")
    assert (cluster["n2"].disk, cluster["n1"].committed) == (["v1"], ["v1"])


def test_a_leader_counts_its_own_entry_only_after_its_write():
    cluster = led()
    cluster.hold_writes("n1")
    cluster.request()
    cluster.replicate(to=["n2"])
    assert cluster["n1"].commit_index == 0
    other = cluster.copy()
    cluster.release_writes("n1")
    assert cluster["n1"].commit_index == 1
    other.settle()  # two followers are a majority, and the copy still holds the leader's write
    assert (other["n1"].commit_index, other["n1"].disk) == (1, [])


@pytest.mark.parametrize("seed", range(4))
def test_the_disk_is_an_earlier_version_of_the_log(seed):
    """The oracle keeps each server's logs since its last completed write."""
    random = Random(seed)  # noqa: S311
    names = ["n1", "n2", "n3"]
    cluster = Cluster("raft+async-writes+no-op")
    cluster.hold_writes(*names)
    versions = {name: [[]] for name in names}
    verbs = ["elect", "request", "request", "send", "send", "deliver", "complete_write", "crash", "restart"]
    for _ in range(120):
        verb, name = random.choice(verbs), random.choice(names)
        with suppress(NotPossible):
            if verb == "deliver":
                deliver_one(cluster, random)
            elif verb != "elect" or not cluster[name].is_leader:
                getattr(cluster, verb)(name)
            if verb == "complete_write":
                del versions[name][0]
            if verb == "crash":
                del versions[name][1:]
        for server in cluster.servers:
            own = versions[server.name]
            if list(server.log) != own[-1]:
                own.append(list(server.log))
            assert (list(server.disk), server.pending_writes) == (own[0], len(own) - 1)


def deliver_one(cluster, random):
    """Deliver the messages on one link, if there is only one."""
    links = [(message.source, message.destination) for message in cluster.in_flight]
    if links:
        link = random.choice(links)
        (cluster.deliver if links.count(link) == 1 else cluster.drop)(*link)


def test_an_acknowledgement_is_not_sent_in_a_later_term():
    cluster = led()
    cluster.hold_writes("n2")
    cluster.request()
    cluster.replicate(to=["n2"])
    cluster.time_out("n2")
    cluster.drop()
    cluster.complete_write("n2")
    assert not cluster.in_flight


def test_a_snapshot_waits_for_the_disk():
    cluster = led("+snapshots")
    cluster.hold_writes("n1")
    cluster.request()
    cluster.settle()
    with pytest.raises(NotPossible, match=r"waits for its pending writes; call release_writes\('n1'\)"):
        cluster.compact("n1")
    cluster.release_writes("n1")
    cluster.compact("n1")
    cluster.crash("n1")
    assert (cluster["n1"].log, cluster["n1"].snapshot_index) == (["v1"], 1)


def test_a_crash_may_lose_the_configuration_by_which_a_leader_committed():
    cluster = led("+single-change+no-op", servers=2)
    cluster.hold_writes("n1")
    cluster.request()
    cluster.remove("n2")
    cluster.complete_write("n1")
    assert "v1" in cluster["n1"].committed
    cluster.crash("n1")
    assert (cluster["n1"].voters, "v1" in cluster["n2"].disk) == (["n1", "n2"], False)


class CommitIndexAheadOfDisk(AsyncWrites):
    def recoverable_commit_index(self, commit_index, stored):
        return commit_index


@pytest.mark.parametrize(("mutant", "commit_index"), [(None, 1), (CommitIndexAheadOfDisk, 2)])
def test_a_persisted_commit_index_stays_within_the_disk(mutant, commit_index):
    cluster = led("+etcd", mutant=mutant)
    cluster.hold_writes("n3")
    cluster.request()
    cluster.settle()
    cluster.crash("n3")
    cluster.restart("n3")
    assert cluster["n3"].commit_index == commit_index


def test_the_verbs_explain_a_refusal():
    with pytest.raises(WrongUsage, match=r"such as raft\+async-writes"):
        Cluster("raft").hold_writes("n1")
    with pytest.raises(NotPossible, match="complete a write of n2: none is pending"):
        led().complete_write("n2")
    with pytest.raises(WrongUsage, match="no member 'n9'"):
        led().hold_writes("n9")


class CountsOwnEntry(AsyncWrites):
    def counts_own_entry(self, index, synced):
        return True


def test_a_mutant_selects_the_feature():
    assert feature_scenarios(CommitIndexAheadOfDisk)[0] == "raft+etcd+async-writes"
    with pytest.raises(CheckFailed, match=r"raft\+async-writes .* committed-on-majority") as failure:
        check("raft", mutant=CountsOwnEntry)
    assert "disk up to date → stores []" in " ".join(str(failure.value).split())


@pytest.mark.parametrize("scenario", ["raft", "raft-followers", "raft+snapshots"])
@pytest.mark.parametrize("mutant", [CountsOwnEntry, "ack-while-writing"])
def test_a_mutant_is_refused_where_no_disk_lags(scenario, mutant):
    with pytest.raises(WrongUsage, match=r"is not a mutant of .* raft.async-writes"):
        Cluster(scenario, mutant=mutant)


def test_a_scenario_with_its_own_servers_does_not_ignore_the_disk():
    with pytest.raises(WrongUsage, match="have no disk that lags"):
        check("kubernetes-on-raft", mutant=CountsOwnEntry)


def test_a_figure_marks_the_entries_that_are_only_in_memory():
    case = make_case("raft+async-writes", {})
    _, state, _ = next(
        step for step in case.system.actions(case.system.initial()) if step[0].kind == "request"
    )
    figure = case.scenario.description.figure(state.locals[0])
    assert [box.text for box in figure.boxes] == ["v1*"]
    assert "* not on disk" in figure.note


class MatchesIndexAndTerm(AsyncWrites):
    """etcd's ABA problem: the entry is in the log again, but a pending write will replace it on disk."""

    def synced_after_write(self, synced, write, pending, log):
        is_current = write.entries and term_at(log, write.last_index) == write.entries[-1].term
        return write.last_index if is_current else synced


def stories(scenario, servers, mutant=None):
    series = runs_of(Subject(make_case(scenario, {}, mutant), {}), Generator.SCRIPTS)
    return next(each for each in series if each.source.parameters["servers"] == servers and each.open()).check


@pytest.mark.parametrize(
    ("mutant", "servers"), [("late-write-confirms-new-entries", 3), (f"{__name__}:MatchesIndexAndTerm", 5)]
)
def test_stories_overwrite_a_stalled_disk(mutant, servers):
    runs = stories("raft+async-writes", servers, mutant)
    failure = next(filter(None, (runs.sample(seed, recovers=False, probes=False) for seed in range(60))))
    assert failure.violation.property == "synced-is-on-disk"


def test_the_correct_rules_recover():
    """These runs include a sole voter, and a member that etcd's rules strand in a later term."""
    runs = stories("raft+async-writes+etcd+joint+single-change+snapshots", 3)
    assert not any(runs.sample(seed, recovers=seed == 0, probes=True) for seed in range(16))
