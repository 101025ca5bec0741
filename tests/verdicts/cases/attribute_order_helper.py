"""The order of a helper's attributes is state: "b" can register first, and win."""

from seatrial import Process, System, choose, may, require, scenario


class Registry:
    pass


class Hub(Process):
    def __init__(self):
        self.registry, self.winner = Registry(), None

    @may
    def register(self):
        setattr(self.registry, choose("ab"), True)

    @may
    def elect(self):
        require(len(vars(self.registry)) == 2)
        self.winner = next(iter(vars(self.registry)))


@scenario
def s():
    return System(hub=Hub())


@s.always
def b_never_wins(hub):
    return hub.winner != "b"
