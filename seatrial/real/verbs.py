"""The scripting verbs that behave differently on real nodes than on the model."""

from collections.abc import Collection
from typing import Never

from seatrial.core.errors import WrongUsage
from seatrial.core.process import Event
from seatrial.model.raft.state import ServerId
from seatrial.real.operations import Change, Transfer
from seatrial.scenarios.raft.scripting.verbs import RaftVerbs


class RealVerbs(RaftVerbs):
    """Raft's verbs on real nodes. A request that the library would silently drop is refused."""

    def change_configuration(
        self, voters: Collection[str], learners: Collection[str] | None = None, *, leader: str | None = None
    ) -> None:
        """Change to these voters and learners. By default, the learners that do not become voters stay."""
        self._require("change", "joint", "change the configuration")
        server = self._view[self._leader(leader, "change the configuration at")]
        uncommitted = self._local(server.name).durable.log[server.commit_index :]
        if any(isinstance(entry.value, Change) or entry.term < server.term for entry in uncommitted):
            reason = "a change or an entry of an earlier term is uncommitted; call settle() first"
            raise self.script.impossible("change the configuration", reason)
        super().change_configuration(voters, learners, leader=leader)

    def send(self, name: str | None = None, to: Collection[str] | None = None) -> None:
        """Make a leader send heartbeats to all its peers. A real node sends its entries by itself."""
        if to is not None:
            raise WrongUsage(
                "a real node sends to all its peers at once; omit to=, and drop() the other messages"
            )
        leader = self._leader(name, "send from")
        self.script.take_first(self._own(leader, "heartbeat"), f"send from {leader}")

    def read(self, name: str | None = None) -> Never:
        """Raise WrongUsage: real nodes have no state machine to read."""
        raise WrongUsage(
            "cannot read a value from real code, which returns only an index; "
            f"on etcd, use take('a client asks {name or 'n1'} to read')"
        )

    def _transfer_event(self, to: ServerId) -> Event:
        return Transfer(to)

    def _require(self, kind: str, feature: str, what: str) -> None:  # real code takes no +feature
        if not self.script.candidates(kind):
            raise WrongUsage(
                f"cannot {what}: the real nodes of this scenario have no such step; "
                "see enabled() for those that take() accepts"
            )
