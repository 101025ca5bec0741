"""Faults, ordered links, choices, messages in flight and refinement, as in docs/your-own-system.md."""

from typing import Literal

from seatrial import (
    Durable, InFlight, Process, System, UnorderedDict, choose, initially, may, remote, require, scenario,
    timeout, will,
)


class Account(Process):
    peers: list["Account"]
    balance: Durable[int] = 0
    seen = UnorderedDict()
    is_closed: Durable[bool] = False

    @initially
    def open(self):
        self.balance = choose([1, 2])

    @may
    def transfer(self, amount: Literal[1, 2]):
        """sends money"""
        require(self.balance >= amount and not self.is_closed)
        self.balance -= amount
        choose(self.peers).credit(amount)

    def credit(self, amount):
        self.balance += amount
        self.seen[amount] = True


def total(bank):
    moving = sum(message.arguments["amount"] for message in bank.in_flight)
    return moving + sum(account.balance for account in bank.accounts)


@scenario
def transfers(losses=0, ordered=True):
    """Two accounts send each other money."""
    accounts = [Account(), Account()]
    return System(
        accounts=accounts, ordered=ordered, losses=losses, crashes={"accounts": 1}, limits={"messages": 2}
    )


@transfers.each_step
def keeps_the_total(before: System, after: System):
    return total(after) == total(before)


@transfers.always
def amounts_are_positive(message: InFlight):
    assert message.arguments["amount"] > 0


@transfers.sometimes
def is_rich(account: Account):
    return account.balance == 4


class Timer(Process):
    tries = 0
    is_done = False

    @will(strong=True)
    def start(self):
        require(not self.tries)
        self.tries = 1
        remote(self).retry()

    def retry(self):
        self.tries = 2

    @timeout
    def give_up(self):
        require(self.tries)
        self.is_done = True


@scenario
def timer():
    return System(timer=Timer())


@timer.eventually_always
def ends(timer):
    return timer.is_done


@timer.always_eventually
def has_retried(timer):
    return timer.tries == 2
