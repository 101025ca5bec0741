"""An exercise: three nodes elect a leader, but a crash can give them two. See docs/guides/teaching.md."""

from seatrial import Process, System, may, require, scenario


class Node(Process):
    peers: list["Node"]
    has_voted: bool = False
    is_leader: bool = False

    @may
    def campaign(self):
        require(not self.has_voted)
        self.has_voted = True
        for peer in self.peers:
            peer.request_vote(self)

    def request_vote(self, candidate):
        if not self.has_voted:
            self.has_voted = True
            candidate.grant_vote()

    def grant_vote(self):
        self.is_leader = True  # its own vote and this one are two of three


@scenario
def election(crashes=1):
    """Three nodes elect a leader."""
    return System(nodes=[Node(), Node(), Node()], crashes=crashes)


@election.always
def at_most_one_leader(a: Node, b: Node):
    """No two nodes lead at once."""
    return not (a.is_leader and b.is_leader)


@election.sometimes
def leader_elected(node: Node):
    """Some node becomes the leader."""
    return node.is_leader
