"""Protocol variants for what-if checks: literal readings of the article, and operator interventions.

They are not part of the mutation test suite. Traces store this module's path, so it must not move.
"""

from collections.abc import Sequence

from seatrial.model.kubernetes.api.objects import Address, NodeName
from seatrial.model.kubernetes.rules import Kubernetes
from seatrial.model.kubernetes.runtime import Sandboxes
from seatrial.model.raft.quorum import majority
from seatrial.model.raft.rules import Raft
from seatrial.model.raft.state import Configuration, Durable, Log
from seatrial.model.raft.variants.membership import SingleChange


class MajorityOfFollowers(Raft):
    """An entry is committed once (N/2) + 1 *followers* have it: the leader's own copy does not count."""

    def commit_quorum(self) -> int:
        # The leader is always among those that hold an entry.
        return majority(len(self.servers)) + 1


class HostNetwork:
    """Every pod uses hostNetwork and shares its node's address."""

    def free_addresses(self, node: NodeName, sandboxes: Sandboxes) -> tuple[Address, ...]:
        return (Address(node),)


class WipedDisk(Raft):
    """A member restarts under its old name with an empty disk."""

    def persisted_state(self, durable: Durable) -> Durable:
        return Durable()


class NewClusterOfOne(Kubernetes):
    """A surviving member becomes leader on its own, with only its local data."""

    def can_win_election(
        self, position: tuple[int, int], voters: Sequence[tuple[int, int]], members: int
    ) -> bool:
        return True


class ChangeOnCommit(SingleChange):
    """A membership change takes effect only once it is committed, as in etcd."""

    def configuration(self, log: Log, commit_index: int) -> Configuration:
        return super().configuration(log[:commit_index], commit_index)
