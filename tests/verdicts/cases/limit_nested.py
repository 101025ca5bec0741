"""A limit may name a nested attribute."""

from seatrial import Process, System, may, scenario


class Node:
    def __init__(self):
        self.term = 0


class P(Process):
    def __init__(self):
        self.node = Node()

    @may
    def tick(self):
        self.node.term += 1


@scenario
def s():
    return System(p=P(), limits={"p.node.term": 2})
