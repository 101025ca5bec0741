from election import Node

from seatrial import System, scenario


@scenario
def graded():
    return System(nodes=[Node(), Node(), Node()], crashes=1)


@graded.always
def at_most_one_leader(a: Node, b: Node):
    return not (a.is_leader and b.is_leader)


@graded.sometimes
def leader_elected(node: Node):
    return node.is_leader
