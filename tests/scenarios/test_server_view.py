"""Mutants that see their server, keep their own fields, or change what a rejection or a restart does."""

import re

import pytest
from attrs import Factory, evolve, field, frozen

from seatrial import CheckFailed, Cluster, NotPossible, WrongUsage, check
from seatrial.checker.case import make_case
from seatrial.core.strategy import strategy_of
from seatrial.model.raft.messages import AppendEntries
from seatrial.model.raft.rules import Raft
from seatrial.model.raft.snapshots.rules import Snapshots
from seatrial.model.raft.snapshots.state import Discarded, InstallSnapshot
from seatrial.model.raft.state import Role, Volatile
from seatrial.model.raft.variants.membership import SingleChange
from seatrial.model.raft.variants.pre_vote import PreVote
from seatrial.model.raft.variants.sees_server import SeesServer
from seatrial.registry.catalogue import find_scenario

pytestmark = pytest.mark.slow


class AcceptsStaleLeaderOnceCommitted(SeesServer):
    """The term-by-term search would drop the stale message, after asking a server without a log about it."""

    def accepts_leader(self, term, current_term):
        return term >= current_term or self.server.commit_index > 0


def recording(views, *bases):
    """Return a correct mutant that collects the views of the servers that receive a message."""

    class Recording(SeesServer, *bases):
        def ignores(self, payload, role, leader, current_term):
            views.append(self.server)
            return super().ignores(payload, role, leader, current_term)

    return Recording


def commit(cluster, *followers):
    cluster.request("n1")
    cluster.replicate("n1", followers)


@pytest.mark.parametrize(
    "scenario",
    [
        "raft",
        "raft-prevote",
        "raft-joint",
        "raft-snapshots",
        "raft-transfer",
        "raft+read-index+snapshots+joint",
    ],
)
def test_the_view_is_the_receiver_before_its_step(scenario):
    views = []
    cluster = Cluster(scenario, mutant=recording(views))
    cluster.elect("n1")
    cluster.request("n1")
    cluster.settle()
    before = cluster.view["n2"]
    cluster.request("n1")
    views.clear()
    cluster.replicate("n1", ["n2"])
    view = next(view for view in views if view.id == "n2")
    assert ("n1", AppendEntries, Role.FOLLOWER) == (view.sender, type(view.message), view.role)
    assert (before.term, len(before.log), before.commit_index) == (
        view.current_term,
        len(view.log),
        view.commit_index,
    )
    assert len(cluster["n2"].log) == len(view.log) + 1


def test_the_view_hides_compacted_entries_and_the_data_of_a_snapshot():
    views = []
    cluster = Cluster("raft+snapshots", mutant=recording(views, Snapshots))
    cluster.elect("n1")
    commit(cluster, "n2")
    cluster.compact("n1")
    views.clear()
    cluster.settle()
    assert {Discarded} == {type(view.log[0]) for view in views if view.id == "n1"}
    assert {1} == {view.snapshot_index for view in views if view.id == "n1"}
    assert {()} == {view.message.data for view in views if isinstance(view.message, InstallSnapshot)}


def test_a_bug_that_the_search_term_by_term_would_hide_is_found():
    with pytest.raises(CheckFailed) as failure:
        check("raft", mutant=AcceptsStaleLeaderOnceCommitted)
    assert "accepts_leader" in str(failure.value)


@pytest.mark.stages("states")
def test_the_report_says_that_the_search_term_by_term_does_not_apply():
    class Harmless(SeesServer):
        def vote_is_free(self, voted_for, candidate):
            return self.server.voted_for in {None, candidate} or voted_for is None

    report = check(
        "raft", mutant=Harmless, servers=5, terms=1, entries=0, requests=0, down=2, never=["leader-replaced"]
    )
    assert "term-by-term" != report.result.engine
    assert "the rules read self.server" in report.result.undecided_reason


def test_the_view_is_refused_outside_a_step():
    with pytest.raises(WrongUsage, match="read it only in a rule"):
        AcceptsStaleLeaderOnceCommitted(("n1", "n2")).accepts_leader(1, 2)


class ForgetsTheBase(Raft):
    def vote_is_free(self, voted_for, candidate):
        return self.server.voted_for is None


class MisspellsAField(SeesServer):
    def vote_is_free(self, voted_for, candidate):
        return self.server.term > 1


@pytest.mark.parametrize(
    ("mutant", "remedy"),
    [(ForgetsTheBase, "derive the class from"), (MisspellsAField, "has id, current_term")],
)
def test_a_mistake_with_the_view_is_no_violation(mutant, remedy):
    with pytest.raises(WrongUsage, match=remedy):
        check("raft", mutant=mutant)


class HasServerMethod(Raft):
    def server(self):
        return "n2"

    def may_campaign(self, server, role):
        return server != self.server()


@frozen
class HasServerField(Raft):
    server: str = "n2"

    def may_campaign(self, server, role):
        return server != self.server


class SetsServer(Raft):
    def __init__(self, *args, **kwargs):
        super().__init__(*args, **kwargs)
        object.__setattr__(self, "server", "n2")

    def may_campaign(self, server, role):
        return server != self.server


@pytest.mark.parametrize("mutant", [HasServerMethod, HasServerField, SetsServer])
def test_a_mutant_without_the_view_may_have_its_own_server(mutant):
    """Release 0.8 left that name free."""
    cluster = Cluster("raft", mutant=mutant)
    cluster.elect("n1")
    with pytest.raises(NotPossible):
        cluster.time_out("n2")


@pytest.mark.parametrize(
    "is_candidate", [lambda role: role == "candidate", lambda role: role in {"candidate", "pre-candidate"}]
)
def test_a_role_equals_its_text(is_candidate):
    class CandidateVotesAgain(SeesServer):
        def vote_is_free(self, voted_for, candidate):
            return is_candidate(self.server.role) or super().vote_is_free(voted_for, candidate)

    with pytest.raises(CheckFailed, match="one-vote-per-term"):
        check("raft", mutant=CandidateVotesAgain)


def test_a_timeout_is_not_described_from_a_blank_server():
    class SkipsLaterPreVotes(PreVote, SeesServer):
        def campaign_role(self):
            return Role.CANDIDATE if self.server.log else super().campaign_role()

    system = make_case("raft+pre-vote", {}, SkipsLaterPreVotes).system
    timeouts = next(kind for kind in system.kinds if kind.name == "time-out")
    assert "n1 times out" == timeouts.static[0].description


@pytest.mark.parametrize("bases", [(SeesServer,), (PreVote, SeesServer)])
def test_a_bug_that_needs_a_heartbeat_to_a_lagging_follower_is_found(bases):
    class HeartbeatCommitsTail(*bases):
        def follower_commit_index(self, commit_index, leader_commit, last_new_index):
            if not self.server.message.entries:
                last_new_index = len(self.server.log)
            return super().follower_commit_index(commit_index, leader_commit, last_new_index)

    assert "raft-heartbeats" in [
        other.name for other in strategy_of(find_scenario("raft")).scenarios_for(HeartbeatCommitsTail)
    ]
    with pytest.raises(CheckFailed, match="VIOLATED"):
        check("raft-heartbeats", mutant=HeartbeatCommitsTail)


@pytest.mark.parametrize("bases", [(SeesServer,), (SeesServer, PreVote), (PreVote, SeesServer)])
@pytest.mark.parametrize("features", ["pre-vote", "pre-vote+single-change+learners", "pre-vote+snapshots"])
def test_a_mutant_keeps_its_fields_and_its_view_with_other_features(bases, features):
    @frozen
    class TakesOneEntry(*bases):
        room: int = 1

        def accepts_requests(self, role):
            return super().accepts_requests(role) and len(self.server.log) < self.room

    cluster = Cluster(f"raft+{features}", mutant=TakesOneEntry)
    cluster.elect("n1")
    cluster.request("n1")
    with pytest.raises(NotPossible):
        cluster.request("n1")


@frozen
class WithField(Snapshots):
    applied: int = 0
    limit: int = field(default=Factory(lambda rules: len(rules.servers), takes_self=True))

    def with_active_configuration(self, log, commit_index):
        return evolve(super().with_active_configuration(log, commit_index), applied=commit_index)

    def vote_is_free(self, voted_for, candidate):
        return super().vote_is_free(voted_for, candidate) and self.applied < self.limit - 2


@pytest.mark.parametrize("features", ["snapshots", "snapshots+single-change+learners", "snapshots+sessions"])
def test_a_mutant_keeps_its_fields_with_other_features(features):
    cluster = Cluster(f"raft+{features}", mutant=WithField)
    cluster.elect("n1")
    cluster.request("n1")
    cluster.settle()
    cluster.time_out("n2")
    cluster.deliver("n2", "n1")
    cluster.deliver("n1", "n2")
    assert "candidate" == cluster["n2"].role  # n1 has applied an entry, so it refuses


class TruncatesOnRejection(Raft):
    """The entry that fails the check is deleted with all later ones. Raft allows that."""

    def log_after_rejection(self, log, prev_log_index):
        return log[: prev_log_index - 1]


class ClearsOnRejection(Raft):
    def log_after_rejection(self, log, prev_log_index):
        return ()


@pytest.mark.parametrize(("mutant", "length"), [(None, 1), (TruncatesOnRejection, 1), (ClearsOnRejection, 0)])
def test_a_rule_decides_the_log_after_a_rejection(mutant, length):
    cluster = Cluster("raft", mutant=mutant)
    cluster.elect("n1")
    commit(cluster, "n2", "n3")
    commit(cluster, "n2")
    cluster.elect("n2")
    cluster.send("n2", ["n3"])
    cluster.deliver("n2", "n3")
    assert length == len(cluster["n3"].log)


def test_entries_that_a_restart_commits_count_as_applied():
    class AppliesWholeLog(SeesServer):
        def after_restart(self):
            return Volatile(commit_index=len(self.server.log))

    cluster = Cluster("raft", mutant=AppliesWholeLog)
    cluster.elect("n1")
    cluster.request("n1")
    cluster.crash("n1")
    with pytest.raises(CheckFailed, match="committed-on-majority"):
        cluster.restart("n1")


class RestartsWithFirstMembers(SingleChange):
    def configuration_after_restart(self, logged):
        return self.initial


def vote_requests(cluster, name):
    cluster.time_out(name)
    return sorted(message.destination for message in cluster.in_flight if message.source == name)


@pytest.mark.parametrize("features", ["single-change", "single-change+snapshots", "etcd+single-change"])
@pytest.mark.parametrize("is_changed", [False, True])
def test_the_members_after_a_restart_last_until_the_next_change(features, is_changed):
    cluster = Cluster(f"raft+{features}", mutant=RestartsWithFirstMembers, servers=5, members=3)
    cluster.elect("n1")
    cluster.request("n1")
    cluster.settle()
    cluster.add_voter("n4")
    cluster.settle()
    cluster.crash("n2")
    cluster.restart("n2")
    cluster.request("n1")
    cluster.settle()
    if is_changed:
        cluster.remove("n3")
        cluster.settle()
    assert ["n1", "n4" if is_changed else "n3"] == vote_requests(cluster, "n2")


class TwoOfFourCommit(Raft):
    def commit_quorum(self):
        return len(self.servers) - self.vote_quorum() + 1


class OneOfFourCommits(Raft):
    def commit_quorum(self):
        return len(self.servers) - self.vote_quorum()


@pytest.mark.stages("states")
def test_the_report_says_how_to_check_flexible_quorums(run):
    def checked(mutant, servers, *options):
        bounds = (
            "--servers",
            servers,
            "--terms",
            2,
            "--entries",
            1,
            "--requests",
            2,
            "--no-deepen",
            "--strict",
        )
        return run("check", "raft", "--mutant", f"{__name__}:{mutant.__name__}", *bounds, *options)

    remedy = re.search(
        r"stricter than safety.*?as in (.*?)\.", " ".join(checked(TwoOfFourCommit, 4).out.split())
    )
    options = remedy[1].split()
    assert 0 == checked(TwoOfFourCommit, 2, *options).code
    assert "VIOLATED: leader-completeness" in checked(OneOfFourCommits, 4, *options).out


class AllCommit(Raft):
    def commit_quorum(self):
        return len(self.servers)


@pytest.mark.parametrize(
    ("mutant", "servers", "is_shown"),
    [
        (TwoOfFourCommit, 4, True),
        (TwoOfFourCommit, 3, False),
        (OneOfFourCommits, 4, False),
        (AllCommit, 4, False),
    ],
)
def test_only_flexible_quorums_get_the_note(mutant, servers, is_shown):
    case = make_case("raft", {"servers": servers}, mutant)
    assert is_shown == any("stricter than safety" in note.text for note in case.all_notes())


@pytest.mark.parametrize("servers", [2, 4])
def test_a_commit_on_half_of_the_disks_is_a_violation(servers):
    """In one term, no other property notices that an acknowledged entry is lost."""
    with pytest.raises(CheckFailed, match=r"VIOLATED:\s+committed-on-majority"):
        check("raft", mutant="ack-before-fsync", servers=servers, terms=1, crashes=1, deepen=False)
