# eager.py
from seatrial.model.raft.state import Volatile
from seatrial.model.raft.variants.sees_server import SeesServer


class AppliesWholeLog(SeesServer):
    def after_restart(self):
        return Volatile(commit_index=len(self.server.log))
