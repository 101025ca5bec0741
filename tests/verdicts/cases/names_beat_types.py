"""Annotated parameters range over all processes, whatever their names."""

from seatrial import Process, System, may, require, scenario


class Node(Process):
    eager: bool
    leads = False

    @may
    def lead(self):
        require(self.eager)
        self.leads = True


@scenario
def s():
    return System(a=Node(False), b=Node(True), c=Node(True))


@s.always
def one_leader(a: Node, b: Node):
    return not (a.leads and b.leads)
