"""Mutants, properties and scenarios that lead a check into its rarer phases. See `phases` and `outputs`."""

from attrs import evolve

from seatrial import Process, System, may, scenario
from seatrial.core import Scenario
from seatrial.model.kubernetes.rules import Kubernetes
from seatrial.model.raft.rules import Raft
from seatrial.model.raft.variants.pre_vote import PreVote
from seatrial.registry.catalogue import find_scenario
from seatrial.support.text import Identifier


class NeverVotes(Raft):
    """No candidate gets a vote, which is safe."""

    def vote_is_free(self, voted_for, candidate):
        return False


class NeverCatchesUp(Raft):
    """A leader repeats an entry that a follower has rejected."""

    def next_index_after_rejection(self, next_index, match_index):
        return next_index


def first_term_only(cluster):
    assert all(server.term <= 1 for server in cluster.servers)


def commits_what_it_has(cluster):
    assert all(server.commit_index <= len(server.log) for server in cluster.servers)


def nobody_leads(cluster):
    assert not any(server.term == 2 and server.commit_index for server in cluster.servers)


ELECTION = find_scenario("raft-election")

# With a build function of its own, a scenario has no sampled stories.
unsampled = evolve(ELECTION, name="unsampled", build=lambda values, rules: ELECTION.build(values, rules))  # noqa: PLW0108


class AlwaysTheSame(Raft):
    """The correct rule in other words."""

    def vote_quorum(self):
        return len(self.servers) // 2 + 1


def nobody_is_down(cluster):
    return all(server.is_up for server in cluster.servers)


class NeverPreVotes(PreVote):
    """Nobody hears a pre-candidate, which is safe."""

    def in_lease(self, role, leader):
        return True


class AlwaysPreVotes(PreVote):
    """The correct rule, in a mutant that selects a feature."""

    def in_lease(self, role, leader):
        return super().in_lease(role, leader)


class EvictsAsUsual(Kubernetes):
    """The correct rule in other words."""

    def may_evict(self, not_ready, nodes):
        return nodes > not_ready


def a_pod_runs(cluster):
    assert cluster.running


def etcd_has_a_leader(cluster):
    assert cluster.etcd.leader is not None


class Switch(Process):
    is_on = False

    @may
    def flip(self):
        self.is_on = not self.is_on


@scenario
def idle():
    return System(switch=Switch())


class Described(Scenario):
    """A scenario with the hooks that releases have called for their reports."""

    def describe_scope(self, parameters, mutant=None):
        return ["modelled: an election", "not checked: logs. For those:", Identifier("seatrial check raft")]

    def remarks(self, parameters):
        return ["The servers have no disks."]

    def conclusions(self, parameters, *, has_moved):
        return ["One term is very few."]

    def design_warning(self, given):
        return "three servers tolerate one failure"


described = Described("described", "An election.", ELECTION.parameters, ELECTION.build, ELECTION.properties)
described = evolve(described, never=ELECTION.never, description=ELECTION.description)
