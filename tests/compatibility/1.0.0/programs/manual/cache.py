# cache.py
from seatrial.model.raft.variants.sees_server import SeesServer


class ForgetsLastIndex(SeesServer):
    """A voter caches the length of its log, but does not restore it after a crash."""

    def memory_after_step(self, after):
        if after.role == "down":
            return None
        return len(after.log) if after.log != self.server.log else self.server.memory

    def log_is_up_to_date(self, last_log_index, last_log_term, log):
        return super().log_is_up_to_date(last_log_index, last_log_term, log[: self.server.memory or 0])
