"""Each message ends between columns 128 and 255, which a line table must encode in its long form."""

# ruff: noqa: E501  # the point of this case

from seatrial import Process, System, may, scenario


class Node(Process):
    term = 0
    log = []

    @may
    def tick(self):
        self.term = (self.term + 1) % 4


@scenario
def s():
    return System(node=Node())


@s.always
def node_is_sane(node):
    if node.term < 0 or len(node.log) > node.term:
        return "the term of the node has become negative, which can only happen if an election timer has wrapped around its end value"
    if node.term > 3 or sorted(node.log) != node.log:
        return "the term of the node has grown beyond the largest one that we allow, so the counter was not reduced after the last tick"
    if node.term == 7 or max(node.log, default=0) > node.term:
        return "the term of the node has the reserved value, which only a server that is being removed from the cluster is allowed to use"
    if len(set(node.log)) < len(node.log):
        return "the log of the node has two entries of the same term, although every leader appends exactly one entry during its term"
    return True
