"""An idempotent consumer: messages arrive at least once and in any order, and each takes effect exactly once.

The account records each payment's id atomically with the balance. The sender retries until it gets a
confirmation, so a payment may arrive again after a crash or after later payments.
"""

from seatrial import Durable, Process, System, scenario, will


class Account(Process):
    balance: Durable[int] = 0
    booked: Durable[set] = set()

    def pay(self, payment, sender):
        if payment not in self.booked:
            self.booked.add(payment)
            self.balance += 1
        sender.confirm(payment)


class Sender(Process):
    account: Account
    open: Durable[set]

    @will
    def send_what_is_open(self):
        for payment in self.open:
            self.account.pay(payment, self)

    def confirm(self, payment):
        self.open.discard(payment)


@scenario
def idempotent_consumer(payments=2, crashes=1, losses=1):
    """Payments are sent until they are confirmed, and booked once."""
    sender = Sender(set(range(payments)))
    return System(sender=sender, account=Account(), crashes=crashes, losses=losses, merge_messages=True)


idempotent_consumer.enables = {"payments": ["send-what-is-open", "deliver", "lose"]}


@idempotent_consumer.always
def no_payment_counts_twice(account, payments):
    """The balance never exceeds the total of the payments."""
    return account.balance <= payments


@idempotent_consumer.eventually
def every_payment_counts(account, sender, payments):
    """Every payment is eventually booked and confirmed."""
    return account.balance == payments and not sender.open


class Naive(Account):
    """The account does not deduplicate payments."""

    def pay(self, payment, sender):
        self.balance += 1
        sender.confirm(payment)


class Forgetful(Account):
    """The ids of booked payments are lost in a crash."""

    booked: set = set()


class Brief(Account):
    """The account remembers the last payment only."""

    def pay(self, payment, sender):
        if payment not in self.booked:
            self.booked = {payment}
            self.balance += 1
        sender.confirm(payment)


class Careless(Sender):
    """The sender never retries."""

    def send_what_is_open(self):
        for payment in self.open:
            self.account.pay(payment, self)
        self.open.clear()


idempotent_consumer.wide = {"payments": 4}  # fuzzing also tries these bounds

MUTANTS = {
    Naive: no_payment_counts_twice,
    Forgetful: no_payment_counts_twice,
    Brief: no_payment_counts_twice,
    Careless: every_payment_counts,
}
