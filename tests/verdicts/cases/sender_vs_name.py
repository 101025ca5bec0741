"""A process is compared with its name."""

from seatrial import Process, System, may, scenario


class Node(Process):
    def __init__(self, others):
        self.others, self.heard = others, False

    @may
    def greet(self):
        for to in self.others:
            self.send(to, "hi")

    def receive(self, message, sender):
        if sender in self.others:
            self.heard = True


@scenario
def s():
    return System(n1=Node(["n2"]), n2=Node(["n1"]), limits={"messages": 1})


@s.always
def deaf(n: Node):
    return not n.heard
