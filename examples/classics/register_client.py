"""The specification of a register and its test client, for `single_copy` and `paxos`.

The client follows the register examples of Stateright, by Jonathan Nadal and contributors.
"""

from string import ascii_uppercase

from seatrial import History, Process, initially, require


class Register:
    """The sequential specification: a read returns the latest write."""

    value = None

    def write(self, value):
        self.value = value

    def read(self):
        return self.value


class RegisterServer(Process):
    """The base class of servers, which handle ``put(client, value)`` and ``get(client)``."""


class Client(Process):
    history: History
    servers: list[RegisterServer]
    index: int
    is_writing = True

    # A client starts by writing a value of its own to one server.
    @initially
    def write(self):
        value = ascii_uppercase[self.index]
        self.history.call(self, "write", value)
        self._server(self.index).put(self, value)

    # When the write returns, the client reads from the next server.
    def put_ok(self):
        require(self.is_writing)  # a second server may confirm the same write
        self.is_writing = False
        self.history.returns(self)
        self.history.call(self, "read")
        self._server(self.index + 1).get(self)

    # The read returns.
    def get_ok(self, value):
        self.history.returns(self, value)

    def _server(self, index):
        return self.servers[index % len(self.servers)]
