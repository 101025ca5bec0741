"""A mutated rule can make a commit index negative, which must not make a correct rule raise an exception."""

from raft_helpers import RULES, commit_index_of, leader

from seatrial.model.raft.replication import advance_commit


def test_a_leader_does_not_look_for_entries_before_its_log():
    assert 0 == commit_index_of(advance_commit(RULES, leader(commit=-1)))
