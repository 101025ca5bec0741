"""A step property reads the messages in a helper that an object holds."""

from dataclasses import dataclass

from seatrial import Process, System, may, require, scenario


class Account(Process):
    other: "Account"
    balance = 1

    @may
    def pay(self):
        require(self.balance)
        self.balance -= 1
        self.other.credit()

    def credit(self):
        self.balance += 1


def money(bank):
    return len(bank.in_flight) + sum(account.balance for account in bank.accounts)


@dataclass
class Conserved:
    measure: object

    def conserved(self, before: System, after: System):
        return self.measure(before) == self.measure(after)


@scenario
def s():
    return System(accounts=[Account(), Account()], losses=1)


s.each_step(Conserved(money).conserved)
