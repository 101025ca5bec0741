# flush.py
from seatrial.model.raft.disk.rules import AsyncWrites


class TrustsOldFlush(AsyncWrites):
    """A completed write counts as synced, even if its entries have been overwritten since."""

    def synced_after_write(self, synced, write, pending, log):
        return write.last_index
