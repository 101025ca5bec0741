# my_module.py
from seatrial.model.raft.rules import Raft


class SkipLogCheck(Raft):
    """A server grants its vote without checking the candidate's log."""

    def log_is_up_to_date(self, last_log_index, last_log_term, log):
        return True
