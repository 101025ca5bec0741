"""Nodes join a Chord ring and stabilize it. The state is a few dicts of numbers, and a set."""

from seatrial import Process, System, choose, may, require, scenario


def between(a, b, c):
    return a < b < c if a < c else b > a or b < c


class Ring(Process):
    def __init__(self, size):
        self.size = size
        self.members = {0}
        self.successor = dict.fromkeys(range(size))
        self.predecessor = dict.fromkeys(range(size))
        self.successor[0] = 0
        self.notices = set()

    def cycle(self):
        nodes = [0]
        while self.successor[nodes[-1]] not in nodes:
            nodes.append(self.successor[nodes[-1]])
        return nodes

    @may
    def join(self):
        node = choose([node for node in range(self.size) if node not in self.members])
        for member in self.cycle():
            if between(member, node, self.successor[member]):
                self.successor[node] = self.successor[member]
        self.members.add(node)

    @may
    def stabilize(self):
        node = choose(self.members)
        require(not self.notices)
        candidate = self.predecessor[self.successor[node]]
        if candidate is not None and between(node, candidate, self.successor[node]):
            self.successor[node] = candidate
        self.notices.add((node, self.successor[node]))

    @may
    def notified(self):
        sender, node = choose(self.notices)
        self.notices.remove((sender, node))
        if self.predecessor[node] is None or between(self.predecessor[node], sender, node):
            self.predecessor[node] = sender


@scenario
def chord(size=6):
    return System(ring=Ring(size))


@chord.always
def the_ring_is_ordered(ring):
    nodes = ring.cycle()
    return nodes == sorted(nodes) and ring.successor[nodes[-1]] == 0


@chord.always
def every_member_reaches_the_ring(ring):
    on_ring = ring.cycle()
    for member in ring.members:
        node = member
        for _ in range(ring.size):
            node = ring.successor[node]
        if node not in on_ring:
            return False
    return True
