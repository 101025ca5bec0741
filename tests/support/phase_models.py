"""Mutants, properties and scenarios that lead a check into its rarer phases. See `phases`."""

from attrs import evolve

from seatrial.model.raft.rules import Raft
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
