# my_votes.py
from seatrial.model.raft.rules import Raft


class VoteNotRecorded(Raft):
    """A server does not record the vote that it grants."""

    def vote_recorded(self, voted_for, candidate):
        return voted_for
