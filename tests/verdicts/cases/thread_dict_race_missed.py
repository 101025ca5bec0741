"""A thread iterates over a live dict view: it can see a=1, then b=1."""

from seatrial import Process, Shared, System, may, scenario, will


class Bank(Shared):
    accounts = {"a": 1, "b": 0}


class Reader(Process):
    bank: Bank

    @will
    def run(self):
        total = 0
        for amount in self.bank.accounts.values():
            total += amount
            yield
        assert total == 1


class Mover(Process):
    bank: Bank

    @may
    def move(self):
        self.bank.accounts.update(a=0, b=1)


@scenario
def s():
    return System(bank=Bank(), reader=Reader(), mover=Mover())
