"""One large process: a key-value store that runs two transactions under snapshot isolation.

A transaction works on a private copy of the data. It cannot commit if another transaction has since committed
a key that it wrote. The TLA+ equivalent is benchmarks/search/peers/SnapshotStore.tla.
"""

# ruff: noqa: FBT001, RUF012  # an action may take a boolean, and a list as a default is safe in a process

from typing import Literal

from seatrial import Process, System, may, require, scenario

TransactionId = Literal[0, 1]
Key = Literal[0, 1]
Transaction = tuple[list[int], set[int], set[int]]
"""The snapshot, the keys written to it, and the keys that others have committed since it was taken."""


def make_store(values: int) -> Process:
    """Return an empty store in which a key has a value from 1 to `values`, or 0 if it is absent."""
    Value = Literal[*range(values + 1)]  # noqa: N806  # a type alias

    class Store(Process):
        data: list[int] = [0, 0]
        open: list[Transaction | None] = [None, None]

        @may
        def begin(self, transaction: TransactionId) -> None:
            """Open a transaction on a snapshot of the data."""
            require(not self.open[transaction])
            self.open[transaction] = list(self.data), set(), set()

        @may
        def write(self, transaction: TransactionId, key: Key, value: Value) -> None:
            """Add, change or remove a key in the snapshot."""
            require(self.open[transaction] and self.open[transaction][0][key] != value)
            snapshot, written, _ = self.open[transaction]
            snapshot[key] = value
            written.add(key)

        @may
        def end(self, transaction: TransactionId, commit: bool) -> None:
            """Abort a transaction, or commit it if it has no write conflict."""
            require(self.open[transaction])
            (snapshot, written, missed), self.open[transaction] = self.open[transaction], None
            if commit:
                require(not written & missed)
                for key in written:
                    self.data[key] = snapshot[key]
                for _, _, missed_by_other in filter(None, self.open):
                    missed_by_other.update(written)

    return Store()


@scenario
def snapshot_store(values: int = 2) -> System:
    """Two transactions write two keys."""
    return System(store=make_store(values))


@snapshot_store.always
def differences_are_tracked(store: Process) -> bool:
    """A snapshot differs from the data only in keys that its transaction wrote or missed."""
    return all(
        snapshot[key] == value or key in written | missed
        for snapshot, written, missed in filter(None, store.open)
        for key, value in enumerate(store.data)
    )
