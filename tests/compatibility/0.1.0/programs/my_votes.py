# my_votes.py
from seatrial.model.raft.rules import Raft


class VoteNotRecorded(Raft):
    """Whoever grants its vote does not record it."""

    def vote_recorded(self, voted_for, candidate):
        return voted_for
