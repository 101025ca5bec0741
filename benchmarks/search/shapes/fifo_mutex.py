"""FIFO links: Lamport's mutual exclusion, in which nodes enter in the order of their requests' timestamps.

The TLA+ equivalent is benchmarks/search/peers/FifoMutex.tla.
"""

# ruff: noqa: RUF012  # a set as a default is safe in a process

from seatrial import Process, System, may, require, scenario


class Node(Process):
    peers: list["Node"]
    me: int
    asked: list[int]
    """The timestamp of each node's pending request, or 0 if none is known."""
    clock: int = 1
    acks: set[int] = set()
    inside: bool = False

    @may
    def ask(self) -> None:
        """Send a timestamped request to every peer."""
        require(not self.asked[self.me])
        self.asked[self.me], self.acks = self.clock, {self.me}
        for peer in self.peers:
            peer.request(self, self.me, self.clock)

    def request(self, sender: "Node", node: int, timestamp: int) -> None:
        """Record a request, advance the clock past it, and acknowledge it."""
        self.asked[node], self.clock = timestamp, max(timestamp, self.clock) + 1
        sender.ack(self.me)

    def ack(self, node: int) -> None:
        """Record an acknowledgement."""
        self.acks.add(node)

    @may
    def enter(self) -> None:
        """Enter if all nodes have acknowledged the request and it is the oldest. The lower id wins a tie."""
        require(len(self.acks) == len(self.asked))
        _, oldest = min((timestamp, node) for node, timestamp in enumerate(self.asked) if timestamp)
        require(oldest == self.me)
        self.inside = True

    @may
    def leave(self) -> None:
        """Leave the critical section and withdraw the request."""
        require(self.inside)
        self.inside, self.acks, self.asked[self.me] = False, set(), 0
        for peer in self.peers:
            peer.release(self.me)

    def release(self, node: int) -> None:
        """Forget a withdrawn request."""
        self.asked[node] = 0


@scenario
def fifo_mutex(nodes: int = 3, max_clock: int = 6) -> System:
    """Nodes compete for a critical section until their clocks reach the limit."""
    group = [Node(me, [0] * nodes) for me in range(nodes)]
    return System(nodes=group, ordered=True, limits={"nodes.clock": max_clock})


@fifo_mutex.always
def mutual_exclusion(a: Node, b: Node) -> bool:
    """No two nodes are in the critical section."""
    return not (a.inside and b.inside)
