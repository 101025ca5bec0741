"""Edsger Dijkstra's self-stabilizing token ring (EWD 426), after ``TokenRing`` in the TLA+ examples.

That specification is by Murat Demirbas and Markus Kuppe.

Node 0 has a token if its counter equals its predecessor's, and any other node if the two differ. Whatever the
counters are at first, exactly one token remains, provided that they have enough values.
"""

from seatrial import Process, Shared, System, choose, initially, require, scenario, will


class Ring(Shared):
    counters: list[int]
    modulus: int

    def has_token(self, index):
        is_equal = self.counters[index] == self.counters[index - 1]
        return is_equal if index == 0 else not is_equal


class Node(Process):
    ring: Ring
    index: int

    # A counter starts with any value.
    @initially
    def start(self):
        self.ring.counters[self.index] = choose(range(self.ring.modulus))

    # Node 0 increments its counter, and any other node copies its predecessor's.
    @will
    def pass_token(self):
        ring = self.ring
        require(ring.has_token(self.index))
        previous = ring.counters[self.index - 1]
        ring.counters[self.index] = (previous + 1) % ring.modulus if self.index == 0 else previous


@scenario
def token_ring(nodes=6, values=6):
    """A ring starts in an arbitrary state."""
    return System(ring=Ring([0] * nodes, values), nodes=[Node(index) for index in range(nodes)])


@token_ring.eventually_always
def one_token(ring):
    """From some point on, exactly one node has a token."""
    return sum(ring.has_token(index) for index in range(len(ring.counters))) == 1
