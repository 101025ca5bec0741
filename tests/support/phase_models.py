"""Mutants, properties and scenarios that lead a check into its rarer phases. See `phases` and `outputs`."""

from attrs import evolve

from seatrial import Process, System, may, scenario
from seatrial.core import Scenario
from seatrial.core.note import Note, NoteKind
from seatrial.core.suggestion import suggest_command
from seatrial.model.kubernetes.rules import Kubernetes
from seatrial.model.raft.rules import Raft
from seatrial.model.raft.variants.pre_vote import PreVote
from seatrial.registry.catalogue import find_scenario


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
    """A scenario that adds notes to its reports."""

    def report_notes(self, context):
        yield Note(NoteKind.MODEL, "an election")
        yield Note(NoteKind.SCOPE, "logs", suggest_command("seatrial check raft"))
        yield Note(NoteKind.REMARK, "The servers have no disks.")
        yield Note(NoteKind.CONCLUSION, "One term is very few.")


described = Described("described", "An election.", ELECTION.parameters, ELECTION.build, ELECTION.properties)
described = evolve(described, never=ELECTION.never, description=ELECTION.description)
