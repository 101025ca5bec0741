"""Raft's verbs for scripted runs: those of snapshots, transfer and CheckQuorum, joined with the others.

A verb raises WrongUsage if the scenario lacks its feature. To lose a TimeoutNow or the heartbeat of a read,
send it with `take` and then `drop` it. A later `settle` sends it again, unless the link is cut or the
transfer is aborted.
"""

from collections.abc import Mapping
from typing import ClassVar

from seatrial.core.process import Event
from seatrial.model.raft.events import QuorumTimeout
from seatrial.model.raft.state import ServerId
from seatrial.model.raft.transfer.state import TransferRequest
from seatrial.scenarios.raft.parameters import UNRESTRICTED
from seatrial.scenarios.raft.scripting.applying_verbs import ApplyingVerbs
from seatrial.scenarios.raft.scripting.basic_verbs import MAX_ELECTIONS, VOTING
from seatrial.scenarios.raft.scripting.client_verbs import ClientVerbs
from seatrial.scenarios.raft.scripting.disk_verbs import DiskVerbs
from seatrial.scenarios.raft.scripting.membership_verbs import MembershipVerbs

__all__ = ["MAX_ELECTIONS", "VOTING", "RaftVerbs"]


class RaftVerbs(ClientVerbs, MembershipVerbs, ApplyingVerbs, DiskVerbs):
    """The remaining methods of Raft need ``snapshots``, ``transfer`` or ``check-quorum``."""

    parameters: ClassVar[Mapping[str, int]] = UNRESTRICTED

    def compact(self, *names: str) -> None:
        """Make servers, by default the leader, replace their committed entries with a snapshot."""
        self._require("compact", "snapshots", "compact a log")
        for name in names or [self._leader(None, "compact the log of")]:
            self._running(name, "compact the log of")
            if not any(map(self.script.try_take, self._own(name, "compact"))):
                reason = "it has committed nothing since its last snapshot"
                if self._view[name].applied_index < self._view[name].commit_index:
                    reason = f"a snapshot needs applied entries; call apply_entry({name!r}) first"
                if self._view[name].pending_writes:
                    reason = f"a snapshot waits for its pending writes; call release_writes({name!r}) first"
                raise self.script.impossible(f"compact the log of {name}", reason)

    def transfer(self, to: str, *, leader: str | None = None) -> None:
        """Ask a leader to hand over. It accepts no requests until `settle` completes that, or it gives up."""
        self._require("transfer", "transfer", "transfer the leadership")
        self._known([to], "transfer", self._view.members())
        leader = self._leader(leader, "transfer the leadership of")
        request = self._transfer_event(ServerId(to))
        actions = [action for action in self._own(leader, "transfer") if (leader, request) in action.parts]
        reason = "it leads already" if to == leader else "it is not a voter"
        self._ask(leader, actions, f"transfer the leadership to {to}", reason)

    def _transfer_event(self, to: ServerId) -> Event:
        return TransferRequest(to)

    def abort_transfer(self, leader: str | None = None) -> None:
        """Make a leader give up its transfer, as it does after an election timeout."""
        self._require("abort-transfer", "transfer", "abort a transfer")
        leader = self._leader(leader, "abort the transfer of")
        if self._view[leader].transferee is None:
            raise self.script.impossible(f"abort the transfer of {leader}", "it has begun none")
        self.script.take_first(self._own(leader, "abort-transfer"), f"abort the transfer of {leader}")

    def check_quorum(self, leader: str | None = None) -> None:
        """Let an election timeout pass at a leader. It steps down unless a quorum is up and connected."""
        self._require("quorum", "check-quorum", "check the quorum")
        leader = self._leader(leader, "check the quorum of")
        term = self._view[leader].term
        peers = [server for server in self._view.servers if server.name != leader and server.is_up]
        connected = [peer for peer in peers if self._are_connected(leader, peer.name)]
        event = QuorumTimeout(frozenset(ServerId(peer.name) for peer in connected if peer.term <= term))
        actions = [action for action in self._own(leader, "quorum") if (leader, event) in action.parts]
        self.script.take_first(actions, f"check the quorum of {leader}")

    def expire_lease(self, *names: str) -> None:
        """Let an election timeout pass at followers without a heartbeat, so that they answer candidates."""
        self._require("lease", "check-quorum", "let a lease expire")
        for name in self._known(names, "expire_lease", self._view.members()):
            self._running(name, "let the lease expire at")
            if self._local(name).running().leader is not None:
                self.script.take_first(self._own(name, "lease"), f"let the lease expire at {name}")
