"""Subjects with a bug that a plain check finds, for `tests/cli/test_one_answer.py`."""

from typing import NamedTuple

from seatrial import Durable, Process, System, may, require, scenario
from seatrial.model.kubernetes.whole.rules import WholeCluster
from seatrial.model.raft.variants.reads import ReadIndex


class ReadsWithoutQuorum(ReadIndex):
    def confirms_leader(self, acks):
        return True


class SharesAnAddress(WholeCluster):
    def free_addresses(self, node, sandboxes):
        return self.pod_cidr(node)


def some_control_plane_is_up(cluster):
    return any(host.is_up for host in cluster.control_planes)


class Box(Process):
    ballots = 0

    def put(self):
        self.ballots += 1


class Voter(Process):
    box: Box
    has_voted: Durable[bool] = False

    @may
    def vote(self):
        require(not self.has_voted)
        self.has_voted = True
        self.box.put()


class Forgetful(Voter):
    has_voted: bool = False


@scenario
def poll(crashes=0, losses=0):
    return System(box=Box(), voter=Voter(), crashes=crashes, losses=losses)


@poll.always
def one_ballot(box):
    return box.ballots <= 1


class Subject(NamedTuple):
    """A question with a bug.

    `excluded_by` has the parameters whose default value, as a bound, rules the bug out. `irrelevant` is a
    setting that has nothing to do with it. Only a subject that `is_fuzzed` fails a default `Fuzz` test.
    """

    scenario: str
    irrelevant: dict
    mutant: str | None = None
    claim: str | None = None
    parameters: dict | None = None
    excluded_by: tuple = ()
    is_fuzzed: bool = True


LOCK = "seatrial.examples.lease_lock"
STACKED = "kubernetes-stacked"
EXTERNAL = "kubernetes-external"

SUBJECTS = {
    "lost-vote": Subject("raft", {"batch": 2}, "raft_mutants:LosesVote", excluded_by=("crashes",)),
    "lost-log": Subject("raft", {"batch": 2}, "raft_mutants:LosesLog", excluded_by=("crashes",)),
    "two-votes": Subject("raft", {"entries": 2}, "raft_mutants:VotesTwice"),
    "any-log": Subject("raft", {"cuts": 1}, "raft_mutants:VotesForAnyLog"),
    "stale-read": Subject(
        "raft", {"batch": 2}, f"{__name__}:ReadsWithoutQuorum", excluded_by=("terms", "entries", "requests")
    ),
    "two-zones": Subject(STACKED, {"replicas": 3}, parameters={"zones": 2}, is_fuzzed=False),
    "two-members": Subject(EXTERNAL, {"replicas": 3}, parameters={"members": 2}, is_fuzzed=False),
    "shared-address": Subject(STACKED, {"replicas": 3}, f"{__name__}:SharesAnAddress"),
    "all-down": Subject(EXTERNAL, {"replicas": 1}, claim=f"{__name__}:some_control_plane_is_up"),
    "trusting": Subject(f"{LOCK}:lease_lock", {"leases": 4}, f"{LOCK}:Trusting"),
    "forgetful": Subject(
        f"{__name__}:poll", {"losses": 1}, f"{__name__}:Forgetful", excluded_by=("crashes",), is_fuzzed=False
    ),
}
