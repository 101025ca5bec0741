"""The class of a process is not part of the state, so assigning it is refused."""

from seatrial import Process, System, may, scenario


class Follower(Process):
    term = 0

    @may
    def campaign(self):
        self.term = 1
        self.__class__ = Leader


class Leader(Follower):
    pass


@scenario
def s():
    return System(nodes=[Follower(), Follower()])


@s.always
def one_leader(nodes):
    return sum(isinstance(node, Leader) for node in nodes) <= 1
