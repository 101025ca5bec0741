"""Gossip about who is a member: a wrong suspicion spreads, the suspected one denies it, and that prevails.

What is said of a member has a number, and the higher number is newer: an odd one says that it is suspected,
and only the member itself answers with an even one.
"""

from seatrial import Process, System, may, require, scenario, will


class Node(Process):
    doubts: int  # how often it suspects somebody wrongly
    news = {}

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
            self.news[member] = number + (member == self and number % 2)


@scenario
def gossip(nodes=3, doubts=1):
    """Nodes tell each other who is alive; the first one is wrong at times."""
    group = [Node(doubts if number == 0 else 0) for number in range(nodes)]
    return System(nodes=group, merge_messages=True)


gossip.enables = {"doubts": ["suspect", "gossip", "deliver", "nothing-is-forgotten"]}


@gossip.each_step
def nothing_is_forgotten(before: Node, after: Node):
    """No node goes back to older news."""
    return all(after.news.get(member, 0) >= number for member, number in before.news.items())


@gossip.eventually_always
def everybody_is_trusted(nodes):
    """In the end nobody is suspected, as all are alive."""
    return not any(number % 2 for node in nodes for number in node.news.values())


class Gullible(Node):
    """A node believes what it heard last."""

    def hear(self, member, number):
        self.news[member] = number + (member == self and number % 2)


class Silent(Node):
    """A node that is suspected does not deny it."""

    def hear(self, member, number):
        if number > self.news.get(member, 0):
            self.news[member] = number


MUTANTS = {Gullible: nothing_is_forgotten, Silent: everybody_is_trusted}
