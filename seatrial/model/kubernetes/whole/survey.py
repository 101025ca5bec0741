"""A snapshot of the network and the Raft servers, and what follows from it about leaders and quorums."""

from functools import cached_property

from attrs import frozen

from seatrial.core.process import Event
from seatrial.model.kubernetes.whole.network import Network
from seatrial.model.raft.quorum import is_quorum


@frozen(cache_hash=True)
class Status:
    """The state of a running Raft server.

    Attributes:
        voters, learners: The hosts of its configuration.
        commit_index: Its commit index, if it leads.
        is_established: Whether it leads and has committed an entry of its term. Until then, its commit index
            may be behind.
        caught_up: The learners that have acknowledged its log, if it leads. etcd promotes a learner that has
            90% of the log, and that of a real cluster is so long that a later outage leaves it enough.
    """

    host: str
    term: int
    leads: bool
    voters: frozenset[str]
    commit_index: int = 0
    is_established: bool = False
    learners: frozenset[str] = frozenset()
    caught_up: frozenset[str] = frozenset()


@frozen(cache_hash=True)
class Query:
    """An event at the network, which passes it on as a `Survey`."""

    question: Event


@frozen(cache_hash=True)
class Survey:
    """A question on its way to the process that answers it. Each running Raft server adds its status."""

    question: Event
    network: Network
    statuses: tuple[Status, ...] = ()

    def status_of(self, host: str) -> Status | None:
        return next((status for status in self.statuses if status.host == host), None)

    def voters_near(self, server: Status) -> list[Status]:
        """Return the running voters that answer a server, including itself."""
        voters = [peer for peer in self.statuses if peer.host in server.voters]
        network = self.network
        if not network.links and not network.conditions:
            return voters
        return [peer for peer in voters if network.are_peers(server.host, peer.host)]

    def members_near(self, server: Status) -> list[Status]:
        """Return the running voters and learners that answer a server, including itself."""
        if not server.learners:
            return self.voters_near(server)
        learners = (peer for peer in self.statuses if peer.host in server.learners)
        near = [peer for peer in learners if self.network.are_peers(server.host, peer.host)]
        return self.voters_near(server) + near

    def connected_to(self, server: Status) -> list[str]:
        """Return the voters to which a server has a connection. A stalled member keeps its own."""
        running = (peer.host for peer in self.statuses if peer.host in server.voters)
        return [host for host in running if self.network.are_linked(server.host, host)]

    def reaches_quorum(self, server: Status) -> bool:
        return is_quorum(len(self.voters_near(server)), len(server.voters))

    def followers_of(self, leader: Status) -> list[str]:
        """Return the voters that would accept a leader's heartbeat, including itself."""
        return [peer.host for peer in self.voters_near(leader) if peer.term <= leader.term]

    def leaders_of(self, host: str | None) -> list[Status]:
        """Return the leaders whose heartbeats a member accepts, even those without a quorum."""
        return [status for status in self.statuses if status.leads and host in self.followers_of(status)]

    @cached_property
    def leader(self) -> Status | None:
        """The leader that a quorum follows, if any."""
        leaders = (
            status
            for status in self.statuses
            if status.leads and is_quorum(len(self.followers_of(status)), len(status.voters))
        )
        return max(leaders, key=lambda status: status.term, default=None)

    @property
    def serving(self) -> list[str]:
        """The members through which a request succeeds."""
        leader = self.leader
        return [] if leader is None else self.followers_of(leader)
