"""Membership gossip: a false suspicion spreads until the suspected node refutes it.

Each node keeps a version number per member, and the highest wins. An odd version means suspected. Only the
member itself can raise it to the next even one.
"""

from seatrial import Process, System, may, require, scenario, will


class Node(Process):
    doubts: int  # how many false suspicions it may still raise
    news = {}  # the latest version for each member

    @may
    def suspect(self, other: "Node"):
        require(self.doubts)
        self.doubts -= 1
        self.hear(other, self.news.get(other, 0) + 1)

    @will
    def gossip(self, other: "Node"):
        for member, number in self.news.items():
            other.hear(member, number)

    def hear(self, member, number):
        if number > self.news.get(member, 0):
            self.news[member] = number + (member == self and number % 2)  # refute a suspicion of itself


@scenario
def gossip(nodes=3, doubts=1):
    """Nodes gossip about membership; the first one raises false suspicions."""
    group = [Node(doubts if number == 0 else 0) for number in range(nodes)]
    return System(nodes=group, merge_messages=True)


gossip.enables = {"doubts": ["suspect", "gossip", "deliver", "nothing-is-forgotten"]}


@gossip.each_step
def nothing_is_forgotten(before: Node, after: Node):
    """Version numbers never decrease."""
    return all(after.news.get(member, 0) >= number for member, number in before.news.items())


@gossip.eventually_always
def everybody_is_trusted(nodes):
    """Eventually no node is suspected, because all are alive."""
    return not any(number % 2 for node in nodes for number in node.news.values())


class Gullible(Node):
    """A node accepts the last version it receives, even a stale one."""

    def hear(self, member, number):
        self.news[member] = number + (member == self and number % 2)


class Silent(Node):
    """A suspected node does not refute the suspicion."""

    def hear(self, member, number):
        if number > self.news.get(member, 0):
            self.news[member] = number


MUTANTS = {Gullible: nothing_is_forgotten, Silent: everybody_is_trusted}
