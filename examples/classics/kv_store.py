"""A key-value store with snapshot isolation, after ``KeyValueStore`` in the TLA+ examples.

That specification is by Andrew Helwer and Murat Demirbas.

A transaction works on a copy of the store. It can commit unless another transaction has meanwhile committed
a write to a key that it also wrote.
"""

from dataclasses import dataclass, field

from seatrial import Process, System, UnorderedDict, choose, may, require, scenario


@dataclass
class Transaction:
    snapshot: dict[str, int | None]
    written: set[str] = field(default_factory=set)
    missed: set[str] = field(default_factory=set)  # the keys that others have committed since it began


class Store(Process):
    transaction_ids: range
    values: tuple[int | None, ...]
    data: dict[str, int | None]  # None means that the key is absent
    transactions = UnorderedDict()  # the open ones, by id

    # A transaction begins with a snapshot of the store.
    @may
    def begin(self):
        unused = choose(number for number in self.transaction_ids if number not in self.transactions)
        self.transactions[unused] = Transaction(dict(self.data))

    # A transaction adds, changes or removes a key in its snapshot.
    @may
    def write(self):
        transaction, key = self.transactions[choose(self.transactions)], choose(self.data)
        transaction.snapshot[key] = choose(new for new in self.values if new != transaction.snapshot[key])
        transaction.written.add(key)

    # A transaction ends without effect.
    @may
    def roll_back(self):
        del self.transactions[choose(self.transactions)]

    # A transaction without a write conflict merges its writes into the store.
    @may
    def commit(self):
        transaction = self.transactions.pop(choose(self.transactions))
        require(transaction.written.isdisjoint(transaction.missed))
        for key in sorted(transaction.written):
            self.data[key] = transaction.snapshot[key]
        for other in self.transactions.values():
            other.missed |= transaction.written


@scenario
def kv_store(transactions=2, keys=2, values=2):
    """Concurrent transactions write to one store."""
    empty = {f"key{number}": None for number in range(keys)}
    return System(store=Store(range(transactions), (None, *range(values)), empty))


@kv_store.always
def differences_are_tracked(store):
    """A snapshot differs from the store only in keys that its transaction wrote or missed."""
    return all(
        transaction.snapshot[key] == value or key in transaction.written or key in transaction.missed
        for transaction in store.transactions.values()
        for key, value in store.data.items()
    )
