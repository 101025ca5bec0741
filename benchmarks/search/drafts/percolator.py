"""Percolator's snapshot isolation, with dicts of mutable records. A field has the name of an action."""

from dataclasses import dataclass, field

from seatrial import Process, System, choose, may, require, scenario


@dataclass
class Row:
    lock: str | None = None
    writes: list = field(default_factory=list)


@dataclass
class Transaction:
    keys: list
    phase: str = "new"
    start: int = 0
    commit: int = 0


class Store(Process):
    def __init__(self, clients, keys):
        self.clock = 0
        self.rows = {key: Row() for key in range(keys)}
        self.transactions = {f"c{i}": Transaction([i % keys, (i + 1) % keys]) for i in range(clients)}

    def pick(self, phase):
        name = choose([name for name, txn in self.transactions.items() if txn.phase == phase])
        return name, self.transactions[name]

    def tick(self):
        self.clock += 1
        return self.clock

    def release(self, key, txn):
        self.rows[key].lock = None
        self.rows[key].writes.append((txn.start, txn.commit))

    @may
    def begin(self):
        _, txn = self.pick("new")
        txn.start = self.tick()
        txn.phase = "writing"

    @may
    def prewrite(self):
        name, txn = self.pick("writing")
        row = self.rows[choose(txn.keys)]
        require(row.lock is None)
        if any(commit > txn.start for _, commit in row.writes):
            txn.phase = "aborted"
        else:
            row.lock = name

    @may
    def commit(self):
        name, txn = self.pick("writing")
        require(all(self.rows[key].lock == name for key in txn.keys))
        txn.commit = self.tick()
        txn.phase = "committed"
        self.release(txn.keys[0], txn)

    @may
    def resolve(self):
        key = choose([key for key, row in self.rows.items() if row.lock])
        txn = self.transactions[self.rows[key].lock]
        if txn.phase == "committed":
            self.release(key, txn)
        else:
            txn.phase = "aborted"
            self.rows[key].lock = None


@scenario
def percolator(clients=4, keys=4):
    return System(store=Store(clients, keys))


@percolator.always
def writers_do_not_overlap(store):
    done = [txn for txn in store.transactions.values() if txn.commit]
    for a in done:
        for b in done:
            if a.start < b.start < a.commit and any(key in b.keys for key in a.keys):
                return False
    return True
