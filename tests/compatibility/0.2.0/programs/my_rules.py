# my_rules.py
from seatrial.model.raft.rules import Raft


class Patient(Raft):
    """A candidate rejected by a majority waits for its election timeout."""

    def vote_result(self, granted, refused):
        return super().vote_result(granted, frozenset())
