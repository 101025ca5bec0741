"""A quorum register with several writers, checked for linearizability against a sequential class.

Every operation queries a majority, and then stores a version in a majority: a write stores a newer one, and a
read stores the one that it found (Attiya, Bar-Noy, Dolev; Lynch, Shvartsman). Clients record their calls and
returns in a `History`. To check another data type, replace `Register`.
"""

from itertools import combinations

from seatrial import History, Process, System, choose, linearizable, may, require, scenario

NO_VERSION = (0, "", None)  # a counter, the writer to break ties, and the value


class Register:
    """The specification: a read returns the latest write."""

    value = None

    def write(self, value):
        self.value = value

    def read(self):
        return self.value


class Replica(Process):
    version = NO_VERSION

    def query(self, client):
        client.reply(self.version)

    def store(self, client, version):
        self.version = max(self.version, version)
        client.stored()


class Client(Process):
    replicas: list[Replica]
    history: History
    operations: list  # those that have not returned: a value to write, or None to read
    awaited = 0  # the number of replies that are missing
    version = NO_VERSION

    @may
    def begin_an_operation(self):
        require(self.operations and not self.awaited)
        if self.operations[0] is None:
            self.history.call(self, "read")
        else:
            self.history.call(self, "write", self.operations[0])
        for replica in self._quorum():
            replica.query(self)

    def reply(self, version):
        self.version = max(self.version, version)
        self.awaited -= 1
        if not self.awaited:
            if self.operations[0] is not None:
                self.version = (self._next_counter(), str(self), self.operations[0])
            self._store()

    def stored(self):
        self.awaited -= 1
        if not self.awaited:
            self._finish()

    def _quorum(self):
        """Return any majority. Asking only them, instead of ignoring late replies, saves states."""
        self.awaited = len(self.replicas) // 2 + 1
        return choose(combinations(self.replicas, self.awaited))

    def _next_counter(self):
        return self.version[0] + 1

    def _store(self):
        for replica in self._quorum():
            replica.store(self, self.version)

    def _finish(self):
        is_read = self.operations.pop(0) is None
        self.history.returns(self, self.version[2] if is_read else None)
        self.version = NO_VERSION


@scenario
def linearizable_register(replicas=3, reads=2):
    """One client writes, while another writes and then reads repeatedly."""
    return System(
        replicas=[Replica() for _ in range(replicas)],
        clients=[Client(["a", *[None] * reads]), Client(["b"])],
        history=History(),
    )


is_linearizable = linearizable(Register)
linearizable_register.always(is_linearizable)


@linearizable_register.sometimes
def writes_conflict(a: Replica, b: Replica):
    """Concurrent writes get the same counter."""
    return a.version[0] == b.version[0] and a.version != b.version


@linearizable_register.sometimes
def all_operations_return(clients):
    """Every client finishes."""
    return not any(client.operations for client in clients)


class Hurried(Client):
    """A read returns without storing the version that it found."""

    def _store(self):
        if self.operations[0] is None:
            self._finish()
        else:
            super()._store()


class Isolated(Client):
    """A write ignores the counters that its query found."""

    def _next_counter(self):
        return 1


class Overwriting(Replica):
    """A replica stores a version even if it has a newer one."""

    def store(self, client, version):
        self.version = version
        client.stored()


linearizable_register.wide = {"reads": 3}  # fuzzing also tries these bounds

MUTANTS = {Hurried: is_linearizable, Isolated: is_linearizable, Overwriting: is_linearizable}
