"""After a crash, the node still writes through to the durable disk."""

from seatrial import Durable, Process, System, may, require, scenario


class Node:
    def __init__(self, storage):
        self.storage = storage


class Member(Process):
    disk: Durable[list] = []

    def __init__(self):
        self.disk = []
        self.node = Node(self.disk)
        self.paid = False

    @may
    def pay(self):
        require(not self.paid)
        self.paid = True
        self.node.storage.append("payment")


@scenario
def s():
    return System(m=Member(), crashes=1)


@s.always
def paid_once(m):
    return len(m.disk) <= 1
