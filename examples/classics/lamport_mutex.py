"""Leslie Lamport's mutual exclusion, after ``LamportMutex`` by Stephan Merz in the TLA+ examples.

Requests carry logical timestamps, and the oldest goes first. Links are FIFO, so a node that has a peer's
acknowledgement also has every earlier request of that peer.
"""

from seatrial import Process, System, UnorderedDict, may, require, scenario


class Node(Process):
    peers: list["Node"]
    clock = 1
    requests = UnorderedDict()  # the timestamp of each node's open request
    acknowledged_by = set()
    is_inside = False

    # A node sends a request with its current time to all others.
    @may
    def ask(self):
        require(self not in self.requests)
        self.requests[self] = self.clock
        for peer in self.peers:
            peer.request(self, self.clock)

    # A node records a request, advances its clock past it, and acknowledges it.
    def request(self, sender, timestamp):
        self.requests[sender] = timestamp
        self.clock = max(self.clock, timestamp) + 1
        sender.acknowledge(self)

    # A node notes that a peer has seen its request.
    def acknowledge(self, sender):
        self.acknowledged_by.add(sender)

    # A node enters when all have acknowledged its request and it knows of no older one.
    @may
    def enter(self):
        require(self in self.requests and len(self.acknowledged_by) == len(self.peers))
        _, first = min((timestamp, node) for node, timestamp in self.requests.items())
        require(first is self)
        self.is_inside = True

    # A node leaves the critical section and tells all others.
    @may
    def leave(self):
        require(self.is_inside)
        self.is_inside, self.acknowledged_by = False, set()
        del self.requests[self]
        for peer in self.peers:
            peer.release(self)

    # A node forgets a request that has been served.
    def release(self, sender):
        del self.requests[sender]


@scenario
def lamport_mutex(nodes=3, clock=6):
    """Nodes enter a critical section again and again, until a clock reaches its limit."""
    return System(nodes=[Node() for _ in range(nodes)], ordered=True, limits={"nodes.clock": clock})


@lamport_mutex.always
def one_inside(a: Node, b: Node):
    """At most one node is in the critical section."""
    return not (a.is_inside and b.is_inside)


@lamport_mutex.sometimes
def enters_despite_rival(node: Node):
    """A node is inside while it knows that another waits."""
    return node.is_inside and len(node.requests) > 1


class Pushy(Node):
    """A node enters without waiting for acknowledgements."""

    def enter(self):
        self.acknowledged_by = set(self.peers)
        super().enter()


MUTANTS = {Pushy: one_inside}
